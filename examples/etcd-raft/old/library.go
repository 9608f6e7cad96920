// Package old adapts version 3.5.0 of etcd's Raft library, then still part of etcd, to package
// server.
package old

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"go.etcd.io/etcd/raft/v3"
	pb "go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"etcdraft/held"
	"etcdraft/server"
)

// Version describes this version of the library.
var Version = server.Version{
	Name:  "etcd-raft-3.5",
	Title: "etcd's own Raft library, in 2021",
	New:   newLibrary,
	Vote:  newVoteResponse,
	Kinds: server.Kinds(pb.MessageType_name, func(t int32) bool { return raft.IsLocalMsg(pb.MessageType(t)) }),
	About: "Every step is taken by go.etcd.io/etcd/raft 3.5.0 itself.",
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
		reflect.TypeFor[pb.Entry](), reflect.TypeFor[pb.Snapshot](), reflect.TypeFor[pb.ConfState](),
		reflect.TypeFor[tracker.Config](), reflect.TypeFor[raft.ReadState](),
	},
	Skip: []string{
		"library.log", "raft.randomizedElectionTimeout", "raft.heartbeatElapsed", "raft.uncommittedSize",
		"raft.maxMsgSize", "raft.maxUncommittedSize", "raft.heartbeatTimeout",
		"raft.electionTimeout", "raft.checkQuorum", "raft.preVote", "raft.id",
		"RawNode.prevSoftSt", "RawNode.prevHardSt", "raftLog.maxApplyingEntsSize",
		"ProgressTracker.MaxInflight", "ProgressTracker.MaxInflightBytes",
	},
	Append: map[reflect.Type]func([]byte, unsafe.Pointer) []byte{reflect.TypeFor[tracker.Inflights](): held.Ring[tracker.Inflights]()},
})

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
	return server.Disk{Term: h.Term, Vote: h.Vote, Commit: h.Commit, Snapshot: *toSnapshot(&l.disk.snap), Log: toEntries(l.disk.ents)}
}

func (l *library) Start(c *server.Config) {
	o := raft.Config{
		ID: c.ID, ElectionTick: server.ElectionTicks, HeartbeatTick: 1, Storage: l.disk, Logger: l.log, MaxInflightMsgs: c.Inflight,
		MaxSizePerMsg: 1 << 20, MaxCommittedSizePerReady: 1 << 20, // the default with MaxSizePerMsg 0 is 0, which panics at the first commit
		PreVote: c.PreVote, CheckQuorum: c.CheckQuorum,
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
		Term:   st.Term,
		Vote:   st.Vote,
		Lead:   st.Lead,
		Commit: st.Commit,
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
func (l *library) ForgetLeader() error       { return errors.New("this version cannot forget its leader") }
func (l *library) SnapshotFailed(to uint64)  { l.rn.ReportSnapshot(to, raft.SnapshotFailure) }

func (l *library) Ready() server.Ready {
	rd := l.rn.Ready()
	out := server.Ready{Committed: toEntries(rd.CommittedEntries), Entries: toEntries(rd.Entries), Of: rd}
	if !raft.IsEmptySnap(rd.Snapshot) {
		out.Snapshot = toSnapshot(&rd.Snapshot)
	}
	for _, r := range rd.ReadStates {
		out.Reads = append(out.Reads, server.Read{Index: r.Index, ID: string(r.RequestCtx)})
	}
	for _, m := range rd.Messages {
		out.Mail = append(out.Mail, toMail(&m))
	}
	return out
}

func (l *library) Save(of any) {
	rd := of.(raft.Ready)
	l.disk.save(rd.HardState, rd.Snapshot, rd.Entries)
}

func (l *library) Compact(to uint64, with server.Snapshot) {
	term, _ := l.disk.Term(to)
	keep := l.disk.ents[to-l.disk.snapshotIndex():]
	l.disk.snap = pb.Snapshot{
		Data:     []byte(with.Data),
		Metadata: pb.SnapshotMetadata{Index: to, Term: term, ConfState: toConfState(with.Members)},
	}
	l.disk.ents = slices.Clip(keep)
}

func (l *library) Step(message any) error {
	m := *message.(*pb.Message)
	if m.Type == pb.MsgProp { // the leader assigns indexes to the entries in place
		m.Entries = slices.Clone(m.Entries)
	}
	return l.rn.Step(m)
}

func (l *library) Change(spec string, explicit bool) error {
	var c pb.ConfChangeV2
	if spec != "leave" {
		changes, err := pb.ConfChangesFromString(strings.ReplaceAll(spec, "+", " "))
		if err != nil {
			return err
		}
		c.Changes = changes
	}
	if explicit {
		c.Transition = pb.ConfChangeTransitionJointExplicit
	}
	return l.rn.ProposeConfChange(c)
}

func (l *library) Execute(e server.Entry) server.Members {
	return toMembers(*l.rn.ApplyConfChange(decodeConfChange(e.Of.(*pb.Entry))))
}

func decodeConfChange(e *pb.Entry) (c pb.ConfChangeV2) {
	var err error
	if e.Type == pb.EntryConfChange {
		var old pb.ConfChange
		err = old.Unmarshal(e.Data)
		c = old.AsV2()
	} else {
		err = c.Unmarshal(e.Data)
	}
	if err != nil {
		panic(err)
	}
	return c
}

func toEntries(all []pb.Entry) (out []server.Entry) {
	for i := range all {
		e := &all[i]
		x := server.Entry{Index: e.Index, Term: e.Term, Data: string(e.Data), Of: e}
		if e.Type != pb.EntryNormal {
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
	at := s.Metadata
	return &server.Snapshot{Index: at.Index, Term: at.Term, Data: string(s.Data), Members: toMembers(at.ConfState)}
}

func toMembers(c pb.ConfState) server.Members {
	return server.Members{Voters: c.Voters, Outgoing: c.VotersOutgoing, Learners: c.Learners, Next: c.LearnersNext, Leaves: c.AutoLeave}
}

func toConfState(m server.Members) pb.ConfState {
	return pb.ConfState{Voters: m.Voters, VotersOutgoing: m.Outgoing, Learners: m.Learners, LearnersNext: m.Next, AutoLeave: m.Leaves}
}

func toMail(m *pb.Message) server.Mail {
	out := server.Mail{
		Type:    server.Kind(m.Type.String()),
		To:      m.To,
		Term:    m.Term,
		Index:   m.Index,
		LogTerm: m.LogTerm,
		Commit:  m.Commit,
		Hint:    m.RejectHint,
		Reject:  m.Reject,
		Appends: m.Type == pb.MsgApp,
		Asks:    m.Type == pb.MsgReadIndex || m.Type == pb.MsgReadIndexResp,
		Entries: toEntries(m.Entries),
		Context: string(m.Context),
		Of:      m,
	}
	if m.Type == pb.MsgSnap {
		out.Snapshot = toSnapshot(&m.Snapshot)
	}
	return out
}

func newVoteResponse(from, to, term uint64, preVote bool) any {
	m := &pb.Message{Type: pb.MsgVoteResp, From: from, To: to, Term: term}
	if preVote {
		m.Type = pb.MsgPreVoteResp
	}
	return m
}
