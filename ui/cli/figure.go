package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/history"
)

// figureLayout is the --layout value for figures in slides and papers.
const figureLayout = "figure"

// The values of --view.
const networkView, gridView, sequenceView = "network", "grid", "sequence"

var figureViews = []string{networkView, gridView, sequenceView}

// exportFigure writes a figure of one step, several steps or a range.
func (a *app) exportFigure(fm *clip.Format, kind *generated.Kind, e *exportFlags, r *transcript.PlayedRun) error {
	if err := e.checkFigureFlags(fm); err != nil {
		return err
	}
	steps := e.steps
	if e.view == sequenceView {
		steps = cmp.Or(steps, "0..")
	}
	f, err := export.FigureOf(r, steps)
	switch {
	case err != nil && steps == "":
		return fmt.Errorf("%s: %w", r.Script.File, err)
	case err != nil:
		return usageErrorf("--steps %s: %w", steps, err)
	case e.view == sequenceView && f.Time == nil:
		return usageErrorf("--view %s shows a range; pass one, such as --steps 1..%d", e.view, r.End.Step)
	case e.view != "" && e.view != sequenceView && f.Time != nil:
		return usageErrorf("--view %s shows states, not a range; name steps, such as --steps 1,%d", e.view, r.End.Step)
	}
	if b := a.screen.beside; b != nil {
		if err := f.Compare(b.Words, b.Open, presets.Protocols()); err != nil {
			return usageErrorf("--beside %s: %w", b.Words, err)
		}
	}
	switch {
	case e.view != "":
		f.Grid = e.view == gridView
	case e.messages && (steps == "" || history.Exists(r.Start.System())): // a history has no messages
		f.Grid = false
	}
	f.Bare, f.Messages, f.Dark, f.ASCII = e.bare, e.messages, e.theme == "dark" && e.given("theme"), a.ascii
	write := f.SVG
	if fm.Name == "png" {
		write, f.Fonts = f.PNG, e.fonts
	}
	ctx, stop := interruptibleContext(0)
	defer stop()
	return a.writeOutput(ctx, &e.to, kind, write)
}

func (e *exportFlags) checkFigureFlags(fm *clip.Format) error {
	switch {
	case fm.Name != "svg" && fm.Name != "png":
		return usageErrorf("a figure is svg or png, not %s; name a file such as out.svg or out.png", fm.Name)
	case e.view != "" && !slices.Contains(figureViews, e.view):
		return usageErrorf("--view cannot be '%s'; expected one of %s", e.view, joinCommas(figureViews))
	case e.theme != "dark" && e.theme != "light":
		return usageErrorf("--theme %s: a figure is light or dark", e.theme)
	}
	return cmp.Or(e.rejectFlags("the size of a figure follows from its content", "size", "links"),
		e.rejectFlags("a figure is not animated", "speed", "no-hold"))
}

func (e *exportFlags) drawsSequenceFigure() bool {
	return e.layout == figureLayout && (e.view == sequenceView || strings.Contains(e.steps, ".."))
}
