package whatif_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session"
	"synod/ui/internal/session/document"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

const ownScenario = `synod: 1
title: A late Accept
protocol: paxos
params: proposers=2
---
> P1 begins.
call P1 propose pear
deliver all prepare
deliver all promise
delay P1>A2 accept
drop P1>A3 accept
deliver all accept
call P2 propose fig
until learnt() != ""
release P1>A2 accept
> The end.
`

// walkStarts are the runs that walks begin in: running clusters, built-in scenarios, and a user's own file.
var walkStarts = []string{"paxos", "quorum", "quorum without clients", "raft", "basic-paxos", "stale-read", "promise-lost", "own file"}

func beginWalk(t *testing.T, start string, seed uint64) (s *session.Session, source *script.Script) {
	if p, isScenario := presets.Find(start); isScenario && strings.Contains(start, "-") {
		return openScenario(t, start, "1"), p.Script
	}
	if start == "own file" {
		s = open(t, parse(t, ownScenario), "")
		s.PlayTo(fmt.Sprint(1 + seed%9))
		return s, parse(t, ownScenario)
	}

	protocol, withoutClients := strings.CutSuffix(start, " without clients")
	s = play(t, protocol, seed)
	s.Inputs.ContinuesScripts = true
	s.Sim.Clients = !withoutClients
	forward(s, int(seed%7))
	return s, nil
}

// walk does random things that a user can do, and returns them. It ends at the end of the current line.
func walk(s *session.Session, random *rand.Rand) (log []string) {
	for range 3 + random.IntN(9) {
		switch action := random.IntN(16); {
		case action < 2:
			if all := s.Requests(); len(all) > 0 {
				call := all[random.IntN(min(4, len(all)))].Choice
				for range 1 + random.IntN(2) {
					log = append(log, call.Line())
					_, _ = s.Request(call)
				}
			}
		case action < 6:
			n := 1 + random.IntN(5)
			log = append(log, fmt.Sprint("next ", n))
			forward(s, n)
		case action == 6:
			log = append(log, "back")
			s.Back()
		case action < 9:
			log = append(log, "undo")
			s.Undo()
		case action == 9:
			all := s.Timeline.Branches()
			if b := all[random.IntN(len(all))]; s.Journal.ExplainWhyKept(b) == "" && !b.Points[0].On(s.Timeline.Line()) {
				log = append(log, "remove "+b.Name)
				s.Journal.Prune(b)
			}
		default:
			log = append(log, injectRandomFault(s, random))
		}
	}

	s.Seek(len(s.Timeline.Line()) - 1)
	return log
}

// injectRandomFault injects a fault or a repair, or delays or releases a message. It returns what it did.
func injectRandomFault(s *session.Session, random *rand.Rand) string {
	verbs := []engine.Verb{engine.CrashHost, engine.DropMsg, engine.DupMsg, engine.RestartHost, engine.DeliverMsg, engine.DeliverMsg, engine.FireTimer}
	verb := verbs[random.IntN(len(verbs))]
	menu := engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any}
	all := slices.DeleteFunc(s.Timeline.Cursor().World.Enabled(&menu, nil), func(c engine.Choice) bool { return c.Verb != verb })
	if len(all) == 0 || (verb == engine.FireTimer && !s.IsTimed()) {
		return "nothing"
	}

	c := all[random.IntN(len(all))]
	if verb == engine.DeliverMsg && s.Delay(c) == nil {
		return "delay " + c.Line()
	}
	s.Take(c)
	return c.Line()
}

// observe returns what a user can find out about a run at its cursor: its steps, who took them, what is pending, the
// verdict of the comparison, and how the run goes on with and without an undo. It changes the session.
func observe(s *session.Session, stepsBeforeUndo int) (facts []string) {
	describe := func(when string) {
		for _, p := range s.Timeline.Cursor().Line()[1 : s.Timeline.Cursor().Step+1] {
			facts = append(facts, fmt.Sprintf("%s: step %d is %s #%x, by the user: %t, delayed: %s",
				when, p.Step, p.Choice.Line(), p.State().Fingerprint(), s.Inputs.AuthorOf(p) == whatif.User, p.Timing.Delayed))
		}
		facts = append(facts, fmt.Sprintf("%s: queued: %v, undo takes back: %s", when, s.Queued(), s.LastIntervention().Noun))
	}

	describe("at first")
	if s.LastIntervention().Noun == "" {
		return facts // there is no experiment
	}

	facts = append(facts, fmt.Sprint("delayed: ", s.Sim.Instructions().Delayed))
	if c := s.Inquiry.CompareWithoutFaults(); c != nil {
		facts = append(facts, fmt.Sprintf("%d faults: %s %s", len(c.Faults), c.Headline, c.Reason))
	}

	playTo(s, s.Timeline.Cursor().Step+stepsBeforeUndo)
	describe("after playing on")

	s.Undo()
	playTo(s, s.Timeline.Cursor().Step+6)
	describe("after an undo")
	return facts
}

var commentOrOrigin = regexp.MustCompile(`(?m)^(#|from:).*\n|  # .*$`)

// withoutComments returns a script as it is read from a file that has no comments, and does not name its scenario.
func withoutComments(t *testing.T, s *script.Script) *script.Script {
	return parse(t, commentOrOrigin.ReplaceAllString(s.Print(), ""))
}

func reopen(t *testing.T, s *script.Script) *session.Session {
	reopened := open(t, withoutComments(t, s), "")
	if problem := reopened.PlayTo(session.AtEnd); problem != "" {
		t.Fatalf("%s, in:\n%s", problem, s.Print())
	}
	return reopened
}

func snapshotOfLine(t *testing.T, s *session.Session) *transcript.PlayedRun {
	saved, _, err := s.Journal.SnapshotOfLine()
	if err != nil {
		t.Fatal(err)
	}
	played, err := transcript.Play(saved, presets.Protocols())
	if err != nil || played.Err != nil {
		t.Fatalf("%v, %v, in:\n%s", err, played.Err, saved.Print())
	}
	return played
}

// copyPaths are the ways in which a run is copied. source is the script that it follows, or nil.
var copyPaths = map[string]func(t *testing.T, s *session.Session, source *script.Script) *session.Session{
	"saved": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		return reopen(t, snapshotOfLine(t, s).Script)
	},
	"saved twice": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		return reopen(t, snapshotOfLine(t, reopen(t, snapshotOfLine(t, s).Script)).Script)
	},
	"replayed from the log": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		log := parse(t, s.Journal.CompleteText())
		recfile.EndAt(log, s.Timeline.Cursor().ID())
		return reopen(t, log)
	},
	"rewound before quitting": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		end := s.Timeline.Cursor()
		if slices.ContainsFunc(end.Children(), func(p *timeline.Point) bool { return !s.Moments.IsHidden(p) }) {
			return reopen(t, snapshotOfLine(t, s).Script) // the branch goes on beyond the user's line
		}
		s.History.LogPosition(rundoc.Position{At: end, Pending: s.Inputs.PendingAt(end).Lines})
		s.History.LogPosition(rundoc.Position{At: end.Up((end.Step + 1) / 2)})

		log := parse(t, s.Journal.CompleteText())
		played, err := transcript.Play(log, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		got, want := played.Document().Properties, transcript.Properties(end.World.System().Properties(), end.Score)
		if !slices.Equal(got, want) {
			t.Errorf("got the verdict %v, want %v, for:\n%s", got, want, log.Print())
		}

		recfile.EndAt(log, "")
		return reopen(t, log)
	},
	"resumed": func(t *testing.T, s *session.Session, source *script.Script) *session.Session {
		s.History.LogCursor()
		log := withoutComments(t, parse(t, s.Journal.CompleteText()))
		if source == nil {
			return reopen(t, log)
		}
		resumed := open(t, session.SourceOf(log, source, "", presets.Protocols()), "")
		resumed.Journal.RestoreRecording(log)
		return resumed
	},
	"trimmed": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		r := snapshotOfLine(t, s)
		return reopen(t, r.Doc.SetTrim(rundoc.NewTrim(r.End.Step/2, r.End.Step, r.End)).Tour(rundoc.View{}).Script(rundoc.ScriptOptions{Private: true, End: r.End}))
	},
	"linked": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		address, omitted, err := clip.Link(snapshotOfLine(t, s), link.Contents{})
		if err != nil || strings.Contains(omitted, "timing") || strings.Contains(omitted, "what-if") {
			t.Fatalf("got the error %v and %q, want the whole experiment", err, omitted)
		}
		fragment, _, _ := strings.Cut(address, "@")
		linked, err := link.Read(fragment)
		if err != nil {
			t.Fatal(err)
		}
		return reopen(t, linked)
	},
	"as a branch beside the run": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		second, err := s.Inquiry.OpenNamed(s.Timeline.Cursor().ID(), presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		return reopenSecond(t, second, s)
	},
	"as a file beside the run": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		second, err := s.Inquiry.OpenScript(snapshotOfLine(t, s).Script, "file", presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		return reopenSecond(t, second, s)
	},
	"with the same settings": func(t *testing.T, s *session.Session, _ *script.Script) *session.Session {
		return changeSettings(t, s, "")
	},
}

// reopenSecond opens the script of a second run that has the steps of s. The script ends with a step, so the inputs
// after that are added.
func reopenSecond(t *testing.T, second *session.SecondRun, s *session.Session) *session.Session {
	copied := second.ScriptTo(second.Points[s.Timeline.Cursor().Step])
	copied.Entries = append(copied.Entries, s.Inputs.PendingAt(s.Timeline.Cursor()).Lines...)
	return reopen(t, copied)
}

// changeSettings does what the setup form does.
func changeSettings(t *testing.T, s *session.Session, overrides string) *session.Session {
	t.Helper()
	config, err := script.Changed(s.Timeline.Cursor().World.System(), overrides)
	if err != nil {
		t.Fatal(err)
	}
	v, err := s.Inquiry.VariantUnder(config, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return openVariant(t, v, s)
}

func openVariant(t *testing.T, v *session.Variant, s *session.Session) *session.Session {
	t.Helper()
	changed, err := session.Open(v.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	changed.Lesson.MutesViolations = true
	changed.Journal.Start("test", "", nil)
	changed.Journal.Resume(v, s)
	return changed
}

// rareWalks are seeds that reach what few others do, such as an input on a branch that the user then abandons.
var rareWalks = map[string][]uint64{
	"paxos": {79, 109, 142, 187, 245, 265, 289}, "quorum": {15, 44, 50, 56}, "raft": {11, 38, 119}, "basic-paxos": {58, 91, 192},
	"stale-read": {91, 97, 153, 284}, "promise-lost": {34}, "own file": {32, 33, 132, 240, 300},
}

func forEachWalk(t *testing.T, check func(t *testing.T, start string, seed uint64)) {
	all := make([]uint64, cmp.Or(*seeds, 10))
	for i := range all {
		all[i] = uint64(i)
	}
	if *seeds == 0 {
		all = testenv.Sample(t, all, 10)
	}

	for _, start := range testenv.Sample(t, walkStarts, 5) {
		walks := all
		if *seeds == 0 && testenv.Long() {
			walks = slices.Concat(all, rareWalks[start])
		}

		for _, seed := range walks {
			t.Run(fmt.Sprint(start, " ", seed), func(t *testing.T) {
				t.Parallel()
				check(t, start, seed)
			})
		}
	}
}

// wantSameBehaviour compares a copy with what was observed in the original. Unless a fault states them, the switches
// for clients and loss are the viewer's, and no part of the run.
func wantSameBehaviour(t *testing.T, path string, copied, original *session.Session, end int, want []string, seed uint64, log []string) {
	t.Helper()
	if original.LastIntervention().Fault == nil {
		copied.Sim.Settings = original.Sim.Settings
	}

	// A copy also has the steps that the run took by itself before the user rewound it. Playing on must agree with them.
	copied.Seek(min(copied.Timeline.Cursor().Step, end))

	text := copied.Script.Print()
	if copied.Inquiry.OriginalScript() != copied.Script {
		text = copied.Journal.Text() // the script of a variant lacks the inputs
	}
	got := observe(copied, int(seed%2*8))
	for i := range max(len(got), len(want)) {
		if i >= len(got) || i >= len(want) || got[i] != want[i] {
			_, body, _ := strings.Cut(text, "---\n")
			t.Errorf("%s, after %s:\n got %s\nwant %s\nfrom:\n%s", path, strings.Join(log, "; "), got[min(i, len(got)-1)], want[min(i, len(want)-1)], body)
			return
		}
	}
}

func TestCopyBehavesAsTheRunDid(t *testing.T) {
	forEachWalk(t, func(t *testing.T, start string, seed uint64) {
		experiment := func() (s *session.Session, source *script.Script, log []string) {
			s, source = beginWalk(t, start, seed)
			return s, source, walk(s, rand.New(rand.NewPCG(seed, uint64(len(start)))))
		}
		observed, _, _ := experiment()
		want := observe(observed, int(seed%2*8))

		for path, copyOf := range copyPaths {
			s, source, log := experiment()
			if s.LastIntervention().Noun == "" && source != nil {
				return // the copy of a script has the whole script
			}
			end := s.Timeline.Cursor().Step
			wantSameBehaviour(t, path, copyOf(t, s, source), s, end, want, seed, log)
		}
	})
}

func TestFileSavedInPlaceBehavesAsTheRunDid(t *testing.T) {
	forEachWalk(t, func(t *testing.T, start string, seed uint64) {
		random := rand.New(rand.NewPCG(seed, 2))
		first, _ := beginWalk(t, start, seed)
		log := walk(first, random)
		before := snapshotOfLine(t, first).Script.Print()

		s, after := continueInPlace(t, before, func(s *session.Session) {
			log = slices.Concat(log, []string{"reopen"}, walk(s, random))
		})
		if s.LastIntervention().Noun == "" {
			return
		}

		copied := reopen(t, after)
		copied.Sim.Settings = s.Sim.Settings
		end := s.Timeline.Cursor().Step
		wantSameBehaviour(t, "saved in place", copied, s, end, observe(s, int(seed%2*8)), seed, log)
	})
}

// continueInPlace opens a file at its end, lets the user act, and returns the session and the file as it is then saved.
func continueInPlace(t *testing.T, text string, act func(*session.Session)) (*session.Session, *script.Script) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "mine.synod")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	source, _, err := recfile.Read(path)
	if err != nil {
		t.Fatal(err)
	}

	s := open(t, source, "")
	file := document.Open(source, s.History.Opened())
	s.PlayTo(session.AtEnd)
	act(s)

	update, err := file.Prepare(document.RunState{History: s.History, Position: s.Journal.SavedPosition(), Snapshot: s.Journal.Snapshot})
	if err == nil {
		err = file.Write(update)
	}
	if err != nil {
		t.Fatalf("%v, in:\n%s", err, text)
	}

	// Saving may move the final jump and the end marker, and changes no other line.
	written, _ := os.ReadFile(path)
	if kept := regexp.MustCompile(`(back \w+\n)?(# the end of the recording\n)?$`).ReplaceAllString(text, ""); !strings.HasPrefix(string(written), kept) {
		t.Errorf("got:\n%swant it to begin with:\n%s", written, kept)
	}

	saved, _, err := recfile.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return s, saved
}

func TestAbandonedInputDoesNotReturn(t *testing.T) {
	s := openScenario(t, "basic-paxos", "2")
	do(t, s, "delay P1>A3 prepare")
	s.Back()
	do(t, s, "crash A2")
	s.Undo()

	end := playTo(s, 4)
	if end.Timing.Delayed != "" || end.Choice.Line() != "deliver P1>A3 prepare 1.P1" {
		t.Errorf("got %q with the delays %q, want the script's own step 4", end.Choice.Line(), end.Timing.Delayed)
	}
}

func TestRepeatedFaultDoesNotLeadIntoUndoneSteps(t *testing.T) {
	s := play(t, "paxos", 1)
	forward(s, 3)
	do(t, s, "crash A1; crash A2")
	s.Undo()
	s.Undo()

	do(t, s, "crash A1")
	if end := playTo(s, 8); !end.State().Up("A2") {
		t.Error("A2 is down, want its crash to stay undone")
	}
}

func TestReleasingTheScriptsDelayPlaysTheRestOfTheScript(t *testing.T) {
	s := open(t, parse(t, ownScenario), "")
	s.PlayTo("9")
	do(t, s, "release P1>A2 accept")

	forward(s, 6)
	if !strings.Contains(s.Journal.Text(), "\ncall P2 propose fig") {
		t.Errorf("got:\n%swant the script's second proposal", s.Journal.Text())
	}
}
