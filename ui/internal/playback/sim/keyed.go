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

// source is where a series of events comes from: a kind of message on a link, a timer, or a client.
type source struct {
	verb     engine.Verb
	from, to engine.NodeID
	kind     string
}

// identity is the n-th event of a source since the draws became keyed.
type identity struct {
	source
	n uint32
}

// drawTable has the state of the random source for each event of the undisturbed run. It is filled on
// demand, and shared by all runs that part from that one at the same point.
type drawTable struct {
	timing      timeline.Timing // the seed, the latency and the conditions that it is for
	draws       map[identity]rand.PCG
	indexes     map[source]int // into keying.counts
	undisturbed Fork
	stepsLeft   int
}

// keying is a schedule's position in each series of events. It is zero unless draws are keyed.
type keying struct {
	table         *drawTable
	counts        []uint32
	isUndisturbed bool // this is the run that fills the table
}

// keyingFor returns where the step to p gets its random durations from. sc is the schedule before that step.
// Up to the user's first fault, they come from one random sequence. From then on they are keyed: each event
// looks its own up in a table, so that the fault does not shift those of unrelated events.
func (sc *schedule) keyingFor(p *timeline.Point) keying {
	k := sc.keying
	becomesKeyed := k.table == nil && p.Timing.Keyed != ""
	if !becomesKeyed {
		k.counts = slices.Clone(k.counts) // the step changes them, and sc is immutable
		return k
	}

	// All runs that part here share one table, since filling it means playing the undisturbed run.
	timing := timeline.Timing{Seed: p.Timing.Seed, Latency: p.Timing.Latency, Keyed: p.Timing.Keyed}
	if sc.nextTable == nil || sc.nextTable.timing != timing {
		sc.nextTable = newDrawTable(*sc, p.Parent, timing)
	}
	return keying{table: sc.nextTable}
}

// newDrawTable returns an empty table of the random draws that the run from p would make without the
// user's faults. start is the schedule at p. lookUp fills the table by playing that run.
func newDrawTable(start schedule, p *timeline.Point, timing timeline.Timing) *drawTable {
	t := &drawTable{timing: timing, draws: map[identity]rand.PCG{}, indexes: map[source]int{}, stepsLeft: tableSteps}
	start.keying = keying{table: t, isUndisturbed: true}

	t.undisturbed = Fork{Point: p, schedule: &start}
	t.undisturbed.Adopt(timing)
	t.undisturbed.SetConditions(ParseConditions(timing.Keyed, start.world.System()))
	return t
}

// seedNext prepares the random source for the draws of the next event of a source.
func (sc *schedule) seedNext(s source) {
	k := &sc.keying
	if k.table == nil {
		return
	}

	i, isKnown := k.table.indexes[s]
	if !isKnown {
		i = len(k.table.indexes)
		k.table.indexes[s] = i
	}
	for len(k.counts) <= i {
		k.counts = append(k.counts, 0)
	}
	k.counts[i]++

	// The n-th event of a source gets the same draws in every run: the undisturbed run stores them, and
	// the others look them up. That is why a fault does not change unrelated latencies.
	id := identity{s, k.counts[i]}
	if k.isUndisturbed {
		k.table.draws[id] = sc.random
	} else {
		sc.random = k.table.lookUp(id)
	}
}

// lookUp returns the random source of an event: the one that it has in the undisturbed run, or else one
// that depends only on the seed and its identity.
func (t *drawTable) lookUp(id identity) rand.PCG {
	// The undisturbed run fills the table as it goes, and is played only as far as needed.
	random, found := t.draws[id]
	for !found && t.stepsLeft > 0 {
		t.stepsLeft--
		if !t.undisturbed.Step() || t.stepsLeft == 0 {
			t.stepsLeft = 0
			t.undisturbed = Fork{} // frees its states
		}
		random, found = t.draws[id]
	}

	if !found {
		hash := fnv.New64a()
		fmt.Fprintf(hash, "%d %s %s %s %s", id.n, id.verb, id.from, id.to, id.kind)
		random.Seed(t.timing.Seed, hash.Sum64())
	}
	return random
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

// ParseConditions is the inverse of Conditions.String. It ignores what it cannot read: the text is a
// comment, and no recorded step depends on it.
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

// CompileBans returns a value for Sim.Delays from lines such as "deliver A1>*".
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
