package narrate_test

import (
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
)

// Every displayed choice, with any labels and also in ASCII, parses back to the same choice.
func TestDisplayedChoicesParseBack(t *testing.T) {
	runs := map[string]int{}
	for _, p := range allPresets() {
		runs[p.Script.Head.Protocol]++
		if runs[p.Script.Head.Protocol] > testenv.Pick(1, 3) {
			continue
		}
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(p.Script, w)
		for ev, more := player.Next(); more; ev, more = player.Next() {
			if ev.Entry.Kind != script.Choose {
				continue
			}
			for _, name := range testenv.Sample(t, w.System().Protocol().LabelNames(), 3) {
				at, err := ev.Point.World.Relabel(name)
				if err != nil {
					t.Fatal(err)
				}
				checkChoicesParseBack(t, p.Name, at[0])
			}
		}
	}
}

func checkChoicesParseBack(t *testing.T, preset string, w *engine.World) {
	for _, e := range w.Flight() {
		want := e.Choice(engine.DropMsg)
		if want.Line() == "" || w.Legal(want) != nil {
			continue
		}
		row := narrate.Choice(w.Protocol(), want)
		for _, line := range []string{row, canvas.ASCII(row), canvas.ASCII(row + " ×2 … 3 above")} {
			c, err := engine.ParseChoice(line)
			if err == nil {
				c, err = w.Resolve(c)
			}
			if c != want {
				t.Errorf("%s, labels %s: %q parses as %q, want %q (error: %v)", preset,
					w.System().Labels(), line, c.Line(), want.Line(), err)
			}
		}
	}
}
