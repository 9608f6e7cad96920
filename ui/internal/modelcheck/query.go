package modelcheck

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
)

// MenuAt returns the default fault model for checking a scenario from w: its check section, or else
// its menu without losses, duplicates and cuts, with unlimited crashes and ticks reduced to one,
// and with the protocol's default limits, counted from w.
func MenuAt(h script.Head, w *engine.World) engine.Menu {
	calls, _ := splitCalls(w, h.Config.Menu.Calls)
	return menuWithDefaults(h, w.System().Protocol(), func(l *engine.Limit) engine.Bound { return w.DefaultBound(l, calls) })
}

// Menu is MenuAt for a state in which nothing has happened yet.
func Menu(h script.Head, p *engine.Protocol) engine.Menu {
	return menuWithDefaults(h, p, func(l *engine.Limit) engine.Bound { return engine.Bound{Limit: l.Name, N: l.Default} })
}

// menuWithDefaults implements MenuAt. defaultBound returns the bound for a limit that has none.
func menuWithDefaults(h script.Head, p *engine.Protocol, defaultBound func(*engine.Limit) engine.Bound) engine.Menu {
	m := h.Config.Menu
	if h.Check != nil {
		m = *h.Check
	}
	m.Never = slices.Concat(m.Never, h.Never)
	if h.Check != nil {
		return m
	}
	for _, bound := range []*int{&m.Crashes, &m.Ticks} {
		if *bound == engine.Any {
			*bound = 1
		}
	}
	m.Drops, m.Dups, m.Cuts = 0, 0, 0
	for _, l := range p.Limits {
		if l.Default > 0 && !slices.ContainsFunc(m.Bounds, func(b engine.Bound) bool { return b.Limit == l.Name }) {
			m.Bounds = append(slices.Clone(m.Bounds), defaultBound(&l))
		}
	}
	return m
}

// From returns w prepared for a search: on network n and under fault model m, minus the calls that
// were already made. A call that names no node with 'via' may go to any.
func From(w *engine.World, m engine.Menu, n engine.Network) (*engine.World, error) {
	m.Calls, _ = splitCalls(w, m.Calls)
	m.AnyVia = true
	m, err := script.Bans(m, w.System())
	if scriptErr := (&script.Error{}); errors.As(err, &scriptErr) {
		return nil, fmt.Errorf("never: column %d: %s", scriptErr.Col, scriptErr.Problem)
	}
	if err := checkBans(m, n); err != nil {
		return nil, err
	}
	if w, err = w.Under(m); err != nil {
		return nil, err
	}
	return w.On(n), nil
}

// splitCalls divides calls into those that are still to be made in w and those that the run to w
// has used up.
func splitCalls(w *engine.World, calls []engine.Choice) (left, used []engine.Choice) {
	left = slices.Clone(calls)
	for _, op := range w.History().Ops() {
		if i := indexOfCall(left, callOf(op)); i >= 0 {
			used = append(used, left[i])
			left = slices.Delete(left, i, i+1)
		}
	}
	return left, used
}

// callOf returns the call that started an operation.
func callOf(op *engine.Op) engine.Choice {
	return engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
}

// indexOfCall returns the index of the call that made uses up: itself, or else the same without 'via'.
// It returns -1 if there is none.
func indexOfCall(calls []engine.Choice, made engine.Choice) int {
	if i := slices.Index(calls, made); i >= 0 {
		return i
	}
	open, _ := made.SplitVia()
	return slices.Index(calls, open)
}

// WithCalls adds more client calls to the calls of a fault model, for a search that starts in w.
//
// A search crosses off one listed call for each matching operation in w's history. The result therefore lists
// those past calls too. Otherwise an earlier put(x) would cancel an added put(x).
func WithCalls(w *engine.World, calls, more []engine.Choice) []engine.Choice {
	if len(more) == 0 {
		return calls
	}

	notYetMade, _ := splitCalls(w, calls)
	past := matchingPastCalls(w, slices.Concat(calls, more))
	return slices.Concat(past, notYetMade, more)
}

// matchingPastCalls returns the client calls in w's history that match any of the given calls.
func matchingPastCalls(w *engine.World, calls []engine.Choice) (past []engine.Choice) {
	for _, op := range w.History().Ops() {
		if call := callOf(op); indexOfCall(calls, call) >= 0 {
			past = append(past, call)
		}
	}
	return past
}

// checkBans rejects bans that have no effect on network n. A sent-set loses and duplicates messages
// without any step.
func checkBans(m engine.Menu, n engine.Network) error {
	for _, b := range m.Never {
		if n == engine.SentSet && (b.Choice.Verb == engine.DropMsg || b.Choice.Verb == engine.DupMsg) {
			return fmt.Errorf("'never %s' rules nothing out on network set, where any message may be lost or come twice; expected --net bag",
				b.Line())
		}
	}
	return nil
}

// Network returns the default network model for a search. It replaces the bag by the sent-set,
// which covers all loss, duplication and reordering in fewer states. It keeps FIFO, and the network
// of external programs, which remember every redelivery.
func Network(w *engine.World) engine.Network {
	if n := w.System().Config().Network; n != engine.Bag || w.System().Protocol().Outside {
		return n
	}
	return engine.SentSet
}

// Place returns the default fault model, derived from m, and network for the query. Liveness uses
// Fairly and Lasting. A query about messages in flight uses a lossy bag, because no message ever
// leaves a sent-set. Anything else uses Network.
func (a About) Place(w *engine.World, m engine.Menu) (engine.Menu, engine.Network) {
	if a.Fair != nil {
		return Fairly(m), Lasting(w)
	}
	n := Network(w)
	if n != engine.SentSet || !a.readsFlight(w.System(), m) {
		return m, n
	}
	if m.Drops == 0 {
		m.Drops = engine.Any
	}
	return m, engine.Bag
}

// Begin returns the state from which to search for the query. It combines Place and From.
func (a About) Begin(w *engine.World, m engine.Menu) (*engine.World, error) {
	m, n := a.Place(w, m)
	return From(w, m, n)
}

// Reductions returns the reductions that apply to the query. An expression may name a node or refer
// to a nack, so it gets only those that depend on what it reads.
func (a About) Reductions() explore.Reductions {
	ofProtocol := a.Goal == ""
	return explore.Reductions{Unobserved: true, Slow: true, Advisory: ofProtocol, Sinks: ofProtocol, Symmetry: ofProtocol}
}

// readsFlight reports whether the goal, the property or a ban depends on the messages in flight.
func (a About) readsFlight(sys *engine.System, m engine.Menu) bool {
	asks := func(r *engine.Reads) bool { return r != nil && r.Flight }
	if a.Goal != "" {
		if x, err := script.Compile(a.Goal, sys); err == nil && asks(x.Reads()) {
			return true
		}
	}
	if m, err := script.Bans(m, sys); err == nil && slices.ContainsFunc(m.Never, func(b engine.Ban) bool { return asks(b.Reads) }) {
		return true
	}
	whole := func(p engine.Property) bool { return p.OnWorld != nil && !p.AtRest }
	switch {
	case a.Goal != "":
		return false
	case a.Property != nil:
		return whole(*a.Property)
	}
	return slices.ContainsFunc(sys.Properties(), whole)
}

// Run converts a trace found on the search's network into choices that can be taken in order from
// w.
func Run(w *engine.World, found []engine.Choice) ([]engine.Choice, error) {
	if w.System().Config().Network != engine.Bag {
		return found, nil
	}
	return explore.Bagged(w, found)
}

// Property returns the property with the given ID or, if id is empty, the one that the scenario is
// about. A nil result stands for all promised properties.
func Property(sys *engine.System, id string) *engine.Property {
	if id == "" {
		id = sys.Config().About
	}
	all := sys.AllProperties()
	for i := range all {
		if all[i].ID == id {
			return &all[i]
		}
	}
	return nil
}

// Reach searches for a goal. If a host is down or a link is cut in w, and the shortest run includes
// a restart or a heal, it also searches without those. Otherwise unrepaired is nil.
func Reach(ctx context.Context, w *engine.World, o explore.Options) (r, unrepaired *explore.Report, err error) {
	r, err = explore.Search(ctx, w, o)
	if err != nil || !slices.ContainsFunc(r.Trace, isRepair) || !hasActiveFault(w) {
		return r, nil, err
	}
	menu := w.System().Config().Menu
	menu.NoRepair = true
	left, err := w.Under(menu)
	if err != nil {
		return nil, nil, err
	}
	unrepaired, err = explore.Search(ctx, left, o)
	return r, unrepaired, err
}

func isRepair(c engine.Choice) bool {
	return c.Verb == engine.RestartHost || c.Verb == engine.HealLink
}

// hasActiveFault reports whether a host is down or a link is cut.
func hasActiveFault(w *engine.World) bool {
	down := func(h engine.HostID) bool { return !w.HostUp(h) }
	return len(w.Cuts()) > 0 || slices.ContainsFunc(w.System().Hosts(), down)
}
