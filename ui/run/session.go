package run

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// Session is an interactive run: a script that the user follows or leaves, and the tree of all
// steps taken. Front ends query it for the state at the cursor.
type Session struct {
	Script *script.Script
	Player *script.Player
	Time   *timeline.Timeline // the tree of steps, with the cursor
	Sim    *sim.Sim           // the scheduler: its settings, and the positions of messages and timers; see Timed
	Turn   int                // incremented whenever the view may have changed
	Free   bool               // the sandbox is on: every legal choice is offered
	Replay bool               // following the script does not create a recording file

	Inputs   *whatif.Account // who has caused each step, and what is still to come
	Moments  *moments.Index  // the key moments of all branches
	Record   *Recording
	Progress Progress
	Answers  map[*script.Entry]int    // the answer to each question, from 1; absent: it is open
	Trials   map[*script.Entry]string // the result of each search that the lesson asked for
	Tried    map[*script.Entry]int    // the last wrong answer to each open question
	Passed   map[*script.Entry]bool   // open questions that no longer hide their step's outcome
	Quizzing bool                     // quiz mode: each step is predicted first
	Patient  bool                     // defer questions until the step's outcome has been seen
	Hushed   bool                     // an audience is predicting, so violations are not announced
	Score    Score                    // of the predictions
	Found    string                   // the text that Matches looks for
	Asked    *Search                  // the last model checker query, or nil
	Rest     func()                   // called by searches every few states, to yield; may be nil

	kept keptState

	notes            map[*timeline.Point][]*script.Entry // the narration and questions at each point
	revealedAfter    map[string]*script.Entry            // revealed panes, with the question that was open before each
	revisited        map[*timeline.Point]bool            // points that the script has returned to and not yet narrated again
	loops            map[*timeline.Point]*timeline.Point // maps the end of a cycle to its start
	lastVisited      map[*timeline.Branch]*timeline.Point
	questions        []*script.Entry              // the questions that the script has reached
	titles           map[*timeline.Point][]string // chapter titles, by the point at which they are shown
	pendingTitles    []string                     // chapter titles not yet attached to a point
	events           []script.Event               // the entries played so far
	choices          []engine.Choice              // scratch buffer for Rows
	deferral         deferral
	skipped          *script.Entry // the last question skipped with Pass
	followsPresenter bool          // a presenter decides when questions are asked
	openedQuestion   *script.Entry // the last deferred question that was opened
	guest            guestQuestion
	predicted        prediction // the latest prediction
	exercise         exercise
	challenge        *challenge // nil if there is none
	slowdown         slowdown
	stager           stager
	baselines        []*timeline.Point // see playBaselines
	trim             trimRange
	trimPoint        *timeline.Point // see TrimPoint
	hasClearedTrim   bool            // the recording has dropped the script's trim
	editedHead       *script.Head    // nil until EditHeader is called
	edits            int             // see Edits
	hasTextEdit      bool            // the recording has an edit of a note or a chapter
	debug            debugger
	origin           *script.Script             // the script before its rules were changed, or nil
	outlines         map[*timeline.Point]string // a cache of outlineOf, for Flip
	toggled          toggledRuns                // for the wrong answers of predictions
}

// Open returns a session for script s, at its initial state. Call Begin to start it. Open fails if
// the script's header does not describe a valid system.
func Open(s *script.Script, protocols engine.Registry) (*Session, error) {
	w, err := s.World(protocols)
	if err != nil {
		return nil, err
	}
	return newSession(s, w), nil
}

// newSession returns a session for script s, whose initial state is w.
func newSession(s *script.Script, w *engine.World) *Session {
	player := script.NewPlayer(s, w)
	notes := map[*timeline.Point][]*script.Entry{}
	return &Session{
		Script: player.Script(), Player: player, Time: player.Timeline(), Sim: sim.New(player.Timeline()),
		Inputs:        whatif.NewAccount(player.At()),
		Moments:       moments.NewIndex(notes),
		notes:         notes,
		revealedAfter: map[string]*script.Entry{},
		revisited:     map[*timeline.Point]bool{},
		lastVisited:   map[*timeline.Branch]*timeline.Point{},
		loops:         map[*timeline.Point]*timeline.Point{},
		Answers:       map[*script.Entry]int{},
		Tried:         map[*script.Entry]int{},
		Passed:        map[*script.Entry]bool{},
		titles:        map[*timeline.Point][]string{},
		Trials:        map[*script.Entry]string{},
		Record:        &Recording{},
		exercise:      exercise{paths: map[*timeline.Point]*goalPath{}, cancel: func() {}, compiled: map[string]*script.Expr{}},
		trim:          initialTrim(&s.Head),
	}
}

// refresh updates everything that is derived from the cursor. It must be called after every change.
func (s *Session) refresh() {
	s.markViewChanged()
	if s.Inputs.Follows && s.AtScript() {
		s.Time.EndAtCursor() // what comes next is the script, and not an earlier continuation
	}
	s.Sim.NoteMove()
	s.adoptRecordedTiming()
	s.cancelRewoundRequests()
	s.trackTrim()
	s.updateExercise()
	s.updateChallenge()
	s.updateDelays()
	s.instructScheduler()
	if s.Asked != nil && s.Asked.at != s.Time.Cursor() {
		s.Forget()
	}
	s.updateWatches()
}

// markViewChanged tells front ends to redraw. They watch the counter s.Turn.
func (s *Session) markViewChanged() { s.Turn++ }

// Says returns the entries to show at the cursor: the script's narration up to any deferred
// question, and the current prediction.
func (s *Session) Says() []*script.Entry {
	if q := s.Guest(); q != nil { // a question from the run shown beside this one replaces everything
		return []*script.Entry{q}
	}
	at := s.Time.Cursor()

	// The script's text describes its original run. It does not apply to a step that the script takes after the user
	// has changed that run (a what-if).
	if s.isOwnWhatIf() && s.IsScripted(at) {
		return nil
	}

	notes := s.notes[at]
	if deferredQuestion := s.Later(); deferredQuestion != nil { // always one of notes
		notes = notes[:slices.Index(notes, deferredQuestion)]
	}
	if p := &s.predicted; p.at == at && p.entry != nil {
		return append(slices.Clip(notes), p.entry)
	}
	return notes
}

// Retry repeats any failed writes of the recording and the progress.
func (s *Session) Retry() {
	s.Record.retrySync()
	s.Progress.flush()
}

// Finish closes the recording at the cursor and returns what could not be saved.
func (s *Session) Finish() (unkept []*Unkept) {
	s.exercise.cancel()
	if last, b := s.Record.at, s.Time.CurrentBranch(); last != nil && last.Branch != b && s.Time.Cursor().On(last.Line()) {
		s.Record.Move(b.Tip()) // or the recording would reopen on the branch that it has left
	}
	if u := s.Record.Close(s.Time.Cursor()); u != nil {
		unkept = append(unkept, u)
	}
	s.Progress.flush()
	if s.Progress.Wrong != nil {
		unkept = append(unkept, &Unkept{What: "your course progress", Why: s.Progress.Wrong, Whole: true})
		s.Progress = Progress{}
	}
	return unkept
}
