package explore

import (
	"slices"

	"synod/engine"
	"synod/engine/internal/symmetry"
)

// canonicalizer implements symmetry reduction. States that differ only in the names of interchangeable
// nodes get one key: the least of their fingerprints over all renamings. Each worker has its own.
// It caches each part's term under each renaming, so a successor's key needs only the parts that
// changed.
type canonicalizer struct {
	pool      *pool
	renamings []symmetry.Renaming
	swaps     []symmetry.Renaming // those that exchange two hosts, which generate the rest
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

// newCanonicalizer returns a worker's state for symmetry reduction. It returns nil if no nodes are interchangeable, or
// if fingerprints include the order of messages or facts: on a FIFO network, or because the query reads that order.
func newCanonicalizer(p *pool) *canonicalizer {
	renamings := p.renamings
	readsOrder := len(p.reads.FactOrders) > 0 || len(p.reads.SendOrders) > 0
	if renamings == nil || p.net == engine.Fifo || readsOrder {
		return nil
	}

	// The renamings that exchange just two hosts generate all the others.
	swaps := slices.DeleteFunc(slices.Clone(renamings), func(r symmetry.Renaming) bool { return countMoved(r) != 2 })
	return &canonicalizer{
		pool:      p,
		renamings: renamings,
		swaps:     swaps,
		byFact:    map[*hashedFact][]uint64{},
		base:      make([]uint64, len(renamings)),
		sums:      make([]uint64, len(renamings)),
	}
}

func countMoved(r symmetry.Renaming) (moved int) {
	for from, to := range r {
		if from != to {
			moved++
		}
	}
	return moved
}

// soundRenamings returns the permutations of interchangeable nodes that symmetry reduction may use in a search
// from w, or nil if there are none.
func (p *pool) soundRenamings(w *engine.World) []symmetry.Renaming {
	if !p.reduce.Symmetry {
		return nil
	}

	// Clients never address a Paxos acceptor. They do address Raft's servers, which therefore need more care.
	if slices.ContainsFunc(p.sys.Protocol().Roles, isSymmetricServer) {
		return p.serverRenamings(w)
	}
	return p.checker.Renamings()
}

// isSymmetricServer reports whether the nodes of a role differ only in their names (Alike) and send messages to each
// other (Peers), as Raft's servers do.
func isSymmetricServer(r engine.Role) bool { return r.Alike && r.Peers }

// serverRenamings returns the permutations of servers that symmetry reduction may use in a search from w. It
// returns nil if a server's name may appear where it cannot be renamed: in the client history, or among the
// arguments of a call.
func (p *pool) serverRenamings(w *engine.World) []symmetry.Renaming {
	recordsHistory := !p.omit.history
	mayHaveEarlierCalls := w.Steps() > 0 // their arguments could be anything
	if recordsHistory || mayHaveEarlierCalls {
		return nil
	}

	// The fault model lists the calls that are still to come. A call such as "put x 1 via S1" breaks the symmetry,
	// but "put x 1" does not if it is tried via every server. Renamings would reject both, so keep only the first kind.
	faultModel := p.menu
	faultModel.Calls = slices.DeleteFunc(slices.Clone(faultModel.Calls), p.isSymmetricCall)

	// Renamings reads the fault model of its system, so it needs a copy of w that has the new one.
	withoutSymmetricCalls := w.Offering(faultModel)
	return withoutSymmetricCalls.Checker().Renamings()
}

// isSymmetricCall reports whether a client call favours none of the interchangeable nodes. For example, "put x 1"
// is symmetric if the search tries it via every server, and "put x 1 via S1" is not.
func (p *pool) isSymmetricCall(call engine.Choice) bool {
	variants := p.sys.OfferedAs(&p.menu, call) // one for each server that may get the request
	if len(variants) < 2 {
		return false
	}

	// A call also singles out its caller, and any node among its arguments.
	isNode := func(word string) bool { return p.sys.Role(engine.NodeID(word)) != nil }
	isCallerInterchangeable := p.sys.Role(call.From).Alike
	if isCallerInterchangeable || slices.ContainsFunc(call.Args(), isNode) {
		return false
	}

	var triedServers, allServers []engine.NodeID
	for _, variant := range variants {
		_, via := variant.SplitVia()
		triedServers = append(triedServers, via)
	}
	serverRole := p.sys.Role(triedServers[0]).ID
	for _, n := range p.sys.Nodes() {
		if n.Role == serverRole {
			allServers = append(allServers, n.ID)
		}
	}
	return slices.Equal(triedServers, allServers)
}

// getOrCompute returns the terms of a part, calling term for each renaming if they are not cached.
func (t *termCache) getOrCompute(id uint32, renamings []symmetry.Renaming, term func(symmetry.Renaming) uint64) []uint64 {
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
func (s *canonicalizer) localTerms(id uint32) []uint64 {
	if terms, ok := s.locals.get(id); ok {
		return terms
	}
	at := *s.pool.locals.at(id)
	h := s.pool.hosts.at(at.value)
	terms := slices.Clone(s.hosts.getOrCompute(at.value, s.renamings, func(renaming symmetry.Renaming) uint64 {
		return s.pool.checker.HostTermUnder(renaming, h.host, h.value)
	}))
	for _, mail := range s.pool.inboxes.at(at.inbox).packets {
		addTerms(terms, s.messageTerms(mail))
	}
	s.locals.put(id, terms)
	return terms
}

func (s *canonicalizer) messageTerms(id uint32) []uint64 {
	return s.packets.getOrCompute(id, s.renamings, func(renaming symmetry.Renaming) uint64 {
		return s.pool.checker.MessageTermUnder(renaming, s.pool.packets.at(id).queue[0])
	})
}

// factSetTerms returns a fact set's term under each renaming: its parent's plus those of the added
// facts.
func (s *canonicalizer) factSetTerms(id uint32) []uint64 {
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

func (s *canonicalizer) factTerms(f *hashedFact) []uint64 {
	if s.byFact[f] == nil {
		terms := make([]uint64, len(s.renamings))
		for i, renaming := range s.renamings {
			terms[i] = s.pool.checker.FactTermUnder(renaming, f.Fact)
		}
		s.byFact[f] = terms
	}
	return s.byFact[f]
}

// envTerms returns an environment's term under each renaming, without that of the faults so far.
func (s *canonicalizer) envTerms(id uint32) []uint64 {
	return s.envs.getOrCompute(id, s.renamings, func(renaming symmetry.Renaming) uint64 {
		return s.pool.checker.RestTermUnder(renaming, s.pool.envs.at(id).value, &engine.Menu{})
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
func (s *canonicalizer) canonicalKey(sums []uint64, history, env uint32) uint64 {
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
