// Package outlook says what a fault or a repair means for the requests in progress. It compares the
// waits that the protocol declares before and after the step; see package progress.
package outlook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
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

// Consequence is what a fault or a repair means. Its texts name nodes by their IDs.
type Consequence struct {
	Text   string         // sentences, the most important first; may be empty
	Blocks bool           // the cluster is blocked from now on
	Wait   *progress.Wait // the wait that Text is about, after the step; may be nil
}

// Describe returns the consequence of the step c between two states. It is zero unless c is a fault or
// a repair.
func Describe(before, after *engine.World, c engine.Choice) Consequence {
	consequence := describeStep(before, after, c)
	if c.Verb == engine.PartitionHosts && hasOtherCuts(after, c) {
		consequence.Text = join("Earlier cuts remain.", consequence.Text)
	}
	return consequence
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
	ch.was, ch.now = Of(before), Of(after)
	for i := range ch.now.Waits {
		wait := &ch.now.Waits[i]
		// An outage is the cause only if it has just ended the wait, or was in the way before.
		if was := findWait(ch.was, wait); was != nil && was.Hindrance != wait.Hindrance && !(was.CanFinish && ch.isOutage) {
			wait.Hindrance = ""
		}
	}
	if obstacle := ch.findNewObstacle(); obstacle != "" {
		if was, now := ch.findMostAffected(); ch.message != nil && now != nil && now.Obstacle == "" {
			return Consequence{Text: join(describeWait(was, now), obstacle), Blocks: true, Wait: now}
		}
		return Consequence{Text: join(obstacle, ch.now.Decided), Blocks: true}
	}
	switch c.Verb {
	case engine.DropMsg:
		return ch.describeDrop()
	case engine.DupMsg:
		return ch.describeDuplicate()
	}
	return ch.describeConnectivity()
}

// findDeliverable returns the message that c names, or nil if it could not have arrived anyway.
func findDeliverable(w *engine.World, c engine.Choice) *engine.Message {
	_, step, err := w.Take(c)
	if err != nil || w.On(engine.Bag).Blocked(step.Taken) != "" {
		return nil
	}
	return step.Taken
}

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
			return "Blocked now: " + now[i] + "."
		}
	}
	blocks := func(item engine.Status) bool { return item.Blocks }
	status := ch.after.Status() // a quorum may be lost while no node is waiting for one
	if i := slices.IndexFunc(status, blocks); i >= 0 && !slices.ContainsFunc(ch.before.Status(), blocks) {
		return "Blocked now: " + status[i].Text + "."
	}
	return ""
}

func (ch *change) describeDrop() Consequence {
	m, remark := ch.message, ""
	hasCopy := slices.ContainsFunc(ch.after.Flight(), func(e engine.Envelope) bool { return e.Same(m) })
	if receiver, ok := ch.after.Node(m.To).(progress.LossSource[*engine.Message]); ok && !hasCopy {
		remark = receiver.DescribeLoss(m)
	}
	if was, now := ch.findMostAffected(); now != nil {
		return Consequence{Text: join(ch.now.Decided, describeWait(was, now), remark), Wait: now}
	}
	if hasCopy {
		return Consequence{}
	}
	remark = cmp.Or(remark, describeRejection(ch.before, m))
	if sys := ch.after.System(); sys.Role(m.From).Client || sys.Role(m.To).Client {
		for _, wait := range ch.now.Waits {
			if wait.ID == m.Key && sys.Role(engine.NodeID(wait.Node)).Client {
				return Consequence{Text: join(remark, describeWait(&wait, &wait)), Wait: &wait}
			}
		}
		return Consequence{Text: remark}
	}
	return Consequence{Text: join("No "+ch.now.Subject+" depends on it.", remark, ch.now.Decided)}
}

// describeRejection says that the receiver of a message would refuse or ignore it in w, or returns "".
func describeRejection(w *engine.World, m *engine.Message) string {
	step, err := w.Explain(m.Choice(engine.DeliverMsg))
	if err != nil {
		return ""
	}
	for _, why := range step.Whys {
		if rule := w.System().Protocol().Rule(why.Rule); rule != nil && rule.Refusal != "" && why.Node == m.To {
			return string(m.To) + " would have refused it."
		}
	}
	if step.Idle() {
		return string(m.To) + " would have ignored it."
	}
	return ""
}

// describeDuplicate delivers both copies, to see what the second does.
func (ch *change) describeDuplicate() Consequence {
	deliver, receiver := ch.message.Choice(engine.DeliverMsg), string(ch.message.To)
	if was, now := ch.findMostAffected(); now != nil {
		return Consequence{Text: join("Both copies can count.", describeWait(was, now)), Wait: now}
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

// describeConnectivity describes a crash, a restart or a change of the links.
func (ch *change) describeConnectivity() Consequence {
	if ch.now.IsBlocked {
		return Consequence{Text: join("The cluster is still blocked.", ch.now.Capacity, ch.now.Decided)}
	}
	capacity := ch.now.Capacity
	if ch.now.LacksQuorum {
		capacity = "New requests get no quorum. " + capacity
	}
	was, now := ch.findMostAffected()
	switch {
	case ch.was.IsBlocked && !ch.isOutage && (now == nil || now.IsPassive || now.Obstacle != ""):
		return Consequence{Text: join("The cluster is no longer blocked.", capacity, ch.now.Decided)}
	case now != nil && now.Obstacle == "" && ch.now.LacksQuorum:
		return Consequence{Text: join(ch.now.Decided, describeWait(was, now), capacity), Wait: now}
	case now != nil:
		return Consequence{Text: join(ch.now.Decided, describeWait(was, now)), Wait: now}
	case capacity == "":
		return Consequence{}
	}
	c := ch.describeUnchangedWaits()
	c.Text = join(c.Text, capacity)
	return c
}

// describeUnchangedWaits describes the requests in progress after a change that costs or gains no reply.
func (ch *change) describeUnchangedWaits() Consequence {
	for _, wait := range ch.was.Waits {
		if !wait.IsPassive && !ch.after.Up(engine.NodeID(wait.Node)) {
			return Consequence{Text: join(ch.now.Decided, ch.now.Decidable, wait.Node+"'s attempt to "+wait.Goal+" is over.")}
		}
	}
	if !ch.isOutage || ch.now.Decided != "" {
		return Consequence{Text: ch.now.Decided}
	}
	active := slices.DeleteFunc(slices.Clone(ch.now.Waits), func(wait progress.Wait) bool { return wait.IsPassive })
	if len(active) == 0 {
		return Consequence{Text: "No node is waiting for any " + ch.now.Subject + " now."}
	}
	active = slices.DeleteFunc(active, func(wait progress.Wait) bool { return wait.Obstacle != "" })
	if len(active) == 0 {
		return Consequence{}
	}
	wait := &active[max(0, slices.IndexFunc(active, func(wait progress.Wait) bool { return wait.CanFinish }))]
	text := describeWait(wait, wait)
	for _, sender := range wait.Coming {
		if id := engine.NodeID(sender); ch.before.Up(id) && !ch.after.Up(id) {
			return Consequence{Text: join(text, sender+" sent its "+wait.Reply.One+" before the crash."), Wait: wait}
		}
	}
	return Consequence{Text: text, Wait: wait}
}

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

// findWait returns the same attempt in another report, or nil.
func findWait(r progress.Report, wait *progress.Wait) *progress.Wait {
	for i, other := range r.Waits {
		if other.Node == wait.Node && other.ID == wait.ID {
			return &r.Waits[i]
		}
	}
	return nil
}

// describeWait returns sentences on whether an attempt can finish, with the count, and what follows if it cannot.
func describeWait(was, now *progress.Wait) string {
	goal := now.Goal + now.Hindrance
	claim := func(can string) string { return join(now.Node+" "+can+" "+goal+".", describeCount(now)) }
	switch {
	case now.Obstacle != "" && now.IsPassive:
		return now.Obstacle
	case now.Obstacle != "":
		return join("No attempt by "+now.Node+" can finish.", now.Obstacle)
	case now.CanFinish && was.CanFinish:
		return claim("can still")
	case now.CanFinish:
		return claim("can now")
	case was.Obstacle != "" && now.IsPassive:
		return now.Node + " is connected to a quorum again."
	case was.Obstacle != "":
		return join(now.Node+" reaches a quorum again, but too late for this attempt.", now.Otherwise)
	case was.CanFinish:
		return join(claim("can no longer"), now.Otherwise)
	}
	return join(claim("was already unable to"), now.Otherwise)
}

// describeCount returns a sentence such as "It needs 2 more promises, and 2 can arrive (A2, A3)."
func describeCount(wait *progress.Wait) string {
	if wait.Reply == (progress.Noun{}) {
		return ""
	}
	needed := "a quorum of " + wait.Reply.Many
	if wait.Missing > 0 {
		needed = prose.Count(wait.Missing, "more "+wait.Reply.One, "more "+wait.Reply.Many)
	}
	coming := fmt.Sprintf("%d can arrive (%s)", len(wait.Coming), strings.Join(slices.Sorted(slices.Values(wait.Coming)), ", "))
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
	if wait == nil || wait.Missing == 0 {
		return nil
	}
	return []string{
		fmt.Sprintf("%s needs %s; %d can still arrive", wait.Node, prose.Count(wait.Missing, wait.Reply.One, wait.Reply.Many), len(wait.Coming)),
		fmt.Sprintf("%s needs %d more; %d can come", wait.Node, wait.Missing, len(wait.Coming)),
	}
}

// join joins the sentences that are not empty.
func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}
