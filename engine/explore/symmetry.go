package explore

import (
	"slices"

	"synod/engine"
)

// symmetry implements symmetry reduction. States that differ only in the names of interchangeable
// nodes get one key: the least of their fingerprints over all renamings. Each worker has its own.
// It caches each part's term under each renaming, so a successor's key needs only the parts that
// changed.
type symmetry struct {
	pool      *pool
	renamings []engine.Renaming
	swaps     []engine.Renaming // those that exchange two hosts, which generate the rest
	hosts     termCache
	locals    termCache
	packets   termCache
	facts     termCache
	envs      termCache
	byFact    map[*hashedFact][]uint64
	base      []uint64 // by renaming: the fingerprint of the row being expanded
	sums      []uint64 // by renaming: that of the successor
}

// termCache holds the terms of one kind of part, by ID and then by renaming.
type termCache [][]uint64

// newSymmetry returns a worker's state for symmetry reduction. It returns nil if no nodes are interchangeable, or
// if fingerprints include the order of messages or facts: on a FIFO network, or because the query reads that order.
func newSymmetry(p *pool) *symmetry {
	renamings := p.renamings
	readsOrder := len(p.reads.FactOrders) > 0 || len(p.reads.SendOrders) > 0
	if renamings == nil || p.net == engine.Fifo || readsOrder {
		return nil
	}

	swaps := slices.DeleteFunc(slices.Clone(renamings), func(r engine.Renaming) bool { return countMoved(r) != 2 })
	return &symmetry{pool: p, renamings: renamings, swaps: swaps, byFact: map[*hashedFact][]uint64{}, base: make([]uint64, len(renamings)), sums: make([]uint64, len(renamings))}
}

func countMoved(r engine.Renaming) (moved int) {
	for from, to := range r {
		if from != to {
			moved++
		}
	}
	return moved
}

// soundRenamings returns the renamings that a search from w may use, or nil.
//
// Symmetric peers, such as Raft's servers, need more care than acceptors. Clients' calls name them, and
// neither the client history nor the body of a request is renamed. So the search must omit the history,
// and start before any request was made. Later states are rarely symmetric anyway.
func (p *pool) soundRenamings(w *engine.World) []engine.Renaming {
	isSymmetricPeer := func(r engine.Role) bool { return r.Alike && r.Peers }
	switch {
	case !p.reduce.Symmetry:
		return nil
	case !slices.ContainsFunc(p.sys.Protocol().Roles, isSymmetricPeer):
		return p.sys.Renamings()
	case !p.omit.history || w.Steps() > 0:
		return nil
	}

	// A call that names a node makes that node special. Calls that may go to any node do not, so they are left out.
	specific := p.menu
	specific.Calls = slices.DeleteFunc(slices.Clone(p.menu.Calls), p.treatsRoutesAlike)
	return w.Offering(specific).System().Renamings()
}

// treatsRoutesAlike reports whether a call may go to each node of one role, and names no other
// symmetric node. A renaming then maps each of its routes to another.
func (p *pool) treatsRoutesAlike(call engine.Choice) bool {
	isNode := func(word string) bool { return p.sys.Role(engine.NodeID(word)) != nil }
	routes := p.sys.OfferedAs(&p.menu, call)
	if len(routes) < 2 || p.sys.Role(call.From).Alike || slices.ContainsFunc(call.Args(), isNode) {
		return false
	}

	var targets, wholeRole []engine.NodeID
	for _, route := range routes {
		_, via := route.SplitVia()
		targets = append(targets, via)
	}
	for _, n := range p.sys.Nodes() {
		if n.Role == p.sys.Role(targets[0]).ID {
			wholeRole = append(wholeRole, n.ID)
		}
	}
	return slices.Equal(targets, wholeRole)
}

// getOrCompute returns the terms of a part, calling term for each renaming if they are not cached.
func (t *termCache) getOrCompute(id uint32, renamings []engine.Renaming, term func(engine.Renaming) uint64) []uint64 {
	if list, ok := t.get(id); ok {
		return list
	}
	list := make([]uint64, len(renamings))
	for i, renaming := range renamings {
		list[i] = term(renaming)
	}
	t.put(id, list)
	return list
}

func (t *termCache) get(id uint32) ([]uint64, bool) {
	if int(id) >= len(*t) || (*t)[id] == nil {
		return nil, false
	}
	return (*t)[id], true
}

func (t *termCache) put(id uint32, list []uint64) {
	for len(*t) <= int(id) {
		*t = appendDoubling(*t, nil)
	}
	(*t)[id] = list
}

// localTerms returns a local state's term under each renaming.
func (s *symmetry) localTerms(id uint32) []uint64 {
	if terms, ok := s.locals.get(id); ok {
		return terms
	}
	at := *s.pool.locals.at(id)
	h := s.pool.hosts.at(at.value)
	terms := slices.Clone(s.hosts.getOrCompute(at.value, s.renamings, func(renaming engine.Renaming) uint64 {
		return s.pool.sys.HostTermUnder(renaming, h.host, h.value)
	}))
	for _, mail := range s.pool.inboxes.at(at.inbox).packets {
		addTerms(terms, s.messageTerms(mail))
	}
	s.locals.put(id, terms)
	return terms
}

func (s *symmetry) messageTerms(id uint32) []uint64 {
	return s.packets.getOrCompute(id, s.renamings, func(renaming engine.Renaming) uint64 {
		return s.pool.sys.MessageTermUnder(renaming, s.pool.packets.at(id).queue[0])
	})
}

// factSetTerms returns a fact set's term under each renaming: its parent's plus those of the added
// facts.
func (s *symmetry) factSetTerms(id uint32) []uint64 {
	if terms, ok := s.facts.get(id); ok {
		return terms
	}
	set := s.pool.facts.at(id)
	terms := make([]uint64, len(s.renamings))
	if set.parent != id {
		copy(terms, s.factSetTerms(set.parent))
	}
	for _, f := range set.added {
		addTerms(terms, s.factTerms(f))
	}
	s.facts.put(id, terms)
	return terms
}

func (s *symmetry) factTerms(f *hashedFact) []uint64 {
	if s.byFact[f] == nil {
		terms := make([]uint64, len(s.renamings))
		for i, renaming := range s.renamings {
			terms[i] = s.pool.sys.FactTermUnder(renaming, f.Fact)
		}
		s.byFact[f] = terms
	}
	return s.byFact[f]
}

// envTerms returns an environment's term under each renaming, without that of the faults so far.
func (s *symmetry) envTerms(id uint32) []uint64 {
	return s.envs.getOrCompute(id, s.renamings, func(renaming engine.Renaming) uint64 {
		return s.pool.sys.RestTermUnder(renaming, s.pool.envs.at(id).value, &engine.Menu{})
	})
}

func addTerms(sums, terms []uint64) {
	for i, t := range terms {
		sums[i] += t
	}
}

func replaceTerms(sums, old, now []uint64) {
	for i, t := range now {
		sums[i] += t - old[i]
	}
}

// canonicalKey returns the least of sums plus the terms that no renaming changes: that of the client
// history, which names no interchangeable nodes, and that of the faults so far.
func (s *symmetry) canonicalKey(sums []uint64, history, env uint32) uint64 {
	key := sums[0]
	for _, sum := range sums[1:] {
		key = min(key, sum)
	}
	return key + s.pool.histories.at(history).term + s.pool.envs.at(env).term - s.envTerms(env)[0]
}

// rowKey returns the key of r in the visited set, and makes r the base for successorKey.
func (wk *worker) rowKey(r row) uint64 {
	s := wk.symmetry
	if s == nil {
		return r.fingerprint()
	}
	clear(s.base)
	for _, id := range r.localStates() {
		addTerms(s.base, s.localTerms(id))
	}
	addTerms(s.base, s.factSetTerms(r[rowFacts]))
	addTerms(s.base, s.envTerms(r[rowEnv]))
	return s.canonicalKey(s.base, r[rowHistory], r[rowEnv])
}

// successorKey returns the key of a successor of r, which must be the row last passed to rowKey.
func (wk *worker) successorKey(r row, changes []hostChange, env, facts, history uint32) uint64 {
	s := wk.symmetry
	copy(s.sums, s.base)
	for _, c := range changes {
		replaceTerms(s.sums, s.localTerms(r.localStates()[c.host]), s.localTerms(c.local))
	}
	if facts != r[rowFacts] {
		replaceTerms(s.sums, s.factSetTerms(r[rowFacts]), s.factSetTerms(facts))
	}
	if env != r[rowEnv] {
		replaceTerms(s.sums, s.envTerms(r[rowEnv]), s.envTerms(env))
	}
	return s.canonicalKey(s.sums, history, env)
}
