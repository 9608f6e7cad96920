package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"synod/engine"
	"synod/engine/script"
)

// TestPlay plays the cases in testdata/play. Each line of output is an entry and its result.
func TestPlay(t *testing.T) {
	datadriven.RunTest(t, "testdata/play", func(t *testing.T, d *datadriven.TestData) string {
		s, err := script.Parse("x.synod", fileWithBody(strings.Split(d.Input, "\n")...))
		if d.HasArg("encoding") {
			d.ScanArgs(t, "encoding", &s.Head.Encoding)
		}
		if err == nil {
			s.GoOn = d.HasArg("go-on")
		}
		if err == nil {
			var w *engine.World
			if w, err = s.World(registry()); err == nil {
				return playTranscript(script.NewPlayer(s, w))
			}
		}
		return err.Error() + "\n"
	})
}

func playTranscript(p *script.Player) string {
	var b strings.Builder
	if p.Notice() != "" {
		fmt.Fprintf(&b, "notice: %s\n", p.Notice())
	}
	for {
		ev, ok := p.Next()
		if !ok {
			fmt.Fprintf(&b, "end at %s", p.At().ID())
			for _, branch := range p.Timeline().Branches() {
				fmt.Fprintf(&b, " %s:%d", branch.Name, len(branch.Points))
			}
			return b.String() + "\n"
		}
		switch {
		case ev.Err != nil:
			fmt.Fprintf(&b, "%v\n", ev.Err)
		case ev.Entry.Kind == script.Choose:
			fmt.Fprintf(&b, "%s %s\n", ev.Point.ID(), ev.Point.Choice.Line())
		case ev.Entry.Kind == script.Unlock:
			m := p.Menu()
			fmt.Fprintf(&b, "%s %s: crashes %d drops %d\n", ev.Point.ID(), ev.Entry, m.Crashes, m.Drops)
		case ev.Entry.Kind != script.Blank:
			fmt.Fprintf(&b, "%s %s\n", ev.Point.ID(), ev.Entry)
		}
		if ev.Notice != "" {
			fmt.Fprintf(&b, "notice: %s\n", ev.Notice)
		}
	}
}

func parseBody(t testing.TB, lines ...string) (*script.Script, *engine.World) {
	t.Helper()
	return parseAndBuild(t, string(fileWithBody(lines...)))
}

// parseAndBuild parses a file and returns it with its initial state.
func parseAndBuild(t interface {
	Helper()
	Fatal(...any)
}, text string) (*script.Script, *engine.World) {
	t.Helper()
	s, err := script.Parse("x.synod", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(registry())
	if err != nil {
		t.Fatal(err)
	}
	return s, w
}

// The user can leave the script, open other branches and resume. The script's b2 still means the
// same point.
func TestDetourDoesNotMoveTheScript(t *testing.T) {
	s, w := parseBody(t, "call C1 ask pear", "deliver C1>V1", "back 1", "deliver C1>V2", "back a2", "deliver C1>V3", "back b2", "mark here")
	p := script.NewPlayer(s, w)
	p.Next()
	tl := p.Timeline()
	for _, own := range []string{"crash V1", "crash V2"} {
		tl.Jump(tl.Start())
		c, _ := engine.ParseChoice(own)
		if _, err := tl.Take(c); err != nil {
			t.Fatal(err)
		}
		tl.Mark("here")
	}
	if p.Left() != 1 {
		t.Errorf("Left = %d, want 1", p.Left())
	}
	var legs []int
	for ev, ok := p.Next(); ok; ev, ok = p.Next() {
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
		if ev.Entry.Kind == script.Back {
			legs = append(legs, p.Left())
		}
	}
	if !slices.Equal(legs, []int{1, 1, 0}) {
		t.Errorf("Left after each back = %v, want [1 1 0]", legs)
	}
	if got := p.At().Choice.Line(); got != "deliver C1>V2 ask C1.1 (pear)" || p.At().Name != "here" {
		t.Errorf("the script ends at %s, marked %q; want the delivery to V2, marked \"here\"", got, p.At().Name)
	}
}

// A budget in the header is still counted after "any" is unlocked.
func TestBudgetIsCountedAfterUnlockAny(t *testing.T) {
	s, w := parseAndBuild(t, "synod: 1\nprotocol: election\nmenu: {drops: 1}\n---\nunlock drop any\n")
	p := script.NewPlayer(s, w)
	p.Next()
	if counts, offers := w.System().Config().Menu.Drops, p.Menu().Drops; counts != 1 || offers != engine.Any {
		t.Errorf("counted drops = %d, offered drops = %d; want 1 and any", counts, offers)
	}
}

// An unlocked fault is counted, even if the header has no budget for it.
func TestUnlockedFaultsAreCounted(t *testing.T) {
	s, w := parseBody(t, "call C1 ask pear", "unlock drop 1", "drop C1>V1")
	p := script.NewPlayer(s, w)
	drops := func() int {
		m := p.Menu()
		n := 0
		for _, c := range p.At().World.Enabled(&m, nil) {
			if c.Verb == engine.DropMsg {
				n++
			}
		}
		return n
	}
	for _, want := range []int{0, 3, 0} {
		if ev, _ := p.Next(); ev.Err != nil {
			t.Fatal(ev.Err)
		}
		if got := drops(); got != want {
			t.Errorf("after %v: got %d enabled drops, want %d", p.At().Choice, got, want)
		}
	}
}
