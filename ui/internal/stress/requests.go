package stress

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"synod/engine"
)

// requestSource draws the requests of a workload. Every update has a fresh value, so a read reveals
// which one it saw.
type requestSource struct {
	workload  string
	freshKeys bool
	contended bool // for now, writes go to a recent key in spite of freshKeys
	lastValue int
}

func (s *requestSource) freshValue() int {
	s.lastValue++
	return s.lastValue
}

// freshRegisterValue returns fresh values out of order, so that the greatest is not always the latest.
func (s *requestSource) freshRegisterValue() int {
	n := s.freshValue()
	return n - n%10 + n*7%10
}

// draw returns the name and arguments of an update or a read, as far as the workload has both.
func (s *requestSource) draw(rng *rand.Rand, h engine.History, update bool) (name, args string) {
	switch {
	case s.workload == "echo":
		return "echo", fmt.Sprint("text-", s.freshValue())
	case s.workload == "unique-ids":
		return "generate", ""
	case s.workload == "lin-kv":
		return s.drawRegisterOp(rng, h, update)
	case s.workload == "kafka":
		return s.drawLogOp(rng, h, update)
	case s.workload == "txn-rw-register":
		return "txn", s.drawTxn(rng)
	case !update:
		return "read", ""
	case s.workload == "broadcast":
		return "broadcast", fmt.Sprint(s.freshValue())
	case s.workload == "pn-counter" && rng.IntN(2) == 0:
		return "add", fmt.Sprint(-s.freshValue())
	}
	return "add", fmt.Sprint(s.freshValue())
}

// recentOp returns one of the last few operations that satisfy match, or nil.
func recentOp(rng *rand.Rand, h engine.History, match func(*engine.Op) bool) (found *engine.Op) {
	skip := rng.IntN(2) * rng.IntN(3)
	for op := range h.Recent() {
		if match(op) {
			found, skip = op, skip-1
			if skip < 0 {
				break
			}
		}
	}
	return found
}

func (s *requestSource) drawRegisterOp(rng *rand.Rand, h engine.History, update bool) (name, args string) {
	includeUnsure, key := rng.IntN(4) == 0, "0"
	written := recentOp(rng, h, func(op *engine.Op) bool {
		return op.Name != "read" && (op.Value == "ok" || includeUnsure && op.Outcome != engine.Failed)
	})
	if written != nil {
		key = written.Args[0]
	}
	switch {
	case !update:
		return "read", key
	case written != nil && rng.IntN(5) == 0:
		return "cas", fmt.Sprint(key, " ", written.Args[len(written.Args)-1], " ", s.freshRegisterValue())
	case s.freshKeys && !s.contended:
		key = fmt.Sprint(s.lastValue)
	}
	return "write", fmt.Sprint(key, " ", s.freshRegisterValue())
}

// drawLogOp returns a kafka request. Like Maelstrom's clients, it uses only offsets that exist.
func (s *requestSource) drawLogOp(rng *rand.Rand, h engine.History, update bool) (name, args string) {
	key := fmt.Sprint(1 + rng.IntN(2)*rng.IntN(2))
	sent := recentOp(rng, h, func(op *engine.Op) bool { return op.Name == "send" && op.Outcome == engine.OK && op.Args[0] == key })
	switch n := rng.IntN(6); {
	case update:
		return "send", fmt.Sprint(key, " ", s.freshValue())
	case sent == nil || n < 3 || strings.HasPrefix(sent.Value, "-"):
		return "poll", key + " 0"
	case n == 3:
		return "poll", key + " " + sent.Value
	case n == 4:
		return "commit_offsets", key + " " + sent.Value
	}
	return "list_committed_offsets", key
}

func (s *requestSource) drawTxn(rng *rand.Rand) string {
	ops := make([]string, 1+rng.IntN(4))
	for i := range ops {
		if key := 1 + rng.IntN(2); rng.IntN(2) == 0 {
			ops[i] = fmt.Sprint("r:", key)
		} else {
			ops[i] = fmt.Sprint("w:", key, ":", s.freshValue())
		}
	}
	return strings.Join(ops, " ")
}
