package lesson

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget"
)

// answerIndent is the width of the mark and the number before an answer.
const answerIndent = 6

// textRow is a row of the text below the picture.
type textRow struct {
	text   string
	style  canvas.Style
	answer int // that a click on it gives, from 1; 0 for none
	marked bool
}

// textBlock wraps paragraphs into rows.
type textBlock struct {
	width int
	rows  []textRow
}

// addParagraph adds text after a prefix, with a hanging indent. It ignores empty text.
func (b *textBlock) addParagraph(prefix, text string, style canvas.Style) {
	if text == "" {
		return
	}
	indent := textwidth.Cells(prefix)
	for _, line := range textwidth.Wrap(text, b.width-indent) {
		b.rows = append(b.rows, textRow{text: prefix + line, style: style})
		prefix = strings.Repeat(" ", indent)
	}
}

// ScreenReaderText returns the text and the footer of the card, and the marked answer.
func (s *Screen) ScreenReaderText() (text []string, selected string) {
	for _, row := range s.layoutText(s.reader.Card(), 200) {
		if row.marked {
			selected = row.text
		}
		text = append(text, row.text)
	}
	return append(text, s.footerText()), selected
}

// layoutText returns the rows of a card's text for a width.
func (s *Screen) layoutText(c session.Card, width int) []textRow {
	b := &textBlock{width: width}
	b.addParagraph("", c.Title, canvas.Plain.Bold())
	hintReplacesText := s.card.hint != "" && c.Kind == session.ExerciseCard
	if !hintReplacesText {
		b.addParagraph("", s.expandKeys(c.Text), canvas.Plain)
	}
	b.addParagraph("✗ ", c.Verdict, canvas.Danger.Bold())
	b.addParagraph("", s.expandKeys(c.Explanation), canvas.Plain)

	switch c.Kind {
	case session.QuestionCard:
		s.addQuestion(b, c.Entry)
	case session.TrialCard: // an invitation to run the model checker, until there is a result
		text := cards.Trial(c)
		if result := s.reader.Run.Lesson.Trials[c.Entry]; result != "" {
			text = narrate.Clean(result)
		}
		b.addParagraph("", text, canvas.Plain.Bold())
	case session.ExerciseCard:
		if !c.Routine { // a routine step plays by itself
			s.addTask(b)
			s.addChoiceKeys(b, c)
		}
	case session.SolvedCard:
		b.addParagraph("★ ", s.reader.Run.Lesson.DescribeResult(), canvas.Good.Bold())
	case session.RecapCard:
		s.addClosing(b)
	}
	return b.rows
}

// addChoiceKeys lists the student's choices with their keys, if the card shows a diagram. The network picture
// shows the keys itself, and a touch screen needs none.
func (s *Screen) addChoiceKeys(b *textBlock, c session.Card) {
	if c.Diagram == "" || s.course.touch {
		return
	}
	for _, choice := range s.choiceLabels() {
		b.addParagraph("   "+choice.Key+"  ", choice.Text, canvas.Plain)
	}
}

// addClosing adds the end of a lesson's last card: its sources, an optional role play, and what comes next.
func (s *Screen) addClosing(b *textBlock) {
	if sources := s.reader.Lesson.Exercise().Head.Lesson.Sources; len(sources) > 0 {
		b.addParagraph("", narrate.Clean("Sources: "+strings.Join(sources, " · ")), canvas.Frame)
	}

	// Some lessons have a role play, in which the student acts as a node, such as an acceptor. Unless it comes next
	// anyway, the card names the key that starts it.
	if role := tracks.RoleAfter(s.reader.Lesson.ID); role != "" && !s.isRolePlayNext() {
		b.addParagraph("", fmt.Sprintf(noteOptionalRolePlay, s.host.KeyFor("try"), role), canvas.Plain.Bold())
	}
	b.addParagraph("", s.DescribeWhatFollows(), canvas.Plain.Bold())
}

// addQuestion adds a question with its answers, and the reason below the one that was picked. Once
// it is answered, only that one and the right ones remain.
func (s *Screen) addQuestion(b *textBlock, q *script.Entry) {
	given, tried := s.reader.Run.Lesson.Answers[q], s.reader.Run.Lesson.WrongAnswers[q]
	b.addParagraph("", narrate.Clean(q.Text), canvas.Plain.Bold())
	for position, index := range s.reader.AnswerOrder(q) {
		answer, number, mark, style := &q.Answers[index], position+1, " ", canvas.Plain
		picked := given == index+1 || tried == index+1
		switch {
		case given == 0 && !picked && s.course.touch:
			continue // it is a button
		case picked && !(given == index+1 && answer.Right):
			mark, style = "✗", canvas.Danger.Bold()
		case given > 0 && answer.Right:
			mark, style = "✓", canvas.Good.Bold()
		case given > 0:
			continue
		case s.card.marked == number:
			mark, style = ">", canvas.Select.Bold()
		}
		first := len(b.rows)
		b.addParagraph(fmt.Sprintf(" %s %d  ", mark, number), narrate.Clean(answer.Text), style)
		if picked {
			reason := answer.Because
			if reason == "" && given > 0 {
				reason = q.Because
			}
			b.addParagraph(strings.Repeat(" ", answerIndent), narrate.Clean(reason), canvas.Plain)
		}
		for i := first; given == 0 && i < len(b.rows); i++ {
			b.rows[i].answer, b.rows[i].marked = number, mark == ">"
		}
	}
}

// addTask adds the exercise's goal and the progress towards it, or why it is out of reach.
func (s *Screen) addTask(b *textBlock) {
	if reason := s.reader.ExplainLostGoal(); reason != "" {
		b.addParagraph("✗ ", s.expandKeys(reason), canvas.Danger.Bold())
		return
	}
	b.addParagraph("", s.expandKeys(s.card.hint), canvas.Select)
	s.addGoal(b)
}

// addGoal adds the exercise's goal and its parts.
func (s *Screen) addGoal(b *textBlock) {
	r := s.reader.Run
	b.addParagraph("◇ ", fmt.Sprintf("%s (%s)", widget.AsSentence(narrate.Clean(r.Script.Head.Lesson.Task)), r.Lesson.DescribeStepsTaken()),
		canvas.Plain.Bold())
	var parts []string
	for _, p := range r.Lesson.GoalParts() {
		parts = append(parts, p.Mark+" "+p.Text)
	}
	b.addParagraph("  ", strings.Join(parts, "  "), canvas.Plain)
}

// DescribeWhatFollows returns the announcement on a lesson's last card: of the missed questions, a role play, the
// next lesson, or the end of the track.
func (s *Screen) DescribeWhatFollows() string {
	id := s.reader.Lesson.ID
	if n := len(s.course.missedIn(id)); n > 0 {
		return s.expandKeys(fmt.Sprintf(noteMissed, prose.Count(n, "question", "questions")))
	}
	if role := s.roleToPlayNext(); role != "" {
		return fmt.Sprintf(noteNextRound, role)
	}
	if next := lessonAfter(id); next != nil {
		return fmt.Sprintf(noteNextLesson, tracks.Heading(next.ID, narrate.Clean(next.Title())))
	}
	if slices.Contains(tracks.Core().Lessons, id) {
		return s.expandKeys(msgCoreDone)
	}
	return msgLastLesson
}

// maxTextRows returns the most rows that a card's text can take, whichever answer is picked.
func maxTextRows(c session.Card, width int) int {
	rowsOf := func(text string, width int) int { return len(textwidth.Wrap(narrate.Clean(text), width)) }
	if c.Verdict != "" {
		return rowsOf(c.Text, width) + rowsOf(c.Verdict, width-2) + rowsOf(c.Explanation, width)
	}
	if c.Kind != session.QuestionCard {
		return rowsOf(c.Title+" "+c.Text, width) + 1
	}
	rows, longestReason := rowsOf(c.Entry.Text, width), 0
	for _, a := range c.Entry.Answers {
		rows += rowsOf(a.Text, width-answerIndent)
		longestReason = max(longestReason, rowsOf(a.Because, width-answerIndent))
	}
	return rows + longestReason
}
