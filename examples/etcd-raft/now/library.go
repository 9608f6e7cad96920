// Package now adapts go.etcd.io/raft 3.7.0, the library that etcd runs today, to package server.
package now

import (
	"encoding/binary"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"

	"etcdraft/held"
	"etcdraft/server"
)

// Version describes this version of the library.
var Version = server.Version{
	Name:  "etcd-raft",
	Title: "etcd's own Raft library",
	Later: true,
	New:   newLibrary,
	Vote:  newVoteResponse,
	Kinds: server.Kinds(pb.MessageType_name, func(t int32) bool { return raft.IsLocalMsg(pb.MessageType(t)) }),
	About: "Every step is taken by go.etcd.io/raft 3.7.0 itself.",
}

// library implements server.Library.
type library struct {
	disk *disk
	log  *server.Log   // must precede rn, whose copy has to refer to the copy of log
	rn   *raft.RawNode // nil while the server is down
}

func newLibrary(d server.Disk) server.Library { return &library{disk: newDisk(d), log: &server.Log{}} }

// plan describes how to copy and encode the state. Entries, messages and configurations are shared,
// because the library never modifies them in place. Skipped fields are constant or do not affect
// behaviour.
var plan = held.Make[library](&held.Plan{
	Shared: []reflect.Type{
		reflect.TypeFor[pb.Entry](), reflect.TypeFor[pb.Message](), reflect.TypeFor[pb.Snapshot](), reflect.TypeFor[pb.ConfState](),
		reflect.TypeFor[pb.HardState](), reflect.TypeFor[tracker.Config](), reflect.TypeFor[raft.ReadState](),
	},
	Skip: append(protobufFields("Entry", "Message", "Snapshot", "SnapshotMetadata", "ConfState", "HardState"),
		"library.log", "raft.randomizedElectionTimeout", "raft.heartbeatElapsed", "raft.uncommittedSize",
		"raft.maxMsgSize", "raft.maxUncommittedSize", "raft.heartbeatTimeout",
		"raft.electionTimeout", "raft.checkQuorum", "raft.preVote", "raft.id",
		"RawNode.prevSoftSt", "RawNode.prevHardSt", "raftLog.maxApplyingEntsSize",
		"ProgressTracker.MaxInflight", "ProgressTracker.MaxInflightBytes"),
	Append: map[reflect.Type]func([]byte, unsafe.Pointer) []byte{reflect.TypeFor[tracker.Inflights](): held.Ring[tracker.Inflights]()},
})

// protobufFields returns the bookkeeping fields that the protobuf compiler adds to each type.
func protobufFields(types ...string) (skip []string) {
	for _, t := range types {
		skip = append(skip, t+".state", t+".unknownFields", t+".sizeCache")
	}
	return skip
}

// Accessors for the library's clocks, which have no setters.
var (
	electionElapsed = held.Int[raft.RawNode]("raft", "electionElapsed")
	electionTimeout = held.Int[raft.RawNode]("raft", "randomizedElectionTimeout")
)

func (l *library) Copy() server.Library     { return held.Copy(plan, l) }
func (l *library) AppendTo(b []byte) []byte { return held.AppendTo(plan, b, l) }
func (l *library) Log() *server.Log         { return l.log }
func (l *library) Clocks() (_, _ *int)      { return electionElapsed(l.rn), electionTimeout(l.rn) }
func (l *library) Stop()                    { l.rn = nil }

func (l *library) Disk() server.Disk {
	h := l.disk.hard
	return server.Disk{
		Term:     h.GetTerm(),
		Vote:     h.GetVote(),
		Commit:   h.GetCommit(),
		Snapshot: *toSnapshot(l.disk.snap),
		Log:      toEntries(l.disk.ents),
	}
}

func (l *library) Start(c *server.Config) {
	o := raft.Config{
		ID: c.ID, ElectionTick: server.ElectionTicks, HeartbeatTick: 1, Storage: l.disk, Logger: l.log, MaxInflightMsgs: c.Inflight,
		MaxSizePerMsg: 1 << 20, MaxCommittedSizePerReady: 1 << 20, // the default with MaxSizePerMsg 0 is 0, which panics at the first commit
		PreVote: c.PreVote, CheckQuorum: c.CheckQuorum, AsyncStorageWrites: c.Slow, StepDownOnRemoval: c.StepDown,
	}
	if c.OneEntry {
		o.MaxSizePerMsg = 0
	}
	if c.Lease {
		o.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	rn, err := raft.NewRawNode(&o)
	if err != nil {
		panic(err)
	}
	l.rn = rn
}

func (l *library) Status() (s server.Status, running bool) {
	if l.rn == nil {
		return s, false
	}
	st := l.rn.BasicStatus()
	return server.Status{
		Role:   strings.ToLower(strings.TrimPrefix(st.RaftState.String(), "State")),
		Leads:  st.RaftState == raft.StateLeader,
		Hands:  st.LeadTransferee != 0,
		Term:   st.GetTerm(),
		Vote:   st.GetVote(),
		Lead:   st.Lead,
		Commit: st.GetCommit(),
	}, true
}

func (l *library) Sends() (to []uint64) {
	l.rn.WithProgress(func(id uint64, _ raft.ProgressType, p tracker.Progress) {
		if p.State == tracker.StateSnapshot {
			to = append(to, id)
		}
	})
	return to
}

func (l *library) Tick()                     { l.rn.Tick() }
func (l *library) HasReady() bool            { return l.rn.HasReady() }
func (l *library) Advance(ready any)         { l.rn.Advance(ready.(raft.Ready)) }
func (l *library) Campaign() error           { return l.rn.Campaign() }
func (l *library) Propose(data []byte) error { return l.rn.Propose(data) }
func (l *library) ReadIndex(id string)       { l.rn.ReadIndex([]byte(id)) }
func (l *library) Transfer(to uint64)        { l.rn.TransferLeader(to) }
func (l *library) ForgetLeader() error       { return l.rn.ForgetLeader() }
func (l *library) SnapshotFailed(to uint64)  { l.rn.ReportSnapshot(to, raft.SnapshotFailure) }

func (l *library) Ready() server.Ready {
	rd := l.rn.Ready()
	out := server.Ready{Committed: toEntries(rd.CommittedEntries), Entries: toEntries(rd.Entries), Of: rd}
	if !raft.IsEmptySnap(rd.Snapshot) {
		out.Snapshot = toSnapshot(rd.Snapshot)
	}
	for _, r := range rd.ReadStates {
		out.Reads = append(out.Reads, server.Read{Index: r.Index, ID: string(r.RequestCtx)})
	}
	for _, m := range rd.Messages {
		switch m.GetTo() {
		case raft.LocalAppendThread:
			out.Writes = append(out.Writes, toWrite(m))
		case raft.LocalApplyThread:
			out.Executes = append(out.Executes, toWrite(m))
		default:
			out.Mail = append(out.Mail, toMail(m))
		}
	}
	return out
}

// toWrite converts a message addressed to the storage or apply thread.
func toWrite(m *pb.Message) server.Write {
	w, msg := server.Write{Entries: toEntries(m.Entries), Of: m}, toMail(m)
	if !raft.IsEmptySnap(m.Snapshot) {
		w.Snapshot = toSnapshot(m.Snapshot)
	}
	w.Text = strconv.FormatUint(m.GetTerm(), 10) + " " + msg.Text()
	for _, r := range m.Responses {
		then := toMail(r)
		w.Then = append(w.Then, then)
		w.Text += "; then " + strconv.FormatUint(then.To, 10) + " " + then.Type + " " + strconv.FormatUint(then.Term, 10) + " " + then.Text()
	}
	return w
}

func (l *library) Save(of any) {
	switch w := of.(type) {
	case raft.Ready:
		l.disk.save(w.HardState, w.Snapshot, w.Entries)
	case *pb.Message:
		l.disk.save(&pb.HardState{Term: w.Term, Vote: w.Vote, Commit: w.Commit}, w.Snapshot, w.Entries)
	}
}

func (l *library) Compact(to uint64, with server.Snapshot) {
	term, _ := l.disk.Term(to)
	keep := l.disk.ents[to-l.disk.snapshotIndex():]
	l.disk.snap = &pb.Snapshot{
		Data:     []byte(with.Data),
		Metadata: &pb.SnapshotMetadata{Index: new(to), Term: new(term), ConfState: toConfState(with.Members)},
	}
	l.disk.ents = slices.Clip(keep)
}

func (l *library) Step(message any) error {
	m := message.(*pb.Message)
	if m.GetType() == pb.MsgProp { // the leader assigns indexes to the entries in place
		m = proto.Clone(m).(*pb.Message)
	}
	return l.rn.Step(m)
}

func (l *library) Change(spec string, explicit bool) error {
	c := &pb.ConfChangeV2{}
	if spec != "leave" {
		changes, err := pb.ConfChangesFromString(strings.ReplaceAll(spec, "+", " "))
		if err != nil {
			return err
		}
		c.Changes = changes
	}
	if explicit {
		c.Transition = pb.ConfChangeTransitionJointExplicit.Enum()
	}
	return l.rn.ProposeConfChange(c)
}

func (l *library) Execute(e server.Entry) server.Members {
	return toMembers(l.rn.ApplyConfChange(decodeConfChange(e.Of.(*pb.Entry))))
}

func decodeConfChange(e *pb.Entry) *pb.ConfChangeV2 {
	var err error
	c := &pb.ConfChangeV2{}
	if e.GetType() == pb.EntryConfChange {
		var old pb.ConfChange
		err = proto.Unmarshal(e.Data, &old)
		c = old.AsV2()
	} else {
		err = proto.Unmarshal(e.Data, c)
	}
	if err != nil {
		panic(err)
	}
	return c
}

func toEntries(all []*pb.Entry) (out []server.Entry) {
	for _, e := range all {
		x := server.Entry{Index: e.GetIndex(), Term: e.GetTerm(), Data: string(e.Data), Of: e}
		if e.GetType() != pb.EntryNormal {
			x.Change = strings.ReplaceAll(pb.ConfChangesToString(decodeConfChange(e).Changes), " ", "+")
			if x.Change == "" {
				x.Change = "leave"
			}
		}
		out = append(out, x)
	}
	return out
}

func toSnapshot(s *pb.Snapshot) *server.Snapshot {
	at := s.GetMetadata()
	return &server.Snapshot{Index: at.GetIndex(), Term: at.GetTerm(), Data: string(s.GetData()), Members: toMembers(at.GetConfState())}
}

func toMembers(c *pb.ConfState) server.Members {
	return server.Members{
		Voters:   c.GetVoters(),
		Outgoing: c.GetVotersOutgoing(),
		Learners: c.GetLearners(),
		Next:     c.GetLearnersNext(),
		Leaves:   c.GetAutoLeave(),
	}
}

// toConfState converts a configuration. It sets AutoLeave, which the library would otherwise fill
// in place.
func toConfState(m server.Members) *pb.ConfState {
	return &pb.ConfState{Voters: m.Voters, VotersOutgoing: m.Outgoing, Learners: m.Learners, LearnersNext: m.Next, AutoLeave: new(m.Leaves)}
}

func toMail(m *pb.Message) server.Mail {
	t := m.GetType()
	out := server.Mail{
		Type:    server.Kind(t.String()),
		To:      m.GetTo(),
		Term:    m.GetTerm(),
		Index:   m.GetIndex(),
		LogTerm: m.GetLogTerm(),
		Commit:  m.GetCommit(),
		Hint:    m.GetRejectHint(),
		Vote:    m.GetVote(),
		Reject:  m.GetReject(),
		Appends: t == pb.MsgApp,
		Asks:    t == pb.MsgReadIndex || t == pb.MsgReadIndexResp,
		Entries: toEntries(m.Entries),
		Context: string(m.Context),
		Of:      m,
	}
	if m.Snapshot != nil {
		out.Snapshot = toSnapshot(m.Snapshot)
	}
	if len(m.Context) == 8 { // the library's internal read sequence number
		out.Context = "read " + strconv.FormatUint(binary.LittleEndian.Uint64(m.Context), 10)
	}
	return out
}

func newVoteResponse(from, to, term uint64, preVote bool) any {
	t := pb.MsgVoteResp
	if preVote {
		t = pb.MsgPreVoteResp
	}
	return &pb.Message{Type: t.Enum(), From: new(from), To: new(to), Term: new(term)}
}
