package pmmc

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/internal/prose"
)

// replica runs the state machine: it proposes commands for slots and performs the decisions in slot
// order. All its state is durable, because there is no state transfer between replicas.
type replica struct {
	c               *cluster
	slotIn, slotOut int       // the next slot to propose for, and the next to perform
	requests        []Command // not yet proposed
	proposals       slotMap   // proposed and not known to be decided
	decisions       slotMap
	firstSlots      persistent.Map[string, int] // the lowest slot in decisions of each command
	state           persistent.Text             // the operations performed, in order, each preceded by a space
	performedEarly  []int                       // slots performed out of order; only with perform-in-order switched off
}

func (r replica) AppendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, int64(r.slotIn)), int64(r.slotOut))
	b = engine.AppendInt(b, int64(len(r.requests)))
	for _, c := range r.requests {
		b = engine.AppendString(b, c.String())
	}
	b = engine.AppendString(r.decisions.appendTo(r.proposals.appendTo(b)), strings.TrimPrefix(r.state.String(), " "))
	b = engine.AppendInt(b, int64(len(r.performedEarly)))
	for _, slot := range r.performedEarly {
		b = engine.AppendInt(b, int64(slot))
	}
	return b
}

func (r replica) Fields() []engine.Field {
	field := func(id, text string) engine.Field { return engine.Field{ID: id, Text: text, Durable: true} }
	f := []engine.Field{
		field("slot_in", strconv.Itoa(r.slotIn)), field("slot_out", strconv.Itoa(r.slotOut)),
		field("proposals", r.proposals.String()), field("decisions", r.decisions.String()), field("state", r.formatState()),
	}
	if len(r.requests) > 0 {
		f = append(f, field("requests", formatCommands(r.requests)))
	}
	return f
}

func formatCommands(commands []Command) string {
	return prose.JoinFunc(commands, ", ", Command.String)
}

// formatState returns the operations performed so far, which is the result sent to clients.
func (r replica) formatState() string {
	return cmp.Or(strings.TrimPrefix(r.state.String(), " "), "-")
}

var _ engine.Growing = replica{}

// Entries implements [engine.Growing].
func (r replica) Entries() int { return r.decisions.Len() }

func (r replica) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Restart:
		r.onRestart(fx)
	case engine.Fire:
		return r.onResendTimer(fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case request:
			return r.onRequest(m, fx)
		case decision:
			return r.onDecision(m, fx)
		}
	}
	return r
}

// onRestart starts the timer again for the proposals whose decisions the replica still needs.
func (r replica) onRestart(fx *engine.Effects) {
	fx.Why("replica-back", strconv.Itoa(r.slotOut))
	if r.proposals.Len() > 0 && r.c.corrections.Has("resume-proposals") {
		fx.Why("resume-proposals")
		fx.Arm(resendTimer)
	}
}

// onRequest queues a new command. It answers one that was already performed again, since the
// response may have been lost.
func (r replica) onRequest(m request, fx *engine.Effects) replica {
	slot := r.firstSlots.Get(m.Command.String())
	switch {
	case slot > 0 && slot < r.slotOut:
		fx.Why("request-performed", m.Command.String(), strconv.Itoa(slot), m.Op)
		fx.Send(m.clientID(), response{m.ID, r.formatState()})
		return r
	case slot > 0 || slices.Contains(r.requests, m.Command) || r.proposals.contains(m.Command):
		fx.Why("request-again", m.Command.String(), m.Op)
		return r
	}
	r.requests = append(slices.Clone(r.requests), m.Command)
	return r.propose(fx)
}

// propose is the paper's propose(): it turns requests into proposals while the window has room
// (R5).
func (r replica) propose(fx *engine.Effects) replica {
	for len(r.requests) > 0 {
		if r.slotIn >= r.slotOut+r.c.window {
			fx.Why("window-full", r.requests[0].String(), strconv.Itoa(r.slotIn),
				strconv.Itoa(r.slotOut), strconv.Itoa(r.c.window), r.requests[0].Op)
			return r
		}
		if r.decisions.commandAt(r.slotIn) == (Command{}) {
			r = r.proposeFor(r.slotIn, fx)
		}
		r.slotIn++
	}
	return r
}

// proposeFor sends the oldest request to all leaders as the proposal for a slot.
func (r replica) proposeFor(slot int, fx *engine.Effects) replica {
	c := r.requests[0]
	r.requests = r.requests[1:len(r.requests):len(r.requests)]
	r.proposals = r.proposals.withCommand(slot, c)
	fx.Why("propose", c.String(), strconv.Itoa(slot), c.Op)
	fx.Arm(resendTimer)
	fx.Broadcast(r.c.leaders, propose{slot: slot, Command: c})
	return r
}

// onResendTimer resends all undecided proposals.
func (r replica) onResendTimer(fx *engine.Effects) replica {
	fx.Why("propose-again", r.proposals.String())
	fx.Arm(resendTimer)
	if r.c.asksForDecisions {
		fx.Why("ask-for-decision")
	}

	for slot, c := range r.proposals.All() {
		fx.Broadcast(r.c.leaders, propose{slot, c, r.c.asksForDecisions})
	}
	return r
}

// onDecision records the command of a slot and performs every command that is now ready.
func (r replica) onDecision(m decision, fx *engine.Effects) replica {
	if r.decisions.commandAt(m.slot) != (Command{}) {
		fx.Why("decision-again", strconv.Itoa(m.slot), r.decisions.commandAt(m.slot).String())
		return r
	}
	r.decisions = r.decisions.withCommand(m.slot, m.Command)
	if first, found := r.firstSlots.Lookup(m.Command.String()); !found || m.slot < first {
		r.firstSlots = r.firstSlots.Set(m.Command.String(), m.slot)
	}
	fx.Fact(factDecided, strconv.Itoa(m.slot), m.Command.String())
	fx.Why("decision", m.Command.String(), strconv.Itoa(m.slot), m.Op)
	if !r.c.inOrder {
		r = r.performOutOfOrder(m, fx)
	}
	for c := r.decisions.commandAt(r.slotOut); c != (Command{}); c = r.decisions.commandAt(r.slotOut) {
		r = r.requeueIfLost(c).perform(c, fx)
	}
	if m.slot > r.slotOut {
		fx.Why("wait-for-slot", strconv.Itoa(m.slot), strconv.Itoa(r.slotOut))
	}
	return r.propose(fx).disarmIfIdle(fx)
}

// requeueIfLost removes the proposal for slot_out. If another command was decided there, it queues
// its own again for a later slot.
func (r replica) requeueIfLost(decided Command) replica {
	mine := r.proposals.commandAt(r.slotOut)
	r.proposals = r.proposals.withoutSlot(r.slotOut)
	if mine != (Command{}) && mine != decided {
		r.requests = append(slices.Clone(r.requests), mine)
	}
	return r
}

// perform is the paper's perform(): it applies the command in slot_out, unless an earlier slot
// holds the same one (R2, R3).
func (r replica) perform(c Command, fx *engine.Effects) replica {
	slot := r.slotOut
	r.slotOut++
	r.slotIn = max(r.slotIn, r.slotOut)
	if slices.Contains(r.performedEarly, slot) {
		return r
	}
	if first := r.firstSlots.Get(c.String()); first < slot {
		if r.c.performOnce {
			fx.Why("perform-once", c.String(), strconv.Itoa(slot), strconv.Itoa(first), c.Op)
			return r
		}
		fx.Why("perform-twice", c.String(), strconv.Itoa(slot), strconv.Itoa(first), c.Op)
	}
	return r.applyCommand(slot, c, "perform", fx)
}

// applyCommand appends the operation to the state, responds to the client, and narrates that with
// the given rule.
func (r replica) applyCommand(slot int, c Command, rule string, fx *engine.Effects) replica {
	r.state = r.state.Append(" " + c.Op)
	fx.Fact(factPerformed, strconv.Itoa(slot), c.String())
	fx.Why(rule, c.String(), strconv.Itoa(slot), r.formatState(), c.Op)
	fx.Send(c.clientID(), response{c.ID, r.formatState()})
	return r
}

// performOutOfOrder performs a decision although an earlier slot is undecided, as happens with
// perform-in-order switched off.
func (r replica) performOutOfOrder(m decision, fx *engine.Effects) replica {
	if m.slot <= r.slotOut {
		return r
	}
	r.performedEarly = append(slices.Clone(r.performedEarly), m.slot)
	slices.Sort(r.performedEarly)
	return r.applyCommand(m.slot, m.Command, "perform-in-order", fx)
}

// disarmIfIdle stops the resend timer once no proposal is pending.
func (r replica) disarmIfIdle(fx *engine.Effects) replica {
	if r.proposals.Len() == 0 {
		fx.Disarm(resendTimer)
	}
	return r
}
