package now

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"etcdraft/server"
)

// disk implements the library's Storage. Its contents are never modified in place, so copies can
// share them.
type disk struct {
	hard *pb.HardState
	snap *pb.Snapshot
	ents []*pb.Entry // the entries after the snapshot
}

func newDisk(d server.Disk) *disk {
	out := &disk{hard: &pb.HardState{Term: new(d.Term), Vote: new(d.Vote), Commit: new(d.Commit)}, snap: pb.EnsureSnapshot(nil)}
	s := d.Snapshot
	out.snap.Data = []byte(s.Data)
	out.snap.Metadata.Index, out.snap.Metadata.Term, out.snap.Metadata.ConfState = new(s.Index), new(s.Term), toConfState(s.Members)
	for _, e := range d.Log {
		out.ents = append(out.ents, &pb.Entry{Index: new(e.Index), Term: new(e.Term), Data: []byte(e.Data)})
	}
	return out
}

func (d *disk) snapshotIndex() uint64 { return d.snap.GetMetadata().GetIndex() }

func (d *disk) InitialState() (*pb.HardState, *pb.ConfState, error) {
	return d.hard, d.snap.GetMetadata().GetConfState(), nil
}
func (d *disk) FirstIndex() (uint64, error)     { return d.snapshotIndex() + 1, nil }
func (d *disk) LastIndex() (uint64, error)      { return d.snapshotIndex() + uint64(len(d.ents)), nil }
func (d *disk) Snapshot() (*pb.Snapshot, error) { return d.snap, nil }

func (d *disk) Term(i uint64) (uint64, error) {
	switch at := d.snapshotIndex(); {
	case i < at:
		return 0, raft.ErrCompacted
	case i == at:
		return d.snap.GetMetadata().GetTerm(), nil
	case i-at > uint64(len(d.ents)):
		return 0, raft.ErrUnavailable
	default:
		return d.ents[i-at-1].GetTerm(), nil
	}
}

func (d *disk) Entries(lo, hi, maxSize uint64) ([]*pb.Entry, error) {
	at := d.snapshotIndex()
	if lo <= at {
		return nil, raft.ErrCompacted
	}
	es := d.ents[lo-at-1 : hi-at-1]
	size, n := uint64(0), 0
	for n < len(es) {
		size += uint64(proto.Size(es[n]))
		if size > maxSize && n > 0 {
			break
		}
		n++
	}
	return es[:n:n], nil
}

func (d *disk) save(hard *pb.HardState, snap *pb.Snapshot, es []*pb.Entry) {
	if !raft.IsEmptySnap(snap) && snap.GetMetadata().GetIndex() > d.snapshotIndex() {
		d.snap, d.ents = snap, nil
	}
	if len(es) > 0 {
		keep := es[0].GetIndex() - d.snapshotIndex() - 1
		if keep > uint64(len(d.ents)) {
			panic(fmt.Sprintf("a gap in the log: %d entries, and one for %d", len(d.ents), es[0].GetIndex()))
		}
		d.ents = append(d.ents[:keep:keep], es...)
	}
	if !raft.IsEmptyHardState(hard) {
		d.hard = hard
	}
}
