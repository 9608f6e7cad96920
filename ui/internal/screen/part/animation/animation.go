// Package animation animates a single step forward. The run has already taken the step. The first
// phase draws the state before it while the message travels to its receiver. The second draws the
// state after it while promise bounds move and the replies leave. That is for the state grid and the
// sequence diagram; the network draws both phases itself, and is only told how far they are.
package animation

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
)

const frameInterval = time.Second / 30

// Durations at one step per second. A whole animation is shorter than that step.
const (
	travelTime  = 250 * time.Millisecond // a message travels, however far
	compareTime = 200 * time.Millisecond // it rests beside the bound that it is compared with
	refuseTime  = 400 * time.Millisecond // the same if it is refused; also a lost message
	boundTime   = 200 * time.Millisecond // a promise bound moves
	replyTime   = 150 * time.Millisecond // replies leave
	glideTime   = 700 * time.Millisecond // both phases in the network
	flashTime   = 300 * time.Millisecond // the frame of a crashed machine flashes
)

// Speeds, in steps per second, above which messages or anything at all are no longer animated.
const (
	maxMessageSpeed = 2
	maxSpeed        = 4
)

// Host is what the animator needs from the shell.
type Host interface {
	Canvas() *canvas.Canvas
	// Redraw draws a whole frame, through Animator.Draw.
	Redraw()
	// RedrawIfStale is Redraw if something has changed since the last frame.
	RedrawIfStale()
	// Present makes the canvas, as it is now, the frame to display.
	Present()
	// Invalidate stops the animation, refreshes the run's view and marks the frame as stale.
	Invalidate()
}

// Animator runs at most one animation at a time.
type Animator struct {
	host       Host
	current    *animation // nil if nothing moves
	generation int        // counts phases, so that ticks of earlier ones are ignored
}

// animation is the state of one animated step. The panes fill in the geometry of Travel as they draw.
type animation struct {
	pane.Travel
	run       *runview.Run
	before    pane.View
	started   time.Time // the current phase
	timeScale float64   // durations are multiplied by this
	canvas    *canvas.Canvas
	glides    bool           // the network is animated, by redrawing it
	patches   []canvas.Patch // what is drawn over the frame
}

// TickMsg asks for the next frame of an animation.
type TickMsg struct {
	generation int
	Elapsed    time.Duration // since the phase began
}

// Snapshot is a run's view before an event. The zero Snapshot starts no animation.
type Snapshot struct {
	run  *runview.Run
	view pane.View
}

// TakeSnapshot returns the current view of a run.
func TakeSnapshot(r *runview.Run) Snapshot { return Snapshot{r, r.View} }

// New returns an idle animator.
func New(host Host) *Animator { return &Animator{host: host} }

// IsActive reports whether an animation is running.
func (a *Animator) IsActive() bool { return a.current != nil }

// Stop ends the animation without drawing.
func (a *Animator) Stop() {
	if a.current != nil {
		a.current.run.Gliding, a.current = 0, nil
	}
}

// Start animates the change since a snapshot, if r is the same run exactly one step further. A step
// in simulated time is not animated, because its messages have their own positions. Nor is a step whose
// glide in the network is already under way.
func (a *Animator) Start(before Snapshot, r *runview.Run, inNetwork bool) tea.Cmd {
	if before.run == nil || before.run != r || r.IsTimed() || (inNetwork && r.Gliding > 0) {
		return nil
	}
	to, speed := r.View.Point, r.View.Speed
	if to.Parent == nil || to.Parent != before.view.Point || speed > maxSpeed {
		return nil
	}
	an := &animation{To: to, run: r, before: before.view, timeScale: min(1.1, 1/speed), canvas: a.host.Canvas()}
	a.current, an.glides = an, inNetwork
	if inNetwork {
		return a.startPhase()
	}
	if verb := to.Choice.Verb; (verb == engine.DeliverMsg || verb == engine.DropMsg) && speed <= maxMessageSpeed {
		v := &an.before
		v.Node = r.View.Node // select the receiver already while the message travels
		for i := range v.Rows {
			if v.Rows[i].Choice == to.Choice {
				v.Selected, v.Preview = i, r.View.Step
			}
		}
		a.host.Redraw()
		if len(an.Arrows)+len(an.Messages) > 0 {
			return a.startPhase()
		}
	}
	return a.startArrival()
}

// Draw calls draw with the run's view set up for the current phase of an active animation. In the
// first phase, arrived is false and the view is that of the previous step.
func (a *Animator) Draw(draw func(arrived bool)) {
	an := a.current
	if an.glides {
		draw(true)
		return
	}
	an.ResetPositions()
	an.patches = an.patches[:0]
	view := an.run.View
	if !an.Arrived {
		an.run.View = an.before
	}
	an.run.View.Travel = &an.Travel
	draw(an.Arrived)
	an.run.View = view
}

// startArrival begins the second phase, or ends the animation if nothing moves in it.
func (a *Animator) startArrival() tea.Cmd {
	an := a.current
	a.host.Invalidate()
	an.Arrived, a.current = true, an
	a.host.Redraw()
	if an.run.View.Speed > maxMessageSpeed {
		an.Arrows, an.Messages = nil, nil
	}
	if len(an.Arrows)+len(an.Messages)+len(an.Walls)+len(an.Flashes) == 0 {
		a.current = nil
		return nil
	}
	return a.startPhase()
}

// startPhase starts the clock for what the last frame found to move.
func (a *Animator) startPhase() tea.Cmd {
	a.generation++
	a.current.started = time.Now()
	return a.showFrame(0)
}

// showFrame displays the phase at a time after its start, and schedules the next tick.
func (a *Animator) showFrame(elapsed time.Duration) tea.Cmd {
	if an := a.current; an.glides {
		an.run.Gliding = 1 - fractionOf(elapsed, glideTime)
		a.host.Redraw()
	} else {
		an.drawAt(elapsed)
		a.host.Present()
	}
	generation, started := a.generation, a.current.started
	return tea.Tick(frameInterval, func(now time.Time) tea.Msg { return TickMsg{generation, now.Sub(started)} })
}

// Advance shows the next frame, starts the second phase, or ends the animation.
func (a *Animator) Advance(tick TickMsg) tea.Cmd {
	an := a.current
	if an == nil || tick.generation != a.generation {
		return nil
	}
	switch elapsed := time.Duration(float64(tick.Elapsed) / an.timeScale); {
	case elapsed < an.phaseDuration():
		a.host.RedrawIfStale()
		return a.showFrame(elapsed)
	case an.glides:
		a.host.Invalidate()
		return nil
	case !an.Arrived:
		return a.startArrival()
	}
	an.removePatches()
	a.current = nil
	a.host.Present()
	return nil
}

// phaseDuration returns how long the current phase takes at one step per second.
func (an *animation) phaseDuration() time.Duration {
	if an.glides {
		return glideTime
	}
	if an.Arrived {
		return max(ifAny(boundTime, len(an.Walls))+ifAny(replyTime, len(an.Arrows)+len(an.Messages)), ifAny(flashTime, len(an.Flashes)))
	}
	longest := ifAny(travelTime, len(an.Arrows))
	for i := range an.Messages {
		longest = max(longest, deliveryDuration(&an.Messages[i]))
	}
	return longest
}

// ifAny returns d if n > 0, and else 0.
func ifAny(d time.Duration, n int) time.Duration { return d * time.Duration(min(1, n)) }

// deliveryDuration returns how long a message travels and then rests at its destination.
func deliveryDuration(p *pane.MessagePath) time.Duration {
	switch {
	case p.Lost:
		return refuseTime
	case p.Refused:
		return travelTime + refuseTime
	case p.Lands:
		return travelTime + compareTime
	}
	return travelTime
}
