// Package subject is the vocabulary in which a protocol declares what its picture is about: the lock or
// the queue behind a log, the links that are in use, the key of a store, and the words of a real system.
// All of it is for display. Texts name nodes by their IDs.
//
// A set of nodes, such as an in-sync set, is declared in engine.Status.Nodes.
package subject

import (
	"synod/engine"

	"cmp"
	"strconv"
	"strings"
)

// Subject is what the picture of one state shows besides cards and messages. All fields are optional. A
// pointer is nil either in all states of a run or in none, so that the picture can reserve its room.
type Subject struct {
	Service  *Service
	Links    *Links
	Position *Position
	Store    *Store
}

// MaxLines is the number of lines that a service may have, and MaxItems the number of items that a line
// needs to list.
const MaxLines, MaxItems = 2, 8

// Service is the state that clients care about, such as a lock and its waiters.
type Service struct {
	Title string
	Node  string // whose copy it is; "" if every server is down
	Lines []Line
	// Remark says where the lines come from, in place of Node, if the service is no state machine.
	Remark string
	// Stakes says what becomes of each client's locks or messages if it crashes. It is nil if clients can hold none.
	Stakes map[string]string
	// MistakenHolders are the clients that have lost a lock, and do not know.
	MistakenHolders []engine.NodeID
}

// Line is a labelled list, such as the ready messages of a queue.
type Line struct {
	Label string
	Items []Item
	More  int      // the number of items that are not listed
	Notes []string // the first that has room follows the items
}

// Item is a thing with an optional remark, or only a remark.
type Item struct{ Text, Remark string }

// Add lists an item, or only counts it if the line is full.
func (l *Line) Add(text, remark string) {
	if len(l.Items) == MaxItems {
		l.More++
		return
	}
	l.Items = append(l.Items, Item{text, remark})
}

// Links are the links that a system uses at rest. Any other appears only while a message is on it.
type Links struct {
	Pairs   [][2]string // sender and receiver
	IsChain bool        // each receiver is the next sender
}

// Position is a boundary between two entries of a node's log, such as a high watermark.
type Position struct {
	Node  string   // "" if no node has one now
	After int      // the index of the last entry before it, as in engine.Log
	Texts []string // longest first
}

// Store is the keys of a replicated store.
type Store struct {
	// Keys starts with the key in use, is empty before there is one, and includes those of pending requests. A card has rows for each of
	// them that its node holds; see KeyField.
	Keys []string
	More int // the number of other keys that some node holds

	HasSparseVectors bool // a version vector names its counters and omits the zeros, as in [D:1 E:1]
}

// OptionalRank is the engine.Row.Rank of a row that repeats what the picture shows elsewhere. It appears
// only if there is room to spare, and is not counted as left out.
const OptionalRank = 100

// LocalRank is the engine.Row.Rank of a row that only the local view needs, because it hides what the row repeats.
const LocalRank = OptionalRank - 1

// These prefixes have a space, so that no key is mistaken for another field.
const keyPrefix, hintPrefix = "key ", "hint of "

// KeyField returns the engine.Row.Field that marks a card's rows as being about one key of a store. The picture
// keeps such rows together.
func KeyField(key string) string { return keyPrefix + key }

// HintField is KeyField for the rows of a copy that a node keeps for another node.
func HintField(key string) string { return hintPrefix + key }

// KeyOf is the inverse of KeyField and HintField. key is "" for any other field.
func KeyOf(field string) (key string, isHint bool) {
	if key, isKey := strings.CutPrefix(field, keyPrefix); isKey {
		return key, false
	}
	if key, isHint := strings.CutPrefix(field, hintPrefix); isHint {
		return key, true
	}
	return "", false
}

// moreKeysPrefix has a space, like keyPrefix.
const moreKeysPrefix = "more keys "

// MoreKeysField returns the engine.Row.Field of a row that stands for n keys which the card does not list. A card
// without room for the row still counts them.
func MoreKeysField(n int) string { return moreKeysPrefix + strconv.Itoa(n) }

// MoreKeysOf is the inverse of MoreKeysField. It returns 0 for any other field.
func MoreKeysOf(field string) (n int) {
	if digits, found := strings.CutPrefix(field, moreKeysPrefix); found {
		n, _ = strconv.Atoi(digits)
	}
	return n
}

// Rewording is, or is embedded in, the engine.Why.Evidence of a rule that only gives other words to these rules. Their
// IDs are a released interface, so output for programs lists them in its place.
type Rewording []string

// RewordedRules returns the IDs of the rules, once for each time that they apply.
func (r Rewording) RewordedRules() []string { return r }

// WrongEntries is the engine.Verdict.Evidence of a violation that concerns a range of indexes in the logs.
type WrongEntries struct {
	First, Last int
	Text        string // if set, only the entries with this text are wrong
	Term        int    // if set, only those of this term or epoch, and not a copy that a client has resent since
	Fault       string // Lost, Disputed, or other words for a remark, such as "a duplicate"
}

// Lost and Disputed are the faults of entries that were committed. The picture adds the protocol's word for that.
const Lost, Disputed = "lost", "disputed"

// LongLog is implemented by a node that may keep its whole log, so that describing a step does not take longer as the
// run grows.
type LongLog interface {
	// FieldsAgainst is like Fields, but may omit the start of the log as far as other, another state of the same node,
	// has it too. It keeps the last LogContext of those entries, and both states omit the same.
	FieldsAgainst(other engine.Node) []engine.Field
	// LastCells returns the last n of the cells that the role's engine.Strip has for the node.
	LastCells(n int) []engine.Cell
}

// LogContext is a number of entries whose text is too long to be printed whole.
const LogContext = 48

// Vocabulary is a system's own words for what the picture itself writes. All fields are optional.
type Vocabulary struct {
	System string // the name of the real system, which leads the title

	Leader, Term, Index, Committed, Fallback string // replace these words
	IndexHasTerm                             bool   // the number of an entry includes its term, as a zxid does
	HasNoCommitIndex                         bool   // servers keep no record of which entries are committed

	// Messages replaces a name that is too long or too cryptic for a label. A key is a kind of message, or
	// "kind/name" for those of its messages whose engine.Chip has that name, such as "append/heartbeat".
	Messages map[string]string

	AbsentRules []string // the rules that the system never had, which do not count as switched off
}

// MessageName returns what the modelled system calls a message, or "" if it has no name of its own. An entry for
// the kind and the label, such as "append/heartbeat", takes precedence over an entry for "append".
func (v Vocabulary) MessageName(kind, label string) string {
	return cmp.Or(v.Messages[kind+"/"+label], v.Messages[kind])
}
