package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/playback/explain"
)

// This file finds what the bottom edge of each card says: a decision, or the quorums that it is in.

// cardNote is what the picture adds to a host's card.
type cardNote struct {
	texts            []string // for the bottom edge, longest first
	style            Style
	frame            Style        // lights the frame; Plain for none
	compared         []string     // the values to highlight
	step             *engine.Step // the step of the decision; nil for a quorum
	key              string       // the key of a quorum in a store
	refusal, notable bool
	decided          string // the word for the fact that the host's quorum has just decided, such as "chosen"
}

// format returns the fullest text of the note that fits into a width, or else the shortest.
func (note *cardNote) format(width int) Line {
	text := ""
	for _, text = range note.texts {
		if Width(text)+2 <= width {
			return Line{{Text: " " + text + " ", Style: note.style}}
		}
		if Width(text) <= width {
			break
		}
	}
	return Line{{Text: text, Style: note.style}}
}

// readNotes returns the note of each host: what happened to it last. Of one step, a notable decision comes
// first, then the quorum that the step formed, and then a routine decision.
func (f *frame) readNotes() []cardNote {
	notes := make([]cardNote, len(f.hosts))
	if f.At == nil {
		return notes
	}

	if !f.hidesOutcome() && !f.hidden.has(quorumsName) {
		f.overlap = f.tracker.Quorums(f.At)
	}

	// The overlap of quorums is the subject of the store and of Paxos. Elsewhere, old quorums would seem to be
	// about the current request.
	isAboutOverlap := f.extras.hasTable || (!f.hasLogs() && f.words.System == "")
	if isAboutOverlap || f.isQuorumNews() {
		f.noteQuorums(notes)
	}

	// The steps come newest first, so a host keeps the first note that it is offered.
	isFinal := make([]bool, len(f.hosts))
	offer := func(id engine.NodeID, note cardNote) {
		h := f.byID[id]
		isVisible := f.Eyes == nil || f.byID[f.Eyes.Node] == h
		if isFinal[h.index] || !isVisible {
			return
		}
		if faded, isShown := f.fadeOldNote(note); isShown {
			notes[h.index] = faded
			isFinal[h.index] = true
		}
	}

	keepsRoutine := !f.Running && f.At.Choice.Verb != engine.DropMsg // they would outshine the lost message
	for _, s := range f.recent {
		decisions := explain.Decisions(s.Step)
		for _, d := range decisions {
			if d.Notable && f.World.Up(d.Node) {
				offer(d.Node, f.newNotableNote(d, s))
			}
		}

		for _, id := range f.newMembers(s.Step) {
			note := notes[f.byID[id].index]
			isOutshone := f.lastChoice().Verb == engine.CrashHost || (f.hasFocus && !s.fresh)
			if slices.Contains(f.overlap.Both(), id) && !isOutshone {
				note.style = Select | Filled | Bold
				note.frame = Select
				note.compared = strings.Fields(f.displayText(f.overlap.Read.Value))
			}
			offer(id, note)
		}

		for _, d := range decisions {
			if (s.fresh || keepsRoutine) && f.World.Up(d.Node) {
				offer(d.Node, newDecisionNote(d, s.Step))
			}
		}
	}
	return notes
}

// fadeOldNote mutes or hides the note of an earlier step, since only the last step stands out at rest.
func (f *frame) fadeOldNote(note cardNote) (faded cardNote, isShown bool) {
	isOld := note.step != nil && note.step != f.recent[0].Step
	if f.Running || !isOld {
		return note, true
	}
	if f.hasFocus { // it would seem to be about the card's current tally
		return note, false
	}

	note.style = Muted
	note.frame = Plain
	note.compared = nil
	return note, true
}

// newDecisionNote returns the note for a decision. A routine one is quiet, and highlights nothing.
func newDecisionNote(d explain.Decision, step *engine.Step) cardNote {
	note := cardNote{texts: []string{sanitize(d.Text)}, style: Plain | Bold, step: step, refusal: d.Refusal, notable: d.Notable}
	if _, outcome, found := strings.Cut(note.texts[0], ": "); found && !d.Refusal {
		note.texts = append(note.texts, outcome) // on a narrow card, the reason gives way
	}
	if d.Notable {
		note.style, note.compared = Plain|Filled|Bold, d.Compared
	}
	if d.Refusal {
		note.texts[0] = refusedMark + " " + note.texts[0]
		note.style, note.frame = Danger|Filled|Bold, Danger
	}
	return note
}

// newNotableNote is newDecisionNote for a notable decision. Only the newest refusal is filled, and only until
// a crash. In rows, where many cards decide at once, the frames keep their colours.
func (f *frame) newNotableNote(d explain.Decision, s recentStep) cardNote {
	note := newDecisionNote(d, s.Step)
	if !d.Refusal {
		return note
	}

	newest := slices.IndexFunc(f.recent, func(r recentStep) bool { return r.Choice.Verb == engine.CrashHost || explain.Refused(r.Step) })
	isOld := newest >= 0 && f.recent[newest].Step != s.Step
	if isOld {
		note.style = Danger
		note.compared = nil
	}
	if isOld || f.plan.shape == rowShape {
		note.frame = Plain
	}
	return note
}

// newMembers returns the members of the newer quorum in the picture if a step formed it, or else nil.
func (f *frame) newMembers(s *engine.Step) []engine.NodeID {
	shown := cmp.Or(f.overlap.Read, f.overlap.Write)
	if shown == nil || !slices.ContainsFunc(s.Quorums, func(q engine.Quorum) bool {
		return q.Name == shown.Name && q.By == shown.By && slices.Equal(q.Nodes, shown.Nodes)
	}) {
		return nil
	}
	return shown.Nodes
}

// noteQuorums gives a badge to the members of the last write quorum and of the read quorum after it.
func (f *frame) noteQuorums(notes []cardNote) {
	for _, q := range []*engine.Quorum{f.overlap.Write, f.overlap.Read} {
		if q == nil {
			continue
		}
		note := cardNote{texts: f.nameQuorum(q), key: q.Key, style: f.tintHue(q.Tint)}
		if f.areQuorumsApart() && f.isQuorumNews() {
			note.style |= Filled | Bold
		}
		for _, id := range q.Nodes {
			notes[f.byID[id].index] = note
		}
	}

	for _, id := range f.overlap.Both() {
		notes[f.byID[id].index] = cardNote{texts: []string{"in both quorums", "in both"}, key: f.overlap.Read.Key, style: Select | Bold}
	}
}

// nameQuorum returns the marks of a quorum, longest first. That of a client's request names the request.
func (f *frame) nameQuorum(q *engine.Quorum) []string {
	name := f.displayText(q.Name)
	texts := []string{name + " quorum", name}
	if isOfRequest := q.Key != "" && q.Tint.By != "" && q.Tint.Round == 0; !isOfRequest {
		return texts
	}

	owned := f.displayText(string(q.Tint.By)) + "'s " + name
	texts = []string{owned + " quorum", texts[0], name}
	if !q.Reads && q.Value != "" {
		texts = slices.Insert(texts, 0, name+" quorum: "+sanitize(q.Value))
	}
	return texts
}

// areQuorumsApart reports whether a read quorum has missed the write quorum before it.
func (f *frame) areQuorumsApart() bool {
	return f.overlap.Write != nil && f.overlap.Read != nil && len(f.overlap.Both()) == 0
}

// isQuorumNews reports whether the quorums should stand out. In a picture with a focus, that lasts
// for the step that completes one.
func (f *frame) isQuorumNews() bool { return !f.hasFocus || f.newMembers(f.recent[0].Step) != nil }

// addSeparation says so if the quorums do not overlap. That is only a risk, since a replica outside the
// write quorum may have the value too, so it is red only beside a violation or in a small picture.
func (f *frame) addSeparation() {
	if !f.areQuorumsApart() {
		return
	}

	style := Danger | Filled | Bold
	switch {
	case !f.isQuorumNews():
		style = Muted
	case f.hasFocus && !f.hasViolation():
		style = Select
	}
	f.addFootnote(Line{{Text: " quorums do not overlap ", Style: style}}, Line{{Text: " no overlap ", Style: style}})
}

// addDecided lights the quorums that have just decided a fact. A violation is not drawn as a success.
func (f *frame) addDecided() {
	if f.hidesOutcome() || len(f.AtFault) > 0 || f.showsViolation() {
		return
	}
	for _, s := range f.recent {
		for _, kind := range f.sys.Protocol().Facts {
			if s.fresh && kind.Decision != "" && s.after.Facts().Count(kind.ID) > s.From.Facts().Count(kind.ID) {
				f.lightQuorums(s.Step, sanitize(kind.Decision))
				break
			}
		}
	}
}

func (f *frame) lightQuorums(step *engine.Step, word string) {
	for _, q := range step.Quorums {
		if q.Reads && q.Value != "" { // some members may be stale, and so may the value
			continue
		}
		for _, id := range q.Nodes {
			h, counter := f.byID[id], f.byID[q.By]
			if h == nil {
				continue
			}
			f.notes[h.index].decided = word
			if counter != nil && counter != h && !f.cuts.has(h, counter) {
				route := f.route(counter, h)
				if f.plan.shape != rowShape {
					route = f.route(h, counter)
				}
				f.lightLink(route, route.Path, Good, Recent)
			}
		}
	}
}
