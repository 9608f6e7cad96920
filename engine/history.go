package engine

import (
	"iter"
	"slices"
	"strings"

	"synod/internal/persistent"
)

// Outcome is the status of a client operation.
type Outcome uint8

// The outcomes. Failed guarantees that the operation never takes effect. Unknown means that it may
// or may not, now or later.
const (
	Pending Outcome = iota
	OK
	Failed
	Unknown
)

func (o Outcome) String() string {
	return [...]string{"pending", "ok", "failed", "unknown"}[o]
}

// Op is one client operation.
type Op struct {
	ID      string // the client and a sequence number, such as c1.2
	Client  NodeID
	Name    string // such as put, get or propose
	Args    []string
	Outcome Outcome
	Value   string // the response to the client
	Detail  string // visible only to properties and the UI

	// The remaining fields place the operation in the history. They are not part of the state of a
	// node that keeps an Op: the model checker steps nodes without a history.
	returnedBefore     int    `state:"-"` // number of operations that had returned when it was called
	returnedBeforeHash uint64 `state:"-"` // sum of their hashID values, which identifies the set
	returnIndex        int    `state:"-"` // 1-based position among the returned operations; 0 while pending
}

// HappensBefore reports whether op returned before other was called. Operations are concurrent if
// neither happens before the other.
func (op *Op) HappensBefore(other *Op) bool {
	return op.returnIndex > 0 && op.returnIndex <= other.returnedBefore
}

// Behind returns the number of operations that had returned when op was called.
func (op *Op) Behind() int { return op.returnedBefore }

// Title returns the operation as a violation names it, such as "c1.2 get". A counterexample rewords that as "c1's get".
func (op *Op) Title() string { return op.ID + " " + op.Name }

// ReturnIndex returns the position of op among the returned operations, from 1, or 0 if it is
// pending. op happens before the operations whose [Op.Behind] is at least that.
func (op *Op) ReturnIndex() int { return op.returnIndex }

func (op *Op) hash() uint64 {
	var buf [128]byte
	if len(op.Value)+len(op.Detail) > len(buf) { // a response can hold a whole log
		return hashWithScratch(op.hashIn)
	}
	hash, _ := op.hashIn(buf[:0])
	return hash
}

// hashIn returns the operation's contribution to a fingerprint, and the scratch buffer for reuse.
func (op *Op) hashIn(scratch []byte) (uint64, []byte) {
	b := op.appendTo(scratch[:0])
	return hashPart(domainOp, op.returnedBeforeHash, b), b
}

// appendTo appends the encoding of the operation's call and result.
func (op *Op) appendTo(b []byte) []byte {
	b = AppendString(b, op.ID)
	b = AppendString(b, op.Name)
	b = AppendInt(b, int64(len(op.Args)))
	for _, arg := range op.Args {
		b = AppendString(b, arg)
	}
	b = append(b, byte(op.Outcome))
	b = AppendString(b, op.Value)
	return AppendString(b, op.Detail)
}

func (op *Op) hashID() uint64 { return hashPart(domainDone, 0, []byte(op.ID)) }

// History is the immutable set of client operations with their real-time order, which is all that
// consistency checks need. Histories that differ only in the interleaving of concurrent operations
// have equal fingerprints.
type History struct {
	pending []*Op
	done    *returnedOp
	start   *Setup // source of First and Open; nil if both are empty
}

// First returns the initial values of the registers.
func (h History) First() []First {
	if h.start == nil {
		return nil
	}
	return h.start.First
}

// Open returns the operations that other clients called before the start and that never returned.
// Each may take effect at any time, or never.
func (h History) Open() []Op {
	if h.start == nil {
		return nil
	}
	return h.start.Open
}

// returnedOp is a linked list of the operations that have returned, newest first.
type returnedOp struct {
	op        *Op
	prev      *returnedOp
	n         int
	idHashSum uint64          // sum of hashID over the list
	pending   []*Op           // the operations that were still pending when op returned
	memo      persistent.Memo // summaries of the list; see HistoryFold
}

// Ops returns all operations: the returned ones in order of return, then the pending ones in order
// of call.
func (h History) Ops() []*Op {
	var ops []*Op
	for l := h.done; l != nil; l = l.prev {
		ops = append(ops, l.op)
	}
	slices.Reverse(ops)
	return append(ops, h.pending...)
}

// Recent yields the operations of [History.Ops] in reverse order.
func (h History) Recent() iter.Seq[*Op] {
	return func(yield func(*Op) bool) {
		for _, op := range slices.Backward(h.pending) {
			if !yield(op) {
				return
			}
		}
		for l := h.done; l != nil; l = l.prev {
			if !yield(l.op) {
				return
			}
		}
	}
}

// Len returns the number of operations.
func (h History) Len() int { return h.returnedCount() + len(h.pending) }

// Pending returns the operation that a client is waiting for, or nil.
func (h History) Pending(client NodeID) *Op {
	for _, op := range h.pending {
		if op.Client == client {
			return op
		}
	}
	return nil
}

// AllPending returns the operations that have not returned, in order of call. The caller must not
// modify the slice.
func (h History) AllPending() []*Op { return h.pending }

// Last returns the operation that returned most recently, or nil.
func (h History) Last() *Op {
	if h.done == nil {
		return nil
	}
	return h.done.op
}

func (h History) returnedCount() int {
	if h.done == nil {
		return 0
	}
	return h.done.n
}

// beginOp adds a pending operation. It returns the new history, the stored operation and the change
// in the fingerprint.
func (h History) beginOp(op Op) (History, *Op, uint64) {
	op.returnedBefore = h.returnedCount()
	if h.done != nil {
		op.returnedBeforeHash = h.done.idHashSum
	}
	pending := make([]*Op, len(h.pending), len(h.pending)+1)
	copy(pending, h.pending)
	h.pending = append(pending, &op)
	return h, &op, op.hash()
}

// applyEvent applies a response or a self-call. A self-call first ends the client's pending
// operation as Unknown. It returns the new history, the change in the fingerprint and whether an
// operation returned.
func (h History) applyEvent(r clientEvent) (next History, delta uint64, returned bool) {
	if r.callName == "" {
		next, delta = h.endOp(r)
		return next, delta, delta != 0
	}
	next = h
	if open := h.Pending(r.client); open != nil {
		next, delta = h.endOp(clientEvent{op: open.ID, outcome: Unknown})
		returned = true
	}
	next, _, more := next.beginOp(Op{ID: r.op, Client: r.client, Name: r.callName, Args: strings.Fields(r.value)})
	return next, delta + more, returned
}

// endOp completes an operation, and returns the new history and the change in the fingerprint. A
// late response to an operation that is no longer pending is ignored.
func (h History) endOp(r clientEvent) (History, uint64) {
	i := slices.IndexFunc(h.pending, func(op *Op) bool { return op.ID == r.op })
	if i < 0 {
		return h, 0
	}
	old := h.pending[i]
	op := *old
	op.Outcome, op.Value, op.Detail = r.outcome, r.value, r.detail
	op.returnIndex = h.returnedCount() + 1
	link := &returnedOp{op: &op, prev: h.done, n: op.returnIndex, idHashSum: op.hashID()}
	if h.done != nil {
		link.idHashSum += h.done.idHashSum
	}
	h.pending = slices.Delete(slices.Clone(h.pending), i, i+1)
	h.done, link.pending = link, h.pending
	return h, op.hash() - old.hash()
}
