// Package cards exports cards as data, each with an SVG picture, for web pages: whole lessons,
// interactive exercises, scenarios, and runs that a presenter shows. It also draws the frames of a
// running cluster.
package cards

// Lesson is the sequence of cards of a lesson or a scenario.
type Lesson struct {
	ID     string   `json:"id"`
	Title  string   `json:"title,omitempty"` // of a scenario
	Cards  []Card   `json:"cards"`
	Shapes []string `json:"shapes"` // the distinct SVG elements of all pictures
	Next   string   `json:"next"`   // the address of the next page
	Then   string   `json:"then"`   // its title

	Rewordings map[string]string `json:"rewordings,omitempty"` // see presets.Lesson
}

// Card is one screen of a lesson.
type Card struct {
	Kind    string   `json:"kind,omitempty"`
	Title   string   `json:"title,omitempty"`
	Text    string   `json:"text,omitempty"`
	Answers []Answer `json:"answers,omitempty"` // in file order
	Because string   `json:"because,omitempty"` // the default explanation of the answers or of a violation, or the search's result
	Parts   []string `json:"parts,omitempty"`   // the parts of an exercise's goal, or the sources
	Picture []int    `json:"picture,omitempty"` // indexes into Lesson.Shapes
	Settled []int    `json:"settled,omitempty"` // Revealed.Picture, if Revealed is set
	Wide    int      `json:"wide"`
	High    int      `json:"high"`
	At      string   `json:"at"` // the address at which synod opens the card

	// Landscape is the network view laid out for a wide screen. Other pictures suit any screen.
	Landscape   *Drawing `json:"landscape,omitempty"`
	Description string   `json:"description,omitempty"` // the picture in sentences, for screen readers
	Step        int      `json:"step,omitempty"`        // the number of the step in the picture
	Hold        int      `json:"hold,omitempty"`        // the milliseconds for which a page that plays by itself shows the card
	// Caption, if set, is what such a page shows instead of Title and Text, which would pass too quickly.
	Caption  *string  `json:"caption,omitempty"`
	Routine  bool     `json:"routine,omitempty"`  // a step that the buttons pass over
	Mark     string   `json:"mark,omitempty"`     // the script's name for that step
	Arrival  string   `json:"arrival,omitempty"`  // the step as a .synod line, if it delivered a message or, in a scenario, dropped one
	Status   []Remark `json:"status,omitempty"`   // the status line of a scenario, or the rules that are off in a lesson
	Outcomes []Remark `json:"outcomes,omitempty"` // what a scenario's step brought about, or a counterexample's verdict
	Why      string   `json:"why,omitempty"`      // the rule behind that step
	Crash    string   `json:"crash,omitempty"`    // the host that the student crashes to go on
	// Revealed has the picture and the outcomes once the question is answered, if they differ.
	Revealed *Card `json:"revealed,omitempty"`

	// The card's position, as in userdata.Place. A counterexample has that of the card that asked for
	// it.
	Scene string `json:"scene"`
	Card  int    `json:"card"`
	Seen  int    `json:"seen,omitempty"`
	Of    int    `json:"of,omitempty"`
	Found bool   `json:"found,omitempty"` // the card belongs to a counterexample

	Shapes []string `json:"shapes,omitempty"` // its SVG elements, if it is not part of a Lesson
	Says   []string `json:"says,omitempty"`   // the narration of a presented run
	Counts []int    `json:"counts,omitempty"` // the votes per answer
	Given  int      `json:"given,omitempty"`  // the answer that the presenter revealed, from 1
	*Turn
}

// Drawing is a picture as lines of SVG. Its fields are those of Card.
type Drawing struct {
	Picture []int    `json:"picture,omitempty"`
	Shapes  []string `json:"shapes,omitempty"`
	Wide    int      `json:"wide"`
	High    int      `json:"high"`
}

// Remark is a short text about the state or the last step.
type Remark struct {
	Text string `json:"text"`
	Tone string `json:"tone,omitempty"` // "good", "warning", "bad", "action", or empty
}

const (
	toneGood    = "good"
	toneWarning = "warning"
	toneBad     = "bad"
	toneAction  = "action" // what the author of a recording has done
)

// Answer is one answer to a question.
type Answer struct {
	Text    string `json:"text"`
	Right   bool   `json:"right,omitempty"`
	Because string `json:"because,omitempty"`
}

// Turn is the state of an exercise in progress.
type Turn struct {
	Pace    string   `json:"pace"`
	Choices []Choice `json:"choices"`
	Lost    string   `json:"lost,omitempty"`    // why the goal is unreachable
	Hint    string   `json:"hint,omitempty"`    // the latest hint
	Begun   bool     `json:"begun"`             // there is a step to undo
	Unsaved bool     `json:"unsaved,omitempty"` // the steps or the progress could not be saved
}

// Choice is a step that the student can take.
type Choice struct {
	Text  string `json:"text"`
	Fault bool   `json:"fault,omitempty"` // the step is a fault
	Line  string `json:"line"`            // the step in the .synod language, by which the picture refers to it
	Host  string `json:"host,omitempty"`  // the host that the step crashes or restarts
}

// The values of Card.Kind. A card that is only read has none, unless it is a user's note in a recording.
const (
	Ask    = "ask"
	Try    = "try"
	YourGo = "turn"
	Solved = "solved"
	End    = "end"
)
