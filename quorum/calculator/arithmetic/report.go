package arithmetic

import (
	"fmt"
	"slices"
	"strconv"

	"synod/internal/prose"
	"synod/quorum/sets"
)

// Question is the input of the analysis: two quorum systems, a workload and options.
type Question struct {
	Reads, Writes sets.System
	Workload
	P             float64          // the probability that a node is down; negative selects typical values
	Versions      int              // the k for k-staleness; 0 selects typical values
	WritesBetween float64          // the number of writes between two reads of a client
	Sides         []sets.Set       // the sides of a network partition; other nodes are down
	Names         func(int) string // names a node; nil gives A1, A2, …
	Phases        bool             // describe reads as Paxos Phase 1 and writes as Phase 2
	up            bool             // the only side is the set of nodes that are up
}

// Report is the result of the analysis.
type Report struct {
	Text       string    `json:"text"`
	Nodes      int       `json:"nodes"`
	Reads      Side      `json:"reads"`
	Writes     Side      `json:"writes"`
	ReadWrite  Meeting   `json:"reads_meet_writes"`
	WriteWrite Meeting   `json:"writes_meet_writes"`
	Resilience int       `json:"resilience"`
	Load       Loads     `json:"load"`
	Missed     []Missed  `json:"missed"`
	BackInTime Back      `json:"back_in_time"`
	Partition  []Reached `json:"partition"`
	Parts      []Part    `json:"n_over_k"`
	phases, up bool
}

// Side describes one of the two quorum systems, for reads or for writes.
type Side struct {
	Quorums    string `json:"quorums"` // in the syntax of sets.Parse
	Minimal    int    `json:"minimal_quorums"`
	Least      int    `json:"least_nodes"`
	Resilience int    `json:"resilience"`
	Down       []Down `json:"unavailable"`
	Polynomial string `json:"unavailable_formula"`
}

// Down is the probability that no quorum is up.
type Down struct {
	P           float64 `json:"p"` // the probability that a node is down
	Probability float64 `json:"probability"`
}

// Meeting reports whether all pairs of quorums intersect. If not, One and Other are a disjoint
// pair.
type Meeting struct {
	Always bool     `json:"always"`
	One    []string `json:"one,omitempty"`
	Other  []string `json:"other,omitempty"`
}

// Loads describes the optimal strategy, its load and its capacity.
type Loads struct {
	ReadFraction float64  `json:"read_fraction"`
	Load         float64  `json:"load"`
	Capacity     float64  `json:"capacity"`
	OnlyReads    float64  `json:"load_reads_only"`
	OnlyWrites   float64  `json:"load_writes_only"`
	Nodes        []Loaded `json:"nodes"`
	Reads        []Taken  `json:"read_strategy"`
	Writes       []Taken  `json:"write_strategy"`
}

// Loaded is the load on one node.
type Loaded struct {
	Node string  `json:"node"`
	Load float64 `json:"load"`
}

// Taken is the probability with which the optimal strategy picks a quorum.
type Taken struct {
	Quorum []string `json:"quorum"`
	Share  float64  `json:"share"`
}

// Missed is the probability that a read misses all of the last Versions versions.
type Missed struct {
	Versions    int     `json:"versions"`
	Probability float64 `json:"probability"`
}

// Back is the probability that a client reads an older version than before, which violates
// monotonic reads. NothingNew is the probability that it reads no newer one.
type Back struct {
	Writes      float64 `json:"writes_between_reads"`
	Probability float64 `json:"probability"`
	NothingNew  float64 `json:"nothing_new"`
}

// Reached records whether one side of a partition has a read and a write quorum.
type Reached struct {
	Nodes []string `json:"nodes"`
	Read  bool     `json:"can_read"`
	Write bool     `json:"can_write"`
}

// Answer runs the analysis. It fails if either system has no quorum.
func (q Question) Answer() (Report, error) {
	if len(q.Reads.Minimal()) == 0 || len(q.Writes.Minimal()) == 0 {
		return Report{}, fmt.Errorf("there is no quorum of %d nodes", q.Reads.Nodes())
	}
	if q.Names == nil {
		q.Names = func(i int) string { return nodePrefix + strconv.Itoa(i+1) }
	}
	r := Report{
		Nodes: q.Reads.Nodes(), Reads: q.describeSystem(q.Reads), Writes: q.describeSystem(q.Writes),
		ReadWrite: q.checkIntersection(q.Reads, q.Writes), WriteWrite: q.checkIntersection(q.Writes, q.Writes),
		Parts: Parts(q.Reads.Nodes()), Partition: []Reached{}, phases: q.Phases, up: q.up,
	}
	r.Text = r.formatHeadline(q.Reads, q.Writes)
	r.Resilience = min(r.Reads.Resilience, r.Writes.Resilience)
	stale := NewStaleness(q.Reads, q.Writes)
	for _, k := range q.versionCounts() {
		r.Missed = append(r.Missed, Missed{k, stale.Missed(float64(k))})
	}
	r.BackInTime = Back{q.WritesBetween, stale.BackInTime(q.WritesBetween), stale.NothingNew(q.WritesBetween)}
	for _, s := range q.Sides {
		r.Partition = append(r.Partition, Reached{q.nodeNames(s), q.Reads.Has(s), q.Writes.Has(s)})
	}
	var err error
	r.Load, err = q.computeLoads()
	return r, err
}

func (r Report) formatHeadline(reads, writes sets.System) string {
	n, read, write := r.phrase("nodes", strconv.Itoa(reads.Nodes())), Describe(reads), Describe(writes)
	if reads.Nodes() == 1 {
		n = r.phrase("nodes-one")
	}
	if read == write {
		return r.phrase("head-same", n, read)
	}
	return r.phrase("head", n, read, write)
}

func (q Question) describeSystem(s sets.System) Side {
	least, _ := s.Least()
	out := Side{Quorums: s.String(), Minimal: len(s.Minimal()), Least: least, Resilience: s.Spare(), Polynomial: Polynomial(s)}
	for _, p := range q.failureProbabilities() {
		out.Down = append(out.Down, Down{p, Unavailable(s, p)})
	}
	return out
}

func (q Question) failureProbabilities() []float64 {
	if q.P < 0 {
		return []float64{0.001, 0.01, 0.1}
	}
	return []float64{q.P}
}

func (q Question) versionCounts() []int {
	if q.Versions > 0 {
		return []int{q.Versions}
	}
	return []int{1, 2, 3, 5, 10}
}

func (q Question) checkIntersection(a, b sets.System) Meeting {
	one, other, apart := sets.Apart(a, b)
	if !apart {
		return Meeting{Always: true}
	}
	return Meeting{One: q.nodeNames(one), Other: q.nodeNames(other)}
}

func (q Question) nodeNames(s sets.Set) []string {
	return prose.FormatEach(s.Members(), q.Names)
}

func (q Question) computeLoads() (Loads, error) {
	best, err := Best(q.Reads, q.Writes, q.Workload)
	if err != nil {
		return Loads{}, err
	}
	l := Loads{
		ReadFraction: q.Workload.Reads,
		Load:         best.Load,
		Capacity:     best.Capacity(),
		Reads:        q.withNodeNames(best.Reads),
		Writes:       q.withNodeNames(best.Writes),
	}
	for i, x := range best.Nodes {
		l.Nodes = append(l.Nodes, Loaded{q.Names(i), x})
	}
	for part, into := range []*float64{&l.OnlyWrites, &l.OnlyReads} {
		w := q.Workload
		w.Reads = float64(part)
		s, err := Best(q.Reads, q.Writes, w)
		if err != nil {
			return l, err
		}
		*into = s.Load
	}
	return l, nil
}

func (q Question) withNodeNames(shares []Share) []Taken {
	out := []Taken{}
	for _, s := range shares {
		out = append(out, Taken{q.nodeNames(s.Quorum), s.Share})
	}
	return slices.Clip(out)
}

// Part evaluates the rule "a quorum is N/k nodes" for one k.
type Part struct {
	K       int  `json:"k"`
	Quorum  int  `json:"quorum"` // N/k, rounded up
	Meet    bool `json:"meet"`   // any two quorums intersect
	MayFail int  `json:"may_fail"`
}

// Parts evaluates quorums of N/k nodes, rounded up, for k from 1 to 3. Two sets of Q nodes always
// intersect only if 2Q > N, so k = 2 works only for odd N, and k = 3 never works.
func Parts(n int) []Part {
	var out []Part
	for k := 1; k <= min(3, n); k++ {
		size := (n + k - 1) / k
		q := sets.Threshold(n, size)
		_, _, apart := sets.Apart(q, q)
		out = append(out, Part{k, size, !apart, q.Spare()})
	}
	return out
}
