package multipaxos

import (
	"fmt"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// This file has the captions of the opening, which lead from one value to a log.

// findSurprise implements [declare.Display.FindSurprise].
func (c *cluster) findSurprise(before, after *engine.World) progress.Surprise {
	if !c.isOpening(before) || !c.isUndisturbed(after) {
		return progress.Surprise{}
	}

	for _, id := range c.servers {
		if s := after.Node(id).(server); s.phase != following {
			lesson := s.narrateOpening(before, after)
			lesson.IsLesson = lesson.Headline != ""
			return lesson
		}
	}
	return progress.Surprise{}
}

// narrateOpening returns the caption for a step in the ballot of s, which is the run's first.
func (s server) narrateOpening(before, after *engine.World) progress.Surprise {
	old := before.Node(s.id).(server)
	name, n := card.Name(after, s.id), after.System().Protocol().Named(s.tried.String())

	if old.tried != s.tried {
		return progress.Surprise{
			Mark:     n,
			Headline: name + " starts Phase 1 for a log: a row of numbered slots.",
			Reason: "Each slot is one Paxos, which chooses one command of a client. Every server is a proposer, " +
				"an acceptor and a learner.",
		}
	}
	if promise, isNew := card.FindNewFact(before, after, factPromise); isNew && s.phase == preparing {
		return progress.Surprise{
			Mark: "promised",
			Headline: card.Name(after, s.c.servers[s.c.acceptors.Index(promise.Node)]) +
				" promises ballot " + n + ", for every slot at once.",
			Plural: "{node} promise ballot " + n + ", for every slot at once.",
			Reason: "Prepare carries no value, so it need not wait for the commands.",
		}
	}
	if proposed, isNew := card.FindNewFact(before, after, factFree); isNew && old.phase == leading {
		return narrateProposal(name, proposed)
	}
	if _, isNew := card.FindNewFact(before, after, factChosen); isNew && after.Facts().Count(factChosen) == openingCommands {
		return progress.Surprise{
			Mark:     "★ 2 slots",
			Headline: "Two slots are filled, each by its own Paxos.",
			Reason:   "So two values are chosen, and agreement holds: it allows one value per slot. Servers execute the slots in order.",
		}
	}

	hasSuccessor := len(s.c.servers) > 2 && s.c.candidates > 1
	if hasSuccessor && countAnswered(after) == openingCommands {
		return progress.Surprise{
			Mark:     "answered",
			Headline: "Two requests are answered. The log grows like this while " + name + " leads.",
			Reason:   "What happens if you crash " + name + "?",
		}
	}
	return progress.Surprise{}
}

// narrateProposal returns the caption for a leader's proposal of a client's command.
func narrateProposal(leader string, proposed engine.Fact) progress.Surprise {
	_, slot := ballot.ParseAt(proposed.Key)
	lesson := progress.Surprise{
		Mark:     "Phase 2",
		Headline: fmt.Sprintf("%s proposes '%s' in slot %d.", leader, stripRequestID(proposed.Value), slot),
		Reason:   "This is the usual Phase 2: Accept goes out, and Accepted comes back.",
	}
	if slot > 1 {
		lesson.Mark = "no Prepare"
		lesson.Reason = "It sends no Prepare: the promises cover this slot too. So one round trip is enough."
	}
	return lesson
}
