package cli

import (
	"fmt"
	"runtime"
	"time"

	"synod/engine/explore"
	"synod/ui/internal/narrate"
)

// searchCost is what a verdict has cost. It may rest on many searches, and its report describes only one.
type searchCost struct {
	explore.Tally
	took  time.Duration
	bytes uint64 // the growth of the heap
}

// measure runs a search with p.options, and records its cost in the plan.
func (p *searchPlan) measure(search func() (*explore.Report, error)) (*explore.Report, error) {
	heapBefore := heapBytes()
	began := time.Now()
	p.options.Tally = &p.cost.Tally
	r, err := search()
	p.options.Tally = nil // the searches of smaller models, which may follow, are no part of the verdict

	p.cost.took = time.Since(began)
	heapAfter := heapBytes()
	p.cost.bytes = heapAfter - min(heapBefore, heapAfter) // the heap may have shrunk

	// The answer divides the report's counts by these.
	if p.cost.Searches <= 1 {
		p.query.Took = p.cost.took
		p.query.Bytes = p.cost.bytes
	}
	return r, err
}

// describeTotal returns the end of the cost line after several searches, and otherwise "".
func (c searchCost) describeTotal() string {
	if c.Searches <= 1 {
		return ""
	}
	seconds := max(c.took, time.Millisecond).Seconds()
	rate := int(float64(c.States) / seconds)
	return fmt.Sprintf("; %d searches in all: %s states, %.2f s, %s states/s", c.Searches,
		narrate.FormatCount(c.States), seconds, narrate.FormatCount(rate))
}

// checkedWithTotals is the whole output of synod check --json.
type checkedWithTotals struct {
	Checked
	Searches    int `json:"searches"`
	TotalWorlds int `json:"total_worlds"`
}

// addTo returns a JSON document with the cost.
func (c searchCost) addTo(doc Checked) checkedWithTotals {
	states := max(1, doc.Worlds, c.States)
	doc.Seconds = c.took.Seconds()
	doc.Bytes = int(c.bytes) / states
	return checkedWithTotals{Checked: doc, Searches: max(1, c.Searches), TotalWorlds: states}
}

func heapBytes() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
