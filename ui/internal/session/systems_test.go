package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate/outlook"
)

// quiet starts a cluster without automatic clients, and waits for its leader.
func quiet(t *testing.T, config string) cluster {
	c := play(t, config, 1)
	c.Sim.Clients = false
	c.run(20)
	return c
}

// followers returns the Raft servers that do not lead.
func (c cluster) followers() []string {
	return slices.DeleteFunc([]string{"S1", "S2", "S3"}, func(id string) bool { return id == string(c.leader()) })
}

func TestSystemsKeepTheirDefaultsAndShowTheirUse(t *testing.T) {
	uses := map[string][]string{
		"etcd":      {"c1 lock", "c2 lock", "c2 put", "c1 unlock"},
		"zookeeper": {"c1 lock", "c3 lock", "c2 unlock"},
		"kafka":     {"c1 append", "c2 consume", "!c2 append"},
		"rabbitmq":  {"c1 publish", "c2 consume", "c2 ack", "!c3 publish"},
		"cassandra": {"c1 put lunch", "c2 get lunch"},
		"riak":      {"c1 put lunch", "c2 put lunch"},
		"hdfs":      {"c1 append", "c2 read", "!c2 append"},
		"gfs":       {"c1 append", "c2 append"},
	}
	for _, system := range testenv.Sample(t, playbook.Systems(), 3) {
		c := play(t, system.Name, 1)
		c.run(60)
		for _, use := range uses[system.Name] {
			call, isBanned := strings.CutPrefix(use, "!")
			if n := c.count(0, "call "+call); (n == 0) != isBanned {
				t.Errorf("%s: %d calls are '%s', want %s", system.Name, n, call, use)
			}
		}

		defaults := playbook.CompareWithDefaults(c.world().System())
		if defaults == nil || strings.Contains(defaults[0].Text, "departs") || uses[system.Name] == nil {
			t.Errorf("%s: got %v, want its defaults, all kept, and a use", system.Name, defaults)
		}
	}
}

func TestFaultCaptionSaysWhatEachSideCanDo(t *testing.T) {
	for _, test := range []struct{ config, steps, want string }{
		{"zookeeper", "partition p1", "p1 still acts as leader, but cannot commit new entries. p2 and p3 are a majority, and can elect a leader."},
		{"kafka", "crash R2", "R1 waits for R2 until a timeout shrinks the ISR to R1 and R3."},
		{"kafka", "partition R1", "The controller can choose R2 or R3 as the leader. R1 still acts as the leader, but cannot commit."},
		{"kafka min-in-sync=3", "crash R2", "The cluster is blocked. Appends need 3 replicas in the ISR, and R1 is left with 2."},
		{"kafka", "crash controller;crash R2", "The cluster is blocked. R1 waits for R2, and only the controller can change the ISR."},
		{"gfs", "crash CS2", "Appends fail until CS1's lease expires. The next lease leaves out CS2."},
		{"gfs", "partition CS1", "can choose CS2 or CS3 as the primary once CS1's lease has expired."},
		{"hdfs", "crash NN", "DN1 can still commit."},
		{"journal", "partition NN1", "its next write will stop it. NN2 reaches a majority, so it could take over."},
		{"two-phase-commit", "call C commit;drop C>D1", "C can no longer commit the transaction."},
		{"two-phase-commit", "call C commit;deliver C>D1;crash C;crash D2", "D1 has voted yes, and must wait in doubt."},
		{"two-phase-commit", "call C commit;deliver C>D1;crash C", "D1 is in doubt, but can ask D2. D2 has not voted, so it may abort by itself."},
	} {
		c := quiet(t, test.config)
		c.do(strings.Split(test.steps, ";")...)
		if got := outlook.DescribeAt(c.Timeline.Cursor()).Text; !strings.Contains(got, test.want) {
			t.Errorf("%s, %s: got %q, want %q", test.config, test.steps, got, test.want)
		}
	}
}

func TestWipedFollowerCausesNoMessageStorm(t *testing.T) {
	c := quiet(t, "raft servers=3")
	healthy, follower := c.observe(60), c.followers()[0]
	c.do("assume "+follower+" wiped", "restart "+follower)
	c.run(60)
	if got := c.observe(60); got.steps > healthy.steps*3/2 {
		t.Errorf("steps per minute = %d, want about %d", got.steps, healthy.steps)
	}
}

func TestPublisherGetsALateConfirm(t *testing.T) {
	c := quiet(t, "rabbitmq")
	followers := c.followers()
	c.do("crash "+followers[0], "crash "+followers[1], "call c1 publish fig via "+string(c.leader()))
	c.run(60)
	c.do("restart " + followers[0])
	c.run(15)
	if got := c.world().History().Last(); got == nil || got.Outcome != engine.OK {
		t.Errorf("got %v, want a confirm", got)
	}
}

func TestConsumerLosesItsMessageOnlyWithItsNode(t *testing.T) {
	for _, killsItsNode := range []bool{false, true} {
		c := quiet(t, "rabbitmq")
		followers := c.followers()
		c.do("call c2 consume via "+followers[0], "call c1 publish fig via "+followers[1])
		c.run(15)
		c.do("call c3 consume via " + followers[1])
		c.run(15)

		victim := string(c.leader())
		if killsItsNode {
			victim = followers[0]
		}
		c.do("crash " + victim)
		c.run(60)
		if isRedelivered := c.field("c3", "message") == "fig"; isRedelivered != killsItsNode || c.field("c2", "message") != "fig" {
			t.Errorf("after the crash of %s, redelivered = %v, want %v", victim, isRedelivered, killsItsNode)
		}
	}
}

func TestIsolatedStandbyNameNodeStaysStandby(t *testing.T) {
	c := play(t, "journal", 1)
	c.do("partition NN2")
	c.run(60)
	if n := c.count(0, "call NN2"); n > 0 {
		t.Errorf("NN2 tries %d times to take over, want 0", n)
	}
}
