package primarybackup

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/persistent"
)

// summarize returns the items of the status line: why no append can complete, how safe the acknowledged records
// are, and which members are in sync.
func (s *settings) summarize(w *engine.World) (items []engine.Status) {
	if long, short := s.findObstacle(w); long != "" {
		items = append(items, engine.Status{Text: long, Short: short, Blocks: true})
	} else if s.hasLostClient(w) {
		items = append(items, engine.Status{Text: "no authority tells clients who leads", Short: "no authority", Risk: true})
	}
	items = s.appendDurabilityStatus(items, w)
	return append(items, s.inSyncItem(w)...)
}

// hasLostClient reports whether the authority is down while a client needs it to find the leader.
func (s *settings) hasLostClient(w *engine.World) bool {
	scanned := 0
	for op := range w.History().Recent() {
		if w.Up(s.authority) || scanned == maxScanned {
			break
		}
		if op.Name == opLocate {
			return op.Outcome != engine.OK
		}
		scanned++
	}
	return false
}

// appendDurabilityStatus appends the status items about acknowledged records. If a record has been lost, only that
// is reported: a warning would come too late, and a count would read as good news.
func (s *settings) appendDurabilityStatus(items []engine.Status, w *engine.World) []engine.Status {
	decided := w.Node(s.authority).(authority).conf
	if value, isBack := findLostRecord(w, decided.leader); isBack {
		return append(items, engine.Status{Text: value + " was lost after its ack", Short: value + " was lost", Warn: true})
	} else if value != "" {
		lacks := string(decided.leader) + " lacks "
		return append(items, engine.Status{Text: lacks + "acknowledged " + value, Short: lacks + value, Warn: true})
	}

	hasLostRedundancy := len(s.members) > 1 && decided.inSync.Size() == 1
	acceptsSingleCopy := s.minInSync == 1
	if hasLostRedundancy && acceptsSingleCopy {
		items = append(items, engine.Status{Text: "only " + s.formatSet(decided.inSync) + " is in sync", Risk: true})
	}

	// A pipeline's picture stars what the tail has acknowledged, which a count of the replies to clients would contradict.
	if n := distinctAcks.Over(w.Facts()).Len(); n > 0 && !s.chain {
		leader, _ := s.newestLeader(w)
		countsAllCommitted := n >= leader.committed // a star means "committed", which a record can be without a reply
		items = append(items, engine.Status{Text: strconv.Itoa(n) + " acknowledged", Short: strconv.Itoa(n) + " acked", Good: countsAllCommitted})
	}
	return items
}

// distinctAcks collects the acknowledged records. One that is resent may be acknowledged twice.
var distinctAcks = &engine.FactFold[persistent.Map[string, bool]]{
	Kind: factAcked,
	Add: func(seen persistent.Map[string, bool], f engine.Fact) persistent.Map[string, bool] {
		return seen.Set(f.Key+" "+f.Value, true)
	},
}

// maxScanned bounds the searches for a lost record and a lost client, which run for every frame.
const maxScanned = 16

// findLostRecord returns the value of the oldest recently acknowledged record that the leader lacks, or "". isBack
// reports whether the value has been appended again since, as happens when its client resends it. Such a record is
// returned only if no other is missing.
func findLostRecord(w *engine.World, leader engine.NodeID) (value string, isBack bool) {
	if leader == "" {
		return "", false
	}

	log := w.Node(leader).(member).log
	scanned := 0
	for f := range w.Facts().Of(factAcked) {
		offset, _ := strconv.Atoi(f.Key)
		acked := parseRecord(f.Value)
		if offset >= len(log) || !log[offset].matches(acked) {
			later := log[min(offset, len(log)):]
			isResent := slices.ContainsFunc(later, func(r record) bool { return r.value == acked.value })
			if value == "" || isBack || !isResent {
				value, isBack = acked.value, isResent
			}
		}

		scanned++
		if scanned == maxScanned {
			break
		}
	}
	return value, isBack
}

// findObstacle returns why no leader can acknowledge an append, in two lengths, or "" if one can.
func (s *settings) findObstacle(w *engine.World) (long, short string) {
	a := w.Node(s.authority).(authority)
	switch {
	case a.conf.leader == "":
		long, short = "no member in sync is left to lead", "nobody may lead"
	case !w.Up(a.conf.leader):
		long, short = "the leader "+string(a.conf.leader)+" is down", string(a.conf.leader)+" is down"
	}
	for _, id := range s.members {
		m := w.Node(id).(member)
		if !w.Up(id) || !m.isLeader() {
			continue
		}
		long, short = m.findObstacle(w)
		if long == "" {
			break
		}
	}
	return long, short
}

// findObstacle returns why this leader cannot acknowledge an append, in two lengths, or "" if it can.
func (m member) findObstacle(w *engine.World) (long, short string) {
	if n := m.conf.inSync.Size(); n < m.minInSync {
		short = fmt.Sprintf("%d in sync, %d needed", n, m.minInSync)
		return "no appends: " + short, short
	}
	if m.leaseExpired(w.Clock(engine.HostID(m.id))) {
		return string(m.id) + "'s lease has expired", "lease expired"
	}
	others := m.idsOf(m.effectiveISR() &^ m.setOf(m.id))
	i := slices.IndexFunc(others, func(id engine.NodeID) bool { return unreachableReason(w, m.upstreamOf(id), id) != "" })
	if i < 0 || !m.waitForAll {
		return "", ""
	}
	short = string(m.id) + " waits for " + string(others[i])
	if decided := w.Node(m.authority).(authority).conf; decided.inSync&m.setOf(others[i]) == 0 {
		return short + ", which it cannot reach", short // only this leader still counts it as in sync
	}
	return short + ", which is in sync but unreachable", short
}
