package network

import "strings"

// minLegendHeight is the height of the lowest picture that has a legend.
const minLegendHeight = 13

// legendKey identifies an item of the legend. If room is short, the last ones are left out.
type legendKey uint8

const (
	legendNext legendKey = iota
	legendDecision
	legendLoss
	legendCut
	legendListed
	legendVector
	legendCommitted
	legendUncommitted
	legendTerms
	legendChosen
	legendDiffers
	legendRoutine
	legendAck
	legendTimer
	legendMore
	legendCount
	legendStuck
	legendFresh
	legendPips
	legendKeys
)

// legend holds the explanation of each mark on screen.
type legend [legendKeys]struct {
	sample  Span
	meaning string // empty if the sample explains itself
}

// add explains a mark, unless it is explained already.
func (l *legend) add(key legendKey, sample Span, meaning string) {
	if l[key].sample.Text == "" {
		l[key].sample, l[key].meaning = sample, meaning
	}
}

// addLegend writes the legend into row y. While time runs, items stay once they have appeared, so that
// the line does not flicker.
func (f *frame) addLegend(y int) {
	if f.Running {
		for key, item := range f.plan.seenLegend {
			if key := legendKey(key); key != legendNext && key != legendListed && key != legendCut {
				f.legend.add(key, item.sample, item.meaning)
			}
		}
		f.legend[legendDecision].meaning, _, _ = strings.Cut(f.legend[legendDecision].meaning, ":")
	}
	f.plan.seenLegend = f.legend
	if !f.Running {
		f.plan.seenLegend = legend{}
	}
	var line Line
	for _, item := range f.legend {
		next := Line{{"   ", Plain}, item.sample}
		if item.meaning != "" {
			next = append(next, Span{" " + item.meaning, Muted})
		}
		if line == nil {
			next = next[1:]
		}
		if item.sample.Text != "" && line.Width()+next.Width() <= f.pic.W-2 {
			line = append(line, next...)
		}
	}
	if line != nil {
		f.pic.Legend = Text{1, y, line}
	}
}

// explainChip adds the legend items for a chip.
func (f *frame) explainChip(d *chipDraft) {
	m := d.bundle[0]
	switch {
	case m.tier == nextTier:
		f.legend.add(legendNext, Span{nextMark, Select | Bold}, "next")
	case d.chip.Labelled && m.tier == freshTier && !f.Running:
		f.legend.add(legendFresh, Span{" just sent ", Muted | Filled}, "")
	case d.chip.Labelled:
	case d.chip.Line[0].Text == "♥":
		f.legend.add(legendRoutine, Span{"♥", Plain}, d.name)
	case d.chip.Line[0].Text == "✓":
		f.legend.add(legendAck, Span{"✓", Plain}, d.name)
	case m.tier == stuckTier && len(d.chip.Line) > 1:
		meaning := "waiting"
		if f.Spare != nil && f.Spare(m.Message) {
			meaning = "other messages"
		}
		f.legend.add(legendStuck, Span{d.chip.Line.String(), Muted}, meaning)
	case len(d.chip.Line) > 1:
		f.legend.add(legendCount, Span{d.chip.Line.String(), d.hue}, "in flight")
	}
	if d.chip.Labelled && len(d.bundle) > 1 {
		f.legend.add(legendMore, Span{"+" + itoa(len(d.bundle)-1), Muted}, "more on this link")
	}
}

// explainRows adds the legend items for the rows of a card.
func (f *frame) explainRows(fit *fitted) {
	for _, r := range fit.rows {
		switch {
		case r.symbol == "≠":
			f.legend.add(legendDiffers, Span{"≠", Select | Bold}, "differs in the other run")
		case r.symbol == "★":
			f.legend.add(legendChosen, Span{"★", Good | Bold}, "chosen")
		case r.kind == countRow && (fit.form > fullForm || r.inline || f.Asks):
			f.legend.add(legendPips, Span{"●○", Plain}, "quorum progress")
		case r.symbol == "[" && fit.form >= tightForm:
			f.legend.add(legendVector, Span{"[" + r.writers + "]", Plain}, "vector order")
		case r.kind == logRow:
			f.explainLog(r.log, fit.window)
		}
	}
}

func (f *frame) explainLog(log *logTail, win *logWindow) {
	for index := max(win.first, log.compacted+1); index <= log.last(); index++ {
		e := log.at(index)
		switch {
		case e.Text == "":
			continue
		case e.Committed:
			f.legend.add(legendCommitted, Span{"committed", Muted | Filled}, "")
		default:
			f.legend.add(legendUncommitted, Span{"uncommitted", Muted | Underlined}, "")
		}
		word := "term"
		if e.Tint.By != "" {
			word = "round"
		}
		if win.style == logTerms && e.Tint.Round > 0 {
			f.legend.add(legendTerms, Span{"1 2", Plain}, "entries by "+word)
		} else if win.style == logTermedValue {
			f.legend.add(legendTerms, Span{"¹²", Plain}, word)
		}
	}
}
