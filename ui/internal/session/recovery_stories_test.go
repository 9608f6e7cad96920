package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/narrate/outlook"
)

// loseSuccessor leaves the old leader with acceptors that have promised a crashed server, and returns that server.
func (c cluster) loseSuccessor() engine.NodeID {
	c.run(30)
	old := c.leader()
	c.do("partition " + string(old))
	for i := 0; i < 600 && len(c.leaders()) == 1; i++ {
		c.run(0.1)
	}

	successor := slices.DeleteFunc(c.leaders(), func(id engine.NodeID) bool { return id == old })[0]
	c.do("crash "+string(successor), "heal")
	return successor
}

func TestOutdatedLeaderGivesUpAndSaysWhy(t *testing.T) {
	for config, reason := range map[string]string{silentOpeningLog: "got no majority in time", openingLog: "steps down: ballot"} {
		c := play(t, config, 3)
		c.loseSuccessor()
		if got := outlook.Summarize(c.world()); !got.IsLeaderOutdated || got.IsBlocked {
			t.Errorf("%s: got %+v, want an outdated leader and no blockage", config, got)
		}
		c.run(60)
		c.wantCaptions("no longer blocked", reason)
		if got := c.observe(30); got.writes == 0 {
			t.Errorf("%s: got %+v, want writes", config, got)
		}
	}
}

func TestOutdatedLeaderWithAFixedTimeoutBlocksTheCluster(t *testing.T) {
	c := play(t, "multi-paxos timeout=60 resend=open announce=false nacks=false", 3)
	successor := c.loseSuccessor()
	c.wantCaptions("still blocked", "its ballot is outdated", "Restart "+string(successor))
	c.run(60)
	if got, want := outlook.Summarize(c.world()).Items[0].Text, "leader "+string(c.leader())+" is outdated"; got != want {
		t.Errorf("got the status %q, want %q", got, want)
	}
}

func TestLeaderThatHearsNoVotesMakesWay(t *testing.T) {
	c := play(t, "multi-paxos hosts=false", 3)
	c.run(30)
	c.do("cut "+string(c.leader())+" A1", "cut "+string(c.leader())+" A2")
	c.run(60)
	if got := c.observe(60); got.writes == 0 {
		t.Errorf("got %+v, want writes", got)
	}
}

func TestStoreWithTheOpeningSurvivesAnyOneCrash(t *testing.T) {
	for _, node := range testenv.Sample(t, []string{"dev1", "dev2", "dev3", "dev4", "dev5"}, 5) {
		c := play(t, "quorum nodes=5 opening=conflict", 4)
		c.do("crash " + node)
		if got := c.observe(120); got.writes < 5 || got.failures != nil {
			t.Errorf("without %s: got %+v, want writes and no failure", node, got)
		}
	}
}

func TestStoreWithTheOpeningSurvivesAnyOneReplicaThatIsCutOff(t *testing.T) {
	for _, node := range testenv.Sample(t, []string{"dev1", "dev2", "dev3", "dev4", "dev5"}, 5) {
		c := play(t, "quorum nodes=5 opening=conflict", 4)
		c.do("partition " + node)
		if got := c.observe(120); got.writes < 5 || got.failures != nil {
			t.Errorf("with %s cut off: got %+v, want writes and no failure", node, got)
		}
	}
}

func TestPMMCSaysWhenAnAcceptorHasMissedTheBallot(t *testing.T) {
	for _, cure := range [][]string{{"restart A2"}, {"crash L1", "restart L1"}} {
		c := play(t, "pmmc", 1)
		c.do("partition A3")
		c.run(15)
		c.do("crash A3", "heal", "restart A3")
		if outlook.IsBlocked(c.world()) {
			t.Errorf("got the status %v with A1 and A2 up, want no obstacle", c.world().Status())
		}

		c.do("crash A2")
		if got := c.world().Status()[0]; !got.Blocks || !strings.Contains(got.Text, "A3 never adopted 1.L1") {
			t.Errorf("got the status %+v, want an obstacle about A3", got)
		}
		if got := outlook.FindCure(c.world()).ListRestarts(c.world().System()); got != "A2" {
			t.Errorf("got the cure %q, want the restart of A2", got)
		}

		c.do(cure...)
		if got := c.observe(60); got.writes == 0 || outlook.IsBlocked(c.world()) {
			t.Errorf("after %s: got %+v and the status %v, want writes", cure, got, c.world().Status())
		}
	}
}

func TestCaptionsNameTheNodeThatAPutIsForwardedTo(t *testing.T) {
	c := play(t, "quorum nodes=5", 1)
	c.do("crash dev2", "call c1 put lunch tea via dev1")
	c.wantCaptions("via C or D", "A and E forward puts to B, which is down", "A forwards puts to B, which is down", "A put via C or D")
}

func TestOnlyABlockedClusterHasACure(t *testing.T) {
	for _, row := range []struct {
		config    string
		faults    []string
		isBlocked bool
	}{
		{"kafka", []string{"crash R1"}, false},
		{"kafka", []string{"crash R2"}, false},
		{"kafka", []string{"crash R1", "crash R2", "crash R3"}, true},
		{"multi-paxos candidates=1", []string{"crash S1"}, true},
		{"raft servers=4", []string{"partition S1 S2"}, true},
		{"raft servers=4 -vote-majority", []string{"partition S1 S2"}, false},
	} {
		c := play(t, row.config, 1)
		c.do(row.faults...)
		w := c.world()
		got := [...]bool{outlook.DescribeAt(c.Timeline.Cursor()).Blocks, outlook.Summarize(w).IsBlocked, outlook.FindCure(w).Exists()}
		if slices.Contains(got[:], !row.isBlocked) {
			t.Errorf("%s, %v: blocked in the caption, the status and the hint = %v, want %v", row.config, row.faults, got, row.isBlocked)
		}
	}
}

// These bursts leave a coordinator or an authority down, which few of the usual seeds do.
func TestHangWithoutACoordinatorHasACure(t *testing.T) {
	testenv.NeedLong(t, "it waits out three hangs")

	for config, seed := range map[string]uint64{"fast-paxos": 1010, "write-all": 1010, "hdfs": 1054} {
		b := startBurst(t, config, seed)
		b.injectFaults()
		b.repair(true)
		b.wantServiceOrCure()
	}
}

func TestMajorityWithoutClientsHasACure(t *testing.T) {
	for side, wantsHeal := range map[string]bool{"S1 c1 c2": true, "S1 c1": false} {
		c := play(t, "multi-paxos", 1)
		c.do("partition " + side)
		if got := outlook.FindCure(c.world()); got.Heals != wantsHeal {
			t.Errorf("with %s cut off, got the cure %+v, want a heal = %v", side, got, wantsHeal)
		}
	}
}

func TestCaptionSaysWhyAMajorityElectsNoLeader(t *testing.T) {
	c := play(t, "multi-paxos candidates=1", 1)
	c.do("crash S1")
	c.wantCaptions("blocked", "S2 or S3 could win an election, but may not campaign", "Restart S1")
}

// In these bursts, the network heals just before a follower of the outdated leader times out.
func TestFollowerAboutToTimeOutIsNotBlocked(t *testing.T) {
	for _, seed := range []uint64{5145, 5205} {
		b := startBurst(t, "multi-paxos timeout=60 resend=open announce=false nacks=false", seed)
		b.injectFaults()
		b.repair(true)
		caption := outlook.DescribeAt(b.Timeline.Cursor()).Sentences.String()
		if strings.Contains(caption, "blocked") || strings.Contains(caption, "quorum again") || !strings.Contains(caption, "may come too late to prevent an election") {
			t.Errorf("seed %d: got %q, want it to leave the outcome open", seed, caption)
		}
		b.wantServiceOrCure()
	}
}

func TestClusterThatNoClientReachesIsNotCalledUnblocked(t *testing.T) {
	c := play(t, "hdfs steady=true members=3", 936)
	c.run(13)
	c.do("partition NN DN1", "crash DN1", "restart DN1")
	c.wantCaptions("The cluster is blocked", "DN1 restarts", "c1 and c2 are cut off", "DN1 waits for DN2 and DN3")
	c.wantNoCaptions("no longer blocked")
}
