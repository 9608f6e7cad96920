package rundoc

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/storage/recfile"
)

// writer turns visits into the entries of a script. Copies, the log, exports and the feed of a lecture all use it. It may be
// given any visits whose parents it has, so it generates the jumps, and names points as a reader of its entries will.
type writer struct {
	entries []script.Entry
	at      *timeline.Point
	pending []script.Entry // the inputs since the last move
	moves   int

	*script.Names

	records bool            // steps get today's fingerprints, whatever their source has
	heard   map[string]bool // the responses of external programs so far; nil if the cluster has none
	unsaid  []string        // the lines of those that the caller has not taken
}

func newWriter(start *timeline.Point) *writer {
	w := &writer{at: start, Names: script.NewNames(start)}
	if start.State().Protocol().Outside {
		w.heard = map[string]bool{}
	}
	w.hear(start)
	return w
}

// arrive notes a move to p.
func (w *writer) arrive(p *timeline.Point) {
	w.at, w.pending = p, nil
	w.moves++
	if !w.Has(p) {
		w.Add(p)
		w.hear(p)
	}
}

// hear collects the responses of external programs at p, so that the run can be replayed without them.
func (w *writer) hear(p *timeline.Point) {
	if w.heard == nil {
		return
	}
	for _, text := range p.State().Kept() {
		if !w.heard[text] {
			w.heard[text] = true
			w.unsaid = append(w.unsaid, strings.Split(text, "\n")...)
		}
	}
}

func (w *writer) add(e script.Entry) { w.entries = append(w.entries, e) }

// jumpTo writes a jump to p, unless the entries end there.
func (w *writer) jumpTo(p *timeline.Point) {
	if p != w.at {
		w.writeJump(p)
	}
}

func (w *writer) writeJump(p *timeline.Point) {
	w.add(script.Entry{Kind: script.Back, Text: w.NameOf(p)})
	w.arrive(p)
}

// setInputs writes the lines that make exactly the given inputs pending at p.
func (w *writer) setInputs(p *timeline.Point, inputs []script.Entry) {
	w.jumpTo(p)
	for _, e := range recfile.Transition(w.pending, inputs) {
		if e.Kind == script.Delay && e.Hides == 0 && w.records {
			e.Choice = script.DelayEntry(p, findDelayed(p, e)).Choice
		}
		w.add(e.WithoutComments())
	}
	w.pending = inputs
}

// endAt writes a final position, or the nearest point before it that the entries have.
func (w *writer) endAt(at Position) {
	for !w.Has(at.At) {
		at.At = at.At.Parent
	}
	w.setInputs(at.At, at.Pending)
}

// writeStep writes a step after its inputs.
func (w *writer) writeStep(v *Visit) {
	move, inputs := *v.Move.Entry, v.Inputs
	if w.records && !v.IsOwn {
		move, inputs = recordStep(v.At, v.Author, inputs)
	}

	w.setInputs(v.At.Parent, inputs)
	w.add(move.WithoutComments())
	w.arrive(v.At)
}

// writeMove writes the move of one of a Doc's visits.
func (w *writer) writeMove(d *Doc, v *Visit) {
	switch {
	case v.IsStep:
		w.writeStep(v)
	case v.hides() != 0:
		w.jumpTo(d.visits[v.ID-1].At)
		w.add(script.Entry{Kind: script.Back, N: w.at.Step - v.At.Step, Hides: v.hides()})
		w.arrive(v.At)
	default:
		w.jumpTo(v.At)
	}
}

// writeVisit writes a visit as a recording has it.
func (w *writer) writeVisit(d *Doc, v *Visit) {
	w.writeMove(d, v)
	for _, ev := range v.After {
		if d.belongsInRecording(ev) {
			w.add(withoutComments(ev.Entry))
		}
	}
}

// belongsInRecording reports whether a recording has an entry where its source does. Inputs are written with their step.
func (d *Doc) belongsInRecording(ev script.Event) bool {
	switch e := ev.Entry; e.Kind {
	case script.Delay, script.Queue, script.WhatIf, script.Blank:
		return false
	case script.Unlock: // the header's menu has it
		return false
	case script.Answered: // a question of the file is asked again
		return e.Line == 0
	case script.Comment:
		return (d.IsRecording() || e.Line == 0) && e.Text != script.End().Text
	}
	return ev.Err == nil || !d.source.Changed() // under other settings, an expectation may no longer hold
}

// withoutComments returns an entry without the user's comments. That of a note only says who has written it.
func withoutComments(e *script.Entry) script.Entry {
	bare := e.WithoutComments()
	if e.Kind == script.Narrate {
		bare.Comment = e.Comment
	}
	return bare
}

// recordStep returns the line that a recording has for the step to p, and its inputs. Those are the given ones, with exactly
// the delays that the step's timing has.
func recordStep(p *timeline.Point, author script.Author, given []script.Entry) (move script.Entry, inputs []script.Entry) {
	entries := script.EntriesFor(p)
	move, inputs = entries[len(entries)-1], recfile.OfKind(given, script.WhatIf)
	for _, delay := range entries[:len(entries)-1] {
		isSame := func(e script.Entry) bool {
			return e.Kind == script.Delay && findDelayed(p.Parent, e) == findDelayed(p.Parent, delay)
		}
		if i := slices.IndexFunc(given, isSame); i >= 0 { // it names the author
			choice := delay.Choice
			delay = given[i]
			delay.Choice = choice
		}
		inputs = append(inputs, delay)
	}

	// The line names the script only where a reader could take its step for the user's.
	mayBeFault := p.Timing.Timed() && (p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.FireTimer)
	if author == script.You || mayBeFault || recfile.IsEvidentFault(p.Choice, p.Timing.Timed()) {
		move.Author = author
	}
	return move, append(inputs, recfile.OfKind(given, script.Queue)...)
}

// findDelayed returns the delivery that a delay at p names.
func findDelayed(p *timeline.Point, delay script.Entry) engine.Choice {
	if deliveries, err := delay.Steps(p.State()); err == nil {
		return deliveries[0]
	}
	return delay.Choice
}

// printEntries returns the lines of entries that follow one of a given kind.
func printEntries(previous script.EntryKind, entries []script.Entry) string {
	var text strings.Builder
	for _, e := range entries {
		if e.Kind == previous && (e.Kind == script.Narrate || e.Kind == script.Note) {
			text.WriteByte('\n') // or the two would be read as one
		}
		text.WriteString(e.String() + "\n")
		previous = e.Kind
	}
	return text.String()
}

// stream prints a writer's entries as they come, for a file that only grows.
type stream struct {
	*writer
	lastKind script.EntryKind
}

// flush returns the lines that have been written since the last call. The responses of external programs come first, so that
// a step is never in a file without them.
func (s *stream) flush() string {
	text := script.FormatResponses(s.unsaid) + printEntries(s.lastKind, s.entries)
	if n := len(s.entries); n > 0 {
		s.lastKind = s.entries[n-1].Kind
	}
	s.entries, s.unsaid = s.entries[:0], nil
	return text
}

// EntriesFor returns the lines that a recording has for the step to p: its inputs and the step, with their authors.
func (d *Doc) EntriesFor(p *timeline.Point) []script.Entry {
	step := d.stepTo(p)
	move, inputs := recordStep(p, step.Author, step.Inputs)
	return append(inputs, move)
}
