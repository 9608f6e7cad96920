package whatif_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// otherSettings are changes that users make to the runs of walkStarts.
var otherSettings = map[string][]string{
	"paxos":  {"acceptors=5", "-check-promise", "-adopt-highest-vote"},
	"quorum": {"r=3", "w=3", "r=1 w=1"},
	"raft":   {"servers=5", "-up-to-date"},
}

// usersActions returns the kinds of the user's faults and requests on the line, and of those that are still pending.
func usersActions(s *session.Session) (kinds []string) {
	addDelays := func(inputs whatif.Pending) {
		kinds = append(kinds, slices.Repeat([]string{"delay"}, len(inputs.Delays))...)
	}
	line := s.Timeline.Line()
	for _, p := range line[1:] {
		addDelays(s.Inputs.PendingBefore(p))
		if s.Inputs.AuthorOf(p) == whatif.User && p.Choice.Verb != engine.Wait {
			kinds = append(kinds, p.Choice.Verb.String())
		}
	}

	s.Seek(len(line) - 1)
	addDelays(s.Inputs.PendingAt(s.Timeline.Cursor()))
	return append(kinds, slices.Repeat([]string{engine.CallOp.String()}, len(s.Queued()))...)
}

func isSubsequence(part, whole []string) bool {
	for _, kind := range whole {
		if len(part) > 0 && part[0] == kind {
			part = part[1:]
		}
	}
	return len(part) == 0
}

func TestOtherSettingsNeitherLoseNorInventInputs(t *testing.T) {
	forEachWalk(t, func(t *testing.T, start string, seed uint64) {
		s, _ := beginWalk(t, start, seed)
		log := walk(s, rand.New(rand.NewPCG(seed, 3)))
		changes := otherSettings[s.Script.Head.Protocol]
		change := changes[int(seed)%len(changes)]

		config, err := script.Changed(s.Timeline.Cursor().World.System(), change)
		if err != nil {
			t.Fatal(err)
		}
		v, err := s.Inquiry.VariantUnder(config, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		changed := openVariant(t, v, s)

		got, want := usersActions(changed), usersActions(s)
		if !isSubsequence(got, want) || len(got)+v.LostChoices < len(want) {
			t.Errorf("with %s after %s: got the user's %v and %d impossible steps, want %v", change, strings.Join(log, "; "), got, v.LostChoices, want)
		}

		if changed.LastIntervention().Noun != "" {
			copied, end := reopen(t, snapshotOfLine(t, changed).Script), changed.Timeline.Cursor().Step
			wantSameBehaviour(t, "saved with "+change, copied, changed, end, observe(changed, int(seed%2*8)), seed, log)
		}
	})
}

func TestAutomaticCallWaitsForItsClientAndIsNotTheUsers(t *testing.T) {
	s := play(t, "quorum", 1)
	do(t, s, "crash C; 60s")

	changed := changeSettings(t, s, "r=3 w=3") // every request now has to time out
	got, want := changed.Timeline.Cursor().World.History().Len(), s.Timeline.Cursor().World.History().Len()
	if actions := usersActions(changed); got != want || !slices.Equal(actions, []string{"crash"}) {
		t.Errorf("got %d requests and the user's %v, want %d and only the crash", got, actions, want)
	}
}

func TestStepsPickedByHandKeepTheirOrder(t *testing.T) {
	s := open(t, parse(t, "synod: 1\nprotocol: quorum\nparams: n=3 r=1 w=1\n---\n"), "")
	do(t, s, "call c1 put k v via dev1; deliver c1>dev1; deliver dev1>c1; call c1 get k via dev3; deliver c1>dev3; deliver dev3>c1")

	// Another replica does not hold up the write, so its copy stays in flight.
	if end := changeSettings(t, s, "nodes=4 n=4").Timeline.Cursor(); end.Step != 6 {
		t.Errorf("got %d steps, want the user's six", end.Step)
	}

	// A larger write quorum does, so the scheduler finishes the write before the read.
	changed := changeSettings(t, s, "w=3")
	if read := changed.Timeline.Cursor().World.History().Last(); read.Name != "get" || read.Value != "v" {
		t.Errorf("got the last request %+v, want a read of v", read)
	}
}

func TestRequestThatIsImpossibleLeavesTheQueue(t *testing.T) {
	s := play(t, "paxos", 1)
	s.Sim.Clients = false
	do(t, s, "crash A1; call P1 propose pear; call P1 propose fig; 60s")

	changed := changeSettings(t, s, "quorum1=3") // the first proposal never ends
	if len(s.Queued()) > 0 || len(changed.Queued()) > 0 {
		t.Errorf("got the queues %v and %v, want none", s.Queued(), changed.Queued())
	}
}

// A fault in the middle of a reopened experiment begins a what-if, whose script has the earlier inputs.
func TestWhatIfInAReopenedRunKeepsTheEarlierInputs(t *testing.T) {
	experiment := func() *session.Session {
		s := play(t, "paxos", 1)
		s.Sim.Clients = false
		do(t, s, "call P1 propose pear; call P1 propose fig; crash A1; 4s")

		s = reopen(t, snapshotOfLine(t, s).Script)
		s.Seek(4)
		do(t, s, "crash L1; 2s")
		return s
	}

	s := experiment()
	end := s.Timeline.Cursor().Step
	same := changeSettings(t, s, "")
	if got, want := same.Timeline.Line()[3].Timing, s.Timeline.Line()[3].Timing; got != want {
		t.Errorf("got the timing %+v after the recorded crash, want %+v", got, want)
	}
	wantSameBehaviour(t, "with the same settings", same, s, end, observe(experiment(), 0), 0, nil)

	changed := changeSettings(t, experiment(), "acceptors=5")
	changed.Undo()
	if got := changed.Undo(); !strings.Contains(got, "the crash of A1") {
		t.Errorf("got %q, want the second undo to take back the recorded crash", got)
	}
}
