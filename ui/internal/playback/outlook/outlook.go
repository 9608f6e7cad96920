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
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/progress"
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
	Blocks bool           // the cluster is blocked from now on
	Wait   *progress.Wait // the wait that Text is about, after the step; may be nil

	waiter string // the name of Wait.Node
}

// Describe returns the consequence of the step c between two states. It is zero unless c is a fault, a
// repair or a surprise.
func Describe(before, after *engine.World, c engine.Choice) Consequence {
	consequence := describeStep(before, after, c)
	isCut := c.Verb == engine.PartitionHosts || c.Verb == engine.CutLink
	if isCut && cutsOnlyDownHosts(before, after) {
		consequence.Text = join("It cuts off only what is down, so it changes nothing yet.", consequence.Text)
	}
	if c.Verb == engine.PartitionHosts && hasOtherCuts(after, c) {
		consequence.Text = join(consequence.Text, "Earlier cuts remain.")
	}
	if !consequence.Blocks || findSource(after) != nil { // the needs have the words of the label set already
		consequence.Text = relabel(after, consequence.Text)
	}
	if consequence.Wait != nil {
		consequence.waiter = Name(after.System(), engine.NodeID(consequence.Wait.Node))
	}

	surprise := FindSurprise(before, after)
	consequence.Text = join(surprise.Headline, surprise.Reason, consequence.Text)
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

// cutsOnlyDownHosts reports whether a step has cut links, none of which joins two running hosts or carries a
// message that could have arrived.
func cutsOnlyDownHosts(before, after *engine.World) bool {
	cuts := slices.DeleteFunc(slices.Clone(after.Cuts()), func(link [2]engine.HostID) bool { return before.Cut(link[0], link[1]) })
	isInUse := func(link [2]engine.HostID) bool { return after.HostUp(link[0]) && after.HostUp(link[1]) }
	isStopped := func(e engine.Envelope) bool { return before.Blocked(e.Message) == "" && after.Blocked(e.Message) != "" }
	return len(cuts) > 0 && !slices.ContainsFunc(cuts, isInUse) && !slices.ContainsFunc(after.Flight(), isStopped)
}

// hasOtherCuts reports whether w has cut links besides those of a partition.
func hasOtherCuts(w *engine.World, partition engine.Choice) bool {
	healed, _, err := w.Take(engine.Choice{Verb: engine.HealLink})
	if err != nil {
		return false
	}
	alone, _, err := healed.Take(partition)
	return err == nil && len(alone.Cuts()) < len(w.Cuts())
}

func describeStep(before, after *engine.World, c engine.Choice) Consequence {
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
	default:
		return Consequence{}
	}

	ch.was = Of(before)
	ch.now = Of(after)
	ch.clearUnrelatedHindrances()

	switch obstacle := ch.findNewObstacle(); {
	case obstacle != "":
		return ch.describeBlocking(obstacle)
	case c.Verb == engine.DropMsg:
		return ch.describeDrop()
	case c.Verb == engine.DupMsg:
		return ch.describeDuplicate()
	}

	consequence := ch.describeConnectivity()
	consequence.Text = join(DescribeLostLeader(before, after), consequence.Text)
	return consequence
}

// clearUnrelatedHindrances keeps a caption from blaming the wrong fault. An outage is the cause only if it
// has just ended the wait, or was in the way before.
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
	return Consequence{Text: join(obstacle, DescribeLostLeader(ch.before, ch.after), ch.now.Decided), Blocks: true}
}

// findDeliverable returns the message that c names, or nil if it could not have arrived anyway.
func findDeliverable(w *engine.World, c engine.Choice) *engine.Message {
	_, step, err := w.Take(c)
	if err != nil || w.On(engine.Bag).Blocked(step.Taken) != "" {
		return nil
	}
	return step.Taken
}

// IsDecision reports whether facts of a kind decide a value. A protocol declares that by their glyph, and
// nothing else needs to know which one.
func IsDecision(kind *engine.FactKind) bool { return kind != nil && kind.Glyph == "★" }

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
	message       *engine.Message // the one that is dropped or duplicated
	isOutage      bool            // it is a crash, a cut or a partition
}

// findNewObstacle says what blocks the cluster since the change, or returns "".
func (ch *change) findNewObstacle() string {
	switch {
	case ch.now.IsBlocked && !ch.was.IsBlocked:
		return "The cluster is blocked. " + ch.now.Capacity
	case ch.now.Capacity != "" || !ch.isOutage:
		return ""
	}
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

// describeDrop says who needed a lost message: a node that waits for a quorum, a client, or nobody.
func (ch *change) describeDrop() Consequence {
	m := ch.message
	hasCopy := slices.ContainsFunc(ch.after.Flight(), func(e engine.Envelope) bool { return e.Same(m) })

	remark := "" // what the receiver misses
	receiver, describesLoss := ch.after.Node(m.To).(progress.LossSource[*engine.World, *engine.Message])
	if describesLoss && !hasCopy {
		remark = receiver.DescribeLoss(ch.after, m)
	}

	if was, now := ch.findMostAffected(); now != nil {
		return Consequence{Text: join(ch.now.Decided, ch.describeWait(was, now), ch.mentionWinner(now), remark), Wait: now}
	}
	if hasCopy {
		return Consequence{}
	}

	remark = cmp.Or(remark, describeRejection(ch.before, m))
	isClient := func(id engine.NodeID) bool { return ch.after.System().Role(id).Client }
	if !isClient(m.From) && !isClient(m.To) {
		return Consequence{Text: join("No "+ch.now.Subject+" depends on it.", remark, ch.now.Decided)}
	}

	for _, wait := range ch.now.Waits {
		if wait.ID == m.Key && isClient(engine.NodeID(wait.Node)) {
			return Consequence{Text: join(remark, ch.describeWait(&wait, &wait)), Wait: &wait}
		}
	}
	return Consequence{Text: cmp.Or(remark, ch.describeClientLoss())}
}

// describeClientLoss says what a client that declares no wait makes of a lost request or response.
func (ch *change) describeClientLoss() string {
	m := ch.message
	for _, id := range []engine.NodeID{m.From, m.To} {
		if op := ch.after.History().Pending(id); op != nil {
			return ch.name(string(id)) + " goes on waiting, and cannot tell whether its " + op.Name + " has been carried out."
		}
	}
	return ""
}

// describeRejection says that the receiver of a message would refuse or ignore it in w, or returns "".
func describeRejection(w *engine.World, m *engine.Message) string {
	step, err := w.Explain(m.Choice(engine.DeliverMsg))
	if err != nil {
		return ""
	}
	for _, why := range step.Whys {
		if rule := w.System().Protocol().Rule(why.Rule); rule != nil && rule.Refusal != "" && why.Node == m.To {
			return Name(w.System(), m.To) + " would have refused it."
		}
	}
	if step.Idle() {
		return Name(w.System(), m.To) + " would have ignored it."
	}
	return ""
}

// describeDuplicate delivers both copies, to see what the second does.
func (ch *change) describeDuplicate() Consequence {
	deliver, receiver := ch.message.Choice(engine.DeliverMsg), ch.name(string(ch.message.To))
	if was, now := ch.findMostAffected(); now != nil {
		return Consequence{Text: join("Both copies can count.", ch.describeWait(was, now)), Wait: now}
	}
	once, _, err := ch.after.Take(deliver)
	if err != nil {
		return Consequence{}
	}
	twice, second, err := once.Take(deliver)
	switch {
	case err != nil:
		return Consequence{}
	case !slices.Equal(once.Node(deliver.To).AppendTo(nil), twice.Node(deliver.To).AppendTo(nil)):
		return Consequence{Text: "If both copies arrive now, " + receiver + " acts on each of them."}
	case len(second.Sent) > 0:
		return Consequence{Text: "If both copies arrive now, " + receiver + " responds twice, but its state is as after one."}
	}
	return Consequence{Text: "If both copies arrive now, " + receiver + " ignores the second, so it changes nothing."}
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

// describeConnectivity describes a crash, a restart or a change of the links.
func (ch *change) describeConnectivity() Consequence {
	if ch.now.IsBlocked {
		return Consequence{Text: join("The cluster is still blocked.", ch.now.Capacity, ch.now.Decided)}
	}
	capacity := ch.now.Capacity
	if ch.now.LacksQuorum {
		capacity = "New requests get no quorum. " + capacity
	}

	was, now := ch.findLeading()
	isUnblocked := ch.was.IsBlocked && !ch.isOutage
	hasNoAttempt := now == nil || now.IsPassive || now.Obstacle != ""
	switch {
	case isUnblocked && (hasNoAttempt || ch.now.CapacityFirst):
		return Consequence{Text: join("The cluster is no longer blocked.", capacity, ch.now.Decided)}
	case ch.now.CapacityFirst && (hasNoAttempt || !(was.CanWin() || now.CanWin())): // Capacity has named who is stuck
		return Consequence{Text: join(ch.now.Decided, capacity)}
	case ch.now.CapacityFirst:
		return Consequence{Text: join(ch.now.Decided, capacity, ch.describeWait(was, now)), Wait: now}
	case now != nil && now.Obstacle == "" && ch.now.LacksQuorum:
		return Consequence{Text: join(ch.now.Decided, capacity, ch.describeWait(was, now)), Wait: now}
	case !hasNoAttempt && !now.CanWin(): // one lost attempt must not look like a blocked cluster
		return Consequence{Text: join(ch.now.Decided, ch.describeWait(was, now), capacity), Wait: now}
	case now != nil:
		return Consequence{Text: join(ch.now.Decided, ch.describeWait(was, now)), Wait: now}
	case capacity == "":
		return Consequence{}
	}
	c := ch.describeUnchangedWaits()
	if ch.now.LacksQuorum && c.Wait != nil {
		c.Text = join(capacity, c.Text)
	} else {
		c.Text = join(c.Text, capacity)
	}
	return c
}

// describeUnchangedWaits describes the requests in progress after a change that costs or gains no reply.
func (ch *change) describeUnchangedWaits() Consequence {
	for _, wait := range ch.was.Waits {
		if !wait.IsPassive && !ch.after.Up(engine.NodeID(wait.Node)) {
			wait.CanFinish = false
			over := ch.name(wait.Node) + "'s attempt to " + wait.Goal + " is over."
			return Consequence{Text: join(ch.now.Decided, ch.now.Decidable, ch.mentionWinner(&wait), over)}
		}
	}
	if !ch.isOutage || ch.now.Decided != "" {
		return Consequence{Text: ch.now.Decided}
	}
	active := slices.DeleteFunc(slices.Clone(ch.now.Waits), func(wait progress.Wait) bool { return wait.IsPassive || wait.Obstacle != "" })
	if len(active) == 0 {
		return Consequence{}
	}
	wait := &active[max(0, slices.IndexFunc(active, func(wait progress.Wait) bool { return wait.CanWin() }))]
	text := ch.describeWait(wait, wait)
	for _, sender := range wait.Coming {
		if id := engine.NodeID(sender); ch.before.Up(id) && !ch.after.Up(id) {
			return Consequence{Text: join(text, ch.name(sender)+" sent its "+wait.Reply.One+" before the crash."), Wait: wait}
		}
	}
	return Consequence{Text: text, Wait: wait}
}

// join joins the sentences that are not empty.
func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
