package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
)

// TestSnapshotsAndLearnersMatchLibrary applies the same random operations to synod's Raft model and
// to the library: writes, elections, compaction, demotion and promotion, isolation, restarts, and
// late copies of snapshots. The two replicate with different messages, so their states are compared
// each time the network has drained.
func TestSnapshotsAndLearnersMatchLibrary(t *testing.T) {
	runs := uint64(10)
	if os.Getenv("SYNOD_LONG") != "" {
		runs = 60
	}
	seen := map[string]int{}
	for run := range runs {
		p := newPair(t, run, seen)
		for range 50 {
			p.applyRandomOperation()
			if a, b := p.library.summarize(), p.model.summarize(); a != b {
				t.Fatalf("run %d, after\n%s\nlibrary:\n%s\nmodel:\n%s", run, strings.Join(p.operations, "\n"), a, b)
			}
		}
	}
	for _, event := range []string{"snapshot", "add-learner", "add-member"} {
		if seen[event] == 0 {
			t.Errorf("events = %v, want some of %q", seen, event)
		}
	}
	t.Log(seen)
}

// A snapshot that is overtaken by the entries it covers, and by a later one, removes nothing.
func TestLateSnapshotKeepsTailInModelAndLibrary(t *testing.T) {
	p := newPair(t, 0, map[string]int{})
	run := func(s *side, write, compact string) {
		play := func(line string) {
			s.play(line)
			s.replicate("")
		}
		play("fire S1 election")
		s.delays = func(e engine.Envelope) bool {
			return e.To == "S2" && (e.Kind == s.snapshotKind || strings.Contains(e.Text, "tea@1"))
		}
		play(write + " tea")
		play(compact)
		if !slices.ContainsFunc(s.delayed, func(c engine.Choice) bool { return c.Kind == s.snapshotKind }) {
			t.Fatalf("delayed messages = %v, want a snapshot", s.delayed)
		}
		s.release(s.appendKind)
		play(write + " milk")
		s.release(s.snapshotKind)
		if f := fieldTexts(s.w, "S2"); !strings.HasSuffix(f["log"], " milk@1") || firstNumber(f["commit"]+f["committed"]) != 3 {
			t.Errorf("S2 after %s = %v, want milk committed at index 3", s.snapshotKind, f)
		}
	}
	run(&p.library, "call S1 propose", "call S1 compact")
	run(&p.model, "call c1 append", "fire S1 compact")
}

var pairServers = []engine.NodeID{"S1", "S2", "S3", "S4"}

// side is one of the two implementations.
type side struct {
	t                                   *testing.T
	w                                   *engine.World
	heartbeat, appendKind, snapshotKind string
	delays                              func(engine.Envelope) bool // selects messages to delay; may be nil
	delayed                             []engine.Choice            // they stay in flight until they are released
}

// pair is a run on both implementations.
type pair struct {
	library, model side
	rng            *rand.Rand
	isolated       engine.NodeID // its messages are lost
	operations     []string
	seen           map[string]int
}

func newPair(t *testing.T, run uint64, seen map[string]int) *pair {
	const settings = "servers=4 members=4 pre-vote=true"
	// Without CheckQuorum, the library grants pre-votes even if it has heard from a leader.
	model := enginetest.Setup{Settings: settings + " change-counts=committed compact-every=1", Off: "leader-heard strict-reconfig"}
	return &pair{
		library: side{t: t, w: enginetest.Setup{Settings: settings}.World(t, presets.Protocols().Find("etcd-raft")), heartbeat: "heartbeat", appendKind: "app", snapshotKind: "snap"},
		model:   side{t: t, w: model.World(t, presets.Protocols().Find("raft")), heartbeat: "beat", appendKind: "append", snapshotKind: "snapshot"},
		rng:     rand.New(rand.NewPCG(run, 2)), seen: seen,
	}
}

// applyRandomOperation applies one operation to both sides, and lets the leader replicate.
func (p *pair) applyRandomOperation() {
	id, leader := pairServers[p.rng.IntN(len(pairServers))], p.model.leader()
	f := fieldTexts(p.model.w, id)
	switch n := p.rng.IntN(12); {
	case n < 2:
		p.isolated = id
		if n == 0 {
			p.isolated = ""
		}
		p.operations = append(p.operations, "isolate "+string(p.isolated))
	case n == 2:
		restart := fmt.Sprintf("crash %s\nrestart %[1]s", id)
		p.play(restart, restart)
	case n == 3 || leader == "":
		if strings.Contains(f["members"], string(id)) && !strings.HasPrefix(f["role"], "leads") {
			p.play(fmt.Sprintf("fire %s election", id), fmt.Sprintf("fire %s election", id))
		}
	case n < 7:
		value := fmt.Sprint("v", len(p.operations))
		p.play(fmt.Sprintf("call %s propose %s", leader, value), fmt.Sprintf("call c1 append %s via %s", value, leader))
	case n == 7:
		p.changeRole(id, leader)
	case n == 8:
		p.deliverLateSnapshots()
	default:
		if n == 9 {
			leader = id
		}
		if f := fieldTexts(p.model.w, leader); firstNumber(f["committed"]) > firstNumber(f["snapshot"]) {
			p.play(fmt.Sprintf("call %s compact", leader), fmt.Sprintf("fire %s compact", leader))
		}
	}
	p.library.replicate(p.isolated)
	p.seen["snapshot"] += p.model.replicate(p.isolated)
}

// play takes an operation on both sides. It skips a call to a server of the library that is still
// waiting for an earlier proposal.
func (p *pair) play(library, model string) {
	for _, op := range p.library.w.History().Ops() {
		if op.Outcome == engine.Pending && strings.HasPrefix(library, "call "+string(op.Client)) {
			return
		}
	}
	p.operations = append(p.operations, model)
	p.library.play(library)
	p.model.play(model)
}

// changeRole demotes a voter to a learner or promotes a learner, unless a change may be pending.
func (p *pair) changeRole(id, leader engine.NodeID) {
	f := fieldTexts(p.model.w, leader)
	if committed, length, _ := strings.Cut(f["committed"], " of "); id == leader || committed != length {
		return
	}
	change, call := "l", "add-learner"
	if strings.Contains(f["learners"], string(id)) {
		change, call = "v", "add-member"
	}
	p.seen[call]++
	p.play(fmt.Sprintf("call %s change %s%s", leader, change, id[1:]), fmt.Sprintf("call c1 %s %s via %s", call, id, leader))
}

// deliverLateSnapshots delivers the copies of all earlier snapshots.
func (p *pair) deliverLateSnapshots() {
	p.operations = append(p.operations, "deliver late snapshots")
	for _, s := range []*side{&p.library, &p.model} {
		s.release(s.snapshotKind)
	}
}

// release delivers the delayed messages of a kind.
func (s *side) release(kind string) {
	s.delayed = slices.DeleteFunc(s.delayed, func(c engine.Choice) bool {
		if c.Kind == kind {
			s.take(c)
		}
		return c.Kind == kind
	})
}

func (s *side) play(lines string) { s.w = enginetest.Play(s.t, s.w, lines) }

func (s *side) take(c engine.Choice) {
	next, _, err := s.w.Take(c)
	if err != nil {
		s.t.Fatal(err)
	}
	s.w = next
}

// leader returns the leader with the highest term, or "".
func (s *side) leader() (leader engine.NodeID) {
	highest := 0
	for _, id := range pairServers {
		if f := fieldTexts(s.w, id); strings.HasPrefix(f["role"], "lead") && firstNumber(f["term"]) > highest {
			leader, highest = id, firstNumber(f["term"])
		}
	}
	return leader
}

// replicate drains the network and sends enough heartbeats for the followers to catch up. It
// returns the number of snapshots delivered.
func (s *side) replicate(isolated engine.NodeID) (snapshots int) {
	snapshots = s.drain(isolated)
	for range 3 {
		if leader := s.leader(); leader != "" {
			s.play(fmt.Sprintf("fire %s %s", leader, s.heartbeat))
			snapshots += s.drain(isolated)
		}
	}
	if s.w.Node("c1") != nil && fieldTexts(s.w, "c1")["waits"] != "-" {
		s.play("fire c1 timeout")
	}
	return snapshots
}

// drain delivers all messages, except that it drops those between the isolated server and the others,
// and leaves a copy of each snapshot in flight.
func (s *side) drain(isolated engine.NodeID) (snapshots int) {
	for {
		i := slices.IndexFunc(s.w.Flight(), func(e engine.Envelope) bool { return !slices.Contains(s.delayed, e.Choice(engine.DeliverMsg)) })
		if i < 0 {
			return snapshots
		}
		switch e := s.w.Flight()[i]; {
		case (e.From == isolated && e.To != "c1") || (e.To == isolated && e.From != "c1"):
			s.take(e.Choice(engine.DropMsg))
		case s.delays != nil && s.delays(e):
			s.delayed = append(s.delayed, e.Choice(engine.DeliverMsg))
		case e.Kind == s.snapshotKind:
			s.take(e.Choice(engine.DupMsg))
			s.take(e.Choice(engine.DeliverMsg))
			s.delayed = append(s.delayed, e.Choice(engine.DeliverMsg))
			snapshots++
		default:
			s.take(e.Choice(engine.DeliverMsg))
		}
	}
}

var configEntry = regexp.MustCompile(`(members|change):[^@]*`)

// summarize formats what the two sides have in common, a line for each server.
func (s *side) summarize() string {
	var lines []string
	for _, id := range pairServers {
		f := fieldTexts(s.w, id)
		card := s.w.Node(id).(engine.CardNode).Card()
		log := card.Rows[slices.IndexFunc(card.Rows, func(r engine.Row) bool { _, ok := r.Value.(engine.Log); return ok })].Value.(engine.Log)
		words := strings.Fields(configEntry.ReplaceAllString(f["log"], "config"))
		members := strings.Join(strings.Fields(strings.NewReplacer("+", " ", "learning", "/").Replace(f["members"])), " ")
		if f["learners"] != "" {
			members += " / " + f["learners"]
		}
		lines = append(lines, fmt.Sprintf("%s term %s leads %v commit %d members %s snapshot %d log %v", id, f["term"], strings.HasPrefix(f["role"], "lead"),
			firstNumber(f["commit"]+f["committed"]), members, log.First-1, words[len(words)-(log.Last-log.First+1):]))
	}
	return strings.Join(lines, "\n")
}

// firstNumber returns the number that a text begins with, or 0.
func firstNumber(text string) (n int) {
	_, _ = fmt.Sscan(text, &n)
	return n
}
