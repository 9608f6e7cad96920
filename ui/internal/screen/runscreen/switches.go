package runscreen

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/playback/sim"
)

// switches has the keys that set the pace of playback and the conditions of the simulation.
type switches struct{ *shared }

func (s *switches) toggleHolds() tea.Cmd {
	s.config.NoHold = !s.config.NoHold
	s.run.Pace.Release()
	if s.config.NoHold {
		return s.keepPlaying(msgHoldsOff)
	}
	return s.keepPlaying(msgHoldsOn)
}

func (s *switches) scaleSpeed(factor float64) tea.Cmd {
	s.run.View.Speed = max(0.125, min(32, s.run.View.Speed*factor))
	return s.announceSwitch("speed " + formatSpeed(s.run.View.Speed))
}

func formatSpeed(speed float64) string { return strconv.FormatFloat(speed, 'g', 3, 64) + "×" }

// The values that the keys for latency and loss cycle through.
var (
	latencies = []time.Duration{200 * time.Millisecond, 500 * time.Millisecond, time.Second, 2 * time.Second, 4 * time.Second}
	lossRates = []float64{0, 0.05, 0.1, 0.25, 0.5}
)

// nextValue returns the first of the ascending values that is above current, or else the lowest.
func nextValue[T time.Duration | float64](values []T, current T) T {
	return values[max(0, slices.IndexFunc(values, func(v T) bool { return v > current }))]
}

func (s *switches) cycleLatency() tea.Cmd {
	s.run.Sim.Latency = nextValue(latencies, s.run.Sim.Latency)
	return s.announceSwitch(describeLatency(&s.run.Sim.Settings))
}

func (s *switches) cycleLoss() tea.Cmd {
	if s.run.HasFIFOLinks() {
		return s.keepPlaying(msgFIFOLosesNothing)
	}
	s.run.Sim.Loss = nextValue(lossRates, s.run.Sim.Loss)
	return s.announceSwitch(describeLoss(&s.run.Sim.Settings))
}

func (s *switches) toggleClients() tea.Cmd {
	s.run.Sim.Clients = !s.run.Sim.Clients
	return s.announceSwitch(describeClients(&s.run.Sim.Settings))
}

// announceSwitch reports the new value of a switch.
func (s *switches) announceSwitch(value string) tea.Cmd {
	s.host.SetStatus(fmt.Sprintf(msgSwitch, value))
	return nil
}

func describeLatency(settings *sim.Settings) string {
	return "latency " + strconv.FormatFloat(settings.Latency.Seconds(), 'g', 3, 64) + " s"
}

func describeLoss(settings *sim.Settings) string {
	return "loss " + strconv.FormatFloat(100*settings.Loss, 'g', 3, 64) + "%"
}

func describeClients(settings *sim.Settings) string {
	if settings.Clients {
		return "clients on"
	}
	return "clients off"
}
