package session

import (
	"os"
	"runtime"
	"testing"

	"synod/engine"
	"synod/presets"
)

// benchmarkClusters are the configurations whose speed and memory the manual reports.
var benchmarkClusters = []string{"raft servers=5", "multi-paxos servers=5", "quorum"}

// playLong starts a cluster that is recorded to a file, checks every property of its protocol and
// loses 2% of its messages.
func playLong(t testing.TB, config string) cluster {
	defaults := *play(t, config, 1).Script
	defaults.Head.Config.Promised = nil
	s, err := Open(&defaults, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	s.Journal.Start("test", "test", func() (*os.File, error) { return os.CreateTemp(dir, "") })
	t.Cleanup(func() { s.Finish() })
	s.HandToScheduler()
	s.Sim.Clients, s.Sim.Loss, s.Lesson.MutesViolations = true, 0.02, true
	return cluster{s, t}
}

// takeSteps plays n steps. Every 1,000 steps, the next server in turn is down for 200.
func (c cluster) takeSteps(n int) {
	sys := c.world().System()
	var servers []engine.NodeID
	for _, node := range sys.Nodes() {
		if sys.Role(node.ID).Hub {
			servers = append(servers, node.ID)
		}
	}
	for range n {
		if step := c.Timeline.Cursor().Step; step%1000 == 500 || step%1000 == 700 {
			c.ToggleCrash(servers[step/1000%len(servers)])
		} else if result, on := c.Autoplay(); !on {
			c.t.Fatalf("the run paused at step %d: %s", step, result.Text)
		}
	}
}

// BenchmarkFreePlayStep measures one step from step 10,000 on. Use a fixed count, such as -benchtime
// 2000x, since the run grows with it.
func BenchmarkFreePlayStep(b *testing.B) {
	for _, config := range benchmarkClusters {
		b.Run(config, func(b *testing.B) {
			c := playLong(b, config)
			c.takeSteps(10_000)
			b.ReportAllocs()
			for b.Loop() {
				c.Sim.Frame()
				c.takeSteps(1)
			}
		})
	}
}

// BenchmarkFreePlayMemory reports the live heap after 100,000 steps, and the size of the recording.
func BenchmarkFreePlayMemory(b *testing.B) {
	for _, config := range benchmarkClusters {
		b.Run(config, func(b *testing.B) {
			for b.Loop() {
				c := playLong(b, config)
				c.takeSteps(100_000)
				var stats runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&stats)
				b.ReportMetric(float64(stats.HeapAlloc)/1e6, "heap-MB")
				b.ReportMetric(float64(len(c.Journal.Text()))/1e6, "recording-MB")
				b.ReportMetric(float64(c.succeeded()), "requests")
			}
		})
	}
}
