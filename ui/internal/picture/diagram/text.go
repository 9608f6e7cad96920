package diagram

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/internal/prose"
)

// textBlock is the status text and inbox of a row, positioned relative to its own top left corner.
type textBlock struct {
	items []Placed
	lines int
}

func (b *textBlock) width() (w int) {
	for i := range b.items {
		w = max(w, b.items[i].X+b.items[i].W)
	}
	return w
}

// measureRow wraps the text of row i and returns the row's height.
func (l *layout) measureRow(i int) int {
	x := &l.s.Rows[i]
	if !x.InGrid {
		l.texts[i] = l.wrapText(i, l.w-l.r.Margin-l.gridX)
		return max(1, l.texts[i].lines) * l.r.Line
	}
	l.texts[i] = l.wrapText(i, l.w-l.r.Margin-l.inboxX)
	lane, lines := l.hostHeight(), l.texts[i].lines*l.r.Line
	tall := max(lane, lines)
	if l.inboxBelow {
		tall = lane + lines
	}
	if l.r.Frame == 0 {
		return tall + l.r.RowPadding
	}
	if l.size.padded && !l.size.framed {
		tall = max(tall, lane+l.r.RowPadding)
	}
	return tall
}

// placeText places the text block of row i at x, y.
func (l *layout) placeText(i, x, y int) {
	for _, t := range l.texts[i].items {
		t.X, t.Y = t.X+x, t.Y+y
		l.add(t)
	}
}

// textWriter fills a textBlock line by line.
type textWriter struct {
	textBlock
	p       *layout
	x, w, y int
	row     int
}

// wrapText wraps the status text and the inbox of row i into lines of width w. Messages that do not
// fit are counted, and no word is truncated.
func (l *layout) wrapText(i, w int) textBlock {
	x := &l.s.Rows[i]
	tw := &textWriter{p: l, w: w, row: i}
	if text := x.statusText(l.r.MarksNew); text != "" {
		for k, l := range Wrap(l.r.ProseWidth, text, w) {
			if k > 0 {
				tw.newLine()
			}
			tw.write(Placed{Kind: StatusText, Text: l, New: x.hasNewPhrase()})
		}
	}
	for k := range x.Inbox {
		if !tw.writeMail(&x.Inbox[k], l.size.lines) {
			tw.writeOverflow(len(x.Inbox) - k)
			break
		}
	}
	if len(tw.items) > 0 {
		tw.lines = tw.y/l.r.Line + 1
	}
	return tw.textBlock
}

// statusText joins the phrases of a row. With stars, new phrases end in "*".
func (r *Row) statusText(stars bool) string {
	var parts []string
	if !r.Up {
		parts = append(parts, "▼ stopped")
	}
	for _, w := range r.Words {
		text := w.Text
		if w.New && stars {
			text += "*"
		}
		parts = append(parts, text)
	}
	if len(parts) == 0 && len(r.Inbox) == 0 && !r.InGrid {
		return "–"
	}
	return strings.Join(parts, ", ")
}

func (r *Row) hasNewPhrase() bool {
	for _, w := range r.Words {
		if w.New {
			return true
		}
	}
	return false
}

func (tw *textWriter) newLine() { tw.x, tw.y = 0, tw.y+tw.p.r.Line }

func (tw *textWriter) write(t Placed) {
	t.X, t.Y, t.W, t.H = tw.x, tw.y, tw.p.r.ProseWidth(t.Text), tw.p.r.Line
	t.Row, t.Col, t.Node = tw.row, -1, tw.p.s.Rows[tw.row].Nodes[0]
	tw.items = append(tw.items, t)
	tw.x += t.W + tw.p.r.Gap
}

// writeMail writes m on the current or the next line. It returns false if that would exceed
// maxLines.
func (tw *textWriter) writeMail(m *InboxEntry, maxLines int) bool {
	text := m.decorate(m.Text)
	brief := tw.p.size.inline && !m.Next && !tw.p.s.Rows[tw.row].InGrid // so that more rows fit on a line
	if brief || tw.p.r.ProseWidth(text) > tw.w {
		text = m.decorate(m.Short)
	}
	if tw.x > 0 && tw.x+tw.p.r.ProseWidth(text) > tw.w {
		// Otherwise the count would need a new line anyway.
		counts := tw.items[len(tw.items)-1].Kind == InboxMessage || tw.x-tw.p.r.Gap+tw.p.r.ProseWidth(" +9") <= tw.w
		if tw.y/tw.p.r.Line+1 >= maxLines && counts {
			return false
		}
		tw.newLine()
	}
	tw.write(Placed{Kind: InboxMessage, Text: text, InboxEntry: m, New: m.New})
	return true
}

// decorate returns text with the entry's symbol and, for duplicates, their number.
func (m *InboxEntry) decorate(text string) string {
	if m.Duplicates > 0 {
		text += " ×" + strconv.Itoa(1+m.Duplicates)
	}
	if m.IsBlocked {
		return "‖ " + text
	}
	return "◂ " + text
}

// writeOverflow writes "+n" for n messages that do not fit.
func (tw *textWriter) writeOverflow(n int) {
	tw.p.Hidden += n
	text := "+" + strconv.Itoa(n)
	tw.x -= tw.p.r.Gap - tw.p.r.ProseWidth(" ")
	// Shorten the last message to make space.
	if last := &tw.items[len(tw.items)-1]; tw.x+tw.p.r.ProseWidth(text) > tw.w && last.Kind == InboxMessage {
		last.Text = last.InboxEntry.decorate(last.InboxEntry.Short)
		last.W = tw.p.r.ProseWidth(last.Text)
		tw.x = last.X + last.W + tw.p.r.ProseWidth(" ")
	}
	if tw.x+tw.p.r.ProseWidth(text) > tw.w {
		tw.newLine()
	}
	tw.write(Placed{Kind: More, Text: text})
}

// Wrap breaks text into lines no wider than w, at spaces where possible.
func Wrap(width func(string) int, text string, w int) (lines []string) {
	var words []string
	for _, word := range prose.Words(text) {
		for width(word) > w && len(word) > 1 { // the word is longer than a line
			cut := fittingPrefixLen(width, word, w)
			words = append(words, word[:cut])
			word = word[cut:]
		}
		words = append(words, word)
	}
	return prose.Fill(words, func(line string) bool { return width(line) <= w })
}

// fittingPrefixLen returns the length in bytes of the longest prefix of word that fits in w, but at
// least one rune.
func fittingPrefixLen(width func(string) int, word string, w int) int {
	cut := 0
	for i := range word {
		if cut > 0 && width(word[:i]) > w {
			return cut
		}
		cut = i
	}
	_, first := utf8.DecodeRuneInString(word)
	return max(cut, first)
}
