package userdata

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/adrg/xdg"
)

// progressVersion is the version of the progress file's format.
const progressVersion = 1

// Progress is the user's progress in the course.
type Progress struct {
	Synod   int              `json:"synod"`
	Lessons map[string]Done  `json:"lessons"`          // the solved exercises, by lesson
	Missed  []Missed         `json:"missed"`           // oldest first
	Panes   bool             `json:"panes,omitempty"`  // show all panes from the start of the course
	Places  map[string]Place `json:"places,omitempty"` // the position in each lesson
	Last    string           `json:"last,omitempty"`   // the most recent lesson
	Seed    string           `json:"seed,omitempty"`   // seeds the order of multiple-choice answers
}

// Place is the user's position in a lesson.
type Place struct {
	Scene string `json:"scene"`           // the lesson's current file
	Card  int    `json:"card"`            // zero-based index of the card
	Seen  int    `json:"seen,omitempty"`  // the number of the card in the lesson, from 1
	Of    int    `json:"of,omitempty"`    // the lesson's cards; 0 in an exercise that an earlier release saved
	Run   string `json:"run,omitempty"`   // the recording of the user's run, if any
	At    string `json:"at,omitempty"`    // the point in that run
	Hints int    `json:"hints,omitempty"` // hints used in the exercise
	Given int    `json:"given,omitempty"` // how many of those were for the current state
	Guide int    `json:"guide,omitempty"` // the index of that state in the lesson's guide
	Found string `json:"found,omitempty"` // the result of the card's search, if that has finished
}

// Done records a solved exercise.
type Done struct {
	Steps int       `json:"steps"` // the length of the shortest solution
	When  time.Time `json:"when"`  // when it was first solved
}

// Missed is a question whose most recent answer was wrong.
type Missed struct {
	Lesson   string `json:"lesson"`
	Question string `json:"question"`
}

// ProgressFile returns the path of the progress file, which may not exist.
func ProgressFile() string { return filepath.Join(xdg.DataHome, "synod", "course.json") }

// ReadProgress returns the saved progress, which is empty if there is no file.
func ReadProgress() (Progress, error) {
	p := Progress{Synod: progressVersion, Lessons: map[string]Done{}}
	text, err := os.ReadFile(ProgressFile())
	if errors.Is(err, fs.ErrNotExist) {
		return p, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &p)
	}
	if err == nil && p.Synod != progressVersion {
		err = fmt.Errorf("it has version %d; expected %d", p.Synod, progressVersion)
	}
	if err != nil {
		return Progress{Synod: progressVersion, Lessons: map[string]Done{}},
			fmt.Errorf("your progress in the course cannot be read; synod course reset starts over (%s: %w)", ProgressFile(), err)
	}
	if p.Lessons == nil {
		p.Lessons = map[string]Done{}
	}
	for i, missed := range p.Missed {
		p.Missed[i] = cmp.Or(movedQuestions[missed], missed)
	}
	return p, nil
}

// movedQuestions maps the questions that a release asked in another lesson to their place today.
var movedQuestions = map[Missed]Missed{
	{"L27", restartQuestion}:  {"L5", restartQuestion},
	{"L27", livenessQuestion}: {"L5", livenessQuestion},
	{
		"L27",
		"The store's price is that clients must merge. c2 has read these two siblings, and writes a merged cart through B. Which vector does that write get?",
	}: {
		"L14", "Buffet goes through A, with the context [A:1 B:1 C:0]. What is its vector?",
	},
}

const (
	restartQuestion  = "What must an acceptor write to its disk before it replies?"
	livenessQuestion = "A majority is up, and no message to it is lost. Must a value be chosen in the end?"
)

// ChangeProgress reads the progress, applies change and saves it. It does not overwrite an
// unreadable file.
func ChangeProgress(change func(*Progress)) error {
	p, err := ReadProgress()
	if err != nil {
		return err
	}
	change(&p)
	return writeProgress(p)
}

// ResetProgress clears one lesson's progress, or all of it if lesson is empty.
func ResetProgress(lesson string) error {
	if lesson == "" {
		was, _ := ReadProgress()
		return writeProgress(Progress{Synod: progressVersion, Lessons: map[string]Done{}, Seed: was.Seed})
	}
	return ChangeProgress(func(p *Progress) {
		delete(p.Lessons, lesson)
		delete(p.Places, lesson)
		if p.Last == lesson {
			p.Last = ""
		}
		p.Missed = slices.DeleteFunc(p.Missed, func(m Missed) bool { return m.Lesson == lesson })
	})
}

// Seed returns the user's seed for ordering multiple-choice answers, and creates it on first use.
func Seed() (string, error) {
	p, err := ReadProgress()
	if err == nil && p.Seed == "" {
		err = ChangeProgress(func(kept *Progress) {
			kept.Seed = cmp.Or(kept.Seed, rand.Text()[:8])
			p.Seed = kept.Seed
		})
	}
	return p.Seed, err
}

// Solved records a solution and reports whether it is the shortest so far.
func (p *Progress) Solved(lesson string, steps int, now time.Time) bool {
	old, again := p.Lessons[lesson]
	switch {
	case !again:
		p.Lessons[lesson] = Done{steps, now.Truncate(time.Second)}
	case steps < old.Steps:
		p.Lessons[lesson] = Done{steps, old.When}
	default:
		return false
	}
	return true
}

// Answered adds a wrongly answered question to Missed, or removes a correctly answered one.
func (p *Progress) Answered(lesson, question string, right bool) {
	m := Missed{lesson, question}
	at := slices.Index(p.Missed, m)
	switch {
	case right && at >= 0:
		p.Missed = slices.Delete(p.Missed, at, at+1)
	case !right && at < 0:
		p.Missed = append(p.Missed, m)
	}
}

func writeProgress(p Progress) error {
	text, err := json.MarshalIndent(p, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(ProgressFile()), 0o700); err != nil {
		return err
	}
	return Replace(ProgressFile(), Text(string(text)+"\n"))
}
