// Package exhibit describes what the screen shows of a run, without its controls and for any size. The
// figure, the copied picture and a follower's phone all draw this one description, so none of them chooses
// a view or a text of its own.
package exhibit

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/text/textwidth"
)

// Exhibit is a view of a run, or of two that are compared, with its text.
type Exhibit struct {
	Title    string // of the run
	Notice   string // says that the run has left its script; else ""
	Headline string
	Text     []string // the paragraphs after the headline
	Question string   // the one that is open, or ""
	Panels   []Panel  // one for each run

	NoteParagraphs int  // how many of the first paragraphs, counting the headline, are an author's note
	IsConclusion   bool // the text is about the whole run, and not about its last step
}

// Panel is the picture of one run. A painter uses Draw unless it knows one of the forms below that.
type Panel struct {
	Title, Text string // in a comparison: the run's name, and its answer
	At          *timeline.Point

	Draw       func(c *canvas.Canvas)
	MinColumns int // Draw would cut a narrower picture off

	History    *history.Picture
	Network    *network.Network
	View       *network.View // of Network
	IsGrid     bool          // the state grid
	IsSequence bool          // the sequence diagram of the steps up to At
}

// OfHistory returns the panel of a history.
func OfHistory(p *history.Picture) Panel {
	return Panel{At: p.At, History: p, Draw: func(c *canvas.Canvas) {
		w, h := c.Size()
		cells.Draw(c, p.Place(cells.Ruler, w, h), nil)
	}}
}

// OfNetwork returns a still picture of a network at a point, without animation or selection.
func OfNetwork(at *timeline.Point, net *network.Network, v network.View) Panel {
	freezeView(&v)
	return Panel{At: at, Network: net, View: &v, Draw: func(c *canvas.Canvas) {
		w, h := c.Size()
		_, idealHeight := net.Heights(w)
		terminal.Draw(c, terminal.Layout(c, net, v, w, min(h, idealHeight)))
	}}
}

// freezeView removes from v the parts that do not belong in a still picture: the animation, the selection and a
// running clock.
func freezeView(v *network.View) {
	v.Remaining = 0 // skip to the end of the step's animation

	// The selected next step stays highlighted only if a question refers to it.
	if v.Asked == "" {
		v.Next = engine.Choice{}
	}

	if v.Running { // a paused clock stays, so that the picture matches the screen
		v.Running = false
		v.Time = nil
	}
}

// SetText sets the headline and the paragraphs after it. Empty ones do not count.
func (e *Exhibit) SetText(paragraphs ...string) {
	e.Headline = ""
	e.Text = nil
	e.NoteParagraphs = 0
	for _, text := range paragraphs {
		if e.Headline == "" {
			e.Headline = text
		} else if text != "" {
			e.Text = append(e.Text, text)
		}
	}
}

// StepThenNote returns all paragraphs in the projector's order. A figure leads with the author's note instead.
func (e *Exhibit) StepThenNote() []string {
	all := append([]string{e.Headline}, e.Text...)
	return slices.Concat(all[e.NoteParagraphs:], all[:e.NoteParagraphs])
}

// Key returns a text that identifies what the exhibit shows. Two exhibits of one step have different keys if the
// user has chosen another view in between.
func (e *Exhibit) Key() string {
	key := fmt.Sprint(e.Notice, e.Headline, e.Text, e.Question)
	for i := range e.Panels {
		p := &e.Panels[i]
		key += fmt.Sprintf("%s %s %p", p.Title, p.Text, p.At)

		switch {
		case p.History != nil:
			key += p.History.Title() + string(p.History.Viewer)
		case p.Network != nil && p.View.LocalView == nil:
			// The view of the whole network is identified by the step, which is in the key already.
		default:
			// A custom panel, or one node's local view of the network, is identified by what it draws.
			key += p.drawCells(Columns).String()
		}
	}
	return key
}

// Columns and Rows are the size of a panel in cells, where nothing else decides it.
const Columns, Rows = 100, 30

func (p *Panel) drawCells(columns int) *canvas.Canvas {
	c := canvas.New(columns, Rows, canvas.Light(), false)
	p.Draw(c)
	return c
}

// Draw draws the text, and below it the panels side by side, each panelRows high.
func (e *Exhibit) Draw(c *canvas.Canvas, panelRows int) {
	top := drawParagraphs(c, 0, canvas.Select, e.Notice)
	top = drawParagraphs(c, top, canvas.Plain.Bold(), e.Headline)
	top = drawParagraphs(c, top, canvas.Plain, e.Text...)
	top = drawParagraphs(c, top, canvas.Plain.Bold(), e.Question) + 1

	w, h := c.Size()
	w /= len(e.Panels)
	captionEnd := top
	for i, p := range e.Panels {
		side := c.In(canvas.Rect{X: i * w, W: w, H: h})
		y := drawParagraphs(side, top, canvas.Plain.Bold(), p.Title)
		captionEnd = max(captionEnd, drawParagraphs(side, y, canvas.Plain, p.Text))
	}

	for i, p := range e.Panels {
		p.Draw(c.In(canvas.Rect{X: i * w, Y: captionEnd, W: w, H: panelRows}))
	}
}

// drawParagraphs draws wrapped texts from row y on, and returns the row after them.
func drawParagraphs(c *canvas.Canvas, y int, style canvas.Style, texts ...string) int {
	w, _ := c.Size()
	for _, text := range texts {
		if text == "" {
			continue
		}
		for _, line := range textwidth.Wrap(text, w-2) {
			c.Text(1, y, line, style)
			y++
		}
	}
	return y
}
