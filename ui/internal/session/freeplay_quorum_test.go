package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/vocabulary"
)

// quietQuorum returns a quorum store whose clients issue no requests by themselves.
func quietQuorum(t *testing.T, overrides string, seed uint64) cluster {
	c := play(t, "quorum "+overrides, seed)
	c.Sim.Clients = false
	return c
}

func (c cluster) field(node engine.NodeID, id string) string {
	fields := c.world().Node(node).Fields()
	if i := slices.IndexFunc(fields, func(f engine.Field) bool { return f.ID == id }); i >= 0 {
		return fields[i].Text
	}
	return ""
}

func TestEachRequestTimesOutByItself(t *testing.T) {
	c := quietQuorum(t, "clients=3", 1)
	c.do("crash dev2", "crash dev3")
	for _, client := range []string{"c1", "c2", "c3"} {
		c.do("call " + client + " put k " + client + " via dev1")
		c.run(4)
	}
	if op := c.world().History().Pending("c3"); op == nil {
		t.Error("c3's put ended within 4 s, want it to wait for its own timeout")
	}
	c.run(4)
	for _, op := range c.world().History().Ops() {
		if op.Detail != "dev1 has no quorum" {
			t.Errorf("%s ends with %q, want the coordinator's error", op.ID, op.Detail)
		}
	}
}

func TestHintIsStoredAndHandedOffAtTheFirstTry(t *testing.T) {
	for _, down := range [][]string{{"C"}, {"C", "D"}} {
		for seed := range uint64(10) {
			c := quietQuorum(t, "nodes=5 stand-in=fallback", seed)
			for _, node := range down {
				c.do("crash " + node)
			}
			c.do("call c1 put lunch pear via B")
			c.run(6)
			if op := c.world().History().Last(); op.Outcome != engine.OK || c.field("dev5", "lunch for dev3") == "" {
				t.Fatalf("seed %d, %v down: the put is %s and E holds %v, want ok and a hint for C",
					seed, down, op.Outcome, c.world().Node("dev5").Fields())
			}
			c.run(20)
			if !c.IsIdle() {
				t.Errorf("seed %d: the cluster keeps sending to nodes that are down", seed)
			}
			c.do("restart C")
			c.run(8)
			if got := c.field("dev3", "lunch"); !strings.HasPrefix(got, "pear") || c.field("dev5", "lunch for dev3") != "" ||
				strings.Contains(c.field("dev2", "down"), "dev3") {
				t.Errorf("seed %d, %v down: C holds %q and B suspects %s, want pear, no hint and no suspicion of C",
					seed, down, got, c.field("dev2", "down"))
			}
		}
	}
}

func TestNewQuorumClusterIsNamedByLetters(t *testing.T) {
	got := quietQuorum(t, "nodes=4", 1).Script.Head.Config.Names
	want := []vocabulary.Name{{ID: "dev1", Name: "A"}, {ID: "dev2", Name: "B"}, {ID: "dev3", Name: "C"}, {ID: "dev4", Name: "D"}}
	if !slices.Equal(got, want) {
		t.Errorf("names in the header = %v, want %v", got, want)
	}
}
