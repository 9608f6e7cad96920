package whatif_test

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
)

// This file plays a user who causes random faults, and who can do the same again without some of them.

// The modes of a trial say who makes its requests.
const (
	automatic = "automatic"
	typed     = "typed"
	mixed     = "mixed"
)

// move is something that the user does.
type move struct {
	wait            time.Duration
	waitsForQuiet   bool
	waitsForAnswers bool
	choice          engine.Choice
	isDelay         bool // choice is the delivery that the user holds back
	isForLeader     bool // the call goes to whichever server leads
	fault           int  // the number of the fault that it injects or repairs, from 1; or 0
}

// trial is a cluster, and what the user does there before comparing.
type trial struct {
	config      string
	seed        uint64
	isAutomatic bool // the automatic clients are on
	moves       []move
}

func (tr *trial) begin(t *testing.T) *session.Session {
	s := play(t, tr.config, tr.seed)
	s.Sim.Clients = tr.isAutomatic
	return s
}

// elapse lets time pass, also beyond a pause at a violation.
func elapse(s *session.Session, limit time.Duration, isDone func() bool) {
	for passed := time.Duration(0); passed < limit && !isDone(); passed += sim.Tick {
		s.Elapse(sim.Tick)
	}
}

func never() bool { return false }

func worldOf(s *session.Session) *engine.World { return s.Timeline.Cursor().State() }

func leaderIn(w *engine.World) (leader engine.NodeID) {
	for _, n := range w.System().Nodes() {
		if outlook.ClaimsLeadership(w, n.ID) {
			leader = n.ID
		}
	}
	return leader
}

// perform makes a move, and reports whether that was possible.
func (m move) perform(s *session.Session) bool {
	c := m.choice
	switch {
	case m.waitsForQuiet: // a cluster with heartbeats is never idle
		elapse(s, 30*time.Second, s.IsIdle)
		return true
	case m.waitsForAnswers:
		elapse(s, 30*time.Second, func() bool { return len(worldOf(s).History().AllPending()) == 0 })
		return true
	case m.wait > 0:
		elapse(s, m.wait, never)
		return true
	case c.Verb == engine.CallOp:
		elapse(s, 30*time.Second, func() bool { return worldOf(s).History().Pending(c.From) == nil })
		if bare, _ := c.SplitVia(); m.isForLeader && leaderIn(worldOf(s)) != "" {
			c.Key = strings.Join(append(bare.Args(), "via", string(leaderIn(worldOf(s)))), " ")
		}
	case c.Verb.OfMessage() && worldOf(s).Legal(c) != nil: // its contents may depend on the other faults
		flight := worldOf(s).Flight()
		if i := slices.IndexFunc(flight, func(e engine.Envelope) bool { return e.Choice(c.Verb).SameAddress(c) }); i >= 0 {
			c = flight[i].Choice(c.Verb)
		}
	}

	if m.isDelay {
		return s.Delay(c) == nil
	}
	before := s.Timeline.Cursor()
	if worldOf(s).Legal(c) == nil {
		s.Take(c)
	}
	return s.Timeline.Cursor() != before
}

// variations is how many real runs may be tried for an answer. All of them miss one that has a chance of a third once in 3,000 times.
const variations, leaderVariation = 20, 4

// repeat returns a real run with only some faults, or nil if one of them is impossible there. Each variation
// draws other latencies from the first fault on. In leaderVariation, the user never has to search for the leader.
func (tr *trial) repeat(t *testing.T, hasFault func(int) bool, variation uint64, playsOn time.Duration) *timeline.Point {
	s := tr.begin(t)
	for _, m := range tr.moves {
		if m.fault > 0 {
			s.Sim.Seed = tr.seed + variation
		}
		if _, server := m.choice.SplitVia(); variation == leaderVariation && server != "" {
			m.isForLeader = true
		}
		if (m.fault == 0 || hasFault(m.fault)) && !m.perform(s) && m.fault > 0 && m.choice.Verb != engine.HealLink {
			return nil
		}
	}
	elapse(s, playsOn, s.IsIdle)
	return s.Timeline.Cursor()
}

// randomUser plays a trial, and records its moves.
type randomUser struct {
	*trial
	session *session.Session
	random  *rand.Rand
	mode    string
	repairs []move // of the faults that still last
}

// playTrial plays the n-th random trial, with one to three faults, on the cluster that a new start would have.
func playTrial(t *testing.T, cluster, mode string, n uint64) (*trial, *session.Session) {
	tr := &trial{config: cluster, seed: 100 * n, isAutomatic: mode != typed}
	if plain := tr.begin(t).Script; tr.isAutomatic && playbook.WithOpening(plain, presets.Protocols()) != plain {
		opening := playbook.Of(plain.Head.Protocol).Opening
		tr.config += " " + opening.Param + "=" + opening.Value
	}
	s := tr.begin(t)
	tr.seed = sim.CalmSeed(worldOf(s), s.Sim.Settings)

	random := rand.New(rand.NewPCG(n, uint64(crc32.ChecksumIEEE([]byte(cluster+mode)))))
	u := &randomUser{trial: tr, session: tr.begin(t), random: random, mode: mode}
	if mode == typed {
		u.perform(move{waitsForQuiet: true})
	}
	u.goOn(300)

	for count, tries := 0, 0; count <= int(n%3) && tries < 20; tries++ {
		if u.injectFault(count + 1) {
			count++
			u.goOn(100)
			u.repairSome()
		}
	}

	u.goOn(300)
	if mode != automatic {
		u.makeRequest()
	}
	return tr, u.session
}

func (u *randomUser) perform(m move) bool {
	isMade := m.perform(u.session)
	if isMade {
		u.moves = append(u.moves, m)
	}
	return isMade
}

func (u *randomUser) wait(maxTicks int) {
	u.perform(move{wait: time.Duration(1+u.random.IntN(maxTicks)) * sim.Tick})
}

// goOn lets the automatic clients work for at most so long, and types up to two requests, as the mode allows.
func (u *randomUser) goOn(maxTicks int) {
	if u.isAutomatic {
		u.wait(maxTicks)
	}
	for n := u.random.IntN(3); n > 0 && u.mode != automatic; n-- {
		u.makeRequest()
	}
}

// makeRequest types a suggested request. Without automatic clients, the user then mostly waits for quiet.
func (u *randomUser) makeRequest() {
	if calls := u.session.Sim.Requests(); len(calls) > 0 {
		u.perform(chooseCall(worldOf(u.session), calls[u.random.IntN(len(calls))], u.random))
	}

	switch kind := u.random.IntN(4); {
	case kind == 0 || u.isAutomatic:
		u.wait(30)
	case kind == 1:
		u.perform(move{waitsForAnswers: true})
	default:
		u.perform(move{waitsForQuiet: true})
	}
}

// injectFault tries a drop, a delay, a partition, or a crash with or without the disk. It reports whether that was possible.
func (u *randomUser) injectFault(number int) bool {
	w, random := worldOf(u.session), u.random
	host := w.System().Hosts()[random.IntN(len(w.System().Hosts()))]
	if leader := leaderIn(w); leader != "" && random.IntN(3) == 0 {
		host = w.System().HostOf(leader)
	}

	fault, repair := move{fault: number}, move{fault: number}
	switch kind := random.IntN(6); {
	case kind == 0 && w.InFlight() > 0:
		fault.choice = w.Flight()[random.IntN(len(w.Flight()))].Choice(engine.DropMsg)
	case kind == 1 && w.InFlight() > 0:
		fault.choice, fault.isDelay = w.Flight()[random.IntN(len(w.Flight()))].Choice(engine.DeliverMsg), true
		repair.choice = fault.choice
	case kind == 2 && len(w.Cuts()) == 0:
		fault.choice = engine.Choice{Verb: engine.PartitionHosts, Key: string(host)}
		repair.choice = engine.Choice{Verb: engine.HealLink}
	case kind == 3:
		fault.choice, _ = engine.ParseChoice("crash " + string(host) + " lose=disk")
		repair.choice = engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)}
	default:
		fault.choice = engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(host)}
		repair.choice = engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)}
	}

	isMade := u.perform(fault)
	if isMade && repair.choice != (engine.Choice{}) {
		u.repairs = append(u.repairs, repair)
	}
	return isMade
}

func (u *randomUser) repairSome() {
	u.repairs = slices.DeleteFunc(u.repairs, func(m move) bool { return u.random.IntN(3) == 0 && u.perform(m) })
	if !u.isAutomatic && u.random.IntN(2) == 0 {
		u.perform(move{waitsForQuiet: true})
	}
}

// chooseCall returns the move that types a suggested call. In a store, the user often asks for the level ONE.
func chooseCall(w *engine.World, call engine.Choice, random *rand.Rand) move {
	atOne := call
	atOne.Key = strings.Replace(call.Key, " via ", " at ONE via ", 1)
	if random.IntN(2) == 0 && w.Legal(atOne) == nil && outlook.FindLevel(w.System(), call.From, call.Kind, atOne.Args()) != "" {
		call = atOne
	}
	_, server := call.SplitVia()
	return move{choice: call, isForLeader: server != "" && outlook.ClaimsLeadership(w, server)}
}

// isTyped reports whether the user has typed a call like that of op.
func (tr *trial) isTyped(op *engine.Op) bool {
	return slices.ContainsFunc(tr.moves, func(m move) bool {
		c := m.choice
		return c.Verb == engine.CallOp && nameCall(op) == nameCall(&engine.Op{Client: c.From, Name: c.Kind, Args: c.Args()})
	})
}

// String returns the trial as a command, with its input.
func (tr *trial) String() string {
	lines := []string{fmt.Sprintf("synod play %s --seed %d --plain", tr.config, tr.seed)}
	if !tr.isAutomatic {
		lines[0] += " --no-clients"
	}
	for _, m := range tr.moves {
		switch {
		case m.waitsForQuiet:
			lines = append(lines, "run")
		case m.waitsForAnswers:
			lines = append(lines, "# step until all requests have ended")
		case m.wait > 0:
			lines = append(lines, fmt.Sprintf("play %g", m.wait.Seconds()))
		case m.isDelay:
			lines = append(lines, strings.Replace(m.choice.Line(), "deliver", "delay", 1))
		default:
			lines = append(lines, m.choice.Line())
		}
	}
	return strings.Join(lines, "; ")
}
