package intervene

import (
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/run"
)

// BenchmarkFaultPreview measures the preview of a fault after an hour of simulated time, in turn for each
// message in flight and each host. Paxos has no quorum for that hour, or it would be idle.
func BenchmarkFaultPreview(b *testing.B) {
	for _, config := range []string{"paxos", "quorum", "quorum nodes=9 stand-in=fallback", "cassandra", "riak", "raft servers=5", "multi-paxos servers=5"} {
		b.Run(config, func(b *testing.B) {
			w := playForAnHour(b, config)
			var offers []Offer
			for _, message := range listMessages(w) {
				offers = append(offers, offerMessageFault(w, message, engine.DropMsg))
			}
			for _, host := range pickableHosts(w.System(), false) {
				offers = append(offers, offerToggle(w, host), offerIsolation(w, host))
			}
			for i := 0; b.Loop(); i++ {
				previewOffer(w, "", offers[i%len(offers)])
			}
			b.ReportMetric(float64(w.Steps()), "steps")
		})
	}
}

func playForAnHour(b *testing.B, config string) *engine.World {
	name, overrides, _ := strings.Cut(config, " ")
	s, err := run.Play(name, overrides, 1, presets.Protocols())
	if err != nil {
		b.Fatal(err)
	}
	s.Begin()
	s.Hushed = true
	if name == "paxos" {
		s.Crash("A1")
		s.Crash("A2")
	}
	for s.Sim.Frame().Now < time.Hour || s.Time.Cursor().World.InFlight() < 2 {
		if result, on := s.Autoplay(); !on {
			b.Fatalf("the run paused at step %d: %s", s.Time.Cursor().Step, result.Text)
		}
	}
	return s.Time.Cursor().World
}
