package script

import (
	"strings"

	"synod/engine"
)

// Script is a parsed .synod file.
type Script struct {
	File      string // its name in error messages
	Head      Head
	Entries   []Entry
	positions map[string]position // by header key, such as "params.voters"
	// BuiltIn means that the script is part of the program, whatever file has the same name.
	BuiltIn bool
	// GoOn makes a player continue, with a notice, where the simulator diverges from the file.
	GoOn bool
	// FromLink means that the script is the run in a link.
	FromLink bool
	// LacksEncoding means that this link does not state its encoding. If an entry fails after a step that applied a
	// corrected rule, a player continues with a notice.
	LacksEncoding bool
	// Notice is a remark on how the whole file is read, or ""; see Player.Notice.
	Notice string
	// overrides lists the overrides of the file's configuration, or is ""; see Under.
	overrides string
}

// Choices returns the number of Choose entries.
func (s *Script) Choices() int {
	n := 0
	for i := range s.Entries {
		if s.Entries[i].Kind == Choose {
			n++
		}
	}
	return n
}

// Head is the header of a file: the YAML before the line "---".
type Head struct {
	Version  int // of the language
	Title    string
	Group    string // the heading that it is listed under
	Summary  string // one line
	Protocol string
	Config   engine.Config
	Check    *engine.Menu // the model checker's fault model; nil if the file has none
	Never    []engine.Ban // choices that no search may take, under any menu
	Twin     string       // a scenario that shows the same in another protocol, offered alongside
	Compare  string       // a question for a side-by-side comparison, and the expression that answers it
	Begin    int          // the step at which the file opens
	End      int          // the last step of a trimmed run, where replays and exports stop; 0 if it has none
	Speed    float64      // how fast replays and exports play; 0 means 1
	NoPauses bool         // replays and exports do not stop at key moments
	// the steps that the default figure shows, after an optional picture such as network; "" leaves the choice to the export
	Figure   string
	Guided   bool   // offer only the script's next step, until it ends
	Encoding int    // version of the recorded fingerprints; 0 if there are none
	Made     string // the program and version that made the recording
	From     string // the scenario that the recording started from, with its digest
	// Continues is the file, in the same folder, that holds the earlier entries of a long recording.
	// A script cannot be played while it is set.
	Continues string
	Lesson    Lesson
	Comments  []headComment
}

// Lesson holds the header keys of a file that is part of a course. All are optional.
type Lesson struct {
	ID       string          // such as L3; shared by the files of one lesson
	Aim      string          // the learning objective
	Begins   string          // the mark at which the exercise starts
	Goal     string          // the expression that has to become true
	Task     string          // the goal in words
	Needs    []Need          // the subgoals
	Lost     []Loss          // why the goal may be out of reach; the first that holds applies
	Hints    []string        // where to look, which rule, the move
	Guides   []Guide         // instead of Hints: hints by state; the first that holds applies
	NoMoves  bool            // no hint gives away a move, as for homework
	Par      int             // the fewest steps to the goal
	Solution []engine.Choice // Par steps, starting at the mark
	Recap    string          // the takeaway
	Sources  []string
}

// headComment is a comment in the header. It is printed above a key.
type headComment struct {
	Key  string // "" for after the last key
	Text string
}

// LanguageVersion is the value of the header key "synod".
const LanguageVersion = 1

// EntryKind is the type of an Entry.
type EntryKind uint8

// The kinds of entries, with their syntax.
const (
	Choose  EntryKind = iota // a step, such as deliver P1>A1; see Choice
	Narrate                  // > text
	Expect                   // expect EXPRESSION
	Ask                      // ? question, with its answers
	Mark                     // mark NAME
	Back                     // back N or back NAME
	Chapter                  // == title
	Note                     // ! speaker's note, never shown to the audience
	Unlock                   // unlock FAULT [N]: adds the fault to the menu from here on
	Comment                  // # text
	Blank
	Evidence  // @ observed TIME or @ assumed: the evidence for the previous step of a reconstructed run
	Try       // try check, try off RULE or try on RULE: the user runs the model checker before the lesson continues
	Show      // show PICTURE: selects the picture from here on; see Panes
	All       // deliver all …: takes, one by one, the choices that match the pattern in Choice
	Until     // until EXPRESSION: takes default steps until the expression is true
	Answered  // answer N: the user's answer to the open question; it is asked again when the file is opened
	Highlight // highlight NAME …: what the next narration or question is about
	Hide      // hide NAME …: what the pictures of a lesson leave out from here on

	Delay  // delay P1>A2 accept: holds the message back from the next step on; Choice is its delivery
	Queue  // queue c1 get lunch: the client makes the call in Choice as soon as it is idle
	WhatIf // what-if: the user departs from a script here, which still had the steps in Rest
	Keep   // keep: the steps that lead here count again, although they were undone or removed
)

// Author is who has caused a step or an input, as its line says. The zero value means that it does not say: the step
// is then the script's, or in simulated time the scheduler's.
type Author uint8

// The authors, with the word that precedes the line.
const (
	You      Author = iota + 1 // you: the user, who can undo it and compare the run without it
	Scripted                   // scripted: the scenario that was being recorded
)

// Hiding is how an entry takes something back, so that replays and exports leave it out. The zero value means that
// it does not.
type Hiding uint8

// The ways to take something back, with their syntax.
const (
	Undone  Hiding = iota + 1 // undo N, undo delay or undo queue
	Removed                   // remove N
)

// Entry is an item of a script's body: one line, a block of narration or notes, or a question with
// its answers. In narration, notes and questions, a newline in Text separates paragraphs.
type Entry struct {
	Kind       EntryKind
	Line       int // 1-based line in the file
	Choice     engine.Choice
	Text       string // the narration, expression, question, name, title, note or comment; Unlock: the fault
	N          int    // Back: steps; Unlock: the budget or engine.Any; Answered: the 1-based answer
	Comment    string // the trailing comment of a line that starts with a keyword
	Answers    []Answer
	Because    string          // Ask: the explanation shown after any answer
	Claims     []*Claim        // Narrate: its claims, in paragraph order
	Print      uint64          // Choose: the recorded fingerprint
	Printed    bool            // Print is set
	ByUser     bool            // Choose: written as "try crash HOST", so a lesson waits for the user to take it
	Author     Author          // Choose, All, Delay, Queue
	Hides      Hiding          // Back: what becomes of the steps that it leaves; Delay, Queue: Undone if it cancels the latest one
	EndsDelay  bool            // Choose: written as "release" or "drop delayed"
	Rest       []Entry         // WhatIf: steps and delays, which lead to no points
	timing     stepTiming      // Choose: the recorded timing
	delays     []engine.Choice // Choose: the deliveries that are delayed just before it; Delay: those pending after it
	col        int             // Expect, Until: column of the expression; 0 means as in canonical form
	claimLines []int           // Ask, Narrate: the line of each claim
	isOfUntil  bool            // Choose: it is one of the steps that an "until" line has taken
	expandErr  error           // All, Until: why it could not be expanded into steps
}

// Moves reports whether the entry moves the run to another point.
func (e *Entry) Moves() bool { return e.Kind == Choose || e.Kind == Back || e.isMultiStep() }

// Answer is one option of a multiple-choice question.
type Answer struct {
	Text    string
	Right   bool
	Claim   *Claim // may be nil
	Because string // why it is right or wrong; "" if Entry.Because covers all answers
}

// Reason returns the explanation of a question's right answer.
func (e *Entry) Reason() string {
	for _, a := range e.Answers {
		if a.Right && a.Because != "" {
			return a.Because
		}
	}
	return e.Because
}

// Objects reports whether the 1-based answer is wrong and has an explanation of its own. The right
// answer then stays hidden, and the user may try again.
func (e *Entry) Objects(answer int) bool {
	a := e.Answers[answer-1]
	return !a.Right && a.Because != ""
}

// Comparison splits the header key "compare" into the question for a side-by-side comparison and
// the expression that answers it. Both are "" if there is no question.
func (h *Head) Comparison() (question, answer string) {
	question, answer, asks := strings.Cut(h.Compare, "? ")
	if !asks {
		return "", ""
	}
	return question + "?", strings.TrimSpace(answer)
}
