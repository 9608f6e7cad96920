package explore

import (
	"bytes"
	"slices"
	"sync"

	"synod/engine"
)

// fairRules applies a fairness assumption to whole states. The search on packed rows uses it where
// a rule depends on more than one host.
type fairRules struct {
	menu   engine.Menu
	course *Course // the fairness; also records which assumptions had an effect
	// eagerPeriodic lets periodic timers fire while messages are in flight. Timeouts still wait.
	eagerPeriodic bool
}

// moves returns the choices that a fair run can take in w, and the obligations: the choices that it
// must take at some point if they stay possible, even those that a bound blocks.
func (f *fairRules) moves(w *engine.World) (enabled, owed []engine.Choice) {
	enabled, deferred := f.offeredChoices(w, &f.menu)
	owed = slices.Concat(enabled, deferred)
	if len(f.menu.Bounds) > 0 {
		unbounded := f.menu
		unbounded.Bounds = nil
		owed, deferred = f.offeredChoices(w, &unbounded)
		owed = append(owed, deferred...)
	}
	owed = slices.DeleteFunc(owed, isFault)
	waits := func(c engine.Choice) bool { return needsQuiet(c) && !(f.eagerPeriodic && isPeriodic(w, c)) }
	if !f.course.Hasty && slices.ContainsFunc(enabled, isDelivery) && slices.ContainsFunc(enabled, waits) {
		enabled, f.course.HeldTimers = slices.DeleteFunc(enabled, waits), true
	}
	return enabled, owed
}

// offeredChoices returns the choices of m in w that the assumptions allow, and the wait until the
// next deadline. It returns the deferred timers separately; see withheld.
func (f *fairRules) offeredChoices(w *engine.World, m *engine.Menu) (allowed, deferred []engine.Choice) {
	all := w.Enabled(m, nil)
	for _, c := range all {
		if c.Verb == engine.CallOp && !slices.Contains(f.course.calls, c) {
			f.course.calls = append(f.course.calls, c)
		}
	}
	if ticks, waits := w.Deadline(); waits && !m.NoFire {
		if c := (engine.Choice{Verb: engine.Wait, N: ticks}); !w.Bars(m, c) {
			all = append(all, c)
		}
	}
	held := f.withheldAmong(w, all)
	excluded := slices.Concat(held.excluded, held.deferred)
	for c := range w.Twins() { // a third copy can as well be made after a delivery
		c.Verb = engine.DupMsg
		excluded = append(excluded, c)
	}
	return slices.DeleteFunc(all, func(c engine.Choice) bool { return slices.Contains(excluded, c) }), held.deferred
}

// withheld lists the choices that a fair run does not take in some state.
type withheld struct {
	// excluded has the timeouts that would wrongly suspect a node, and the requests to a node that
	// would turn them away while another node would not.
	excluded []engine.Choice
	// deferred has the timers that wait because a periodic timer can still make progress. They stay
	// obligations, or a cycle with only occasional progress could starve them.
	deferred []engine.Choice
}

// withheldAmong returns those of the choices in w that a fair run does not take there.
func (f *fairRules) withheldAmong(w *engine.World, choices []engine.Choice) (held withheld) {
	if !f.course.Hasty {
		held = f.earlyTimeouts(w, choices)
		f.course.HeldTimers = f.course.HeldTimers || len(held.excluded)+len(held.deferred) > 0
	}
	for _, call := range f.menu.Calls {
		routes := slices.DeleteFunc(w.System().OfferedAs(&f.menu, call), func(c engine.Choice) bool {
			return !slices.Contains(choices, c) || slices.Contains(f.menu.Calls, c)
		})
		refused := slices.DeleteFunc(slices.Clone(routes), func(c engine.Choice) bool { return !isTurnedAway(w, c) })
		if len(refused) > 0 && len(refused) < len(routes) {
			held.excluded, f.course.Steered = append(held.excluded, refused...), true
		}
	}
	return held
}

// earlyTimeouts returns those of the choices in w that fire a timer although the node that it
// watches is alive, or although a periodic timer can still make progress.
func (f *fairRules) earlyTimeouts(w *engine.World, choices []engine.Choice) (early withheld) {
	advancing := sync.OnceValue(func() bool {
		all := w.Enabled(&f.menu, nil)
		return !slices.ContainsFunc(all, isDelivery) && slices.ContainsFunc(all, func(c engine.Choice) bool {
			return isPeriodic(w, c) && f.makesProgress(w, c)
		})
	})
	for _, c := range choices {
		switch {
		case c.Verb != engine.FireTimer || isPeriodic(w, c):
		case w.IsEarly(c):
			early.excluded = append(early.excluded, c)
		case advancing():
			early.deferred = append(early.deferred, c)
		}
	}
	return early
}

// maxExchange is the number of deliveries that makesProgress follows.
const maxExchange = 100

// makesProgress reports whether some node has changed once a timer has fired in w and the messages
// that this causes have arrived.
func (f *fairRules) makesProgress(w *engine.World, c engine.Choice) bool {
	at := w
	for range maxExchange {
		var err error
		if at, _, err = at.Take(c); err != nil {
			return false
		}
		enabled := at.Enabled(&f.menu, nil)
		if len(enabled) == 0 || !isDelivery(enabled[0]) { // deliveries come first
			return slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool {
				return !bytes.Equal(w.Node(n.ID).AppendTo(nil), at.Node(n.ID).AppendTo(nil))
			})
		}
		c = enabled[0]
	}
	return false
}

// isTurnedAway reports whether the request of a call cannot be delivered in w, or would be refused
// at once.
func isTurnedAway(w *engine.World, call engine.Choice) bool {
	w, called, err := w.Take(call)
	if err != nil || len(called.Sent) != 1 {
		return false
	}
	w, received, err := w.Take(called.Sent[0].Choice(engine.DeliverMsg))
	if err != nil {
		return true
	}
	return slices.ContainsFunc(received.Sent, func(m *engine.Message) bool {
		end, step, err := w.Take(m.Choice(engine.DeliverMsg))
		return m.To == call.From && err == nil && step.Returned() && end.History().Last().Outcome == engine.Failed
	})
}

// take returns the state after c. On an unordered network, a message that is sent again while a
// copy is in flight replaces that copy, or retransmissions would pile up without end. taken is c
// followed by the drops that bring this about; they do not count against the fault budget.
func (f *fairRules) take(w *engine.World, c engine.Choice) (next *engine.World, taken []engine.Choice, err error) {
	next, step, err := w.Take(c)
	if err != nil {
		return nil, nil, err
	}
	taken = []engine.Choice{c}
	if w.System().Config().Network != engine.Bag || c.Verb == engine.DupMsg {
		return next, taken, nil
	}
	unmerged := next
	for _, m := range step.Sent {
		if countCopies(next, m) > max(1, countCopies(w, m)-countTaken(step, m)) {
			taken, f.course.Merged = append(taken, m.Choice(engine.DropMsg)), true
			if next, _, err = next.Take(m.Choice(engine.DropMsg)); err != nil {
				return nil, nil, err
			}
		}
	}
	if len(taken) > 1 && f.menu.Drops > 0 {
		parts := next.Checker().Apart()
		parts.Rest, parts.Print = unmerged.Checker().Apart().Rest, 0
		next = w.Checker().Build(parts)
	}
	return next, taken, nil
}

// countCopies returns how often m is in flight in w.
func countCopies(w *engine.World, m *engine.Message) (n int) {
	for _, e := range w.Flight() {
		if e.Same(m) {
			n++
		}
	}
	return n
}

// countTaken returns 1 if the step took a copy of m off the network, and otherwise 0.
func countTaken(step *engine.Step, m *engine.Message) int {
	if step.Taken != nil && step.Taken.Same(m) {
		return 1
	}
	return 0
}

func isDelivery(c engine.Choice) bool { return c.Verb == engine.DeliverMsg }

// isPeriodic reports whether c fires a timer that only polls or retransmits.
func isPeriodic(w *engine.World, c engine.Choice) bool {
	return c.Verb == engine.FireTimer && w.System().Role(c.From).Timer(c.Kind).Periodic
}

// needsQuiet reports whether c has to wait until no message can be delivered, unless timers are
// hasty.
func needsQuiet(c engine.Choice) bool { return c.Verb == engine.FireTimer || c.Verb == engine.Wait }

// isStronglyFair reports whether a fair run must take c if it is possible infinitely often. A timer
// must fire only if it stays armed.
func isStronglyFair(c engine.Choice) bool {
	return c.Verb == engine.DeliverMsg || c.Verb == engine.RestartHost || c.Verb == engine.HealLink || c.Verb == engine.CallOp
}

// isFault reports whether c is a choice that fairness never requires.
func isFault(c engine.Choice) bool { return !isStronglyFair(c) && !needsQuiet(c) }

// exactObligation returns the obligation that c discharges. Waits of any length share one: time
// advances.
func exactObligation(c engine.Choice) engine.Choice {
	if c.Verb == engine.Wait {
		c.N = 0
	}
	return c
}

// addressObligation is exactObligation for states whose numbers change. All messages with one
// address share an obligation. That is a weaker assumption, so it admits every fair run.
func addressObligation(c engine.Choice) engine.Choice { return Address(exactObligation(c)) }
