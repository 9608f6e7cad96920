package stress

import (
	"math/rand/v2"
	"slices"

	"synod/engine"
	"synod/presets/maelstrom"
)

// A turn is a stretch of a random run in which only some nodes can reach each other. A run is a list
// of turns. Each has its own seed, so it plays out similarly when others are removed. Its parts happen
// in the order of the fields.
type turn struct {
	seed  uint64
	group []engine.NodeID // the nodes that are connected; the first is the active one

	cast cast // if set, it picks the group from these nodes when the turn begins

	helpersFire bool // the others' timers fire in vain, since a node may ignore a candidate until then
	fires       int  // how often the active node's timer fires
	serves      bool // it gets a read and perhaps an update, and all that follows arrives
	updates     bool // it gets an update, and all that follows arrives
	reads       int  // it gets so many reads, and all that follows arrives
	stranded    bool // it gets an update, and nothing that it sends arrives
	interrupted bool // it gets an update, and only the first few messages arrive
	chaotic     bool // all nodes of the group get requests and time, and messages arrive in any order
	straggling  bool // the same, but each broadcast reaches only a bare majority in time
}

// habits are the traits that stay the same throughout a run, so that runs differ widely (swarm
// testing).
type habits struct {
	lateOdds  int  // one delivery in so many is followed by a message from an earlier turn
	oddOdds   int  // one turn in so many has each kind of irregularity
	rivals    bool // the faults are partitions between two rivals, and not stragglers
	freshKeys bool // each write has its own key, so that no later write hides a lost one
	takeovers bool // all episodes are takeovers
	// stickyLeaders lets the voters time out before every takeover, as pre-vote and leases require.
	stickyLeaders bool
}

// drawHabits returns the habits of the run with the given number. Half of the runs have rivals, or fewer
// if the programs have no timers, and so no elections.
func drawHabits(rng *rand.Rand, run int, hasTimers bool) habits {
	rivals := run%2 == 0 && (hasTimers || run%8 == 0)
	return habits{lateOdds: pick(rng, 5, 30, 1000, 1000), oddOdds: pick(rng, 6, 24, 60), rivals: rivals, freshKeys: rng.IntN(4) > 0}
}

func pick[T any](rng *rand.Rand, options ...T) T { return options[rng.IntN(len(options))] }

func shuffled(rng *rand.Rand, nodes []engine.NodeID) []engine.NodeID {
	nodes = slices.Clone(nodes)
	rng.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	return nodes
}

// player plays turns.
type player struct {
	*runner
	habits
	requests maelstrom.Requests
	rng      *rand.Rand
	group    []engine.NodeID
	firstID  int           // messages with an earlier cause are from an earlier turn
	deposed  engine.NodeID // the node that the last takeover left out
	late     []messageID   // those that may still arrive; the others are lost
}

func newPlayer(r *runner, h habits) *player {
	return &player{
		runner:   r,
		habits:   h,
		requests: maelstrom.Requests{Workload: r.w.System().Config().Word("workload"), FreshKeys: h.freshKeys},
	}
}

// drawEpisode returns the next few turns. For lin-kv that is a turn in which the cluster can recover,
// and then usually stragglers or a rivalry. In a rivalry, two nodes take turns, each connected to a bare
// majority without the other. That gives any protocol with leaders or ballots two competing ones.
func (p *player) drawEpisode(rng *rand.Rand) []turn {
	n, order := len(p.nodes), shuffled(rng, p.nodes)
	if p.requests.Workload != "lin-kv" || n < 2 {
		return []turn{{seed: rng.Uint64(), group: order[:n-rng.IntN(2)*rng.IntN(n)], chaotic: true}}
	}
	if p.takeovers {
		return p.drawTakeover(rng, order)
	}
	turns := []turn{{seed: rng.Uint64(), group: order, fires: 1 + rng.IntN(2), serves: true}}
	switch {
	case rng.IntN(12) == 0:
		return append(turns, turn{seed: rng.Uint64(), group: order, chaotic: true})
	case !p.rivals:
		return append(turns, turn{seed: rng.Uint64(), group: order, straggling: true})
	}
	rivals := shuffled(rng, p.nodes)
	servePercent, interruptPercent := pick(rng, 10, 20, 50), pick(rng, 40, 80, 95)
	isOdd := func() bool { return rng.IntN(p.oddOdds) == 0 }
	for left := 3 + rng.IntN(6); left > 0; left-- {
		others := shuffled(rng, rivals[2:])
		t := turn{
			seed: rng.Uint64(), group: append([]engine.NodeID{rivals[0]}, others[:min(n/2, len(others))]...),
			helpersFire: isOdd(), fires: pick(rng, 1, 2, 2, 2, 2, 3),
			serves: left == 1 || rng.IntN(100) < servePercent, interrupted: rng.IntN(100) < interruptPercent,
		}
		if isOdd() {
			t.fires = 0
		}
		if isOdd() {
			t.group = t.group[:1]
		}
		turns = append(turns, t)
		rivals[0], rivals[1] = rivals[1], rivals[0]
		if isOdd() {
			rivals = shuffled(rng, rivals)
		}
	}
	return turns
}

func (p *player) playTurn(t turn) {
	p.rng, p.group = rand.New(rand.NewPCG(t.seed, 0)), p.castGroup(t)
	active := p.group[0]
	if t.helpersFire {
		for _, helper := range p.group[1:] {
			p.fire(helper)
		}
	}
	if len(p.actions) > 0 { // what the programs sent at their start is not late in the first turn
		p.firstID = p.nextID()
	}
	for range t.fires {
		p.fire(active)
		p.deliverInOrder(maxDeliveries)
	}
	if t.serves {
		p.serve(active, false)
		if p.rng.IntN(2) == 0 {
			p.serve(active, true)
		}
	}
	if t.updates {
		p.serve(active, true)
	}
	for range t.reads {
		p.serve(active, false)
	}
	if t.stranded {
		p.group = p.group[:1]
		p.request(active, true)
		p.deliverInOrder(maxDeliveries)
	}
	if t.interrupted {
		p.request(active, true)
		p.deliverInOrder(1 + p.rng.IntN(3)/2*p.rng.IntN(12))
	}
	if t.chaotic {
		p.playChaos()
	}
	if t.straggling {
		p.playStragglers()
	}
	p.late = slices.DeleteFunc(p.late, func(messageID) bool { return p.rng.IntN(2) == 0 })
	for _, m := range p.flight {
		if m.id.cause >= p.firstID && p.isBetweenPrograms(m) && p.rng.IntN(3) == 0 {
			p.late = append(p.late, m.id)
		}
	}
}

// maxDeliveries bounds the messages that follow one timer or request.
const maxDeliveries = 60

func (p *player) request(node engine.NodeID, update bool) {
	name, args := p.requests.Draw(p.rng.IntN, p.w.History(), update)
	p.call(node, name, args)
}

// serve gives a node a request and time to answer it.
func (p *player) serve(node engine.NodeID, update bool) {
	pending := len(p.w.History().AllPending())
	p.request(node, update)
	p.deliverInOrder(maxDeliveries)
	if len(p.w.History().AllPending()) > pending { // it may send only on a timer
		p.fire(node)
		p.deliverInOrder(maxDeliveries)
	}
}

// canArrive reports whether a message can be delivered in the current turn without being late.
// Clients and services are always reachable.
func (p *player) canArrive(m sentMessage) bool {
	return !p.isBetweenPrograms(m) || (m.id.cause >= p.firstID && slices.Contains(p.group, m.From) && slices.Contains(p.group, m.To))
}

// deliverInOrder delivers up to limit messages in the order in which they were sent.
func (p *player) deliverInOrder(limit int) {
	for ; limit > 0 && !p.isOver(); limit-- {
		i := slices.IndexFunc(p.flight, p.canArrive)
		if i < 0 {
			return
		}
		p.deliver(i)
	}
}

// deliver delivers a message, and now and then a late one after it.
func (p *player) deliver(i int) {
	p.handle(engine.DeliverMsg, i)
	if len(p.late) > 0 && p.rng.IntN(p.lateOdds) == 0 {
		if i := p.findMessage(p.late[p.rng.IntN(len(p.late))]); i >= 0 {
			p.handle(engine.DeliverMsg, i)
		}
	}
}

// playChaos interleaves a few concurrent requests, timers and deliveries at random. Some messages stay
// behind for long, because recent ones are preferred.
func (p *player) playChaos() {
	requests, fires, preferRecent := 2+p.rng.IntN(4), p.rng.IntN(4), p.rng.IntN(2) == 0
	for n := 0; n < 2*maxDeliveries && !p.isOver(); n++ {
		var ready []int
		for i, m := range p.flight {
			if p.canArrive(m) {
				ready = append(ready, i)
			}
		}
		node, disturb := p.group[p.rng.IntN(len(p.group))], len(ready) == 0 || p.rng.IntN(5) == 0
		switch {
		case disturb && requests+fires > 0 && p.rng.IntN(requests+fires) < requests:
			requests--
			p.request(node, p.rng.IntN(2) == 0)
		case disturb && fires > 0:
			fires--
			p.fire(node)
		case len(ready) > 0 && preferRecent:
			p.deliver(ready[max(0, len(ready)-1-p.rng.IntN(3))])
		case len(ready) > 0:
			p.deliver(ready[p.rng.IntN(len(ready))])
		case requests+fires == 0:
			return
		}
	}
}
