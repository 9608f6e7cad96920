package model

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/version"
)

// Fields and messages have texts that scripts match and that fingerprints include. Unlike the wording of the screen,
// they cannot change.

// Fields omits the accepted requests, which only model the clients' connections.
func (r Replica) Fields() []engine.Field {
	var fields []engine.Field
	for _, e := range r.Store.List() {
		fields = append(fields, engine.Field{ID: e.FieldID(), Text: e.Object.String(), Durable: r.IsOnDisk(e)})
	}
	if len(fields) == 0 {
		fields = append(fields, engine.Field{ID: "store", Text: "-", Durable: true})
	}
	if r.CounterLosses > 0 {
		fields = append(fields, engine.Field{ID: "writes-as", Text: string(r.Writer()), Durable: true})
	}
	if r.Stamps() {
		fields = append(fields, engine.Field{ID: "issued", Text: strconv.Itoa(r.Issued), Durable: true})
	}
	if r.TracksFailures() {
		fields = append(fields, engine.Field{ID: "down", Text: cmp.Or(SpaceList(r.Suspects), "-")})
	}
	if r.View.Epoch > 0 || !r.View.Has(r.ID) {
		fields = append(fields, engine.Field{ID: "ring", Text: SpaceList(r.View.Members), Durable: true})
	}
	if r.Change.IsPending() {
		fields = append(fields, engine.Field{ID: "moving", Text: "waits for " + strings.Join(r.Change.Transfers, ", "), Durable: true})
	}
	for i := range r.Ops {
		fields = append(fields, engine.Field{ID: r.Ops[i].ID, Text: r.DescribeOp(&r.Ops[i])})
	}
	return fields
}

func (c Client) Fields() []engine.Field {
	waits, told, contexts := "-", "-", "-"
	if c.Pending.ID != "" {
		waits = c.Pending.Name + " " + c.Pending.Key + " via " + string(c.Pending.Via)
	}
	if c.LastResult != "" {
		told = c.LastResult
	}
	var known []string
	for _, k := range c.ListContexts() {
		known = append(known, k.Key+" "+k.Clock.String())
	}
	if len(known) > 0 {
		contexts = strings.Join(known, ", ")
	}
	fields := []engine.Field{{ID: "waits", Text: waits}, {ID: "told", Text: told}}
	if c.Scheme != version.LastWriter {
		fields = append(fields, engine.Field{ID: "context", Text: contexts})
	}
	if c.Scheme == version.Clients {
		fields = append(fields, engine.Field{ID: "counts", Text: c.Counts.String()})
	}
	return fields
}

// FieldID returns the entry's name on screen and in expressions.
func (e Entry) FieldID() string { return JoinWords(e.Key, e.Seat) }

// DescribeOp formats an operation for its field and for an error reply, such as "put lunch, 1 of W 2: dev1".
func (s *Settings) DescribeOp(op *Operation) string {
	x, write := s.FirstUnmet(op), "put"
	if op.Object.Tombstone() {
		write = "delete"
	}
	what := fmt.Sprintf("get %s, %d of %s %d", op.Key, s.CountReceived(op, x), x.Name, x.Count)
	switch {
	case op.Write && op.Phase == Answered:
		what = fmt.Sprintf("%s %s, done, %d of N %d", write, op.Key, len(op.Responses), op.Asked)
	case op.Write:
		what = fmt.Sprintf("%s %s, %d of %s %d", write, op.Key, s.CountReceived(op, x), x.Name, x.Count)
	case op.Phase == Repairing:
		what = fmt.Sprintf("get %s, repaired at %d of %s %d", op.Key, s.CountReceived(op, x), x.Name, x.Count)
	case op.Phase == Answered:
		what = fmt.Sprintf("get %s, answered, %d of %s %d", op.Key, len(op.Responses), op.AskedLabel(), op.Asked)
	}
	if len(op.Responses) > 0 {
		what += ": " + op.Responses.FieldList()
	}
	return what
}

// AskedLabel returns the name for the number of replicas asked: "N" if all were.
func (op *Operation) AskedLabel() string {
	if op.Asked < len(op.Seats) {
		return "asked"
	}
	return "N"
}

// FieldList formats the responders for a field, with commas only if some seat has a name.
func (rs Responses) FieldList() string {
	list := make([]string, len(rs))
	separator := " "
	for i, x := range rs {
		list[i] = JoinWords(string(x.From), x.Seat)
		if x.Seat != "" {
			separator = ", "
		}
	}
	return strings.Join(list, separator)
}

// SpaceList formats node names for fields and messages.
func SpaceList(ids []engine.NodeID) string { return prose.Join(ids, " ") }

// JoinWords joins the non-empty parts with spaces.
func JoinWords(parts ...string) string {
	kept := parts[:0]
	for _, p := range parts {
		if p != "" {
			kept = append(kept, p)
		}
	}
	return strings.Join(kept, " ")
}

// HexDigit formats a number below 16.
func HexDigit(n int) string { return string("0123456789abcdef"[n]) }
