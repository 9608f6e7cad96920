package quorum

import (
	"slices"

	"synod/quorum/ring"
)

// requirement is one condition of a quorum: count responses of some class. A plain quorum is one
// requirement; PW in addition to W is a second.
type requirement struct {
	name   string
	count  int
	class  responseClass
	centre int // the data centre whose replicas count, or allCentres
}

// responseClass selects the responses that count toward a requirement.
type responseClass uint8

const (
	ofAny     responseClass = iota // from primaries and fallback nodes
	ofPrimary                      // from primaries only
	ofNodes                        // one per node, however many seats it has
	ofDurable                      // from replicas that have the write on disk
	ofHints                        // hints count too
)

// requirements returns the quorum conditions of op: those of its consistency level, or else R and
// PR for a read, and W, PW, DW and node confirms for a write.
func (s *settings) requirements(op *operation) []requirement {
	if op.level != "" && !hasOverrides(op.level) {
		return s.levelRequirements(op.level, op.centre)
	}
	list := []requirement{{"R", intOverride(op.level, "r", s.r), ofAny, allCentres}, {"PR", intOverride(op.level, "pr", s.pr), ofPrimary, allCentres}}
	if op.write {
		list = []requirement{
			{"W", intOverride(op.level, "w", s.w), ofAny, allCentres}, {"PW", intOverride(op.level, "pw", s.pw), ofPrimary, allCentres},
			{"DW", intOverride(op.level, "dw", s.dw), ofDurable, allCentres},
			{"node confirms", intOverride(op.level, "confirms", s.confirms), ofNodes, allCentres},
		}
	}
	return slices.DeleteFunc(list, func(x requirement) bool { return x.count == 0 })
}

// seatCounts reports whether a response from seat counts toward x. A hint on the coordinator is not
// a replica (rule hints-are-no-replicas).
func (s *settings) seatCounts(x requirement, seat ring.Seat) bool {
	whose := seat.Node
	if isHint(seat) {
		whose = seat.For
	}
	switch {
	case x.centre != allCentres && s.shape.Centre(whose) != x.centre:
		return false
	case seat.Primary():
		return true
	case isHint(seat) && s.hintsDontCount:
		return x.class == ofHints
	}
	return x.class != ofPrimary
}

// responseCounts reports whether the content of a response lets it count toward x. An empty reply
// needs notfound-ok, and DW needs a durable ack.
func (s *settings) responseCounts(op *operation, x requirement, a response) bool {
	return (op.write || !a.isNotFound() || s.countsNotFound(op)) && (x.class != ofDurable || a.durable)
}

// requirementProgress returns whether op has met x, may still meet it, or cannot.
func (s *settings) requirementProgress(op *operation, x requirement) quorumState {
	return progressOf(s.countReceived(op, x), s.countOutstanding(op, x), x.count)
}

// countReceived returns the number of responses that count toward x.
func (s *settings) countReceived(op *operation, x requirement) (n int) {
	if x.class == ofNodes {
		var seats []ring.Seat
		for _, a := range op.responses {
			if s.responseCounts(op, x, a) {
				seats = append(seats, op.seatOf(a))
			}
		}
		return len(nodesOf(seats))
	}
	for _, a := range op.responses {
		if s.responseCounts(op, x, a) && s.seatCounts(x, op.seatOf(a)) {
			n++
		}
	}
	return n
}

// countOutstanding returns the number of responses that x may still get.
func (s *settings) countOutstanding(op *operation, x requirement) (n int) {
	if x.class == ofNodes {
		var seats []ring.Seat
		for _, seat := range op.seats {
			if !op.hasResponded(x, seat) {
				seats = append(seats, seat)
			}
		}
		return len(slices.DeleteFunc(nodesOf(seats), op.responses.hasNode))
	}
	for _, seat := range op.seats {
		if !op.hasResponded(x, seat) && s.seatCounts(x, seat) {
			n++
		}
	}
	return n
}

// quorumProgress returns met if all requirements of op are met, failed if any has failed, and
// pending otherwise.
func (s *settings) quorumProgress(op *operation) quorumState {
	all := met
	for _, x := range s.requirements(op) {
		switch s.requirementProgress(op, x) {
		case failed:
			return failed
		case pending:
			all = pending
		}
	}
	return all
}

// firstUnmet returns the requirement to show in narration: the first unmet one, or the first if all
// are met.
func (s *settings) firstUnmet(op *operation) requirement {
	reqs := s.requirements(op)
	for _, x := range reqs {
		if s.requirementProgress(op, x) != met {
			return x
		}
	}
	return reqs[0]
}

// largestRequirement returns the requirement with the highest count.
func (s *settings) largestRequirement(op *operation) requirement {
	return slices.MaxFunc(s.requirements(op), func(a, b requirement) int { return a.count - b.count })
}

// quorumState is the state of a quorum.
type quorumState uint8

const (
	pending quorumState = iota
	met                 // enough replicas have responded
	failed              // too few can still respond
)

// progressOf compares the received and outstanding responses with the number needed.
func progressOf(received, outstanding, needed int) quorumState {
	switch {
	case received >= needed:
		return met
	case received+outstanding < needed:
		return failed
	}
	return pending
}
