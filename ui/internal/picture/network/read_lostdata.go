package network

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/explain"
)

// lostDataSteps is the number of steps for which a card recalls that its host has lost data.
const lostDataSteps = 60

// noteLostData writes a note such as "lost its disk at step 7" on each host that recently lost data in a crash.
// Once it has restarted, nothing else on its card explains why the data is gone. Any other note takes precedence.
func (f *facts) noteLostData() {
	if !f.highlightsLastStep {
		return
	}

	for p := f.At; p != nil && f.At.Step-p.Step < lostDataSteps; p = p.Parent {
		lost := p.Choice.Kind // a crash that loses data names it here
		if p.Choice.Verb != engine.CrashHost || lost == "" {
			continue
		}

		note := &f.notes[f.net.byID[p.Choice.From].index]
		if note.texts == nil {
			text := describeLostData(lost)
			note.texts = []string{text + " at step " + itoa(p.Step), text}
			note.style = Danger
		}
	}
}

// clearLostQuorums removes the badge of a quorum from each host that has lost its data since that quorum formed.
// "accept quorum" would contradict a card without a vote.
func (f *facts) clearLostQuorums(notes []cardNote) {
	for p := f.At; p.Parent != nil && f.At.Step-p.Step < explain.QuorumLifetime; p = p.Parent {
		c := p.Choice
		if c.Verb != engine.CrashHost {
			continue
		}

		h := f.net.byID[c.From]
		if c.Kind == "" || c.Kind == engine.Volatile { // it loses a promise or a vote only if that was not on disk
			if f.hasForgotten(h, f.overlap.Write, p) || f.hasForgotten(h, f.overlap.Read, p) {
				notes[h.index] = cardNote{}
			}
			continue
		}

		atCrash := f.net.tracker.Quorums(p)
		hasJoinedSince := func(q, old *engine.Quorum) bool {
			isNew := q != nil && (old == nil || q.Tint != old.Tint || !slices.Equal(q.Nodes, old.Nodes))
			return isNew && f.net.isAmong(h, q.Nodes)
		}
		if !hasJoinedSince(f.overlap.Write, atCrash.Write) && !hasJoinedSince(f.overlap.Read, atCrash.Read) {
			notes[h.index] = cardNote{}
		}
	}
}

// hasForgotten reports whether a crash has taken from h the promise or the vote that made it a member of q, and it has
// not regained that since. q may be nil.
func (f *facts) hasForgotten(h *host, q *engine.Quorum, crash *timeline.Point) bool {
	if q == nil || q.Tint.Round == 0 { // only a ballot can be found on a card
		return false
	}
	return slices.ContainsFunc(q.Nodes, func(id engine.NodeID) bool {
		isHeldIn := func(w *engine.World) bool { return showsBallotOf(w.Node(id), q) }
		return f.net.byID[id] == h && isHeldIn(crash.Parent.State()) && !isHeldIn(crash.State()) && !isHeldIn(f.World)
	})
}

// showsBallotOf reports whether a node's card has the ballot of q: in a promise if q reads, and else in a vote.
func showsBallotOf(node engine.Node, q *engine.Quorum) bool {
	card, ok := node.(engine.CardNode)
	return ok && slices.ContainsFunc(card.Card().Rows, func(row engine.Row) bool {
		_, isVote := row.Value.(engine.Vote)
		return row.Tint == q.Tint && isVote != q.Reads
	})
}

// describeLostData returns the words for what a crash has destroyed, given its name in a script.
func describeLostData(name string) string {
	if name == "disk" {
		return "lost its disk"
	}
	return "lost " + sanitize(name)
}
