// Package outlook says what a step means, above all a fault or a repair. It compares what the protocol
// declares before and after the step; see package progress.
//
// Suppose that P1 needs two promises from three acceptors, and has sent its three Prepares.
//
//   - The user drops the Prepare to A1. [Of] returns the protocol's report for the states before and after.
//     Both have a wait of P1, which three replies could end before, and two now. [Describe] picks the wait
//     that is most affected, and says that P1 can still get its quorum.
//   - The user drops the Prepare to A2 too. Only one reply can come, so this attempt cannot finish. The
//     cluster is not blocked, since a retry can reach every acceptor.
//   - The user crashes A1 and A2. Now no attempt can get a quorum, and the [Consequence] has Blocks set.
//
// Nothing is searched: the protocol counts the replies, and this package chooses what to say about them.
//
// Captions and previews share one order of importance:
//
//  1. a violation (which package show adds), a surprise, or a loss of safety;
//  2. a change of role or outcome: a lost leader, a blocked cluster;
//  3. what each side can still do;
//  4. the leading attempt;
//  5. the rest.
package outlook

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
	"synod/internal/styled"
	"synod/ui/internal/playback/delay"
)

// Of returns the protocol's report on a state. It is zero if the protocol declares no waits.
func Of(w *engine.World) progress.Report {
	if source := findSource(w); source != nil {
		return source.Progress(w)
	}
	return progress.Report{}
}

func findSource(w *engine.World) progress.Source[*engine.World] {
	for _, spec := range w.System().Nodes() {
		if source, ok := spec.Node.(progress.Source[*engine.World]); ok {
			return source
		}
	}
	return nil
}

// Consequence is what a step means. Its texts have the names of the picture.
type Consequence struct {
	Text   string         // sentences, the most important first; may be empty
	Risk   string         // the sentences of Text about data that is lost or in danger
	Blocks bool           // the cluster is blocked from now on
	Wait   *progress.Wait // the wait that Text is about, after the step; may be nil

	waiter string // the name of Wait.Node
}

// DescribeAt returns the consequence of the step that led to p, which is not the start of a run.
func DescribeAt(p *timeline.Point) Consequence {
	return Describe(p.Parent.State(), p.State(), p.Choice, delay.Set(p.Timing.Delayed))
}

// Describe returns the consequence of the step c between two states. It is zero unless c is a fault, a
// repair or a surprise. delayed has the messages that the user is keeping back.
func Describe(before, after *engine.World, c engine.Choice, delayed delay.Set) Consequence {
	consequence := describeStep(before, after, c, delayed)
	isCut := c.Verb == engine.PartitionHosts || c.Verb == engine.CutLink
	if isCut && cutsOnlyDownHosts(before, after) {
		consequence.Text = join("It cuts off only what is down, so it changes nothing yet.", consequence.Text)
	}
	if c.Verb == engine.PartitionHosts && hasOtherCuts(after, c) {
		consequence.Text = join("Earlier cuts remain.", consequence.Text) // the new partition alone would not explain the text
	}

	// A protocol without progress reports words its own obstacles, and has applied the label set to them.
	isRelabeled := consequence.Blocks && findSource(after) == nil
	if !isRelabeled {
		consequence.Text = relabel(after, consequence.Text)
	}
	if consequence.Wait != nil {
		consequence.waiter = Name(after.System(), engine.NodeID(consequence.Wait.Node))
	}

	surprise := FindSurprise(before, after)
	if surprise.Headline != "" { // a surprise already says what has become of the data
		consequence.Risk = ""
	}
	consequence.Text = join(surprise.Headline, surprise.Reason, consequence.Risk, consequence.Text)
	return consequence
}

// FindSurprise returns what the protocol finds surprising in the step between two states. It is usually zero.
func FindSurprise(before, after *engine.World) progress.Surprise {
	for _, spec := range after.System().Nodes() {
		if source, ok := spec.Node.(progress.SurpriseSource[*engine.World]); ok {
			surprise := source.FindSurprise(before, after)
			surprise.Headline = relabel(after, surprise.Headline)
			surprise.Reason = relabel(after, surprise.Reason)
			return surprise
		}
	}
	return progress.Surprise{}
}

// describeStep compares the protocol's progress reports before and after a fault or a repair. It returns
// zero for any other step.
func describeStep(before, after *engine.World, c engine.Choice, delayed delay.Set) Consequence {
	ch := change{before: before, after: after}
	switch c.Verb {
	case engine.DropMsg, engine.DupMsg:
		ch.message = findDeliverable(before, c)
		if ch.message == nil || findSource(after) == nil {
			return Consequence{}
		}
	case engine.CrashHost, engine.CutLink, engine.PartitionHosts:
		ch.isOutage = true
	case engine.RestartHost, engine.HealLink:
		// A repair has no message, and is no outage.
	default:
		return Consequence{}
	}

	ch.was = Of(before)
	ch.now = Of(after)
	ch.clearUnrelatedHindrances()
	if delayed != "" {
		ch.meanwhile = Of(delayed.RemoveFrom(after))
	}

	consequence := ch.describe(c.Verb)
	consequence.Wait = ch.discountDelays(consequence.Wait)
	return consequence
}

func (ch *change) describe(verb engine.Verb) Consequence {
	switch obstacle := ch.findNewObstacle(); {
	case ch.message == nil:
		return ch.describeOutageOrRepair(obstacle)
	case obstacle != "":
		return ch.describeBlocking(obstacle)
	case verb == engine.DropMsg:
		return ch.describeDrop()
	}
	return ch.describeDuplicate()
}

// clearUnrelatedHindrances keeps a caption from blaming the wrong fault. A wait keeps its hindrance, a clause
// such as ": A is down", only if this outage has hit a wait that could finish, or if the clause is not new.
func (ch *change) clearUnrelatedHindrances() {
	for i := range ch.now.Waits {
		now := &ch.now.Waits[i]
		was := findWait(ch.was, now)
		if was == nil {
			continue
		}

		isCause := (ch.isOutage && was.CanFinish) || was.Hindrance == now.Hindrance
		if !isCause {
			now.Hindrance = ""
		}
	}
}

// describeBlocking describes a change that blocks the cluster. For a message, it starts with who needed it.
func (ch *change) describeBlocking(obstacle string) Consequence {
	was, now := ch.findMostAffected()
	if ch.message != nil && now != nil && now.Obstacle == "" {
		return Consequence{Text: join(ch.describeWait(was, now), obstacle), Blocks: true, Wait: now}
	}
	return Consequence{Text: join(ch.now.Decided, obstacle, DescribeLostLeader(ch.before, ch.after)), Blocks: true}
}

// IsDecision reports whether facts of a kind decide a value. A protocol declares that by their glyph, and
// nothing else needs to know which one.
func IsDecision(kind *engine.FactKind) bool { return kind != nil && kind.Glyph == styled.Star }

// IsErrorReply reports whether a message tells a client that its request has failed.
func IsErrorReply(sys *engine.System, m *engine.Message) (isError bool) {
	defer func() { _ = recover() }() // a Chip that panics declares nothing
	body, ok := m.Body.(engine.ChipBody)
	return ok && sys.Role(m.To).Client && body.Chip().Denied
}

// change is a fault or a repair, with the reports before and after it.
type change struct {
	before, after *engine.World
	was, now      progress.Report
	meanwhile     progress.Report // now, but without the delayed messages; zero if there are none
	message       *engine.Message // the one that is dropped or duplicated
	isOutage      bool            // it is a crash, a cut or a partition
}

// findNewObstacle says what blocks the cluster since the change, or returns "".
func (ch *change) findNewObstacle() string {
	switch {
	case ch.now.IsBlocked && !ch.was.IsBlocked:
		return join("The cluster is blocked.", ch.now.Capacity, ch.suggestRestart())
	case ch.now.Capacity != "": // the protocol reports on its quorums, so IsBlocked is conclusive
		return ""
	case !ch.isOutage:
		return ""
	}
	return ch.findNewlyUnmetNeed()
}

// findNewlyUnmetNeed returns a sentence about something that the protocol needs for progress and lacks
// since the change, or "".
func (ch *change) findNewlyUnmetNeed() string {
	for _, need := range ch.after.System().Needs() {
		was, now := need.Missing(ch.before), need.Missing(ch.after)
		i := slices.IndexFunc(now, func(line string) bool { return !slices.Contains(was, line) })
		if i >= 0 && len(now) > len(was) { // otherwise the same obstacle only reads differently
			return "Blocked now: " + ch.nameAll(now[i]) + "."
		}
	}

	blocks := func(item engine.Status) bool { return item.Blocks }
	status := ch.after.Status() // a quorum may be lost while no node is waiting for one
	if i := slices.IndexFunc(status, blocks); i >= 0 && !slices.ContainsFunc(ch.before.Status(), blocks) {
		return "Blocked now: " + ch.nameAll(status[i].Text) + "."
	}
	return ""
}

// DescribeLostLeader says that a node has stopped leading in the step between two states, or returns "". A
// protocol that declares no waits is left to say so in its own words.
func DescribeLostLeader(before, after *engine.World) string {
	for _, node := range after.System().Nodes() {
		if Leads(before, node.ID) && !Leads(after, node.ID) && findSource(after) != nil {
			return Name(after.System(), node.ID) + relabel(after, " is no longer the leader.")
		}
	}
	return ""
}

// Leads reports whether a node is up, and believes that it is the leader.
func Leads(w *engine.World, id engine.NodeID) bool {
	leads := w.System().Role(id).Leads
	return leads != nil && w.Up(id) && leads(w.Node(id))
}

// join joins the sentences that are not empty.
func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
