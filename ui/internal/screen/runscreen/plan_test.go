package runscreen

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/widget/layout"
)

// change is one way in which a row of a table differs from a reader who has just opened a run at 80×24.
type change func(t *testing.T, in *situation)

// situationAfter returns the situation of that reader after the changes. config is as for openRun.
func situationAfter(t *testing.T, config string, changes ...change) *situation {
	in := &situation{w: 80, h: 24, run: openRun(t, config), config: &Config{Env: &runview.Env{}}, keys: DefaultKeys(), isReadingAlone: true}
	in.showFirstView()
	in.run.Refresh()
	for _, change := range changes {
		change(t, in)
		in.run.Refresh()
	}
	return in
}

func with(set func(in *situation)) change { return func(_ *testing.T, in *situation) { set(in) } }

func inWindow(w, h int) change { return with(func(in *situation) { in.w, in.h = w, h }) }

func inLayout(mode layout.Mode) change {
	return with(func(in *situation) {
		in.layoutMode = mode
		in.showFirstView()
	})
}

func inView(view *paneKind) change { return with(func(in *situation) { in.showView(view) }) }

// afterSteps takes n steps of the script or the scheduler.
func afterSteps(n int) change {
	return with(func(in *situation) {
		for range n {
			in.run.Step()
		}
	})
}

// afterFaults injects steps, which semicolons separate.
func afterFaults(lines string) change {
	return func(t *testing.T, in *situation) {
		for line := range strings.SplitSeq(lines, "; ") {
			c, err := engine.ParseChoice(line)
			if err != nil {
				t.Fatal(err)
			}
			before := in.run.Timeline.Cursor()
			if refusal := in.run.Inject(c); in.run.Timeline.Cursor() == before {
				t.Fatalf("%s: %s", line, refusal)
			}
		}
	}
}

var (
	zoomed        = with(func(in *situation) { in.zoomed = true })
	inLocalView   = with(func(in *situation) { in.local, in.run.InFog = true, true })
	editing       = with(func(in *situation) { in.editing = true })
	selecting     = with(func(in *situation) { in.run.Browsing = true })
	inChallenge   = with(func(in *situation) { in.banner = banner{text: "Block the cluster.", ofChallenge: true} })
	withMessage   = with(func(in *situation) { in.statusRows = 1 })
	withGridKey   = with(func(in *situation) { in.setGrid(in.run, true) })
	withPicker    = with(func(in *situation) { in.pickerRows = 4 })
	beingExported = with(func(in *situation) { in.isExport = true })
)

// paneNames has the words by which the table lists the panes.
var paneNames = map[*paneKind]string{
	pictureView: "picture", historyView: "history", diagramView: "diagram", recentStepsPane: "recent", logView: "log",
	detailsView: "choices", nodePane: "node", guaranteesPane: "guarantees", invariantsPane: "invariants", algorithmView: "algorithm",
	timelineRow: "timeline", narrationPane: "caption", localTextPane: "local-caption", selectionPane: "selection", stagePane: "stage",
	nextStepPane: "next", bannerPane: "banner", actionPane: "action",
}

func listPanes(p *plan) string {
	var names []string
	for _, placed := range p.panes {
		names = append(names, paneNames[placed.paneKind])
	}
	return strings.Join(names, " ")
}

func TestPlanScreenChoosesThePanes(t *testing.T) {
	type changes = []change
	large, huge := inWindow(120, 35), inWindow(200, 60)
	for _, c := range []struct {
		name    string
		changes changes
		form    screenForm
		shows   picture.Kind
		panes   string
	}{
		{"the standard window", nil, frameForm, picture.Network, "picture timeline caption next"},
		{"the smallest frame", changes{inWindow(76, 20)}, frameForm, picture.Network, "picture timeline caption next"},
		{"a column less", changes{inWindow(75, 20)}, presenterForm, picture.Network, "picture stage"},
		{"a row less", changes{inWindow(76, 19)}, presenterForm, picture.Network, "picture stage"},
		{"the smallest window", changes{inWindow(48, 14)}, presenterForm, picture.Network, "picture stage"},
		{"too narrow", changes{inWindow(47, 14)}, presenterForm, picture.None, ""},
		{"too low", changes{inWindow(48, 13)}, presenterForm, picture.None, ""},
		{"a large window", changes{large}, frameForm, picture.Network, "picture history timeline caption next"},
		{"a huge window", changes{huge}, frameForm, picture.Network, "picture history recent timeline caption next"},
		{"zoomed", changes{huge, zoomed}, frameForm, picture.Network, "picture timeline caption next"},

		{"the presenter layout", changes{inLayout(layout.Presenter)}, presenterForm, picture.Network, "picture stage timeline"},
		{"the log layout", changes{inLayout(layout.LogOnly)}, logForm, picture.None, "log"},
		{"a view in it", changes{inLayout(layout.LogOnly), inView(diagramView)}, frameForm, picture.None, "diagram timeline caption next"},
		{"the study layout", changes{inLayout(layout.Study)}, frameForm, picture.None, "choices node guarantees timeline caption next"},

		{"the history", changes{withGridKey}, frameForm, picture.History, "picture timeline caption next"},
		{"the diagram", changes{inView(diagramView)}, frameForm, picture.None, "diagram timeline caption next"},
		{"the algorithm", changes{inView(algorithmView)}, frameForm, picture.None, "algorithm timeline caption next"},
		{"zoomed details", changes{inView(detailsView), zoomed}, frameForm, picture.None, "node invariants timeline caption next"},
		{"a local view", changes{inLocalView}, frameForm, picture.Network, "picture timeline local-caption banner"},

		{"a selected step", changes{selecting}, frameForm, picture.Network, "picture timeline selection banner"},
		{"a challenge", changes{inChallenge}, frameForm, picture.Network, "picture timeline caption banner"},
		{"a status message", changes{withMessage}, frameForm, picture.Network, "picture timeline caption"},
		{"a picker", changes{withPicker}, frameForm, picture.Network, "picture timeline"},
		{"an export", changes{beingExported}, frameForm, picture.Network, "picture timeline caption action"},
	} {
		t.Run(c.name, func(t *testing.T) {
			in := situationAfter(t, "basic-paxos", append(changes{afterSteps(3)}, c.changes...)...)
			p := planScreen(in)
			if got := listPanes(p); p.form != c.form || p.shows != c.shows || got != c.panes {
				t.Errorf("got form %d, picture %d and the panes %q; want %d, %d and %q", p.form, p.shows, got, c.form, c.shows, c.panes)
			}
			expectPanesApart(t, in, p)
		})
	}
}

// expectPanesApart checks that each pane lies in the window, and shares no cell with another.
func expectPanesApart(t *testing.T, in *situation, p *plan) {
	t.Helper()
	for i, placed := range p.panes {
		a := placed.rect
		if a.X < 0 || a.Y < 0 || a.X+a.W > in.w || a.Y+a.H > in.h {
			t.Errorf("got %s at %+v, want it inside %d×%d", paneNames[placed.paneKind], a, in.w, in.h)
		}
		overlaps := func(b canvas.Rect) bool { return a.X < b.X+b.W && b.X < a.X+a.W && a.Y < b.Y+b.H && b.Y < a.Y+a.H }
		if slices.ContainsFunc(p.panes[:i], func(other placedPane) bool { return overlaps(other.rect) }) {
			t.Errorf("got %s at %+v, want it to cover no other pane", paneNames[placed.paneKind], a)
		}
	}
}

func TestPlanScreenChoosesTheKeys(t *testing.T) {
	type changes = []change
	for _, c := range []struct {
		name    string
		changes changes
		want    keyLayers
	}{
		{"a reader", nil, keyLayers{}},
		{"a presenter", changes{inLayout(layout.Presenter)}, keyLayers{clicker: true}},
		{"a tiny window has no clicker", changes{inWindow(48, 14)}, keyLayers{}},
		{"the editor", changes{editing}, keyLayers{readOnly: true}},
		{"a challenge", changes{inChallenge}, keyLayers{challenge: true}},
		{"a selected step takes enter from it", changes{inChallenge, selecting}, keyLayers{}},
		{"so does a local view", changes{inChallenge, inLocalView}, keyLayers{}},
	} {
		if got := planScreen(situationAfter(t, "basic-paxos", c.changes...)).layers; got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}
