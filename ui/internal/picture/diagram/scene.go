package diagram

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// View is the input from which Of builds a Scene. NumberedChoices, IsObsolete, HasOpenQuestion and HidesVersions
// are only for the network, which embeds it.
type View struct {
	World  *engine.World
	Before *engine.World // the state before the last step; nil: mark nothing as new
	Axis   *Axis         // the axis of the whole run; nil: measure World alone

	NumberedChoices  []engine.Choice              // the choices that have number keys, starting at 1
	IsObsolete       func(m *engine.Message) bool // reports whether a message is obsolete and only counted; nil: list all
	HasOpenQuestion  bool                         // a question is open, so counters are not spelled out
	HidesVersions    bool                         // versions are not introduced yet
	Next             engine.Choice                // the selected or next choice; its message is listed first
	Order            []engine.NodeID              // the user's order of nodes; nil: the default order
	HidesGlobalFacts bool                         // hide what only an observer knows
	HidesMessages    bool                         // hide messages, but preview the values that they carry
	MentionedColumns []string                     // keys of the columns that the narration mentions
	MentionedNodes   []engine.NodeID              // the nodes that the narration mentions
	Asked            engine.NodeID                // the node that the open question is about; it gets a "?"
	Focus            narrate.Gist                 // the focus of the last step; zero: highlight nothing
	Compared         *engine.World                // a state to mark differences from, or nil
	LocalView        *LocalView                   // a local view, or nil for the global view
}

// Scene is the content of the picture of a state, in rows and columns but without coordinates.
type Scene struct {
	Cols        []Column
	Rows        []Row
	AxisCaption string // the caption for the direction of the axis; may be empty
	Partition   string // describes the network partition; may be empty
	axis        *Axis
	sys         *engine.System

	earlier    int // the number of columns before Cols; see maxColumns
	named      []engine.NodeID
	focus      narrate.Gist
	focusValue string // the value in focus, as it appears in its column
}

// Column is a position on the axis: a ballot, slot, version or offset.
type Column struct {
	Key          string
	Head         string
	FollowsLeft  bool // its writer had seen the version to its left
	IsConcurrent bool // it is concurrent with the version to its left
	IsMentioned  bool // the narration mentions it
	Foot         []FooterEntry
}

// FooterEntry is an entry below a column: a decided value, or a written value that no host holds any
// more.
type FooterEntry struct {
	Text    string
	New     bool
	Gone    bool
	Differs bool // differs in the compared scene
}

// Row is a host in the grid, or a text row for a participant that holds no values.
type Row struct {
	Name        string
	Nodes       []engine.NodeID // the nodes on the host
	Up          bool
	InGrid      bool // the row is part of the grid
	IsNonVoting bool // the row is in the grid, but takes no part in decisions
	IsHidden    bool // its state is hidden by the local view
	Hue         int  // see Held.Hue

	Held   []Held
	Closed []bool // by column: the host accepts nothing more there
	Walls  []Wall
	Words  []Word
	Inbox  []InboxEntry

	earlier int // the number of its values before Scene.Cols
}

// Held is a value in a cell of the grid.
type Held struct {
	Col      int
	Text     string
	New      bool
	Volatile bool            // lost in a crash
	Gone     bool            // the host has forgotten it, and will not report it when it should
	Known    bool            // the host knows that it is decided
	Decided  bool            // the column has a star for this value
	InFlight bool            // carried by a message in flight
	Message  *engine.Message // the message that carries it, if InFlight
	Differs  bool            // differs in the compared scene
	Hue      int             // colour index from 1: the ballot's proposer, or else one per value; 0: none
	lost     bool            // removed by the last step
}

// Wall is a host's bound on the axis, such as its promise or commit index. It is drawn before
// column At, which may be len(Cols).
type Wall struct {
	At        int
	Was       int  // At before the last step, or -1
	Volatile  bool // lost in a crash
	IsRuleOff bool // the rule that enforces it is switched off
	New       bool

	Differs bool // differs in the compared scene
}

// Word is a phrase in the status text of a row.
type Word struct {
	Text string
	New  bool
	Cut  bool // it says which links are cut
}

// InboxEntry is an entry in a row's inbox: a message in flight to the host.
type InboxEntry struct {
	Text, Short string
	IsBlocked   bool // blocked by a crashed host or a cut link
	New         bool // sent by the last step
	Next        bool // selected, or taken next
	Duplicates  int  // number of further messages with the same text
	Message     *engine.Message
	Choice      engine.Choice // the choice that delivers it
	age         int
}

// Of builds the scene for a view.
func Of(v *View) *Scene {
	sb := &builder{View: v, sys: v.World.System(), p: v.World.Protocol()}
	sb.strip = primaryStrip(sb.sys)
	sb.axis = v.Axis
	if sb.axis == nil {
		sb.axis = &Axis{}
		sb.axis.Add(v.World)
	}
	if v.Before != nil {
		sb.before = sb.axis.contentsOf(v.Before, sb.strip)
	}
	sb.now = sb.axis.contentsOf(v.World, sb.strip)
	sb.s.earlier = sb.now.earlier
	sb.buildColumns()
	sb.buildFooter()
	sb.buildRows()
	if sb.LocalView == nil {
		sb.fillInboxes()
	}
	for i := range sb.s.Rows {
		sb.addRejectedOrLost(&sb.s.Rows[i])
		sb.addIncomingValues(&sb.s.Rows[i])
		sb.assignHues(&sb.s.Rows[i])
	}
	sb.markVanishedValues()
	if sb.HidesMessages {
		for i := range sb.s.Rows {
			sb.s.Rows[i].Inbox = nil
		}
		sb.s.Rows = slices.DeleteFunc(sb.s.Rows, func(x Row) bool { return !x.InGrid && x.Up && len(x.Words) == 0 })
	}
	if sb.Order != nil {
		slices.SortStableFunc(sb.s.Rows, func(a, b Row) int { return slices.Index(sb.Order, a.Nodes[0]) - slices.Index(sb.Order, b.Nodes[0]) })
	}
	slices.SortStableFunc(sb.s.Rows, func(a, b Row) int { return a.section() - b.section() })
	sb.s.axis, sb.s.sys = sb.axis, sb.sys
	sb.s.focus, sb.s.focusValue = v.Focus, sb.axis.trimAffixes(sb.p.Named(v.Focus.Held))
	sb.s.named = v.MentionedNodes
	if sb.Compared != nil {
		other := *v
		other.World, other.Compared, other.Before = sb.Compared, nil, nil
		sb.s.markDifferences(Of(&other))
	}
	return &sb.s
}

// builder holds the working state while a Scene is built.
type builder struct {
	*View
	s   Scene
	sys *engine.System
	p   *engine.Protocol

	groups [][]engine.HostID // the groups of a network partition, or nil

	strip *engine.Strip // the strip that defines the axis; nil: no role has one
	axis  *Axis

	now, before *contents // of World and Before
}

// section returns the part of the picture that a row belongs to: 0 for the text rows, 1 for the
// grid, 2 for the rows below the footer.
func (r *Row) section() int {
	switch {
	case r.IsNonVoting:
		return 2
	case r.InGrid:
		return 1
	}
	return 0
}

// primaryStrip returns the strip that defines the axis of a system, preferring a role that declares
// facts for the footer. It returns nil if there is none.
func primaryStrip(sys *engine.System) (s *engine.Strip) {
	for _, n := range sys.Nodes() {
		r := sys.Role(n.ID)
		if r.Strip != nil && !r.Strip.Apart && (s == nil || len(r.Strip.Known) > 0) {
			s = r.Strip
		}
	}
	return s
}

// buildColumns creates all columns of the run. Those not yet in use get no heading.
func (sb *builder) buildColumns() {
	if sb.strip == nil {
		return
	}
	now := sb.visibleKeys()
	for _, key := range sb.axis.mergeKeys(now, sb.strip) {
		c := Column{Key: key, IsMentioned: slices.Contains(sb.MentionedColumns, key)}
		if slices.Contains(now, key) {
			c.Head = sb.axis.heading(sb.now, sb.strip, key)
		}
		sb.s.Cols = append(sb.s.Cols, c)
	}
	sb.s.AxisCaption = sb.axis.directionLabel(sb.strip)
	sb.markVersionOrder()
}

// markVersionOrder records for each version whether it descends from the one to its left or is
// concurrent with it.
func (sb *builder) markVersionOrder() {
	if sb.strip.After == nil || sb.LocalView != nil {
		return
	}
	for _, k := range sb.now.known {
		if i := sb.columnIndex(k.Key); i > 0 {
			sb.s.Cols[i].FollowsLeft = slices.Contains(sb.strip.After(sb.World, k.fact), sb.s.Cols[i-1].Key)
			sb.s.Cols[i].IsConcurrent = !sb.s.Cols[i].FollowsLeft
		}
	}
}

func (sb *builder) columnIndex(key string) int {
	return slices.IndexFunc(sb.s.Cols, func(c Column) bool { return c.Key == key })
}

// buildFooter records the decided values below their columns. Strips of versions have none, since
// writing a version decides nothing.
func (sb *builder) buildFooter() {
	if sb.strip == nil || sb.strip.InTime || sb.HidesGlobalFacts || sb.LocalView != nil {
		return
	}
	for _, k := range sb.now.known {
		i := sb.columnIndex(k.Key)
		if i < 0 {
			continue
		}
		text := sb.axis.trimAffixes(sb.p.Named(k.Text))
		if !slices.ContainsFunc(sb.s.Cols[i].Foot, func(s FooterEntry) bool { return s.Text == text }) {
			fresh := sb.Before != nil && !sb.Before.Facts().Has(k.fact)
			sb.s.Cols[i].Foot = append(sb.s.Cols[i].Foot, FooterEntry{Text: text, New: fresh})
		}
	}
}

// markVanishedValues flags in the footer the written or decided values that no host holds any more.
// Log entries that were compacted after being executed do not count.
func (sb *builder) markVanishedValues() {
	if sb.strip == nil || sb.HidesGlobalFacts || sb.LocalView != nil {
		return
	}
	for c := range sb.s.Cols {
		held := slices.ContainsFunc(sb.s.Rows, func(x Row) bool {
			isHeldHere := func(h Held) bool { return h.Col == c && !h.lost }
			isWallBeyond := func(w Wall) bool { return sb.strip.Log && w.At > c }
			return slices.ContainsFunc(x.Held, isHeldHere) || slices.ContainsFunc(x.Walls, isWallBeyond)
		})
		if held {
			continue
		}
		for i := range sb.s.Cols[c].Foot {
			sb.s.Cols[c].Foot[i].Gone = true
		}
		for _, k := range sb.now.known {
			if sb.strip.InTime && k.Key == sb.s.Cols[c].Key && len(sb.s.Cols[c].Foot) == 0 {
				sb.s.Cols[c].Foot = []FooterEntry{{Text: sb.p.Named(narrate.Cell(sb.strip, k.Cell)), Gone: true}}
			}
		}
	}
}
