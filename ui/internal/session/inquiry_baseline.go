package session

import (
	"maps"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// This file translates a run's baseline, the script without the user's inputs, to another configuration. The baseline
// keeps the author's order of messages. Only if that leaves requests unfinished does the scheduler help, because it
// may deliver what the author has withheld.

// translationMode is how far a translation may depart from the baseline's steps. Resuming a recording repeats its
// translation, so each mode that a release has used must keep its steps.
type translationMode uint8

const (
	onlyOriginalSteps translationMode = iota
	withScheduler                     // it may finish the requests that are left open
	withShadows                       // before that, new nodes may repeat the steps of old ones; see pairNewNodes
)

// baselineStep is a step of the baseline, with the inputs before it, and the name and the notes of its point. It can
// be the user's if a what-if begins in a reopened experiment, and so takes the earlier steps as given.
type baselineStep struct {
	queued []script.Entry
	delays []script.Entry
	step   script.Entry
	mark   string
	notes  []script.Entry
}

// creditUser makes the user the author of those translated entries whose originals are the user's.
func (b baselineStep) creditUser(translated []script.Entry) []script.Entry {
	for _, original := range append(slices.Clip(b.delays), b.step) {
		i := slices.IndexFunc(translated, func(e script.Entry) bool {
			return e.Kind == original.Kind && e.Choice.SameAddress(original.Choice)
		})
		if i >= 0 && original.Author == script.You {
			translated[i].Author = script.You
		}
	}
	return translated
}

// findDeparture returns the point at which the current line leaves the baseline, or nil if it does not. The user's
// inputs or the scheduler's steps follow from there. rest has the entries that the script had left.
func (in *Inquiry) findDeparture() (departure *timeline.Point, rest []script.Entry) {
	s := in.session
	line := s.Timeline.Line()
	isInWhatIf := false
	for _, p := range line {
		next, inputs := successorOn(line, p), s.Inputs.PendingAt(p).Lines
		leavesScript := false
		if next != nil {
			inputs = s.Inputs.PendingBefore(next).Lines
			leavesScript = !s.IsScripted(next) || s.Inputs.AuthorOf(next) == whatif.User
		}

		if whatIfs := recfile.OfKind(inputs, script.WhatIf); len(whatIfs) > 0 {
			departure, rest, isInWhatIf = p, whatIfs[0].Rest, true // it takes all earlier steps as given
		} else if departure == nil && (leavesScript || slices.ContainsFunc(inputs, recfile.IsByUser)) {
			departure = p
		}
	}

	// A running cluster has no script, so all of its steps are repeated with the inputs.
	for !isInWhatIf && departure != nil && departure.Timing.Timed() {
		departure = departure.Parent
	}
	return departure, rest
}

// baselineSteps returns the steps that lead to end, with their marks and the given notes, and then those of rest.
func (in *Inquiry) baselineSteps(
	end *timeline.Point, rest []script.Entry, notes map[*timeline.Point][]script.Entry,
) (steps []baselineStep) {
	for _, p := range end.Line()[1 : end.Step+1] {
		entries := in.session.Inputs.EntriesFor(p)
		steps = append(steps, baselineStep{
			queued: recfile.OfKind(entries, script.Queue), delays: recfile.OfKind(entries, script.Delay),
			step: entries[len(entries)-1], mark: p.Name, notes: notes[p],
		})
	}

	var delays []script.Entry
	for _, e := range rest {
		switch e.Kind {
		case script.Delay:
			delays = recfile.AddInput(delays, e)
		case script.Choose:
			steps = append(steps, baselineStep{delays: delays, step: e})
			delays = nil
		}
	}
	return steps
}

// translation is a baseline under another configuration.
type translation struct {
	steps      [][]script.Entry // each with the delays before it
	stepsAfter []int            // how many of these correspond to the first 0, 1, 2, … steps of the baseline
	missing    map[int]bool     // the indexes of the baseline's steps that are impossible
	end        *timeline.Point
	original   *timeline.Point // the end of the untranslated steps; nil for a run in simulated time
}

// isFaithful reports whether the translation takes every step of the baseline, and has the same results.
func (t *translation) isFaithful() bool {
	isComplete := !slices.Contains(slices.Collect(maps.Values(t.missing)), true)
	return isComplete && describeOtherEnding(t.original, t.end) == "" && haveSameReplies(t.original, t.end)
}

// stepsFrom returns stepsAfter for the rest of the baseline after some of its steps.
func (t *translation) stepsFrom(done int) (stepsAfter []int) {
	for _, n := range t.stepsAfter[done:] {
		stepsAfter = append(stepsAfter, n-t.stepsAfter[done])
	}
	return stepsAfter
}

// translateBaseline translates the steps to the initial state of another configuration.
func (in *Inquiry) translateBaseline(steps []baselineStep, start *engine.World, mode translationMode) (*translation, error) {
	isTimed := slices.ContainsFunc(steps, func(b baselineStep) bool { return recfile.IsTimed(b.step) })
	if isTimed && mode != onlyOriginalSteps { // no author has chosen this order
		return in.translateWithScheduler(steps, start), nil
	}

	old := in.session.Timeline.Start().State()
	inOrder, err := translateInOrder(steps, old, start, nil)
	if err != nil || mode == onlyOriginalSteps {
		return inOrder, err
	}

	if shadows := pairNewNodes(old, start); mode == withShadows && shadows != nil && !inOrder.isFaithful() {
		if shadowed, err := translateInOrder(steps, old, start, shadows); err == nil && shadowed.isFaithful() {
			return shadowed, nil
		}
	}

	finished := countFinished(inOrder.end.State())
	if finished >= countFinished(inOrder.original.State()) {
		return inOrder, nil
	}
	if scheduled := in.translateWithScheduler(steps, start); countFinished(scheduled.end.State()) > finished {
		scheduled.original = inOrder.original
		return scheduled, nil
	}
	return inOrder, nil
}

func countFinished(w *engine.World) int { return w.History().Len() - len(w.History().AllPending()) }

// translateInOrder runs the old and the new configuration side by side, and takes the counterpart of each step that
// has one. Each shadow then repeats that step, if it concerns its model.
func translateInOrder(steps []baselineStep, oldStart, start *engine.World, shadows []shadow) (*translation, error) {
	t := &translation{stepsAfter: []int{0}, missing: map[int]bool{}}
	original, translated := timeline.New(oldStart), timeline.New(start)
	var entries []script.Entry
	for i, b := range steps {
		old, w := original.Cursor().State(), translated.Cursor().State()
		for _, e := range b.delays {
			if delivery, found := matchDelay(e, old, w); found {
				entries = append(entries, script.Entry{Kind: script.Delay, Choice: delivery})
			}
		}

		counterpart, matchErr := w.Match(old, b.step.Choice)
		_, _ = original.Take(b.step.Choice) // the rest of a what-if may have impossible steps

		t.missing[i] = matchErr != nil
		if matchErr == nil {
			if _, err := translated.Take(counterpart); err != nil {
				return nil, err
			}
			t.steps = append(t.steps, append(entries, script.Entry{Kind: script.Choose, Choice: counterpart}))
			entries = nil

			for _, shadow := range shadows {
				if p := shadow.repeat(counterpart, translated); p != nil {
					t.steps = append(t.steps, []script.Entry{{Kind: script.Choose, Choice: p.Choice}})
				}
			}
		}
		t.stepsAfter = append(t.stepsAfter, len(t.steps))
	}
	t.original, t.end = original.Cursor(), translated.Cursor()
	return t, nil
}

// shadow is a node that a configuration adds, with the old node whose steps it repeats.
type shadow struct{ node, model engine.NodeID }

// pairNewNodes gives each node of w that old lacks a model of its role. If A4 does what A2 does, and A5 what A3 does,
// then exactly the majorities of three become majorities of five.
func pairNewNodes(old, w *engine.World) (shadows []shadow) {
	for _, n := range w.System().Nodes() {
		models := slices.DeleteFunc(slices.Clone(old.System().Nodes()), func(o engine.NodeSpec) bool { return o.Role != n.Role })
		if old.Node(n.ID) == nil && len(models) > 0 {
			shadows = append(shadows, shadow{n.ID, models[(len(shadows)+1)%len(models)].ID})
		}
	}
	return shadows
}

// repeat takes the step c on t with the shadow in the place of its model, and returns the new point. It returns nil if
// c does not concern the model, begins something of the model's own, or is impossible for the shadow.
func (s shadow) repeat(c engine.Choice, t *timeline.Timeline) *timeline.Point {
	switch {
	case c.To == s.model:
		c.To = s.node
	case c.From == s.model && c.Verb != engine.CallOp && c.Verb != engine.FireTimer:
		c.From = s.node
	default:
		return nil
	}

	p, err := t.Take(c)
	if err != nil {
		return nil
	}
	return p
}

// matchDelay returns the delivery in the state w that corresponds to the one which e delays in the state old.
func matchDelay(e script.Entry, old, w *engine.World) (engine.Choice, bool) {
	deliveries, err := e.Steps(old)
	if err != nil {
		return engine.Choice{}, false
	}
	return delay.Match(deliveries[0], old, w)
}

// translateWithScheduler follows the steps as a what-if does, so that each request waits for the earlier ones.
func (in *Inquiry) translateWithScheduler(steps []baselineStep, start *engine.World) *translation {
	s := in.session
	var entries []script.Entry
	for _, b := range steps {
		entries = append(append(entries, b.delays...), b.step)
	}
	other := timeline.New(start)
	visits, skipped := whatif.ReplayOnCluster(s.Sim.Fork(other.Start()), s.Sim.Fork(s.Timeline.Start()), entries)

	t := &translation{stepsAfter: []int{0}, missing: map[int]bool{}, end: other.Start()}
	for _, v := range visits {
		t.steps = append(t.steps, scriptEntriesFor(v.Point))
		t.end = v.Point
		for len(t.stepsAfter) <= v.ScriptSteps {
			t.stepsAfter = append(t.stepsAfter, len(t.steps))
		}
	}

	// The script's end includes the steps that finish its requests.
	t.stepsAfter = t.stepsAfter[:min(len(t.stepsAfter), len(steps))]
	for len(t.stepsAfter) <= len(steps) {
		t.stepsAfter = append(t.stepsAfter, len(t.steps))
	}
	for _, p := range skipped {
		t.missing[p.Step-1] = true
	}
	return t
}

// scriptEntriesFor returns the entries with which a script takes the step to p.
func scriptEntriesFor(p *timeline.Point) []script.Entry {
	entries := script.EntriesFor(p)
	step := &entries[len(entries)-1]
	step.Printed = p.Timing.Timed() // a time can only follow a fingerprint
	if step.Printed && whatif.IsFault(p.Choice, true) {
		step.Author = script.Scripted
	}
	return entries
}

// addTranslation adds the translated steps to the variant, with the marks and the notes of the original ones. The
// narration names those that are impossible, and says if the run ends differently.
func (v *Variant) addTranslation(t *translation, steps []baselineStep, protocol *engine.Protocol) {
	var missing []string // since the last narration
	for i, b := range steps {
		added := t.steps[t.stepsAfter[i]:t.stepsAfter[i+1]]
		if len(added) > 0 {
			v.narrateMissing(missing)
			missing = nil
		}
		for _, e := range b.queued {
			if e.Hides != 0 || t.end.State().System().Knows(e.Choice) == nil {
				v.addEntry(e)
			}
		}
		v.addEntries(b.creditUser(slices.Concat(added...)))

		if t.missing[i] {
			missing = append(missing, narrate.Choice(protocol, b.step.Choice))
		} else {
			v.addMark(b.mark)
		}
		v.addEntries(b.notes)
	}

	ending := ""
	if t.original != nil && v.departure == nil { // otherwise the user's experiment follows
		ending = t.describeEnding()
	}
	if ending == "" {
		v.narrateMissing(missing)
	} else {
		v.addNarration(ending)
	}
}

// describeEnding returns how the ending of the translation differs from that of the baseline, or "".
func (t *translation) describeEnding() string {
	end := t.end.State()
	open := end.History().AllPending()
	if len(open) == 0 || countFinished(end) >= countFinished(t.original.State()) {
		return describeOtherEnding(t.original, t.end)
	}

	requests := prose.FormatEach(open, func(op *engine.Op) string { return end.Protocol().NodeName(op.Client) + "'s " + op.Name })
	unanswered := recfile.UnansweredOpening + prose.ListWith(requests, "or") + "."
	if len(narrate.Violations(t.original)) == len(narrate.Violations(t.end)) {
		return unanswered
	}
	return describeOtherEnding(t.original, t.end) + " " + unanswered
}
