package session

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/freeplay/playbook"
)

// This file tests that the real systems survive faults that are over within seconds. Such a fault finds a client
// that waits, without a timeout, for a message that nobody sends again.

// cycleSeconds is long enough for every workload to go through all of its requests.
const cycleSeconds = 30

// warmSystem is a real system that has run without faults.
type warmSystem struct {
	cluster
	healthy  activity
	replicas int
	cycle    []*timeline.Point // the steps of one cycle of the workload
}

// forEachWarmSystem runs test for each real system, or for some of them in a quick run.
func forEachWarmSystem(t *testing.T, test func(t *testing.T, s warmSystem)) {
	for _, system := range testenv.Sample(t, playbook.Systems(), 4) {
		t.Run(system.Name, func(t *testing.T) {
			s := warmSystem{cluster: play(t, system.Name, 1)}
			s.run(20)
			start := s.Timeline.Cursor()
			s.run(cycleSeconds)
			for p := s.Timeline.Cursor(); p != start; p = p.Parent {
				s.cycle = append(s.cycle, p)
			}
			slices.Reverse(s.cycle)

			s.healthy = s.observe(60)
			s.replicas = len(s.commitCounts())
			test(t, s)
		})
	}
}

// wantRecoveryFrom takes a fault at the point p, and fails unless the system soon works as before.
func (s warmSystem) wantRecoveryFrom(t *testing.T, p *timeline.Point, name string, fault func(c cluster)) {
	t.Run(fmt.Sprintf("step %d %s", p.Step, name), func(t *testing.T) {
		c := cluster{s.Session, t}
		c.Jump(p)
		fault(c)
		c.run(50)
		c.wantRecovered(s.healthy, s.replicas)
	})
}

// listDrops returns the deliveries among the points whose message could have been lost instead.
func listDrops(points []*timeline.Point) (deliveries []*timeline.Point) {
	for _, p := range points {
		if p.Choice.Verb == engine.DeliverMsg && p.Parent.State().Legal(dropInsteadOf(p)) == nil {
			deliveries = append(deliveries, p)
		}
	}
	return deliveries
}

func dropInsteadOf(delivery *timeline.Point) engine.Choice {
	drop := delivery.Choice
	drop.Verb = engine.DropMsg
	return drop
}

//synod:release
func TestSystemSurvivesEachLostMessage(t *testing.T) {
	forEachWarmSystem(t, func(t *testing.T, s warmSystem) {
		for _, p := range testenv.Sample(t, listDrops(s.cycle), 60) {
			drop := dropInsteadOf(p).Line()
			s.wantRecoveryFrom(t, p.Parent, drop, func(c cluster) { c.do(drop) })
		}
	})
}

//synod:release
func TestSystemSurvivesAShortPartitionAtEachMoment(t *testing.T) {
	forEachWarmSystem(t, func(t *testing.T, s warmSystem) {
		var victims []engine.HostID
		for _, p := range s.cycle {
			s.Jump(p)
			victims = append(victims, s.victims()[p.Step%len(s.victims())])
			if leaders := s.leaders(); leaders != nil && p.Step%2 == 0 {
				victims[len(victims)-1] = engine.HostID(leaders[0])
			}
		}

		for _, p := range testenv.Sample(t, s.cycle, 80) {
			partition := "partition " + string(victims[slices.Index(s.cycle, p)])
			s.wantRecoveryFrom(t, p, partition, func(c cluster) {
				c.do(partition)
				c.run(2)
				c.do("heal")
			})
		}
	})
}

//synod:release
func TestSystemSurvivesAMinuteOfLoss(t *testing.T) {
	forEachWarmSystem(t, func(t *testing.T, s warmSystem) {
		for i := range testenv.Pick(1, 20) {
			s.wantRecoveryFrom(t, s.cycle[i], "loss", func(c cluster) {
				c.Sim.Loss = 0.1
				c.run(60)
				c.Sim.Loss = 0
			})
		}
	})
}

// QUORUM means that a request survives the loss of any one message between its coordinator and a replica.
func TestCassandraRequestSurvivesEachLostMessage(t *testing.T) {
	const staleReplicas = "call c1 put lunch soup via dev1 at ONE;deliver c1>dev1;drop dev1>dev2;drop dev1>dev5;deliver dev1>c1;crash dev1;restart dev1"
	for _, test := range []struct{ start, request string }{
		{"", "put lunch soup"},
		{"", "get lunch"},
		{staleReplicas, "get lunch"},
	} {
		for _, coordinator := range []string{"dev1", "dev2", "dev3"} {
			c := play(t, "cassandra", 1)
			c.Sim.Clients, c.Lesson.MutesViolations = false, true
			c.do(strings.FieldsFunc(test.start, func(r rune) bool { return r == ';' })...)
			c.do("call c2 " + test.request + " via " + coordinator)
			start := c.Timeline.Cursor()
			c.run(20)

			var steps []*timeline.Point
			for p := c.Timeline.Cursor(); p != start; p = p.Parent {
				if p.Choice.From != "c2" && p.Choice.To != "c2" {
					steps = append(steps, p)
				}
			}
			for _, p := range listDrops(steps) {
				c.Jump(p.Parent)
				c.do(dropInsteadOf(p).Line())
				c.run(20)
				if got := c.world().History().Last(); got == nil || got.Client != "c2" || got.Outcome != engine.OK {
					t.Errorf("%s via %s, after %s: got %+v, want success", test.request, coordinator, dropInsteadOf(p).Line(), got)
				}
			}
		}
	}
}

func TestEtcdLockSurvivesALostConfirmation(t *testing.T) {
	c := play(t, "etcd", 1)
	c.run(28)
	c.do("partition S2 S3")
	c.run(2)
	c.do("heal")
	c.wantProgress(10, 90)
}

func TestKafkaConsumerGetsEachRecordOnceAndInOrder(t *testing.T) {
	c := play(t, "kafka", 1)
	c.run(20)
	c.do("crash c2")
	c.run(60)
	c.do("restart c2")
	c.run(90)

	var produced, consumed []string
	for _, op := range c.world().History().Ops() {
		switch {
		case op.Name == "append":
			produced = append(produced, op.Args[0])
		case op.Name == "consume" && op.Outcome == engine.OK && op.Value != "nothing new":
			consumed = append(consumed, strings.Split(op.Value, ", ")...)
		}
	}
	if len(consumed) < len(produced)-2 || !slices.Equal(consumed, produced[:len(consumed)]) {
		t.Errorf("consumed %v, want %v, but for the last two", consumed, produced)
	}
}
