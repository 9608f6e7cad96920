package sim

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"net/url"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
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

// drawTable has the state of the random source for each event of the undisturbed run. It is filled on
// demand, and shared by all runs that part from that one at the same point.
type drawTable struct {
	timing      timeline.Timing // the seed, the latency and the conditions that it is for
	draws       map[eventID]rand.PCG
	indexes     map[eventSeries]int // into randomPosition.counts
	undisturbed Fork
	stepsLeft   int
}

// randomPosition is a schedule's position in each series of events. It is zero unless draws are keyed.
type randomPosition struct {
	table      *drawTable
	counts     []uint32
	fillsTable bool // this is the undisturbed run
}

// usesDrawTable reports whether the step to p takes its random durations from a table. Steps do so from the
// user's first fault on, and are marked by a non-empty Timing.Keyed.
func usesDrawTable(p *timeline.Point) bool { return p.Timing.Keyed != "" }

// startsDrawTable reports whether the step to p is the first to take its random durations from a table.
// That step sets Timing.Keyed, and later steps inherit the value.
func startsDrawTable(p *timeline.Point) bool { return p.Timing.Keyed != p.Parent.Timing.Keyed }

// randomPositionFor returns where the step from sc to p starts to read in the table of random draws.
// The table holds the draws of the run without faults. A run switches to the table at the user's first fault,
// so that the fault does not change the latencies of unrelated messages.
func (sc *schedule) randomPositionFor(p *timeline.Point) randomPosition {
	if usesDrawTable(p) && sc.randomPosition.table == nil {
		return randomPosition{table: sc.sharedDrawTable(p)}
	}

	position := sc.randomPosition
	position.counts = slices.Clone(position.counts) // the step changes them, and sc is immutable
	return position
}

// sharedDrawTable returns the table of random draws for a run whose first fault is the step from sc to p. Filling
// a table is costly, so it is cached for other runs that branch off at sc with the same settings.
func (sc *schedule) sharedDrawTable(p *timeline.Point) *drawTable {
	// The draws depend only on the seed, the latency and the conditions (such as the loss rate) that Keyed encodes.
	settings := timeline.Timing{Seed: p.Timing.Seed, Latency: p.Timing.Latency, Keyed: p.Timing.Keyed}
	if sc.cachedTable == nil || sc.cachedTable.timing != settings {
		sc.cachedTable = newDrawTable(*sc, p.Parent, settings)
	}
	return sc.cachedTable
}

// newDrawTable returns an empty table for the random draws of the undisturbed run, which goes on from p without
// the user's faults. Runs with faults reuse these draws, and so get the same latencies. start is the schedule at p.
func newDrawTable(start schedule, p *timeline.Point, timing timeline.Timing) *drawTable {
	table := &drawTable{
		timing:    timing,
		draws:     map[eventID]rand.PCG{},
		indexes:   map[eventSeries]int{},
		stepsLeft: tableSteps,
	}

	// The undisturbed run is played later, on demand, and writes each of its draws into the table.
	start.randomPosition = randomPosition{table: table, fillsTable: true}
	table.undisturbed = Fork{Point: p, schedule: &start}
	table.undisturbed.Adopt(timing) // the seed and the latency

	encodedConditions := timing.Keyed // such as "clients=true&loss=0.1"
	table.undisturbed.SetConditions(ParseConditions(encodedConditions, start.world.System()))
	return table
}

// seedNext prepares sc.random for the next event of a series, such as the third Accept from P1 to A2, so that
// the event takes equally long with and without the user's faults. The run without faults stores the state of
// its random source in a table, and the other runs load it from there.
func (sc *schedule) seedNext(series eventSeries) {
	position := &sc.randomPosition
	if position.table == nil { // there has been no fault yet
		return
	}

	id := position.countEvent(series)
	if position.fillsTable {
		position.table.draws[id] = sc.random
	} else {
		sc.random = position.table.lookUp(id)
	}
}

// countEvent counts one more event of a series, and returns an ID that means "the n-th event of this series".
func (c *randomPosition) countEvent(series eventSeries) eventID {
	// Every step copies the counts, so they are a slice. The shared table assigns each series its index.
	i, isKnown := c.table.indexes[series]
	if !isKnown {
		i = len(c.table.indexes)
		c.table.indexes[series] = i
	}
	for len(c.counts) <= i {
		c.counts = append(c.counts, 0)
	}

	c.counts[i]++
	return eventID{series, c.counts[i]}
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
		hash := fnv.New64a()
		fmt.Fprintf(hash, "%d %s %s %s %s", id.n, id.verb, id.from, id.to, id.kind)
		random.Seed(t.timing.Seed, hash.Sum64())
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
// a comment in a recording, and the recorded steps can be replayed without it.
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
		ban, err := engine.ParseBan(line)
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
