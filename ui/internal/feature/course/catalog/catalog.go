// Package catalog lists what can be opened: presets, the lessons of the course, missed questions
// and playlists.
package catalog

import (
	"fmt"
	"slices"
	"sync"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
)

// Presets and Lessons return only the headers, which is enough for lists and much faster to read.
var (
	Presets = sync.OnceValue(presets.Cards)
	Lessons = sync.OnceValue(presets.CourseCards)
)

// LessonsByTrack returns Lessons in the order of the tracks.
func LessonsByTrack() (lessons []presets.Lesson) {
	for _, track := range tracks.All() {
		for _, l := range Lessons() {
			if slices.Contains(track.Lessons, l.ID) {
				lessons = append(lessons, l)
			}
		}
	}
	return lessons
}

// course returns the lessons with their whole scripts.
var course = sync.OnceValue(presets.Course)

// Scene is an entry of a playlist. tui.Scene is its public part.
type Scene struct {
	Name     string
	Script   *script.Script
	Question *script.Entry // a missed question to ask again; nil to open the script at its start
	Beside   *Beside       // nil if the scene is not a comparison

	Demonstration *playbook.Demonstration // what Script plays out, or nil
	Address       string                  // in a lecture under Present, the name that reopens the lecture at this scene
	LastRun       *SceneRun               // the one that goes on if the scene is entered again, or nil
}

// SceneRun is the recording of a scene that has been left.
type SceneRun struct {
	Path string // "" if it has no file
	Text string
}

// Beside names the second run of a comparison. It mirrors tui.Beside.
type Beside struct {
	Words string         // a branch, a preset or a change of settings
	Open  *script.Script // if set, the second run's script; Words is then its name
}

// LessonID returns the lesson that the scene belongs to, or "". The scene may be nil.
func (s *Scene) LessonID() string {
	if s == nil {
		return ""
	}
	return s.Script.Head.Lesson.ID
}

// Playlist is a list of scenes and the position in it.
type Playlist struct {
	Scenes    []Scene
	Index     int
	IsLecture bool // it is one of the lectures under Present

	Source playlist.Source // empty unless the scenes are those of a lecture
}

// At returns the scene at an index, or nil.
func (p *Playlist) At(i int) *Scene {
	if i < 0 || i >= len(p.Scenes) {
		return nil
	}
	return &p.Scenes[i]
}

// Current returns the current scene, or nil.
func (p *Playlist) Current() *Scene { return p.At(p.Index) }

// Next returns the scene after the current one, or nil.
func (p *Playlist) Next() *Scene { return p.At(p.Index + 1) }

// Position describes the position for the header; "" without a playlist.
func (p *Playlist) Position() string {
	current := p.Current()
	switch id := current.LessonID(); {
	case current == nil:
		return ""
	case current.Question == nil && id != "":
		return "lesson " + id // "L1" alone is also the name of a learner
	}
	return fmt.Sprintf("%d of %d in the list", p.Index+1, len(p.Scenes))
}

// Course returns all scenes of the course, positioned at the first one of a lesson. The index is
// -1 if there is no such lesson.
func Course(lessonID string) Playlist {
	p := Playlist{Index: -1}
	for _, l := range course() {
		if l.ID == lessonID {
			p.Index = len(p.Scenes)
		}
		for _, scene := range l.Scenes {
			p.Scenes = append(p.Scenes, Scene{Name: scene.Name, Script: scene.Script})
		}
	}
	return p
}

// LessonOf returns the lesson of the course that a script belongs to.
func LessonOf(s *script.Script) (presets.Lesson, bool) {
	if s.Head.Lesson.ID == "" {
		return presets.Lesson{}, false
	}
	for _, l := range course() {
		if l.ID == s.Head.Lesson.ID {
			return l, true
		}
	}
	return presets.Lesson{}, false
}

// MissedQuestions returns a scene for each question that the user got wrong, oldest first. The
// error is from reading the saved progress.
func MissedQuestions() ([]Scene, error) {
	progress, err := userdata.ReadProgress()
	var scenes []Scene
	for _, missed := range progress.Missed {
		l, ok := presets.FindLesson(missed.Lesson)
		if !ok {
			continue
		}
		for _, p := range l.Scenes {
			for i := range p.Script.Entries {
				if e := &p.Script.Entries[i]; e.Kind == script.Ask && e.Text == l.CurrentWording(missed.Question) {
					scenes = append(scenes, Scene{Name: p.Name, Script: p.Script, Question: e})
				}
			}
		}
	}
	return scenes, err
}

// DescribeBestRun returns the sentence about the user's shortest solution of an exercise.
func DescribeBestRun(steps, par int) string {
	return fmt.Sprintf("Done: your best run has %s%s.", narrate.FormatSteps(steps), session.FormatPar(par))
}
