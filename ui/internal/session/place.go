package session

import (
	"cmp"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/userdata"
)

// Place returns the reader's position, to be saved: the card, and the recording that holds the
// answers and the steps of the exercise.
func (r *Reader) Place() userdata.Place {
	if r.parent != nil {
		at := r.parent.Place()
		at.Found = "" // the counterexample is not saved, so only another search shows the rest of it
		return at
	}
	r.recordingPath = cmp.Or(r.Run.Journal.Path(), r.recordingPath) // remember it for after the recording is closed
	at := userdata.Place{Scene: r.Lesson.Scenes[r.Scene].Name, Card: r.CardIndex(), Run: r.recordingPath, At: r.Run.Timeline.Cursor().ID()}
	x := &r.Run.Lesson.exercise
	at.Hints, at.Given, at.Guide = x.helped, x.hints, x.guide
	at.Seen, at.Of = r.Progress()
	at.Found = r.Run.Lesson.Trials[r.Card().Entry]
	return at
}

// SavePlace saves the reader's place if it has changed.
func (r *Reader) SavePlace() {
	if r.parent != nil || r.apart {
		return
	}
	at, id := r.Place(), r.Lesson.ID
	if at == r.saved {
		return
	}
	r.saved = at
	r.Run.Lesson.Progress.update(func(p *userdata.Progress) {
		if p.Places == nil {
			p.Places = map[string]userdata.Place{}
		}
		p.Places[id], p.Last = at, id
	})
}

// MarkViewOnly marks the lesson as only being viewed: the place is not saved until the student moves on,
// and never for a recording from outside the student's own folder.
func (r *Reader) MarkViewOnly() {
	r.saved = r.Place()
	r.apart = r.recordingPath != "" && filepath.Dir(r.recordingPath) != userdata.Folder()
}

// IsDetached reports whether this reading leaves the student's saved place unchanged.
func (r *Reader) IsDetached() bool { return r.apart }

// BackTo returns to card c after the student has explored the run freely.
func (r *Reader) BackTo(c Card) {
	r.Run.InSandbox = false
	r.Run.Jump(c.position())
	r.showCard(r.card)
}

// RecordingText returns the lesson's current run as a recording, even if none is being saved.
func (r *Reader) RecordingText() string {
	if r.parent != nil {
		return r.parent.RecordingText()
	}
	return r.Run.Journal.CompleteText()
}

// SceneOf reports whether s, called name, is an unchanged scene of the built-in course, and returns
// its lesson and index.
func SceneOf(s *script.Script, name string) (l presets.Lesson, at int, ok bool) {
	if s.Head.Lesson.ID == "" || s.Head.Encoding != 0 {
		return l, 0, false
	}
	l, _ = presets.FindLesson(s.Head.Lesson.ID)
	at = slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Name == name && p.Script.Print() == s.Print() })
	return l, at, at >= 0
}

// LoadSavedPlace returns the student's saved place in a lesson, and its recording if that is readable. The
// Scene is empty if there is no such place.
func LoadSavedPlace(lesson string) (at userdata.Place, kept *script.Script) {
	if p, err := userdata.ReadProgress(); err == nil {
		at = p.Places[lesson]
	}
	if at.Run != "" {
		kept, _ = ReadRecording(at.Run) // without it, the card alone is restored
	}
	return at, kept
}

// OpenScene opens a scene of a lesson at a step, a mark or a point. If to is empty, it resumes at the
// saved place was, provided that scene is the first one or the saved one.
func OpenScene(
	l presets.Lesson, scene int, to string, was userdata.Place, kept *script.Script, open func(presets.Preset) (*Session, error),
) (r *Reader, msg string, err error) {
	if to == "" && was.Scene != "" && (scene == 0 || was.Scene == l.Scenes[scene].Name) {
		return ReopenAtPlace(l, was, kept, open)
	}
	if r, err = NewReader(l, scene, open); err == nil && to != "" {
		r.GoTo(to)
	}
	return r, "", err
}

// ReopenAtPlace reopens a lesson at a saved place. kept is that place's recording, or nil. If the lesson
// has changed since, ReopenAtPlace goes to a nearby card and says so in msg.
func ReopenAtPlace(
	l presets.Lesson, to userdata.Place, kept *script.Script, open func(presets.Preset) (*Session, error),
) (r *Reader, msg string, err error) {
	// The scenes are sorted by name. If the saved one has been removed, the student goes on with the next.
	scene := max(0, slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Name >= to.Scene }))
	if l.Scenes[scene].Name != to.Scene && scene > 0 {
		r, err = NewReader(l, scene, open)
		return r, msgOtherLesson, err
	}
	if r, err = NewReader(l, scene, open); err != nil {
		return nil, "", err
	}
	if to.Card >= 0 && r.Lesson.Scenes[scene].Name == to.Scene && !r.isOfThisWording(to) {
		to.Card, to.Found = r.nearestCard(to), ""
	}
	create := r.Run.Journal.Create // the replayed steps are already on disk; the next step starts a new file
	r.Run.Journal.Create = nil
	isRetaken := kept != nil && r.Run.Journal.ReplayRecording(kept)

	// If the narrated run has changed, the recorded steps leave it before its exercise. Play it first, then.
	if isRetaken && r.Run.Lesson.exercise.set == nil && reachesExercise(kept, r.Run.Script) {
		if r, err = NewReader(l, scene, open); err != nil {
			return nil, "", err
		}
		r.Run.Journal.Create = nil
		r.skipToEnd()
		isRetaken, to.Card = r.Run.Journal.ReplayRecording(kept), -1
	}
	if kept != nil && !isRetaken {
		if to.Card < 0 {
			to.Card = r.chapterStartCard()
		}
		if r, err = NewReader(l, scene, open); err != nil {
			return nil, "", err
		}
		r.Run.Journal.Create = nil
		kept, msg = nil, msgOtherLesson
	}
	for len(r.Cards()) <= to.Card && r.Run.NextUnrevealedMove() != nil {
		r.Run.FollowScript()
	}
	if kept != nil {
		r.recordingPath = to.Run
		r.Run.Lesson.IsJustSolved()
		if p := r.Run.Timeline.Find(to.At); p != nil && to.At != "" {
			r.Run.Jump(p)
		}
	}
	if to.Card < 0 {
		to.Card = r.cardAtCursor()
	}
	x := &r.Run.Lesson.exercise
	x.helped, x.hints, x.guide = to.Hints, to.Given, to.Guide
	r.markDoneBefore(to.Card)
	r.showCard(to.Card)
	if trial := r.PendingTrial(); trial != nil && to.Found != "" && msg == "" {
		r.Run.Lesson.Trials[trial] = to.Found
	}
	r.Run.Journal.Create = create
	return r, msg, nil
}

// reachesExercise reports whether a recording of a scene has the mark at which the scene's exercise begins.
func reachesExercise(kept, scene *script.Script) bool {
	return slices.ContainsFunc(kept.Entries, func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == scene.Head.Lesson.Begins })
}

// ReopenFromRecording opens the lesson that recording kept belongs to, at its end or at the point at.At. ok is
// false if it is not a recording of an unmodified built-in lesson.
func ReopenFromRecording(
	kept *script.Script, at userdata.Place, open func(presets.Preset) (*Session, error),
) (r *Reader, msg string, ok bool) {
	name, digest, _ := strings.Cut(kept.Head.From, " ")
	p, ok := presets.Find(name)
	if !ok || kept.Head.Encoding == 0 || p.Name != name {
		return nil, "", false
	}
	l, ok := presets.FindLesson(p.Script.Head.Lesson.ID)
	current, recorded := &p.Script.Head, &kept.Head
	hasOtherLabels := recorded.Config.Labels != "" && recorded.Config.Labels != current.Config.Labels // a lesson may gain labels
	other := current.Protocol != recorded.Protocol || hasOtherLabels || !slices.Equal(current.Config.Off, recorded.Config.Off) ||
		!slices.Equal(current.Config.Mutations, recorded.Config.Mutations) || !recorded.Config.Edition.IsCurrent()
	if !ok || other || (digest == p.Digest() && !reflect.DeepEqual(current.Config.Settings, recorded.Config.Settings)) {
		return nil, "", false // its rules or settings were changed
	}
	at.Scene, at.Card = name, -1
	r, msg, err := ReopenAtPlace(l, at, kept, open)
	return r, msg, err == nil
}

// cardAtCursor returns the index of the card for the cursor's point: the first unfinished one, or
// else the last.
func (r *Reader) cardAtCursor() (at int) {
	p := r.Run.LastScriptedUpToCursor()
	for i, c := range r.Cards() {
		if c.position() != p && c.Kind != ExerciseCard {
			continue
		}
		at = i
		if (c.Kind == QuestionCard && r.Run.Lesson.Answers[c.Entry] == 0) || (c.Kind == TrialCard && r.Run.Lesson.Trials[c.Entry] == "") {
			break
		}
	}
	return at
}

// chapterStartCard returns the index of the first card of the current chapter.
func (r *Reader) chapterStartCard() (at int) {
	for i, c := range r.Cards()[:r.cardAtCursor()+1] {
		if c.Title != "" {
			at = i
		}
	}
	return at
}

// GoTo goes to the first card at a step, a mark or a point such as "b7". With AtEnd it goes to the
// scene's last card, which is its exercise if it has one.
func (r *Reader) GoTo(at string) {
	if at == AtEnd {
		r.skipToEnd()
		return
	}

	r.Run.PlayTo(at)
	target := r.Run.Timeline.Cursor()
	cards := r.Cards()
	card := slices.IndexFunc(cards, func(c Card) bool { return c.Point == target })
	card = max(card, 0) // if the target has no card, show the scene's first
	r.markDoneBefore(card)
	r.showCard(card)
}

// markDoneBefore marks the questions and searches before a card as done, so that they are not asked
// again.
func (r *Reader) markDoneBefore(card int) {
	for _, c := range r.Cards()[:min(max(card, 0), len(r.Cards()))] {
		switch {
		case c.Kind == QuestionCard && r.Run.Lesson.Answers[c.Entry] == 0:
			r.Run.Lesson.Answers[c.Entry] = firstCorrectAnswer(c.Entry)
		case c.Kind == TrialCard && r.Run.Lesson.Trials[c.Entry] == "":
			r.Run.Lesson.Trials[c.Entry] = noteTriedBefore
		}
	}
}
