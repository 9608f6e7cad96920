package compare

import (
	"strings"

	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textwidth"
)

// This file has the contrast that closes a lecture or a replay with two endings.

// Ending is one side of that contrast.
type Ending struct {
	Last        string // the ID of its last point
	Title, Note string
	Outcome     string // what has come of it, if the note does not begin with that
	Reasons     string // sentences that follow the note as far as they fit
}

// text returns the note with all reasons.
func (e Ending) text() string { return strings.TrimSpace(e.Note + "\n" + e.Reasons) }

// endingPair is the two endings that a comparison shows.
type endingPair struct {
	runs       [2]Ending // of the host's run and of the second
	isMirrored bool      // the host's cursor is in ending 2, which belongs on the right
	history    string    // the name of the history that shows how they differ, or "" for the protocol's choice
}

// NewEndings returns the contrast of two endings, given in order. The host's cursor is at the end of one, and other is
// the other one. The contrast applies only to that point.
func NewEndings(host Host, other *session.SecondRun, endings [2]Ending) *SideBySide {
	own := 0
	if endings[1].Last == host.Run().Timeline.Cursor().ID() {
		own = 1
	}

	c := NewPinned(host, &runview.Pairing{Second: other, Right: other.Points[len(other.Points)-1]})
	c.endings = &endingPair{runs: [2]Ending{endings[own], endings[1-own]}, isMirrored: own == 1}
	c.endings.history = history.NameForEndings([2]*timeline.Point{c.pinnedAt, c.pinned.Right})
	c.view.Title = [2]string{endings[own].Title, endings[1-own].Title}
	return c
}

// EndingTitles returns the titles of the host's run and of the second, or nil unless they are a lecture's two endings.
func (c *SideBySide) EndingTitles() []string {
	if c.endings == nil {
		return nil
	}
	return c.view.Title[:]
}

// EndingSentences returns the title and the note of each ending, in order, for a screen reader.
func (c *SideBySide) EndingSentences() (sentences []string) {
	if c.endings == nil {
		return nil
	}
	for _, i := range c.leftToRight() {
		sentences = append(sentences, c.endings.runs[i].Title, c.endings.runs[i].text())
	}
	return sentences
}

// leftToRight returns the indexes of the runs in the order in which a summary slide shows them.
func (c *SideBySide) leftToRight() [2]int {
	if c.endings != nil && c.endings.isMirrored {
		return [2]int{1, 0}
	}
	return [2]int{0, 1}
}

// chooseWholeEnding returns the index of the run whose history gets the whole width, because it would lose the vectors or ballots
// that decide in one side. It returns -1 if both pictures fit, or the runs are no endings.
func (c *SideBySide) chooseWholeEnding(f *runview.Frame, kind pictureKind, side canvas.Rect, width int) int {
	if c.endings == nil || kind != histories {
		return -1
	}

	whole, most := -1, 1
	for _, i := range c.leftToRight() { // in a tie, the second ending is the one that the audience has just seen
		if losses := f.Run.HistoryPicture(c.historyView(f, i)).CountLosses(cells.Ruler, side.W, width, side.H); losses >= most {
			whole, most = i, losses
		}
	}
	return whole
}

// drawWholeEnding tells both outcomes side by side in r, and draws the history of the run whole below them.
func (c *SideBySide) drawWholeEnding(f *runview.Frame, whole int, titles, sides [2]canvas.Rect, r canvas.Rect) {
	endings := c.endings.runs
	for i, e := range endings {
		endings[i].Note = strings.TrimSpace(e.Outcome + "\n" + e.Note)
		drawRule(f, titles[i], c.view.Title[i], titles[i].W-2)
	}

	below := c.drawEndingNotes(f, sides, endings)[0]
	rule := canvas.Rect{X: r.X, Y: below.Y, W: r.W, H: 1}
	drawRule(f, rule, "the history of "+c.view.Title[whole], rule.W-2)

	picture := canvas.Rect{X: r.X, Y: below.Y + 1, W: r.W, H: below.H - 1}
	f.Run.DrawHistory(f.Canvas.In(picture), c.historyView(f, whole), "")
	if whole == 1 {
		c.secondPicture = picture // for mouse clicks
	}
}

// drawEndingNotes draws the note of each ending at the top of its side, and returns the areas below them. The pictures
// stay level with each other, and keep two thirds of the rows.
func (c *SideBySide) drawEndingNotes(f *runview.Frame, sides [2]canvas.Rect, endings [2]Ending) [2]canvas.Rect {
	rows := 0
	for i, side := range sides {
		area := f.Padded(side)
		w, h := area.Size()
		lines := fitNote(endings[i].Note, w, h/3)
		lines = append(lines, fitReasons(endings[i].Reasons, w, h/3-len(lines))...)
		for y, line := range lines {
			area.TextMax(0, y, w, line, canvas.Plain.Bold())
		}
		rows = max(rows, len(lines))
	}

	const roomyRows = 20 // a picture with that many can spare a blank row
	if rows > 0 && sides[0].H-rows > roomyRows {
		rows++
	}
	for i := range sides {
		sides[i].Y += rows
		sides[i].H -= rows
	}
	return sides
}

// fitNote wraps as many sentences of a note as fit into w by h cells. An ellipsis marks a note that is cut.
func fitNote(note string, w, h int) []string {
	if note == "" || h < 1 {
		return nil
	}
	if lines := textwidth.Wrap(note, w); len(lines) <= h {
		return lines
	}

	const ellipsis = " …"
	fits := func(kept string) bool { return len(textwidth.Wrap(kept+ellipsis, w)) <= h }
	lines := textwidth.Wrap(prose.FitSentences(note, fits)+ellipsis, w)
	if len(lines) > h { // the first sentence alone is too long, so drawing will cut the last line
		lines[h-1] += " " + lines[h] + ellipsis
		lines = lines[:h]
	}
	return lines
}

// fitReasons wraps as many whole sentences as fit into w by h cells, which may be none.
func fitReasons(reasons string, w, h int) []string {
	fits := func(kept string) bool { return len(textwidth.Wrap(kept, w)) <= h }
	if kept := prose.FitSentences(reasons, fits); kept != "" && fits(kept) {
		return textwidth.Wrap(kept, w)
	}
	return nil
}
