// Package chart is the content of a history: what a protocol says about the past of a run, as a table
// or a graph without coordinates. A protocol's [Observer] writes it, and ui/internal/picture/history lays it out.
package chart

import "synod/engine"

// Observer remembers the past of a run, outside the nodes' states. It is immutable, and its size
// does not grow with the run.
type Observer interface {
	// After returns the observer after an explained step, which leads to the state next.
	After(step *engine.Step, next *engine.World) Observer
	// Chart returns the history that has led to the state now.
	Chart(now *engine.World, q Query) *Chart
}

// Query selects a chart and limits what it may reveal.
type Query struct {
	Name   string // one of declare.History.Names; "" selects the one that explains the latest events
	Key    string // the key of a store whose history is wanted; "" selects that of the latest events
	Viewer string // if set, the chart has only what this node knows
	Player string // the node whose decisions the user makes, or ""
	Covers bool   // leave out what only an observer knows
	// Requests has the IDs of requests for which a table has columns, even if they are old. About is the one
	// that the notes should explain, or "".
	Requests []string
	About    string
	// Brief is set for a table that accompanies the network. It leaves out what the cards and the wires show, and the
	// remarks and old columns that explain nothing about the present.
	Brief bool
	// IsSecondary is set for a table in a pane that shares the window with the network. If it cannot have all details, it
	// may be as brief.
	IsSecondary bool

	// Delayed has the lines of the messages that the user keeps back.
	Delayed []string
	// Violations has the promised properties that the run has violated, the most important first. Only
	// these are drawn as violations.
	Violations []Violation
}

// Violation is the first violation of a property, as the property has reported it.
type Violation struct {
	ID       string
	Title    string // such as "A stale read"
	Why      string // with display names
	Step     int
	Evidence any // see engine.Verdict
}

// Verdict describes the violation in two lengths: with its reason, and without it for a narrow screen.
func (v Violation) Verdict() Forms {
	long := SayViolated(Bad, v.Title+": "+v.Why+".")
	short := SayViolated(Bad, v.Title+".")
	return Forms{long, short}
}

// Observes reports whether the chart may have an observer's conclusions, such as "chosen".
func (q Query) Observes() bool { return q.Viewer == "" && !q.Covers }

// Chart is a history. It has either a table or a graph.
type Chart struct {
	Name    string
	Table   *Table
	Graph   *Graph
	Empty   string  // shown while there is no column or version
	Verdict Forms   // Bad for a violation, Lit for harm that no property forbids; may be empty
	Notes   []Forms // the argument, most important first
	// Evidence marks the nodes of a violation in the network view.
	Evidence []Mark

	// Key is the key of a store that the chart is about, or "". HasOtherKeys is set if the run has several.
	Key          string
	HasOtherKeys bool
}

// Mark is a node's part in a violation.
type Mark struct {
	Node string
	Text string // a few words, such as "chose pear"
}

// IsViolation reports whether the verdict is a violation.
func (c *Chart) IsViolation() bool { return len(c.Verdict) > 0 && c.Verdict[0][0].Tone() == Bad }

// Details is the number of levels of detail of a column. Level 0 has the most.
const Details = 4

// Table has a row for each node and a column for each ballot or operation.
type Table struct {
	Rows    []Row
	Columns []Column
	Arrows  []Arrow
	Argued  []int // the columns without which the chart's last note would mislead
	// IsReassuring is set if that note says why a read has found a write, and not why it could have missed it.
	IsReassuring bool
	// IsAligned is set if the cells are plain text rather than chips, and so can line up with the headings.
	IsAligned bool
}

// Row is a node.
type Row struct {
	Node, Name string
	Down       bool
}

// Column is a ballot or an operation.
type Column struct {
	Key     string // its ballot or request; several columns may have the same
	Forms   [Details]ColumnForm
	Rank    Rank
	Omitted int // the number of columns before it that the table does not have

	// Earlier returns the nth omitted column before it, from 1, for a window with room to spare. It may be nil, and
	// so may its result.
	Earlier func(n int) *Column

	// Fullest replaces Forms[0] if that hides no column. It is zero if the column has nothing to add.
	Fullest ColumnForm

	// Steady has forms that keep their width while the cells fill, widest first. They replace Forms for as long as
	// all columns fit. Every column of a table has the same number of them, which may be zero.
	Steady []ColumnForm
}

// EditForms calls edit for every form that the column may be drawn in, including those of its earlier columns.
func (c *Column) EditForms(edit func(*ColumnForm)) {
	for i := range c.Forms {
		edit(&c.Forms[i])
	}
	for i := range c.Steady {
		edit(&c.Steady[i])
	}
	edit(&c.Fullest)

	if earlier := c.Earlier; earlier != nil {
		c.Earlier = func(n int) *Column {
			column := earlier(n)
			if column != nil {
				column.EditForms(edit)
			}
			return column
		}
	}
}

// Rank is the order in which columns lose detail and are folded.
type Rank uint8

// The ranks.
const (
	Old      Rank = iota
	Evidence      // a note or the current step refers to it
	Current       // the last step is about it
	Cited         // the narration, or the argument about a violation, names it
)

// ColumnForm is a column at one level of detail.
type ColumnForm struct {
	Head   []Text   // lines
	Lanes  []Lane   // from left to right, in the order of the phases
	Legend []string // sentences that explain its cells; the picture has each once
}

// Lane is a cell for each row, of which some may form a quorum.
type Lane struct {
	Cells []Cell
	Rail  Span // the colour of the line that joins the quorum
	Foot  Text

	// For a steady form:
	Title        string   // below the column's head
	Reserved     []string // texts that its cells may get, for which it keeps the room
	ReservedFoot string   // likewise for its foot
}

// Cell is what a node did in a column.
type Cell struct {
	Text   Text
	Step   int  // the step at which it happened; 0 if that is the start, or nothing happened
	Member bool // it belongs to the lane's quorum
}

// Arrow leads along a row, from a value in the last lane of one column to the first lane of a later
// column, which found that value.
type Arrow struct {
	Row, From, To int
	Tone          Tone
}

// Graph shows which version of a key replaced which.
type Graph struct {
	Title      Forms
	Versions   []Version // each follows its parents
	Omitted    int       // the number of earlier versions
	Comparison *VersionComparison
}

// Version is a node of a Graph.
type Version struct {
	Value   Span
	Vector  Forms
	Writer  Text
	Fate    Text  // such as "replaced", or who holds it
	Parents []int // indexes of the versions that it replaces directly
	Step    int
	IsLive  bool // no other version replaces it
	IsLit   bool // it is on the path of the current value
}

// VersionComparison is two versions, compared counter by counter.
type VersionComparison struct {
	Title   Text
	Rows    [][]Text // the first is the heading
	Remarks []Text
	Summary Forms // one sentence, which replaces the rest where room is short
}
