package outlook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/internal/progress"
	"synod/internal/prose"
)

// This file picks the attempt that a consequence is about, and words its prospects.

// findMostAffected returns a wait before and after the change, or nils if none has changed. One whose
// outcome has changed comes before one that only has other replies coming.
func (ch *change) findMostAffected() (was, now *progress.Wait) {
	for i := range ch.now.Waits {
		b := &ch.now.Waits[i]
		a := findWait(ch.was, b)
		switch {
		case a == nil:
		case a.CanFinish != b.CanFinish || (a.Obstacle == "") != (b.Obstacle == ""):
			return a, b
		case now == nil && len(a.Coming) != len(b.Coming):
			was, now = a, b
		}
	}
	return was, now
}

// findLeading is findMostAffected, except that a rival attempt which cannot win gives way to one that can.
func (ch *change) findLeading() (was, now *progress.Wait) {
	was, now = ch.findMostAffected()
	if winner := ch.findWinner(now); winner != nil {
		return cmp.Or(findWait(ch.was, winner), winner), winner
	}
	return was, now
}

// findWinner returns a rival of loser that can win. It returns nil if loser is nil, or can win itself.
func (ch *change) findWinner(loser *progress.Wait) *progress.Wait {
	if loser == nil || !loser.IsRival || (loser.CanWin() && loser.Obstacle == "") {
		return nil
	}

	for i := range ch.now.Waits {
		if wait := &ch.now.Waits[i]; wait.IsRival && wait.CanWin() && wait.Obstacle == "" {
			return wait
		}
	}
	return nil
}

// mentionWinner returns a sentence about the rival that findWinner finds, or "".
func (ch *change) mentionWinner(loser *progress.Wait) string {
	winner := ch.findWinner(loser)
	switch {
	case winner == nil:
		return ""
	case !ch.discountDelays(winner).CanFinish:
		return ch.describeDelayed(winner)
	}
	return ch.name(winner.Node) + " can still " + winner.Goal + "."
}

// describeStalemate says that there are rival attempts, of which none can win, or returns "".
func (ch *change) describeStalemate() string {
	isRival := func(wait progress.Wait) bool { return wait.IsRival }
	isAlive := func(wait progress.Wait) bool { return !wait.IsPassive && wait.CanWin() }
	isUndecided := ch.now.Decided == "" && ch.now.Decidable == ""
	mayNameLeader := ch.now.CapacityFirst // a caption that says who leads must not also claim a stalemate

	if isUndecided && !mayNameLeader && slices.ContainsFunc(ch.now.Waits, isRival) && !slices.ContainsFunc(ch.now.Waits, isAlive) {
		return "No current attempt can succeed without a retry."
	}
	return ""
}

// discountDelays returns a wait, which may be nil, without the replies that depend on a delayed message.
func (ch *change) discountDelays(wait *progress.Wait) *progress.Wait {
	if wait == nil {
		return nil
	}
	return cmp.Or(findWait(ch.meanwhile, wait), wait)
}

// describeDelayed describes an attempt that can finish, but not without a delayed message.
func (ch *change) describeDelayed(wait *progress.Wait) string {
	return ch.name(wait.Node) + " cannot " + ch.discountDelays(wait).Goal + " until a delayed message is released."
}

// findWait returns the same attempt in another report, or nil.
func findWait(r progress.Report, wait *progress.Wait) *progress.Wait {
	for i, other := range r.Waits {
		if other.Node == wait.Node && other.ID == wait.ID {
			return &r.Waits[i]
		}
	}
	return nil
}

// describeWait describes whether an attempt can finish, with its count of replies, and what follows if it cannot.
// was and now are the attempt before and after the change. An obstacle, such as a missing quorum, stops every
// attempt of the node, so it takes precedence.
func (ch *change) describeWait(was, now *progress.Wait) string {
	node := ch.name(now.Node)
	goal := now.Goal + now.Hindrance
	withoutDelayed := ch.discountDelays(now)
	count := ch.describeCount(withoutDelayed)
	claim := func(can string) string { return join(node+" "+can+" "+goal+".", count) }

	switch {
	case now.Obstacle != "" && now.IsPassive:
		return now.Obstacle
	case now.Obstacle != "":
		return join("No attempt by "+node+" can finish.", now.Obstacle)
	case now.Preempted != "":
		return join(ch.describeStalemate(), now.Preempted)
	case now.CanFinish && !withoutDelayed.CanFinish:
		return join(ch.describeDelayed(now), count)
	case now.CanFinish && was.CanFinish:
		return claim("can still")
	case now.CanFinish:
		return claim("can now")
	case was.Obstacle != "" && now.IsPassive:
		return node + " is connected to a quorum again."
	case was.Obstacle != "":
		return join(node+" reaches a quorum again, but too late for this attempt.", now.Otherwise)
	case was.CanFinish:
		return join(claim("can no longer"), now.Otherwise)
	}
	return join(claim("was already unable to"), now.Otherwise)
}

// describeUnaffected is describeWait for a wait that is the same before and after the change.
func (ch *change) describeUnaffected(wait *progress.Wait) string { return ch.describeWait(wait, wait) }

// describeCount returns a sentence such as "It needs 2 more promises, and 2 can arrive (A2, A3)."
func (ch *change) describeCount(wait *progress.Wait) string {
	if wait.Reply == (progress.Noun{}) {
		return ""
	}
	needed := "a quorum of " + wait.Reply.Many
	if wait.Missing > 0 {
		needed = prose.Count(wait.Missing, "more "+wait.Reply.One, "more "+wait.Reply.Many)
	}
	senders := prose.FormatEach(slices.Sorted(slices.Values(wait.Coming)), ch.name)
	coming := fmt.Sprintf("%d can arrive (%s)", len(wait.Coming), strings.Join(senders, ", "))
	switch {
	case len(wait.Coming) == 0:
		coming = "none can arrive"
	case !wait.CanFinish:
		coming = "only " + coming
	}
	return "It needs " + needed + ", and " + coming + "."
}

// Tally returns the count of the wait that a consequence is about, in several lengths, such as
// "P2 needs 2 promises; 2 can still arrive". It returns nil if there is none.
func (c Consequence) Tally() []string {
	wait := c.Wait
	if wait == nil || wait.Missing == 0 || wait.Preempted != "" {
		return nil
	}
	return []string{
		fmt.Sprintf("%s needs %s; %d can still arrive", c.waiter, prose.Count(wait.Missing, wait.Reply.One, wait.Reply.Many), len(wait.Coming)),
		fmt.Sprintf("%s needs %d more; %d can come", c.waiter, wait.Missing, len(wait.Coming)),
	}
}
