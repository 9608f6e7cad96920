package startscreen

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/screen/runview"
	"synod/ui/run"
)

const (
	// headStart is how far the cluster has run when it first appears, so that messages are in flight.
	headStart = 2500 * time.Millisecond
	// restAfter is how long the cluster runs after the last key, so that a forgotten window uses no CPU.
	restAfter = time.Minute
	// restartAfter is how long a cluster with nothing left to do is shown before it starts again.
	restartAfter = 3 * time.Second
)

// preview is the running cluster of the start screen. It is not recorded.
type preview struct {
	env                 *runview.Env
	protocol, overrides string
	seed                uint64
	run                 *runview.Run
	clock               runview.Clock
	awake, idle         time.Duration // since the last key, and since the cluster last had something to do
}

// load replaces the cluster, unless the new one is invalid.
func (p *preview) load(protocol, overrides string) error {
	session, err := run.Play(protocol, overrides, p.seed+1, p.env.Protocols)
	if err != nil {
		return err
	}
	session.Begin()
	session.Advance(headStart)
	p.protocol, p.overrides, p.seed, p.idle = protocol, overrides, p.seed+1, 0
	p.run = runview.New(session, protocol, p.env)
	p.run.Running = true
	p.run.Refresh()
	p.wake()
	return nil
}

func (p *preview) system() *engine.System { return p.run.View.World.System() }

// wake lets the cluster run for another restAfter.
func (p *preview) wake() { p.awake = 0 }

func (p *preview) scheduleFrame() tea.Cmd {
	if !p.env.Motion || p.awake >= restAfter {
		return nil
	}
	return p.clock.Schedule(runview.FrameInterval)
}

// update advances the cluster and reports whether msg was a tick of its clock.
func (p *preview) update(msg tea.Msg) bool {
	elapsed, ok := p.clock.Receive(msg)
	if !ok {
		return false
	}
	if _, on := p.run.Advance(elapsed); !on || p.run.Idle() {
		p.idle += elapsed
	}
	awake := p.awake + elapsed
	if p.idle >= restartAfter {
		_ = p.load(p.protocol, p.overrides) // it has loaded before
	}
	p.awake = awake
	p.run.Refresh()
	return true
}

func (p *preview) draw(c *canvas.Canvas) {
	v := p.run.NetworkView(&p.run.View)
	p.run.DrawNetwork(c, v)
}
