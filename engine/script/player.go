package script

import (
	"errors"
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/engine/variant"
)

// Event is the result of playing one entry.
type Event struct {
	Entry *Entry
	Point *timeline.Point // the position of the run afterwards
	// Err is an *Error if the entry failed: a choice is not enabled, an expectation does not hold,
	// or a fingerprint differs.
	Err error
	// Notice is a remark that is not a failure, for example that the run differs from the file from here on.
	Notice string
	// Skipped is true if the entry was left out: a choice that could not be taken, or an
	// expectation that no longer applies.
	Skipped bool
}

// Player plays a script on a timeline. It keeps its own position, so the user can leave the script,
// explore the timeline and resume.
type Player struct {
	script    *Script
	timeline  *timeline.Timeline
	at        *timeline.Point
	next      int // index of the next entry
	remaining int // choices before the next back entry or the end
	points    *Names
	marks     map[string]*timeline.Point
	shown     map[*timeline.Point]bool // points after the exercise's start that only the script has reached
	menu      engine.Menu
	diverged  bool // a notice has said that fingerprints are no longer compared
	corrected bool // a step has differed from the file because a rule was corrected
	failed    bool // an entry failed, so no more can be played

	queue      timeline.CallQueue
	delays     []engine.Choice       // the deliveries that have been delayed since the last move
	delayLines map[engine.Choice]int // the line that has last delayed each delivery
	// skipsDelayed is set by the first Delay entry. A file of an earlier release has none, and its lines with "all"
	// and "until" keep their steps.
	skipsDelayed bool
}

// NewPlayer returns a player that plays s on a new timeline from w. An "all" or "until" line is
// played as its individual steps.
func NewPlayer(s *Script, w *engine.World) *Player { return newPlayer(s.expandMultiSteps(w), w) }

func newPlayer(s *Script, w *engine.World) *Player {
	t := timeline.New(w)
	p := &Player{script: s, timeline: t, at: t.Start(), points: NewNames(t.Start()),
		marks: map[string]*timeline.Point{}, menu: s.Head.Config.Menu}
	p.delayLines = map[engine.Choice]int{}
	p.countRemaining()
	return p
}

// countRemaining updates remaining for the current position.
func (p *Player) countRemaining() {
	p.remaining = 0
	for i := p.next; i < len(p.script.Entries); i++ {
		switch p.script.Entries[i].Kind {
		case Choose:
			p.remaining++
		case Back:
			return
		}
	}
}

// Timeline returns the timeline that the player plays on.
func (p *Player) Timeline() *timeline.Timeline { return p.timeline }

// Script returns the script being played.
func (p *Player) Script() *Script { return p.script }

// Notice returns what a user should know about the whole script, or "": that it may not play as it was recorded.
func (p *Player) Notice() string {
	if encoding := p.script.Head.Encoding; encoding > variant.EncodingVersion {
		return fmt.Sprintf("the file's fingerprints use encoding %d and this program uses %d, so they are not compared",
			encoding, variant.EncodingVersion)
	}
	return p.script.Notice
}

// More parses lines and appends them to the script, for following a recording that is still being
// written.
func (p *Player) More(lines []byte) error {
	more := newParser(p.script.File)
	more.s.Head.Encoding = p.script.Head.Encoding
	if more.decodeLines(lines, func(s string) string { return s }) {
		more.cleanLines(0, len(more.lines), normalizeBodyLine)
		more.parseEntries(0)
	}

	// A delay at the end of the earlier lines belongs to the first new step.
	afterLastMove := len(p.script.Entries)
	for afterLastMove > 0 && !p.script.Entries[afterLastMove-1].Moves() {
		afterLastMove--
	}
	p.script.Entries = append(p.script.Entries, more.s.Entries...)
	attachDelays(p.script.Entries[afterLastMove:])

	if p.failed {
		p.next = len(p.script.Entries)
	}
	p.countRemaining()
	if err := more.errorList.sortedChain(p.script); err != nil {
		return err
	}
	return nil
}

// Find returns the point with an ID such as b7, as the script numbers them, or nil if the script
// has not reached it.
func (p *Player) Find(id string) *timeline.Point { return p.points.Find(id) }

// At returns the point that the script has reached.
func (p *Player) At() *timeline.Point { return p.at }

// Menu returns the header's menu plus the faults unlocked so far.
func (p *Player) Menu() engine.Menu { return p.menu }

// Left returns the number of choices before the script goes back or ends.
func (p *Player) Left() int { return p.remaining }

// Upcoming returns the next entry, or nil at the end.
func (p *Player) Upcoming() *Entry {
	if p.next < len(p.script.Entries) {
		return &p.script.Entries[p.next]
	}
	return nil
}

// Next plays one entry from the player's own position. It returns false at the end. Any failure
// other than an expectation's ends the script.
func (p *Player) Next() (Event, bool) {
	e := p.Upcoming()
	if e == nil {
		return Event{}, false
	}
	p.next++
	p.timeline.Jump(p.at)
	ev := Event{Entry: e}
	if e.Kind == Choose {
		p.remaining--
	}
	ev.Err = p.playEntry(e, &ev)
	if ev.Err != nil && p.script.LacksEncoding && !p.corrected && !p.script.Changed() {
		p.retryAsOutdated(e, &ev)
	}
	p.at = p.timeline.Cursor()
	ev.Point = p.at
	switch {
	case ev.Err != nil && e.Kind != Expect:
		p.next, p.remaining, p.failed = len(p.script.Entries), 0, true
	case e.Kind == Back:
		p.countRemaining()
	}
	return ev, true
}

func (p *Player) playEntry(e *Entry, ev *Event) error {
	switch e.Kind {
	case Choose:
		return p.playChoice(e, ev)
	case All, Until:
		return p.stepError(e, fmt.Sprintf("step %d: %s", p.at.Step+1, e.expandErr))
	case Expect:
		return p.excuseIfOutdated(p.checkExpectation(e), ev)
	case Mark:
		p.marks[e.Text] = p.at
		if e.Text == p.script.Head.Lesson.Begins {
			p.shown = descendantsOf(p.at)
		}
		return p.wrapError(e, p.timeline.Mark(e.Text))
	case Back:
		return p.excuseIfOutdated(p.playBack(e), ev)
	case Delay:
		return p.excuseIfOutdated(p.playDelay(e, ev), ev)
	case Queue:
		return p.playQueue(e)
	case WhatIf:
		return p.checkFutureSteps(e)
	case Unlock:
		applyUnlock(&p.menu, e, false)
	}
	return nil
}

func (p *Player) errorf(e *Entry, format string, args ...any) error {
	return &Error{File: p.script.File, Line: e.Line, Problem: fmt.Sprintf(format, args...)}
}

func (p *Player) wrapError(e *Entry, err error) error {
	if err == nil {
		return nil
	}
	return p.errorf(e, "%s", err)
}

// playChoice takes the step of an entry. An impossible step is an error, unless the player is lenient, as it is for
// an outdated recording. It then skips the step and puts a notice in ev.
func (p *Player) playChoice(e *Entry, ev *Event) error {
	before := p.at.World
	reached, err := p.takeChoice(e)
	switch {
	case err != nil && p.isLenient():
		p.diverged = true
		ev.Skipped = true
		ev.Notice = fmt.Sprintf("line %d: step %d is left out: %s", e.Line, p.at.Step+1, err)
		return nil
	case err != nil:
		advice := p.repeatedRepairAdvice(e) + p.divergenceAdvice(e)
		return p.stepError(e, fmt.Sprintf("step %d: %s%s", p.at.Step+1, err, advice))
	}

	p.points.Add(reached)
	p.queue.Step(before, reached.Choice, reached)
	p.delays = nil

	// In an exercise, p.shown has the points that the script has only demonstrated. This one is now the student's own.
	delete(p.shown, reached)
	return p.checkFingerprint(e, reached, ev)
}

// stepError returns the error for a step that ends the run, together with the errors of later steps
// that are invalid in every state.
func (p *Player) stepError(e *Entry, problem string) error {
	if p.script.overrides != "" {
		return p.overrideError(e, problem)
	}
	var errs errorList
	errs.add(p.errorf(e, "%s", problem))
	p.script.checkSteps(p.at.World.System(), p.next, &errs)
	if p.script.Head.Encoding == 0 {
		errs.suggestFixes(p.at.World.System(), 0, p.script.entryTextAt)
	}
	return errs.sortedChain(p.script)
}

// overrideError returns the error for a step that is impossible under the overrides that the script
// is played with.
func (p *Player) overrideError(e *Entry, problem string) error {
	problem, _, _ = strings.Cut(problem, "; expected ") // the step is not misspelled
	step, why, _ := strings.Cut(problem, ": ")
	return p.errorf(e, "%s: with %s this step is not possible: %s; --go-on skips it", step, p.script.overrides, why)
}

// takeChoice takes an entry's choice. In lenient mode it falls back to the same message with any
// text.
func (p *Player) takeChoice(e *Entry) (*timeline.Point, error) {
	if err := p.checkRelease(e); err != nil {
		return nil, err
	}
	if len(p.delays) > 0 { // these are resolved, and include those of a step that was skipped
		withDelays := *e
		withDelays.delays = p.delays
		e = &withDelays
	}

	timing := e.Timing(p.at)
	q, err := p.timeline.TakeTimed(e.Choice, timing)
	if err == nil || !p.isLenient() {
		return q, err
	}
	c := e.Choice
	c.Text = ""
	if q, second := p.timeline.TakeTimed(c, timing); second == nil {
		return q, nil
	}
	return nil, err
}

// checkFingerprint compares the state after a recorded choice with the fingerprint in the file.
func (p *Player) checkFingerprint(e *Entry, q *timeline.Point, ev *Event) error {
	encoding := p.script.Head.Encoding
	isComparable := e.Printed && encoding > 0 && encoding <= variant.EncodingVersion && !p.diverged
	if isComparable && q.World.Fingerprint() != e.Print {
		return p.reportDivergence(e, q, ev)
	}
	return nil
}

// reportDivergence handles the first step whose state differs from the file's. It is an error unless
// a corrected rule explains it or the user asked to go on.
func (p *Player) reportDivergence(e *Entry, q *timeline.Point, ev *Event) error {
	got := q.World.Fingerprint()
	switch rule := findCorrectedRule(q, p.script.Head.Encoding); {
	case rule != nil:
		p.corrected = true
		ev.Notice = fmt.Sprintf("line %d, %s", e.Line, describeCorrection(rule, q))
	case p.isOutdated():
		ev.Notice = fmt.Sprintf("line %d, step %d: a rule was corrected after this was recorded, so the run differs from here on",
			e.Line, q.Step)
	case p.script.GoOn:
		ev.Notice = fmt.Sprintf("line %d: step %d now leads to a different state: the file says #%016x, this run has #%016x",
			e.Line, q.Step, e.Print, got)
	default:
		return p.errorf(e, "step %d diverged: the file says #%016x, this run has #%016x%s", q.Step, e.Print, got, p.divergenceAdvice(e))
	}
	p.diverged = true
	return nil
}

// describeCorrection says that the step to q applies a rule that was corrected after the run was recorded.
func describeCorrection(rule *engine.Rule, q *timeline.Point) string {
	text := fmt.Sprintf("step %d: a rule was corrected after this was recorded (%s), so the run differs from here on", q.Step, rule.ID)
	if rule.Formerly != "" {
		text += "; formerly, " + rule.Formerly
	}
	return text
}

// retryAsOutdated plays a link's failed entry again, leniently, if an earlier step has applied a corrected rule. The
// link's age is unknown, so the notice names the most recent correction, at the first step that applies it.
func (p *Player) retryAsOutdated(e *Entry, ev *Event) {
	notice, newest := "", 0
	for _, q := range p.at.Line()[1:] {
		if rule := findCorrectedRule(q, newest); rule != nil {
			notice, newest = describeCorrection(rule, q), rule.Corrected
		}
	}
	if notice == "" {
		return
	}

	p.corrected, p.diverged = true, true
	ev.Err = p.playEntry(e, ev)
	ev.Notice = strings.TrimSuffix(notice+"; "+ev.Notice, "; ")
}

// findCorrectedRule returns a rule that the step to q applies and that was corrected after the given encoding, or nil.
func findCorrectedRule(q *timeline.Point, encoding int) *engine.Rule {
	if step := q.Explain(); step != nil {
		for _, why := range step.Whys {
			if rule := q.World.System().Protocol().Rule(why.Rule); rule != nil && rule.Corrected > encoding {
				return rule
			}
		}
	}
	return nil
}

// firstTrackedEncoding is the encoding after which every correction is declared in Rule.Corrected.
const firstTrackedEncoding = 3

// isOutdated reports whether the run may differ from the file because a rule was corrected: a step
// has shown it, or the file is too old to tell.
func (p *Player) isOutdated() bool {
	return p.corrected || (p.script.Head.Encoding > 0 && p.script.Head.Encoding < firstTrackedEncoding)
}

// isLenient reports whether play continues when the simulator diverges from the file.
func (p *Player) isLenient() bool { return p.script.GoOn || p.isOutdated() }

// excuseIfOutdated turns a failed expectation, jump or delay into a notice if an outdated recording has already
// diverged.
func (p *Player) excuseIfOutdated(err error, ev *Event) error {
	if err == nil || !p.diverged || !p.isOutdated() {
		return err
	}
	ev.Skipped = true
	ev.Notice = fmt.Sprintf("line %d was true when this was recorded: %s", ev.Entry.Line, ev.Entry.Text)
	if ev.Entry.Kind != Expect {
		ev.Notice = fmt.Sprintf("line %d is left out: it refers to a step that the run no longer has", ev.Entry.Line)
	}
	return nil
}

// divergenceAdvice returns the end of the message for a recorded step that diverges: the program
// that made it, if known, and how to continue.
func (p *Player) divergenceAdvice(e *Entry) string {
	switch {
	case isLaterBuild(p.script.Head.Made) && p.script.overrides == "":
		return "; a newer synod wrote this file, so upgrade synod, or play the rest anyway with --go-on"
	case !e.Printed || p.script.overrides != "":
		return ""
	case p.script.Head.Made == "":
		return "; --go-on plays the rest anyway"
	}
	return "; it was made by " + p.script.Head.Made + ", and --go-on plays the rest anyway"
}

func (p *Player) checkExpectation(e *Entry) error {
	x, err := p.script.compileOwn(e.Text, p.at.World.System())
	if err != nil {
		return p.script.exprErrorAtEntry(e, err)
	}
	ok, err := x.HoldsAt(p.at)
	if err != nil {
		return p.script.exprErrorAtEntry(e, err)
	}
	if ok {
		return nil
	}
	problem := "expected " + e.Text
	if values := x.Compared(p.at); len(values) > 0 {
		problem += "; " + strings.Join(values, ", ")
	}
	return p.errorf(e, "%s", problem)
}

func (p *Player) playBack(e *Entry) error {
	to, err := p.backTarget(e)
	if err != nil {
		return p.errorf(e, "%s", err)
	}
	if e.Hides != 0 && (to.Step >= p.at.Step || p.at.Up(p.at.Step-to.Step) != to) {
		return p.errorf(e, "there are no steps to %s; expected a point on the way to step %d", jumpWords[e.Hides], p.at.Step)
	}

	p.timeline.Jump(to)
	p.queue.Jump(to)
	p.delays = nil
	return nil
}

func (p *Player) backTarget(e *Entry) (*timeline.Point, error) {
	if e.Text == "" {
		if to := p.at.Up(e.N); to != nil {
			return to, nil
		}
		return nil, fmt.Errorf("cannot go back %d from step %d", e.N, p.at.Step)
	}
	if to := p.points.Find(e.Text); to != nil {
		return to, nil
	}
	if to := p.marks[e.Text]; to != nil {
		return to, nil
	}
	return nil, errors.New("the run so far has no point '" + abbreviate(e.Text) + "'; expected a mark or a point such as a11")
}

// playQueue queues a request, or cancels the latest one. Only "until" makes such a request by itself.
func (p *Player) playQueue(e *Entry) error {
	if e.Hides == Undone {
		p.queue.Cancel()
	} else {
		p.queue.Add(e.Choice)
	}
	return p.checkFutureSteps(e)
}

// checkFutureSteps returns an error if a queued request, or a step of a what-if, is invalid in every state. Such steps
// are not played here. Under other settings they may have become impossible, and are skipped when their turn comes.
func (p *Player) checkFutureSteps(e *Entry) error {
	if e.Hides != 0 || p.isLenient() || p.script.Changed() {
		return nil
	}

	steps := e.Rest
	if e.Kind == Queue {
		steps = []Entry{*e}
	}
	for i := range steps {
		if err := checkStep(steps[i].Choice, p.at.World.System()); err != nil {
			return p.wrapError(&steps[i], err)
		}
	}
	return nil
}
