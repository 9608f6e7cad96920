package runscreen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/course/catalog"
	"synod/ui/internal/widget/layout"
	"synod/ui/run"
	"synod/ui/show"
)

// CurrentScene returns the current scene of the playlist, or nil.
func (s *Screen) CurrentScene() *catalog.Scene { return s.playlist.Current() }

// SetPlaylist replaces the playlist without opening anything.
func (s *Screen) SetPlaylist(list catalog.Playlist) { s.playlist = list }

// OpenPlaylist replaces the playlist and opens its current scene.
func (s *Screen) OpenPlaylist(list catalog.Playlist) tea.Cmd {
	s.playlist.Scenes = list.Scenes
	return s.openScene(list.Index)
}

func (s *Screen) moveInPlaylist(by int) tea.Cmd { return s.openScene(s.playlist.Index + by) }

// openScene finishes the current run and opens a scene of the playlist at its start.
func (s *Screen) openScene(index int) tea.Cmd {
	scene := s.playlist.At(index)
	switch {
	case len(s.playlist.Scenes) == 0:
		return s.Notify(msgNoPlaylist)
	case index < 0:
		return s.Notify(msgFirstScene)
	case scene == nil:
		return s.Notify(run.MsgLastScene)
	}
	s.host.CloseScreens()
	if err := s.Open(scene.Script, scene.Name, ""); err != nil {
		return s.Notify(show.Clean(err.Error()))
	}
	s.playlist.Index = index
	if err := s.Compare(scene.Beside); err != nil {
		return s.Notify(show.Clean(err.Error()))
	}
	if s.host.Status() == "" && scene.LessonID() == "" { // for a lesson the header is enough, and the keys stay visible
		s.host.SetStatus(s.playlist.Position() + ": " + s.run.View.Title)
	}
	return nil
}

// findScene returns the scene of the playlist that has a script, or nil.
func (s *Screen) findScene(src *script.Script) *catalog.Scene {
	return s.playlist.At(slices.IndexFunc(s.playlist.Scenes, func(scene catalog.Scene) bool { return scene.Script == src }))
}

// OpenLecture opens a playlist of demonstrations in the presenter layout. Both last until the user leaves
// the screen.
func (s *Screen) OpenLecture(list catalog.Playlist) tea.Cmd {
	s.host.CloseScreens()
	s.picture, s.history = noPicture, ""
	s.setLayoutMode(layout.Presenter)
	return s.OpenPlaylist(list)
}

func (s *Screen) isLecturing() bool {
	scene := s.playlist.Current()
	return scene != nil && scene.Demonstration != nil
}

// followsDemonstration reports whether the cursor is on the script of a lecture's demonstration.
func (s *Screen) followsDemonstration() bool {
	return s.run.Demonstration != nil && s.run.Left() == s.run.Time.Cursor() && !s.run.Quizzing
}

// advanceDemonstration goes to the next stop. From the last it goes on to the contrast, and then to the
// next scene.
func (s *Screen) advanceDemonstration() tea.Cmd {
	r := s.run
	stops := r.Demonstration.Stops
	next, _ := slices.BinarySearch(stops, r.Time.Cursor().Step+1)
	switch {
	case next < len(stops):
		r.Home() // the current line may be a detour
		return s.seekAhead(stops[next])
	case s.hasContrastToShow():
		return s.showContrast()
	case s.playlist.Next() == nil:
		return s.Notify(msgLectureOver)
	}
	return s.moveInPlaylist(1)
}

// retreatDemonstration undoes advanceDemonstration.
func (s *Screen) retreatDemonstration() tea.Cmd {
	stops := s.run.Demonstration.Stops
	next, _ := slices.BinarySearch(stops, s.run.Time.Cursor().Step)
	switch {
	case s.mode != nil && s.plan.isSummary:
		return tea.Batch(s.Notify(""), s.CloseMode())
	case next > 0:
		return s.seekStep(stops[next-1])
	case s.playlist.Index == 0:
		return s.Notify(msgFirstScene)
	}
	return tea.Batch(s.moveInPlaylist(-1), s.playToEnd(nil))
}
