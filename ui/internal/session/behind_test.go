package session

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare"
	"synod/internal/testenv"
	"synod/quorum/version"
)

// lagOracle follows a run step by step, and remembers each write with the nodes that have purged it. It reads only the
// facts, the fields and the messages that a user sees.
type lagOracle struct {
	writes []*observedWrite
}

type observedWrite struct {
	op, key  string
	version  version.Sibling
	purgedBy []engine.NodeID
}

func (x *observedWrite) isOn(w *engine.World, id engine.NodeID) bool {
	scheme := version.Dotted
	if w.System().Config().Word("versions") == "lww" {
		scheme = version.LastWriter
	}

	for _, field := range w.Node(id).Fields() {
		if field.ID != x.key {
			continue
		}
		held := version.ParseObject(scheme, field.Text)
		if scheme == version.Dotted {
			return held.Clock.At(x.version.Dot.Node) >= x.version.Dot.Count
		}
		return scheme.Merge(held, version.Object{Siblings: []version.Sibling{x.version}}).Equal(held)
	}
	return false
}

func (o *lagOracle) observe(step *engine.Step, after *engine.World) {
	for _, fact := range step.Facts {
		if words := strings.Fields(fact.Value); fact.Kind == "put" {
			written := version.Sibling{Dot: version.ParseDot(words[1]), Value: words[2]}
			o.writes = append(o.writes, &observedWrite{op: words[0], key: fact.Key, version: written})
		}
	}

	// A node that loses a write without crashing has purged it.
	if id := step.Choice.Actor(); step.Choice.Verb == engine.DeliverMsg || step.Choice.Verb == engine.FireTimer {
		for _, x := range o.writes {
			if x.isOn(step.From, id) && !x.isOn(after, id) {
				x.purgedBy = append(x.purgedBy, id)
			}
		}
	}
}

func (o *lagOracle) isBehind(w *engine.World, id engine.NodeID, key string, servers []engine.NodeID) bool {
	if ring := declare.Of(w.System()).Store.PlaceKey(w, key); ring != nil && !slices.Contains(ring.Replicas, id) {
		return false
	}

	acked := map[string]bool{}
	for _, op := range w.History().Ops() {
		acked[op.ID] = op.Outcome == engine.OK
	}
	return slices.ContainsFunc(o.writes, func(x *observedWrite) bool {
		if x.key != key || !acked[x.op] || x.isOn(w, id) || slices.Contains(x.purgedBy, id) {
			return false
		}
		isGone := x.purgedBy != nil && !slices.ContainsFunc(servers, func(other engine.NodeID) bool { return x.isOn(w, other) })
		mayArrive := slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool { return e.Kind == "put" && e.Key == x.op && e.To == id })
		return !isGone && !mayArrive
	})
}

var lagKeys = []string{"hat", "bag"}

// pickStoreInput returns a line for the prompt: mostly a request, and sometimes a fault if there are to be any.
func pickStoreInput(random *rand.Rand, servers []engine.NodeID, n int, hasFaults bool) string {
	node, key, client := servers[random.IntN(len(servers))], lagKeys[random.IntN(2)], 1+random.IntN(2)
	lines := []string{
		fmt.Sprintf("call c%d put %s v%d via %s", client, key, n, node),
		fmt.Sprintf("call c%d put %s v%d via %s", client, key, n, node),
		fmt.Sprintf("call c%d get %s via %s", client, key, node),
		fmt.Sprintf("call c%d delete %s via %s", client, key, node),
	}
	if hasFaults && random.IntN(3) == 0 {
		lines = []string{"crash " + string(node), "restart " + string(node), "restart " + string(node),
			"partition " + string(node), "heal", "drop all put"}
	}
	return lines[random.IntN(len(lines))]
}

func TestReplicaIsBehindExactlyWhileItLacksAWriteThatCannotArrive(t *testing.T) {
	clusters := []string{
		"quorum", "quorum r=1 w=1 repair=none", "quorum versions=lww", "quorum nodes=5 stand-in=fallback", "quorum reap=time grace=5",
		"cassandra", "riak",
	}
	for _, config := range testenv.Sample(t, clusters, 7) {
		t.Run(config, func(t *testing.T) {
			marks := 0
			for seed := range testenv.Pick[uint64](4, 40) {
				hasFaults := seed%4 != 0
				n := countLagMarks(t, config, seed+1, hasFaults)
				marks += n
				if n > 0 && !hasFaults {
					t.Errorf("seed %d: got %d marks in a healthy run, want none", seed+1, n)
				}
			}
			if marks == 0 {
				t.Error("no replica was ever behind")
			}
		})
	}
}

// countLagMarks plays a random run, compares each of its states with the oracle, and returns how often a replica was behind.
func countLagMarks(t *testing.T, config string, seed uint64, hasFaults bool) (marks int) {
	c, random := play(t, config, seed), rand.New(rand.NewPCG(seed, 7))
	c.Sim.Clients = false
	var servers []engine.NodeID
	sys := c.Timeline.Start().World.System()
	for _, spec := range sys.Nodes() {
		if declare.RoleOf(sys, spec.ID).IsBehind != nil {
			servers = append(servers, spec.ID)
		}
	}

	for n := range 40 {
		c.Execute(pickStoreInput(random, servers, n, hasFaults))
		for range random.IntN(12) {
			c.Step()
		}
	}

	oracle := lagOracle{}
	for _, p := range c.Timeline.Line()[1:] {
		w := p.State()
		oracle.observe(p.Explain(), w)
		for _, id := range servers {
			for _, key := range lagKeys {
				got, want := declare.RoleOf(sys, id).IsBehind(w, id, key), oracle.isBehind(w, id, key, servers)
				if got != want {
					t.Fatalf("seed %d, step %d (%s): %s is behind on %s = %v, want %v", seed, p.Step, p.Choice.Line(), id, key, got, want)
				}
				if got {
					marks++
				}
			}
		}
	}
	return marks
}
