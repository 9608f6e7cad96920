package server

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// machine is the mutable state of one server: the library, its storage and the application.
type machine struct {
	lib Library
	app app
	// Pending work, which a crash loses: writes and applies with "disk: slow", and one Ready with
	// "disk: parallel".
	writes, applies []Write
	ready           *Ready
}

// app is the state machine: a register that holds the last applied value.
type app struct {
	index     uint64 // the applied index
	value     string
	members   Members
	proposed  []string // operations proposed here and not yet applied
	reads     []Read   // waiting for their index to be applied
	unindexed []string // reads without an index yet, by their latest request ID
}

// clone returns a machine that shares no mutable state with m. Slices are clipped, so that
// appending to one allocates a new array.
func (m *machine) clone() *machine {
	c := *m
	c.lib = m.lib.Copy()
	c.writes, c.applies = slices.Clip(m.writes), slices.Clip(m.applies)
	c.app.proposed, c.app.reads, c.app.unindexed = slices.Clip(m.app.proposed), slices.Clip(m.app.reads), slices.Clip(m.app.unindexed)
	return &c
}

func (m *machine) appendTo(b []byte) []byte {
	b = m.lib.AppendTo(b)
	b = engine.AppendInt(b, int64(m.app.index))
	b = engine.AppendString(b, m.app.value)
	b = engine.AppendString(b, m.app.members.String())
	texts := func(all []string) {
		b = engine.AppendInt(b, int64(len(all)))
		for _, s := range all {
			b = engine.AppendString(b, s)
		}
	}
	texts(m.app.proposed)
	texts(m.app.unindexed)
	b = engine.AppendInt(b, int64(len(m.app.reads)))
	for _, r := range m.app.reads {
		b = engine.AppendString(engine.AppendInt(b, int64(r.Index)), r.ID)
	}
	for _, thread := range [][]Write{m.writes, m.applies} {
		b = engine.AppendInt(b, int64(len(thread)))
		for i := range thread {
			b = engine.AppendString(b, thread[i].Text)
		}
	}
	if m.ready == nil {
		return append(b, 0)
	}
	b = append(b, 1)
	for i := range m.ready.Entries {
		b = engine.AppendString(b, m.ready.Entries[i].Word())
	}
	for i := range m.ready.Mail {
		to := &m.ready.Mail[i]
		b = engine.AppendString(engine.AppendInt(b, int64(to.To)), to.Type+" "+strconv.FormatUint(to.Term, 10)+" "+to.Text())
	}
	return b
}

// leaderTerm returns the term that the server leads, or 0 if it is not the leader.
func (m *machine) leaderTerm() uint64 {
	if st, running := m.lib.Status(); running && st.Leads {
		return st.Term
	}
	return 0
}

// pendingLog returns the log as it will be once the pending writes are done.
func (m *machine) pendingLog() []string {
	d := m.lib.Disk()
	if m.ready != nil {
		d = d.withEntries(m.ready.Entries)
	}
	for i := range m.writes {
		d = d.withEntries(m.writes[i].Entries)
	}
	return d.entryWords()
}

// ElectionTicks is the library's election timeout in ticks.
const ElectionTicks = 10

// normalizeClocks reduces the library's clocks to one bit: whether a follower has heard from its
// leader recently. This removes the randomized timeout, so that time passes only when a timer
// fires.
func (m *machine) normalizeClocks() {
	elapsed, timeout := m.lib.Clocks()
	*timeout = 2*ElectionTicks - 1
	if m.leaderTerm() != 0 || *elapsed < ElectionTicks {
		*elapsed = 0
	} else {
		*elapsed = ElectionTicks
	}
}

// boot starts the library and the application from the stored state.
func (m *machine) boot(cfg *serverConfig) {
	m.lib.Start(&cfg.Config)
	s := m.lib.Disk().Snapshot
	m.app = app{members: s.Members}
	if s.Index > 0 {
		m.app.restore(&s, nil)
	}
}

func (a *app) restore(s *Snapshot, fx *engine.Effects) {
	a.index, a.members = s.Index, s.Members
	for i, word := range strings.Fields(s.Data) {
		if v, _, _ := strings.Cut(word, "@"); v != "-" && !strings.Contains(v, ":") {
			a.value = v
		}
		if fx != nil {
			fx.Fact("applied", strconv.Itoa(i+1), word)
		}
	}
}

// processReady handles Ready values until the library has none left or a write is pending.
func (m *machine) processReady(cfg *serverConfig, fx *engine.Effects) {
	for m.ready == nil && m.lib.HasReady() {
		rd := m.lib.Ready()
		m.app.reads = append(m.app.reads, rd.Reads...)
		switch cfg.disk {
		case "slow":
			m.writes, m.applies = append(m.writes, rd.Writes...), append(m.applies, rd.Executes...)
			cfg.send(fx, rd.Mail)
		case "parallel": // as in etcd: apply, and send if leading, while the disk is still writing
			if m.leaderTerm() != 0 {
				cfg.send(fx, rd.Mail)
			}
			m.applyEntries(rd.Committed, fx)
			m.ready = &rd
		default:
			m.lib.Save(rd.Of)
			if rd.Snapshot != nil {
				m.app.restore(rd.Snapshot, fx)
			}
			cfg.send(fx, rd.Mail)
			m.applyEntries(rd.Committed, fx)
			m.lib.Advance(rd.Of)
		}
	}
	m.answerReads(fx)
}

// applyEntries applies committed entries and answers the operations proposed here.
func (m *machine) applyEntries(entries []Entry, fx *engine.Effects) {
	st, _ := m.lib.Status()
	for i := range entries {
		e := &entries[i]
		at, word := strconv.FormatUint(e.Index, 10), e.Word()
		inTerm := at + "." + strconv.FormatUint(st.Term, 10)
		fx.Fact("applied", at, word)
		if st.Leads {
			fx.Fact("committed", inTerm, word)
		}
		m.app.index = e.Index
		if e.Change != "" {
			m.app.members = m.lib.Execute(*e)
			continue
		}
		op, value, _ := strings.Cut(e.Data, "=")
		m.app.value = cmp.Or(value, m.app.value)
		if i := slices.Index(m.app.proposed, op); i >= 0 {
			m.app.proposed = slices.Concat(m.app.proposed[:i], m.app.proposed[i+1:])
			fx.Fact("acked", inTerm, word)
			fx.Return(op, engine.OK, "", "")
		}
	}
}

// answerReads answers the reads whose index has been applied.
func (m *machine) answerReads(fx *engine.Effects) {
	var wait []Read
	for _, r := range m.app.reads {
		op, _, _ := strings.Cut(r.ID, "/")
		belongsToOp := func(id string) bool { return id == op || strings.HasPrefix(id, op+"/") }
		m.app.unindexed = slices.DeleteFunc(slices.Clone(m.app.unindexed), belongsToOp)
		if r.Index > m.app.index {
			wait = append(wait, r)
			continue
		}
		fx.Return(op, engine.OK, cmp.Or(m.app.value, "nothing"), "")
	}
	m.app.reads = wait
}

// finishWrite completes the next pending disk write and sends the messages that waited for it.
func (m *machine) finishWrite(cfg *serverConfig, fx *engine.Effects) {
	if rd := m.ready; rd != nil {
		m.lib.Save(rd.Of)
		if rd.Snapshot != nil {
			m.app.restore(rd.Snapshot, fx)
		}
		if m.leaderTerm() == 0 {
			cfg.send(fx, rd.Mail)
		}
		m.ready = nil
		m.lib.Advance(rd.Of)
		return
	}
	w := m.writes[0]
	m.writes = m.writes[1:]
	if w.Snapshot != nil {
		m.app.restore(w.Snapshot, fx)
	}
	m.lib.Save(w.Of)
	m.routeResponses(cfg, w.Then, fx)
}

// finishApply completes the next task of the apply thread.
func (m *machine) finishApply(cfg *serverConfig, fx *engine.Effects) {
	w := m.applies[0]
	m.applies = m.applies[1:]
	m.applyEntries(w.Entries, fx)
	m.routeResponses(cfg, w.Then, fx)
}

// routeResponses steps the messages addressed to this server and sends the others.
func (m *machine) routeResponses(cfg *serverConfig, all []Mail, fx *engine.Effects) {
	for i := range all {
		if all[i].To == cfg.ID {
			must(m.lib.Step(all[i].Of))
		} else {
			cfg.send(fx, all[i:i+1])
		}
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
