package moments

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/text/textwidth"
)

// Outline is what the timeline shows of a run.
type Outline struct {
	Moments    []*Moment      // in order
	Forks      []int          // the steps after which the run has more than one continuation
	Drops      []int          // the steps at which the user has dropped a message
	ForkLabels map[int]string // by fork, the branches that continue differently
	End        int            // the last step that is known
	Growing    bool           // more steps will follow, so the row leaves room for them
	IsEven     bool           // labels stay near their steps, even if fewer then have words
	Range      [2]int         // the first and last step of a selection, outside which it is dimmed; a last of 0 is open
	// FaultsFirst names the user's drops like any other fault, and no request or event while a fault lacks its name.
	// A page's row is narrow, and its symbols are too small to tap.
	FaultsFirst bool
	// StatusOf returns words such as "undone from step 4 on", or "" for a branch that is kept. It may be nil.
	StatusOf func(*timeline.Branch) string
	// NameEnding returns a name such as "ending 2 (b)" for the last point of a branch, or "" for none. It may be nil.
	NameEnding func(*timeline.Point) string

	isNarrated bool
	hiddenFrom int // the first step whose labels are blank, or 0
}

// HideAfter leaves the labels after a step blank. They keep their places, so that the row does not shift as they appear.
// A later chapter has a symbol, but no title.
func (o *Outline) HideAfter(step int) { o.hiddenFrom = step + 1 }

// SetNarrated leaves out the symbols for what the narration of a script tells: its forks, the marks that
// it rewinds to, and chapters that have no room for their titles.
func (o *Outline) SetNarrated(s *script.Script) {
	isScriptsMark := func(m *Moment) bool {
		isSame := func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == m.Note.Text }
		return m.Note != nil && m.Note.Kind == script.Mark && slices.ContainsFunc(s.Entries, isSame)
	}
	o.Moments = slices.DeleteFunc(slices.Clone(o.Moments), isScriptsMark)
	o.Forks, o.isNarrated = nil, true
}

// MissingRuleMark names the step of a failing run in which a rule that is switched off first shows. The narration tells
// that step, so the outline leaves the name out.
const MissingRuleMark = "missing-rule"

// Outline returns the outline of a timeline's current run, with the names of its points as notes.
func (x *Index) Outline(t *timeline.Timeline) Outline {
	line := t.Line()
	tip := line[len(line)-1]
	o := Outline{Moments: x.Line(tip), End: tip.Step, ForkLabels: map[int]string{}}
	for _, b := range t.Branches() {
		if b.Fork != nil && b.Fork.On(line) && x.isFork(b.Fork, line) && !slices.Contains(o.Forks, b.Fork.Step) {
			o.Forks = append(o.Forks, b.Fork.Step)
			o.ForkLabels[b.Fork.Step] = leavingBranches(t, b.Fork, line)
		}
	}
	if !t.HasMarks() {
		return o
	}
	var names []*Moment
	for _, p := range line {
		if p.Name != "" && p.Name != MissingRuleMark {
			m := &Moment{First: p.Step, Stop: p.Step, Step: p.Step, Note: &script.Entry{Kind: script.Mark, Text: p.Name}}
			m.Headline, m.Mark = p.Name, p.Name
			names = append(names, m)
		}
	}
	if names != nil {
		o.Moments = withNotes(o.Moments, names)
	}
	return o
}

// isFork reports whether the run has several continuations after p. An undone step counts only if it is on line,
// the run that the user is looking at.
func (x *Index) isFork(p *timeline.Point, line []*timeline.Point) bool {
	continuations := 0
	for _, child := range p.Children() {
		if !x.IsHidden(child) || child.On(line) {
			continuations++
		}
	}
	return continuations > 1
}

// HasForks reports whether a timeline has several branches, apart from those that the user has undone.
func (x *Index) HasForks(t *timeline.Timeline) bool {
	line := t.Line()
	return slices.ContainsFunc(t.Branches(), func(b *timeline.Branch) bool { return b.Fork != nil && x.isFork(b.Fork, line) })
}

// leavingBranches returns the names of the branches that leave a line at a fork.
func leavingBranches(t *timeline.Timeline, fork *timeline.Point, line []*timeline.Point) string {
	var names []string
	for _, b := range t.Branches() {
		if len(b.Points) == 0 {
			continue
		}
		next := fork.Step + 1 - b.Points[0].Step
		if next >= 0 && next < len(b.Points) && b.Points[next].Parent == fork && !b.Points[next].On(line) {
			names = append(names, b.Name)
		}
	}
	return strings.Join(names, ",")
}

// Class is the kind of a label. If room is short, the first classes are kept.
type Class uint8

// The classes. Those up to Recovery always get a cell of their own, as long as there are cells.
const (
	Violation Class = iota
	Fault
	Fork
	Note
	Recovery
	Decision
	Event
	Refusal
	Repetition // a routine decision
	recurrence // a routine event
	unlabelled
)

// symbols stand for the labels whose words do not fit. A class without one is then left out.
var symbols = [unlabelled]string{
	Violation:  "✗",
	Fault:      "▼",
	Fork:       "┳",
	Note:       "◆",
	Recovery:   "▲",
	Decision:   "★",
	Repetition: "★",
	recurrence: "•",
}

// These symbols tell a partition or a cut link, and a dropped message, from a crash.
const cutSymbol, dropSymbol = "✂", "⊘"

const dropWord = "drop"

// Class returns the kind of label that m can get on the timeline. Violations, recoveries and decisions always
// qualify. Other moments need a Mark, which is the label's text. The class Refusal covers all minor setbacks,
// including a failed request and a lost message.
func (m *Moment) Class() Class {
	switch {
	case m.Note != nil && m.Mark != "":
		return Note
	case m.Note != nil:
		return unlabelled
	case m.Kind == explain.Violation:
		return Violation
	case m.Kind == explain.Fault && !m.isMessageFault && m.Mark != "":
		return Fault
	case m.Kind == explain.Recovery:
		return Recovery
	case m.IsDecision() && !m.Routine:
		return Decision
	case m.IsDecision():
		return Repetition
	case m.Mark != "" && m.Routine && m.Kind == explain.Declared:
		return recurrence
	case m.Mark == "" || m.Routine:
		return unlabelled
	case m.Kind == explain.Refusal || m.Kind == explain.Failure || m.isMessageFault:
		return Refusal
	}
	return Event
}

// IsDecision reports whether m is a decided fact, or a rule that declares a decision's symbol in its mark.
func (m *Moment) IsDecision() bool {
	return m.Kind == explain.Decided || strings.HasPrefix(m.Mark, symbols[Decision])
}

// echoes reports whether m would only repeat the label of an earlier moment, which may be nil. Every fault and every
// decision counts by itself, and so does an event that a later request has caused.
func (m *Moment) echoes(earlier *Moment) bool {
	isPlainEvent := m.Class() == Event || (m.Class() == Refusal && !m.isMessageFault)
	if !isPlainEvent || earlier == nil || earlier.Mark != m.Mark {
		return false
	}

	for between := m; between != nil && between.Step > earlier.Step; between = between.previous {
		if between.isCall {
			return false
		}
	}
	return true
}

// Label is a word or a symbol on the timeline. All its cells stand for one step.
type Label struct {
	X, Width int
	Text     string
	Class    Class
	Step     int
	Moment   *Moment // nil for a fork, and for a drop
}

// Row is a run laid out in one row of cells. Steps are spread evenly, and a label ends before its step's column. Crowded
// labels push later steps aside, except in a scenario, whose cursor must never move back when a label is added.
type Row struct {
	Width  int
	End    int     // the last step that is known
	Span   int     // the step at the right end; at least End
	Labels []Label // from left to right

	isStrict       bool    // it is a scenario
	isEven         bool    // see Outline.IsEven
	trial          []Label // reused by newTrial
	violationShift int     // how far the words of a violation have pushed a label from its step
}

const (
	// minGrowingSpan is the Span of a run that has just begun. It grows by half when the run reaches
	// it, so that the labels stay in place in between.
	minGrowingSpan = 48
	// wordGap is the track between two labels in words, which would otherwise read as one.
	wordGap = 3
)

// Span returns the step at the right end of the outline's row.
func (o *Outline) Span() int {
	if !o.Growing {
		return max(1, o.End)
	}
	span := minGrowingSpan
	for span <= o.End {
		span += span / 2
	}
	return span
}

// RowCache keeps the last row, because a running cluster has many frames for each step. The zero value is
// ready to use.
type RowCache struct {
	outline Outline
	row     Row
}

// LayOut returns o.LayOut(width). The caller must not modify o afterwards.
func (c *RowCache) LayOut(o *Outline, width int) Row {
	last := &c.outline
	hasSameForks := slices.Equal(o.Forks, last.Forks) && maps.Equal(o.ForkLabels, last.ForkLabels)
	hasSameOptions := o.isNarrated == last.isNarrated && o.IsEven == last.IsEven &&
		o.FaultsFirst == last.FaultsFirst && o.hiddenFrom == last.hiddenFrom
	hasSameLabels := hasSameForks && hasSameOptions && slices.Equal(o.Moments, last.Moments) && slices.Equal(o.Drops, last.Drops)
	if !hasSameLabels || width != c.row.Width || o.Span() != c.row.Span {
		c.outline, c.row = *o, o.LayOut(width)
	}
	c.row.End = o.End
	return c.row
}

// LayOut returns the outline as a row of that width.
func (o *Outline) LayOut(width int) Row {
	r := Row{Width: max(1, width), End: o.End, Span: o.Span(), isStrict: o.isNarrated, isEven: o.IsEven}
	essential, optional := r.collectLabels(o)
	r.Labels = essential
	r.place(r.Labels)
	for class := range unlabelled {
		for i, l := range r.Labels {
			switch {
			case l.Class != class, class == Note:
			case class == Fork:
				l.Text += o.ForkLabels[l.Step]
				l.Width = textwidth.Cells(l.Text)
				r.tryReplace(i, l)
			case l.Moment != nil && l.Moment.Mark == "" || r.repeatsViolation(i):
			case class == Violation, class == Fault && o.FaultsFirst:
				r.spellOut(i)
			default:
				r.tryReplace(i, r.inWords(l))
			}
		}
		yieldsToFault := o.FaultsFirst && class > Decision && slices.ContainsFunc(r.Labels, isUnnamedFault)
		for _, l := range slices.Backward(optional) { // an outcome comes after its attempt, and says more
			if l.Class != class {
				continue
			}
			hasWords := l.Moment.Mark != "" && !yieldsToFault && r.tryInsert(r.inWords(l))
			if !hasWords && l.Text != "" {
				r.tryInsert(l)
			}
		}
	}

	r.Labels = slices.CompactFunc(r.Labels, func(l, earlier Label) bool { return l.Moment != nil && l.Moment.echoes(earlier.Moment) })
	r.place(r.Labels)

	for i, l := range r.Labels { // a chapter's title is long, so it gets only the room that is left
		if l.Class == Note {
			r.tryReplace(i, r.inWords(l))
		}
	}
	if o.isNarrated {
		r.Labels = slices.DeleteFunc(r.Labels, func(l Label) bool { return l.Text == symbols[Note] && l.Moment.Note.Kind != script.Mark })
		r.place(r.Labels)
	}
	if !o.FaultsFirst {
		r.markDrops(o.Drops)
	}
	if o.hiddenFrom > 0 {
		r.hideLabels(o.hiddenFrom)
	}
	return r
}

func isUnnamedFault(l Label) bool { return l.Class == Fault && l.Width == 1 }

// markDrops adds a symbol for each drop whose column has no label for one yet. It comes last, and so removes no label.
func (r *Row) markDrops(steps []int) {
	for _, step := range steps {
		isMarked := slices.ContainsFunc(r.Labels, func(l Label) bool {
			isInWords := l.Step == step && l.Class == Refusal
			return isInWords || (l.Text == dropSymbol && r.evenColumn(l.Step) == r.evenColumn(step))
		})
		i := sort.Search(len(r.Labels), func(i int) bool { return r.Labels[i].Step >= step })
		labels := slices.Insert(r.newTrial(), i, Label{Width: 1, Text: dropSymbol, Class: Fault, Step: step})
		if !isMarked && r.place(labels) <= r.Width/2 {
			r.Labels, r.trial = labels, r.Labels
		}
	}
}

// hideLabels blanks the labels from a step on, except forks and the symbols of chapters.
func (r *Row) hideLabels(first int) {
	for i := range r.Labels {
		switch l := &r.Labels[i]; {
		case l.Step < first, l.Class == Fork:
		case l.Class == Note && IsChapter(l.Moment.Note):
			l.X, l.Width, l.Text = l.X+l.Width-1, 1, symbols[Note]
		default:
			l.Text = ""
		}
	}
}

// spellOut puts label i, a violation or a fault, in words. It may push its neighbours further from their steps than other
// labels may: by its own width, which is what the faults just before it need.
func (r *Row) spellOut(i int) {
	l := r.inWords(r.Labels[i])
	if shift := r.place(slices.Replace(r.newTrial(), i, i+1, l)); shift <= l.Width+wordGap {
		r.violationShift = max(r.violationShift, shift)
	}
	r.tryReplace(i, l)
}

// repeatsViolation reports whether label i is a violation with the same words as the label before it.
func (r *Row) repeatsViolation(i int) bool {
	return i > 0 && r.Labels[i].Class == Violation && r.Labels[i-1].Class == Violation && r.Labels[i-1].Moment.Mark == r.Labels[i].Moment.Mark
}

// inWords returns a timeline label that spells out its moment, as in "A2 down", instead of showing a symbol.
func (r *Row) inWords(l Label) Label {
	if l.Moment == nil {
		l.Text, l.Width = dropWord, len(dropWord)
		return l
	}

	words := l.Moment.Mark
	l.Text = strings.Join(strings.Fields(words), " ")

	// Without quotation marks, a title such as "c1 has a lock" would read as an event.
	note := l.Moment.Note
	isChapterTitle := note != nil && note.Kind == script.Chapter && note.Text == words
	if isChapterTitle {
		l.Text = "“" + l.Text + "”"
	}

	l.Width = textwidth.Cells(l.Text)
	return l
}

// collectLabels returns the timeline's labels, each as a symbol of one cell. essential has those that need a cell of
// their own, such as faults and forks, in step order. optional has the most important of the others for each column.
// A lower Class is more important.
func (r *Row) collectLabels(o *Outline) (essential, optional []Label) {
	optional = slices.Repeat([]Label{{Class: unlabelled}}, r.Width)
	for _, m := range o.Moments {
		class := m.Class()
		isListedDrop := o.FaultsFirst && m.isMessageFault && slices.Contains(o.Drops, m.Stop)
		if class == unlabelled || isListedDrop {
			continue
		}

		l := Label{Width: 1, Text: symbols[class], Class: class, Step: m.Stop, Moment: m}
		if class == Fault && m.isLinkFault {
			l.Text = cutSymbol
		}

		best := &optional[r.evenColumn(l.Step)]
		if class <= Recovery {
			essential = append(essential, l)
		} else if class <= best.Class {
			*best = l
		}
	}
	demoteMiddleDecisions(optional)

	if o.FaultsFirst {
		for _, step := range o.Drops {
			essential = append(essential, Label{Width: 1, Text: dropSymbol, Class: Fault, Step: step})
		}
	}
	for _, step := range o.Forks {
		essential = append(essential, Label{Width: 1, Text: symbols[Fork], Class: Fork, Step: step})
	}
	slices.SortStableFunc(essential, func(a, b Label) int { return cmp.Compare(a.Step, b.Step) })

	// In a crowded row, drop whole classes, the least important first, but never the faults. If the labels still
	// outnumber the cells, keep only the first in each column.
	maxUncrowded := r.Width * 3 / 4
	for class := Recovery; class > Fault && len(essential) > maxUncrowded; class-- {
		essential = slices.DeleteFunc(essential, func(l Label) bool { return l.Class == class })
	}
	if len(essential) > r.Width {
		essential = slices.CompactFunc(essential, func(a, b Label) bool { return r.evenColumn(a.Step) == r.evenColumn(b.Step) })
	}
	return essential, optional
}

// demoteMiddleDecisions makes a repetition of each decision between the first and the last, which would
// otherwise crowd out the events that explain them.
func demoteMiddleDecisions(labels []Label) {
	var decisions []*Label
	for i := range labels {
		if labels[i].Class == Decision {
			decisions = append(decisions, &labels[i])
		}
	}
	for i := 1; i < len(decisions)-1; i++ {
		decisions[i].Class = Repetition
	}
}

// gapBetween returns the cells of track that must stay between two neighbouring labels.
func gapBetween(a, b *Label) int {
	switch {
	case a.Text == dropSymbol || b.Text == dropSymbol: // it has to fit into the other gaps
		return min(1, max(a.Width, b.Width)-1)
	case a.Class == Repetition || b.Class == Repetition, a.Width > 1 && b.Width > 1:
		return wordGap
	case a.Class > Recovery || b.Class > Recovery:
		return 2
	case a.Width > 1 || b.Width > 1:
		return 1
	}
	return 0
}

// place sets the columns of the labels, and returns how far the worst is from its step. It is more than the width if
// they do not fit.
func (r *Row) place(labels []Label) (shift int) {
	for i := range slices.Backward(labels) {
		l := &labels[i]
		own := max(r.evenColumn(l.Step), r.margin())
		end := own
		if i+1 < len(labels) {
			end = min(end, labels[i+1].X-gapBetween(l, &labels[i+1]))
		}
		l.X = end - l.Width
		shift = max(shift, own-end)
	}
	if len(labels) == 0 || labels[0].X > 0 { // the first cell is for the cursor
		return shift
	}

	// The first ones have to follow their steps.
	shift = 0
	end := 0
	if len(labels) < r.Width {
		end = 1
	}
	for i := range labels {
		l := &labels[i]
		if i > 0 {
			end += gapBetween(&labels[i-1], l)
		}
		l.X = max(l.X, end)
		end = l.X + l.Width
		shift = max(shift, l.X-r.evenColumn(l.Step), r.evenColumn(l.Step)-end)
	}
	if r.isStrict || end >= r.Width {
		return r.Width + 1
	}
	return shift
}

// newTrial returns a copy of the labels, with room for one more. It is valid until the next call.
func (r *Row) newTrial() []Label {
	r.trial = slices.Grow(r.trial[:0], len(r.Labels)+1)
	return append(r.trial, r.Labels...)
}

// tryReplace is tryLabels with another label at index i.
func (r *Row) tryReplace(i int, l Label) bool {
	return r.tryLabels(slices.Replace(r.newTrial(), i, i+1, l))
}

// tryLabels adopts the labels if they fit near their steps and leave much of the row to the track. It
// reports whether it did.
func (r *Row) tryLabels(labels []Label) bool {
	words := 0
	for i := range labels {
		words += labels[i].Width - 1
	}
	if words > r.Width/2 || r.place(labels) > max(r.maxShift(), min(r.violationShift, r.Width/2)) {
		return false
	}
	r.Labels, r.trial = labels, r.Labels
	return true
}

// maxShift returns how far a label may be from its step. The cursor moves with the labels, so a run with more steps than
// cells allows little. Minor labels are tried last, and so give way first.
func (r *Row) maxShift() int {
	const shortLabel = 7
	if r.isEven || (r.Span > r.Width && !r.isStrict) {
		return min(r.Width/2, max(shortLabel, r.Width/8))
	}
	return r.Width / 2
}

// tryInsert is tryLabels with one more label. A repetition is not worth moving another label for.
func (r *Row) tryInsert(l Label) bool {
	i, _ := slices.BinarySearchFunc(r.Labels, l.Step+1, func(other Label, step int) int { return cmp.Compare(other.Step, step) })
	for i > 0 && r.Labels[i-1].Step == l.Step && r.Labels[i-1].Class == Note { // a chapter begins after its step
		i--
	}
	l.X = r.evenColumn(l.Step) - l.Width
	if l.Class >= Repetition {
		touchesLeft := i > 0 && r.Labels[i-1].X+r.Labels[i-1].Width+gapBetween(&r.Labels[i-1], &l) > l.X
		touchesRight := i < len(r.Labels) && l.X+l.Width+gapBetween(&l, &r.Labels[i]) > r.Labels[i].X
		if touchesLeft || touchesRight {
			return false
		}
	}
	return r.tryLabels(slices.Insert(r.newTrial(), i, l))
}

// Column returns the column of a step, which is after the labels up to that step and before the later ones.
func (r *Row) Column(step int) int {
	x := r.evenColumn(step)
	if r.isStrict {
		return x
	}

	next := sort.Search(len(r.Labels), func(i int) bool { return r.Labels[i].Step > step })
	if next > 0 {
		x = max(x, r.Labels[next-1].X+r.Labels[next-1].Width)
	}
	if next < len(r.Labels) { // between two symbols that touch, it covers the first
		x = min(x, r.Labels[next].X-1)
	}
	return max(0, min(x, r.Width-1))
}

// evenColumn returns the column of a step if no label is in the way. A margin is left for the first labels.
func (r *Row) evenColumn(step int) int {
	if step <= 0 {
		return 0
	}
	return r.margin() + min(step, r.Span)*(r.Width-1-r.margin())/r.Span
}

// margin returns the number of cells between the start of the run and the steps.
func (r *Row) margin() int { return r.Width / 6 }

// StepAt returns the step that a column stands for. Beyond the known steps it is the last of them.
func (r *Row) StepAt(x int) int {
	x = max(0, min(x, r.Width-1))
	next := slices.IndexFunc(r.Labels, func(l Label) bool { return x < l.X+l.Width })
	if next >= 0 && x >= r.Labels[next].X {
		return r.Labels[next].Step
	}

	step := sort.Search(r.End, func(step int) bool { return r.Column(step+1) > x })
	if next >= 0 { // the track between two labels leads to no step beyond them
		step = min(step, r.Labels[next].Step)
	} else {
		next = len(r.Labels)
	}
	if next > 0 {
		step = max(step, r.Labels[next-1].Step)
	}
	return step
}

// FutureStepTarget is the click target of a step that the script has yet to play.
type FutureStepTarget int
