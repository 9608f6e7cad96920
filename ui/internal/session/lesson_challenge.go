package session

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
)

const (
	noteGoalMet         = "✓ Done. %s"
	noteGoalUnreachable = "✗ It cannot be done: %s"
	noteDemoLeft        = "The run has left the scenario: %s"
	noteLetClusterRun   = "None for now: let the cluster run."
)

// challenge is the state of the playbook.Challenge that the user has taken on.
type challenge struct {
	*playbook.Challenge
	time        *timeline.Timeline
	expressions *expressions

	lesson     script.Lesson // its goal and hints, with the conditions bound at start
	start      *timeline.Point
	delays     engine.Menu
	showsMoves bool // it is guided, or the user has asked for the last hint
	hadClients bool // Sim.Clients before the start

	met, lost decision
}

// decision is the point at which a challenge got a verdict, with the reason.
type decision struct {
	at   *timeline.Point
	text string
}

// SetChallenge ends the current challenge, if any, and starts c at the cursor unless c is nil. The automatic
// clients are paused during a challenge. It fails if c does not fit the cluster.
func (l *Lesson) SetChallenge(c *playbook.Challenge) error {
	s := l.session
	defer s.refresh()
	l.endChallenge()
	if c == nil {
		return nil
	}

	started, err := newChallenge(c, s.Timeline, s.expressions)
	if err != nil {
		return err
	}

	l.challenge = started
	started.hadClients = s.Sim.Clients // for endChallenge to restore
	s.Sim.Clients = false
	return nil
}

// endChallenge ends the current challenge, if any, and hides the hints. If the automatic clients were on before the
// challenge, they resume.
func (l *Lesson) endChallenge() {
	if l.challenge != nil {
		l.session.Sim.Clients = l.challenge.hadClients
	}
	l.challenge = nil
	l.exercise.hints = 0
}

// newChallenge prepares c to start at the cursor. Its task and its conditions for winning, losing and showing
// hints are templates, in which each {expression} gets its current value. It fails if the goal or a rule for delaying
// steps does not compile.
func newChallenge(c *playbook.Challenge, time *timeline.Timeline, exprs *expressions) (*challenge, error) {
	start := time.Cursor()
	fillTemplate := func(template string) string { return exprs.expand(template, start) }

	// Lesson converts the challenge to an exercise. It fills in the conditions, but copies the task unchanged.
	lesson := c.Lesson(fillTemplate)
	lesson.Task = narrate.Clean(fillTemplate(lesson.Task))
	if _, err := exprs.compile(lesson.Goal); err != nil {
		return nil, err
	}

	// The steps to delay are written in the same notation as the steps that a fault model bans.
	delays, err := sim.CompileBans(c.Delay, time.Start().World.System())
	if err != nil {
		return nil, err
	}
	return &challenge{Challenge: c, time: time, expressions: exprs, lesson: lesson, start: start, delays: delays, showsMoves: c.Guided}, nil
}

// SuggestChallenge returns the task with which the cluster suggests a challenge at the cursor, or false if it
// does not. What a challenge claims is true only of the default settings, unless it names others.
func (l *Lesson) SuggestChallenge(c *playbook.Challenge) (task string, ok bool) {
	s := l.session
	at := s.Timeline.Cursor()
	if s.Sim.IsOpening() { // the clients are about to show something themselves
		return "", false
	}
	if c.Offer == "" || !s.IsTimed() || !isHealthy(at.World) || !s.expressions.holdsAt(c.Offer, at) {
		return "", false
	}

	sys := at.World.System()
	hasSuitableSettings := c.IsMeantFor(sys) || (c.Suits == "" && hasPlayDefaults(sys))
	if !hasSuitableSettings {
		return "", false
	}
	return l.nameNodes(s.expressions.interpolate(c.Task, at)), !s.expressions.holdsAt(s.expressions.expand(c.Goal, at), at)
}

func isHealthy(w *engine.World) bool {
	isDown := func(h engine.HostID) bool { return !w.HostUp(h) }
	return len(w.Cuts()) == 0 && !slices.ContainsFunc(w.System().Hosts(), isDown)
}

// hasPlayDefaults reports whether a system is configured as OpenFreePlay configures it without overrides.
func hasPlayDefaults(sys *engine.System) bool {
	p, config := sys.Protocol(), sys.Config()
	config.Settings = playbook.WithoutOpening(p.Name, config.Settings)
	defaults := config
	defaults.Settings, defaults.Network, defaults.Off = p.Play.Settings, p.Play.Network, nil
	return len(config.Start) == 0 && len(config.Mutations) == 0 && describeChanges(p, defaults, config) == ""
}

// isActive reports whether the path to the cursor passes through the start of c, which may be nil.
func (c *challenge) isActive() bool { return c != nil && c.hasPassed(c.start) }

// hasPassed reports whether p, which may be nil, is on the path to the cursor.
func (c *challenge) hasPassed(p *timeline.Point) bool {
	return p != nil && p.Step <= c.time.Cursor().Step && p.On(c.time.Line())
}

// isDecided reports whether the path to the cursor has a point at which c was won or lost.
func (c *challenge) isDecided() bool {
	wonAt, lostAt := c.met.at, c.lost.at
	return c.hasPassed(wonAt) || c.hasPassed(lostAt)
}

// slowdown is a playbook.Slowdown with its compiled bans.
type slowdown struct {
	of     *playbook.Slowdown
	delays engine.Menu
}

// updateDelays tells the scheduler which steps to postpone. An undecided challenge brings its own rules for that.
// Otherwise the slowdown in the scheduler's settings applies, if there is one.
func (l *Lesson) updateDelays() {
	s := l.session
	switch {
	case l.challenge.isActive() && !l.challenge.isDecided():
		s.Sim.Delays = &l.challenge.delays
	case s.Sim.Slow != nil:
		s.Sim.Delays = s.slowdown.compile(s.Sim.Slow, s.Timeline.Start().World.System())
	default:
		s.Sim.Delays = nil
	}
}

// compile returns the rules that match the steps which slow postpones, and caches the latest result.
// A slowdown that names nodes outside the cluster does not compile, and postpones nothing.
func (d *slowdown) compile(slow *playbook.Slowdown, sys *engine.System) *engine.Menu {
	isCached := d.of == slow
	if !isCached {
		delays, _ := sim.CompileBans(slow.Delay, sys)
		*d = slowdown{of: slow, delays: delays}
	}
	return &d.delays
}

// update judges the state at the cursor. c may be nil.
func (c *challenge) update() {
	if !c.isActive() || c.hasPassed(c.met.at) {
		return
	}

	at := c.time.Cursor()
	if c.expressions.holdsAt(c.lesson.Goal, at) {
		c.met = decision{at, fmt.Sprintf(noteGoalMet, c.expressions.interpolate(c.lesson.Recap, at))}
		return
	}
	if c.hasPassed(c.lost.at) {
		return
	}
	note := noteGoalUnreachable
	if c.Guided { // nothing was asked
		note = noteDemoLeft
	}
	for _, loss := range c.lesson.Lost {
		if c.expressions.holdsAt(loss.When, at) {
			c.lost = decision{at, fmt.Sprintf(note, c.expressions.interpolate(loss.Because, at))}
			return
		}
	}
}

// isJustDecided reports whether the step to the cursor has brought a verdict. c may be nil.
func (c *challenge) isJustDecided() bool {
	return c != nil && (c.met.at == c.time.Cursor() || c.lost.at == c.time.Cursor())
}

// Challenge returns the state of the challenge at the cursor.
func (l *Lesson) Challenge() playbook.Status {
	s := l.session
	if !l.challenge.isActive() {
		return playbook.Status{}
	}
	c := l.challenge
	status := playbook.Status{Challenge: c.Challenge, Text: c.lesson.Task}
	hint := l.currentGuide()
	switch {
	case c.hasPassed(c.met.at):
		status.Verdict, status.Text = playbook.Met, c.met.text
		status.IsJustMet = c.met.at == s.Timeline.Cursor()
	case c.hasPassed(c.lost.at):
		status.Verdict, status.Text = playbook.Unreachable, c.lost.text
	case c.showsMoves && hint >= 0:
		status.Text = s.expressions.interpolate(c.Hints[hint].Text(), s.Timeline.Cursor())
		status.Move, status.HasMove = c.hintedMove(hint)
	}
	status.Text = l.nameNodes(status.Text)
	return status
}

// hintedMove returns the move of one of the challenge's hints, or false if it has none that is
// possible at the cursor.
func (c *challenge) hintedMove(hint int) (engine.Choice, bool) {
	at := c.time.Cursor()
	move, err := engine.ParseChoice(c.expressions.expand(c.Hints[hint].Move, at))
	return move, err == nil && at.World.Legal(move) == nil
}

// revealMove returns the strongest form of a challenge's hint, which names the step to take, such as a crash.
// From now on, the challenge names each such step without being asked.
func (c *challenge) revealMove(hintIndex int) string {
	c.showsMoves = true

	move, isPossible := c.hintedMove(hintIndex)
	if !isPossible {
		return noteLetClusterRun
	}
	return narrate.Choice(c.time.Cursor().World.Protocol(), move) + "."
}

// nameNodes replaces the IDs of nodes in text by their display names.
func (l *Lesson) nameNodes(text string) string {
	return l.session.Timeline.Cursor().World.System().Protocol().Named(text)
}
