package runview

import (
	"synod/engine"
	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/network"
	"synod/ui/internal/network/terminal"
	"synod/ui/pane"
	"synod/ui/scene"
	"synod/ui/show"
)

// maxMeasuredEntries is how much of a script is played in advance to measure its cards.
const maxMeasuredEntries = 400

// Network returns the measurements of the run's network view.
func (r *Run) Network() *network.Network {
	if r.network == nil {
		states, taken := r.playScript()
		r.network, r.taken = network.New(states...), taken
	}
	return r.network
}

// playScript returns the states on all branches of the script, up to its first step in simulated
// time. A recording of a running cluster thus looks as the cluster did. If that is the whole script,
// it also returns its choices.
func (r *Run) playScript() (states []*engine.World, taken map[engine.Choice]bool) {
	states = []*engine.World{r.Time.Start().World}
	taken = map[engine.Choice]bool{}
	player := script.NewPlayer(r.Script, states[0])
	for range maxMeasuredEntries {
		event, more := player.Next()
		if !more {
			return states, taken
		}
		if event.Point.Timing.Timed() {
			break
		}
		if w := event.Point.World; w != states[len(states)-1] {
			states = append(states, w)
			taken[event.Point.Choice] = true
		}
	}
	return states, nil
}

// isNeverTaken reports whether the script neither delivers nor drops a message.
func (r *Run) isNeverTaken(m *engine.Message) bool {
	return !r.taken[m.Choice(engine.DeliverMsg)] && !r.taken[m.Choice(engine.DropMsg)]
}

// NetworkView returns what the network shows of v, which is View or a local view of it.
func (r *Run) NetworkView(v *pane.View) *network.View {
	view := &network.View{
		View: scene.View{Covers: v.Held || v.Covered&pane.CoverObserver != 0, Asks: v.Question() != nil},
		At:   v.Point, Remaining: r.Gliding, Box: r.env.BoxLinks, ASCII: r.env.ASCII,
	}
	if v.World.System().Protocol().Outside && !v.Detour && !r.Timed() && v.Point != nil {
		r.Network()
		if r.taken[v.Point.Choice] { // shrinking leaves many messages in flight for ever
			view.Spare = r.isNeverTaken
		}
	}
	if v.Row() != nil && !r.Running {
		view.Next = r.previewed
	}
	if v.Covered&pane.CoverSentence != 0 && v.Before != nil {
		view.At, view.Next, view.Asked = v.Point.Parent, v.Point.Choice, show.Actor(v.World.System(), v.Point.Choice)
		view.Remaining = 0
		return view
	}
	if v.Fog != nil {
		view.Eyes = &scene.Eyes{Node: v.Fog.Node, Sight: v.Fog.Sight}
		return view
	}
	if r.Timed() {
		frame := r.Sim.Frame()
		for i := 0; !r.env.Motion && r.Running && i < len(frame.Messages); i++ {
			frame.Messages[i].Progress = 0.5
		}
		view.Time, view.Running = &frame, r.Running
	}
	return view
}

// DrawNetwork fills a canvas with the network.
func (r *Run) DrawNetwork(c *canvas.Canvas, v *network.View) {
	w, h := c.Size()
	terminal.Draw(c, r.Network().Layout(v, w, h))
}
