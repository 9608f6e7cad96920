package pane

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
)

// Cache holds text and layout between frames. What depends only on a point never goes stale; the
// rest is dropped by Invalidate. The zero value is ready to use. Keep one for the lifetime of a
// timeline.
type Cache struct {
	steps     map[*timeline.Point]stepText
	gistAt    *timeline.Point
	gist      narrate.Gist // of the step to gistAt
	preview   previewText
	causes    timeline.Causes
	marks     []stepMark
	prepared  *timeline.Point // how far View.Prepare has come
	frame     frameCache
	nodeFacts nodeFactCache
	layout    runLayout
	scene     sceneCache
	row       moments.RowCache
}

// sceneCache holds the last scene. It outlasts Cache.Invalidate, because a running cluster has many
// frames for each step.
type sceneCache struct {
	scene    *diagram.Scene
	key      sceneKey // what it was built from
	measured []int    // the widths at which it was measured
}

// nodeFactCache holds the last result of sheet.cachedFacts.
type nodeFactCache struct {
	at    *timeline.Point
	held  bool
	node  engine.NodeID
	limit int // the limit that was requested
	facts []string
}

// frameCache holds the results that are valid until Cache.Invalidate.
type frameCache struct {
	what     byWidth[*whatContent]
	previews byWidth[[]line]
	parcels  *[]diagram.MessageGroup
	board    *propertyBoard
}

// Invalidate drops the results that depend on more than a point. Call it after every user action, but
// not for the frames of an animation.
func (c *Cache) Invalidate() { c.frame = frameCache{} }

// byWidth memoises a value for a few widths.
type byWidth[T any] []struct {
	w    int
	what T
}

// get returns the value for width w, calling work if it is not known yet.
func (b *byWidth[T]) get(w int, work func() T) T {
	for i := range *b {
		if (*b)[i].w == w {
			return (*b)[i].what
		}
	}
	what := work()
	*b = append(*b, struct {
		w    int
		what T
	}{w, what})
	return what
}

// previewText describes the selected choice.
type previewText struct {
	step        *engine.Step
	text, phase string
}

// maxCachedSteps bounds the number of step descriptions in a Cache.
const maxCachedSteps = 4096

// stepText is the description of a step and of its outcomes.
type stepText struct {
	narrate.Sentence
	events  []event
	asides  []event     // the lemmas and unpromised properties that it violates
	refusal string      // the comparison by which the receiver refuses the message
	blocked ranked.Text // what newly blocks progress
	// consequence is what a fault means if it does not block. Only an observer knows it.
	consequence ranked.Text
	whyRanks    ranked.Ranks
}

// setCaption replaces the two texts that the screen shows for the step: the headline, and the reason below it.
func (t *stepText) setCaption(headline string, reason ranked.Text) {
	t.Did = headline
	t.Why, t.whyRanks = reason.Flatten()
}

// rankedReason returns the sentences of Why with their ranks.
func (t *stepText) rankedReason() ranked.Text { return t.whyRanks.Apply(t.Why) }

// event is an outcome of a step that gets its own line: a milestone, a response or a violation.
type event struct {
	glyph            string
	text             string
	node             engine.NodeID // where it happened
	style            canvas.Style
	kind             narrate.EventKind
	isLocalMilestone bool // it is a node's own conclusion, which the step's sentence tells too

	isOwnDecision bool // it is a decision that a node has reached, and not only an observer
}

// visibleStepText returns the description of the step that led to p, without the parts that are
// covered, withheld or still being animated.
func (v *View) visibleStepText(p *timeline.Point) stepText {
	if v.isAnimationTarget(p) {
		return stepText{}
	}
	if p == v.Point && p.Parent != nil && v.isCovered(CoverSentence) {
		return v.hiddenStep()
	}
	if p == v.Point && v.HidesOutcome {
		t := v.cachedStepText(p)
		return stepText{Did: t.Did}
	}
	t := v.cachedStepText(p)
	if v.Source == nil || v.Detour || (!v.Terse && !v.IsProjected) { // off the script, a counterexample may end with one of them
		t.events = slices.Concat(t.events, t.asides)
	}
	if p == v.Point && v.awaitsAnswer() {
		t.Why, t.Rest = "", ""
		t.Lead = t.Did
	}
	if p == v.Point && v.LeadsToQuestion {
		t.blocked = nil
	}
	t.blocked, t.consequence = v.filterCure(p, t.blocked), v.filterCure(p, t.consequence)
	return t
}

// filterCure returns sentences about the step to p, without the advice on what to repair if the view omits that.
func (v *View) filterCure(p *timeline.Point, text ranked.Text) ranked.Text {
	if !v.OmitsCure || text == nil {
		return text
	}
	return outlook.OmitCure(p.State(), text)
}

// cachedStepText returns the full description of the step that led to p.
func (v *View) cachedStepText(p *timeline.Point) stepText {
	if v.Cache == nil {
		return newStepText(p)
	}
	t, ok := v.Cache.steps[p]
	if !ok {
		if v.Cache.steps == nil || len(v.Cache.steps) >= maxCachedSteps {
			v.Cache.steps = map[*timeline.Point]stepText{}
		}
		t = newStepText(p)
		v.Cache.steps[p] = t
	}
	return t
}

// cachedGist returns the gist of the last step. It is not part of stepText, because finding it reads
// whole logs, and most frames do not need it.
func (v *View) cachedGist() narrate.Gist {
	c := v.Cache
	if c == nil {
		return narrate.GistOf(v.Point)
	}
	if c.gistAt != v.Point {
		c.gistAt, c.gist = v.Point, narrate.GistOf(v.Point)
	}
	return c.gist
}

// stepMark is the timeline symbol of a step and the host where it happened, if any.
type stepMark struct {
	p     *timeline.Point
	mark  mark
	host  engine.HostID
	world *engine.World // kept for the last step of each mark at the farthest zoom; else nil
}

// stepMarks returns the marks of a line of the run, reusing those of its common prefix with the
// previous call.
func (v *View) stepMarks(line []*timeline.Point) []stepMark {
	c := v.Cache
	if c == nil {
		c = &Cache{}
	}
	c.marks = c.marks[:min(len(c.marks), len(line))]
	for n := len(c.marks); n > 0 && c.marks[n-1].p != line[n-1]; n-- {
		c.marks = c.marks[:n-1]
	}
	for _, p := range line[len(c.marks):] {
		sys, at := p.State().System(), p.Choice.Actor()
		if p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.DupMsg {
			at = p.Choice.To // where the message's arrow ends
		}
		host := engine.HostID(at)
		if sys.Role(at) != nil {
			host = sys.HostOf(at)
		}
		m := stepMark{p: p, mark: markOf(p), host: host}
		if (p.Step+1)%zoomSteps[MaxZoom-1] == 0 {
			m.world = p.State()
		}
		c.marks = append(c.marks, m)
	}
	return c.marks
}

// Prepare computes what the sequence diagram needs for causes, clocks and zooming out, up to a step of
// the current run. Calling it for a few more steps at a time keeps a long run's first such frame quick.
func (v *View) Prepare(step int) {
	c, line := v.Cache, v.Timeline.Line()
	if c == nil || (c.prepared != nil && c.prepared.Step >= step && c.prepared.On(line)) {
		return
	}
	v.stepMarks(line[:step+1])
	c.causes.Follow(line[:step+1])
	c.prepared = line[step]
}

// selectedPreview describes v.Preview, which must not be nil.
func (v *View) selectedPreview() previewText {
	if v.Cache != nil && v.Cache.preview.step == v.Preview {
		return v.Cache.preview
	}
	a := previewText{v.Preview, narrate.Preview(v.Preview), narrate.Step(v.Preview).Phase}
	if v.Cache != nil {
		v.Cache.preview = a
	}
	return a
}

// newStepText returns the description of the step that led to p, and of its outcomes. It is empty at the start.
func newStepText(p *timeline.Point) stepText {
	account := narrate.Tell(p)
	if account.Step == nil {
		return stepText{}
	}

	t := stepText{Sentence: account.Sentence, refusal: narrate.Refusal(account.Step), consequence: account.Effect}
	eventsNotInReason := account.EventsBesideReason() // leaves out the state lost in a crash, which the reason describes
	for _, e := range eventsNotInReason {
		switch {
		case e.Kind == narrate.Blocked:
			t.blocked, t.consequence = account.Effect, nil
		case e.Kind == narrate.Violated && e.IsAside:
			t.asides = append(t.asides, formatEvent(e, p))
		default:
			t.events = append(t.events, formatEvent(e, p))
		}
	}
	return t
}

// formatEvent chooses the symbol, text and style for an outcome of the step that led to p.
func formatEvent(e narrate.Event, p *timeline.Point) event {
	// Two flags let a caption omit an outcome that its headline states already. The headline always states a node's
	// own milestone, such as learning a value, but only some protocols state a node's decision there.
	// An event without a node, such as "chosen" in Paxos, is known only to an outside observer.
	isKnownToNode := e.Node != ""
	ev := event{
		glyph:            e.Mark,
		text:             e.Text,
		node:             cmp.Or(e.Node, p.Choice.Actor()),
		style:            canvas.Good.Bold(),
		kind:             e.Kind,
		isLocalMilestone: isKnownToNode && e.Kind == narrate.MilestoneReached && !e.IsDecision,
		isOwnDecision:    isKnownToNode && e.IsDecision,
	}

	if e.Kind == narrate.Violated {
		e.Text = explain.ClarifyEvent(e, p)
	}

	switch {
	case e.Kind == narrate.Answered:
		ev.glyph = "⇒" // on this screen, → is a message arrow
		ev.style = canvas.Plain.Bold()
	case e.Kind == narrate.Violated && e.IsAside: // a lemma, or a property that was not promised
		ev.glyph = "·"
		ev.text = cmp.Or(e.Anomaly, "‘"+e.Name+"’ no longer holds") + ": " + e.Text // a name such as P2b needs its words
		ev.style = canvas.Plain
	case e.Kind == narrate.Violated:
		ev.text = nameViolation(e) + ": " + e.Text
		ev.style = canvas.Danger.Bold()
	case narrate.Violations(p) != nil: // a milestone, such as a decision, is no good news after a violation
		ev.style = canvas.Plain.Bold()
	}
	return ev
}

// nameViolation returns a label such as "a stale read" or "agreement is violated". The event has only the names of
// the property and of its anomaly, which are all that the engine needs to word the label.
func nameViolation(e narrate.Event) string {
	property := engine.Property{Name: e.Name, Breach: e.Anomaly}
	return property.Broke()
}
