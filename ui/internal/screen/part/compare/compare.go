// Package compare shows a second run beside the one on the run screen and steps both together. It
// is a runview.ComparisonMode: the first run leads, and keeps all keys that the comparison does not take.
package compare

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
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
	// Forward, Advance, Back and Retreat step the first run as the arrow keys and a clicker do.
	Forward() tea.Cmd
	Advance() tea.Cmd
	Back() tea.Cmd
	Retreat() tea.Cmd
}

// SideBySide is two runs side by side.
type SideBySide struct {
	host   Host
	second *session.SecondRun
	view   pane.ComparisonView
	viewAt *timeline.Point // the first run's point that view was computed for

	adapted  *timeline.Timeline                // the second run's, if FinishRequests has given it steps; else nil
	mirrored map[*timeline.Point]timeline.Beat // the results of mirrorOnAdapted

	secondNetwork *network.Network
	secondPicture canvas.Rect // in the last frame

	inFog   bool            // both sides show one node's local view
	validAt *timeline.Point // if set, the comparison applies only to this point of the first run
	pause   pause

	dismissed map[*script.Entry]bool // the questions that the user has moved on from
	pinned    *runview.Pairing       // what a presenter shows; nil if the user can step the two runs
	pinnedAt  *timeline.Point
	endings   *endingPair // nil unless the runs are the two endings of a lecture
}

var _ runview.KeyedComparisonMode = (*SideBySide)(nil)

// New returns a comparison of the host's run with a second one.
func New(host Host, second *session.SecondRun) *SideBySide {
	c := &SideBySide{host: host, second: second, dismissed: map[*script.Entry]bool{}, mirrored: map[*timeline.Point]timeline.Beat{}}
	c.view.Title = [2]string{host.Run().View.Title, second.Title}
	return c
}

// NewIndistinguishable returns a comparison, in fog, of the current state with one that a node
// cannot tell from it. The description says how the two differ.
func NewIndistinguishable(host Host, second *session.SecondRun, node engine.NodeID, description string) *SideBySide {
	c := New(host, second)
	c.inFog, c.validAt = true, host.Run().Timeline.Cursor()
	c.view.Title[0], c.view.Node, c.view.TwinResult = "this state", node, description
	return c
}

// NewPinned returns a presenter's comparison, which applies only to the current point.
func NewPinned(host Host, p *runview.Pairing) *SideBySide {
	c := New(host, p.Second)
	c.pinned, c.pinnedAt = p, host.Run().Timeline.Cursor()
	return c
}

// IsPinned reports whether the comparison is a presenter's.
func (c *SideBySide) IsPinned() bool { return c.pinned != nil }

// Pairing returns what the comparison shows.
func (c *SideBySide) Pairing() *runview.Pairing {
	c.updateView()
	v := &c.view
	p := &runview.Pairing{Second: c.second, Right: v.View[1].Point, Moment: v.Moment, Moments: v.Moments, Question: v.Question}
	if p.Question == nil {
		p.Contrast = v.Contrast
	}
	return p
}

// InFog reports whether both sides show only what one node can know.
func (c *SideBySide) InFog() bool { return c.inFog }

// IsInSecondPicture reports whether a cell was in the second run's picture in the last frame.
func (c *SideBySide) IsInSecondPicture(x, y int) bool { return c.secondPicture.Contains(x, y) }

// IsStale reports whether the first run has left the only point that the comparison applies to.
func (c *SideBySide) IsStale() bool {
	at := cmp.Or(c.validAt, c.pinnedAt)
	return at != nil && at != c.host.Run().Timeline.Cursor()
}

// Keys returns the keys that act differently in a comparison.
func (c *SideBySide) Keys() (own, clicker keymap.Table) {
	key := func(m move, stepFirst keymap.Handler) keymap.Handler {
		return func() tea.Cmd { return c.stepBoth(m, stepFirst) }
	}
	forward, back := nextMoment, previousMoment
	if c.adapted != nil { // the scenario is read step by step, as beside its mirror
		forward, back = nextStep, previousStep
	}

	own = keymap.Table{
		keymap.New(keymap.Run, "forward", "right l", "Step both runs forward", key(forward, c.host.Forward)).InFooter(5).ChangesRun(),
		keymap.New(keymap.Run, "back", "left h", "Step both runs back", key(back, c.host.Back)).InFooter(4),
		keymap.New(keymap.Run, "inside", "+ =", "A single step in both runs", key(nextStep, c.host.Forward)).ChangesRun(),
		keymap.New(keymap.View, "beside", "B", "Close the second run", c.host.CloseMode),
		keymap.New(keymap.View, "fog", "f", "Enter or leave the local view", c.toggleFog),
	}
	clicker = keymap.Table{
		keymap.New(keymap.Run, "on", "pgdown", "Clicker: forward, then the next scenario", key(nextClick, c.host.Advance)).ChangesRun(),
		keymap.New(keymap.Run, "back", "pgup", "Clicker: a step back", key(previousStep, c.host.Retreat)).Fixed(),
	}
	return own, clicker
}

// toggleFog toggles the fog over two indistinguishable states. Any other comparison gives way to
// the ordinary fog.
func (c *SideBySide) toggleFog() tea.Cmd {
	if c.validAt == nil {
		return c.host.ToggleFog()
	}
	c.inFog = !c.inFog
	return nil
}
