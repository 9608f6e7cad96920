package recfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
)

// Earlier releases stored the experiment in comments. Only the upgrade reads them:
//
//	back 2                                              undo 2
//	# undo: the run goes on from here
//	# scheduler: delayed[P1>A2:accept:a2e5f88f]         what-if
//	crash A1  #…  # scheduler: keyed[…] delayed[…]      | deliver P1>A1 accept
//	# what-if: steps left in the script: 1              you delay P1>A2 accept 1.P1 (pear)
//	                                                    you crash A1  #… draws=…
var (
	oldAuthors  = map[string]script.Author{"the user took this step": script.You, "this fault is part of the scenario": script.Scripted}
	oldStatuses = map[string]script.Hiding{
		"undo: the run goes on from here":             script.Undone,
		"removed: the branch that the last move left": script.Removed,
		"kept: the steps that lead here":              0,
	}
	oldWhatIf = regexp.MustCompile(`^what-if: steps left in the script: (\d{1,9})$`)
	oldDelays = regexp.MustCompile(`^scheduler: delayed\[(\S*)\](?: (what-if: steps left in the script: \d{1,9}))?$`)

	// oldComment matches all of these, even if they are damaged.
	oldComment = regexp.MustCompile(`^(?:the user took this|this fault is part of|undo: the run|removed: the branch|kept: the steps|what-if: steps|scheduler: (?:delayed|keyed))`)
)

// Upgrade returns s with the comments of earlier releases replaced by entries, and with the author of each evident
// fault named. It returns s itself if there is nothing to do. The warnings name the lines that have no effect.
//
// start is the initial state, or nil if s has a built-in protocol. originals are scripts that s may have been recorded
// from, which help to find the steps of its what-ifs.
func Upgrade(s *script.Script, start *engine.World, originals ...*script.Script) (upgraded *script.Script, warnings []string) {
	u := &upgrader{old: s, originals: originals, tree: newOutline(), authors: map[*point]script.Author{}, unused: map[*point][]script.Entry{}, isRead: map[int]bool{}}
	if !slices.ContainsFunc(s.Entries, u.isOutdated) {
		return s, nil
	}

	if start == nil {
		var err error
		if start, err = buildStart(s); err != nil {
			first := s.Entries[slices.IndexFunc(s.Entries, u.isOutdated)]
			u.warnf(first.Line, "what an earlier release has recorded from here on is not read, because the header is invalid")
			return s, u.warnings
		}
	}

	// The copy is played only as far as states are needed. It checks no fingerprints, and skips what is impossible.
	lenient := *s
	lenient.Head.Encoding, lenient.GoOn = 0, true
	u.player = script.NewPlayer(&lenient, start)
	u.player.Timeline().EnableEviction()
	u.entries = u.player.Script().Entries // one for each step, even of a line such as "deliver all"
	u.hasDelays = slices.ContainsFunc(u.entries, func(e script.Entry) bool { return e.Kind == script.Delay || e.Timing(&timeline.Point{}).Delayed != "" })

	for i := range u.entries {
		u.upgradeEntry(i)
	}

	result := *s
	result.Entries = u.finish()
	return &result, u.warnings
}

// buildStart returns the initial state of a script with a built-in protocol. It validates only what that state depends on.
func buildStart(s *script.Script) (*engine.World, error) {
	bare := script.Script{
		Head:    script.Head{Protocol: s.Head.Protocol, Config: s.Head.Config, Encoding: s.Head.Encoding},
		Entries: OfKind(s.Entries, script.Unlock),
	}

	// Properties cost as much as the steps. Only an "until" line needs them, to find its steps.
	if lastIndexOf(s.Entries, script.Until) < 0 {
		bare.Head.Config.Promised, bare.Head.Config.About = []string{}, ""
	}
	return bare.World(presets.Protocols())
}

// upgrader holds the state of Upgrade.
type upgrader struct {
	old       *script.Script
	entries   []script.Entry // the old ones
	hasDelays bool           // a step lists delayed messages
	originals []*script.Script

	player     *script.Player
	events     []script.Event    // of the entries played so far
	candidates []*timeline.Point // see playCandidates
	whatIfs    map[*timeline.Point]bool

	tree     *outline // of the new entries
	authors  map[*point]script.Author
	unused   map[*point][]script.Entry // the inputs from comments that no step has used yet
	isRead   map[int]bool              // the indexes of the comments that were read together with their step
	warnings []string
}

func (u *upgrader) isRecording() bool { return u.old.Head.Encoding > 0 }

// isOutdated reports whether e has a comment of an earlier release, or lacks the author that a recording gives it.
func (u *upgrader) isOutdated(e script.Entry) bool {
	if e.Kind == script.Choose {
		return hasSchedulerComment(e) || oldComment.MatchString(e.Comment) || u.lacksAuthor(e)
	}

	// Only delays had a meaning in a hand-written script.
	return e.Kind == script.Comment && oldComment.MatchString(e.Text) && (u.isRecording() || strings.HasPrefix(e.Text, "scheduler:"))
}

func (u *upgrader) lacksAuthor(e script.Entry) bool {
	return u.isRecording() && e.Author == 0 && IsEvidentFault(e.Choice, IsTimed(e))
}

// hasSchedulerComment reports whether a step states its delayed messages, instead of inheriting them.
func hasSchedulerComment(e script.Entry) bool {
	return e.Timing(delayingPoint).Delayed != delayingPoint.Timing.Delayed
}

// delayingPoint has delays that no line can state.
var delayingPoint = &timeline.Point{Timing: timeline.Timing{Delayed: "?"}}

func (u *upgrader) warnf(line int, format string, args ...any) {
	u.warnings = append(u.warnings, formatWarning(u.old, line, format, args...))
}

// eventAt returns the result of playing the entry with index i. It has no entry if the script fails earlier.
func (u *upgrader) eventAt(i int) script.Event {
	for len(u.events) <= i {
		event, ok := u.player.Next()
		if !ok {
			return script.Event{Point: u.player.At()}
		}
		u.events = append(u.events, event)
	}
	return u.events[i]
}

func (u *upgrader) upgradeEntry(i int) {
	e := u.entries[i]
	switch {
	case e.Kind == script.Choose:
		u.upgradeStep(i)
	case IsInput(e): // appended to an old file by saving it in place, perhaps to restate a comment
		delete(u.unused, u.tree.current().at)
		isRestated := e.Kind == script.Delay && slices.ContainsFunc(u.tree.inputs, func(in script.Entry) bool { return in.Choice == e.Choice })
		if !isRestated {
			u.tree.add(e)
		}
	case u.isRead[i]:
	case !u.isOutdated(e) || !u.upgradeComment(i):
		u.tree.add(e) // even a damaged comment stays
	}
}

// upgradeStep adds the step with index i, after its inputs.
func (u *upgrader) upgradeStep(i int) {
	step := u.entries[i]
	author, whatIfComment := u.readCommentsAfter(i)
	if oldComment.MatchString(step.Comment) {
		u.warnf(step.Line, "the comment is damaged and has no effect; expected exactly '# scheduler: keyed[…] delayed[…]'")
	}

	inputs := u.tree.inputs
	if hasSchedulerComment(step) || len(OfKind(inputs, script.Delay)) > 0 {
		step, inputs = u.upgradeDelays(i)
	}
	if whatIfComment > 0 && lastIndexOf(inputs, script.WhatIf) < 0 {
		comment := u.entries[whatIfComment]
		if whatIf, found := u.findWhatIf(u.eventAt(i).Point.Parent, parseStepsLeft(comment.Text), comment.Line); found {
			inputs = AddInput(inputs, whatIf)
		} else {
			defer u.tree.add(comment) // it stays, so that the script can still be supplied
		}
	}

	if len(inputs) > 0 {
		delete(u.unused, u.tree.current().at)
	}
	u.setInputs(inputs, step.Line)
	u.tree.add(step)
	u.nameAuthor(i, author)
}

// readCommentsAfter reads the comments about the step with index i. whatIfComment is the index of the one that makes
// it the start of a what-if, or 0.
func (u *upgrader) readCommentsAfter(i int) (author script.Author, whatIfComment int) {
	for next := i + 1; u.isRecording() && next < len(u.entries) && !u.entries[next].Moves(); next++ {
		switch e := &u.entries[next]; {
		case e.Kind != script.Comment:
		case oldAuthors[e.Text] != 0:
			author, u.isRead[next] = oldAuthors[e.Text], true
		case oldWhatIf.MatchString(e.Text):
			whatIfComment, u.isRead[next] = next, true
		}
	}
	return author, whatIfComment
}

// parseStepsLeft returns the number in the comment of a what-if, or -1 for any other text.
func parseStepsLeft(comment string) int {
	m := oldWhatIf.FindStringSubmatch(comment)
	if m == nil {
		return -1
	}
	n, _ := strconv.Atoi(m[1]) // the pattern admits only small numbers
	return n
}

// upgradeDelays returns the step with index i without its scheduler comment, and the inputs that its timing implies.
func (u *upgrader) upgradeDelays(i int) (step script.Entry, inputs []script.Entry) {
	old := u.entries[i]
	inputs = WithoutKind(u.tree.inputs, script.Delay)

	step = old
	if !u.hasDelays { // the usual case needs no states, which would slow the opening of a long recording
		step = withDrawsSuffix(old)
	} else if event := u.eventAt(i); event.Entry != nil && isStep(event) && !event.Skipped {
		entries := script.EntriesFor(event.Point)
		step = entries[len(entries)-1]
		step.Choice, step.Print, step.Printed = old.Choice, old.Print, old.Printed
		for _, delay := range entries[:len(entries)-1] {
			inputs = append(inputs, u.delayLine(delay.Choice))
		}
	}

	if len(OfKind(inputs, script.Delay)) == 0 && len(OfKind(u.tree.inputs, script.Delay)) > 0 {
		inputs = WithoutKind(inputs, script.WhatIf) // it began with the delays, which are for another branch
	}
	if hasSchedulerComment(step) {
		u.warnf(old.Line, "the scheduler's comment is damaged; expected conditions such as keyed[clients=true&loss=0], and messages that are in flight")
	}
	step.Line, step.Comment, step.ByUser, step.Author = old.Line, old.Comment, old.ByUser, old.Author
	return step, inputs
}

// delayLine returns the line that delays a delivery at the current point. In old files, only the user did that.
func (u *upgrader) delayLine(delivery engine.Choice) script.Entry {
	for _, e := range u.tree.inputs {
		if e.Kind == script.Delay && e.Choice == delivery {
			return e
		}
	}
	return UsersDelay(delivery)
}

// withDrawsSuffix returns a step whose scheduler comment lists no delay with a suffix in place of that comment.
func withDrawsSuffix(step script.Entry) script.Entry {
	key := step.Timing(&timeline.Point{}).Keyed
	suffix := " draws=" + key
	if key == "" {
		suffix = " draws=none"
	}

	printed := step
	printed.Printed = true
	line := strings.Replace(printed.String(), "  # scheduler: keyed["+key+"] delayed[]", suffix, 1)
	upgraded, err := script.ParseEntry(line)
	if err != nil {
		return step
	}
	upgraded.Choice, upgraded.Printed = step.Choice, step.Printed
	return upgraded
}

// setInputs adds the entries that make the given inputs pending. They belong to a line of the old file.
func (u *upgrader) setInputs(inputs []script.Entry, line int) {
	if len(inputs) == 0 && len(u.tree.inputs) == 0 {
		return
	}
	for _, e := range Transition(u.tree.inputs, inputs) {
		e.Line = line
		u.tree.add(e)
	}
}

// nameAuthor names the author of the latest step, which had the index i. stated is what a comment says, if anything.
// Otherwise a fault is the user's, unless it is that of the scenario which the header names.
func (u *upgrader) nameAuthor(i int, stated script.Author) {
	at := u.tree.current().at
	step := &u.tree.current().entries[0]
	isRelease := step.EndsDelay && step.Choice.Verb == engine.DeliverMsg && hasSchedulerComment(u.entries[i])

	switch {
	case step.Author != 0:
	case stated != 0:
		step.Author = stated
	case u.authors[at] != 0: // the comment is not repeated with the step
		step.Author = u.authors[at]
	case u.lacksAuthor(*step) && u.isInScenario(i):
		step.Author = script.Scripted
	case u.lacksAuthor(*step), isRelease:
		step.Author = script.You
	}
	if step.Author != 0 {
		u.authors[at] = step.Author
	}
}

// upgradeComment replaces the comment with index i, and reports whether it could.
func (u *upgrader) upgradeComment(i int) bool {
	e := u.entries[i]
	hiding, isStatus := oldStatuses[e.Text]
	switch m := oldDelays.FindStringSubmatch(e.Text); {
	case isStatus && hiding == 0:
		u.tree.add(script.Entry{Kind: script.Keep, Line: e.Line})
		return true
	case isStatus:
		return u.upgradeHiding(hiding, e.Line)
	case m != nil:
		return u.upgradePendingDelays(i, m[1], parseStepsLeft(m[2]))
	}

	u.warnf(e.Line, "the comment '%.60s' is damaged or misplaced, and has no effect; restore it, and put remarks on a line of their own", e.Text)
	return false
}

// upgradeHiding hides the branch that the recording has last visited after the current point.
func (u *upgrader) upgradeHiding(hiding script.Hiding, line int) bool {
	fork := u.tree.current().at
	last := len(u.tree.visits) - 1
	for last >= 0 && (u.tree.visits[last].at == fork || !fork.leadsTo(u.tree.visits[last].at)) {
		last--
	}

	// An undo begins with an action of the user, so it never begins with an ordinary delivery.
	var first *point
	if last >= 0 {
		first = u.tree.visits[last].at.ancestorAt(fork.step + 1)
	}
	if first == nil || (hiding == script.Undone && first.arrival.Choice.Verb == engine.DeliverMsg && u.authors[first] == 0 && first.delays == "") {
		u.warnf(line, "the comment has no effect, because the jump before it takes back nothing that you did; delete it")
		return false
	}

	if last == len(u.tree.visits)-2 && u.tree.current().isBareMoveBack() {
		u.tree.current().entries[0].Hides = hiding
		first.hide()
		return true
	}
	u.tree.add(script.Entry{Kind: script.Back, Text: first.id(), Line: line})
	u.tree.add(script.Entry{Kind: script.Back, N: 1, Hides: hiding, Line: line})
	return true
}

// upgradePendingDelays replaces the comment with index i, which lists the messages that were delayed since the last
// step. stepsLeft is negative unless they begin a what-if.
func (u *upgrader) upgradePendingDelays(i int, list string, stepsLeft int) bool {
	line, at := u.entries[i].Line, u.eventAt(i).Point

	var inputs []script.Entry
	for name := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' }) {
		delivery, found := findNamed(at.State(), name)
		if !found {
			u.warnf(line, "the delay has no effect, because no message in flight is called '%.60s'; expected a line such as delay P1>A2 accept", name)
			return false
		}
		if !slices.Contains(strings.Split(at.Timing.Delayed, ","), name) {
			inputs = append(inputs, u.delayLine(delivery))
		}
	}

	if earlier := OfKind(u.tree.inputs, script.WhatIf); len(inputs) > 0 && len(earlier) > 0 {
		inputs = AddInput(inputs, earlier[0])
	} else if len(inputs) > 0 && stepsLeft >= 0 {
		if whatIf, found := u.findWhatIf(at, stepsLeft, line); found {
			inputs = AddInput(inputs, whatIf)
		} else {
			defer u.tree.add(u.entries[i]) // it stays, so that the script can still be supplied
		}
	}

	u.hasDelays = true
	u.unused[u.tree.current().at] = inputs
	u.setInputs(inputs, line)
	return true
}

// finish returns the new entries. A comment's delays stayed pending when the recording left their point, so they are
// written again if it ends there.
func (u *upgrader) finish() []script.Entry {
	if unused := u.unused[u.tree.current().at]; len(unused) > 0 {
		last := u.entries[len(u.entries)-1]
		line := last.Line
		if !IsEndMarker(&last) {
			line++
		}
		u.setInputs(unused, line)
	}
	return u.tree.entries()
}
