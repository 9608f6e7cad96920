package run

import (
	"cmp"
	"errors"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
	"synod/ui/show"
)

const msgOnlyDelayed = "Only delayed messages are left: {delay} releases one."

var (
	errDelayInLesson  = errors.New("here you choose every delivery, so a message waits until you take it")
	errNotInFlight    = errors.New("that message is not on its way")
	errAlreadyDelayed = errors.New("that message is already delayed")
)

// Delay keeps back the message that c delivers, while the run goes on. Taking c releases it.
func (s *Session) Delay(c engine.Choice) error {
	at := s.Time.Cursor()
	isMessage := func(m sim.Message) bool { return m.Choice(engine.DeliverMsg) == c }
	switch {
	case s.RestrictsFaults():
		return errDelayInLesson
	case !slices.ContainsFunc(s.Sim.Frame().Messages, isMessage):
		return errNotInFlight
	case s.Sim.Instructions().Delayed.Has(c):
		return errAlreadyDelayed
	}

	// A delay is no step, so it stays pending until the next step records it. Like a fault, it may begin a what-if.
	pending := whatif.Pending{
		Delays:       append(s.Sim.Instructions().Delayed.AddedAt(at), c),
		Start:        cmp.Or(s.newWhatIf(), s.Inputs.PendingAt(at).Start),
		LeavesScript: true,
	}
	if s.Timed() {
		pending.Keyed = s.keyDraws(c) // the other messages keep their random latencies
	}

	s.Time.EndAtCursor()
	s.setPending(at, pending)
	if !s.hasWhatIfStep() && !s.Timed() {
		s.RunOn() // no script supplies the next step, so the scheduler takes over
	}
	s.refresh()
	return nil
}

// cmdDelay delays the message that a pattern such as "P1>A2 accept" names, or releases it.
func (s *Session) cmdDelay(pattern string) (msg, problem string) {
	w := s.Time.Cursor().World
	c, err := engine.ParseChoice("deliver " + pattern)
	if err != nil {
		return "", "expected a message, such as delay P1>A2 accept"
	}
	c, err = s.resolveDelivery(w.Spell(c))
	if err != nil {
		return "", err.Error()
	}

	if s.Sim.Instructions().Delayed.Has(c) {
		if err := w.Legal(c); err != nil {
			return "", err.Error()
		}
		return s.Choose(c), ""
	}
	if err := s.Delay(c); err != nil {
		return "", err.Error()
	}
	return show.Clean("You delayed " + whatif.NameMessage(w, c) + ". The same command releases it."), ""
}

// resolveDelivery returns the one delivery that fits a pattern, whose empty parts match anything. Unlike
// World.Resolve, it also finds a message that cannot arrive now.
func (s *Session) resolveDelivery(pattern engine.Choice) (engine.Choice, error) {
	fits := func(wanted, actual string) bool { return wanted == "" || wanted == actual }

	var matches []engine.Choice
	for _, m := range s.Sim.Frame().Messages {
		delivery := m.Choice(engine.DeliverMsg)
		isOnLink := m.From == pattern.From && m.To == pattern.To
		hasContents := fits(pattern.Kind, m.Kind) && fits(pattern.Key, m.Key) && fits(pattern.Text, m.Text)
		if isOnLink && hasContents && !slices.Contains(matches, delivery) {
			matches = append(matches, delivery)
		}
	}

	if len(matches) == 1 {
		return matches[0], nil
	}
	return s.Time.Cursor().World.Resolve(pattern)
}

// setPending replaces what is pending at p, and records its delays if they have changed.
func (s *Session) setPending(p *timeline.Point, pending whatif.Pending) {
	if !slices.Equal(pending.Delays, s.Inputs.PendingAt(p).Delays) {
		s.recordPending(p, pending)
	}
	s.Inputs.SetPending(p, pending)
}

// recordPending records the delays at p at once, because no later step may follow.
func (s *Session) recordPending(p *timeline.Point, pending whatif.Pending) {
	var delayed delay.Set
	for _, c := range pending.Delays {
		delayed = delayed.With(c)
	}
	stepsLeft := recfile.NoWhatIf
	if pending.Start != nil {
		stepsLeft = pending.Start.StepsLeft()
	}

	s.Record.createFile()
	s.Record.Move(p)
	s.Record.addEntry(recfile.Pending(string(delayed), stepsLeft))
}

// dropPendingDelays forgets the delays with which the user has left the script at p.
func (s *Session) dropPendingDelays(p *timeline.Point) {
	if s.IsScripted(p) && s.Inputs.PendingAt(p).LeavesScript {
		s.setPending(p, whatif.Pending{})
	}
}

// endsOnScript reports whether a line that ends at tip is the script's, without a delay after it.
func (s *Session) endsOnScript(tip *timeline.Point) bool {
	return s.IsScripted(tip) && !s.Inputs.PendingAt(tip).LeavesScript
}

// instructScheduler tells the scheduler which messages are delayed at the cursor.
func (s *Session) instructScheduler() {
	at := s.Time.Cursor()
	instructions := s.Inputs.InstructionsAt(at)

	// Branches may delay different messages at one point. If the next step is recorded, the delays are those left
	// by the previous step, plus those that the next step adds.
	timing, known := s.knownStep()
	isNextStepRecorded := known && (s.Time.Next() != nil || s.AtScript())
	if isNextStepRecorded {
		instructions.Delayed = delay.After(at)
		for _, c := range delay.Set(timing.Delayed).AddedAt(at) {
			instructions.Delayed = instructions.Delayed.With(c)
		}
	}
	s.Sim.Instruct(instructions)
}

// describeIdle says why the scheduler has no step.
func (s *Session) describeIdle() string {
	if s.Sim.Instructions().Delayed != "" {
		return msgOnlyDelayed
	}
	return msgNothing
}
