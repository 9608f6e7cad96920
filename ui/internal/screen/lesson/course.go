package lesson

import (
	"path/filepath"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

// Host is what lessons need from the shell.
type Host interface {
	screen.Host
	// ShowLesson brings a newly opened lesson to the front.
	ShowLesson(s *Screen)
	// ShowPanes shows a lesson's run on the run screen while the lesson stays open.
	ShowPanes(r *runview.Run, list catalog.Playlist)
	// PlayRole starts a Decide round in the named role. Leaving it returns to the lesson.
	PlayRole(name string) tea.Cmd
	// DiagramOptions returns how the run screen draws the sequence diagram.
	DiagramOptions() pane.SequenceOptions
	// Legible adapts the label of a key to the terminal's character set.
	Legible(label string) string
	ReportUnsaved(runs []*session.SaveError)
}

// Course opens lessons, and remembers where the user left each one.
type Course struct {
	host  Host
	env   *runview.Env
	touch bool
	// places has the lessons left since the program started, so that they resume even with NoRecord.
	places map[string]savedPlace
	// isReviewed is set once the open lesson has asked its missed questions again. It does so only once.
	isReviewed bool
}

type savedPlace struct {
	at        userdata.Place
	recording string
}

// NewCourse returns a course. With touch, answers are Buttons instead of lines of the card.
func NewCourse(host Host, env *runview.Env, touch bool) *Course {
	return &Course{host: host, env: env, touch: touch, places: map[string]savedPlace{}}
}

// Open opens a lesson where the user left it, or at its start.
func (c *Course) Open(id string) error {
	l, ok := presets.FindLesson(id)
	if !ok {
		return userdata.ErrNone
	}
	return c.openScene(l, 0, "")
}

// OpenScript opens a script as a lesson and reports whether it could. That needs an unchanged
// scene of the course, or a recording of one that is opened at its end.
func (c *Course) OpenScript(s *script.Script, name, at string) bool {
	if s.Head.Lesson.ID == "" {
		return false
	}
	isRecording := s.Head.Encoding != 0
	if isRecording {
		return (at == "" || at == session.AtEnd) && !s.Changed() && c.OpenRecording(s, userdata.Place{Run: s.File})
	}
	l, scene, ok := session.SceneOf(s, name)
	return ok && c.openScene(l, scene, at) == nil
}

// OpenRecording opens the lesson of a recording and reports whether it could. If the recording is
// the user's saved place, the lesson resumes there; otherwise that place is left as it is.
func (c *Course) OpenRecording(s *script.Script, at userdata.Place) bool {
	if path, err := filepath.Abs(at.Run); err == nil {
		at.Run = path
	}
	if progress, err := userdata.ReadProgress(); err == nil && !c.env.NoRecord {
		for id, place := range progress.Places {
			if place.Run == at.Run || (place.Run == "" && id == s.Head.Lesson.ID && isLatestRecording(at.Run)) {
				return c.Open(id) == nil
			}
		}
	}
	reader, status, ok := session.ReopenFromRecording(s, at, c.startRecordedRun)
	if ok {
		c.host.CloseScreens()
		c.showReader(reader, status, nil)
		reader.MarkViewOnly()
	}
	return ok
}

// isLatestRecording reports whether path is the user's latest recording. A scene has none before its
// first step, so that of the previous scene stands for it.
func isLatestRecording(path string) bool {
	last, err := userdata.Last()
	return err == nil && last.Path == path
}

// openScene opens a scene of a lesson at a point; see session.OpenScene.
func (c *Course) openScene(l presets.Lesson, scene int, at string) error {
	c.host.CloseScreens()
	place, recording := c.lastPlace(l.ID)
	reader, status, err := session.OpenScene(l, scene, at, place, recording, c.startRecordedRun)
	if err != nil {
		return err
	}
	s := c.showReader(reader, status, nil)

	s.isLinked = at != ""
	isFinished := place.Of > 0 && place.Seen == place.Of
	if s.isLinked || isFinished {
		opening, _ := reader.Progress()
		s.looksUpTo = max(opening, place.Seen)
	}
	s.keepPlace()
	return nil
}

// lastPlace returns where the user left a lesson and the recording up to there, or zero values.
func (c *Course) lastPlace(id string) (at userdata.Place, recording *script.Script) {
	if place, ok := c.places[id]; ok {
		recording, _ = script.Parse("", []byte(place.recording))
		return place.at, recording
	}
	if c.env.NoRecord {
		return at, nil
	}
	return session.LoadSavedPlace(id)
}

func (c *Course) startRecordedRun(p presets.Preset) (*session.Session, error) {
	s, err := session.Open(p.Script, c.env.Protocols)
	if err != nil {
		return nil, err
	}
	s.Inquiry.Yield = c.env.Yield
	s.Journal.Start(c.env.Program, p.Name, c.env.Recorder(p.Name))
	if !c.env.NoRecord {
		s.Lesson.EnableProgressSaving()
	}
	return s, nil
}

// showReader puts a lesson on the screen. review is nil unless missed questions are being asked again.
func (c *Course) showReader(reader *session.Reader, status string, review *review) *Screen {
	// The student's stored seed shuffles the multiple-choice answers. Without it, they are in the default order.
	if !c.env.NoRecord {
		reader.Seed, _ = userdata.Seed()
	}
	c.isReviewed = false // so that this lesson's missed questions are asked again at its end

	s := &Screen{
		host:     c.host,
		course:   c,
		reader:   reader,
		review:   review,
		runs:     map[*session.Session]*runview.Run{},
		networks: map[networkKey]*network.Network{},
	}
	s.keys = c.host.Bind(s.bindings())

	c.host.SetStatus(status)
	c.host.ShowLesson(s)
	return s
}

// review is a series of missed questions that are asked again: those of one lesson at its end, or
// all of them on request.
type review struct {
	remaining  []catalog.Scene // after the current one
	allLessons bool            // the list follows, instead of the lesson's last card
}

// ReviewAll asks every missed question again.
func (c *Course) ReviewAll() tea.Cmd {
	missed, err := catalog.MissedQuestions()
	switch {
	case err != nil:
		return c.notifyError(err)
	case len(missed) == 0:
		return c.host.Notify(msgNothingMissed)
	}
	return c.Review(missed)
}

// Review asks one or more missed questions again, and then shows the list.
func (c *Course) Review(missed []catalog.Scene) tea.Cmd { return c.askAgain(missed, true) }

// askAgain opens the first of the questions at its place in its lesson.
func (c *Course) askAgain(missed []catalog.Scene, allLessons bool) tea.Cmd {
	first := missed[0]
	l, _ := presets.FindLesson(first.LessonID())
	scene := slices.IndexFunc(l.Scenes, func(p presets.Preset) bool { return p.Name == first.Name })
	if scene < 0 {
		return c.host.Notify(narrate.Clean("there is no lesson with the question '" + first.Question.Text + "'"))
	}
	c.host.CloseScreens()
	reader, err := session.OpenForReview(l, scene, first.Question, func(p presets.Preset) (*session.Session, error) {
		s, err := session.Open(p.Script, c.env.Protocols)
		if err == nil && !c.env.NoRecord {
			s.Lesson.EnableProgressSaving()
		}
		return s, err
	})
	if err != nil {
		return c.notifyError(err)
	}
	c.showReader(reader, "", &review{missed[1:], allLessons})
	return nil
}

// returnFromReview reopens a lesson at its last card, where the user left it for the review.
func (c *Course) returnFromReview(id string) tea.Cmd {
	err := c.Open(id)
	c.isReviewed = true
	return c.notifyError(err)
}

// missedIn returns the questions of a lesson that the student answered wrongly, to be asked again at its end. It
// returns nil if they have just been asked again, or if progress is not stored.
func (c *Course) missedIn(id string) []catalog.Scene {
	if c.env.NoRecord || c.isReviewed {
		return nil
	}
	missed, err := catalog.MissedQuestions()
	if err != nil {
		return nil // ReviewAll reports it
	}
	return slices.DeleteFunc(missed, func(s catalog.Scene) bool { return s.LessonID() != id })
}

// notifyError shows err, unless it is nil.
func (c *Course) notifyError(err error) tea.Cmd {
	if err == nil {
		return nil
	}
	return c.host.Notify(narrate.Clean(err.Error()))
}

// lessonAfter returns the header of the next lesson in the track, or nil.
func lessonAfter(id string) *presets.Lesson {
	all, next := catalog.Lessons(), tracks.After(id)
	if i := slices.IndexFunc(all, func(l presets.Lesson) bool { return l.ID == next }); i >= 0 {
		return &all[i]
	}
	return nil
}
