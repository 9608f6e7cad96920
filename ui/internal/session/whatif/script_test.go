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
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/link"
)

func openScenario(t *testing.T, name, at string) *session.Session {
	t.Helper()
	p, _ := presets.Find(name)
	s := open(t, p.Script, name)
	s.PlayTo(at)
	return s
}

func parse(t *testing.T, text string) *script.Script {
	t.Helper()
	source, err := script.Parse("own.synod", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return source
}

func snapshot(t *testing.T, s *session.Session) *script.Script {
	t.Helper()
	saved, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return parse(t, saved.Print())
}

func playOut(s *session.Session) *timeline.Point {
	for s.HasStepsToReplay() {
		s.Step()
	}
	return s.Timeline.Cursor()
}

const noFinding = recap.Duration + 1

// wantVerdict checks the text of a comparison, and the kind of its worst finding.
func wantVerdict(t *testing.T, s *session.Session, worst recap.Kind, texts ...string) {
	t.Helper()
	c := s.Inquiry.CompareWithoutFaults()
	got, kind := c.Headline+" "+c.Reason+" "+c.Scope, noFinding
	if len(c.Findings) > 0 {
		kind = c.Findings[0].Kind
	}
	if kind != worst || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(got, text) }) {
		t.Errorf("got the kind %d, %q; want %d with %q", kind, got, worst, texts)
	}
}

func TestRequestThatWasNeverSentIsNoChangedAnswer(t *testing.T) {
	for _, row := range []struct{ scenario, client, request string }{
		{"log-basic", "c1", "c1's put(fruit, pear)"},
		{"mit-commit-point", "P3", "P3's propose(Z)"},
	} {
		s := openScenario(t, row.scenario, "a3")
		do(t, s, "crash "+row.client)
		if got := s.Inquiry.CompareWithoutFaults().Headline; !strings.Contains(got, row.request) || strings.Contains(got, "answers") {
			t.Errorf("%s: got %q, want it to name %s, and no changed answer", row.scenario, got, row.request)
		}
	}
}

func TestComparisonNamesAScriptedCrashThatTheUserHasForestalled(t *testing.T) {
	s := openScenario(t, "raft-basic", "a8")
	s.ToggleCrash("S1")
	for _, steps := range []int{0, 12} { // the user may have passed that step of the script
		for range steps {
			s.Step()
		}
		if got, want := s.Inquiry.CompareWithoutFaults().Titles[0], "Without your crash: the script adds the crash of S1"; got != want {
			t.Errorf("after %d steps, got the title %q, want %q", steps, got, want)
		}
	}
}

func TestScriptIsTheBaseline(t *testing.T) {
	s := openScenario(t, "promise-lost", "5")
	s.ToggleCrash("P2")
	wantVerdict(t, s, noFinding, "Only without your crash, apple and pear are both chosen: agreement is violated.", "Skipped from the script: P2's propose(apple)")

	s = openScenario(t, "stale-read", "5")
	do(t, s, "crash C")
	wantVerdict(t, s, recap.StaleRead, "c2's get(lunch) returned soup", "In both runs: a stale read", "sends c2's get(lunch) to B instead")
}

func TestCallWithoutViaAvoidsItsCrashedCoordinator(t *testing.T) {
	s := openScenario(t, "stale-read", "4")
	do(t, s, "crash A")
	wantVerdict(t, s, recap.FewCopies, "A is down, so the script sends c1's put(lunch, pasta) to B instead")
}

// An earlier release has redirected only calls with "via".
func TestStoredWhatIfKeepsItsCallToACrashedDefaultCoordinator(t *testing.T) {
	s := open(t, parse(t, `synod: 1
protocol: quorum
params: {nodes: 3, clients: 2, n: 3, r: 1, w: 1}
---
what-if
| call c1 put lunch pasta
| deliver c1>dev1
| deliver dev1>c1
| call c2 get lunch via dev1
| deliver c2>dev1
| deliver dev1>c2
you crash dev1
call c1 put lunch pasta
`), "")
	s.PlayTo(session.AtEnd)

	var calls []string
	for _, p := range playOut(s).Line() {
		if p.Choice.Verb == engine.CallOp {
			calls = append(calls, p.Choice.Line())
		}
	}
	if want := []string{"call c1 put lunch pasta", "call c2 get lunch via dev2"}; !slices.Equal(calls, want) {
		t.Errorf("got the calls %q, want %q", calls, want)
	}
}

func TestOnlyDeliberateDropsAreReportedAsSkipped(t *testing.T) {
	s := openScenario(t, "five-split", "9")
	do(t, s, "heal")
	if got := s.Inputs.DescribeSkipped(playOut(s), false) + s.Inquiry.CompareWithoutFaults().Scope; strings.Contains(got, "Skipped") {
		t.Errorf("after an early heal, got %q, want nothing about the partition's losses or its end", got)
	}

	s = openScenario(t, "two-of-three", "1")
	do(t, s, "drop c1>A")
	wantVerdict(t, s, recap.Failed, "Skipped from the script: the drop of")
}

func TestUsersCrashOutlastsAScriptedRestart(t *testing.T) {
	s := openScenario(t, "promise-lost", "1")
	s.ToggleCrash("A2")
	if end := playOut(s); end.World.Up("A2") || end.World.History().Len() != 2 {
		t.Errorf("A2 is up: %t, with %d requests; want it down, and both proposals", end.World.Up("A2"), end.World.History().Len())
	}
	if got := s.Inputs.DescribeSkipped(s.Timeline.Cursor(), false); !strings.Contains(got, "the restart of A2") {
		t.Errorf("got %q, want the restart of A2", got)
	}
}

func TestFaultLeavesTheScriptInTheSandboxAndInAPipe(t *testing.T) {
	for name, leave := range map[string]func(*session.Session){
		"sandbox": func(s *session.Session) { s.ToggleSandbox() },
		"pipe":    func(s *session.Session) { s.Inputs.ContinuesScripts = false },
	} {
		s := openScenario(t, "promise-lost", "5")
		leave(s)
		s.ToggleCrash("A3")
		if next, ok := s.NextChoice(); ok {
			t.Errorf("%s: got %s next, want no step", name, next.Line())
		}
	}
}

func TestRecordingWithItsFaultsIsTheBaselineOfANewOne(t *testing.T) {
	live := play(t, "quorum", 1)
	live.Sim.Clients = false
	do(t, live, "crash C; call c1 put k v via A; 6s; call c1 put k w via A; 6s")

	s := open(t, snapshot(t, live), "")
	s.PlayTo("1")
	wantVerdict(t, s, recap.FewCopies, "Your crash changed no answer, but w is on only 2 of its 3 replicas.")
	do(t, s, "crash B")
	wantVerdict(t, s, recap.Blocked, "With your crash, the cluster is blocked.")

	// The rest of the what-if is still to come after saving.
	forward(s, 3)
	reopened := open(t, snapshot(t, s), "")
	reopened.PlayTo(session.AtEnd)
	wantSameRun(t, "reopened", playOut(reopened), playOut(s))
}

func TestWhatIfGoesOnAfterResuming(t *testing.T) {
	for _, fault := range testenv.Sample(t, []string{"crash A3", "delay P1>A1"}, 2) {
		for _, steps := range []int{0, 4} {
			s := openScenario(t, "promise-lost", "1")
			do(t, s, fault)
			forward(s, steps)

			resumed := openScenario(t, "promise-lost", "")
			resumed.Journal.RestoreRecording(parse(t, s.Journal.CompleteText()))
			wantSameRun(t, fault, playOut(resumed), playOut(s))
		}
	}
}

func TestSavedRequestCanBeUndone(t *testing.T) {
	live := play(t, "paxos", 1)
	live.Sim.Clients = false
	do(t, live, "call P1 propose tea; 2s")

	s := open(t, snapshot(t, live), "")
	s.PlayTo(session.AtEnd)
	if got, want := s.Undo(), "Undone: P1's propose(tea)."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAutomaticClientsRunIntoTheDamage(t *testing.T) {
	s := play(t, "quorum r=1 w=1", 2)
	forward(s, 2)
	flight := s.Timeline.Cursor().World.Flight()
	for _, e := range flight {
		if e.Kind == "put" {
			s.Take(e.Choice(engine.DropMsg))
		}
	}
	wantVerdict(t, s, recap.Violation, "a stale read")
}

func TestOldFaultsStayOnBothSides(t *testing.T) {
	s := play(t, "quorum", 1)
	do(t, s, "crash C")
	forward(s, 2*whatif.MaxRequestSteps)
	do(t, s, "crash B")

	wantVerdict(t, s, recap.Blocked, "your crash", "older ones are on both sides")
	if without, _ := ends(s.Inquiry.CompareWithoutFaults()); without.World.Up("dev3") || !without.World.Up("dev2") {
		t.Error("want C down and B up without the recent fault")
	}
}

// A replay recomputes keyed draws, within the table and beyond it, so these figures are file format.
func TestKeyedDrawsArePinned(t *testing.T) {
	for config, want := range map[string]string{
		"quorum": "clients=true&loss=0 12m36.476s acf9c3981b321af6",
		"raft":   "clients=true&loss=0 3m7.884s 54ae9833af76e8a3",
	} {
		s := play(t, config, 7)
		forward(s, 5)
		s.Take(s.Timeline.Cursor().World.Flight()[0].Choice(engine.DropMsg))
		forward(s, 1000)

		at := s.Timeline.Cursor()
		if got := fmt.Sprintf("%s %v %016x", at.Timing.Keyed, s.Sim.Frame().Now, at.World.Fingerprint()); got != want {
			t.Errorf("%s: got %q, want %q", config, got, want)
		}

		// Beyond the table, a further fault moves nothing either.
		end := playTo(s, at.Step+50)
		s.Jump(at)
		do(t, s, "partition c1; heal")
		if got := playTo(s, end.Step+2); got.Choice != end.Choice || got.Timing != end.Timing {
			t.Errorf("%s: after a cut without effect, got %s, want %s", config, got.Choice.Line(), end.Choice.Line())
		}
	}
}

func TestDelayedMessageWaitsInEveryProtocolAndNetwork(t *testing.T) {
	configs := []string{"paxos network=set", "paxos network=fifo", "raft network=set", "quorum network=fifo"}
	for _, p := range presets.Protocols() {
		if !p.Outside {
			configs = append(configs, p.Name)
		}
	}

	for _, config := range testenv.Sample(t, configs, 3) {
		s := play(t, config, 1)
		s.Sim.Loss = 0.1
		for len(s.Sim.Frame().Messages) == 0 {
			s.Step()
		}
		delivery := s.Sim.Frame().Messages[0].Choice(engine.DeliverMsg)
		if err := s.Delay(delivery); err != nil {
			t.Fatal(err)
		}

		forward(s, 60)
		if m := s.Sim.Frame().Messages[0]; m.Choice(engine.DeliverMsg) != delivery || !m.Waiting {
			t.Fatalf("%s: the oldest message is %s, want %s at rest", config, m.Line(), delivery.Line())
		}
		s.Take(delivery)
		if got := s.Timeline.Cursor().Choice; got != delivery || s.Sim.Instructions().Delayed != "" {
			t.Errorf("%s: got %s, want the release of %s", config, got.Line(), delivery.Line())
		}
	}
}

func TestDelaySurvivesSavingTrimmingAndLinks(t *testing.T) {
	const own = "synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndeliver all\ndeliver all\n"
	for name, begin := range map[string]func() *session.Session{
		"cluster":  func() *session.Session { s := play(t, "paxos", 1); do(t, s, "call P1 propose pear"); return s },
		"scenario": func() *session.Session { return openScenario(t, "basic-paxos", "1") },
		"own file": func() *session.Session { s := open(t, parse(t, own), ""); s.PlayTo("1"); return s },
	} {
		for _, steps := range []int{0, 3} {
			s := begin()
			do(t, s, "delay P1>A2")
			forward(s, steps)
			s.Journal.SetTrim(s.Timeline.Cursor().Step, 0)

			saved := snapshot(t, s)
			address, err := link.Contents{Run: saved}.Encode()
			if err != nil {
				t.Fatal(err)
			}
			linked, err := link.Read(address)
			if err != nil {
				t.Fatal(err)
			}

			for _, source := range []*script.Script{saved, linked} {
				reopened := open(t, source, "")
				reopened.PlayTo(session.AtEnd)
				if got, want := reopened.Sim.Instructions().Delayed, delay.Set("P1>A2:prepare:4000275b"); got != want {
					t.Errorf("%s, %d steps: got %q delayed, want %q, from:\n%s", name, steps, got, want, source.Print())
				}
			}
		}
	}
}

func FuzzCommentsAboutInputs(f *testing.F) {
	f.Add("clients=true&loss=0.1&slow=deliver+A1%3E%2A", "P1>A2:prepare:4000275b", "what-if: steps left in the script: 1")
	f.Add("loss=NaN", ",", "scheduler: delayed[P1>A3:prepare:4000275b] what-if: steps left in the script: 999999999")
	f.Fuzz(func(t *testing.T, keyed, delayed, comment string) {
		s := play(t, "paxos", 1)
		do(t, s, "call P1 propose pear; crash A1")
		steps, _, _ := strings.Cut(strings.ReplaceAll(s.Journal.Text(), "you ", ""), " draws=")
		source, err := script.Parse("fuzz", fmt.Appendf(nil, "%s  # scheduler: keyed[%s] delayed[%s]\n# %s\n", steps, keyed, delayed, comment))
		if err != nil {
			return
		}

		s = open(t, source, "")
		s.PlayTo(session.AtEnd)
		if c := s.Inquiry.CompareWithoutFaults(); c != nil {
			_, with := ends(c)
			wantSameRunUpToCall(t, "playing on", playTo(s, with.Step), with)
		}
	})
}

func TestVerdictsOfWhatIfsWithSeveralFaults(t *testing.T) {
	s := openScenario(t, "leader-change", "10")
	do(t, s, "crash S2; crash S3")
	wantVerdict(t, s, recap.Blocked, "is blocked")

	// The crash is not needed for the put to get no result.
	s = openScenario(t, "stale-read", "1")
	do(t, s, "drop c1>A; crash A")
	wantVerdict(t, s, recap.Failed, "soup) got no result. Fault 1 is enough.", "The request to A was dropped. soup is on no replica.")

	s = openScenario(t, "concurrent-siblings", "3")
	do(t, s, "crash C")
	wantVerdict(t, s, recap.Failed, "A timed out while the script held back A's put to B.")

	s = openScenario(t, "promise-lost", "1")
	do(t, s, "crash L1")
	wantVerdict(t, s, recap.Uninformed, "L1 has not learned the value", "the script adds the crash of A2")
}

func TestWhatIfIsPlayedThroughItsElection(t *testing.T) {
	s := openScenario(t, "etcd-leader-loss", "10")
	do(t, s, "crash S2")
	wantVerdict(t, s, recap.Failed, "Without your crash, fig is lost; with it, fig is committed.", "had fig in its log")

	const want = "without your crash: no result, fig is lost; with it: no result, fig is committed."
	if got := readPage(s.Inquiry.CompareWithoutFaults()); !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWaitLetsClientsRetry(t *testing.T) {
	s := openScenario(t, "leader-change", "5")
	do(t, s, "crash S2; drop S1>A2")

	end := playOut(s)
	if got := end.World.History().Last(); got.Value != "fig" || end.Step > 200 {
		t.Errorf("got the read of %q by step %d, want fig within 200 steps", got.Value, end.Step)
	}
}
