// Package practicescreen is the screen of synod practice: a generated problem with its picture,
// its options and, once one is picked, the reason.
package practicescreen

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/practice"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/screen"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

const (
	msgAnswerFirst = "Pick an answer first: press its number."
	msgNoWitness   = "There is no run to show here."
	msgWitness     = "{forward} steps through the run. {leave} returns to the problem."
	noteWitness    = "{witness} shows that run in the simulator."
	noteMore       = "↓ more"
)

// maxWidth keeps the lines readable in a wide window.
const maxWidth = 100

// Host is what the screen needs of the shell.
type Host interface {
	screen.Host
	// OpenScript shows a script on the run screen. Leaving that returns here.
	OpenScript(s *script.Script, name, at string) error
}

// Screen asks the questions of a session.
type Screen struct {
	host    Host
	name    string // of its row in the list
	keys    keymap.Table
	session *practice.Session
	marked  int  // the option that enter picks, from 1; 0 for none
	scroll  int  // the first visible row
	follow  bool // the next frame scrolls to the options
}

var (
	_ screen.Screen   = (*Screen)(nil)
	_ screen.Scroller = (*Screen)(nil)
)

// New returns the screen for a kind of problem. It has no end if count is 0.
func New(host Host, kind string, seed uint64, count int) *Screen {
	s := &Screen{host: host, name: tracks.Practice{Kind: kind}.Name(),
		session: practice.NewSession(practice.NewSeries(notation.Kind(kind), seed), count)}
	s.keys = host.Bind(s.bindings())
	return s
}

// DefaultKeys returns the key table for reference.
func DefaultKeys() keymap.Table { return new(Screen).bindings() }

func (s *Screen) bindings() keymap.Table {
	return keymap.Table{
		keymap.NewNumbered(keymap.Teach, "answer", 4, "Pick an answer", s.pick).InFooterIf(3, func() bool { return !s.isAnswered() }),
		keymap.New(keymap.Run, "select above", "up k", "Select the one above", keymap.With(s.move, -1)),
		keymap.New(keymap.Run, "select", "down j", "Select the one below", keymap.With(s.move, 1)),
		keymap.New(keymap.Run, "on", "enter space right", "The next problem",
			s.advance).Fixed().InFooterIf(3, s.isAnswered).WithFooterWord("next"),
		keymap.New(keymap.View, "witness", "w", "The run that refutes it", s.showWitness).InFooterIf(4,
			func() bool { return s.session.HasWitness() }),
		keymap.New(keymap.More, "help", "? f1", "Menu", keymap.Global),
		keymap.New(keymap.More, "commands", "ctrl+p", "Search the menu…", keymap.Global),
		keymap.New(keymap.More, "suspend", "ctrl+z", "Suspend", keymap.Global),
		keymap.New(keymap.More, "leave", "q", "Leave", s.leave).InFooter(9),
		keymap.New(keymap.More, "quit", "ctrl+c", "Quit at once", keymap.Global),
	}
}

// Keys returns the key table in force. It offers a number for each option of the current problem.
func (s *Screen) Keys() keymap.Table {
	for i := range s.keys {
		if b := &s.keys[i]; b.Action == "answer" {
			b.SetHelp(fmt.Sprint("1-", len(s.session.Question.Options)), b.Help().Desc)
		}
	}
	return s.keys
}

func (s *Screen) leave() tea.Cmd { return s.host.Leave(s.name) }

func (s *Screen) isAnswered() bool { return s.session.Given >= 0 }

func (s *Screen) pick(number int) tea.Cmd {
	if s.session.Answer(number - 1) {
		s.marked, s.follow = 0, true
	}
	return nil
}

func (s *Screen) move(by int) tea.Cmd {
	s.scroll += by
	if !s.isAnswered() {
		s.marked = max(1, min(s.marked+by, len(s.session.Question.Options)))
	}
	return nil
}

// Scroll moves the text with the mouse wheel.
func (s *Screen) Scroll(_ tea.Mouse, by int) { s.scroll += by }

func (s *Screen) advance() tea.Cmd {
	switch {
	case s.marked > 0:
		return s.pick(s.marked)
	case !s.isAnswered():
		return s.host.Notify(msgAnswerFirst)
	case s.session.IsLast():
		return s.host.Notify("That was the last problem: " + s.session.Score() + ".")
	}
	s.session.Next()
	s.scroll = 0
	return nil
}

func (s *Screen) showWitness() tea.Cmd {
	if !s.session.HasWitness() {
		return s.host.Notify(msgNoWitness)
	}
	witness, err := s.session.Witness()
	if err == nil {
		err = s.host.OpenScript(witness, "witness", "")
	}
	if err != nil {
		return s.host.Notify(err.Error())
	}
	return s.host.Notify(msgWitness)
}

// row is a line of text below the picture.
type row struct {
	text   string
	style  canvas.Style
	option int // the option that a click picks, from 1
}

// layoutText returns the question and its options. After an answer, only that option and the key
// remain, followed by the reason.
func (s *Screen) layoutText(width int) (rows []row) {
	add := func(prefix, text string, style canvas.Style, option int) {
		for _, line := range answer.Indent(prefix, strings.Repeat(" ", textwidth.Cells(prefix)), text, width) {
			rows = append(rows, row{line, style, option})
		}
	}
	add("", s.session.Question.Prompt, canvas.Plain.Bold(), 0)
	for i, o := range s.session.Question.Options {
		mark, style := " ", canvas.Plain
		switch {
		case s.isAnswered() && o.IsRight:
			mark, style = "✓", canvas.Good.Bold()
		case s.session.Given == i:
			mark, style = "✗", canvas.Danger
		case s.isAnswered():
			continue
		case s.marked == i+1:
			mark, style = ">", canvas.Select.Bold()
		}
		add(fmt.Sprintf(" %s %d  ", mark, i+1), o.Text, style, i+1)
	}
	if s.isAnswered() {
		for _, paragraph := range s.session.Feedback() {
			add("", paragraph, canvas.Plain, 0)
		}
	}
	if s.session.HasWitness() {
		add("", s.host.Expand(noteWitness), canvas.Plain.Bold(), 0)
	}
	return rows
}

// MinSize returns the smallest window for the widest picture.
func (s *Screen) MinSize() (w, h int) { return 72, 16 }

// ScreenReaderText returns the problem in words, and the marked option.
func (s *Screen) ScreenReaderText() (text []string, selected string) {
	text = append([]string{s.session.Title()}, strings.Split(strings.TrimSpace(s.session.Question.Problem.Format()), "\n")...)
	for _, r := range s.layoutText(1000) {
		text = append(text, r.text)
		if r.option > 0 && r.option == s.marked {
			selected = r.text
		}
	}
	return text, selected
}

// Draw draws the title, the picture, the text and the status bar.
func (s *Screen) Draw(c *canvas.Canvas) {
	w, h := c.Size()
	bar, width := layout.Empty(w, h).Bar, min(w-2, maxWidth)
	left, score := (w-width)/2, s.session.Score()
	c.Text(left, 0, s.session.Title(), canvas.Plain.Bold())
	if s.session.Number > 1 || s.isAnswered() {
		c.Text(left+width-textwidth.Cells(score), 0, score, canvas.Plain)
	}

	drawing, rows := picture.Of(s.session.Question.Problem), s.layoutText(width)
	height, top := bar.Status.Y-1, len(drawing.Lines)+2
	hidden := max(top+len(rows)-height, 0)
	if s.follow {
		s.scroll, s.follow = min(hidden, top), false
	}
	s.scroll = max(0, min(s.scroll, hidden))
	body := c.In(canvas.Rect{X: left, Y: 1, W: width, H: height})
	for y, line := range drawing.Lines {
		terminal.DrawLine(body, 1, 1-s.scroll+y, line)
	}
	for i, r := range rows {
		target := body
		if r.option > 0 {
			target = body.WithTarget(keymap.Button(keymap.Digits[r.option-1]))
		}
		target.Text(0, top+i-s.scroll, r.text, r.style)
	}
	s.host.DrawStatusBar(c, bar)
	if s.scroll < hidden && s.host.Status() == "" {
		c.Text(left+width-textwidth.Cells(noteMore), bar.Status.Y, noteMore, canvas.Plain.Bold())
	}
}
