package multipaxos

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/paxos/internal/card"
)

// describeFate implements [declare.Display.DescribeFate]. before and after are the states around
// one fault or repair. If a server has restarted, the result describes what it has missed. If the leader is
// lost, it describes how much of the log survives. Both claims rely on the protocol's safety proof.
func (c *cluster) describeFate(before, after *engine.World) progress.Fate {
	if !card.IsGuaranteed(after, oneValue) {
		return progress.Fate{}
	}

	for _, id := range c.servers {
		was := before.Node(id).(server)
		now := after.Node(id).(server)

		switch {
		case !before.Up(id) && after.Up(id):
			return progress.Fate{State: now.describeLag(after)}
		case was.asContender(before).HasLostLead(now.asContender(after)):
			return was.describeSurvival(after)
		}
	}
	return progress.Fate{}
}

// describeSurvival says what the successor of a lost leader does with the chosen slots, and with the open ones.
func (s server) describeSurvival(w *engine.World) progress.Fate {
	chosen := listChosenSlots(w)
	var open []int
	for _, p := range s.proposals {
		if !slices.Contains(chosen, p.slot) {
			open = append(open, p.slot)
		}
	}

	var sentences []string
	if chosen != nil {
		sentences = append(sentences, card.ListPositions("Slot", "Slots", chosen)+prose.Plural(len(chosen), " stays", " stay")+" chosen.")
	}

	up := slices.DeleteFunc(slices.Clone(s.c.servers), func(id engine.NodeID) bool { return !w.Up(id) })
	isTakeoverNext := open != nil && !w.Up(s.id) && 2*len(up) > len(s.c.servers)
	switch {
	case isTakeoverNext:
		sentences = append(sentences, fmt.Sprintf(prose.Plural(len(open),
			"The command in %s survives only if Phase 1 finds a vote.",
			"The commands in %s survive only if Phase 1 finds votes."), listSlots(open)))
	case open != nil: // the caption of a partition or a blocked cluster has room for only a short sentence
		sentences = append(sentences, card.ListPositions("Slot", "Slots", open)+prose.Plural(len(open),
			" is not chosen yet. Its command survives only if Phase 1 finds a vote.",
			" are not chosen yet. Each command survives only if Phase 1 finds a vote."))
	}
	return progress.Fate{State: strings.Join(sentences, " "), NeedsRoom: isTakeoverNext}
}

// describeLag says which chosen slots the server has not learned, or returns "".
func (s server) describeLag(w *engine.World) string {
	lag := findLag(w, s.id)
	if lag.Positions == "" {
		return ""
	}
	return fmt.Sprintf("%s has not learned what is chosen in %s, and has to catch up.", card.Name(w, s.id), lag.Positions)
}

// findLag implements [declare.Role.FindLag].
func findLag(w *engine.World, id engine.NodeID) progress.Lag {
	s := w.Node(id).(server)
	missing := slices.DeleteFunc(listChosenSlots(w), s.hasLearned)
	if len(missing) == 0 || !card.IsGuaranteed(w, oneValue) {
		return progress.Lag{}
	}
	return progress.Lag{Positions: listSlots(missing), IsOver: func(later *engine.World) bool {
		now := later.Node(s.id).(server)
		return !slices.ContainsFunc(missing, func(slot int) bool { return !now.hasLearned(slot) })
	}}
}

func (s server) hasLearned(slot int) bool {
	_, isInLog := s.log.valueAt(slot)
	return isInLog || slot <= s.snapshotSlot
}

// listChosenSlots returns the slots with a chosen value, in ascending order.
func listChosenSlots(w *engine.World) (chosen []int) {
	for fact := range w.Facts().Of(factChosen) {
		slot, _ := strconv.Atoi(fact.Key)
		chosen = append(chosen, slot)
	}
	slices.Sort(chosen)
	return slices.Compact(chosen)
}

func listSlots(slots []int) string { return card.ListPositions("slot", "slots", slots) }

// describeLoss implements [declare.Role.DescribeLoss]. It explains why the server can do without the lost message m,
// or how it will catch up. It returns "" if there is no such reassurance.
func describeLoss(w *engine.World, m *engine.Message) string {
	s := w.Node(m.To).(server)
	name := card.Name(w, s.id)
	switch body := m.Body.(type) {
	case decide:
		if !s.hasLearned(body.Slot) {
			return fmt.Sprintf("Slot %d is already chosen. %s can ask for it after a later heartbeat.", body.Slot, name)
		}
	case accepted:
		if s.hasLearned(body.Slot) {
			return fmt.Sprintf("%s already knows that slot %d is chosen.", name, body.Slot)
		}
	case promise:
		if s.phase == leading && body.N == s.tried {
			return name + " already has promises from a majority."
		}
	case heartbeat:
		sender := w.Node(m.From).(server)
		knowsHigherBallot := body.N.Less(s.seen) || body.N.Less(s.tried)
		isFromCurrentLeader := sender.asContender(w).CanCommit() && !knowsHigherBallot
		if s.phase == following && isFromCurrentLeader {
			return "A later heartbeat makes up for it, unless " + name + " times out first."
		}
	}
	return ""
}
