package twophase

import (
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/paxos/internal/card"
)

// reportProgress implements [declare.Display.Progress]. It reports whether the transaction can still commit, and what each database
// can do without the coordinator.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	co := w.Node(coordinatorID).(coordinator)
	r := progress.Report{CapacityFirst: true}
	if co.decision != undecided && c.persistDecision {
		r.Decided = "The decision to " + co.decision.String() + " is final."
	}
	if w.Up(coordinatorID) && co.collecting {
		r.Waits = append(r.Waits, co.voteWait(w))
	}

	sentences := []string{co.describeProspects(w, r.Waits)}
	for _, id := range c.databases {
		sentences = append(sentences, c.describeDatabase(w, id))
		r.IsBlocked = r.IsBlocked || (c.waitInDoubt && c.describeBlocking(w, id) != "" && !c.canLearnInFlight(w, id))
	}
	r.IsBlocked = r.IsBlocked && r.Waits == nil // a coordinator that collects votes will still answer its client
	r.LacksQuorum = r.IsBlocked
	r.Capacity = progress.RankCapacity(r.LacksQuorum, sentences...)
	return r
}

// voteWait returns the coordinator's wait for the yes votes. Nothing resends a Prepare or a vote.
func (co coordinator) voteWait(w *engine.World) progress.Wait {
	_, delivered := w.Drain(func(m *engine.Message) bool { return m.Kind == kindPrepare || m.Kind == kindYes })
	votes := co.yes
	for _, m := range delivered {
		if m.Kind == kindYes {
			votes |= co.c.databases.Bit(m.From)
		}
	}

	wait := progress.Wait{
		Node: string(coordinatorID), Goal: "commit the transaction", Reply: progress.Noun{One: "yes vote", Many: "yes votes"},
		Coming: co.c.databases.Words(votes &^ co.yes), CanFinish: co.c.commitQuorum.Has(votes), Otherwise: "It will abort.",
	}
	if co.c.allVoteYes {
		wait.Missing = len(co.c.databases) - co.yes.Size()
	}
	return wait
}

// describeProspects returns a sentence on what the coordinator can still do. waits is empty before the commit is requested.
func (co coordinator) describeProspects(w *engine.World, waits []progress.Wait) string {
	name := card.Name(w, coordinatorID)
	reached := co.c.databases.Linked(w, coordinatorID)
	missing := prose.List(card.Names(w, co.c.databases.List(co.c.databases.All()&^reached)))
	canCommit := co.c.commitQuorum.Has(reached)
	if waits != nil {
		canCommit = waits[0].CanFinish
	}

	switch {
	case !w.Up(coordinatorID) && co.decision == undecided:
		return name + " has decided nothing, so the transaction can only abort."
	case !w.Up(coordinatorID):
		return name + " will announce its decision when it restarts."
	case missing == "":
		return name + " reaches every database."
	case co.decision == undecided && !canCommit:
		return name + " cannot reach " + missing + ", so the transaction cannot commit."
	}
	return name + " cannot reach " + missing + "."
}

// describeDatabase returns a sentence on what a database can do without the coordinator. It returns "" if the
// database is down, has finished or reaches the coordinator.
func (c *cluster) describeDatabase(w *engine.World, id engine.NodeID) string {
	name, state := card.Name(w, id), w.Node(id).(database).state
	switch {
	case !w.Up(id) || w.Connected(id, coordinatorID) || state.knownOutcome() != undecided:
		return ""
	case state == working:
		return name + " has not voted, so it may abort by itself."
	case c.informantOf(w, id) != "":
		return name + " is in doubt, but can ask " + card.Name(w, c.informantOf(w, id)) + "."
	case c.canLearnInFlight(w, id):
		return name + " is in doubt, but the outcome is on its way."
	case !c.waitInDoubt:
		return name + " is in doubt, and will roll back without knowing the outcome."
	}
	return name + " has voted yes, and must wait in doubt."
}

// canLearnInFlight reports whether the outcome is on its way to a database, or to another that it can ask.
func (c *cluster) canLearnInFlight(w *engine.World, id engine.NodeID) bool {
	return slices.ContainsFunc(c.databases, func(other engine.NodeID) bool { return w.Connected(id, other) && isOutcomeInFlight(w, other) })
}
