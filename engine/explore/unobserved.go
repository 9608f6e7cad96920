package explore

import (
	"slices"

	"synod/engine"
)

// Reductions.Unobserved is optimistic. A search begins by assuming that no ignored message matters
// later and that no fact is read, and checks those assumptions as it goes. If one is refuted, the
// search starts again without it. So no protocol has to declare when they hold, and they cannot go
// wrong under a switched-off rule, a mutation or a lost disk.

// needs records the assumptions that earlier attempts of a search have refuted. It changes only
// between attempts.
type needs struct {
	messages    []messageClass // ignored when they arrive, but not for ever
	facts       []string       // kinds that something reads; anyKind stands for all
	someFacts   []string       // kinds that are read by properties which declare what they need
	allFacts    bool           // such a property was violated, so nothing is forgotten
	retired     uint64         // the reachability properties that are no longer checked, one bit each
	reached     uint64         // those of them that were reached
	singleSteps bool           // some host has too many silent runs to list
}

// restartWith returns the error that restarts a search after change has been applied to its needs.
func restartWith(change func(*needs)) *reductionError {
	return &reductionError{disable: func(r *Reductions) { change(r.needs) }}
}

// omissions are the parts of Reductions.Unobserved that are sound for one search.
type omissions struct {
	*needs
	messages  bool                                               // obsolete messages are discarded
	facts     bool                                               // unread facts are not recorded
	keptFacts []string                                           // the kinds that are recorded and never forgotten
	pruned    []bool                                             // by host: its values are pruned; nil if none is
	merged    []bool                                             // by host: its silent steps are merged; nil if no host's are
	echoes    bool                                               // echoes are taken eagerly
	history   bool                                               // the client history is not recorded
	settled   func(string, engine.History, []engine.Choice) bool // engine.Setup.Settled; nil if every state is expanded
	// freeFollowUps is true if a merged reply or restart does not count as a step.
	freeFollowUps bool
}

// newOmissions decides what a search may omit, given what its question reads.
func newOmissions(p *pool, o *Options) omissions {
	omit := omissions{needs: o.Reduce.needs, freeFollowUps: o.Reduce.RPC && !(o.Reduce.Unobserved && o.Depth > 0)}
	if !o.Reduce.Unobserved || p.sys.Protocol().Outside {
		return omit
	}
	reads := observedParts(p, o)
	omit.keptFacts = keptFactKinds(p, omit.needs)
	omit.facts = !slices.Contains(omit.needs.facts, anyKind)
	omit.messages = !reads.Flight && p.net != engine.Fifo // on a FIFO link, any message holds up the next
	mayMerge := omit.messages && p.net == engine.SentSet && !reads.Links && !hasConditionalBans(&p.menu) && !omit.singleSteps
	for _, h := range p.sys.Hosts() {
		unobserved := !slices.Contains(reads.Hosts, h)
		omit.pruned = append(omit.pruned, unobserved)
		if mayMerge {
			mayGetReply := slices.ContainsFunc(p.sys.NodesOn(h), func(id engine.NodeID) bool { return !p.checker.Sink(id) })
			omit.merged = append(omit.merged, unobserved && !(o.Reduce.RPC && mayGetReply))
		}
	}
	return omit
}

// observedParts returns the parts of a state that the goal, the conditions of bans and the state
// properties may read.
func observedParts(p *pool, o *Options) (all engine.Reads) {
	add := func(r *engine.Reads) {
		if r == nil {
			r = &engine.Reads{History: true, Links: true, Flight: true, Hosts: p.sys.Hosts()}
		}
		all.Add(r)
	}
	if o.Goal != nil {
		add(o.Reads)
	}
	if o.Sight != nil {
		all.Host(p.sys, o.Sight.Node)
	}
	for _, b := range p.menu.Never {
		if b.Holds != nil {
			add(b.Reads)
		}
	}
	for _, prop := range p.props {
		switch {
		case prop.OnWorld != nil && prop.AtRest:
			add(&engine.Reads{Hosts: p.sys.Hosts()})
		case prop.OnWorld != nil:
			add(nil)
		}
	}
	return all
}

// mayOmitHistory reports whether nothing reads the client history: neither the question, nor a call
// that must wait for an operation to return.
func mayOmitHistory(p *pool, w *engine.World, o *Options) bool {
	readsHistory := func(prop *engine.Property) bool { return prop.OnHistory != nil || prop.OnWorld != nil }
	if !p.omit.messages || p.menu.InOrder || slices.ContainsFunc(p.props, readsHistory) || observedParts(p, o).History {
		return false
	}
	var callers []engine.NodeID
	for _, c := range p.menu.Calls {
		if slices.Contains(callers, c.From) || w.History().Pending(c.From) != nil {
			return false
		}
		callers = append(callers, c.From)
	}
	return true
}

// omitUnreadSinks omits each sink whose facts are not recorded, if the question reads only facts.
func (p *pool) omitUnreadSinks() {
	if !p.reduce.Sinks || !p.omit.facts || slices.ContainsFunc(p.props, readsMoreThanFacts) {
		return
	}
	for _, n := range p.sys.Nodes() {
		kinds := p.sys.Role(n.ID).SinkFacts
		if p.checker.Sink(n.ID) && len(p.sys.NodesOn(n.Host)) == 1 && kinds != nil && !slices.ContainsFunc(kinds, p.omit.recordsFacts) {
			p.sinks.omitted, p.sinks.unread = append(p.sinks.omitted, n.ID), true
		}
	}
}

func readsMoreThanFacts(p *engine.Property) bool {
	return p.OnNode != nil || p.OnWorld != nil || p.OnHistory != nil
}

func (o *omissions) mergesHost(host int) bool { return o.merged != nil && o.merged[host] }

// pruneHost returns the representative of the value h of host i.
func (p *pool) pruneHost(i int, h engine.Host) engine.Host {
	if p.omit.pruned == nil || !p.omit.pruned[i] {
		return h
	}
	return p.checker.PruneHost(i, h)
}

// startRow returns the row of the state in which the search begins, less its obsolete messages.
func (wk *worker) startRow(w *engine.World) row {
	r := wk.pool.packState(w, wk.lab)
	for host, id := range r.localStates() {
		local := *wk.pool.locals.at(id)
		t := wk.transitionTo(id, local.value, local.inbox)
		r[rowLocals+host] = t.local
		r.setFingerprint(r.fingerprint() + t.delta)
	}
	return r
}

// checkOmissions returns the error that restarts the search if the last level has refuted an
// assumption. A search that was interrupted keeps its earlier levels, which were checked.
func (s *search) checkOmissions() error {
	if s.control.stopped.Load() {
		return nil
	}
	if err := s.checkUnreadFacts(); err != nil {
		return err
	}
	if err := s.checkObsolete(); err != nil {
		return err
	}
	return s.retireProperties()
}
