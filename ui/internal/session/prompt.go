package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/debugger"
	"synod/ui/internal/session/quiz"
)

// Execute executes a line typed at the prompt: a script line (a choice, expect, mark, back or
// narration) or a debugger command. It returns a message, or a description of what is wrong with
// the line.
func (s *Session) Execute(line string) (msg, problem string) {
	if line == "" {
		return "", ""
	}
	msg, problem = s.execLine(line)

	// The advice for files ignores the state, so it could suggest a step that is not possible now.
	word, _, _ := strings.Cut(line, " ")
	isStep := slices.Contains(script.Verbs(), word) || word == "delay" || word == "release"
	if problem == "" || isStep {
		return msg, narrate.Clean(problem)
	}
	return msg, narrate.Clean(script.Advise(problem, line, s.Timeline.Cursor().World.System()))
}

// execLine runs a line typed at the prompt: a command such as "undo", or else a line of the script language. It
// returns a message for the user, or what is wrong with the line.
func (s *Session) execLine(line string) (msg, problem string) {
	command, argument, hasArgument := strings.Cut(line, " ")
	argument = strings.TrimSpace(argument)

	switch {
	case command == "why":
		return s.cmdWhy(argument)
	case command == "delay":
		return s.cmdDelay(argument)
	case command == "undo" && !hasArgument:
		return s.Undo(), ""
	case command == "labels" && hasArgument:
		return s.Relabel(argument)
	}

	if msg, problem, handled := s.Inquiry.runDebugCommand(line); handled {
		return msg, problem
	}
	return s.execScriptLine(line)
}

// execScriptLine runs a line of the script language, such as "crash A1" or "back 3", at the cursor. It returns a
// message for the user, or what is wrong with the line.
func (s *Session) execScriptLine(line string) (msg, problem string) {
	e, err := script.ParseEntry(line)
	if err != nil {
		return "", debugger.FormatLineError(err, 0)
	}

	switch {
	case e.Hides != 0, e.Kind == script.WhatIf, e.Kind == script.Keep, e.Author == script.Scripted:
		return "", "that line belongs in a file; here, undo takes back your last fault or request"
	case e.EndsDelay && !s.isDelayed(e.Choice):
		return "", "that message is not delayed; expected " + e.Choice.Line()
	}

	switch e.Kind {
	case script.Choose, script.Queue:
		return s.cmdChoose(e.Choice)
	case script.Delay:
		return s.cmdDelay(strings.TrimPrefix(e.Choice.Line(), "deliver "))
	case script.All: // such as "deliver all"
		displayNames := s.Timeline.Cursor().World.System().Config().Names
		e.Choice = e.Choice.ByID(displayNames) // the user may have typed display names for node IDs
		return s.takeAll(e)
	case script.Expect:
		expressionOffset := strings.Index(line, e.Text) // for the column in an error message
		return s.cmdExpect(e.Text, expressionOffset)
	case script.Mark:
		return s.cmdMark(e.Text)
	case script.Back:
		return s.cmdBack(e)
	case script.Answered:
		return s.cmdAnswer(e.N)
	}
	return "", s.addRemark(e)
}

// cmdAnswer answers the open question with the nth answer on the screen, counting from 1.
func (s *Session) cmdAnswer(n int) (msg, problem string) {
	if s.Lesson.Question() == nil {
		return "", msgNoQuestion
	}
	return s.Lesson.Answer(quiz.NumberAt(s.Lesson.Question(), n)), ""
}

// cmdChoose takes a step that the user has typed. The call of a busy client is queued instead.
func (s *Session) cmdChoose(c engine.Choice) (msg, problem string) {
	w := s.Timeline.Cursor().World
	c = w.Spell(c) // translate the screen's names, such as "1a" for "prepare"
	if c.Verb == engine.CallOp && s.isBusy(c.From) {
		msg, err := s.Request(c)
		if err != nil {
			return "", narrate.Clean(err.Error())
		}
		return msg, ""
	}

	if err := w.Legal(c); err != nil {
		return "", narrate.Clean(err.Error())
	}
	return s.Take(c).Text, ""
}

// takeAll takes each choice that an "all" line expands to, stopping at the first that produces a
// message.
func (s *Session) takeAll(e script.Entry) (msg, problem string) {
	steps, err := e.Steps(s.Timeline.Cursor().World)
	if err != nil {
		return "", narrate.Clean(err.Error())
	}

	steps = s.withoutDelayed(steps)
	for i, c := range steps {
		before := s.Timeline.Cursor()
		msg = s.Take(c).Text
		if s.Timeline.Cursor() == before || (msg != "" && i+1 < len(steps)) {
			return msg, ""
		}
	}
	return cmp.Or(msg, "Taken: "+narrate.FormatSteps(len(steps))+"."), ""
}

// cmdWhy explains why a choice is not possible or, without an argument, what blocks progress.
func (s *Session) cmdWhy(line string) (msg, problem string) {
	w := s.Timeline.Cursor().World
	if line == "" {
		if missing := w.Stuck(); len(missing) > 0 {
			return "What blocks progress: " + narrate.WithDisplayNamesIn(w, strings.Join(missing, "; ")) + ".", ""
		}
		return msgNotStuck, ""
	}
	c, err := engine.ParseChoice(line)
	if err != nil {
		return "", debugger.FormatLineError(err, len("why "))
	}
	if against := w.WhyNot(c); against != "" {
		return narrate.Clean("Blocked, " + c.Line() + ": " + against), ""
	}
	return msgNothingAgainst, ""
}

// addRemark attaches a line that the user has typed, such as a note or a comment, to the cursor, and records it.
// It returns what is wrong with the line, or "".
func (s *Session) addRemark(e script.Entry) (problem string) {
	e.Line = 0 // only the script's own entries have line numbers
	if !isAnnotation(&e) {
		s.Journal.edit(func() { s.History.AddEntry(&e) })
		return ""
	}

	if before := s.Journal.Annotation(e.Kind); before != "" && e.Kind == script.Narrate {
		e.Text = before + "\n" + e.Text
	}
	if err := s.Journal.Annotate(e.Kind, e.Text); err != nil {
		return narrate.Clean(err.Error())
	}
	return ""
}

// cmdExpect evaluates an expression at the cursor, and returns the verdict or what is wrong with the expression. If it
// holds, it is recorded as an "expect" line, which replays check. offset is the expression's position in the typed
// line, for the column in an error message.
func (s *Session) cmdExpect(expression string, offset int) (msg, problem string) {
	at := s.Timeline.Cursor()
	x, err := script.Compile(expression, at.World.System())
	if err != nil {
		return "", debugger.FormatLineError(err, offset)
	}
	holds, err := x.HoldsAt(at)
	if err != nil {
		return "", debugger.FormatLineError(err, offset)
	}

	s.Journal.ensureFile()
	if !holds {
		verdict := "✗ " + expression + " does not hold here"
		comparedValues := x.Compared(at)
		return strings.Join(append([]string{verdict}, comparedValues...), "; "), ""
	}

	s.Journal.edit(func() { s.History.AddEntry(&script.Entry{Kind: script.Expect, Text: expression}) })
	return "✓ " + expression + " holds here.", ""
}

// cmdMark gives a name to the point at the cursor, and records that.
func (s *Session) cmdMark(name string) (msg, problem string) {
	var err error
	s.Journal.edit(func() { err = s.History.SetMark(name) })
	if err != nil {
		return "", narrate.Clean(err.Error())
	}
	return "This point is called " + name + "; the command back " + name + " goes there.", ""
}

// backTarget returns the point that a "back" entry leads to from the cursor, or nil.
func (s *Session) backTarget(e script.Entry) *timeline.Point {
	if e.Text == "" {
		return s.Timeline.Cursor().Up(e.N)
	}
	s.revealRecording()
	return s.Timeline.Find(e.Text)
}

// cmdBack goes back by a number of steps, or to a named point.
func (s *Session) cmdBack(e script.Entry) (msg, problem string) {
	switch p := s.backTarget(e); {
	case p != nil:
		s.Jump(p)
		return "", ""
	case e.Text == "" && s.Timeline.Cursor().Step == 0:
		return "", "this is step 0; there is no earlier one"
	case e.Text == "":
		return "", fmt.Sprintf("this is step %d; expected a number from 1 to %[1]d", s.Timeline.Cursor().Step)
	}
	return "", narrate.Clean("there is no point '" + e.Text + "'; expected a number of steps, a mark, or a point such as a7")
}

// Relabel switches the run to the named label set, such as the terms of a paper. The setting
// survives a restart.
func (s *Session) Relabel(name string) (msg, problem string) {
	if err := s.Timeline.Relabel(name); err != nil {
		return "", narrate.Clean(err.Error())
	}
	again := *s.Script
	again.Head.Config.Labels = name
	s.Script = &again
	s.refresh()
	title := s.Timeline.Cursor().World.System().Protocol().LabelSet(name).Title
	if title == "" {
		return msgPlainNames, ""
	}
	return "Names as in " + title + ".", ""
}
