package session

import (
	"errors"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/storage/recfile"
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
	if err := s.CheckDelay(c); err != nil {
		return err
	}
	s.revealRecording()

	// With this key, the other messages get the same random latencies as in the run without the delay.
	var latencyKey string
	if s.IsTimed() && s.Timeline.Cursor().Timing.Keyed == "" {
		latencyKey = s.latencyKeyFor(c)
	}

	// The first delay leaves the script, whose remaining steps then play on as a what-if.
	added := []script.Entry{recfile.WithLatencyKey(recfile.UsersDelay(c), latencyKey)}
	if whatIf, ok := s.newWhatIf(); ok {
		added = append(added, whatIf)
	}
	s.addInputs(true, added...)

	// Something has to drive the run on: either the rest of the script, played as a what-if, or the scheduler, which
	// runs in simulated time.
	hasSourceOfSteps := s.hasWhatIfStep() || s.IsTimed()
	if !hasSourceOfSteps {
		s.HandToScheduler() // switches to simulated time
	}
	s.refresh()
	return nil
}

// CheckDelay returns an error if the user cannot delay a delivery at the cursor.
func (s *Session) CheckDelay(delivery engine.Choice) error {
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

// cmdDelay delays the message that a pattern such as "P1>A2 accept" names. If that message is delayed already, it
// is released and delivered.
func (s *Session) cmdDelay(pattern string) (msg, problem string) {
	w := s.Timeline.Cursor().World
	delivery, err := s.parseDelivery(pattern)
	if err != nil {
		return "", err.Error()
	}

	if s.Sim.Instructions().Delayed.Has(delivery) {
		if err := w.Legal(delivery); err != nil {
			return "", err.Error()
		}
		return s.Take(delivery).Text, ""
	}

	if err := s.Delay(delivery); err != nil {
		return "", err.Error()
	}
	return narrate.Clean("You delayed " + explain.NameMessage(w, delivery) + ". The same command releases it."), ""
}

// parseDelivery returns the delivery of the message in flight that a pattern such as "P1>A2 accept" names.
func (s *Session) parseDelivery(pattern string) (engine.Choice, error) {
	e, err := script.ParseEntry("delay " + pattern)
	if err != nil {
		return engine.Choice{}, errors.New("expected a message, such as delay P1>A2 accept")
	}

	w := s.Timeline.Cursor().World
	e.Choice = w.Spell(e.Choice) // translates the screen's names, such as "1a" for "prepare"
	deliveries, err := e.Steps(w)
	if err != nil {
		return engine.Choice{}, err
	}
	return deliveries[0], nil
}

// endsOnScript reports whether a run that ends at tip still follows the script: its last step is the script's,
// and the user has not delayed a message since.
func (s *Session) endsOnScript(tip *timeline.Point) bool {
	return s.IsScripted(tip) && !s.Inputs.PendingAt(tip).LeavesScript
}

// instructScheduler tells the scheduler which messages are delayed at the cursor.
func (s *Session) instructScheduler() {
	at := s.Timeline.Cursor()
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
	return timing, isDetermined && s.HasNextStop() // a what-if computes its steps instead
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

// isDelayed reports whether the message that a pattern names is delayed at the cursor. It is true if there is no such
// message, which taking the step will explain.
func (s *Session) isDelayed(pattern engine.Choice) bool {
	w := s.Timeline.Cursor().World
	c, err := w.Resolve(w.Spell(pattern))
	return err != nil || s.Sim.Instructions().Delayed.Has(c)
}

// isRelease reports whether c delivers a message that was delayed before the last step.
func (s *Session) isRelease(c engine.Choice) bool {
	return c.Verb == engine.DeliverMsg && delay.After(s.Timeline.Cursor()).Has(c)
}

// withoutDelayed returns the steps that are possible in turn from the cursor if no delayed message is delivered.
func (s *Session) withoutDelayed(steps []engine.Choice) (others []engine.Choice) {
	w, delayed := s.Timeline.Cursor().World, s.Sim.Instructions().Delayed
	for _, c := range steps {
		if c.Verb == engine.DeliverMsg && delayed.Has(c) {
			continue
		}
		if next, _, err := w.Take(c); err == nil { // on a FIFO link, a delayed message blocks the later ones
			w, others = next, append(others, c)
		}
	}
	return others
}
