package runscreen

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/action"
	"synod/ui/internal/runview"
	"synod/ui/internal/sim"
)

// While the screen is playing, a script advances by one step at each tick, and a run in simulated
// time by the time that has passed. There are no ticks while it is paused, while a dialog is open, or
// while nothing can happen.

// stillFrameInterval is the time between ticks of a running cluster whose messages do not move.
const stillFrameInterval = time.Second / 5

// Play starts playing; the first step follows after one interval.
func (s *Screen) Play() {
	s.playing, s.task = true, nil
	s.clock.Stop()
}

// Pause stops playing, and cancels any task.
func (s *Screen) Pause() {
	s.playing, s.task = false, nil
	s.clock.Stop()
	if s.run != nil {
		s.run.Running = false
	}
}

// ShowRunning draws a run in simulated time as running or as paused, for an animation whose maker
// advances it. From now on no choice is offered, since the viewer cannot take one.
func (s *Screen) ShowRunning(running bool) {
	s.isAnimation = true
	s.playing = running && s.run.Timed()
	s.run.Running = s.playing
}

// OpenCluster opens a script, leaves it at the given point, and lets the cluster run from there.
func (s *Screen) OpenCluster(src *script.Script, name, at string, settings sim.Settings) error {
	if err := s.Open(src, name, at); err != nil {
		return err
	}
	r := s.run
	r.Sim.Settings, r.Unscripted, s.playing = settings, src.Choices() == 0, true
	r.Source = src
	r.RunOn()
	return nil
}

func (s *Screen) togglePlaying() tea.Cmd {
	s.playing, s.task = !s.playing, nil
	s.run.Pace.Release()
	if s.playing && !s.run.RunOnIfUnscripted() {
		s.playStep()
	}
	return nil
}

// playStep takes one step and keeps playing, unless there is something to read or to do.
func (s *Screen) playStep() { s.showProgress(s.run.Autoplay()) }

// showProgress shows what autoplay has to report, and pauses unless it is still on.
func (s *Screen) showProgress(result action.Result, on bool) {
	s.playing = on
	if result.Kind != action.Done || !s.run.Timed() {
		s.host.SetStatus(s.describeResult(result))
	}
}

// isTimeHeld reports whether playing waits for a dialog. Only a picker of nodes lets it continue.
func (s *Screen) isTimeHeld() bool {
	return s.host.HasDialog() && !(s.isPicking() && !s.picker.holdsTime)
}

// scheduleTick makes sure that a tick is on its way exactly if the run is moving.
func (s *Screen) scheduleTick() tea.Cmd {
	r := s.run
	r.Running = s.playing && r.Timed()
	held, _ := s.heldMoment()
	switch idle := r.Running && held == nil && r.Idle(); {
	case s.task != nil && !s.host.HasDialog(), !s.playing && s.task == nil && r.Pace.IsLookingAhead():
		return s.clock.Schedule(taskPause)
	case !s.playing || s.isTimeHeld() || idle && s.host.Status() == "":
		s.clock.Stop()
		return nil
	case idle: // one more tick removes the message
		return s.clock.Schedule(noticeLifetime)
	case !r.Running && !s.config.NoHold:
		return s.clock.Schedule(r.Pace.StepInterval(r.View.Speed))
	case !r.Running:
		return s.clock.Schedule(time.Duration(float64(time.Second) / r.View.Speed))
	case s.config.Env.Motion:
		return s.clock.Schedule(runview.FrameInterval)
	}
	return s.clock.Schedule(stillFrameInterval)
}

// onTick advances the run by the time that has passed.
func (s *Screen) onTick(elapsed time.Duration) {
	r := s.run
	switch {
	case s.task != nil:
		s.continueTask()
		return
	case !s.playing: // the tick is for AfterUpdate, which looks further ahead
		return
	case !r.RunOnIfUnscripted():
		s.playStep()
		return
	case s.config.NoHold:
		s.showProgress(r.Elapse(time.Duration(float64(elapsed) * r.View.Speed)))
	default:
		s.showProgress(r.Pace.Elapse(elapsed, r.View.Speed))
	}
	if s.host.Status() != s.notice {
		s.notice, s.noticeAge = s.host.Status(), 0
	}
	s.noticeAge += elapsed
	if s.noticeAge >= noticeLifetime && s.playing {
		s.host.SetStatus("")
	}
}

// noticeLifetime is how long a message hides the banner of a running cluster.
const noticeLifetime = 5 * time.Second

// keepPlaying shows the outcome of a user's step without pausing, unless it violated an invariant.
func (s *Screen) keepPlaying(status string) tea.Cmd {
	s.host.SetStatus(status)
	if s.statusIsViolation() {
		s.Pause()
	}
	return nil
}

func (s *Screen) scaleSpeed(factor float64) tea.Cmd {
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

func (s *Screen) cycleLatency() tea.Cmd {
	s.run.Sim.Latency = nextValue(latencies, s.run.Sim.Latency)
	return s.announceSwitch(s.describeLatency())
}

func (s *Screen) cycleLoss() tea.Cmd {
	if s.hasFIFOLinks() {
		return s.keepPlaying(msgFIFOLosesNothing)
	}
	s.run.Sim.Loss = nextValue(lossRates, s.run.Sim.Loss)
	return s.announceSwitch(s.describeLoss())
}

func (s *Screen) toggleClients() tea.Cmd {
	s.run.Sim.Clients = !s.run.Sim.Clients
	return s.announceSwitch(s.describeClients())
}

// announceSwitch reports the new value of a switch.
func (s *Screen) announceSwitch(value string) tea.Cmd {
	s.host.SetStatus(fmt.Sprintf(msgSwitch, value))
	return nil
}

func (s *Screen) describeLatency() string {
	return "latency " + strconv.FormatFloat(s.run.Sim.Latency.Seconds(), 'g', 3, 64) + " s"
}

func (s *Screen) describeLoss() string {
	return "loss " + strconv.FormatFloat(100*s.run.Sim.Loss, 'g', 3, 64) + "%"
}

func (s *Screen) describeClients() string {
	if s.run.Sim.Clients {
		return "clients on"
	}
	return "clients off"
}
