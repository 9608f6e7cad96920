package raft

import (
	"slices"

	"synod/engine"
	"synod/paxos/internal/formula"
)

// The handlers pass each value that can be mutated through decideIf or decideNumber, send messages with
// send, and call finishSite at the end of a procedure. Without mutations, server.step is nil and these
// change nothing. A value's name has its site, as in "commit.index", unless that is the running
// handler. These methods have pointer receivers only to avoid copying the server.

// maxMutatedValue is the highest index or term that a mutation may assign.
const maxMutatedValue = 1 << 20

// mutatedStep is the context of one step in a cluster with mutations.
type mutatedStep struct {
	fx          *engine.Effects
	event       int // the handler's position in sites
	from        engine.NodeID
	body        engine.Body
	old         server // the state before the step
	extras      [maxExtras]int
	resetsTimer bool           // the handler has restarted the election timer
	heardLeader bool           // it has done so for a leader
	changes     []mutatedValue // recorded only if the step is being explained
}

// mutatedValue is a value that a mutation has changed.
type mutatedValue struct{ name, value, correct, expression string }

func (st *mutatedStep) handler() string { return sites[st.event].name }

// serverPanic unwinds a step, as a failed assertion would. The effects up to there remain.
type serverPanic struct {
	state  server
	reason string
}

// stepMutated is Step with mutations. It also reports whether the election timer was restarted.
func (s server) stepMutated(in engine.Input, fx *engine.Effects) (_ server, resetsTimer bool) {
	if s.isHalted() && in.Kind != engine.Crash {
		fx.Why("halted")
		return s, false
	}
	name := handlerName(in)
	isNamed := func(at site) bool { return at.name == name }
	st := &mutatedStep{fx: fx, event: slices.IndexFunc(sites, isNamed), from: in.From, body: in.Body, old: s}
	if in.Kind != engine.Crash {
		st.extras = s.mutantState().extras
	}
	s.step = st
	s, reason := s.runHandler(in)
	s.step, s.mutant = nil, &mutant{st.extras, reason}
	if reason != "" {
		s = s.halt(fx)
	}
	st.explain(reason)
	return s, st.resetsTimer && reason == ""
}

// runHandler returns the next state, and the reason if the server panics.
func (s server) runHandler(in engine.Input) (next server, reason string) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case serverPanic:
			next, reason = p.state, p.reason
		default:
			panic(p)
		}
	}()
	st := s.step
	s.checkAssertion(st.handler(), siteSubject{})
	if s.decideIf("handled", true) {
		s = s.handle(in, st.fx)
	} else if in.Kind == engine.Fire {
		st.fx.Arm(in.Timer)
	}
	st.resetsTimer = s.decideIf("resetsTimer", st.resetsTimer)
	if st.resetsTimer {
		st.fx.Rearm(timerElection)
	}
	if st.resetsTimer && st.heardLeader {
		s.holdElectionTimer(st.fx)
	}
	s = s.assignVariables(st.handler(), siteSubject{})
	s.finishSite("step", siteSubject{})
	if in.Kind == engine.Restart && s.mutations.usesBackground() {
		st.fx.Arm(timerBackground)
	}
	if in.Kind == engine.Restart && st.old.role != follower {
		st.changes = append(st.changes, mutatedValue{"its role", roleConstants[st.old.role], "follower", s.mutations.lineThatSetsRole()})
	}
	switch {
	case s.role != leader:
	case in.Kind == engine.Restart:
		s.resumeLeading(st.fx)
	case st.old.role == leader && st.old.term != s.term:
		st.fx.Fact(factLeads, itoa(s.term), s.historyText())
	}
	return s, ""
}

func handlerName(in engine.Input) string {
	switch {
	case in.Kind == engine.Crash:
		return "onCrash"
	case in.Kind == engine.Restart:
		return "onRestart"
	case in.Kind == engine.Fire && timerHandlers[in.Timer] != "":
		return timerHandlers[in.Timer]
	case messageName(in.Body) != "":
		return "on" + messageName(in.Body)
	}
	return "onLeaseEvent"
}

var timerHandlers = map[string]string{
	timerElection: "onElectionTimeout", timerHeartbeat: "onHeartbeatTimeout", timerCheckQuorum: "onCheckQuorum",
	timerTransfer: "onTransferTimeout", timerCompact: "onCompact", timerBackground: "onBackground",
}

// halt stops a server that has panicked. It ignores everything until it crashes and restarts.
func (s server) halt(fx *engine.Effects) server {
	s.role, s.voteTally, s.leaderState = follower, voteTally{}, leaderState{}
	for _, timer := range []string{timerElection, timerHeartbeat, timerCheckQuorum, timerTransfer, timerCompact, timerBackground} {
		fx.Disarm(timer)
	}
	s.cancelAllExpiries(fx)
	return s
}

// explain replaces the rules of a step in which a mutation took effect, because their sentences
// describe correct Raft.
func (st *mutatedStep) explain(reason string) {
	if len(st.changes) == 0 && reason == "" {
		return
	}
	did := sites[st.event].did
	if sites[st.event].receives != "" {
		did += " from " + string(st.from)
	}
	st.fx.MarkMutated()
	st.fx.Why("mutated-step", did)
	for _, c := range st.changes {
		st.fx.Why("mutation", c.name, c.value, c.correct, c.expression)
	}
	if reason != "" {
		st.fx.Why("panic", reason)
	}
}

// decideIf returns the outcome of a decision.
func (s *server) decideIf(name string, correct bool) bool {
	return s.decideAbout(name, correct, siteSubject{})
}

// decideAbout is decideIf for a site that has a subject.
func (s *server) decideAbout(name string, correct bool, about siteSubject) bool {
	if s.step == nil {
		return correct
	}
	return s.evaluateNamed(name, formula.FromBool(correct), about) != 0
}

// decideNumber returns a number. The server panics if a mutation takes it outside the range from lo to hi.
func (s *server) decideNumber(name string, correct, lo, hi int, about siteSubject) int {
	if s.step == nil {
		return correct
	}
	if value := s.evaluateNamed(name, correct, about); value != correct {
		return s.requireRange(name, value, lo, hi)
	}
	return correct
}

func (s server) evaluateNamed(name string, correct int, about siteSubject) int {
	for i := range s.mutations.all {
		if m := &s.mutations.all[i]; m.Name == name || (m.value == name && m.site == s.step.handler()) {
			return s.evaluate(m, correct, about)
		}
	}
	return correct
}

// evaluate returns the value of m, and records it if it differs from the correct one.
func (s server) evaluate(m *mutation, correct int, about siteSubject) int {
	value := m.Eval(&frame{&s, about, correct})
	if st := s.step; value != correct && st.fx.Explaining() && m.value != valuePanics.name && m.extra < 0 {
		c := mutatedValue{m.Name, s.formatValue(m.kind, value), s.formatValue(m.kind, correct), m.String()}
		if about.peer != "" {
			c.name += " for " + string(about.peer)
		}
		if !slices.Contains(st.changes, c) {
			st.changes = append(st.changes, c)
		}
	}
	return value
}

// requireRange returns value, or makes the server panic if it is not from lo to hi.
func (s server) requireRange(name string, value, lo, hi int) int {
	switch {
	case value < lo:
		panic(serverPanic{s, name + " is " + itoa(value) + ", below " + itoa(lo)})
	case value > hi:
		panic(serverPanic{s, name + " is " + itoa(value) + ", above " + itoa(hi)})
	}
	return value
}

// checkAssertion makes the server panic if the site's value panics is true.
func (s server) checkAssertion(at string, about siteSubject) {
	for i := range s.mutations.all {
		if m := &s.mutations.all[i]; m.site == at && m.value == valuePanics.name && s.evaluate(m, 0, about) != 0 {
			panic(serverPanic{s, m.Name + " is true (" + m.Expression + ")"})
		}
	}
}

// finishSite applies the assignments and the assertion of a site that has ended.
func (s *server) finishSite(at string, about siteSubject) {
	if s.step != nil {
		*s = s.assignVariables(at, about)
		s.checkAssertion(at, about)
	}
}

// assignVariables applies a site's mutations of state variables and extra variables, in the order of
// the file.
func (s server) assignVariables(at string, about siteSubject) server {
	for i := range s.mutations.all {
		switch m := &s.mutations.all[i]; {
		case m.site != at:
		case m.extra >= 0:
			s.step.extras[m.extra] = s.evaluate(m, s.step.extras[m.extra], about)
		case m.variable == nil:
		case !m.variable.perPeer:
			s = s.assignVariable(m, about)
		case s.role == leader:
			for _, id := range s.peersOfSite(at, about) {
				s = s.assignVariable(m, siteSubject{peer: id, index: about.index})
			}
		}
	}
	return s
}

// peersOfSite returns the servers for which a site assigns nextIndex and matchIndex.
func (s server) peersOfSite(at string, about siteSubject) []engine.NodeID {
	switch {
	case about.peer != "":
		return []engine.NodeID{about.peer}
	case at == s.step.handler() && s.servers.Bit(s.step.from) != 0 && sites[s.step.event].receives != "ClientRequest":
		return []engine.NodeID{s.step.from}
	}
	return s.servers.Others(s.id)
}

func (s server) assignVariable(m *mutation, about siteSubject) server {
	peer := s.servers.Index(about.peer)
	correct := m.variable.read(&s, peer)
	if value := s.evaluate(m, correct, about); value != correct {
		return m.variable.assign(s, peer, value)
	}
	return s
}

// send sends a message to another server.
func (s *server) send(to engine.NodeID, body engine.Body, fx *engine.Effects) {
	if s.step == nil {
		fx.Send(to, body)
	} else {
		s.sendMutated(to, body, fx)
	}
}

// broadcast sends a message to the other voters.
func (s *server) broadcast(body engine.Body, fx *engine.Effects) {
	for _, id := range s.peers() {
		s.send(id, body, fx)
	}
}

func (s server) sendMutated(to engine.NodeID, body engine.Body, fx *engine.Effects) {
	at, about, earlier := messageName(body), siteSubject{peer: to, out: body}, len(s.step.changes)
	for i := range s.mutations.all {
		m := &s.mutations.all[i]
		if m.site != at {
			continue
		}
		if field := findField(at, m.value); field != nil {
			correct := field.read(&s, about.out)
			if value := s.decideNumber(m.Name, correct, 0, maxMutatedValue, about); value != correct {
				about.out = field.write(&s, about.out, value)
			}
		}
	}
	later := len(s.step.changes)
	sent := s.decideAbout(at+".sent", true, about)
	s.finishSite(at, about)
	if sent {
		fx.Send(to, about.out)
	} else { // the fields of a withheld message need no explanation
		s.step.changes = slices.Delete(s.step.changes, earlier, later)
	}
}

// resetElectionTimer restarts the countdown of the election timer.
func (s *server) resetElectionTimer(fx *engine.Effects) {
	if s.step == nil {
		fx.Rearm(timerElection)
	} else {
		s.step.resetsTimer = true
	}
}

// describeEntry returns the subject of the site apply.
func (s *server) describeEntry(index int) siteSubject {
	about := siteSubject{index: index}
	if s.step != nil && s.lastConfigIndex(index) == index {
		config := s.latestConfig(index)
		about.servers = config.voters | config.learners
	}
	return about
}

// decideQuorum returns the outcome of the named count, with any mutations of it.
func (s *server) decideQuorum(name string, enough bool, about siteSubject) bool {
	if s.step == nil {
		return enough
	}
	return s.decideAbout(name, s.decideAbout("quorum.any", enough, about), about)
}
