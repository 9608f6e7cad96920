package quorum

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// phase is what an operation is waiting for.
type phase uint8

const (
	asking    phase = iota // W acks or R replies
	repairing              // R replicas that have the read's result
	answered               // late responses, for read repair or hints; the client has its reply
)

// operation is a client request that a node is coordinating.
type operation struct {
	id        string
	key       string
	write     bool
	level     string // the consistency level or per-request options; empty means R or W
	centre    int    // the coordinator's data centre
	phase     phase
	needsFull bool           // get: the digests differed, so only full objects count
	seats     []ring.Seat    // the seats whose responses may count
	asked     int            // how many of the seats have been asked
	responses responses      // acks of a put or replies to a get; while repairing, the replicas that have the result
	object    version.Object // the object that a put writes, or the result of a get once it is known
	value     string         // what the client of a write has sent; only for narration

	hasRetriedRepair bool // get: a speculative retry has sent the read repair to more replicas
}

// seatOf returns the seat that a response came from.
func (op *operation) seatOf(a response) ring.Seat {
	for _, s := range op.seats {
		if s.Node == a.from && s.Name == a.seat {
			return s
		}
	}
	return ring.Seat{Node: a.from, Name: a.seat}
}

// silentSeats returns the seats that were asked and have not responded.
func (op *operation) silentSeats() []ring.Seat { return op.responses.missingSeats(op.seats[:op.asked]) }

// hasResponded reports whether seat s has given its final response for x. For DW, an in-memory ack
// is not final.
func (op *operation) hasResponded(x requirement, s ring.Seat) bool {
	return slices.ContainsFunc(op.responses, func(a response) bool {
		return a.from == s.Node && a.seat == s.Name && (x.class != ofDurable || a.durable)
	})
}

func (op *operation) appendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(b, op.id), op.key)
	stage := byte(op.phase)
	if op.hasRetriedRepair { // shares a byte, so that other states keep their fingerprints
		stage |= 0x80
	}
	b = append(engine.AppendBool(engine.AppendBool(b, op.write), op.needsFull), stage, byte(op.asked))
	b = engine.AppendString(b, op.level)
	b = engine.AppendInt(b, int64(len(op.seats)))
	for _, s := range op.seats {
		b = engine.AppendString(engine.AppendString(b, string(s.Node)), s.Name)
	}
	return op.object.AppendTo(op.responses.appendTo(b))
}

func (op *operation) client() engine.NodeID { return parseRequest(op.id).client }

// askedLabel returns the display name for the number of replicas asked: "N" if all were.
func (op *operation) askedLabel() string {
	if op.asked < len(op.seats) {
		return "asked"
	}
	return "N"
}

// describe formats the operation for display, such as "put lunch, 1 of W 2: dev1".
func (op *operation) describe(s *settings) string {
	x, write := s.firstUnmet(op), "put"
	if op.object.Tombstone() {
		write = "delete"
	}
	what := fmt.Sprintf("get %s, %d of %s %d", op.key, s.countReceived(op, x), x.name, x.count)
	switch {
	case op.write && op.phase == answered:
		what = fmt.Sprintf("%s %s, done, %d of N %d", write, op.key, len(op.responses), op.asked)
	case op.write:
		what = fmt.Sprintf("%s %s, %d of %s %d", write, op.key, s.countReceived(op, x), x.name, x.count)
	case op.phase == repairing:
		what = fmt.Sprintf("get %s, repaired at %d of %s %d", op.key, s.countReceived(op, x), x.name, x.count)
	case op.phase == answered:
		what = fmt.Sprintf("get %s, answered, %d of %s %d", op.key, len(op.responses), op.askedLabel(), op.asked)
	}
	if len(op.responses) > 0 {
		what += ": " + op.responses.fieldList()
	}
	return what
}

// response is a replica's ack or reply for one seat.
type response struct {
	from    engine.NodeID
	seat    string
	object  version.Object // get: the replica's object
	digest  string         // get: a digest instead of the object
	durable bool           // put: the write is on disk
}

// isNotFound reports whether the replica has no object for the key.
func (r response) isNotFound() bool {
	return r.object.Empty() && (r.digest == "" || r.digest == version.Object{}.Digest())
}

// responses holds the responses to one operation, sorted by seat so that the state does not depend
// on their arrival order.
type responses []response

func (rs responses) hasSeat(n engine.NodeID, seat string) bool {
	return slices.ContainsFunc(rs, func(x response) bool { return x.from == n && x.seat == seat })
}

// isRedundant reports whether x adds nothing to an earlier response from the same seat.
func (rs responses) isRedundant(x response) bool {
	return slices.ContainsFunc(rs, func(y response) bool {
		return y.from == x.from && y.seat == x.seat && (y.durable || !x.durable) && (y.digest == "" || x.digest != "")
	})
}

func (rs responses) hasNode(n engine.NodeID) bool {
	return slices.ContainsFunc(rs, func(x response) bool { return x.from == n })
}

// seats returns the node and the name of each response's seat.
func (rs responses) seats() []ring.Seat {
	seats := make([]ring.Seat, len(rs))
	for i, x := range rs {
		seats[i] = ring.Seat{Node: x.from, Name: x.seat}
	}
	return seats
}

// missingSeats returns the seats that have no response.
func (rs responses) missingSeats(seats []ring.Seat) []ring.Seat {
	var rest []ring.Seat
	for _, s := range seats {
		if !rs.hasSeat(s.Node, s.Name) {
			rest = append(rest, s)
		}
	}
	return rest
}

// fullReplies returns the responses that carry an object and not a digest.
func (rs responses) fullReplies() responses {
	return rs.filter(func(x response) bool { return x.digest == "" })
}

// resolveDigests returns a copy in which o replaces every digest. The digests must match o.
func (rs responses) resolveDigests(o version.Object) responses {
	rs = slices.Clone(rs)
	for i := range rs {
		if rs[i].digest != "" {
			rs[i].object, rs[i].digest = o, ""
		}
	}
	return rs
}

func (rs responses) filter(keep func(response) bool) responses {
	var out responses
	for _, x := range rs {
		if keep(x) {
			out = append(out, x)
		}
	}
	return out
}

// addOnce adds x, counting each seat once. A durable ack replaces an in-memory ack, and an object
// replaces a digest.
func (rs responses) addOnce(x response) responses {
	i := slices.IndexFunc(rs, func(y response) bool { return y.from == x.from && y.seat == x.seat })
	switch {
	case i < 0:
		return rs.insert(x)
	case (x.durable && !rs[i].durable) || (x.digest == "" && rs[i].digest != ""):
		rs = slices.Clone(rs)
		rs[i] = x
	}
	return rs
}

// insert adds x even if its seat has already responded.
func (rs responses) insert(x response) responses {
	i, _ := slices.BinarySearchFunc(rs, x, func(p, q response) int {
		return cmp.Or(cmp.Compare(p.from, q.from), cmp.Compare(p.seat, q.seat))
	})
	return slices.Insert(slices.Clone(rs), i, x)
}

func (rs responses) appendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(rs)))
	for _, x := range rs {
		b = engine.AppendString(engine.AppendString(b, string(x.from)), x.seat)
		b = x.object.AppendTo(engine.AppendBool(engine.AppendString(b, x.digest), x.durable))
	}
	return b
}

// fieldList formats the responders for a field, with commas only if some seat has a name.
func (rs responses) fieldList() string {
	list := make([]string, len(rs))
	separator := " "
	for i, x := range rs {
		list[i] = joinWords(string(x.from), x.seat)
		if x.seat != "" {
			separator = ", "
		}
	}
	return strings.Join(list, separator)
}
