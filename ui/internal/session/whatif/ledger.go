package whatif

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/styled"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// maxLedgerRows is the number of requests that a ledger lists. It counts the others.
const maxLedgerRows = 3

// Ledger is what has become of the requests of a comparison.
type Ledger struct {
	Rows []LedgerRow
	Rest string // such as "3 other requests end the same way"; may be empty
}

// LedgerRow is a request, in the baseline and in the changed run.
type LedgerRow struct {
	Request string // such as "c1's put(lunch, tea)"
	IsCited bool   // the headline is about it
	Cells   [2]LedgerCell
}

// LedgerCell is a request in one run. It is zero until the request is made.
type LedgerCell struct {
	Answer string // such as "→ ok" or "no result"
	Fate   string // of the written value, such as "★ committed"; may be empty
	Write  progress.Write
	OpID   string
}

// selectRequests returns the requests for the ledger in the order of their calls, and a count of the others. It
// prefers the cited ones, which may be nil, then a write that a stale read has missed, then the requests that the faults
// have affected.
func (p *runPair) selectRequests(cited []*requestResults) (listed []requestResults, rest string) {
	isCited := func(r requestResults) bool {
		return slices.ContainsFunc(cited, func(other *requestResults) bool { return other != nil && other.key == r.key })
	}
	isListed := map[requestKey]bool{}
	isListedRead := func(r requestResults) bool { return isListed[r.key] && r.readsOtherValue() }
	isFirstRead := func(r requestResults) bool { return r.readsOtherValue() && p.firstRequest(isListedRead) == nil }

	// Without its row, nobody would seem to have written what a listed read returns with the faults.
	isReturned := func(write requestResults) bool {
		returnsIt := func(r requestResults) bool { return isListedRead(r) && r.changed.value == write.changed.write.Value }
		return write.isWrite() && p.firstRequest(returnsIt) != nil
	}

	preferences := []func(requestResults) bool{
		isCited,
		func(r requestResults) bool { return r.changed.write.WasMissed },
		requestResults.wasMissed,
		func(r requestResults) bool { return slices.Contains(p.with.Chosen, r.changed.write.Value) },
		func(r requestResults) bool { return r.endsDifferently() && r.isWrite() },
		isFirstRead,
		isReturned,
		func(r requestResults) bool { return r.endsDifferently() || r.baseline.isRetried != r.changed.isRetried },
		requestResults.hasOtherFate,
		requestResults.isWrite,
		func(requestResults) bool { return true },
	}
	for _, isPreferred := range preferences {
		for _, request := range p.requests {
			if len(isListed) < maxLedgerRows && isPreferred(request) {
				isListed[request.key] = true
			}
		}
	}

	var others []requestResults
	for _, request := range p.requests {
		if isListed[request.key] {
			listed = append(listed, request)
		} else {
			others = append(others, request)
		}
	}
	return listed, countOtherRequests(others)
}

// countOtherRequests returns a line about the requests that the ledger does not list, or "" if there are none.
func countOtherRequests(others []requestResults) string {
	if len(others) == 0 {
		return ""
	}
	all := prose.Count(len(others), "other request", "other requests")
	differing := len(slices.DeleteFunc(slices.Clone(others), func(r requestResults) bool { return r.baseline.result == r.changed.result }))

	switch {
	case differing == 0:
		return all + prose.Plural(len(others), " gets", " get") + " the same answer in both runs"
	case differing == len(others):
		return all + prose.Plural(differing, " gets", " get") + " a different answer"
	}
	return fmt.Sprintf("%s, of which %d %s a different answer", all, differing, prose.Plural(differing, "gets", "get"))
}

// LedgerAt returns the ledger as of c.Steps[step]. It has the same rows at every step.
func (c *ComparedRuns) LedgerAt(step int) Ledger {
	isLastStep := step == len(c.Steps)-1
	sys := c.runs.changed.World().System()
	var ledger Ledger
	if isLastStep {
		ledger.Rest = c.rest
	}

	for _, request := range c.listed {
		endings := [2]ending{request.baseline, request.changed}
		namesValue := recap.IsProposal(sys, request.call.From) && slices.ContainsFunc(endings[:], ending.returnsOtherValue)
		row := LedgerRow{
			Request: narrate.Clean(recap.NameRequest(c.runs.changed.World(), request.call)),
			IsCited: c.cited != nil && request.key == c.cited.key,
		}

		isOpenInOneRun := request.baseline.state == inProgress || request.changed.state == inProgress
		for i, e := range endings {
			if e.state == inLine && isOpenInOneRun { // the other may be in line too, behind a holder that has had no answer
				e.state = inProgress
			}

			if isLastStep {
				row.Cells[i] = e.describe(namesValue)
			} else if earlier := e.rewind(c.Steps[step][i]); earlier.op != nil {
				row.Cells[i] = earlier.describe(namesValue)
			}
		}
		ledger.Rows = append(ledger.Rows, row)
	}
	return ledger
}

// ListLevels returns the consistency levels that the compared requests name, each once.
func (c *ComparedRuns) ListLevels() (levels []string) {
	for _, request := range c.runs.requests {
		call := request.call
		level := outlook.FindLevel(c.runs.changed.World().System(), call.From, call.Kind, call.Args())
		if level != "" && !slices.Contains(levels, level) {
			levels = append(levels, level)
		}
	}
	return levels
}

// OpIDs returns the operations of all compared requests in run 0 or 1.
func (c *ComparedRuns) OpIDs(run int) (ids []string) {
	for _, request := range c.runs.requests {
		if op := [2]ending{request.baseline, request.changed}[run].op; op != nil {
			ids = append(ids, op.ID)
		}
	}
	return ids
}

// returnsOtherValue reports whether a proposal is answered with another value than its own.
func (e ending) returnsOtherValue() bool {
	return e.value != "" && e.value != e.write.Value
}

// rewind returns the state of the request at an earlier point of its run. It is zero if it is not made by then.
func (e ending) rewind(p *timeline.Point) ending {
	if e.op == nil {
		return ending{}
	}
	op := findOp(p.State(), e.op.ID)
	if op == nil {
		return ending{}
	}
	return ending{result: responseTo(p.State(), op), op: op, isRetried: e.isRetried, write: recap.TraceWrite(p, op)}
}

// describe returns the cell of the ledger. If namesValue is set, the fate begins with the written value.
func (e ending) describe(namesValue bool) LedgerCell {
	cell := LedgerCell{Answer: narrate.Clean(e.label()), Fate: e.write.Label, Write: e.write}
	if e.isRetried && e.state != failed && e.state != unanswered { // "failed, retried" would read as a recovery
		cell.Answer += ", retried"
	}
	if namesValue && cell.Fate != "" {
		mark, words := styled.CutMark(cell.Fate)
		cell.Fate = strings.TrimSpace(mark + " " + narrate.Clean(e.write.Value) + " " + words)
	}
	if e.op != nil {
		cell.OpID = e.op.ID
	}
	return cell
}

// EndsWithScript reports whether both runs stop where their script does, although a request in the ledger is still open.
func (c *ComparedRuns) EndsWithScript() bool {
	isOpen := func(r requestResults) bool { return !r.isFinished() }
	changed := c.runs.changed
	return changed.script != nil && changed.stepsLeft() == 0 && !c.runs.horizon.goesBeyondScript && slices.ContainsFunc(c.listed, isOpen)
}
