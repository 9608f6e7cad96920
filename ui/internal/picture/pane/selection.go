package pane

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/text/shortword"
	"synod/ui/internal/text/textwidth"
)

// DrawSelection replaces the Next pane on a screen whose picture already shows the possible steps. It draws the watched
// expressions, and then the model checker's answer or else the selected step. A preview follows if it fits.
func DrawSelection(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	top := min(WatchesHeight(v, w), h)
	flowWatches(c.In(canvas.Rect{W: w, H: top}), v, w)

	room := h - top
	lines := selectionLines(v, w)
	if spare := room - len(lines); spare > 0 && len(selectionPreview(v, w)) <= spare {
		lines = append(lines, selectionPreview(v, w)...)
	}

	if v.Query == nil && v.Row() != nil {
		c = c.WithTarget(RowTarget(v.Selected)) // make the text clickable
	}
	colors := v.captionPalette()
	for i, l := range lines[:min(room, len(lines))] {
		l.draw(c, &colors, top+i)
	}
}

// SelectionHeight returns the number of lines that DrawSelection needs at width w: in all, and without
// the preview.
func SelectionHeight(v *View, w int) (all, must int) {
	all = WatchesHeight(v, w) + len(selectionLines(v, w))
	return all, all - len(selectionPreview(v, w))
}

// maxMessageSentence is the width beyond which a label with its evidence no longer reads as a sentence's subject.
const maxMessageSentence = 52

// selectionLines renders the model checker's answer if there is one, and otherwise the selected next step.
func selectionLines(v *View, w int) []line {
	switch {
	case v.Query != nil:
		answer := line{text: v.Query.Question + " " + v.Query.Answer, ink: canvas.Plain.Bold()}
		if v.Query.HasRun { // such as a counterexample
			answer.text += " · " + v.keyOf("take") + " steps through it"
			answer.ink = canvas.Danger.Bold()
		}
		return answer.wrap(w)
	case v.hidesNextStep():
		return nil
	case v.Row() == nil:
		return []line{{text: describeNoChoices(v), ink: canvas.Muted}}
	}
	return []line{v.selectedStepLine(w)}
}

// hidesNextStep reports whether the next step would give away what the current one has done.
func (v *View) hidesNextStep() bool { return v.isCovered(CoverSentence) && !v.IsSelection }

// selectedStepLine describes the selected step for a pane of width w, as in "next: A1 crashes".
func (v *View) selectedStepLine(w int) line {
	step := v.Row()
	label := "next: "
	switch {
	case step.Blocked != "": // it cannot be taken yet
		label = "later: "
	case v.IsSelection: // stepping forward would take a different step
		label = "selected: "
	}

	preferred := w
	if step.Choice.Verb.OfMessage() {
		preferred = min(w, maxMessageSentence)
	}
	indent := len(label)
	return line{text: v.describeRow(step, preferred-indent, w-indent)}.withMark(label, canvas.Muted, indent)
}

func selectionPreview(v *View, w int) []line {
	if v.Query != nil || v.hidesNextStep() {
		return nil
	}
	return previewLines(v, w)
}

// describeRow returns a possible step as a sentence without its full stop. If that is wider than w, its long
// values are shortened, as in a label. If it has none, or exceeds even maxW, a message or a request has only its name.
// Siblings stay whole up to maxW, and are then counted.
func (v *View) describeRow(row *session.NextStep, w, maxW int) string {
	p, c := v.World.Protocol(), row.Choice
	name, whole := c.Kind, c.Kind
	switch {
	case c.Verb.OfMessage():
		if kind := p.Kind(c.Kind); kind != nil {
			name = cmp.Or(kind.Name, name)
		}
		label, _ := v.messageLabel(v.World, c)
		if label == "" {
			label = explain.LabelChoice(v.World, c)
		}
		whole = cmp.Or(label, p.Named(strings.TrimSpace(name+" "+c.Key)))
	case row.NeedsArguments:
		whole += "(" + strings.Join(nameRequiredArgs(row.Spec), ", ") + ")"
	case c.Verb == engine.CallOp:
		whole = explain.FormatCall(v.World.System(), c)
	}
	if row.Copies > 1 {
		whole += " ×" + strconv.Itoa(row.Copies)
	}
	text := explain.DescribeChoice(v.World.System(), c, whole)
	excess := textwidth.Cells(text) - w
	keepsSiblings := listOfSiblings.MatchString(whole) && textwidth.Cells(text) <= maxW
	if excess <= 0 || keepsSiblings {
		return narrate.Clean(text)
	}

	var words shortword.Set
	words.Add(v.World)
	short := words.Fit(countSiblings(whole), textwidth.Cells(whole)-excess)
	text = explain.DescribeChoice(v.World.System(), c, short)
	if short == whole || textwidth.Cells(text) > maxW {
		text = explain.DescribeChoice(v.World.System(), c, name)
	}
	return narrate.Clean(text)
}

var listOfSiblings = regexp.MustCompile(`\([^()]+, [^()]+\) \[`)

// countSiblings turns the label "ok (fig, pear) [1 1]" into "ok 2 values [1 1]". Fragments would not tell siblings apart.
func countSiblings(label string) string {
	return listOfSiblings.ReplaceAllStringFunc(label, func(list string) string {
		return strconv.Itoa(strings.Count(list, ", ")+1) + " values ["
	})
}

// nameRequiredArgs returns placeholders such as "your key" for what the user has to type. spec may be nil.
func nameRequiredArgs(spec *engine.CallSpec) (names []string) {
	for i := 0; spec != nil && i < len(spec.Args) && !spec.Args[i].Optional; i++ {
		names = append(names, "your "+spec.Args[i].Name)
	}
	return names
}
