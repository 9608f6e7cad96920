package export

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
)

// Widths of a grid: the usual one, and the most that a long log may take before it is folded.
const (
	gridWidth    = 760
	maxGridWidth = 1400
)

// drawGrids draws the panels as state grids with the same columns.
func (f *Figure) drawGrids(panels []*Panel, ink *vector.Ink, key *legend) (drawings []drawing) {
	var points []*timeline.Point
	for _, p := range panels {
		points = append(points, p.At)
	}
	axis, names := diagram.Measure(points), entryNames{}
	var scenes []*diagram.Scene
	for _, p := range panels {
		scenes = append(scenes, f.buildScene(p, axis, names, key))
	}
	for _, s := range scenes {
		names.apply(s)
	}
	diagram.Align(scenes)
	ruler := *vector.Ruler
	if f.compact {
		ruler.EqualColumnsLimit, ruler.BracketWidth, ruler.RowPadding = 0, 8, 8
	}
	for _, s := range scenes {
		key.addGridSigns(s)
		plan := s.Place(&ruler, gridWidth, 1<<20, diagram.SharedLayout{})
		if plan.Folded() || !hasTextBeside(plan) {
			plan = s.Place(&ruler, maxGridWidth, 1<<20, diagram.SharedLayout{})
		}
		w, width := &vector.Writer{Ink: ink}, 0
		w.Draw(plan)
		for i := range plan.Placed {
			width = max(width, plan.Placed[i].X+plan.Placed[i].W+margin)
		}
		drawings = append(drawings, drawing{w.String(), width, plan.H, firstLaneY(plan)})
	}
	return drawings
}

// firstLaneY returns the y of the first host's row, or 0 if there is none.
func firstLaneY(p *diagram.Plan) int {
	if i := slices.IndexFunc(p.Placed, func(t diagram.Placed) bool { return t.Kind == diagram.Lane }); i >= 0 {
		return p.Placed[i].Y
	}
	return 0
}

// hasTextBeside reports whether a plan has room for each host's text to the right of its row.
func hasTextBeside(p *diagram.Plan) bool {
	return !slices.ContainsFunc(p.Placed, func(t diagram.Placed) bool {
		return t.Kind == diagram.Lane && t.X+t.W+vector.Ruler.MinInboxWidth+2*margin > p.W
	})
}

// buildScene returns a panel's grid with the text of the network's cards beside its rows. It adds
// the log entries to names, and their terms to the legend.
func (f *Figure) buildScene(p *Panel, axis *diagram.Axis, names entryNames, key *legend) *diagram.Scene {
	w := p.At.State()
	v := &diagram.View{World: w, Axis: axis}
	if since := cmp.Or(p.Since, p.At.Parent); since != nil && (p.showsStep || since.Parent != nil) && p.side == 0 {
		v.Before = since.State()
	}
	s, net := diagram.Of(v), network.New(w)
	summaries := net.CardSummaries(w)
	for i := range s.Rows {
		x := &s.Rows[i]
		if !f.Messages {
			removeMessages(x, p.showsStep)
		}
		for _, id := range x.Nodes {
			colourEntries(s, x, net.LogCells(w, id), names, key)
		}
		card := summaries[w.System().HostOf(x.Nodes[0])]
		if f.compact && x.InGrid && !x.IsNonVoting {
			card.Rows = nil
		}
		setRowText(x, card)
		for k := range x.Words {
			x.Words[k].Text = narrate.WithDisplayNamesIn(w, x.Words[k].Text)
		}
	}
	if f.compact {
		s.AxisCaption = ""
	}
	s.Rows = slices.DeleteFunc(s.Rows, func(x diagram.Row) bool { return !x.InGrid && len(x.Words) == 0 && len(x.Inbox) == 0 })
	return s
}

// removeMessages empties a row's inbox. If keepFresh is set, the values that the last step sent stay.
func removeMessages(x *diagram.Row, keepFresh bool) {
	x.Held = slices.DeleteFunc(x.Held, func(h diagram.Held) bool {
		isFresh := func(m diagram.InboxEntry) bool { return m.New && m.Message == h.Message }
		return h.InFlight && !(keepFresh && slices.ContainsFunc(x.Inbox, isFresh))
	})
	x.Inbox = nil
}

// setRowText replaces a row's phrases with the start of its card, but keeps a note on cut links.
func setRowText(x *diagram.Row, card network.CardSummary) {
	rows := slices.DeleteFunc(card.Rows, func(text string) bool { // the grid shows it already
		return slices.ContainsFunc(x.Held, func(h diagram.Held) bool { return !h.InFlight && strings.Contains(text, " "+h.Text) })
	})
	limit := 2
	if x.InGrid {
		limit = 1
	}
	phrases := append([]string{card.State}, rows[:min(len(rows), limit)]...)
	if !x.Up {
		x.Up, phrases = true, []string{"▼ down"}
	}
	x.Words = slices.DeleteFunc(x.Words, func(w diagram.Word) bool { return !w.Cut })
	for _, text := range slices.Backward(phrases) {
		if text != "" {
			x.Words = slices.Insert(x.Words, 0, diagram.Word{Text: text})
		}
	}
}

// entryNames maps a value of a grid to its text and colour in the log of a card.
type entryNames map[entryKey]network.LogCell

type entryKey struct{ column, text string }

// colourEntries gives each log entry of a row the colour of its term or ballot, and records its name.
func colourEntries(s *diagram.Scene, x *diagram.Row, cells []network.LogCell, names entryNames, key *legend) {
	for i := range x.Held {
		h := &x.Held[i]
		at := entryKey{s.Cols[h.Col].Key, h.Text}
		k := slices.IndexFunc(cells, func(c network.LogCell) bool { return c.Key == at.column && strings.Contains(c.Text, h.Text) })
		if k < 0 {
			continue
		}
		cell := cells[k]
		if _, known := names[at]; !known || cell.Meaning != "" {
			names[at] = cell
		}
		h.Hue = hueOf(cell.Hue)
		if cell.Meaning != "" {
			key.addTerm(cell.Term, h.Hue, cell.Meaning)
		}
	}
}

// hueOf converts a colour of the network view to an index into vector.Ink.Hues.
func hueOf(s network.Style) int { return max(0, 1+int(s.Role())-int(network.Hue0)) }

// hasSeveralTerms reports whether the entries are of more than one term.
func (names entryNames) hasSeveralTerms() bool {
	terms := map[int]bool{}
	for _, cell := range names {
		terms[cell.Term] = true
	}
	return len(terms) > 1
}

// apply renames the values of a scene. A copy without a term of its own gets the colour of another.
func (names entryNames) apply(s *diagram.Scene) {
	withTerms := names.hasSeveralTerms()
	rename := func(col int, text *string) (cell network.LogCell, known bool) {
		cell, known = names[entryKey{s.Cols[col].Key, *text}]
		if known {
			*text = cell.Name
			if withTerms {
				*text = cell.NameWithTerm()
			}
		}
		return cell, known
	}
	for i := range s.Rows {
		for k := range s.Rows[i].Held {
			h := &s.Rows[i].Held[k]
			if cell, known := rename(h.Col, &h.Text); known && (h.InFlight || h.Gone || h.Hue == 0) {
				h.Hue = hueOf(cell.Hue)
			}
		}
	}
	for col := range s.Cols {
		for k := range s.Cols[col].Foot {
			text := &s.Cols[col].Foot[k].Text
			if _, known := rename(col, text); !known { // no log holds it any more
				*text = diagram.Unnumbered(*text)
			}
		}
	}
}
