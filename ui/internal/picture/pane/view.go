package pane

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/debugger"
)

// View is everything that a frame is drawn from. The caller updates it when something changes, not
// for every frame.
type View struct {
	Title          string
	World          *engine.World // the state at the cursor
	Point          *timeline.Point
	Timeline       *timeline.Timeline
	Source         *script.Script  // nil if there is no script
	End            int             // the last step of the line, even if it is still to come
	NextMove       *script.Entry   // the script's move from the cursor, or nil
	Detour         bool            // the cursor has left the script
	Script         []*script.Entry // the narration, questions and chapters at the cursor, in order
	GoalParts      []GoalPart      // the parts of the exercise's goal
	GoalLostReason string          // why and since when the goal is unreachable, if it is
	Goal           string          // the exercise's goal and progress, if any
	Step           *engine.Step    // the last step, explained; nil at the start
	Before         *engine.World   // the state before Step; nil at the start

	Rows     []session.NextStep // the possible next steps
	Selected int                // index into Rows
	// IsSelection is set if stepping forward would not take the selected row.
	IsSelection bool
	Preview     *engine.Step    // the selected choice, explained; may be nil
	Node        engine.NodeID   // the selected node
	Order       []engine.NodeID // the user's order of nodes; nil: the default order

	Focus           Focus
	Keys            Keys            // overrides DefaultKeys
	RecordingPath   string          // the path of the recording, if any
	Speed           float64         // steps per second
	Scroll          int             // scroll offset of the focused pane, in lines or steps
	SearchText      string          // the text to highlight in the log
	SequenceOptions SequenceOptions // options of the sequence diagram
	Travel          *Travel         // the running animation, or nil

	Covered           Cover            // the parts hidden by the presenter
	HidesOutcome      bool             // hide the step's outcome, which might answer the open question
	LeadsToQuestion   bool             // the script is about to ask, so no blockage is told
	AsksLater         bool             // a question is deferred, so reasons and previews are hidden
	IsQuestionSkipped bool             // the open question was skipped, to show the step's outcome
	Titles            []string         // the chapters that begin with this step
	Quiz              bool             // quiz mode: each step is predicted first
	Watches           []debugger.Watch // the watched expressions

	Branch *timeline.Branch // the selection in the Branches pane, or nil

	Query *QueryStatus // the model checker query at the cursor, or nil

	Answers      map[*script.Entry]int    // the answer to each question, from 1; absent: it is open
	Trials       map[*script.Entry]string // the result of each search that the lesson asked for
	TrialPrompt  string                   // the instruction for the search that the lesson waits for
	WrongAnswers map[*script.Entry]int    // the last wrong answer to each open question
	Votes        map[*script.Entry][]int  // the audience's votes per answer; absent: not shown
	PollStatus   string                   // the status of the audience's vote, if any

	Line          []*timeline.Point // the run to measure column widths from; nil: the script's
	Highlight     *narrate.Gist     // what to highlight; nil: the gist of the last step
	HidesMessages bool              // hide messages in the picture
	SkippedRulers int               // the number of largest rulers to skip

	LocalView       *LocalView     // the local view, or nil
	Diff            *Diff          // differences from the compared view, or nil
	IsProjected     bool           // projector mode: large shapes and few words
	Subject         script.Subject // what the narration is about; the picture highlights it
	FitsLargeText   bool           // there is space for large letters
	Concise         bool           // DrawProjectorCaption gives up the headline or large letters to stay within a few rows
	ShowsAllActions bool           // DrawProjectorCaption lists every action, and the whole reason if the picture leaves room for it
	OmitsReasons    bool           // describe steps without their reasons
	IsFrameless     bool           // draw hosts without frames

	ForViewer bool // the run plays for an audience: the script's text is bold, and shown alone
	OmitsKeys bool // the text is for another screen, so a covered part names no key
	OmitsCure bool // the faults are another user's, so the text does not say what to repair

	// Moment, if set, is the key moment whose headline and reason describe the last step. While Running,
	// it may be an earlier step, and nothing else is described.
	Moment  *moments.Moment
	Running bool
	Terse   bool // the description is a picture's caption: it has no step number, and repeats no outcome
	Page    int  // the page of the text that is shown, from 0; see CaptionPages and ProjectorCaptionPages
	Paged   bool // DrawProjectorCaption divides its text into pages

	// Label, if set, names messages as the picture does, and reports whether one is routine.
	Label func(m *engine.Message) (label string, routine bool)

	// Outline, if set, returns what DrawTimeline draws, which may include steps that are still to come.
	Outline func() moments.Outline

	Cache       *Cache       // may be nil
	ScrollState *ScrollState // may be nil
}

// QueryStatus is the display text of a model checker query: the question, and its answer or progress.
type QueryStatus struct {
	Question string
	Answer   string
	HasRun   bool // a run was found and can be stepped through
}

// Focus identifies the pane that receives keys.
type Focus uint8

// The panes that can have the focus.
const (
	OnNext Focus = iota
	OnCluster
	OnTimeline
	OnLog
)

// Click targets.
type (
	// NodeTarget is a node in the picture.
	NodeTarget engine.NodeID
	// RowTarget is an index into View.Rows.
	RowTarget int
	// AnswerTarget is the number, from 1, of an answer to the open question.
	AnswerTarget int
	// PointTarget is a point on the timeline or in the sequence diagram.
	PointTarget struct{ *timeline.Point }
)

// ScrollState holds scroll positions between frames, so that panes do not move more than necessary. The
// zero value is ready to use. Keep one per run.
type ScrollState struct {
	row int // the first visible row of the Next pane
}

// Nodes returns all nodes in the user's order.
func (v *View) Nodes() []engine.NodeID {
	var out []engine.NodeID
	nodes := v.World.System().Nodes()
	for _, id := range v.Order {
		if slices.ContainsFunc(nodes, func(n engine.NodeSpec) bool { return n.ID == id }) {
			out = append(out, id)
		}
	}
	for _, n := range nodes {
		if !slices.Contains(out, n.ID) {
			out = append(out, n.ID)
		}
	}
	return out
}

// MoveHost moves the host of node id to the position of the host of node at. It reports whether it
// did, which requires both to be in the same section of the picture.
func (v *View) MoveHost(id, at engine.NodeID) bool {
	sys := v.World.System()
	if sys.Role(id) == nil || sys.Role(at) == nil || sys.HostOf(id) == sys.HostOf(at) ||
		pictureSection(sys, id) != pictureSection(sys, at) {
		return false
	}
	var hosts []engine.HostID
	for _, n := range v.Nodes() {
		if h := sys.HostOf(n); !slices.Contains(hosts, h) {
			hosts = append(hosts, h)
		}
	}
	i, j := slices.Index(hosts, sys.HostOf(id)), slices.Index(hosts, sys.HostOf(at))
	hosts = slices.Insert(slices.Delete(hosts, i, i+1), j, sys.HostOf(id))
	v.Order = nil
	for _, h := range hosts {
		v.Order = append(v.Order, sys.NodesOn(h)...)
	}
	return true
}

// pictureSection returns the section of the picture that a node's host is in: 0 for the text rows,
// 1 for the grid, 2 for the rows below the footer.
func pictureSection(sys *engine.System, id engine.NodeID) (at int) {
	for _, n := range sys.NodesOn(sys.HostOf(id)) {
		switch strip := sys.Role(n).Strip; {
		case strip != nil && strip.Apart:
			at = 2
		case strip != nil:
			at = max(at, 1)
		}
	}
	return at
}

// HasRing reports whether the protocol lays its nodes out on a ring.
func (v *View) HasRing() bool { return v.World.System().Protocol().Ring }
