package evidence_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv"
	"synod/quorum"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/message"
	"synod/quorum/internal/model"
	"synod/quorum/internal/view"
	"synod/quorum/version"
)

// causalHistories computes what each writer had seen from the siblings in the replies, without vectors.
// It numbers the writes, and a put writes its own name.
type causalHistories struct {
	seen       map[engine.NodeID]map[string]bool // by client
	past       map[string]map[string]bool        // by write
	tombstones map[version.Sibling]string        // the delete that wrote each
	contexts   map[string]version.Vector         // by write, as its client sent it
	names      map[string]string                 // by request ID
	faults     bool                              // messages are lost, clients time out, and some puts are blind
	deletes    bool
}

func newCausalHistories(faults, deletes bool) *causalHistories {
	return &causalHistories{
		seen: map[engine.NodeID]map[string]bool{}, past: map[string]map[string]bool{},
		tombstones: map[version.Sibling]string{}, contexts: map[string]version.Vector{}, names: map[string]string{}, faults: faults, deletes: deletes,
	}
}

// noteFlight names the writes and the tombstones that are new in the messages in flight.
func (c *causalHistories) noteFlight(w *engine.World) {
	for _, e := range w.Flight() {
		switch m := e.Body.(type) {
		case message.ClientPut:
			if c.names[m.ID] == "" {
				c.names[m.ID] = fmt.Sprint("v", len(c.past)-1)
				c.contexts[c.names[m.ID]] = m.Context
			}
		case message.Put:
			for _, x := range m.Object.Siblings {
				if x.Value == version.Deleted && c.tombstones[x] == "" {
					c.tombstones[x] = c.names[m.ID]
				}
			}
		}
	}
}

// noteReply records what the successful reply to op has shown its client. The reply is in flight in w.
func (c *causalHistories) noteReply(w *engine.World, op *engine.Op) {
	var reply version.Object
	for _, e := range w.Flight() {
		if m, ok := e.Body.(message.PutOK); ok && m.ID == op.ID {
			reply = m.Object
		}
		if m, ok := e.Body.(message.GetOK); ok && m.ID == op.ID {
			reply = m.Object
		}
	}
	c.seen[op.Client] = map[string]bool{}
	for _, x := range reply.Siblings {
		name := x.Value
		if name == version.Deleted {
			name = c.tombstones[x]
		}
		c.seen[op.Client][name] = true
		maps.Copy(c.seen[op.Client], c.past[name])
	}
}

// randomStep returns a call, a delivery or a fault.
func (c *causalHistories) randomStep(w *engine.World, random *rand.Rand) string {
	client := engine.NodeID(fmt.Sprint("c", 1+random.IntN(3)))
	via := fmt.Sprint(" via dev", 1+random.IntN(3))
	flight := w.Flight()
	switch isIdle := w.History().Pending(client) == nil; {
	case isIdle && random.IntN(2) == 0:
		return "call " + string(client) + " get k" + via
	case isIdle:
		name := fmt.Sprint("v", len(c.past))
		c.past[name] = c.seen[client]
		if c.deletes && random.IntN(3) == 0 {
			return "call " + string(client) + " delete k" + via
		}
		if c.faults && random.IntN(5) == 0 {
			c.past[name], via = nil, via+" blind"
		}
		return "call " + string(client) + " put k " + name + via
	case c.faults && (len(flight) == 0 || random.IntN(40) == 0):
		return "fire " + string(client) + " timeout"
	case c.faults && random.IntN(20) == 0:
		return flight[random.IntN(len(flight))].Choice(engine.DropMsg).Line()
	}
	return flight[random.IntN(len(flight))].Choice(engine.DeliverMsg).Line()
}

func observerOf(w *engine.World) *evidence.Observer {
	return w.Node("dev1").(view.ReplicaNode).Shown().Cluster.Checker.Observer
}

func TestVectorsOrderVersionsAsTheirWritersSawThem(t *testing.T) {
	for _, row := range []struct {
		params          string
		faults, deletes bool
	}{
		{"", true, false}, {"r=1 w=1", true, false}, {"versions=vectors", true, false}, {"versions=clients", false, false}, {"versions=lww", false, false},
		{"", true, true}, {"r=1 w=1", true, true}, {"versions=lww", false, true},
		{"versions=latest", true, false}, {"versions=latest", true, true},
		{"truncate=2", true, false}, {"truncate=1", true, true},
	} {
		for seed := range testenv.Pick[uint64](2, 8) {
			w := enginetest.Setup{Settings: row.params + " clients=3"}.World(t, quorum.Protocol())
			random := rand.New(rand.NewPCG(seed, 1))
			c := newCausalHistories(row.faults, row.deletes)
			first := map[string]string{}
			for range 250 {
				before := w
				w = enginetest.Play(t, w, c.randomStep(w, random))
				c.noteFlight(w)
				if op := w.History().Last(); op != before.History().Last() && op.Outcome == engine.OK {
					c.noteReply(before, op)
				}
				if v := observerOf(w).LineageOf(w, "k").Newest; v != nil && first[v.Op] == "" {
					first[v.Op] = v.Vector().String()
				}
			}
			if len(first) < 5 {
				t.Fatalf("%+v, seed %d: got %d versions, want at least 5", row, seed, len(first))
			}
			for _, problem := range c.compare(observerOf(w).Settings, observerOf(w).LineageOf(w, "k"), first) {
				t.Errorf("%+v, seed %d: %s", row, seed, problem)
			}
		}
	}
}

// compare returns where the lineage differs from the causal histories, or from the vectors that the
// versions had at first.
func (c *causalHistories) compare(s *model.Settings, l evidence.Lineage, first map[string]string) (problems []string) {
	for a := l.Newest; a != nil; a = a.Previous {
		name := c.names[a.Op]
		if a.Vector().String() != first[a.Op] {
			problems = append(problems, fmt.Sprintf("%s has %v, and had %s", name, a.Vector(), first[a.Op]))
		}
		if want := c.contexts[name].With(a.Dot); s.Scheme != version.LastWriter && !slices.Equal(a.Vector(), want) {
			problems = append(problems, fmt.Sprintf("%s has %v, want its context plus its write, %v", name, a.Vector(), want))
		}
		for b := l.Newest; b != nil; b = b.Previous {
			if problem := c.comparePair(s, a, b); problem != "" {
				problems = append(problems, fmt.Sprintf("%s %v and %s %v: %s", name, a.Vector(), c.names[b.Op], b.Vector(), problem))
			}
		}
	}
	return problems
}

// comparePair returns what is wrong about the descent of a from b, or "".
func (c *causalHistories) comparePair(s *model.Settings, a, b *evidence.WrittenVersion) string {
	later, earlier := c.names[a.Op], c.names[b.Op]
	hasSeen, descends := c.past[later][earlier], a.DescendsFrom(b)
	isParent := hasSeen
	for between := range c.past[later] {
		isParent = isParent && !c.past[between][earlier]
	}

	// The course's rule: a version replaces another if its bracket covers the other's bracket and dot.
	bracket, dots := a.Notation()
	isCovered := a != b && bracket.Covers(b.Dot)
	hasExactRule := s.Scheme == version.Dotted && s.Truncate == 0
	mayBeAfterGap := s.Scheme == version.LastWriter && version.Vector(dots).Covers(b.Dot)
	switch {
	case isCovered != descends && (isCovered || !mayBeAfterGap):
		return fmt.Sprintf("the bracket covers the write: got %v, want %v", isCovered, descends)
	case hasExactRule && (a != b && bracket.Descends(b.Vector())) != hasSeen:
		return fmt.Sprintf("the bracket covers the other's bracket and dot: got %v, want %v", !hasSeen, hasSeen)
	case s.Scheme == version.Latest && !hasSeen && b.Index < a.Index: // a context also covers the siblings that were dropped
	case s.Truncate > 0 && hasSeen: // a truncated context may lack what its client has seen
		return ""
	case descends != hasSeen:
		return fmt.Sprintf("descends: got %v, want %v", descends, hasSeen)
	}
	isAmbiguous := s.Scheme == version.Latest && b.Value == version.Deleted // no dot tells the tombstones apart
	if slices.Contains(a.Parents, b) != isParent && !isAmbiguous {
		return fmt.Sprintf("is a parent: got %v, want %v", !isParent, isParent)
	}
	return ""
}

func TestStartLinesGiveVersions(t *testing.T) {
	cfg := engine.Config{Start: []string{"dev1 holds k fig@dev1:2 tea@dev2:1 {dev1:2 dev2:1}", "dev3 holds k pear {dev1:1}"}}
	w, err := engine.New(quorum.Protocol(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	o := model.ReplicaOf(w.Node("dev1")).OwnObject("k")
	fig := observerOf(w).LineageOf(w, "k").Find(o, o.Siblings[0])
	if !slices.Equal(fig.Vector(), version.ParseVector("{dev1:2}")) || len(fig.Parents) != 1 || fig.Parents[0].Value != "pear" {
		t.Errorf("fig has the vector %v and %d parents, want {dev1:2} and the parent pear", fig.Vector(), len(fig.Parents))
	}
}
