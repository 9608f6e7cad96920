package pane

import (
	"bytes"
	"math"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
)

// Travel is the animation of a step. In its first phase the picture shows the previous state while
// the message moves to its receiver. In the second it shows the new state while the sent messages
// leave. The caller sets To and Arrived; panes add the screen positions of what moves.
type Travel struct {
	To       *timeline.Point // the point that the step leads to
	Arrived  bool            // the second phase: the picture shows To
	Arrows   []ArrowPath
	Messages []MessagePath
	Walls    []Wall
	Flashes  []Flash
}

// ResetPositions prepares the animation for the next frame. It empties the lists of screen positions, which the panes fill as
// they draw, and keeps their memory.
func (t *Travel) ResetPositions() {
	t.Arrows = t.Arrows[:0]
	t.Messages = t.Messages[:0]
	t.Walls = t.Walls[:0]
	t.Flashes = t.Flashes[:0]
}

// Spot is the position of a cell on the screen.
type Spot struct{ X, Y int }

// ArrowPath is a message's path along its arrow in the sequence diagram: on row Y, from one column to
// another.
type ArrowPath struct{ Y, From, To int }

// MessagePath is a message's path in the state grid, along which its label moves.
type MessagePath struct {
	Text      string
	Corners   [3]Spot
	Label     canvas.Rect // where the label rests; blank while it moves
	Lands     bool        // the path ends in a column of the grid
	Refusal   string      // the comparison that rejects it, such as "1.P1 < 1.P2"
	RefusalAt Spot        // where Refusal is written
	Refused   bool        // it changes nothing at the receiver
	Lost      bool        // it is dropped
}

// Wall is a bound that the step has moved across Rect, shading the area that it passes.
type Wall struct {
	canvas.Rect
	Glyph  string
	Ground string // the glyph of the shaded area
}

// Flash is a host that flashes because of a fault or a repair.
type Flash struct {
	canvas.Rect
	Style canvas.Style
}

// At returns the position after the given fraction of the path.
func (p *MessagePath) At(part float64) Spot {
	long, at := 0.0, p.Corners[0]
	for k := 1; k < len(p.Corners); k++ {
		long += cellDistance(p.Corners[k-1], p.Corners[k])
	}
	left := part * long
	for k := 1; k < len(p.Corners); k++ {
		from, to := p.Corners[k-1], p.Corners[k]
		d := cellDistance(from, to)
		if left >= d {
			left, at = left-d, to
			continue
		}
		share := left / d
		return Spot{from.X + round(share*float64(to.X-from.X)), from.Y + round(share*float64(to.Y-from.Y))}
	}
	return at
}

func round(x float64) int {
	return int(math.Round(x))
}

// cellDistance returns the Manhattan distance of two cells, which are twice as high as wide.
func cellDistance(a, b Spot) float64 { return float64(max(a.X-b.X, b.X-a.X) + 2*max(a.Y-b.Y, b.Y-a.Y)) }

// isAnimating reports whether c is about the message that is moving to its receiver.
func (v *View) isAnimating(c engine.Choice) bool {
	if v.Travel == nil || v.Travel.Arrived {
		return false
	}
	going := v.Travel.To.Choice
	going.Verb = c.Verb
	return going == c
}

// isAnimationTarget reports whether p is the point that the moving message has yet to produce.
func (v *View) isAnimationTarget(p *timeline.Point) bool {
	return v.Travel != nil && !v.Travel.Arrived && v.Travel.To == p
}

// recordWay records the screen position of the moving message's arrow.
func (v *View) recordWay(c *canvas.Canvas, y, from, to int) {
	if _, h := c.Size(); y >= 0 && y < h {
		x0, y0 := c.Origin()
		v.Travel.Arrows = append(v.Travel.Arrows, ArrowPath{y0 + y, x0 + from, x0 + to})
	}
}

// screenSpot converts canvas coordinates to screen coordinates.
func screenSpot(c *canvas.Canvas, x, y int) Spot {
	x0, y0 := c.Origin()
	return Spot{x0 + x, y0 + y}
}

// faultStyle reports whether the step is a crash, restart, cut or heal, and returns the style to
// flash it in.
func (t *Travel) faultStyle() (canvas.Style, bool) {
	switch t.To.Choice.Verb {
	case engine.RestartHost, engine.HealLink:
		return canvas.Good.Bold(), true
	case engine.CrashHost, engine.CutLink:
		return canvas.Danger.Bold(), true
	}
	return canvas.Plain, false
}

// recordPaths records what moves in the state grid: the delivered message or, in the second phase,
// the sent messages, moved bounds and hit hosts.
func (t *Travel) recordPaths(c *canvas.Canvas, p *diagram.Plan) {
	for i := range p.Placed {
		x := &p.Placed[i]
		switch {
		case x.Kind != diagram.InboxMessage || x.InboxEntry.Message == nil:
		case t.Arrived && x.InboxEntry.New:
			t.recordSend(c, p, x)
		case !t.Arrived && x.InboxEntry.Next:
			t.recordDelivery(c, p, x)
		}
	}
	if !t.Arrived {
		return
	}
	for i := range p.Placed {
		if x := &p.Placed[i]; x.Kind == diagram.WallEdge && x.New && x.Wall.Was >= 0 && x.Wall.Was < x.Wall.At {
			from := p.Column(x.Wall.Was)
			at := screenSpot(c, from, x.Y)
			t.Walls = append(t.Walls, Wall{canvas.Rect{X: at.X, Y: at.Y, W: x.X - from + 1, H: x.H}, "█", "░"})
		}
	}
	t.recordHits(c, p.Scene)
}

// recordDelivery records a message's path to the cell or column that it is about, or else to the
// host. If a bound rejects it, the comparison is recorded too.
func (t *Travel) recordDelivery(c *canvas.Canvas, p *diagram.Plan, x *diagram.Placed) {
	at, m := screenSpot(c, x.X, x.Y), x.InboxEntry.Message
	w := MessagePath{
		Text:    x.InboxEntry.Short,
		Corners: [3]Spot{at, at, at},
		Label:   canvas.Rect{X: at.X, Y: at.Y, W: x.W, H: 1},
		Lost:    t.To.Choice.Verb == engine.DropMsg,
	}
	if w.Lost {
		t.Messages = append(t.Messages, w)
		return
	}
	end, col := at, p.Scene.FindColumn(m)
	for i := range p.Placed {
		switch o := &p.Placed[i]; {
		case o.Row != x.Row:
		case o.Kind == diagram.Lane && col >= 0:
			end, w.Lands = screenSpot(c, p.Column(col), o.Y+o.H/2), true
		case o.Kind == diagram.Lane:
			end = screenSpot(c, o.X+1, o.Y+o.H/2)
		case o.Kind == diagram.Value && o.Held.InFlight && o.Held.Message == m:
			end, w.Text = screenSpot(c, o.X, o.Y+o.H/2), "["+o.Text+"]"
		}
	}
	before, after := t.To.Parent.World.Node(m.To), t.To.World.Node(m.To)
	w.Refused = w.Lands && bytes.Equal(before.AppendTo(nil), after.AppendTo(nil))
	for i := range p.Placed {
		if o := &p.Placed[i]; w.Refused && o.Row == x.Row && o.Kind == diagram.WallEdge && o.Wall.At > col && o.Wall.At < len(p.Scene.Cols) {
			w.Refusal = p.Scene.Cols[col].Key + " < " + p.Scene.Cols[o.Wall.At].Key
			w.RefusalAt = screenSpot(c, o.X+o.W+1, o.Y+o.H/2)
		}
	}
	w.Corners[1], w.Corners[2] = Spot{end.X, at.Y}, end
	t.Messages = append(t.Messages, w)
}

// recordSend records a message's path from its sender to the receiver's inbox.
func (t *Travel) recordSend(c *canvas.Canvas, p *diagram.Plan, x *diagram.Placed) {
	at := screenSpot(c, x.X, x.Y)
	for i := range p.Placed {
		if o := &p.Placed[i]; o.Kind == diagram.Name && slices.Contains(p.Scene.Rows[o.Row].Nodes, x.InboxEntry.Message.From) {
			from := screenSpot(c, o.X, o.Y)
			t.Messages = append(t.Messages, MessagePath{
				Text:    x.InboxEntry.Short,
				Corners: [3]Spot{from, {at.X, from.Y}, at},
				Label:   canvas.Rect{X: at.X, Y: at.Y, W: x.W, H: 1},
			})
			return
		}
	}
}

// recordHits records the hosts affected by a crash, restart, cut or heal.
func (t *Travel) recordHits(c *canvas.Canvas, s *diagram.Scene) {
	st, hit := t.faultStyle()
	if !hit {
		return
	}
	for i := range s.Rows {
		for _, id := range s.Rows[i].Nodes {
			if id == t.To.Choice.From || id == t.To.Choice.To {
				t.Flashes = append(t.Flashes, Flash{c.Bounds(NodeTarget(s.Rows[i].Nodes[0])), st})
			}
		}
	}
}
