package whatif_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// listScenesOfClasses returns the scenarios of the two built-in classes.
func listScenesOfClasses() (scenes []string) {
	for _, class := range []string{"first-class", "second-class"} {
		playlist, _ := presets.FindPlaylist(class)
		for line := range strings.Lines(string(playlist.Text)) {
			if words := strings.Fields(line); len(words) > 0 && words[0] != "#" && words[0] != "==" {
				scenes = append(scenes, words[0])
			}
		}
	}
	return scenes
}

// loadScene returns the script of a scenario or a demonstration.
func loadScene(name string) *script.Script {
	if scene, ok := catalog.FindScene(name, presets.Protocols()); ok {
		return scene.Script
	}
	p, _ := presets.Find(name)
	return p.Script
}

func openAt(t *testing.T, source *script.Script, at string) *session.Session {
	s := open(t, source, "")
	s.PlayTo(at)
	return s
}

// Each server crashes at four steps of each scene.
func TestCrashInAClassIsFollowedToItsResult(t *testing.T) {
	testenv.NeedLong(t, "it plays over 200 what-ifs")
	for _, scene := range listScenesOfClasses() {
		t.Run(scene, func(t *testing.T) {
			source := loadScene(scene)
			scriptEnd := findFirstEnding(openAt(t, source, session.AtEnd))
			sys := scriptEnd.State().System()
			crashed := map[engine.HostID]bool{}
			for _, n := range sys.Nodes() {
				if sys.Role(n.ID).Client || crashed[n.Host] {
					continue
				}

				crashed[n.Host] = true
				for quarter := range 4 {
					step := quarter * scriptEnd.Step / 4
					line := scriptEnd.Line()
					if line[step].State().Up(n.ID) && line[step+1].State().Up(n.ID) { // or the crash is the script's own
						s := openAt(t, source, fmt.Sprint(step))
						wantResultOfCrash(t, s, n.ID, scriptEnd.State())
					}
				}
			}
		})
	}
}

// findFirstEnding returns the point at which the script first ends or jumps back.
func findFirstEnding(s *session.Session) *timeline.Point {
	p := s.Timeline.Start()
	for len(p.Children()) > 0 {
		p = p.Children()[0]
	}
	return p
}

func wantResultOfCrash(t *testing.T, s *session.Session, node engine.NodeID, scriptEnd *engine.World) {
	before := s.Timeline.Cursor()
	name := fmt.Sprintf("crash of %s at step %d", node, before.Step)
	s.ToggleCrash(node)
	immediate := s.Inquiry.CompareWithoutFaults()
	end := playOut(s)
	later, w := s.Inquiry.CompareWithoutFaults(), end.State()

	if immediate.Headline != later.Headline || (later.Differs && strings.Contains(later.Headline, "so far")) {
		t.Errorf("%s: got %q at once and %q at the end, want one verdict", name, immediate.Headline, later.Headline)
	}
	if outlook.IsBlocked(w) || outlook.Of(w).LacksQuorum {
		return
	}

	if recap.FindLeader(scriptEnd) != "" && recap.FindLeader(w) == "" {
		t.Errorf("%s: got no leader, want one", name)
	}
	for _, want := range scriptEnd.History().Ops() {
		isAnswered := func(op *engine.Op) bool { return op.ID == want.ID && op.Outcome == engine.OK }
		if want.Outcome != engine.OK || want.Client == node || slices.ContainsFunc(w.History().Ops(), isAnswered) {
			continue
		}
		if !mayBeLost(want, node, end.Line()[before.Step:]) {
			t.Errorf("%s: got no answer to %s's %s%v, want one", name, want.Client, want.Name, want.Args)
		}
	}
}

// mayBeLost reports whether a request has ended that was at a node when that crashed, or that no server could serve
// for a time. line begins just before the crash.
func mayBeLost(request *engine.Op, crashed engine.NodeID, line []*timeline.Point) bool {
	isOpen := func(p *timeline.Point) bool {
		op := p.State().History().Pending(request.Client)
		return op != nil && op.ID == request.ID
	}
	meetsOutage := func(p *timeline.Point) bool {
		w := p.State()
		hasLostLeader := recap.FindLeader(line[0].State()) != "" && recap.FindLeader(w) == ""
		return isOpen(p) && (hasLostLeader || outlook.Of(w).LacksQuorum || len(w.Cuts()) > 0)
	}

	_, server := engine.SplitVia(request.Args)
	wasAtNode := isOpen(line[0]) && server == crashed
	return !isOpen(line[len(line)-1]) && (wasAtNode || slices.ContainsFunc(line, meetsOutage))
}

func TestWhatIfInAClassEndsOnItsResult(t *testing.T) {
	for _, c := range []struct{ scene, at, fault, want string }{
		{"present-multi-paxos-4", "20", "crash S1", "took over"},
		{"one-put-one-get", "5", "crash B", "B is down, so the script sends c2's get(lunch) to C instead."},
		{"one-put-one-get", "0", "crash A", "Your crash changed no answer, but tea is on only 2 of its 3 replicas."},
		{"lock-in-etcd", "17", "crash S2", "With your crash, the cluster is blocked. Only S3 is up"},
		{"lock-in-etcd", "17", "crash c1", "With your crash, c2 got the lock that c1 had held."},
		{"fixed-pause", "14", "crash A1", "Your crash changed no answer so far."},
	} {
		s := openAt(t, loadScene(c.scene), c.at)
		do(t, s, c.fault)
		immediate := s.Inquiry.CompareWithoutFaults()
		end := playOut(s)

		for _, got := range []*whatif.ComparedRuns{immediate, s.Inquiry.CompareWithoutFaults()} {
			if text := got.Headline + " " + got.Reason + " " + got.Scope; !strings.Contains(text, c.want) {
				t.Errorf("%s@%s, %s: got %q, want %q", c.scene, c.at, c.fault, text, c.want)
			}
		}
		if c.scene == "present-multi-paxos-4" && recap.FindLeader(end.State()) == "" {
			t.Errorf("%s: got no leader at the end, want one", c.scene)
		}
	}
}

func TestLearnerLearnsDespiteTheCrashOfOneAcceptor(t *testing.T) {
	for _, acceptor := range []engine.NodeID{"A1", "A2", "A3"} {
		s := openScenario(t, "one-round", "6")
		s.ToggleCrash(acceptor)
		if end := playOut(s); end.State().Facts().Count("learnt") == 0 || end.Choice.Verb != engine.DeliverMsg {
			t.Errorf("without %s: got the last step %s, want a delivery, and the value at L1", acceptor, end.Choice.Line())
		}
	}
}

func TestScriptedRequestAvoidsACrashedCoordinatorIfAnotherCanServe(t *testing.T) {
	for faults, want := range map[string]string{
		"crash B":          "B is down, so the script sends c2's get(lunch) to C instead.",
		"crash C":          "",
		"crash B; crash C": "",
	} {
		s := openScenario(t, "one-put-one-get", "5")
		do(t, s, faults)
		for s.HasStepsToReplay() && s.Timeline.Cursor().Choice.Verb != engine.CallOp {
			s.Step()
		}

		call := s.Timeline.Cursor()
		_, server := call.Choice.SplitVia()
		if got := s.Moments.At(call).Reason; (want == "") != (server == "dev2") || !strings.HasPrefix(got, want) {
			t.Errorf("%s: got a call via %s and the reason %q, want %q", faults, server, got, want)
		}
	}
}

func TestEarlierWhatIfThatCallsACrashedServerGoesOn(t *testing.T) {
	s := open(t, parse(t, `synod: 1
protocol: quorum
---
what-if
| call c1 put k v via dev1
| deliver c1>dev1
you crash dev1
call c1 put k v via dev1
`), "")
	s.PlayTo(session.AtEnd)
	if got := playOut(s).State().History().Len(); got != 1 {
		t.Errorf("got %d requests, want only the recorded one", got)
	}
}

func TestCrashedFollowerGetsATrueVerdict(t *testing.T) {
	for _, c := range []struct {
		system   string
		seed     uint64
		commands string
		want     string
	}{
		{"etcd", 3, "30s; crash S1; 20s", "Your crash changed no answer."},
		{"cassandra", 6, "30s; crash A; 15s", "Your crash changed no answer, but leek is on only 2 of its 3 replicas."},
		{"cassandra", 18, "30s; crash A; 15s", "Your crash changed no answer, but leek is on only 2 of its 3 replicas."},
		{"rabbitmq", 17, "30s; crash S1; 10s", "Your crash changed no answer."},
	} {
		s := play(t, c.system, c.seed)
		do(t, s, c.commands)
		if got := s.Inquiry.CompareWithoutFaults().Headline; got != c.want {
			t.Errorf("%s: got %q, want %q", c.system, got, c.want)
		}
	}
}

func TestProposerWithoutARivalGetsItsResult(t *testing.T) {
	for _, at := range []string{"7", "27"} {
		s := openScenario(t, "fixed-pause", at)
		s.ToggleCrash("P2")
		if end := playOut(s); end.State().History().Pending("P1") != nil {
			t.Errorf("crash at step %s: P1 still waits at step %d, want its result", at, end.Step)
		}
	}
}

func TestProposerWhoseRivalIsCutOffGetsItsResult(t *testing.T) {
	s := openScenario(t, "fixed-pause", "12")
	do(t, s, "partition P2")
	if end := playOut(s); end.State().History().Pending("P1") != nil {
		t.Errorf("P1 still waits at step %d, want its result", end.Step)
	}
}

func TestWhatIfSaysThatItEndsAfterASkippedStep(t *testing.T) {
	s := openScenario(t, "etcd-wait-is-over", "4")
	do(t, s, "drop c2>S1")

	var got string
	for s.HasStepsToReplay() {
		got = s.Forward()
	}
	if want := "Skipped from the script: c2's write(pear). The what-if ends here."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestVerdictOnAScenarioDoesNotMislead(t *testing.T) {
	for _, c := range []struct{ scene, at, fault, unwanted string }{
		{"rmq-confirms", "4", "crash S1", "m2 is only in flight"}, // the script sends m2 again
		{"lease-reads", "8", "crash S1", "S2's Accept to S3"},     // the verdict has no timeout to explain
		{"five-split", "12", "drop P2>A3", "P1's Prepare"},        // P1 is cut off, and times out in any case
	} {
		s := openAt(t, loadScene(c.scene), c.at)
		do(t, s, c.fault)
		got := s.Inquiry.CompareWithoutFaults()
		if text := got.Headline + " " + got.Reason + " " + got.Scope; strings.Contains(text, c.unwanted) {
			t.Errorf("%s@%s, %s: got %q, want no %q", c.scene, c.at, c.fault, text, c.unwanted)
		}
	}
}
