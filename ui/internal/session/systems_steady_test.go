package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
)

// listRecords returns the values in a member's log.
func (c cluster) listRecords(member engine.NodeID) (values []string) {
	for record := range strings.FieldsSeq(c.field(member, "log")) {
		value, _, _ := strings.Cut(record, "@")
		values = append(values, value)
	}
	return values
}

func TestSteadyFileSystemRestsWhileIdle(t *testing.T) {
	c := quiet(t, "hdfs")
	c.do("call c1 append tea")
	c.run(10)
	before := c.Timeline.Cursor().Step
	c.run(60)
	if c.Timeline.Cursor().Step != before {
		t.Errorf("got %d steps in an idle minute, want none", c.Timeline.Cursor().Step-before)
	}
}

func TestCutOffMasterKeepsGoodCopies(t *testing.T) {
	for config, master := range map[string]string{"hdfs": "NN", "gfs": "master"} {
		c := play(t, config, 1)
		c.run(10)
		c.do("partition " + master)
		c.run(30)
		c.do("heal")
		c.wantProgress(5, 60)
		if got := c.field(engine.NodeID(master), "in-sync"); len(strings.Fields(got)) != 3 || c.world().Facts().Count("fenced") > 0 {
			t.Errorf("%s: got the copies %s and %d stale ones, want three and none", config, got, c.world().Facts().Count("fenced"))
		}
	}
}

func TestPipelineDropsOnlyTheDatanodeBehindABrokenLink(t *testing.T) {
	for _, test := range []struct{ config, cut, caption, pipeline string }{
		{"hdfs", "DN2 DN3", "DN1 waits for DN3 until a timeout", "DN1 DN2 DN4"},
		{"hdfs", "DN1 DN3", "so it can commit", "DN1 DN2 DN3"},
		{"hdfs steady=false", "DN2 DN3", "DN1 waits for DN3, because a link of the pipeline is cut.", "DN1 DN2 DN3"},
	} {
		c := play(t, test.config, 4)
		c.run(10)
		c.do("cut " + test.cut)
		if got := outlook.DescribeAt(c.Timeline.Cursor()).Text; !strings.Contains(got, test.caption) {
			t.Errorf("%s, cut %s: got the caption %q, want %q in it", test.config, test.cut, got, test.caption)
		}
		c.run(30)
		if got := c.field("NN", "in-sync"); got != test.pipeline {
			t.Errorf("%s, cut %s: got the pipeline %s, want %s", test.config, test.cut, got, test.pipeline)
		}
	}
}

func TestSteadyGFSReadsWithoutALease(t *testing.T) {
	c := quiet(t, "gfs")
	c.do("crash master")
	c.run(20)
	c.do("call c2 read")
	c.wantProgress(1, 5)
}

func TestFailoverLeavesNoHoleInTheLog(t *testing.T) {
	for _, system := range []string{"hdfs", "kafka", "gfs"} {
		for seed := range testenv.Pick[uint64](1, 20) {
			c := play(t, system+"", seed+1)
			c.run(10)
			c.do("crash " + string(c.leader()))
			c.run(60)

			log := c.listRecords(c.leader())
			for _, op := range c.world().History().Ops() {
				if op.Name == "append" && op.Outcome == engine.Unknown && !slices.Contains(log, op.Args[0]) {
					t.Errorf("%s, seed %d: got the log %v, want %s in it", system, seed+1, log, op.Args[0])
				}
			}
			if distinct := slices.Compact(slices.Sorted(slices.Values(log))); len(distinct) < len(log) && system != "gfs" {
				t.Errorf("%s, seed %d: got the log %v, want no duplicate", system, seed+1, log)
			}
		}
	}
}

// The first attempt has stored tea before fig, so a read that ends with fig is not stale.
func TestReadAfterARecognisedResendIsNotStale(t *testing.T) {
	c := quiet(t, "kafka")
	c.do("call c1 append tea", "fire c1 timeout")
	for _, call := range []string{"c2 append fig", "c1 append tea", "c1 read", "c2 read"} {
		c.run(10)
		c.do("call " + call)
	}
	c.run(10)
	if log := c.listRecords("R1"); !slices.Equal(log, []string{"tea", "fig"}) || narrate.Violations(c.Timeline.Cursor()) != nil {
		t.Errorf("got the log %v and the violations %v, want tea, fig and none", log, narrate.Violations(c.Timeline.Cursor()))
	}
}

func TestComparisonSaysThatAResendSucceeds(t *testing.T) {
	c := play(t, "hdfs", 1)
	c.run(12)
	c.do("crash DN1")
	c.run(40)
	if got, want := c.Inquiry.CompareWithoutFaults().Headline, "needed a retry"; !strings.Contains(got, want) {
		t.Errorf("got the headline %q, want %q in it", got, want)
	}
}

func TestSteadyGFSGrantsTheNextLeaseUnasked(t *testing.T) {
	c := quiet(t, "gfs")
	c.do("crash CS2")
	c.run(30)
	c.do("call c1 append tea")
	c.wantProgress(1, 10)
}

func TestSteadyPrimaryTimesOutOnlyWhileAnAppendWaits(t *testing.T) {
	c := quiet(t, "gfs")
	c.do("cut CS1 CS2")
	if got := c.observe(30).alarms; got != nil {
		t.Errorf("got the timeouts %v while idle, want none", got)
	}
	c.do("call c1 append tea")
	if got := c.observe(30).alarms; !slices.Equal(got, []string{"fire CS1 lag-CS2"}) {
		t.Errorf("got the timeouts %v, want only CS1's for CS2", got)
	}
}

func TestCaptionsAfterASecondaryCrashNameTheWayOut(t *testing.T) {
	c := quiet(t, "gfs steady=false")
	c.do("crash CS2")
	c.run(30)
	c.do("fire CS1 lag-CS2")
	c.wantCaptions("fail any append that waits for it")
	c.do("call c1 append tea", "deliver c1>CS1", "deliver CS1>c1")
	c.wantCaptions("c1 can ask for a new lease with the request locate.")
}

func TestSteadyPipelineLeavesOutADatanodeUntilItsLinkHeals(t *testing.T) {
	c := play(t, "hdfs", 511)
	c.do("crash DN3")
	c.run(25)
	c.do("cut DN2 DN4")
	c.run(20)
	if got := c.observe(60); got.alarms != nil || got.failures != nil || got.writes == 0 {
		t.Errorf("got %+v, want writes, and no timeout", got)
	}

	c.do("heal")
	c.run(30)
	if got := c.field("NN", "in-sync"); got != "DN1 DN2 DN4" {
		t.Errorf("got the pipeline %s after the heal, want DN1 DN2 DN4", got)
	}
}

func TestSteadyBlockRecoversFromAnyOneDatanode(t *testing.T) {
	for _, datanode := range []string{"DN1", "DN2", "DN3"} {
		c := play(t, "hdfs", 503)
		c.run(14)
		c.do("crash DN1", "crash DN2", "crash DN3")
		c.run(30)
		if got := c.field("NN", "config"); got != "1.0" {
			t.Errorf("got the stamp %s without a running datanode, want still 1.0", got)
		}

		c.do("restart " + datanode)
		c.run(30)
		if got := c.observe(30); got.writes == 0 {
			t.Errorf("restart %s: got %+v, want writes", datanode, got)
		}
		if got := c.listRecords(engine.NodeID(datanode)); !slices.Contains(got, "fig") {
			t.Errorf("restart %s: got the block %v, want the acknowledged fig in it", datanode, got)
		}
	}
}

// The authority refuses to add a member that it has given up on, and the leader already waits for that member.
func TestSteadyGroupGoesOnWhenAJoinerCrashes(t *testing.T) {
	for _, c := range []struct{ system, leader, authority, crashed, joiner string }{
		{"hdfs", "DN1", "NN", "DN3", "DN4"},
		{"gfs", "CS1", "master", "CS3", "CS3"},
		{"kafka", "R1", "controller", "R3", "R3"},
	} {
		t.Run(c.system, func(t *testing.T) {
			s := play(t, c.system+"", 7)
			s.run(15)
			s.do("crash " + c.crashed)
			if c.crashed == c.joiner {
				s.run(40)
				s.do("restart " + c.joiner)
			}
			for waited := 0; ; waited++ {
				if _, asked, _ := strings.Cut(s.field(engine.NodeID(c.leader), "in-sync"), "asks"); strings.Contains(asked, c.joiner) {
					break
				}
				if waited == 1000 {
					t.Fatalf("%s never asks to add %s", c.leader, c.joiner)
				}
				s.run(0.1)
			}

			s.do("crash "+c.joiner, "fire "+c.authority+" lost-"+c.joiner)
			s.run(40)
			if got := s.observe(40); got.writes == 0 {
				t.Errorf("got %+v, want writes", got)
			}
		})
	}
}

// A restarted broker may have lost the end of its log, so the controller prefers one that has not been heard from.
func TestAdviceAfterAllReplicasCrashRestoresWrites(t *testing.T) {
	for _, config := range []string{"kafka", "kafka steady=false", "hdfs", "hdfs steady=false", "gfs", "gfs steady=false"} {
		for _, seconds := range []float64{0, 30} {
			c := play(t, config, 1501)
			c.run(10)
			for id := range strings.FieldsSeq(c.field(c.leaders()[0], "in-sync")) {
				c.do("crash " + id)
			}
			c.run(seconds)

			cure := outlook.FindCure(c.world())
			if !cure.NeedsAll {
				cure.Restarts = cure.Restarts[:1]
			}
			for _, host := range cure.Restarts {
				c.do("restart " + string(host))
			}
			c.run(60)
			if got := c.observe(40); got.writes == 0 {
				t.Errorf("%s: got %+v after %v s and a restart of %v, want writes", config, got, seconds, cure.Restarts)
			}
		}
	}
}
