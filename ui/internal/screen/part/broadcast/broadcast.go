// Package broadcast is the presenter's side of a live lecture. It publishes the run on the screen,
// without the speaker's notes or the answers to open questions, and counts the audience's votes.
package broadcast

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
)

// Config is where a lecture is published. It mirrors tui.Lecture.
type Config struct {
	Feed  *live.Feed
	Room  *live.Room
	Cards *live.Feed
	URL   string
	Reach string

	Problem <-chan string
}

// Lecture tracks what the audience has been sent. A nil Lecture has no audience; all methods accept one.
type Lecture struct {
	config  Config
	problem string // from Config.Problem

	lastEvent  live.Event // without its text, for detecting changes
	lastView   string     // see presenterState.viewKey
	lastCard   live.Event
	lastNumber int  // of the latest poll, counted over all runs
	failing    bool // the last write to the feed failed

	// The rest is about the current run.
	recording *session.Journal
	feed      *rundoc.Feed
	polls     map[*script.Entry]int   // the number of each question's poll
	counts    map[*script.Entry][]int // votes per answer, once they are shown
	revealed  map[*script.Entry]bool  // the right answer was sent
	cardMaker *cards.Shown
	predicted prediction // the latest
}

// New returns a lecture that has published nothing yet.
func New(config Config) *Lecture {
	// Pages remember their votes by poll number, and outlive the program. So a restarted lecture needs other numbers.
	return &Lecture{config: config, lastNumber: rand.IntN(1 << 30)}
}

// AudienceMsg signals that followers have joined, left or voted, or that there is a problem.
type AudienceMsg struct{ Problem string }

// audienceInterval limits how often audience changes cause a redraw.
const audienceInterval = 100 * time.Millisecond

// WatchAudience returns the command that waits for the next AudienceMsg, or nil.
func (l *Lecture) WatchAudience() tea.Cmd {
	if l == nil || l.config.Room == nil {
		return nil
	}
	return func() tea.Msg {
		select {
		case problem := <-l.config.Problem:
			return AudienceMsg{problem}
		case <-l.config.Room.News():
			time.Sleep(audienceInterval)
			return AudienceMsg{}
		}
	}
}

// SetProblem adds a sentence to the invitation.
func (l *Lecture) SetProblem(problem string) { l.problem = problem }

// AudienceStatus returns "live" and the number of followers, for the header.
func (l *Lecture) AudienceStatus() string {
	switch {
	case l == nil:
		return ""
	case l.config.Room == nil:
		return "live"
	}
	return fmt.Sprintf("live: %d", l.config.Room.Tally().Pages)
}

// isPolling reports whether votes on a question are being collected and not shown yet.
func (l *Lecture) isPolling(q *script.Entry) bool {
	return l != nil && l.config.Room != nil && l.polls[q] != 0 && l.counts[q] == nil
}

// VoteStatus describes how many have voted on a question; "" without a poll or an audience.
func (l *Lecture) VoteStatus(q *script.Entry) string {
	if !l.isPolling(q) {
		return ""
	}
	tally := l.config.Room.Tally()
	if tally.Pages == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d have answered", tally.Answered(), max(tally.Pages, tally.Answered()))
}

// ShowVotes ends the poll on a question and makes its result visible. It reports false if there is
// no such poll or nobody has voted.
func (l *Lecture) ShowVotes(q *script.Entry) bool {
	if !l.isPolling(q) {
		return false
	}
	tally := l.config.Room.Tally()
	if tally.Question != l.polls[q] || tally.Answered() == 0 {
		return false
	}
	l.counts[q] = tally.Counts
	return true
}

// Counts returns the visible poll results of the current run, by question.
func (l *Lecture) Counts() map[*script.Entry][]int {
	if l == nil {
		return nil
	}
	return l.counts
}

// Projector is the presenter's screen. Either method returns nil if it shows no such thing.
type Projector interface {
	Pairing() *runview.Pairing
	Exhibit() *exhibit.Exhibit
}

// Publish sends the audience what has changed in the run and on the projector. l and r may be nil.
// Nothing is sent while the presenter covers a step of a comparison, or before the run's recording begins.
// Of consecutive failures only the first is returned, so that the presenter is told once.
func (l *Lecture) Publish(r *runview.Run, projector Projector) error {
	if l == nil || r == nil || !r.Journal.HasBegun() || (r.IsCovered() && projector.Pairing() != nil) {
		return nil
	}

	if l.recording != r.Journal {
		l.startRun(r)
	}
	newText, isWhole := l.feed.Update(r.History, findPublicStop(r))
	if isWhole {
		clear(l.revealed)
	}
	l.showVotesOnAnswered(r)

	state := l.captureState(r, projector)
	hasChanged := l.rememberState(state.event, state.viewKey)
	if !hasChanged && newText == "" {
		return nil
	}

	err := l.sendState(r, state, newText, isWhole)
	return l.suppressRepeatedFailure(err)
}

// presenterState is the content of the presenter's screen at one moment.
type presenterState struct {
	event      live.Event       // without the fields that are sent only once
	view       *exhibit.Exhibit // may be nil
	poll       int              // the number of the open poll, or 0
	viewKey    string           // identifies view and poll, for detecting changes
	comparison *runview.Pairing // may be nil
}

// captureState returns the content of the presenter's screen: the position in the run, the projector's view, any
// comparison with a second run, and the open question. It also opens or closes the poll to match that question.
func (l *Lecture) captureState(r *runview.Run, projector Projector) (state presenterState) {
	state.poll = l.updatePoll(r)
	state.event = l.describePosition(r)

	state.view = projector.Exhibit()
	if state.view != nil {
		state.viewKey = state.view.Key()
		state.event.Card = describeConclusion(state.view)
	}

	state.comparison = projector.Pairing()
	state.event.Beside = l.describePairing(r, state.comparison)

	state.viewKey += strconv.Itoa(state.poll)
	addOpenQuestion(&state.event, r, state.poll)
	return state
}

// sendState sends the presenter's state to the audience, together with the news that is sent only once: the new
// text of the recording, the right answers that have just been revealed, and the run's name if the text is whole.
func (l *Lecture) sendState(r *runview.Run, state presenterState, newText string, isWhole bool) error {
	event := state.event
	event.Text = newText
	event.Right = l.takeRevealedAnswers(r)
	if isWhole {
		event.Run = cmp.Or(r.Name, "run")
	}
	err := l.config.Feed.Put(event)

	// Web pages that do not run the program get a ready-made card, on a feed of their own.
	l.publishCard(r, state.view, state.comparison, state.poll)
	return err
}

// addOpenQuestion tells the followers that run the program, in event, which poll takes votes (Ask), whether a question
// is open (Asked), and whether the step's outcome is visible (Seen). A prediction is not in the recording, so only the
// cards have it.
func addOpenQuestion(event *live.Event, r *runview.Run, poll int) {
	if q := findPublicQuestion(r); q != nil && !isPrediction(r, q) {
		event.Ask, event.Asked, event.Seen = poll, true, !r.Lesson.HidesOutcome()
	}
}

// isPrediction reports whether the open question q was generated for the next step, and so is in no script.
func isPrediction(r *runview.Run, q *script.Entry) bool {
	return q != r.Lesson.GuestQuestion() && !slices.Contains(r.Lesson.Questions(), q)
}

// rememberState stores the latest event and the key of the projector's view, and reports whether either has changed
// since the previous call.
func (l *Lecture) rememberState(event live.Event, viewKey string) (hasChanged bool) {
	hasChanged = viewKey != l.lastView || !reflect.DeepEqual(event, l.lastEvent)
	l.lastEvent = event
	l.lastView = viewKey
	return hasChanged
}

// suppressRepeatedFailure records the result of sending an event. It returns err unless the previous one failed too.
func (l *Lecture) suppressRepeatedFailure(err error) error {
	wasFailing := l.failing
	l.failing = err != nil
	if wasFailing {
		return nil
	}
	return err
}

// startRun forgets what has been sent about the previous run.
func (l *Lecture) startRun(r *runview.Run) {
	l.recording = r.Journal
	l.feed = newFeed(r)
	l.cardMaker = nil
	l.predicted = prediction{}
	l.polls = map[*script.Entry]int{}
	l.counts = map[*script.Entry][]int{}
	l.revealed = map[*script.Entry]bool{}
}

// showVotesOnAnswered makes the audience's votes public for every question that the presenter has answered.
func (l *Lecture) showVotesOnAnswered(r *runview.Run) {
	for _, q := range r.Lesson.Questions() {
		isAnswered := r.Lesson.Answers[q] > 0
		if isAnswered {
			l.ShowVotes(q)
		}
	}
}

// describePosition returns an event with the presenter's step, and the answer and public votes of each question.
func (l *Lecture) describePosition(r *runview.Run) live.Event {
	event := live.Event{Labels: r.Timeline.Cursor().World.System().Labels()}
	event.At, event.End, event.Visits = l.feed.Position(r.History)

	for _, q := range l.feed.Questions() {
		event.Results = append(event.Results, l.describeResult(r, q))
	}
	return event
}

func (l *Lecture) describeResult(r *runview.Run, q *script.Entry) live.QuestionResult {
	return live.QuestionResult{Answer: r.Lesson.Answers[q], Counts: l.counts[q], Poll: l.polls[q]}
}

// updatePoll opens a poll on the open question and returns its number. If there is no
// such question, or its result is shown, it closes the poll and returns 0.
func (l *Lecture) updatePoll(r *runview.Run) int {
	number, answers := 0, 0
	if q := findPublicQuestion(r); q != nil && l.counts[q] == nil {
		// The room keeps only the latest poll, so an earlier question starts over as a new one.
		if l.polls[q] == 0 || l.polls[q] != l.lastNumber {
			l.lastNumber++
			l.polls[q] = l.lastNumber
		}
		number, answers = l.polls[q], len(q.Answers)
	}
	if l.config.Room != nil {
		l.config.Room.Ask(number, answers)
	}
	return number
}

// takeRevealedAnswers returns the unmasked text of the questions answered since the last call, by index.
func (l *Lecture) takeRevealedAnswers(r *runview.Run) map[int]string {
	var unmasked map[int]string
	for i, q := range l.feed.Questions() {
		if r.Lesson.Answers[q] == 0 || l.revealed[q] {
			continue
		}
		if unmasked == nil {
			unmasked = map[int]string{}
		}
		unmasked[i], l.revealed[q] = q.String(), true
	}
	return unmasked
}

// Close tells the audience that the lecture is over.
func (l *Lecture) Close() {
	if l == nil {
		return
	}
	_ = l.config.Feed.Put(live.Event{Over: true}) // on failure, followers see a lost connection
	if l.config.Cards != nil {
		l.lastCard.Over = true
		_ = l.config.Cards.Put(l.lastCard)
	}
}
