package engine

import (
	"slices"
	"strconv"
	"strings"
)

// This file declares what the network view shows. All of it is optional and for display only: the
// engine never calls it, so it affects neither fingerprints nor searches.

// CardNode is implemented by a [Node] that describes its own card. Any other node gets a card that
// lists its fields.
type CardNode interface {
	// Card is called for every frame. Its cost must not grow with the length of the run.
	Card() Card
}

// Card is a node as the network view shows it. The nodes of one host share a card.
type Card struct {
	State string // a word or two in the top edge, such as "follower" or "phase 1"
	Tint  Tint   // the ballot or term that the node leads or campaigns in; colours the frame
	Rows  []Row
	Badge string // a role that the node has for a while, such as "coordinator"; in the colour of Tint

	// Width and Lines are the room that the rows usually need, in characters and lines. Cards never
	// move, so the view reserves this room in a run whose future it cannot measure.
	Width, Lines int
}

// Tint selects a colour: that of the node By, such as a ballot's proposer or a request's client, or
// else that of the term Round. The zero value is no colour.
type Tint struct {
	Round int
	By    NodeID
}

// Row is a labelled value on a [Card]. The label, the value and the text are all optional, and are
// shown in that order.
type Row struct {
	Label string
	Field string // the ID of the field that it shows; a label set's name for the field replaces Label
	Text  string // "-" for no value, as in a Field
	Value RowValue
	Tint  Tint // colours the text, a vote's ballot or a count
	// From is the node that the value came from, such as the acceptor that reported it.
	From NodeID

	Rank   int  // if room is short, the rows of the highest rank are left out first, from the bottom
	Inline bool // it continues the line of the previous row if there is room
}

// RowValue is a structured value in a [Row]: a Vote, Count, Replies, Log, Version or Request.
type RowValue interface{ rowValue() }

// Vote is a value that was accepted in a ballot.
type Vote struct {
	Ballot, Value string
	Chosen        Fact // once this fact is recorded, the vote is marked as chosen
}

// Count is progress towards a quorum. If size alone does not decide what a quorum is, Need is 0
// until the replies form one.
type Count struct{ Have, Need int }

// Field returns a field that shows the count, with a text such as "1 of 2".
func (c Count) Field(id string, durable bool) Field {
	return Field{ID: id, Text: strconv.Itoa(c.Have) + " of " + strconv.Itoa(c.Need), Durable: durable, Count: c}
}

// Replies is a Count that names the nodes, such as the voters in an election.
type Replies struct {
	Nodes []NodeID
	Need  int
}

// Log is a sequence of entries from index First to Last. Entries before First have been compacted.
// The logs of the nodes on one host are merged, and the first node's entries take precedence unless they
// have a note.
type Log struct {
	First, Last int
	// At returns the entry at an index, or the zero value for a gap. It is called only for the last
	// few indexes, and for those that are drawn.
	At func(index int) Entry

	Match  []Counter // a leader's match index for each follower
	Chosen string    // a kind of fact whose key is an index; the entries with its value are marked as committed
}

// Entry is an entry of a [Log].
type Entry struct {
	Text      string
	Tint      Tint   // its term or ballot
	Committed bool   // as far as this node knows
	Note      string // a short remark below it, such as what the promises reported for its slot
	// Value is the entry as the facts of kind Log.Chosen record it. Without it, the entry is compared
	// with those that other nodes know to be committed.
	Value string
}

// Version is a stored value with its version vector. Siblings are consecutive rows. Either field may
// be empty.
type Version struct {
	Value  string
	Vector []Counter
	Ahead  []NodeID // the components in which it is ahead of a sibling; they are marked, or else its dot
	Dot    Counter  // the write that made it, if that follows a gap; Vector is then its context, as in [1 0]+A:4
}

// Counter is one component of a version vector.
type Counter struct {
	Node  NodeID
	Count int
}

// Request stands for the node's pending client operation, or else its last one with the response.
// The view reads them from the [History].
type Request struct {
	Writes []string // the operations whose response is shown as "ok", whatever its value
	Lists  []string // the operations whose response is a list of values, separated by spaces
	// Format, if set, returns the response in place of those rules, for a reply that carries more than
	// the history records.
	Format func(op *Op) string
}

// Response returns the response to a successful operation as it is shown: "ok", "fig" or "fig, pear".
func (r Request) Response(op *Op) string {
	switch {
	case r.Format != nil:
		return r.Format(op)
	case op.Value == "" || slices.Contains(r.Writes, op.Name):
		return "ok"
	case slices.Contains(r.Lists, op.Name):
		return strings.ReplaceAll(op.Value, " ", ", ")
	}
	return op.Value
}

// Request returns the card's Request, or the zero value if no row has one.
func (c Card) Request() Request {
	for _, row := range c.Rows {
		if request, ok := row.Value.(Request); ok {
			return request
		}
	}
	return Request{}
}

func (Vote) rowValue()    {}
func (Count) rowValue()   {}
func (Replies) rowValue() {}
func (Log) rowValue()     {}
func (Version) rowValue() {}
func (Request) rowValue() {}

// ChipBody is implemented by a [Body] that describes its own chip. Any other body is labelled with
// its kind, key and text.
type ChipBody interface {
	Chip() Chip
}

// Chip is a message as the network view shows it. Its label is the first of these that fits: the
// name with one of the details, the name alone, or the short name.
type Chip struct {
	Name    string   // such as "AppendEntries"; by default, and in a label set that renames it, Kind.Name
	Details []string // longest first, such as "2.P1 pear" and "2.P1"
	Short   string   // optional
	Tint    Tint     // by default, the colour of the sender or the receiver
	Quiet   bool     // it is routine, like a heartbeat, and is a small symbol while time runs
	Reply   bool     // it travels back on its receiver's trunk, as the kinds with Kind.Reply do
	Slot    int      // the log slot that it is about; messages of one kind for several slots may share a label

	// Payload is what the message carries, longest first, such as "1.P2 fig" and "fig". It follows
	// the details, and is kept when they and the name have to shrink.
	Payload     []string
	PayloadTint Tint      // by default, Tint
	VoteBallot  string    // if the payload reports a vote, its ballot: the first or the last word, which a short label leaves out
	Versions    []Version // a payload with version vectors; a last one without a value is the vector of all before it
	Denied      bool      // it is a denial or a rejection, and is drawn hollow
}

// Status is one item of a protocol's summary in the status line; see Setup.Status.
type Status struct {
	Text  string
	Short string // replaces Text if room is short; optional
	// Good and Warn mark an observer's judgement, such as "pear chosen" or "replicas differ". It is
	// hidden while a question about it is open.
	Good, Warn bool
	// Blocks and Risk mark a standing condition, which comes before all other items: the cluster
	// cannot make progress, or it may give a wrong answer.
	Blocks, Risk bool
	// Nodes, if set, are listed after the text and marked on their cards, such as the replicas of a
	// key.
	Nodes []NodeID
	// Property is the ID of a property whose check mark would contradict this item, and is left out.
	Property string
}

// Status returns the protocol's summary of the state, or nil if it declares none.
func (w *World) Status() []Status {
	if w.sys.setup.Status == nil {
		return nil
	}
	return w.sys.setup.Status(w)
}

// HashRing is the placement of one key by consistent hashing; see Setup.HashRing. Positions are
// fractions of the ring, clockwise from the top.
type HashRing struct {
	Tokens []Token // in clockwise order
	Key    string
	At     float64 // the position of the key

	Replicas  []NodeID // the key's preference list
	Fallbacks []NodeID // the nodes that are used in place of unreachable replicas
	Note      string   // a short remark, such as the share that a new node has taken
}

// Token is a position on a [HashRing]. Its node owns the arc that ends there.
type Token struct {
	At   float64
	Node NodeID
	New  bool // its node has joined, and has taken the arc from another
}

// HashRing returns the placement of the key in use, or nil if the protocol declares none.
func (w *World) HashRing() *HashRing {
	if w.sys.setup.HashRing == nil {
		return nil
	}
	ring := w.sys.setup.HashRing(w)
	return &ring
}
