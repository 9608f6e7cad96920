package sim

import (
	"cmp"
	"hash/fnv"
	"math/rand/v2"
	"net/url"
	"strconv"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/persistent"
	"synod/internal/prose"
)

// An undisturbed run seeds its random source with the number of each step. A fault is a step of its own,
// so it would change every later duration. From the user's first fault on, draws are therefore keyed:
// the third Accept from P1 to A2 takes as long as it does without the fault, whenever it is sent.
//
// Everything in this file is part of the file format, because a replay recomputes the durations.

// tableSteps is how far the undisturbed run is played to find the durations that its events have.
const tableSteps = 800

// eventSeries names a series of events: the messages of one kind on a link, the starts of a timer, or a client's requests.
type eventSeries struct {
	verb     engine.Verb
	from, to engine.NodeID
	kind     string
}

// eventID is the n-th event of a series since the draws became keyed.
type eventID struct {
	eventSeries
	n uint32
}

// hash returns the FNV-1a hash of a text such as "3 deliver P1 A2 accept".
func (id eventID) hash() uint64 {
	text := strconv.AppendUint(make([]byte, 0, 64), uint64(id.n), 10)
	for _, word := range []string{id.verb.String(), string(id.from), string(id.to), id.kind} {
		text = append(text, ' ')
		text = append(text, word...)
	}

	hash := fnv.New64a()
	hash.Write(text)
	return hash.Sum64()
}

// drawTable has the state of the random source for each event of the undisturbed run. It is filled on
// demand, and shared by all runs that part from that one at the same point.
type drawTable struct {
	timing        timeline.Timing // the seed, the latency and the conditions that it is for
	draws         map[eventID]rand.PCG
	seriesIndexes map[eventSeries]int // the keys of tablePosition.counts
	undisturbed   Fork
	stepsLeft     int
}

// tablePosition is a schedule's position in each series of events. It is zero unless draws are keyed.
type tablePosition struct {
	table      *drawTable
	fillsTable bool // this is the undisturbed run

	// counts has the number of events so far in each series. A timer that is named after a request starts a
	// new series, so a long run has too many to copy at every step.
	counts persistent.Counts
}

// usesDrawTable reports whether the step to p takes its random durations from a table. Steps do so from the
// user's first fault on, and are marked by a non-empty Timing.Keyed.
func usesDrawTable(p *timeline.Point) bool { return p.Timing.Keyed != "" }

// startsDrawTable reports whether the step to p is the first to take its random durations from a table.
// That step sets Timing.Keyed, and later steps inherit the value.
func startsDrawTable(p *timeline.Point) bool { return p.Timing.Keyed != p.Parent.Timing.Keyed }

// tablePositionFor returns the position in the draw table at which the step from sc to p starts. The table has
// the random numbers for each event, such as "the third Accept from P1 to A2", so a position counts the events
// of each kind so far. A run uses the table from the user's first fault on, to keep unrelated latencies unchanged.
func (sc *schedule) tablePositionFor(p *timeline.Point) tablePosition {
	if sc.tablePosition.table != nil {
		return sc.tablePosition
	}

	isFirstFault := usesDrawTable(p)
	if isFirstFault {
		return sc.firstTablePosition(p)
	}
	return tablePosition{} // no table is needed yet
}

// firstTablePosition opens the table of random draws for a run whose first fault is the step from sc to p. Filling
// a table is costly, so it is cached for other runs that branch off at sc with the same settings.
func (sc *schedule) firstTablePosition(p *timeline.Point) tablePosition {
	// The draws depend only on the seed, the latency and the conditions (such as the loss rate) that Keyed encodes.
	settings := timeline.Timing{Seed: p.Timing.Seed, Latency: p.Timing.Latency, Keyed: p.Timing.Keyed}
	if table := sc.cachedPosition.table; table == nil || table.timing != settings {
		sc.cachedPosition = sc.openTable(p.Parent, settings)
	}
	return sc.cachedPosition
}

// newDrawTable returns an empty table for the random numbers of the undisturbed run, which goes on from p without
// the user's faults. Runs with faults reuse these numbers, and so get the same latencies. start is the schedule at p,
// and timing has the run's seed, latency and conditions.
func newDrawTable(start schedule, p *timeline.Point, timing timeline.Timing) *drawTable {
	table := &drawTable{
		timing:        timing,
		draws:         map[eventID]rand.PCG{},
		seriesIndexes: map[eventSeries]int{}, // numbers each series of events, such as "Accepts from P1 to A2"
		stepsLeft:     tableSteps,            // limits the undisturbed run, which may never end
	}

	// The table owns the undisturbed run, and plays it further whenever a lookup misses. The run points back
	// to the table in order to write its random numbers there.
	start.tablePosition = tablePosition{table: table, fillsTable: true}
	table.undisturbed = Fork{Point: p, schedule: &start}
	table.undisturbed.Adopt(timing) // copies the seed and the latency
	table.undisturbed.SetConditions(ConditionsAtFirstFault(timing, start.world.System()))
	return table
}

// ConditionsAtFirstFault returns the conditions, such as the loss rate, under which the user injected a run's first
// fault. The timing of that step and of every later step has them as text, such as "clients=true&loss=0.1".
func ConditionsAtFirstFault(timing timeline.Timing, sys *engine.System) Conditions {
	return ParseConditions(timing.Keyed, sys)
}

// seedNext prepares sc.random for the next event of a series, such as the third Accept from P1 to A2, so that
// the event takes equally long with and without the user's faults.
//
// The user's first fault creates a table, and a hidden second run that goes on without the fault. The hidden run
// saves its random source in the table before each event. The user's run loads the source for the same event.
func (sc *schedule) seedNext(series eventSeries) {
	position := &sc.tablePosition
	if position.table == nil {
		return
	}

	id := position.countEvent(series)
	isHiddenRun := position.fillsTable
	if isHiddenRun {
		position.table.draws[id] = sc.random
	} else {
		sc.random = position.table.lookUp(id)
	}
}

// countEvent counts one more event of a series, and returns an ID that means "the n-th event of this series".
func (c *tablePosition) countEvent(series eventSeries) eventID {
	// The counts cannot have a struct as their key, so the shared table numbers the series.
	i, isKnown := c.table.seriesIndexes[series]
	if !isKnown {
		i = len(c.table.seriesIndexes)
		c.table.seriesIndexes[series] = i
	}

	counts, n := c.counts.Increment(i)
	c.counts = counts
	return eventID{series, n}
}

// lookUp returns the random source that an event has in the run without faults. If that run has no such event,
// it returns a source that depends only on the seed and the event's ID.
func (t *drawTable) lookUp(id eventID) rand.PCG {
	random, found := t.draws[id]
	for !found && t.stepsLeft > 0 {
		t.fillOneStep()
		random, found = t.draws[id]
	}

	if !found {
		random.Seed(t.timing.Seed, id.hash())
	}
	return random
}

// fillOneStep plays one more step of the undisturbed run, which adds its random draws to the table. Once the
// run has ended or used up its steps, it is released to free its states.
func (t *drawTable) fillOneStep() {
	t.stepsLeft--
	hasMoved := t.undisturbed.Step()
	if !hasMoved || t.stepsLeft == 0 {
		t.stepsLeft = 0
		t.undisturbed = Fork{}
	}
}

// Conditions are what decides the scheduler's choices, apart from the timings of the steps so far.
type Conditions struct {
	Clients bool
	Loss    float64
	Slow    *engine.Menu // see Sim.Delays
}

// Conditions returns the conditions at the cursor.
func (s *Sim) Conditions() Conditions { return Conditions{s.Clients, s.Loss, s.Delays} }

// String returns the conditions in the notation of Timing.Keyed, such as "clients=true&loss=0.1".
func (c Conditions) String() string {
	values := url.Values{}
	values.Set("clients", strconv.FormatBool(c.Clients))
	values.Set("loss", strconv.FormatFloat(c.Loss, 'f', -1, 64))
	if c.Slow != nil {
		values["slow"] = prose.FormatEach(c.Slow.Never, engine.Ban.Line)
	}
	return values.Encode()
}

// ParseConditions is the inverse of Conditions.String. It ignores malformed parts, because the text comes from
// a recording, and the recorded steps can be replayed without it.
func ParseConditions(text string, sys *engine.System) Conditions {
	values, _ := url.ParseQuery(text)
	c := Conditions{Clients: values.Get("clients") == "true"}
	if loss, err := strconv.ParseFloat(values.Get("loss"), 64); err == nil && loss > 0 {
		c.Loss = min(loss, 1)
	}
	if slow, err := CompileBans(values["slow"], sys); err == nil && slow.Never != nil {
		c.Slow = &slow
	}
	return c
}

// CompileBans parses rules such as "deliver A1>*", each of which bans some steps, always or while a condition
// holds. When the result is assigned to Sim.Delays, a banned step is only postponed until its ban ends.
func CompileBans(lines []string, sys *engine.System) (menu engine.Menu, err error) {
	for _, line := range lines {
		ban, err := script.ParseBan(line)
		if err != nil {
			return engine.Menu{}, err
		}
		condition, err := script.Compile(cmp.Or(ban.While, "true"), sys)
		if err != nil {
			return engine.Menu{}, err
		}

		ban.Holds = condition.Holds
		menu.Never = append(menu.Never, ban)
	}
	return menu, nil
}
