package session

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
)

// freeCluster is the header of a cluster that the tests of recovery run freely.
type freeCluster struct {
	name string
	head script.Head
}

// listFreeClusters returns every real system, every protocol that serves more than one request and, in a long run,
// the settings of every scenario of a real system. Scenarios with the same settings count once.
func listFreeClusters(t *testing.T) (all []freeCluster) {
	var names []string
	for _, system := range playbook.Systems() {
		names = append(names, system.Name)
	}
	for _, name := range append(names, builtinProtocols()...) {
		if !slices.Contains(decideOnce, name) && !strings.HasPrefix(name, "naive") {
			all = append(all, freeCluster{name, play(t, name, 1).Script.Head})
		}
	}
	if !testenv.Long() {
		return all
	}

	seen := map[string]bool{}
	for _, p := range presets.All() {
		head := p.Script.Head
		settings := fmt.Sprint(head.Protocol, head.Config.Settings, head.Config.Off, head.Config.Network)
		if presets.Protocols().Find(head.Protocol).LabelSet(head.Config.Labels).Version != "" && !seen[settings] {
			seen[settings] = true
			head.Config.Menu = unlimitedMenuWithoutTicks(engine.Menu{})
			all = append(all, freeCluster{p.Name, script.Head{Version: head.Version, Protocol: head.Protocol, Config: head.Config}})
		}
	}
	return all
}

// start runs the cluster with automatic clients. It goes on after a violation, which many scenarios are about.
func (f freeCluster) start(t *testing.T, seed uint64, latency time.Duration) cluster {
	s, err := Open(&script.Script{File: f.name, Head: f.head}, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Sim.Seed, s.Sim.Latency, s.Sim.Clients, s.Lesson.MutesViolations = seed, latency, true, true
	s.HandToScheduler()
	s.Begin()
	return cluster{s, t}
}

// activity is what a cluster has done in a stretch of time.
type activity struct {
	steps    int
	served   map[engine.NodeID]bool // the nodes whose requests have succeeded
	writes   int                    // that have succeeded
	failures []string               // the requests that have not
	alarms   []string               // the timeouts, expiries and reconnections
}

var (
	readOps     = []string{"read", "get", "locate", "consume", "connect", "grant"}
	alarmTimers = []string{"timeout", "election", "look", "lead", "lost", "lag-", "miss-", "expire", "reconnect"}
)

// observe lets seconds pass, and returns what happens in them.
func (c cluster) observe(seconds float64) activity {
	c.t.Helper()
	since, last := c.Timeline.Cursor().Step, c.world().History().Last()
	c.run(seconds)

	a := activity{served: map[engine.NodeID]bool{}}
	for p := c.Timeline.Cursor(); p.Step > since; p = p.Parent {
		isAlarm := func(timer string) bool { return strings.HasPrefix(p.Choice.Kind, timer) }
		if p.Choice.Verb == engine.FireTimer && slices.ContainsFunc(alarmTimers, isAlarm) && !c.isOutsider(p.Choice.From) {
			a.alarms = append(a.alarms, p.Choice.Line())
		}
		if p.Choice.Verb != engine.Wait {
			a.steps++
		}
	}

	for op := range c.world().History().Recent() {
		if op.Outcome == engine.Pending {
			continue
		}
		if last != nil && op.ID == last.ID {
			break
		}
		if op.Outcome != engine.OK {
			a.failures = append(a.failures, op.ID+" "+op.Name)
			continue
		}
		a.served[op.Client] = true
		if !slices.Contains(readOps, op.Name) {
			a.writes++
		}
	}
	return a
}

// isOutsider reports whether a server waits to be added to the configuration.
func (c cluster) isOutsider(id engine.NodeID) bool {
	members := c.field(id, "members")
	return members != "" && !strings.Contains(members, string(id))
}

// commitCounts returns how many entries each replica knows to be committed. With an in-sync set, only its
// members are replicas.
func (c cluster) commitCounts() map[engine.NodeID]int {
	counts := map[engine.NodeID]int{}
	var inSync []string
	for _, n := range c.world().System().Nodes() {
		if n.Role == "authority" {
			inSync = strings.Fields(c.field(n.ID, "in-sync"))
		}
		if count, _, ok := strings.Cut(c.field(n.ID, "committed")+c.field(n.ID, "delivered"), " of "); ok {
			counts[n.ID], _ = strconv.Atoi(count)
		} else if n.Role == "member" { // it writes in place
			counts[n.ID] = len(strings.Fields(c.field(n.ID, "log")))
		}
	}

	maps.DeleteFunc(counts, func(id engine.NodeID, _ int) bool {
		return c.isOutsider(id) || (inSync != nil && !slices.Contains(inSync, string(id)))
	})
	return counts
}

// menuLatencies are those that the run screen offers.
var menuLatencies = []time.Duration{time.Second, 2 * time.Second, 200 * time.Millisecond, 500 * time.Millisecond, 4 * time.Second}

func TestHealthyClusterRaisesNoAlarm(t *testing.T) {
	for _, f := range testenv.Sample(t, listFreeClusters(t), 6) {
		t.Run(f.name, func(t *testing.T) {
			skipExceptions(t)
			for _, latency := range testenv.PickRows(t, menuLatencies[:2], menuLatencies) {
				c := f.start(t, 1, latency)
				if warning, _ := sim.DescribeShortTimeout(c.world(), latency); warning != "" {
					if latency <= sim.DefaultLatency {
						t.Errorf("latency %v: got the warning %q, want none", latency, warning)
					}
					continue
				}

				c.run(40) // a leader is elected, and clients find it
				leaders := c.leaders()
				got := c.observe(70)
				if got.writes == 0 || got.failures != nil || got.alarms != nil || !slices.Equal(c.leaders(), leaders) {
					t.Errorf("latency %v: got %+v and leaders %v, want writes, no failure, no alarm and still %v", latency, got, c.leaders(), leaders)
				}
			}
		})
	}
}

// victims returns the hosts of each role's first and last node, and that of the leader.
func (c cluster) victims() (hosts []engine.HostID) {
	nodes := c.world().System().Nodes()
	for i, n := range nodes {
		isEnd := i == 0 || i == len(nodes)-1 || nodes[i-1].Role != n.Role || nodes[i+1].Role != n.Role
		if (isEnd || slices.Contains(c.leaders(), n.ID)) && !slices.Contains(hosts, n.Host) {
			hosts = append(hosts, n.Host)
		}
	}
	return hosts
}

// Each role is crashed and restarted, and isolated and healed.
//
//synod:release
func TestClusterRecoversFromEachOutage(t *testing.T) {
	for _, f := range testenv.Sample(t, listFreeClusters(t), 12) {
		t.Run(f.name, func(t *testing.T) {
			c := f.start(t, 2, sim.DefaultLatency)
			c.run(20)
			start := c.Timeline.Cursor()
			healthy := c.observe(60)
			replicas := len(c.commitCounts())

			for _, host := range testenv.Sample(t, c.victims(), 2) {
				for _, outage := range [][2]string{{"crash " + string(host), "restart " + string(host)}, {"partition " + string(host), "heal"}} {
					t.Run(outage[0], func(t *testing.T) {
						skipExceptions(t)
						c := cluster{c.Session, t}
						c.Jump(start)
						c.do(outage[0])
						c.run(30)
						c.do(outage[1])
						c.run(50)
						c.wantRecovered(healthy, replicas)
					})
				}
			}
		})
	}
}

// Faults pile up at random. While they last, the captions say truly whether the cluster is blocked. Once the user
// has repaired them all, it works as before.
func TestSystemRecoversFromRandomFaults(t *testing.T) {
	for _, system := range testenv.Sample(t, playbook.Systems(), 8) {
		for seed := range testenv.Pick[uint64](1, 3) {
			t.Run(fmt.Sprintf("%s/%d", system.Name, seed), func(t *testing.T) {
				c := play(t, system.Name, seed+1)
				c.Lesson.MutesViolations = system.Name == "kafka" // it may lose what its last in-sync replica has not flushed
				c.run(20)
				healthy, replicas := c.observe(60), len(c.commitCounts())

				random := rand.New(rand.NewPCG(seed, 0))
				hosts := c.world().System().Hosts()
				for range 6 {
					host := string(hosts[random.IntN(len(hosts))])
					faults := []string{"crash " + host, "restart " + host, "partition " + host, "heal"}
					if choice, _ := engine.ParseChoice(faults[random.IntN(len(faults))]); c.world().Legal(choice) == nil {
						c.do(choice.Line())
					}
					c.run(1 + 14*random.Float64())
				}
				c.wantTrueOutlook()

				c.Take(engine.Choice{Verb: engine.HealLink})
				for _, host := range hosts {
					c.Take(engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)})
				}
				c.run(80)
				c.wantRecovered(healthy, replicas)
			})
		}
	}
}

// wantTrueOutlook fails if writes succeed in a cluster that is called blocked. It also fails if none does although
// nothing is said to be blocked or cut off.
func (c cluster) wantTrueOutlook() {
	c.t.Helper()
	report := outlook.Of(c.world())
	c.run(40)
	writes := c.observe(40).writes

	isDown := func(n engine.NodeSpec) bool { return n.Role == "client" && !c.world().Up(n.ID) }
	shouldWork := !report.LacksQuorum && report.Stranded == "" && !slices.ContainsFunc(c.world().System().Nodes(), isDown)
	if (report.IsBlocked && writes > 0) || (shouldWork && writes == 0 && !outlook.Of(c.world()).LacksQuorum) {
		c.t.Errorf("got %d writes after the outlook %+v", writes, report)
	}
}

// wantRecovered fails unless the cluster works as it did when it was healthy, and has as many replicas.
func (c cluster) wantRecovered(healthy activity, replicas int) {
	c.t.Helper()
	committed := slices.Max(append(slices.Collect(maps.Values(c.commitCounts())), 0))
	got := c.observe(60)

	if got.writes == 0 || got.failures != nil || got.alarms != nil {
		c.t.Errorf("got %+v, want it like the healthy %+v", got, healthy)
	}
	for id := range healthy.served {
		_, hasRequest := c.Sim.Request(id)
		isWaiting := hasRequest || c.world().History().Pending(id) != nil // a consumer may just have nothing to do
		if isWaiting && !got.served[id] {
			c.t.Errorf("no request of %s succeeds, want some", id)
		}
	}
	if got.steps > healthy.steps*3/2 {
		c.t.Errorf("steps per minute = %d, want about %d", got.steps, healthy.steps)
	}

	counts := c.commitCounts()
	if len(counts) != replicas || slices.Min(append(slices.Collect(maps.Values(counts)), committed)) < committed {
		c.t.Errorf("committed entries = %v, want %d replicas with at least %d", counts, replicas, committed)
	}
}

// exceptions lists the tests that cannot pass, by a part of their names, with the reason.
var exceptions = map[string]string{
	"Outage/replicas/":                     "the teaching registers assume reliable links, and never resend",
	"Outage/hdfs-same-stamp/":              "broken on purpose: without a new stamp, a stale replica rejoins the pipeline",
	"rmq-mirrors-ignore/partition_rabbit1": "in the mode ignore, both sides of a partition stay apart, as in RabbitMQ",
	"/unseen-tail":                         oracleNeverFollows,
	"Outage/order-lost/":                   oracleNeverFollows,
	"Outage/sync-is-no-quorum/":            oracleNeverFollows,
}

const oracleNeverFollows = "with election=oracle, the script chooses the leaders: a peer that looks for one names itself"

func skipExceptions(t *testing.T) {
	for part, reason := range exceptions {
		if strings.Contains(t.Name(), part) {
			t.Skip(reason)
		}
	}
}
