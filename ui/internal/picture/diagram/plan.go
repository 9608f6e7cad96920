package diagram

import "synod/engine"

// Ruler gives a renderer's measurements, in its own unit (cells or pixels).
type Ruler struct {
	Text              func(s string) int // width of a name or a value
	ProseWidth        func(s string) int // width of running text
	Line              int                // height of a line of text
	Lane              int                // height of a host's row, without its frame
	Frame             int                // height that a frame adds on each side
	RowPadding        int                // vertical padding between hosts, if space allows
	Edge              int                // width of a column's left edge, where a wall is drawn
	BracketWidth      int                // width of a bracket on either side of a value: [ ] ( )
	Gap               int                // space between two items on a line
	Margin            int
	MinInboxWidth     int                // minimum width of the inbox column; with less, text and messages go below their row
	EqualColumnsLimit int                // columns get equal widths if the axis is then no wider than this
	Value             func(s string) int // width of a value in its column; nil: use Text
	MarksNew          bool               // append * to phrases that are new
	CentresValues     bool               // centre values in their columns
}

func (r *Ruler) valueWidth(s string) int {
	if r.Value != nil {
		return r.Value(s)
	}
	return r.Text(s)
}

// ElementKind is the kind of a Placed element.
type ElementKind uint8

// The kinds of elements. Those up to WallEdge have no text.
const (
	Lane         ElementKind = iota // the background of a host's row
	Frame                           // the border around a Lane
	ClosedColumn                    // a shaded column, in which the host accepts nothing more
	Join                            // the line between neighbouring hosts that hold a decided value, and to its star
	WallEdge                        // a Wall
	Name
	ColumnHeading // a column heading
	OrderSign     // the sign between two headings: → or /
	AxisCaption   // the caption for the direction of the axis
	Value         // a value in its column
	Star          // a decided value, below its column
	StatusText    // the status text of a row
	InboxMessage  // a message in an inbox
	More          // a placeholder for omitted messages or values
	Phrase        // words of a history
	Chip          // words of a history on a coloured background
	// Stroke is a line of a history, from the middle of its first cell to that of its last. A cell is
	// Ruler.BracketWidth wide and Ruler.Line high. Text is an arrowhead at its right or lower end, or empty.
	Stroke
)

// Tone is the meaning of the colour of a Phrase, a Chip or a Stroke that has no Hue.
type Tone uint8

// The tones. The zero value is plain text. A Faint stroke is thin.
const (
	Faint Tone = iota + 1
	Strong
	Good
	Bad
	Lit
)

// Placed is an element of a Plan, with its position and size.
type Placed struct {
	Kind        ElementKind
	X, Y, W, H  int
	Text        string
	Row         int // index into Scene.Rows, or -1
	Col         int // index into Scene.Cols, or -1
	Node        engine.NodeID
	Key         string      // the column's key
	Held        *Held       // set for a Value
	InboxEntry  *InboxEntry // set for an InboxMessage
	Wall        *Wall       // set for a WallEdge
	New         bool
	IsFocus     bool // the element is the focus of the last step
	IsMentioned bool // the narration mentions the element's row or column
	Gone        bool // for a Star: no host holds the value any more
	Differs     bool // differs in the compared scene
	Hue         int  // see Held.Hue
	Tone        Tone
	Step        int // in a history, the step at which it happened, or 0
}

// Plan is a laid-out scene, ready to be drawn.
type Plan struct {
	Placed     []Placed
	W, H       int     // the extent of the plan
	Density    Density // the size that was used
	Hidden     int     // number of messages that are only counted, not listed
	Top        int     // height of the text rows above the grid
	FooterY    int     // y of the footer of decided values
	RowHeights []int
	Scene      *Scene
	slots      []slot
}

// Density is the density of a layout; 0 is the most spacious. Larger values give up padding, frames
// and inbox lines, and in the last one the text rows share lines.
type Density int

// sizeSpec describes a Density.
type sizeSpec struct {
	framed bool
	lines  int // maximum lines per inbox
	padded bool
	inline bool // text rows share lines
}

var sizes = []sizeSpec{
	{true, 3, true, false},
	{true, 3, false, false},
	{false, 3, true, false},
	{false, 2, true, false},
	{false, 2, false, false},
	{false, 1, false, false},
	{false, 1, false, true},
}

// Densest is the most compact Density.
const Densest Density = 6

// Frameless is the first Density in which hosts have no frames.
const Frameless Density = 2

// SharedLayout is the layout that all scenes of a run share, so that no row moves from one step to the
// next. The zero value suits a single picture.
type SharedLayout struct {
	Density    Density // the most spacious size allowed
	Top        int     // minimum height of the text rows above the grid
	RowHeights []int   // minimum height of each row
}
