package runscreen

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/rulescenario"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/layout"
)

// This file has the text about the selected line of the algorithm, which replaces the caption.

// lineNoteRows is the usual height of that text. It also takes the row about the next step.
const lineNoteRows = layout.TextRows + 1

// maxFlippedSteps is the length of the longest run that is replayed to see what a selected switch would change.
const maxFlippedSteps = 500

// wrapLineNote sets the text about the selected line at width w, and returns its rows.
func (p *plan) wrapLineNote(r *runview.Run, w int) int {
	text, extras := p.describeSelectedLine(r)
	for _, extra := range extras {
		longer := slices.Insert(slices.Clone(text), len(text)-1, extra) // the source stays last
		if len(widget.WrapParagraphs(longer, w)) <= lineNoteRows {
			text = longer
		}
	}

	p.lineText = widget.WrapParagraphs(text, w)
	return len(p.lineText)
}

func (f *frame) drawLineNote(c *canvas.Canvas, _ *pane.View) { widget.DrawLines(c, 0, f.plan.lineText) }

// describeSelectedLine returns the paragraphs about the selected line, and further ones for any spare rows.
func (p *plan) describeSelectedLine(r *runview.Run) (text, extras []widget.Paragraph) {
	if p.line == algorithm.StepStop {
		return describeWholeStep(&r.View), nil
	}

	note := &p.lineNote
	text = []widget.Paragraph{{Text: note.Reason, Style: canvas.Plain.Bold()}, {Text: note.Details}}
	remarks := []string{note.Source}
	if note.Switch == nil && note.IsCode && p.isStandard() && r.Listing().HasSwitches() {
		remarks = append(remarks, "only lines with a dot have a switch")
	}
	if rule := note.Switch; rule != nil {
		without := rule.Off
		if note.Count > 1 {
			remarks = append(remarks, fmt.Sprintf("switch %d of %d", note.Nth, note.Count))
		}
		if !runview.HidesReasons(&r.View) {
			var effect string
			effect, extras = describeSwitching(r, note)
			remarks = append(remarks, effect)

			if rule.Breaks != "" { // what goes wrong matters more than how
				without = rulescenario.DescribeHarm(rule)
				extras = append(extras, widget.Paragraph{Text: "If off: " + rule.Off})
			}
		}
		text = append(text, widget.Paragraph{Text: "Without " + rule.ID + ": " + without})
	}

	remarks = slices.DeleteFunc(remarks, func(s string) bool { return s == "" })
	return append(text, widget.Paragraph{Text: strings.Join(remarks, " · "), Style: canvas.Muted}), extras
}

// describeSwitching returns a few words on what a switch would change in the run so far, and sentences with more.
func describeSwitching(r *runview.Run, note *algorithm.Note) (effect string, more []widget.Paragraph) {
	if step := r.Timeline.Cursor().Step; step > 0 && step <= maxFlippedSteps {
		flipped := r.FlipAtCursor(note.Switch.ID)
		switch flipped.At {
		case 0:
			effect = "no effect yet"
		case step:
			effect = "changes this step"
		default:
			effect = fmt.Sprint("changes step ", flipped.At)
		}
		if flipped.Step != nil {
			position := "off"
			if note.IsOff {
				position = "on"
			}
			did := prose.FirstSentences(narrate.Step(flipped.Step).Did, maxTextWidth)
			more = append(more, widget.Paragraph{Text: fmt.Sprintf("Step %d, if %s: %s", flipped.At, position, did)})
		}
	}
	return effect, more
}

// describeWholeStep returns all that there is to say about v's step: its caption, what that leaves out, and its source.
func describeWholeStep(v *pane.View) []widget.Paragraph {
	var moment explain.Moment
	if m := v.Moment; m != nil && m.Step == v.Point.Step {
		moment = m.Moment
	}
	story := moment.Story(v.Point)

	text := []widget.Paragraph{
		{Text: story.Headline, Style: canvas.Plain.Bold()},
		{Text: strings.TrimSpace(story.Reason + " " + story.Details)},
	}
	for _, e := range story.Events {
		if !e.IsAside && !strings.Contains(story.Caption(), e.Text) && v.Covered == 0 {
			text = append(text, widget.Paragraph{Text: strings.TrimSpace(e.Mark + " " + e.Text), Style: canvas.Plain.Bold()})
		}
	}
	return append(text, widget.Paragraph{Text: story.Cite(), Style: canvas.Muted})
}

// describeLineAloud returns the selected line and its note for a screen reader.
func (p *plan) describeLineAloud(r *runview.Run) string {
	text, _ := p.describeSelectedLine(r)
	sentences := []string{p.algorithmPage(r).DescribeStop(p.line)}
	for _, paragraph := range text {
		sentences = append(sentences, strings.Fields(widget.AsSentence(paragraph.Text))...)
	}
	return strings.Join(sentences, " ")
}
