package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// ComparisonView is the input for drawing a comparison of two runs.
type ComparisonView struct {
	Title       [2]string // the title of each run
	View        [2]View
	Beat        timeline.Beat
	Node        engine.NodeID // if set: the node that cannot distinguish the two states
	TwinResult  string        // with Node: the search result that found the second state
	IsLocalView bool          // both are drawn in that node's local view
	ExtraSteps  int           // steps that the second run has taken after the first ended

	Contrast        narrate.AnswerPair
	Moment, Moments int       // the current moment and their number; 0: aligned step by step
	WaitingChoices  [2]string // the choice that each side waits to take at the end of its moment, if any

	Question     *script.Entry // a question of either script, shown instead of Contrast; may be nil
	QuestionSide int           // the side whose script has that question

	Mirrored    bool // side by side, the second run is on the left
	PictureRows int  // if positive, the pictures tell the outcomes, and text leaves them this height
}

// The names of the two sides in sentences.
const (
	thisRun  = "this run"
	otherRun = "other run"
)

var (
	sides     = [2]string{thisRun, otherRun}
	sideNames = [2]string{thisRun, "the other run"}
)

// SideTitle returns the title above picture i.
func (b *ComparisonView) SideTitle(i int) string {
	if b.Node != "" {
		return b.Title[i]
	}
	if b.isOnePicture() {
		return "no difference so far · " + sides[1] + " · " + b.Title[1]
	}
	title := sides[i] + " · " + b.Title[i]
	switch {
	case b.Question != nil: // the next choice might answer it
	case i == 0 && b.WaitingChoices[i] == "":
	case b.Moments > 0 && b.WaitingChoices[i] != "":
		title += " · ready for: " + b.WaitingChoices[i]
	case b.Moments > 0:
	case b.Beat.Missed != nil:
		title += " · waiting"
	}
	return title
}

// DrawDifferences draws where two runs first differ, what the last step did in each, and how their
// states differ now.
func DrawDifferences(c *canvas.Canvas, b *ComparisonView) {
	w, h := c.Size()
	p := newPalette(b.View[0].World.System())
	first, did, now := b.firstDifferenceLines(w), b.stepLines(w), b.stateDifferenceLines(w)
	if left := h - len(did) - min(1, len(now)); len(first) > left {
		first = b.View[0].truncateLines(first, max(1, left), w)
	}
	lines := append(first, did...)
	if left := h - len(lines); len(now) > left {
		now = b.View[0].truncateLines(now, max(0, left), w)
	}
	lines = append(lines, now...)
	for y, l := range lines[:min(h, len(lines))] {
		l.draw(c, &p, y)
	}
}

// DrawProjectorDifferences is DrawDifferences for a projector: in bold, and with the first difference last.
func DrawProjectorDifferences(c *canvas.Canvas, b *ComparisonView) {
	w, h := c.Size()
	p := newPalette(b.View[0].World.System())
	lines := b.View[0].truncateLines(slices.Concat(b.stepLines(w), b.stateDifferenceLines(w), b.firstDifferenceLines(w)), max(0, h), w)
	for y, l := range lines {
		l.ink = l.ink.Bold()
		l.draw(c, &p, y)
	}
}

// DifferencesHeight returns the number of lines that DrawDifferences needs at width w.
func DifferencesHeight(b *ComparisonView, w int) int {
	return len(b.firstDifferenceLines(w)) + len(b.stepLines(w)) + len(b.stateDifferenceLines(w))
}

// truncateLines keeps n lines and ends the last with the number of omitted ones.
func (v *View) truncateLines(lines []line, n, w int) []line {
	if n == 0 || n >= len(lines) {
		return lines[:min(n, len(lines))]
	}
	hint := " … " + prose.Count(len(lines)-n, "line", "lines") + " · " + v.keyOf("zoom")
	lines = lines[:n:n]
	last := &lines[n-1]
	last.text = last.text[:textwidth.Fitting(last.text, w-last.x-textwidth.Cells(hint))]
	last.beside = &line{x: w - textwidth.Cells(hint), text: hint, ink: canvas.Select}
	return lines
}

const labelWidth = 10

func labelledLines(label string, st canvas.Style, text string, ink canvas.Style, w int) []line {
	return wrapLine(line{mark: label, style: st, x: labelWidth, text: text, ink: ink}, w, false)
}

// firstDifferenceLines returns DescribeFirstDifference as labelled lines.
func (b *ComparisonView) firstDifferenceLines(w int) []line {
	if b.Node != "" {
		return labelledLines("to "+b.View[0].World.System().Protocol().NodeName(b.Node), canvas.Select.Bold(),
			"the two are indistinguishable: its local state is the same in both.", canvas.Plain.Bold(), w)
	}
	return labelledLines("first", canvas.Select.Bold(), b.DescribeFirstDifference(), canvas.Plain.Bold(), w)
}

// DescribeFirstDifference describes in one sentence where the two runs first differ.
func (b *ComparisonView) DescribeFirstDifference() string {
	return narrate.WithDisplayNamesIn(b.View[0].World, b.describeFirst())
}

func (b *ComparisonView) describeFirst() string {
	f := b.Beat.First
	if f == nil {
		if b.ExtraSteps > 0 {
			return "This run has ended; the other one continues."
		}
		return "No difference so far."
	}
	step := "step " + strconv.Itoa(f.Left.Step)
	p := f.Left.State().Protocol()
	switch {
	case f.Left.Parent == nil:
		if q := f.Right.State().System().Protocol(); q.Name != p.Name {
			return "The protocols differ: " + p.Title + " and " + q.Title + "."
		}
		d := f.Differ()
		return "They differ from the start: " + strings.Join(DescribeDifferences(&d, f.Left.State(), f.Right.State(), sideNames), " · ")
	case f.Missed != nil:
		return step + ": " + narrate.Choice(p, f.Left.Choice) + " is not possible in the other run: " + refusalReason(f.Missed)
	case f.Ended:
		return step + ": the other run has ended; this one continues: " + narrate.Choice(p, f.Left.Choice)
	case f.Still:
		return step + ": the other run waits for the next shared event; this one continues: " + narrate.Choice(p, f.Left.Choice)
	case !f.Left.Choice.SameAddress(f.Right.Choice):
		return step + ": this run takes " + narrate.Choice(p,
			f.Left.Choice) + "; the other run, " + narrate.Choice(f.Right.State().Protocol(), f.Right.Choice)
	}
	here, there := b.View[0].visibleStepText(f.Left).Did, b.View[1].visibleStepText(f.Right).Did
	if here == there {
		d := f.Differ()
		return step + ": " + strings.Join(DescribeDifferences(&d, f.Left.State(), f.Right.State(), sideNames), " · ")
	}
	return step + ", " + narrate.Choice(p, f.Left.Choice) + ". This run: " + here + " The other run: " + there
}

func refusalReason(err error) string {
	if r, ok := err.(*engine.Refusal); ok {
		return r.Reason
	}
	return err.Error()
}

// stepLines describes the last step of each run, or once if they are the same, and adds the narration.
func (b *ComparisonView) stepLines(w int) (out []line) {
	if b.Node != "" {
		return labelledLines("answer", canvas.Frame, b.TwinResult, canvas.Plain, w)
	}
	left, right := &b.View[0], &b.View[1]
	did := [2]string{left.visibleStepText(left.Point).Did, cmp.Or(b.describeIdleSecond(), right.visibleStepText(right.Point).Did)}
	if b.ExtraSteps > 0 {
		did[0] = "The run has ended."
	}
	labels := sides
	if did[0] == did[1] {
		labels[0], did[1] = "both", ""
	}
	for i := range b.View {
		out = append(out, labelledLines(labels[i], canvas.Frame, did[i], canvas.Plain, w)...)
		out = append(out, captionLines(&b.View[i], w)...)
	}
	return out
}

// describeIdleSecond returns why the second run did not follow the first run's last step, or "" if
// it did.
func (b *ComparisonView) describeIdleSecond() string {
	second, receiver := b.View[1].World, b.View[0].Point.Choice.To
	switch waiting := second.History().Pending(receiver); {
	case b.Beat.Missed != nil && waiting != nil && second.System().Role(receiver).Client: // its answer has not been sent
		return "Nothing yet: " + strings.TrimSuffix(narrate.Outcome(second.Protocol(), outlook.WithCardResponse(second, waiting)), ".") + "."
	case b.Beat.Missed != nil && !b.View[0].Point.Choice.Verb.OfMessage(): // a message's refusal has its internal name
		return "Nothing: " + narrate.WithDisplayNamesIn(second, refusalReason(b.Beat.Missed)) + "."
	case b.Beat.Missed != nil:
		return "This step does not happen here."
	case b.ExtraSteps > 0 || !b.Beat.Still:
		return ""
	case b.Beat.Ended:
		return "The run has ended."
	}
	return "The run waits for the next shared event."
}

// stateDifferenceLines lists the differences between the two current states.
func (b *ComparisonView) stateDifferenceLines(w int) []line {
	if b.IsLocalView {
		return labelledLines("globally", canvas.Frame, "they differ: "+b.View[0].keyOf("fog")+" leaves the local view", canvas.Plain, w)
	}
	all := DescribeDifferences(&b.View[0].Diff.Difference, b.View[0].World, b.View[1].World, sideNames)
	if len(all) == 0 {
		return labelledLines("now", canvas.Frame, "the two states are the same", canvas.Good, w)
	}
	text := strings.Join(all, " · ")
	if len(b.View[0].World.System().Nodes()) == len(b.View[1].World.System().Nodes()) { // else it may list the nodes of one side
		text = narrate.WithDisplayNamesIn(b.View[0].World, text)
	}
	return labelledLines("now "+apartMark, canvas.Fresh.Bold(), text, canvas.Plain, w)
}

// DescribeDifferences describes the differences d between two states, whose runs are called names. The most
// important come first: violations, global facts and responses, then nodes and the network.
func DescribeDifferences(d *timeline.Difference, left, right *engine.World, names [2]string) []string {
	var out []string
	worlds := [2]*engine.World{left, right}
	for i, w := range worlds {
		var broken []string
		for _, id := range d.Broken[i] {
			broken = append(broken, propertyName(w, id))
		}
		if len(broken) > 0 {
			out = append(out, "✗ violated in "+names[i]+" only: "+strings.Join(broken, ", "))
		}
		var known []string
		for _, marked := range [2]bool{true, false} {
			for _, f := range d.Facts[i] {
				if k := w.System().Protocol().Fact(f.Kind); k != nil && k.Milestone && (k.Glyph != "") == marked {
					known = append(known, narrate.Fact(w.Protocol(), f))
				}
			}
		}
		if len(known) > 0 {
			out = append(out, "observer, "+names[i]+" only: "+strings.Join(known, "; "))
		}
		for _, op := range d.Ops[i] {
			if op.Outcome != engine.Pending {
				out = append(out, names[i]+": "+narrate.Outcome(w.Protocol(), outlook.WithCardResponse(w, op)))
			}
		}
	}
	out = append(out, membershipDifferences(d, names, worlds)...)
	for i := range d.Nodes {
		out = append(out, nodeDifferences(&d.Nodes[i], worlds)...)
	}
	return append(out, networkDifferences(d, worlds, names)...)
}

// networkDifferences describes the messages and cut links that exist on one side only.
func networkDifferences(d *timeline.Difference, worlds [2]*engine.World, names [2]string) (out []string) {
	for i, w := range worlds {
		var messages []string
		for _, m := range d.Flight[i] {
			if from, to := d.Node(m.From), d.Node(m.To); (from != nil && from.Only != 0) || (to != nil && to.Only != 0) {
				continue // implied by the node being absent on the other side
			}
			messages = append(messages, narrate.Message(w.Protocol(), m))
		}
		if len(messages) > 0 {
			out = append(out, "in flight in "+names[i]+" only: "+strings.Join(messages, ", "))
		}
		for _, cut := range d.Cuts[i] {
			out = append(out, "cut in "+names[i]+" only: "+hostName(w, cut[0])+"▸"+hostName(w, cut[1]))
		}
	}
	return out
}

// membershipDifferences names the nodes that exist on one side only.
func membershipDifferences(d *timeline.Difference, names [2]string, worlds [2]*engine.World) (out []string) {
	for i := range 2 {
		var only []string
		for _, n := range d.Nodes {
			if n.Only == i+1 {
				only = append(only, worlds[i].System().Protocol().NodeName(n.ID))
			}
		}
		if len(only) > 0 {
			out = append(out, "in "+names[i]+" only: "+strings.Join(only, " "))
		}
	}
	return out
}

func nodeDifferences(n *timeline.NodeDifference, worlds [2]*engine.World) (out []string) {
	p := worlds[0].System().Protocol()
	switch {
	case n.Only != 0:
		return nil
	case n.Up[0] != n.Up[1]:
		down := 0
		if n.Up[0] {
			down = 1
		}
		out = append(out, p.NodeName(n.ID)+" is down in "+sideNames[down]+" only")
	}
	for _, f := range n.Fields {
		var texts [2]string
		for i, w := range worlds { // a vector has as many counters as its own cluster has nodes
			texts[i] = narrate.DashIfEmpty(w.System().Protocol().Format("field", f.ID, f.Text[i]))
		}
		out = append(out, p.NodeName(n.ID)+" "+p.FieldName(f.ID)+": "+p.Named(texts[0]+" "+apartMark+" "+texts[1]))
	}
	if len(out) == 0 {
		out = append(out, p.NodeName(n.ID)+" has different timers")
	}
	return out
}

func propertyName(w *engine.World, id string) string {
	for _, p := range w.System().Properties() {
		if p.ID == id {
			return p.Name
		}
	}
	return id
}

// apartMark flags whatever differs in the compared picture.
const apartMark = "≠"

// Diff is the difference between a view and the one it is compared with.
type Diff struct {
	timeline.Difference
	Side  int           // the side of this view: 0 or 1
	Other *engine.World // the other state, if differences are to be marked in the picture
}
