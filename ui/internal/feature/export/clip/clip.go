// Package clip prepares a run for sharing, for the command line and the screen alike: it applies the
// trim, lists the formats, and says what each leaves out.
package clip

import (
	"cmp"
	"strings"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// Clip is the part of a played run that is exported.
type Clip struct {
	Run     *transcript.PlayedRun
	Stretch export.Stretch

	cutEndings string // a warning about the endings that the trim has removed, or ""
	thinned    int    // the steps that have no card on the page
}

// Kept returns all of r that is public, whatever its trim: no undone or removed step, and no private text.
func Kept(r *transcript.PlayedRun) *transcript.PlayedRun {
	return r.Show(rundoc.View{Untrimmed: true}, rundoc.ScriptOptions{End: r.End})
}

// Of returns what an audience sees of r: its public part, within the user's trim.
func Of(r *transcript.PlayedRun) (*Clip, error) {
	return ofTour(r, rundoc.View{}, rundoc.ScriptOptions{End: r.End})
}

// Publish returns all that others may have of r. A built-in scenario has nothing to hide beyond its trim.
func Publish(r *transcript.PlayedRun) *transcript.PlayedRun {
	return r.Show(rundoc.View{Untrimmed: r.Script.BuiltIn}, rundoc.ScriptOptions{End: r.End})
}

func ofTour(r *transcript.PlayedRun, view rundoc.View, form rundoc.ScriptOptions) (*Clip, error) {
	if err := r.Doc.CheckTrim(); err != nil {
		return nil, err
	}

	// The steps before the trim stay, since the later ones depend on them. Step numbers thus remain valid.
	shown := r.Show(view, form)
	c := &Clip{Run: shown, Stretch: export.Whole(shown), cutEndings: r.Doc.DescribeTrimmedEndings()}
	if head := &shown.Script.Head; recfile.IsTrimmed(head) {
		c.Stretch.First, c.Stretch.From = head.Begin, head.Begin+1
	}
	return c, nil
}

// ClipOf returns the part of r that the format exports. If asReplay is set, a format that plays the run skips its false starts.
func (f *Format) ClipOf(r *transcript.PlayedRun, asReplay bool) (*Clip, error) {
	if f.AllBranches {
		c, trim := &Clip{Run: r, Stretch: export.Whole(r)}, r.Doc.Trim()
		c.Stretch.From, c.Stretch.To = trim.Begin+1, min(cmp.Or(trim.End, r.End.Step), r.End.Step)
		return c, r.Doc.CheckTrim()
	}
	if f.WriteFilm == nil || f.Holds&Branches == 0 { // it is no series of frames through all endings
		return Of(r)
	}
	return ofTour(r, rundoc.View{SkipFalseStarts: asReplay && f.Timed && !r.Script.Head.NoPauses}, formOfReplay(r))
}

// formOfReplay returns how a replay of r ends. It does not jump to where a recording was saved.
func formOfReplay(r *transcript.PlayedRun) rundoc.ScriptOptions {
	if r.Script.Head.Lesson.ID == "" && r.Doc.IsRecording() {
		return rundoc.ScriptOptions{}
	}
	return rundoc.ScriptOptions{End: r.End}
}

// OfRange returns a range of r for the format. If the range lies on an earlier ending, a format that can list that gets a
// run which stops there.
func (f *Format) OfRange(r *transcript.PlayedRun, s export.Stretch) *Clip {
	if !f.AnyEnding || s.Away == "" {
		c := &Clip{Run: r, Stretch: s}
		if f.Timed && formOfReplay(r).End == nil {
			lastShown := r.Doc.Tour(rundoc.View{Untrimmed: true}).LastVisit()
			c.Stretch.Last = max(s.First, min(s.Last, lastShown))
		}
		return c
	}

	cut, first, moment := *r, r.Line()[0], 0
	for i, ev := range r.Events {
		if ev.Entry.Moves() {
			moment++
		}
		if moment > s.Last {
			break
		}
		if moment == s.First {
			first = ev.Point
		}
		cut.Events, cut.End = r.Events[:i+1], ev.Point
	}

	if !first.On(cut.End.Line()) {
		return &Clip{Run: r, Stretch: s}
	}
	s.Away = ""
	return &Clip{Run: &cut, Stretch: s}
}

// Content is a set of the things that a run has besides the steps of its main line.
type Content uint8

// The kinds of content.
const (
	Notes Content = 1 << iota
	Chapters
	Questions
	Timing
	Branches
	restOfScript // what a what-if still has to do; only a link can play on

	Everything = Notes | Chapters | Questions | Timing | Branches
)

// contentOf returns what an entry adds to a run.
func contentOf(e *script.Entry) Content {
	switch {
	case e.Kind == script.Narrate, e.Kind == script.Evidence:
		return Notes
	case e.Kind == script.Chapter:
		return Chapters
	case e.Kind == script.Ask:
		return Questions
	case recfile.IsTimed(*e):
		return Timing
	}
	return 0
}

// String lists the content: "the notes and the timing".
func (c Content) String() string {
	var names []string
	for i, name := range []string{"the notes", "the chapters", "the questions", "the timing", "the other branches"} {
		if c&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return prose.List(names)
}

// content returns what the clip has. If isStill, the text of the last step does not count, since it is drawn.
func (c *Clip) content(isStill bool) (has Content) {
	moment, line := 0, c.Run.Line()
	for _, ev := range c.Run.Events {
		if ev.Entry.Moves() {
			moment++
		}
		if moment < c.Stretch.First || moment > c.Stretch.Last || (isStill && moment == c.Stretch.Last) {
			continue
		}
		has |= contentOf(ev.Entry)
		if !ev.Point.On(line) {
			has |= Branches
		}
	}
	return has
}

// hasAsides reports whether the clip has a what-if that a lecture skips.
func (c *Clip) hasAsides() bool {
	count := func(view rundoc.View) int { return len(c.Run.Doc.Tour(view).Stops) }
	return c.content(false)&Branches != 0 && count(rundoc.View{Untrimmed: true, SkipAsides: true}) < count(rundoc.View{Untrimmed: true})
}

// Omitted says what an export of the clip in a format leaves out, or returns "". A picture of one
// named step leaves out nothing, and nobody expects timing of a picture or a text.
func (c *Clip) Omitted(fm *Format) string {
	var parts []string
	if lost := c.content(fm.Still) &^ (fm.Holds | Timing); lost != 0 && !c.Stretch.One {
		parts = append(parts, fm.Name+" leaves out "+lost.String()+"; gif and html do not")
	}
	if fm.SkipsAsides && c.hasAsides() {
		parts = append(parts, fm.Name+" leaves out a what-if that has no note; html does not")
	}
	if c.cutEndings != "" {
		parts = append(parts, c.cutEndings)
	}
	if c.thinned > 0 {
		parts = append(parts, "the run is long, so the page skips "+prose.Count(c.thinned, "routine step", "routine steps"))
	}
	return strings.Join(parts, "; ")
}
