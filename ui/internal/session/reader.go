package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/userdata"
)

// Reader leads through a lesson card by card, for any front end. Advance moves on, but never skips a
// question, a search or the exercise.
type Reader struct {
	Lesson presets.Lesson
	Scene  int      // index of the current scene
	Run    *Session // the run of that scene, or a counterexample being viewed
	Seed   string   // shuffles the answers (see narrate.ShuffleAnswers); empty: the shared order

	open          func(presets.Preset) (*Session, error)
	scenes        []sceneState
	card          int            // index into Cards
	parent        *Reader        // the suspended lesson, while a counterexample is viewed
	foundStory    *Story         // the Story of that counterexample
	foundFirst    int            // the index of its first card
	recordingPath string         // path of the recording that the current run was restored from or is saved in
	saved         userdata.Place // the place saved last
	once          bool           // reviewing a single question
	apart         bool           // do not save the place
	unkept        []*SaveError
}

// sceneState is the state of one scene (script) of a lesson.
type sceneState struct {
	run    *Session // nil until the scene is opened
	first  int      // index of its first card; an exercise skips those already shown
	card   int
	length int    // see countCards; 0 until needed
	story  *Story // nil until needed
}

// NewReader opens a lesson at scene at. open creates the session for a scene, and may start
// recording it.
func NewReader(l presets.Lesson, at int, open func(presets.Preset) (*Session, error)) (*Reader, error) {
	r := &Reader{Lesson: l, open: open, scenes: make([]sceneState, len(l.Scenes))}
	return r, r.switchScene(at)
}

// OpenForReview opens scene at of a lesson to review only the question q.
func OpenForReview(l presets.Lesson, at int, q *script.Entry, open func(presets.Preset) (*Session, error)) (*Reader, error) {
	r, err := NewReader(l, at, open)
	if err != nil {
		return nil, err
	}
	r.once, r.apart = true, true
	asked := q.Text
	for i := range r.Run.Script.Entries { // find q in this copy of the script
		if e := &r.Run.Script.Entries[i]; e.Kind == script.Ask && e.Text == asked {
			q = e
		}
	}
	if followsExercise(r.Run.Script, q) {
		r.playSolution()
		entries := r.Run.Script.Entries
		for i := 0; i < len(entries) && &entries[i] != q; i++ { // only q is left to answer
			r.Run.Lesson.markDone(&entries[i])
		}
	} else {
		r.Run.Lesson.PlayThrough(q)
	}
	card := slices.IndexFunc(r.Cards(), func(c Card) bool { return c.Entry == q })
	if card < 0 {
		return nil, fmt.Errorf("lesson %s has no question '%s' any more", l.ID, asked)
	}
	r.showCard(card)
	return r, nil
}

// followsExercise reports whether s asks q only once its exercise is solved.
func followsExercise(s *script.Script, q *script.Entry) bool {
	for i := range s.Entries {
		switch e := &s.Entries[i]; {
		case e == q:
			return false
		case e.Kind == script.Mark && e.Text == s.Head.Lesson.Begins:
			return true
		}
	}
	return false
}

// playSolution solves the scene's exercise as its author does, so that the text after it has its picture. That does
// not count as the student's solution.
func (r *Reader) playSolution() {
	progress := r.Run.Lesson.Progress
	r.Run.Lesson.Progress.Lesson = ""
	defer func() { r.Run.Lesson.Progress = progress }()

	r.skipToEnd()
	for _, c := range r.Run.Script.Head.Lesson.Solution {
		r.Run.Take(c)
	}
	r.Run.Lesson.IsJustSolved()
}

// switchScene makes scene n current, opening it if necessary, at the card where it was left.
func (r *Reader) switchScene(n int) error {
	at := &r.scenes[n]
	if at.run == nil {
		s, err := r.open(r.Lesson.Scenes[n])
		if err != nil {
			return err
		}
		s.Begin()
		s.PlayFrom("")
		at.run, at.first = s, firstCard(s)
		at.card = at.first
	}
	if r.Run != nil {
		r.scenes[r.Scene].card = r.card
	}
	r.Scene, r.Run, r.recordingPath = n, at.run, ""
	r.showCard(at.card)
	r.passRoutineSteps()
	return nil
}

// firstCard returns the index of the first card at the cursor, or 0.
func firstCard(s *Session) int {
	for i, c := range s.Lesson.Cards() {
		if c.Point == s.Timeline.Cursor() {
			return i
		}
	}
	return 0
}

// Cards returns the cards of the current scene that are available so far.
func (r *Reader) Cards() []Card {
	row := r.Run.Lesson.Cards()
	for i := 1; i < len(row); i++ {
		if row[i-1].Routine && row[i].Title == "" {
			row[i].Title = row[i-1].Title
		}
	}
	if r.parent != nil {
		r.stageCounterexample(row)
		return row
	}
	staging := r.Run.Lesson.stager.last
	last := Card{
		Kind:    ExerciseCard,
		Point:   r.Run.Timeline.Cursor(),
		Diagram: row[len(row)-1].Diagram,
		Grid:    isGrid(staging.picture),
		History: historyName(staging.picture),
		Hidden:  staging.hidden,
	}
	switch x := &r.Run.Lesson.exercise; {
	case r.Run.NextUnrevealedMove() != nil:
		return row
	case r.Run.Lesson.IsOver() || x.set == nil:
		if r.Scene < len(r.scenes)-1 {
			return row
		}
		last.Kind, last.Text = RecapCard, narrate.Clean(r.Lesson.Exercise().Head.Lesson.Recap)
	case !x.inside:
		last.Point = x.set.Start()
	case last.Point != x.set.Start():
		last.Text = didWithRefusal(last.Point)
	}
	return append(row, last)
}

// Card returns the current card.
func (r *Reader) Card() Card {
	row := r.Cards()
	return row[min(r.card, len(row)-1)]
}

// showCard makes card n current, clamped to the row, and moves the cursor to its point.
func (r *Reader) showCard(n int) {
	row := r.Cards()
	r.card = min(max(n, 0), len(row)-1)
	if at := row[r.card].position(); at != r.Run.Timeline.Cursor() {
		r.Run.Jump(at)
	}
}

// DescribeRequiredAction returns what the student must do before leaving the current card, or "".
func (r *Reader) DescribeRequiredAction() string {
	switch c := r.Card(); {
	case c.Kind == QuestionCard && r.Run.Lesson.Answers[c.Entry] == 0:
		return fmt.Sprintf(msgAnswerFirst, len(c.Entry.Answers))
	case c.Kind == ExerciseCard:
		return MsgYourTurn
	}
	return ""
}

// PendingTrial returns the search that must be run before leaving the current card, or nil.
func (r *Reader) PendingTrial() *script.Entry {
	if c := r.Card(); c.Kind == TrialCard && r.Run.Lesson.Trials[c.Entry] == "" {
		return c.Entry
	}
	return nil
}

// Advance advances to the next card that is not routine. It returns a message, such as why it
// cannot, and whether the lesson is over.
func (r *Reader) Advance() (msg string, over bool, err error) {
	switch waits := r.DescribeRequiredAction(); {
	case waits != "":
		return waits, false, nil
	case r.PendingTrial() != nil:
		return msgTryFirst, false, nil
	case r.once:
		return "", true, nil
	case r.showNextCard():
		r.passRoutineSteps()
		return "", false, nil
	case r.parent != nil:
		over, err = r.resumeLesson()
		return msgBackInLesson, over, err
	case r.Scene+1 < len(r.scenes):
		return "", false, r.switchScene(r.Scene + 1)
	}
	return "", true, nil
}

// showNextCard shows the next card, playing the script until it yields one, and reports whether there
// was one.
func (r *Reader) showNextCard() bool {
	next := r.CardIndex() + 1
	for next >= len(r.Cards()) && r.Run.NextUnrevealedMove() != nil {
		r.Run.FollowScript()
	}
	if next >= len(r.Cards()) {
		return false
	}
	r.showCard(next)
	return true
}

// passRoutineSteps advances until the current card is not routine.
func (r *Reader) passRoutineSteps() {
	for moved := true; moved && r.Card().Routine; {
		moved = r.showNextCard()
	}
}

// Back goes to the previous card. In an exercise it undoes the student's last step with its routine
// steps, or all steps since the goal became unreachable.
func (r *Reader) Back() error {
	if r.once {
		return nil
	}
	c := r.Card()
	switch x := &r.Run.Lesson.exercise; {
	case c.Kind == ExerciseCard && c.Point != x.set.Start():
		r.Run.Jump(r.Run.Lesson.decisionBehind(cmp.Or(r.Run.Lesson.exercise.unreachableSince(), c.Point)))
		if r.Run.Timeline.Cursor() != x.set.Start() {
			r.Run.Back()
		}
	case r.previousStop() >= 0:
		r.showCard(r.previousStop())
		r.reopenExperiment()
	case r.parent != nil:
		*r = *r.parent
		r.reopenExperiment()
	case r.Scene > 0:
		known := r.scenes[r.Scene-1].run != nil
		if err := r.switchScene(r.Scene - 1); err != nil || known {
			return err
		}
		r.skipToEnd() // enter the scene at its end
	}
	return nil
}

// AnswerOrder returns this student's display order of q's answers, as indexes into q.Answers.
func (r *Reader) AnswerOrder(q *script.Entry) []int { return narrate.ShuffleAnswers(r.Seed, q) }

// Answer answers the current question with the answer displayed at place, counting from 1.
func (r *Reader) Answer(place int) string {
	c := r.Card()
	if c.Kind != QuestionCard || r.Run.Lesson.Answers[c.Entry] != 0 || place < 1 || place > len(c.Entry.Answers) {
		return ""
	}
	return r.Run.Lesson.Answer(r.AnswerOrder(c.Entry)[place-1] + 1)
}

// Choices returns the faults or, if faults is false, the other steps that the exercise offers.
// Steps without effect are left out, and so are those that the picture hides.
func (r *Reader) Choices(faults bool) []engine.Choice {
	if r.Card().Kind != ExerciseCard || r.Run.Lesson.ExplainLostGoal() != "" {
		return nil
	}
	return r.choicesIn(r.Run.Timeline.Cursor().World, faults)
}

func (r *Reader) choicesIn(w *engine.World, faults bool) []engine.Choice {
	menu := r.Run.FaultModel()
	menu.NoIdle = true
	menu.Never = append(menu.Never[:len(menu.Never):len(menu.Never)], r.Run.Script.Head.Never...)
	if !faults {
		menu.Crashes, menu.Drops, menu.Dups, menu.Cuts = 0, 0, 0, 0
	}
	var out []engine.Choice
	known, hidden := map[engine.Choice]bool{}, strings.Fields(r.Card().Hidden)
	for _, c := range w.Enabled(&menu, nil) {
		if isFault(c) == faults && !known[c] && !isHiddenChoice(c, hidden) {
			known[c] = true
			out = append(out, c)
		}
	}
	return out
}

// isHiddenChoice reports whether c concerns a kind of message, or a node, that the picture leaves out.
func isHiddenChoice(c engine.Choice, hidden []string) bool {
	if c.Verb.OfMessage() {
		return slices.Contains(hidden, c.Kind) || slices.Contains(hidden, string(c.To))
	}
	return c.Verb == engine.CrashHost && slices.Contains(hidden, string(c.From))
}

func isFault(c engine.Choice) bool {
	switch c.Verb {
	case engine.CrashHost, engine.DropMsg, engine.DupMsg, engine.CutLink:
		return true
	}
	return false
}

// Take takes a step in the exercise, and then the routine steps that follow from it.
func (r *Reader) Take(c engine.Choice) string {
	before := r.Run.Timeline.Cursor()
	msg := r.Run.Take(c).Text
	if r.Run.Timeline.Cursor() != before {
		msg = r.Run.Lesson.takeRoutineSteps(msg)
	}
	r.ShowCardIfSolved()
	return msg
}

// ShowCardIfSolved shows the SolvedCard if the last step solved the exercise.
func (r *Reader) ShowCardIfSolved() {
	if r.Run.Lesson.IsJustSolved() {
		r.showCard(len(r.Run.Lesson.Cards()))
		r.ShowSolvedCard()
	}
}

// ShowSolvedCard shows the scene's SolvedCard, and reports whether it has one.
func (r *Reader) ShowSolvedCard() (isSolved bool) {
	for i, c := range r.Cards() {
		if c.Kind == SolvedCard {
			r.showCard(i)
			isSolved = true
		}
	}
	return isSolved
}

// CardIndex returns the index of the current card in Cards.
func (r *Reader) CardIndex() int { return min(r.card, len(r.Cards())-1) }

// Story returns the Story of the current scene or counterexample.
func (r *Reader) Story() *Story {
	here := &r.foundStory
	if r.parent == nil {
		here = &r.scenes[r.Scene].story
	}
	if *here == nil {
		*here, _ = StoryOf(r.Run.Inquiry.OriginalScript()) // cannot fail: the script has been opened before
		if cards := (*here).Cards; r.parent != nil {
			r.explainViolation(&cards[len(cards)-1].Card)
		}
	}
	return *here
}

// Restart restarts the exercise or, from the closing card, the lesson.
func (r *Reader) Restart() error {
	x := &r.Run.Lesson.exercise
	switch r.Card().Kind {
	case ExerciseCard:
		r.Run.Jump(x.set.Start())
		r.showCard(len(r.Cards()))
		return nil
	case RecapCard:
		return r.resetScenes(0)
	}
	if err := r.resetScenes(r.Scene); err != nil {
		return err
	}
	r.skipToEnd()
	return nil
}

// HasBack reports whether Back has an effect.
func (r *Reader) HasBack() bool {
	return !r.once && (r.parent != nil || r.Scene > 0 || r.previousStop() >= 0 || (r.Card().Kind == ExerciseCard && r.CanRestart()))
}

// CanRestart reports whether the current card offers Restart.
func (r *Reader) CanRestart() bool {
	switch c := r.Card(); c.Kind {
	case ExerciseCard:
		return c.Point != r.Run.Lesson.exercise.set.Start()
	case SolvedCard, RecapCard:
		return r.parent == nil
	}
	return false
}

// resetScenes discards the state of the scenes from index from on, and reopens that scene. Their
// recordings are kept.
func (r *Reader) resetScenes(from int) error {
	for i := from; i < len(r.scenes); i++ {
		if at := &r.scenes[i]; at.run != nil {
			r.unkept = append(r.unkept, at.run.Finish()...)
			*at = sceneState{story: at.story, length: at.length}
		}
	}
	r.Run = nil
	return r.switchScene(from)
}

// skipToEnd goes to the last card of the current scene, marking its questions and searches as done.
func (r *Reader) skipToEnd() {
	for r.Run.NextUnrevealedMove() != nil {
		r.Run.FollowScript()
	}
	r.markDoneBefore(len(r.Cards()))
	r.showCard(len(r.Cards()))
}

// Finish closes all runs of the lesson and returns what could not be saved.
func (r *Reader) Finish() []*SaveError {
	if r.parent != nil {
		return r.parent.Finish()
	}
	for i := range r.scenes {
		if s := r.scenes[i].run; s != nil {
			r.unkept = append(r.unkept, s.Finish()...)
		}
	}
	return r.unkept
}
