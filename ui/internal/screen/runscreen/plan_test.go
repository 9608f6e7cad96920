package runscreen

import (
	"reflect"
	"testing"

	"synod/presets"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/layout"
)

// newSituation returns the start of basic-paxos in a window, with the default choices of a layout.
func newSituation(t *testing.T, w, h int, mode layout.Mode) *situation {
	preset, _ := presets.Find("basic-paxos")
	r, err := runview.Open(preset.Script, preset.Name, &runview.Env{Protocols: presets.Protocols(), NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	r.Begin()
	r.Refresh()
	in := &situation{w: w, h: h, run: r, config: &Config{}}
	in.layoutMode, in.mainView = mode, pictureView
	if mode == layout.Study {
		in.homeLayout = mode
	}
	return in
}

func TestPlanFollowsFromChoicesAndWindow(t *testing.T) {
	asItIs := func(*situation) {}
	for _, row := range []struct {
		name   string
		w, h   int
		layout layout.Mode
		choose func(*situation)
		form   screenForm
		shows  pictureKind
	}{
		{"default", 80, 24, layout.Network, asItIs, networkForm, networkPicture},
		{"grid", 80, 24, layout.Network, func(in *situation) { in.picture = gridPicture }, networkForm, historyPicture},
		{"diagram", 80, 24, layout.Network, func(in *situation) { in.mainView = diagramView }, networkForm, noPicture},
		{"panes opened", 160, 50, layout.Network, func(in *situation) { in.panesOpen = true }, panesForm, networkPicture},
		{"no room for cards", 80, 20, layout.Study, asItIs, panesForm, gridPicture},
		{"small window", 70, 24, layout.Network, asItIs, presenterForm, networkPicture},
		{"too small", 30, 10, layout.Network, asItIs, presenterForm, noPicture},
		{"presenter", 200, 60, layout.Presenter, asItIs, presenterForm, networkPicture},
		{"presenter's local view", 80, 24, layout.Presenter, func(in *situation) { in.mode = fogMode{} }, presenterForm, gridPicture},
		{"local view", 160, 50, layout.Network, func(in *situation) { in.mode = fogMode{} }, panesForm, networkPicture},
		{"log", 80, 24, layout.LogOnly, asItIs, logForm, noPicture},
		{"tree in the log layout", 80, 24, layout.LogOnly, func(in *situation) { in.mainView = treeView }, panesForm, noPicture},
		{"client history", 80, 24, layout.LogOnly, func(in *situation) { in.mode = historyMode{} }, panesForm, noPicture},
	} {
		in := newSituation(t, row.w, row.h, row.layout)
		row.choose(in)
		choices, reserve := in.viewChoices, in.run.Stable.Narration
		p := decide(in)
		if p.form != row.form || p.shows != row.shows {
			t.Errorf("%s: got form %d and picture %d, want %d and %d", row.name, p.form, p.shows, row.form, row.shows)
		}
		again := decide(in)
		if in.viewChoices != choices || in.run.Stable.Narration != reserve || in.run.View.Terse || !reflect.DeepEqual(again.Layout, p.Layout) {
			t.Errorf("%s: deciding changed the situation", row.name)
		}
		for _, placed := range p.panes {
			if r := placed.rect; r.X < 0 || r.Y < 0 || r.X+r.W > row.w || r.Y+r.H > row.h {
				t.Errorf("%s: got a pane at %v, want it inside the window", row.name, r)
			}
		}
	}
}
