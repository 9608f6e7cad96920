package run

import (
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

// Delay holds back the message that c delivers, while the run goes on. Taking c releases it. Delay fails if the
// message is not in flight or is delayed already, and in a lesson that restricts faults.
func (s *Session) Delay(c engine.Choice) error {
	if err := s.checkDelay(c); err != nil {
		return err
	}

	// A delay is no step, so it stays pending until the next step records it.
	pending := s.pendingWithDelay(c)
	s.Time.EndAtCursor() // any later steps were taken without this delay
	s.setPending(s.Time.Cursor(), pending)

	// Something has to drive the run on: either the rest of the script, played as a what-if, or the scheduler, which
	// runs in simulated time.
	hasSourceOfSteps := s.hasWhatIfStep() || s.Timed()
	if !hasSourceOfSteps {
		s.RunOn() // switches to simulated time
	}
	s.refresh()
	return nil
}

// pendingWithDelay returns the user's actions at the cursor with one more delayed delivery. Such actions are not
// steps, so they are pending until the next step records them.
func (s *Session) pendingWithDelay(delivery engine.Choice) whatif.Pending {
	delays := append(s.delaysAddedAtCursor(), delivery)

	// The first delay leaves the script, whose remaining steps then play on as a what-if. A second delay at the same
	// point finds the run off the script already, and keeps the first one's what-if.
	whatIf := s.newWhatIf()
	if whatIf == nil {
		whatIf = s.Inputs.PendingAt(s.Time.Cursor()).NewWhatIf
	}

	// With this key, the other messages get the same random latencies as in the run without the delay.
	var latencyKey string
	if s.Timed() {
		latencyKey = s.latencyKeyFor(delivery)
	}
	return whatif.Pending{Delays: delays, NewWhatIf: whatIf, LatencyKey: latencyKey, LeavesScript: true}
}

// delaysAddedAtCursor returns the deliveries that the user has delayed at the cursor, rather than at an earlier
// step. It asks the scheduler, which knows them even if the user has stepped on and then rewound.
func (s *Session) delaysAddedAtCursor() []engine.Choice {
	allDelayed := s.Sim.Instructions().Delayed
	return allDelayed.AddedAt(s.Time.Cursor())
}

// checkDelay returns an error if the user cannot delay a delivery at the cursor.
func (s *Session) checkDelay(delivery engine.Choice) error {
	isMessage := func(m sim.Message) bool { return m.Choice(engine.DeliverMsg) == delivery }
	switch {
	case s.RestrictsFaults():
		return errDelayInLesson
	case !slices.ContainsFunc(s.Sim.Frame().Messages, isMessage):
		return errNotInFlight
	case s.Sim.Instructions().Delayed.Has(delivery):
		return errAlreadyDelayed
	}
	return nil
}

// releasesPendingDelay reports whether a step with the given timing no longer holds back all the messages that
// the user has just delayed at the cursor.
func (s *Session) releasesPendingDelay(timing timeline.Timing) bool {
	justDelayed := s.Inputs.PendingAt(s.Time.Cursor()).Delays
	return !whatif.RecordsDelays(timing, justDelayed)
}

// cmdDelay delays the message that a pattern such as "P1>A2 accept" names. If that message is delayed already, it
// is released and delivered.
func (s *Session) cmdDelay(pattern string) (msg, problem string) {
	w := s.Time.Cursor().World
	delivery, err := s.parseDelivery(pattern)
	if err != nil {
		return "", err.Error()
	}

	if s.Sim.Instructions().Delayed.Has(delivery) {
		if err := w.Legal(delivery); err != nil {
			return "", err.Error()
		}
		return s.Choose(delivery), ""
	}

	if err := s.Delay(delivery); err != nil {
		return "", err.Error()
	}
	return show.Clean("You delayed " + whatif.NameMessage(w, delivery) + ". The same command releases it."), ""
}

// parseDelivery returns the delivery of the message in flight that a pattern such as "P1>A2 accept" names.
func (s *Session) parseDelivery(pattern string) (engine.Choice, error) {
	typed, err := engine.ParseChoice("deliver " + pattern)
	if err != nil {
		return engine.Choice{}, errors.New("expected a message, such as delay P1>A2 accept")
	}

	canonical := s.Time.Cursor().World.Spell(typed) // translates the screen's names, such as "1a" for "prepare"
	return s.resolveDelivery(canonical)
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
	return s.Time.Cursor().World.Resolve(pattern) // it explains a pattern with no match, or with several
}

// setPending stores the user's inputs at p that no step has recorded yet. If the delayed messages have changed,
// it writes them to the recording.
func (s *Session) setPending(p *timeline.Point, pending whatif.Pending) {
	if !slices.Equal(pending.Delays, s.Inputs.PendingAt(p).Delays) {
		s.recordDelays(p, pending)
	}
	s.Inputs.SetPending(p, pending)
}

// recordDelays writes a comment that lists the messages delayed at p. The next step would record them too, but
// the user may quit before there is one.
func (s *Session) recordDelays(p *timeline.Point, pending whatif.Pending) {
	var delayed delay.Set
	for _, c := range pending.Delays {
		delayed = delayed.With(c)
	}
	stepsLeft := recfile.NoWhatIf
	if whatIf := pending.NewWhatIf; whatIf != nil { // the delay has started a what-if
		stepsLeft = whatIf.StepsLeft()
	}

	s.Record.ensureFile()
	s.Record.Move(p)
	s.Record.addEntry(recfile.DelayComment(string(delayed), stepsLeft))
}

// cancelRecordedDelays records an empty list of delayed messages at the cursor, which overrides any earlier list there.
func (s *Session) cancelRecordedDelays() { s.recordDelays(s.Time.Cursor(), whatif.Pending{}) }

// dropPendingDelays forgets the delays with which the user has left the script at p.
func (s *Session) dropPendingDelays(p *timeline.Point) {
	if s.IsScripted(p) && s.Inputs.PendingAt(p).LeavesScript {
		s.setPending(p, whatif.Pending{})
	}
}

// endsOnScript reports whether a run that ends at tip still follows the script: its last step is the script's,
// and the user has not delayed a message since.
func (s *Session) endsOnScript(tip *timeline.Point) bool {
	return s.IsScripted(tip) && !s.Inputs.PendingAt(tip).LeavesScript
}

// instructScheduler tells the scheduler which messages are delayed at the cursor.
func (s *Session) instructScheduler() {
	at := s.Time.Cursor()
	instructions := s.Inputs.InstructionsAt(at)

	// Two branches may delay different messages at the same point. So when a branch is replayed, the delays are
	// read from its next step.
	if nextTiming, isReplayed := s.replayedStepTiming(); isReplayed {
		instructions.Delayed = delayedBetween(at, nextTiming)
	}
	s.Sim.Instruct(instructions)
}

// replayedStepTiming returns the timing of the next step, if that step will be replayed from the timeline or from
// the script.
func (s *Session) replayedStepTiming() (timing timeline.Timing, isReplayed bool) {
	timing, isDetermined := s.knownStep()
	if !isDetermined {
		return timing, false // the scheduler will choose a new step
	}

	// A step can also be determined without being stored anywhere, as when a what-if computes it.
	isInTimeline := s.Time.Next() != nil
	return timing, isInTimeline || s.AtScript()
}

// delayedBetween returns the messages that are held back while the run is at p. next is the timing of the step after
// p. Its own list is not enough: if that step releases a delayed message, the list no longer has the message.
func delayedBetween(p *timeline.Point, next timeline.Timing) delay.Set {
	delayed := delay.After(p) // delayed at earlier steps, and still in flight
	newlyDelayed := delay.Set(next.Delayed).AddedAt(p)
	for _, c := range newlyDelayed {
		delayed = delayed.With(c)
	}
	return delayed
}

// describeIdle says why the scheduler has no step.
func (s *Session) describeIdle() string {
	if s.Sim.Instructions().Delayed != "" {
		return msgOnlyDelayed
	}
	return msgNothing
}
