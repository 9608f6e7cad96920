package intervene

import (
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
	"synod/ui/internal/session"
)

// BenchmarkFaultPreview measures the preview of a fault after an hour of simulated time, in turn for each
// message in flight and each host. Paxos has no quorum for that hour, or it would be idle.
func BenchmarkFaultPreview(b *testing.B) {
	for _, config := range []string{"paxos", "quorum", "quorum nodes=9 stand-in=fallback", "cassandra", "riak", "raft servers=5", "multi-paxos servers=5"} {
		b.Run(config, func(b *testing.B) {
			benchmarkPreviews(b, playForAnHour(b, config))
		})
	}
}

// BenchmarkFaultPreviewInAnOutage measures the dearest previews of the store: no key has a quorum, so each key and
// each restart is tried.
func BenchmarkFaultPreviewInAnOutage(b *testing.B) {
	for _, config := range []string{"quorum nodes=9", "riak nodes=9"} {
		b.Run(config, func(b *testing.B) {
			w := playForAnHour(b, config)
			for _, line := range []string{"crash dev2", "crash dev3", "crash dev5", "crash dev6", "crash dev8", "partition dev4 dev7 dev9"} {
				next, _, err := w.Take(enginetest.Choice(b, line))
				if err != nil {
					b.Fatal(err)
				}
				w = next
			}
			benchmarkPreviews(b, w)
		})
	}
}

func benchmarkPreviews(b *testing.B, w *engine.World) {
	var offers []Offer
	for _, message := range listMessages(w) {
		offers = append(offers, offerMessageFault(w, message, engine.DropMsg))
	}
	for _, host := range pickableHosts(w.System(), false) {
		offers = append(offers, offerCrash(w, host, ""), offerIsolation(w, host))
	}

	for i := 0; b.Loop(); i++ {
		previewOffer(w, "", offers[i%len(offers)])
	}
	b.ReportMetric(float64(w.Steps()), "steps")
}

func playForAnHour(b *testing.B, config string) *engine.World {
	name, overrides, _ := strings.Cut(config, " ")
	s, err := session.OpenFreePlay(name, overrides, 1, presets.Protocols())
	if err != nil {
		b.Fatal(err)
	}
	s.Begin()
	s.Lesson.MutesViolations = true
	if name == "paxos" {
		s.ToggleCrash("A1")
		s.ToggleCrash("A2")
	}
	for s.Sim.Frame().Now < time.Hour || s.Timeline.Cursor().World.InFlight() < 2 {
		if result, on := s.Autoplay(); !on {
			b.Fatalf("the run paused at step %d: %s", s.Timeline.Cursor().Step, result.Text)
		}
	}
	return s.Timeline.Cursor().World
}
