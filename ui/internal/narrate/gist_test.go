package narrate_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
)

var update = flag.Bool("update", false, "regenerate testdata/points.txt")

// playScript plays a scenario to its end and returns the run.
func playScript(t *testing.T, s *script.Script) []*timeline.Point {
	t.Helper()
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	p := script.NewPlayer(s, w)
	for {
		if _, more := p.Next(); !more {
			return p.At().Line()
		}
	}
}

// Every step of every scenario has a gist, unless it only advances clocks.
func TestEveryStepHasAGist(t *testing.T) {
	testenv.NeedLong(t, "it plays every scenario")
	names := [narrate.NumGistKinds]string{"only clocks", "breaks a promise", "settles a value", "takes a value away", "answers a client", "refuses a request", "a crash, a cut, a loss", "a milestone", "moves a wall", "writes", "counts", "a call", "anything else"}
	var count [narrate.NumGistKinds]int
	for _, p := range allPresets() {
		for _, at := range playScript(t, p.Script)[1:] {
			g := narrate.GistOf(at)
			count[g.Kind]++
			if clock := at.Choice.Verb == engine.AdvanceClock || at.Choice.Verb == engine.Wait; g.Kind == narrate.GistTimeOnly && !clock {
				t.Errorf("%s@%d has no gist: %s", p.Name, at.Step, at.Choice.Line())
			}
			if g.Kind.IsShownLarge() && g.Word == "" {
				t.Errorf("%s@%d is shown in large letters, but has no word", p.Name, at.Step)
			}
		}
	}
	var b strings.Builder
	for kind, n := range count {
		fmt.Fprintf(&b, "%5d  %s\n", n, names[kind])
	}
	const file = "testdata/points.txt"
	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, _ := os.ReadFile(file); string(want) != b.String() {
		t.Errorf("steps by gist: got\n%swant\n%s(-update regenerates the file)", b.String(), want)
	}
}

func TestLeaderWithoutFollowersHasNoneCopyAnEntry(t *testing.T) {
	for name, want := range map[string]bool{"etcd-wait-is-over": false, "raft-basic": true} {
		p, _ := presets.Find(name)
		isCopied := func(at *timeline.Point) bool {
			return at.Parent != nil && strings.Contains(narrate.Step(at.Explain()).Why, "followers copy the entry")
		}
		if got := slices.ContainsFunc(playScript(t, p.Script), isCopied); got != want {
			t.Errorf("%s has followers copy an entry: got %t, want %t", name, got, want)
		}
	}
}

func TestGistOfKnownSteps(t *testing.T) {
	for _, c := range []struct {
		name string
		step int
		kind narrate.GistKind
		word string
		node engine.NodeID
	}{
		{"duelling-proposers", 28, narrate.GistDecision, "apple", ""},
		{"duelling-proposers", 9, narrate.GistRefusal, "1.P1 < 1.P2", "A1"},
		{"basic-paxos", 12, narrate.GistResponse, "pear", "P1"},
		{"one-put-one-get", 5, narrate.GistResponse, "ok", "c1"},
		{"stale-read", 11, narrate.GistViolation, "soup", "c2"},
		{"sibling-dropped", 12, narrate.GistViolation, "milk", "dev2"},
		{"raft-figure-8", 5, narrate.GistDecision, "b@2", "S1"},
		{"raft-figure-8", 11, narrate.GistViolation, "S5", "S5"},
		{"raft-old-entry", 22, narrate.GistValueLost, "put:x:b@2", "S3"},
		{"promise-lost", 16, narrate.GistViolation, "apple", ""},
		{"ack-before-disk", 6, narrate.GistValueLost, "v", "dev1"},
	} {
		p, _ := presets.Find(c.name)
		g := narrate.GistOf(playScript(t, p.Script)[c.step])
		if g.Kind != c.kind || g.Word != c.word || g.Node != c.node {
			t.Errorf("%s@%d: got %d %q at %q, want %d %q at %q", c.name, c.step, g.Kind, g.Word, g.Node, c.kind, c.word, c.node)
		}
	}
}

// The sentences of the log protocols have neither the wire notation of an entry nor
// the ID of a request.
func TestLogProtocolsNarrateWithoutNotation(t *testing.T) {
	notation := regexp.MustCompile(`@\d|\b[ck]\d\.\d`)
	for _, p := range testenv.Sample(t, allPresets(), 12) {
		if !slices.Contains([]string{"raft", "multi-paxos", "pmmc", "zab", "journal"}, p.Script.Head.Protocol) {
			continue
		}
		for _, point := range playScript(t, p.Script)[1:] {
			if step := point.Explain(); len(step.Whys) > 0 {
				sentence := narrate.Step(step)
				if text := sentence.Did + " " + sentence.Why; notation.MatchString(text) {
					t.Errorf("%s, step %d: got %q, want no %q", p.Name, point.Step, text, notation.FindString(text))
				}
			}
		}
	}
}

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)
