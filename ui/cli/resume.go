package cli

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"synod/engine/script"
	"synod/ui/internal/session/document"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/runname"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// This file lets open --last return to the file or the lecture that the user has left.

// rememberSource records which file or playlist is open, so that open --last can return to it.
func (a *app) rememberSource(arg string) {
	kept := "" // for a pipe, a link, or a scenario, which its recordings name
	switch t := runname.Find(arg, ""); {
	case t.Kind == runname.Playlist:
		kept = t.Name
	case t.IsFile() && isRegularFile(t.Name):
		kept, _ = filepath.Abs(t.Name)
		if !userdata.IsSameFile(kept, t.Name) { // the name has ".." after a linked folder
			kept = userdata.RealPath(t.Name)
		}
	}
	a.screen.opened = kept

	if !a.screen.noRecord && (a.hasScreen() || a.usesLineMode()) {
		_ = userdata.KeepList(kept) // on failure, --last opens only the recording
	}
}

// findLastRun returns what --last may continue: a lecture or nil, and recordings in the order in which to try them. Unless name is "",
// they are those of that playlist, file or scenario.
func (a *app) findLastRun(name string) (*playlist.Shown, []userdata.Recording, error) {
	recordings, err := userdata.ListByUse()
	if err != nil || name == "" {
		return findLastLecture(recordings), recordings, err
	}

	s, runName, list, err := a.loadScriptOrPlaylist(name)
	if err != nil {
		return nil, nil, err
	}

	var lecture *playlist.Shown
	if list == nil {
		recordings = newRunFinder(s, runName, userdata.ReadSources()).findRuns(recordings)
	} else {
		lecture = findLectureOf(a.screen.shown.Source())
		recordings = slices.DeleteFunc(recordings, func(r userdata.Recording) bool {
			return lecture == nil || filepath.Base(r.Path) != filepath.Base(lecture.Position().Recording)
		})
	}

	switch {
	case lecture == nil && len(recordings) == 0:
		return nil, nil, usageErrorf("there is no earlier run of %s; to begin one, leave out --last", name)
	case len(recordings) == 0 && (!a.hasScreen() || a.usesLineMode()):
		return nil, nil, usageErrorf("the last lecture of %s can only be continued on the full screen", name)
	case len(recordings) == 0: // it has stopped on a slide, or that scene's recording is gone
		at := lecture.Position()
		lecture.MoveTo(playlist.Position{Index: at.Index, Name: at.Name})
	}
	a.rememberSource(name)
	return lecture, recordings, nil
}

// findLectureOf returns the last lecture that was given from a playlist, or nil. The title counts only for a lecture without a
// file, because the playlists of a course may share theirs.
func findLectureOf(list playlist.Source) *playlist.Shown {
	file, _ := os.Stat(list.File) // nil for a built-in playlist
	for lecture := range playlist.SavedLectures() {
		isOfList := lecture.Source().Title == list.Title
		if own, err := os.Stat(lecture.Source().File); err == nil {
			isOfList = os.SameFile(own, file)
		}
		if isOfList && lecture.HasBegun() {
			return lecture
		}
	}
	return nil
}

// findLastLecture returns the lecture that was the user's last run, or nil. recordings are those of userdata.ListByUse.
func findLastLecture(recordings []userdata.Recording) *playlist.Shown {
	for lecture, changed := range playlist.SavedLectures() {
		if !lecture.HasBegun() { // its program was killed, or is still open
			continue
		}
		if len(recordings) == 0 || lecture.IndexOf(recordings[0].Path) >= 0 || recordings[0].Used.Before(changed) {
			return lecture
		}
		break
	}
	return nil
}

// restoreUnrecordedScene reopens a lecture, which may be nil, if it stopped on a scene without a recording, such as a slide,
// and returns that scene. Otherwise it returns nil.
func (a *app) restoreUnrecordedScene(lecture *playlist.Shown) *tui.Scene {
	if lecture == nil || lecture.Position().Recording != "" || !a.hasScreen() || a.usesLineMode() {
		return nil
	}

	_, _, kept := a.loadKeptSource(lecture, "")
	list := a.restoreLecture(lecture, kept, false)
	if list == nil {
		a.screen.shown = nil
		return nil
	}
	return a.returnToPosition(lecture, list)
}

// returnToPosition makes the scene at a lecture's position the current one, without a run to continue, and returns it.
func (a *app) returnToPosition(lecture *playlist.Shown, list []tui.Scene) *tui.Scene {
	index := findPosition(lecture.Position(), list)
	a.screen.playlist, a.screen.scene = list, index
	lecture.MoveTo(playlist.Position{Index: index, Name: list[index].Name})
	return &list[index]
}

// findPosition returns the index of a position in a playlist that may have been edited since. A slide that has been
// reworded has a new name, so it is known only by its index.
func findPosition(at playlist.Position, list []tui.Scene) int {
	index := min(max(0, at.Index), len(list)-1)
	named := slices.IndexFunc(list, func(s tui.Scene) bool { return s.Name == at.Name })
	if list[index].Name != at.Name && named >= 0 {
		return named
	}
	return index
}

// findLectureLayout returns the layout of a lecture's last recording. If that is not known, it is the presenter's.
func findLectureLayout(lecture *playlist.Shown, recordings []userdata.Recording) string {
	if len(recordings) > 0 && lecture.IndexOf(recordings[0].Path) >= 0 {
		if layout := userdata.KeptLayout(recordings[0].Path); slices.Contains(tui.Layouts, layout) {
			return layout
		}
	}
	return "presenter"
}

// mentionUnfinishedLecture tells the user of --last, if the last lecture of the playlist that is being opened has stopped midway.
func (a *app) mentionUnfinishedLecture() {
	last := findLectureOf(a.screen.shown.Source())
	if last != nil && last.Position().Index < len(last.Source().Entries)-1 {
		a.lastWarning = cmp.Or(a.lastWarning, "To continue your last lecture instead, quit and run this command with --last.")
	}
}

// loadKeptSource is loadScriptOrPlaylist for the file of a lecture, or else for what rememberSource has recorded. The lecture
// may be nil, and the recording "". Its results are zero if there is nothing.
func (a *app) loadKeptSource(lecture *playlist.Shown, recording string) (s *script.Script, name string, list []tui.Scene) {
	kept := cmp.Or(a.screen.opened, userdata.KeptList(recording))
	if lecture != nil && isRegularFile(lecture.Source().File) {
		kept = lecture.Source().File
	}

	if kept != "" {
		a.screen.opened = kept
		if s, name, list, err := a.loadScriptOrPlaylist(kept); err == nil {
			return s, name, list
		}
	}
	return nil, "", nil
}

// restoreSource returns the script that r was recorded from, if its lecture or the remembered file or playlist still
// has it. It reopens a playlist at that entry. lecture is the one in which r was made, or nil. If r's entry has
// been deleted, or now has another script or other settings, the lecture is reopened at that place, and the result is nil.
func (a *app) restoreSource(r *userdata.Recording, lecture *playlist.Shown) *script.Script {
	file, name, list := a.loadKeptSource(lecture, r.Path)
	sources := userdata.ReadSources()
	isOfFile := list == nil && file != nil && !document.IsAutomatic(file.File) && newRunFinder(file, name, sources).mayBeRun(*r)
	if !isOfFile {
		file = nil
	}

	index := findSceneOf(r, list, sources) // plain mode and earlier releases keep no account
	if lecture != nil {
		list = a.restoreLecture(lecture, list, index >= 0)
		index = lecture.IndexOf(r.Path)
	}

	switch {
	case lecture != nil && list != nil && index < 0:
		a.returnToPosition(lecture, list)
		return nil
	case list == nil || index < 0:
		a.screen.shown = nil
		return file
	}

	a.screen.playlist, a.screen.scene = list, index
	a.screen.shown.MoveTo(playlist.Position{Index: index, Name: list[index].Name, Recording: r.Path})
	return list[index].Script
}

// restoreLecture continues the account of a lecture, and returns its scenes, or nil. kept is the remembered playlist,
// which may have edits from the break. If it shares no scene with the lecture, or is another playlist, the account
// supplies the entries. hasLastRun says that kept has the script of the run that is being resumed.
func (a *app) restoreLecture(lecture *playlist.Shown, kept []tui.Scene, hasLastRun bool) []tui.Scene {
	ofKept, saved := a.screen.shown, lecture.Source()
	a.screen.shown = lecture

	isSaved := func(entry string) bool { return slices.Contains(saved.Entries, entry) }
	sharesScene := hasLastRun || (kept != nil && slices.ContainsFunc(ofKept.Source().Entries, isSaved))
	if sharesScene && ofKept.Source().IsSameAs(saved) {
		lecture.SetSource(ofKept.Source())
		return kept
	}

	scenes, err := a.loadPlaylist(source{name: lecture.Path(), text: []byte(saved.Format())})
	if err != nil {
		a.warnf("only the last run of the lecture is resumed: %s", err)
		return nil
	}
	list, loaded := splitScenes(scenes, saved.Title)
	lecture.SetSource(loaded)
	return list
}

// findSceneOf returns the index of the first scene that a recording may be a run of, or -1.
func findSceneOf(r *userdata.Recording, list []tui.Scene, sources userdata.Sources) int {
	return slices.IndexFunc(list, func(s tui.Scene) bool { return newRunFinder(s.Script, s.Name, sources).mayBeRun(*r) })
}
