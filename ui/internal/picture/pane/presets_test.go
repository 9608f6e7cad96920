package pane_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
)

// At each step of a scenario, every pane draws at the usual sizes and shows the cursor or the
// step's description.
func TestPresets(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.All(), 96) {
		t.Run(p.Name, func(t *testing.T) {
			w, err := p.Script.World(presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			s := &fixture{player: script.NewPlayer(p.Script, w)}
			s.run = s.player.Timeline()
			for ev, ok := s.player.Next(); ok; ev, ok = s.player.Next() {
				if ev.Entry.Kind == script.Choose {
					s.checkPanes(t)
				}
			}
		})
	}
}

func (f *fixture) checkPanes(t *testing.T) {
	for name := range panes {
		drawPane(f, name, 76, 18, false)
		drawPane(f, name, 118, 4, true)
	}
	v := f.view()
	if got, want := drawPane(f, "what", 78, 3, false), firstWords(v); !strings.Contains(got, want) {
		t.Errorf("%q is not in\n%s", want, got)
	}
	if got := drawPane(f, "space-time", 118, 20, false); !strings.Contains(got, "here") {
		t.Errorf("the sequence diagram does not show the cursor:\n%s", got)
	}
	for _, e := range narrate.Tell(v.Point).Events {
		if e.Mark != "★" {
			continue
		}
		if got := drawPane(f, "space-time", 118, 20, false); !strings.Contains(got, e.Text[strings.LastIndexByte(e.Text, ' '):]) {
			t.Errorf("%q is truncated:\n%s", e.Text, got)
		}
	}
	for i, as := range []pane.SequenceOptions{{IsHorizontal: true}, {Zoom: 1}, {IsHorizontal: true, Zoom: 1}, {Zoom: 2}} {
		if v.Point.Step%8 != i {
			continue
		}
		f.space = as
		if got := drawPane(f, "space-time", 118, 20, false); !strings.Contains(got, "◉") {
			t.Errorf("%+v does not show the cursor:\n%s", as, got)
		}
	}
	f.space = pane.SequenceOptions{}
	if got := drawPane(f, "timeline", 76, 1, false); !strings.Contains(got, "█") {
		t.Errorf("the timeline does not show the cursor:\n%s", got)
	}
}

func firstWords(v *pane.View) string {
	c := canvas.New(200, 40, canvas.Mono(), false)
	pane.DrawCaption(c, v)
	words := strings.Fields(c.String())
	return strings.Join(words[1:3], " ")
}

// With more nodes than lanes, the active ones are shown and the others counted.
func TestManyNodes(t *testing.T) {
	nine := []string{"9"}
	s := newFixture(t, presets.Protocols().Find("paxos"), engine.Config{Settings: []engine.Setting{
		{Name: "proposers", Values: nine}, {Name: "acceptors", Values: nine}, {Name: "learners", Values: nine},
	}})
	s.takeChoices(t, "call P9 propose pear\ndeliver P9>A9\ndeliver A9>P9")
	s.scroll = 0
	head, rest, _ := strings.Cut(drawPane(s, "space-time", 76, 20, false), "\n")
	for _, want := range []string{" P9 ", " A9 ", "… 15 more"} {
		if !strings.Contains(head, want) {
			t.Errorf("%q is not in %q", want, head)
		}
	}
	if !strings.Contains(rest, "(2)") || !strings.Contains(rest, "promise 1.P9") {
		t.Errorf("the promise is not drawn:\n%s", rest)
	}
}

// Text from a file cannot send control sequences to the terminal.
func TestNarrationIsSanitized(t *testing.T) {
	s := newFixture(t, poll(), engine.Config{})
	s.entries = []*script.Entry{{Kind: script.Narrate, Text: "a\x1b[2Jb\u202ec\nd"}, {Kind: script.Ask, Text: "\x07?", Answers: []script.Answer{{Text: "\x9b1"}}}}
	if got := drawPane(s, "what", 40, 6, false); strings.ContainsAny(got, "\x1b\x07\u009b\u202e") || !strings.Contains(got, "a[2Jbc") {
		t.Errorf("got %q, want the narration without control characters", got)
	}
}

// A node whose state is all durable loses nothing in a crash.
func TestNodeDescribesCrashLoss(t *testing.T) {
	s := newFixture(t, presets.Protocols().Find("paxos"), engine.Config{})
	s.takeChoices(t, "crash A1\ncrash P1")
	for node, want := range map[engine.NodeID]string{"A1": "The crash lost nothing: all state is on disk.", "P1": "The crash lost the state in memory."} {
		v := s.view()
		v.Node = node
		c := canvas.New(60, 6, canvas.Mono(), false)
		pane.DrawNode(c, v)
		if !strings.Contains(c.String(), want) {
			t.Errorf("%s: %q is not in\n%s", node, want, c)
		}
	}
}
