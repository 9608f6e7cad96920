// Package compare shows a second run beside the one on the run screen and steps both together. It
// is a runview.Mode: the first run leads, and keeps all keys that the comparison does not take.
package compare

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/keymap"
	"synod/ui/internal/runview"
	"synod/ui/pane"
	"synod/ui/run"
)

// Host is what a comparison needs from the run screen.
type Host interface {
	Run() *runview.Run
	IsPresenting() bool
	Notify(text string) tea.Cmd
	CloseMode() tea.Cmd
	ToggleFog() tea.Cmd
	// RevealAnswer shows the votes on the open question, or else its answer, and reports whether it could.
	RevealAnswer() bool
	// Forward, Advance and Back step the first run as the arrow keys and a clicker do.
	Forward() tea.Cmd
	Advance() tea.Cmd
	Back() tea.Cmd
}

// Comparison is two runs side by side.
type Comparison struct {
	host   Host
	second *run.Second
	view   pane.Beside
	viewAt *timeline.Point // the first run's point that view was computed for

	inFog    bool            // both sides show one node's local view
	validAt  *timeline.Point // if set, the comparison applies only to this point of the first run
	lag      int             // steps that the second run still needs to reach the shared moment
	laggedAt *timeline.Point // the first run's point at that moment

	stoppedAt *timeline.Point        // the first run's point at which the second waits for its questions
	dismissed map[*script.Entry]bool // the questions that the user has moved on from
	pinned    *runview.Pairing       // what a presenter shows; nil unless the screen follows a lecture
	pinnedAt  *timeline.Point
}

var _ runview.KeyedMode = (*Comparison)(nil)

// New returns a comparison of the host's run with a second one.
func New(host Host, second *run.Second) *Comparison {
	c := &Comparison{host: host, second: second, dismissed: map[*script.Entry]bool{}}
	c.view.Title = [2]string{host.Run().View.Title, second.Title}
	return c
}

// NewIndistinguishable returns a comparison, in fog, of the current state with one that a node
// cannot tell from it. The description says how the two differ.
func NewIndistinguishable(host Host, second *run.Second, node engine.NodeID, description string) *Comparison {
	c := New(host, second)
	c.inFog, c.validAt = true, host.Run().Time.Cursor()
	c.view.Title[0], c.view.Node, c.view.Says = "this state", node, description
	return c
}

// NewPinned returns a presenter's comparison, which applies only to the current point.
func NewPinned(host Host, p *runview.Pairing) *Comparison {
	c := New(host, p.Second)
	c.pinned, c.pinnedAt = p, host.Run().Time.Cursor()
	return c
}

// IsPinned reports whether the comparison is a presenter's.
func (c *Comparison) IsPinned() bool { return c.pinned != nil }

// Pairing returns what the comparison shows.
func (c *Comparison) Pairing() *runview.Pairing {
	c.updateView()
	v := &c.view
	p := &runview.Pairing{Second: c.second, Right: v.View[1].Point, Moment: v.Moment, Moments: v.Moments, Question: v.Question}
	if p.Question == nil {
		p.Contrast, p.Difference = v.Asks, v.First()
	}
	return p
}

// InFog reports whether both sides show only what one node can know.
func (c *Comparison) InFog() bool { return c.inFog }

// IsStale reports whether the first run has left the only point that the comparison applies to.
func (c *Comparison) IsStale() bool {
	at := cmp.Or(c.validAt, c.pinnedAt)
	return at != nil && at != c.host.Run().Time.Cursor()
}

// Keys returns the keys that act differently in a comparison.
func (c *Comparison) Keys() (own, clicker keymap.Table) {
	back := func() tea.Cmd { return c.stepBoth(-1, false, c.host.Back) }
	own = keymap.Table{
		keymap.New(keymap.Time, "forward", "right l", "→ l", "step both runs forward", c.forward).InFooter(5),
		keymap.New(keymap.Time, "back", "left h", "← h", "step both runs back", back).InFooter(4),
		keymap.New(keymap.Time, "inside", "+ =", "+", "a single step in both runs", c.singleStep),
		keymap.New(keymap.Look, "beside", "B", "B", "close the second run", c.host.CloseMode),
		keymap.New(keymap.Look, "fog", "f", "f", "enter or leave the local view", c.toggleFog),
	}
	clicker = keymap.Table{
		keymap.New(keymap.Time, "on", "pgdown", "pgdn", "clicker: forward, then the next scenario", func() tea.Cmd { return c.stepBoth(1, true, c.host.Advance) }),
		keymap.New(keymap.Time, "back", "pgup", "pgup", "clicker: a step back", back),
	}
	return own, clicker
}

func (c *Comparison) forward() tea.Cmd { return c.stepBoth(1, false, c.host.Forward) }

// stepBoth moves to the next question or shared moment, or to the previous moment, if there is one. At the end of the first
// run it moves the second alone. Otherwise it calls stepFirst, and the second run follows.
func (c *Comparison) stepBoth(by int, reveal bool, stepFirst keymap.Handler) tea.Cmd {
	if c.pinned != nil {
		return stepFirst()
	}
	if by < 0 && c.stoppedAt != nil {
		c.stoppedAt, c.viewAt = nil, nil
		c.host.Run().AskGuest(nil)
	}
	if by > 0 && c.lag == 0 && c.stepQuestions(reveal) || c.seekMoment(by) {
		return c.host.Notify("")
	}
	if r := c.host.Run(); !r.AtScript() && r.Time.Next() == nil {
		c.updateView()
		if c.stepSecondAlone(by) {
			return c.host.Notify("")
		}
	}
	return stepFirst()
}

// seekMoment moves both runs to the next or previous shared moment and reports whether there is one.
func (c *Comparison) seekMoment(by int) bool {
	if by > 0 && c.lag > 0 {
		c.lag, c.viewAt = 0, nil
		return true
	}
	here, moments := c.host.Run().Time.Cursor(), c.second.Moments
	_, moment := c.second.Place(here)
	switch {
	case moment < 0 || by > 0 && moment+1 >= len(moments):
		return false
	case by < 0 && here.Step > moments[moment].At[0]:
		by = 0 // back to the start of this moment
	case by < 0 && moment == 0:
		return false
	}
	if by > 0 {
		c.advanceTo(moments[moment+by].At[0])
	} else {
		c.seekFirst(moments[moment+by].At[0])
	}
	return true
}

// seekFirst moves the first run to a step, playing its script as far as necessary.
func (c *Comparison) seekFirst(step int) {
	r := c.host.Run()
	if step < len(r.Time.Line()) {
		r.Seek(step)
		return
	}
	for r.Time.Cursor().Step < step && r.Coming() != nil {
		if r.Time.Next() != nil {
			r.Forward()
		} else {
			r.Follow()
		}
	}
}

// stepSecondAlone moves within the part of the second run that is longer than the first, and
// reports whether it could.
func (c *Comparison) stepSecondAlone(by int) bool {
	point, steps := c.host.Run().View.Point, c.second.Run
	beat := *c.second.Pairs.At(point)
	from, beyond := slices.Index(steps, beat.Right), c.view.Over+by
	if steps == nil || c.viewAt != point || beyond < 0 || from+beyond >= len(steps) {
		return false
	}
	c.view.Over, beat.Right = beyond, steps[from+beyond]
	c.showBeat(&beat)
	return true
}

// singleStep moves both runs one step towards the next shared moment. If the first run arrives
// earlier, it waits there for the second.
func (c *Comparison) singleStep() tea.Cmd {
	r, moments := c.host.Run(), c.second.Moments
	_, moment := c.second.Place(r.Time.Cursor())
	switch {
	case moment < 0 || c.pinned != nil:
		return c.forward()
	case c.lag > 0:
		c.lag, c.viewAt = c.lag-1, nil
		return c.host.Notify("")
	}
	c.seekFirst(r.Time.Cursor().Step + 1)
	if to := r.Time.Cursor(); moment+1 < len(moments) && to.Step == moments[moment+1].At[0] {
		from, next := moments[moment].At, moments[moment+1].At
		c.lag, c.laggedAt = max(0, next[1]-from[1]-(next[0]-from[0])), to
	}
	return c.host.Notify("")
}

// toggleFog toggles the fog over two indistinguishable states. Any other comparison gives way to
// the ordinary fog.
func (c *Comparison) toggleFog() tea.Cmd {
	if c.validAt == nil {
		return c.host.ToggleFog()
	}
	c.inFog = !c.inFog
	return nil
}
