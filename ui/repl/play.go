package repl

import (
	"time"

	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/command"
)

// Simulated time passes only on command, so that a screen reader can keep up and a pipe gives the
// same output every time.

const (
	defaultPlayTime = 10 * time.Second
	maxRunTime      = 30 * time.Second // of the command run, since heartbeats and automatic clients never end

	msgHowPlay = "Enter takes the next event. run goes on until the cluster is idle, play 10 lets 10 seconds pass, network describes the cluster, crash %s crashes a node, help lists all commands, quit leaves."
)

// printClusterIntro prints the settings of a cluster that runs by itself, and how to drive it.
func (r *repl) printClusterIntro() {
	sys := r.session.Timeline.Cursor().World.System()
	example := sys.Nodes()[0].ID
	for _, n := range sys.Nodes() {
		if sys.Role(n.ID).Hub {
			example = n.ID
			break
		}
	}
	r.printLines(command.DescribeSimulation(r.session))
	r.printf(msgHowPlay, sys.Protocol().NodeName(example))
}

// setSimulation runs the command clients, latency or loss.
func (r *repl) setSimulation(name, value string) {
	if problem := command.SetSimulation(r.session, name, value); problem != "" {
		r.refuse("%s", problem)
		return
	}
	if name == "clients" {
		r.clientSwitch.NoteSetting()
	}
	r.printLines(command.DescribeSimulation(r.session))
}

// play runs the command "play [SECONDS]". It lets simulated time pass, and prints the key moments.
func (r *repl) play(argument string) {
	limit := defaultPlayTime
	if argument != "" {
		limit = command.ParseDuration(argument)
	}
	r.playUntil(limit, func() bool { return false })
}

// runUntilIdle runs the command "run". With an argument, it is the same as "play".
func (r *repl) runUntilIdle(argument string) {
	if argument != "" {
		r.play(argument)
		return
	}
	r.playUntil(maxRunTime, r.session.IsIdle)
}

// playUntil lets simulated time pass until isDone returns true, but no more than limit, and reports what happened.
func (r *repl) playUntil(limit time.Duration, isDone func() bool) {
	s := r.session
	s.HandToSchedulerIfUnscripted()
	firstStep := s.Timeline.Cursor().Step
	passed, msg, isRunning := r.simulateFor(limit, isDone)

	r.printf("%g s and %s have passed.", passed.Seconds(), narrate.FormatSteps(max(0, s.Timeline.Cursor().Step-firstStep)))
	r.printMessage(msg)
	if isRunning && s.IsIdle() {
		r.printWhyIdle()
	}
	r.printStarvation()
}

// printStarvation names the automatic clients that wait for another's retries, if any.
func (r *repl) printStarvation() {
	if !r.session.IsTimed() || r.session.HasStepsToReplay() {
		return
	}
	if starved := r.session.Sim.Starvation(); starved.Waiting != nil {
		r.printf("%s A request with 'call %s' does not wait.", starved.Describe(r.session.Timeline.Cursor().State()), starved.Waiting[0])
	}
}

// simulateFor advances simulated time by limit, or until the run pauses by itself or isDone returns true, and prints
// the key moments on the way. msg is the session's message about the last tick.
func (r *repl) simulateFor(limit time.Duration, isDone func() bool) (passed time.Duration, msg string, isRunning bool) {
	feed := momentFeed{repl: r}
	isRunning = true
	for isRunning && passed < limit {
		before := r.session.Timeline.Cursor()
		var result action.Result
		result, isRunning = r.session.Elapse(sim.Tick)
		msg = result.Text
		feed.printSince(before)
		passed += sim.Tick
		if isDone() {
			break
		}
	}
	feed.flush()
	return passed, msg, isRunning
}

// printWhyIdle prints that the cluster is idle. It adds the reason if the user is holding messages back with the
// command "delay", or if a node waits for something that cannot happen.
func (r *repl) printWhyIdle() {
	s := r.session
	r.printf("The cluster is idle.")
	if heldByUser := s.Sim.Instructions().Delayed; heldByUser != "" {
		r.printf("Only delayed messages are left: delay releases one.")
		return
	}

	if remedy := outlook.SuggestRemedy(s.Timeline.Cursor().State()); remedy != "" {
		r.printf("%s", remedy)
	}

	// If a slow network is putting off a step, the wait may only look endless: that step is still to come.
	reason, _ := explain.ExplainEndlessWait(s.Timeline.Cursor())
	if reason != "" && !s.Sim.PutsOffStep() {
		r.printf("%s.", reason)
	}
}

// momentFeed prints the key moments of a run as they come. It keeps the latest back, because the next
// may merge with it.
type momentFeed struct {
	repl    *repl
	pending *moments.Moment
}

// printSince prints the steps after a point, up to the cursor, and then the script's narration at the cursor.
func (f *momentFeed) printSince(before *timeline.Point) {
	line := f.repl.session.Timeline.Line()
	lastStep := f.repl.session.Timeline.Cursor().Step
	for step := before.Step + 1; step <= lastStep; step++ {
		f.reportStep(line[step])
	}

	if len(f.repl.session.Lesson.VisibleEntries()) > 0 {
		f.flush() // the buffered summary of the steps comes first
		f.repl.printNarration()
	}
}

// reportStep tells the user about the step to p. A step in simulated time goes into the feed's summary, while a
// script's untimed step is printed in full. The summary is buffered, so it is flushed before any other output.
func (f *momentFeed) reportStep(p *timeline.Point) {
	if explain.DelaysBefore(p) != nil {
		f.flush()
		f.repl.printRecordedDelays(p)
	}

	if p.Timing.Timed() {
		f.addStep(p)
		return
	}

	f.flush()
	for _, sentence := range narrate.DescribeForScreenReader(p) {
		f.repl.printf("%s", sentence)
	}
	f.repl.printAlgorithm(p)
}

func (f *momentFeed) addStep(p *timeline.Point) {
	m := f.repl.session.Moments.At(p)
	if m == nil || m.Step != p.Step {
		return
	}
	if f.pending != nil && f.pending.First != m.First {
		f.flush()
	}
	f.pending = m
	if m.Kind == explain.Response || m.Kind == explain.Failure {
		return
	}
	for _, e := range narrate.Tell(p).Events {
		if e.Kind == narrate.Answered {
			f.flush()
			f.repl.printf("%s.", e.Text)
		}
	}
	if m.Blocked != "" {
		f.flush()
	}
}

// flush prints the pending moment, with the reason if it is worth a stop or explains a response.
func (f *momentFeed) flush() {
	m := f.pending
	f.pending = nil
	if m == nil {
		return
	}
	f.repl.printf("Step %d: %s", m.Step, m.Headline)
	if (m.IsStop() && m.Reason != "") || m.ExplainsResponse() || m.Blocked != "" {
		f.repl.printf("%s", m.Reason)
	}
}

// printNetwork prints what the network view shows, as sentences.
func (r *repl) printNetwork() {
	at := r.session.Timeline.Cursor()
	view := &network.View{At: at, Delayed: r.session.Sim.Instructions().Delayed}
	view.HidesGlobalFacts = r.session.Lesson.HidesOutcome()
	for _, sentence := range network.New(at.World).Describe(view) {
		r.printf("%s", sentence)
	}
	r.printStarvation()
}

// printRecordedDelays names the messages that a recording delays or releases before its step to p. It omits the user's own
// delays, which the delay command has confirmed already.
func (r *repl) printRecordedDelays(p *timeline.Point) {
	if p.Parent == nil || !r.session.IsScripted(p) {
		return
	}
	for _, e := range explain.DelaysBefore(p) {
		r.printf("%s", e.Text)
	}
}
