package pace

import (
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// Step is the start of a script or one of its moves, with what a viewer sees there and for how long.
type Step struct {
	Point    *timeline.Point
	Text     []*script.Entry // the author's narration and questions, and the chapter titles that are no headings
	Chapters []string        // the titles of those that begin here
	Marker   string          // what a player's menu calls the user's note at this step of a recording, or ""
	Moment   *moments.Moment // the key moment that is complete here, or nil
	Caption  *moments.Moment // what is shown, or nil; with Text, it is only a request that the text would hide
	Action   string          // a recent fault of the user's, with its key: "x  crash A1"

	// Announcement introduces a recording, or says that the run has gone back. It is nil, or the first entry of Text.
	Announcement *script.Entry
	IsStop       bool // a presenter's clicker pauses here
	TellsRequest bool // the step is a request of the user's, or the first automatic one of its kind

	// Holds are the times for which the picture stands still. The first may be 0. Each question adds
	// one to ask it, and one for the answer and the narration after it.
	Holds []time.Duration
	// Travel is the time after that in which the cluster runs on to the next step.
	Travel time.Duration

	delay        time.Duration   // the simulated time that passes during Travel
	slow         hold            // the first part of Travel, which is in slow motion under a caption
	isForward    bool            // the move is a step, not a "back"
	isJump       bool            // the move is a "back"
	hasAction    bool            // Action is this step's own
	isHarmless   bool            // that action drops a message that nothing depends on
	hasTrial     bool            // a lesson asks for a search here
	hasHeading   bool            // a chapter begins here, and its title appears beside the text
	latestMoment *moments.Moment // the last key moment up to Point
	isAutomatic  bool            // it is a request that a client has made by itself
	likeRequest  int             // for an automatic request, the number of moves up to the previous one of its kind, or 0

	// interval is the real time since the step before, without holds, and unhurried is that time without hurry. They
	// are set in the steps that a captionTrack looks ahead to.
	interval, unhurried time.Duration
}

// Length returns the time from this step to the next.
func (st *Step) Length() time.Duration {
	length := st.Travel
	for _, hold := range st.Holds {
		length += hold
	}
	return length
}

// simulatedAt returns the simulated time that has passed after some of the step's Travel.
func (st *Step) simulatedAt(elapsed time.Duration) time.Duration {
	atNormalSpeed := func(d time.Duration) time.Duration { return st.slow.advanceAt(d) + max(0, d-st.slow.length()) }
	return rescale(atNormalSpeed(elapsed), atNormalSpeed(st.Travel), st.delay)
}

// isTimed reports whether the move to the step took simulated time.
func (st *Step) isTimed() bool { return st.isForward && st.Point.Timing.Timed() }

// isEssential reports whether a clip would lose its point without the caption of the step's key moment: a request that is
// told, a violation, a deliberate fault, a decision, or a prominent rule.
func (st *Step) isEssential() bool {
	switch m := st.newMoment(); {
	case st.isHarmless:
		return false
	case st.Action != "", st.TellsRequest:
		return true
	case m.Routine:
		return false
	case m.Class() <= moments.Decision, m.Kind == explain.Fault && !st.isTimed():
		return true
	}
	return st.hasProminentRule()
}

// hasProminentRule reports whether the protocol declares the rule of the step's key moment prominent, as it does an adoption.
func (st *Step) hasProminentRule() bool {
	rule := st.Point.State().Protocol().Rule(st.newMoment().ID)
	return rule != nil && rule.Prominent
}

// changesLeader reports whether a node of the step's key moment becomes the leader, or steps down.
func (st *Step) changesLeader() bool {
	return slices.ContainsFunc(st.newMoment().Nodes, func(id engine.NodeID) bool {
		return outlook.ClaimsLeadership(st.Point.Parent.State(), id) != outlook.ClaimsLeadership(st.Point.State(), id)
	})
}

// inheritsVote reports whether the step's node takes over a log with a slot in which a vote is reported.
func (st *Step) inheritsVote() bool {
	slots := outlook.ListOpenSlots(st.Point.State(), st.Point.Choice.Actor())
	return slices.ContainsFunc(slots, func(slot subject.OpenSlot) bool { return slot.Highest.Text != "" })
}

// stepReader turns the stops of a tour into steps, only as far as it is asked to.
type stepReader struct {
	tour   *rundoc.Tour
	script *script.Script // of that tour
	index  *moments.Index
	steps  []Step // without times and captions

	requests map[string]int // by kind, the number of moves up to the latest automatic request

	isNarrated, hasNotes, hasChapters bool

	// marksMoments is set if key moments get captions and chapters, because no author has chosen what to tell.
	marksMoments bool
	ownNotes     map[string]bool // see OwnNotes
	hasAsked     bool            // a question has been read
}

func newStepReader(t *rundoc.Tour) *stepReader {
	s := t.Script(rundoc.ScriptOptions{Private: true})
	has := func(kinds ...script.EntryKind) bool {
		return slices.ContainsFunc(s.Entries, func(e script.Entry) bool { return slices.Contains(kinds, e.Kind) })
	}

	r := &stepReader{tour: t, script: s, index: moments.NewIndex(), requests: map[string]int{}}
	r.index.IsOwnDrop = t.Doc.IsUsersDrop

	r.isNarrated, r.hasNotes, r.hasChapters = has(script.Narrate, script.Ask), has(script.Narrate), has(script.Chapter)
	r.ownNotes = OwnNotes(s)

	// A user's notes only add to a recording. But the title of a later moment could answer a question.
	isAnnotatedRecording := recfile.IsUsersRun(s) && !IsOfPlainScenario(s) && !has(script.Ask)
	r.marksMoments = !r.isNarrated || isAnnotatedRecording

	return r
}

// read returns a copy of the step for stop i, or nil if the tour has none.
func (r *stepReader) read(i int) *Step {
	if i >= len(r.tour.Stops) {
		return nil
	}
	for len(r.steps) <= i {
		r.steps = append(r.steps, r.newStep(len(r.steps)))
	}

	st := r.steps[i]
	return &st
}

func (r *stepReader) newStep(i int) Step {
	stop := r.tour.Stops[i]
	st := Step{Point: stop.At, isForward: stop.IsStep && !stop.IsJump(), isJump: stop.IsJump() && stop.From != stop.At}
	if st.isForward {
		st.latestMoment = r.index.At(st.Point)
		st.Action = r.describeFault(stop.Visit)
	}
	if st.isForward && st.Point.Choice.Verb == engine.CallOp {
		r.noteRequest(&st, stop.Author)
	}

	st.annotate(stop.Entries, r.script)
	r.addMarker(&st)
	r.showNewDelay(&st, r.delaysAfter(i))
	st.isHarmless = st.Action != "" && st.newMoment() != nil && st.newMoment().IsHarmless
	return st
}

// noteRequest decides whether a viewer may need to be told of a request. A narrated scenario tells its own.
func (r *stepReader) noteRequest(st *Step, author script.Author) {
	st.TellsRequest = author == script.You || st.isTimed() || !r.isNarrated
	st.isAutomatic = author != script.You && st.isTimed()
	if st.isAutomatic {
		kind := st.Point.Choice.Kind
		st.likeRequest = r.requests[kind]
		r.requests[kind] = len(r.steps)
	}
}

// delaysAfter returns the messages that are delayed after stop i. The next step lists them. At the end of the tour, the inputs
// with which the run was saved do.
func (r *stepReader) delaysAfter(i int) (delayed delay.Set) {
	stops := r.tour.Stops
	if i+1 < len(stops) && !stops[i+1].IsJump() {
		return delay.Set(stops[i+1].At.Timing.Delayed)
	}

	if saved := r.tour.Doc.SavedPosition(); i+1 == len(stops) && saved.At == stops[i].At {
		for _, e := range recfile.OfKind(saved.Pending, script.Delay) {
			delayed = delay.Set(e.Timing(saved.At).Delayed)
		}
	}
	return delayed
}

// showNewDelay announces the last message that the user has delayed at the step st, if there is one. It labels
// the step with the keyboard shortcut and the action, as in "#  delay P1's Accept to A2", and makes the delay the
// step's latest key moment. allDelayed also has the delays from earlier steps, which are not announced again.
func (r *stepReader) showNewDelay(st *Step, allDelayed delay.Set) {
	newDelays := allDelayed.AddedAt(st.Point)
	if len(newDelays) == 0 {
		return
	}

	newest := newDelays[len(newDelays)-1]
	messageName := explain.NameMessage(st.Point.State(), newest)
	st.Action = labelKeyPress(fault.Delay, messageName)

	// The index picks out the new delays too, and returns the moment of the newest.
	st.latestMoment = r.index.AfterDelays(st.Point, allDelayed)
}

// annotate gives the step the text and the chapter titles from the entries that follow it in the script s.
func (st *Step) annotate(annotations []*script.Entry, s *script.Script) {
	for _, e := range annotations {
		switch e.Kind {
		case script.Narrate, script.Ask, script.Evidence:
			st.Text = append(st.Text, e)
		case script.Try:
			st.hasTrial = true
		case script.Chapter:
			st.Chapters = append(st.Chapters, narrate.Clean(e.Text))
			st.hasHeading = recfile.HasHeadingsAt(s, st.Point)
			if !st.hasHeading {
				st.Text = append(st.Text, e)
			}
		}
	}
}

// describeFault returns a label such as "x  crash A1", which shows a viewer the key that the user pressed to
// cause the step to p. It returns "" unless the step is an injected fault or the release of a delayed message.
func (r *stepReader) describeFault(v *rundoc.Visit) string {
	p := v.At
	if v.Move.Entry.Author == script.Scripted { // the script presses no key
		return ""
	}
	if delay.IsRelease(p) {
		return labelKeyPress(fault.Release, explain.NameMessage(p.Parent.State(), p.Choice))
	}

	// In simulated time, a timeout is the user's if it was early. Outside it, a timeout is an ordinary step.
	kind := fault.Of(p.Choice.Verb)
	if kind == nil || v.Author != script.You || !whatif.IsFault(p.Choice, p.Timing.Timed()) {
		return ""
	}
	return labelKeyPress(kind, nameTarget(p.Parent.State(), p.Choice))
}

// labelKeyPress returns a label such as "x  crash A1".
func labelKeyPress(kind *fault.Kind, target string) string {
	return strings.TrimSpace(kind.Key + "  " + kind.Verb + " " + narrate.Clean(target))
}

// nameTarget returns what the fault c acts on in w, such as "A1" or "P1's Accept to A2".
func nameTarget(w *engine.World, c engine.Choice) string {
	protocol := w.Protocol()
	switch {
	case c.Verb == engine.FireTimer:
		return protocol.NodeName(c.From)
	case c.Verb.OfMessage():
		return explain.NameMessage(w, c)
	}

	if c.Verb != engine.AdvanceClock {
		c.Text, c.N = "", 0 // Line would print these details too
	}
	_, target, _ := strings.Cut(protocol.Named(c.Line()), " ")
	return target
}

// newMoment returns the key moment that begins at st or that st directly continues, or nil.
func (st *Step) newMoment() *moments.Moment {
	if m := st.latestMoment; m != nil && m.Stop == st.Point.Step {
		return m
	}
	return nil
}

// findMoment sets st.Moment if a key moment, which may span several steps, ends at st. next is the following step, or nil.
func (st *Step) findMoment(next *Step) {
	m := st.newMoment()
	if m != nil && next != nil && next.latestMoment != nil {
		continuesInNextStep := next.latestMoment.First == m.First && next.latestMoment.Stop > m.Stop
		if continuesInNextStep {
			return
		}
	}
	st.Moment = m
}
