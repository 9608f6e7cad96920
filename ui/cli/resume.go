package cli

import (
	"cmp"
	"path/filepath"
	"slices"

	"synod/engine/script"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/runname"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// This file lets open --last return to the file or the lecture that the user has left.

// rememberSource records which file or playlist is open, so that open --last can return to it.
func (a *app) rememberSource(arg string) {
	if a.screen.noRecord || (!a.hasScreen() && !a.usesLineMode()) {
		return
	}

	kept := "" // for a pipe, a link, or a scenario, which its recordings name
	switch t := runname.Find(arg, ""); {
	case t.Kind == runname.Playlist:
		kept = t.Name
	case t.IsFile() && isRegularFile(t.Name):
		kept, _ = filepath.Abs(t.Name)
	}
	a.screen.opened = kept
	_ = userdata.KeepList(kept) // on failure, --last opens only the recording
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

// restoreUnrecordedScene reopens the last lecture if it stopped on a scene without a recording, such as a slide, and
// returns that scene. Otherwise it returns nil.
func (a *app) restoreUnrecordedScene(recordings []userdata.Recording) *tui.Scene {
	lecture := findLastLecture(recordings)
	if lecture == nil || lecture.Position().Recording != "" || !a.hasScreen() || a.usesLineMode() {
		return nil
	}

	_, _, kept := a.loadKeptSource("")
	isSaved := func(entry string) bool { return slices.Contains(lecture.Source().Entries, entry) }
	list := a.restoreLecture(lecture, kept, kept != nil && slices.ContainsFunc(a.screen.shown.Source().Entries, isSaved))
	if list == nil {
		a.screen.shown = nil
		return nil
	}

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

// findLectureLayout returns the layout of a lecture's last recording. One that has none gets the presenter's.
func findLectureLayout(lecture *playlist.Shown, recordings []userdata.Recording) string {
	if len(recordings) > 0 && lecture.IndexOf(recordings[0].Path) >= 0 {
		if layout := userdata.KeptLayout(recordings[0].Path); slices.Contains(tui.Layouts, layout) {
			return layout
		}
	}
	return "presenter"
}

// mentionUnfinishedLecture tells the user of --last, if that would continue the playlist that is being opened.
func (a *app) mentionUnfinishedLecture() {
	recordings, _ := userdata.ListByUse() // without them, a lecture may still have stopped on a slide
	last := findLastLecture(recordings)
	if last == nil {
		return
	}

	stopped, opened := last.Source(), a.screen.shown.Source()
	isMidway := last.Position().Index < len(stopped.Entries)-1
	if isMidway && stopped.IsSameAs(opened) {
		a.lastWarning = cmp.Or(a.lastWarning, "To continue your last lecture instead, quit and run synod open --last.")
	}
}

// loadKeptSource is loadScriptOrPlaylist for what rememberSource has recorded for a recording, which may be "". Its results
// are zero if there is nothing.
func (a *app) loadKeptSource(recording string) (s *script.Script, name string, list []tui.Scene) {
	if kept := userdata.KeptList(recording); kept != "" {
		a.screen.opened = kept
		if s, name, list, err := a.loadScriptOrPlaylist(kept); err == nil {
			return s, name, list
		}
	}
	return nil, "", nil
}

// restoreSource returns the script that r was recorded from, if its lecture or the remembered file or playlist still
// has it. It reopens a playlist at that entry.
func (a *app) restoreSource(r *userdata.Recording) *script.Script {
	file, name, list := a.loadKeptSource(r.Path)
	if list != nil || !r.Of(name) {
		file = nil
	}

	index := -1
	if lecture := playlist.FindShown(r.Path); lecture != nil {
		list = a.restoreLecture(lecture, list, findSceneOf(r, list) >= 0)
		index = lecture.IndexOf(r.Path)
	}
	if index < 0 { // r is from plain mode or an earlier release, or its entry has been edited
		index = findSceneOf(r, list)
	}
	if index < 0 || list == nil {
		a.screen.shown = nil
		return file
	}

	a.screen.playlist, a.screen.scene = list, index
	a.screen.shown.MoveTo(playlist.Position{Index: index, Name: list[index].Name, Recording: r.Path})
	return list[index].Script
}

// restoreLecture continues the account of a lecture, and returns its scenes, or nil. kept is the remembered playlist,
// which may have edits from the break. If it shares no scene with the lecture, or is another playlist, the account
// supplies the entries.
func (a *app) restoreLecture(lecture *playlist.Shown, kept []tui.Scene, sharesScene bool) []tui.Scene {
	ofKept, saved := a.screen.shown, lecture.Source()
	a.screen.shown = lecture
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

// findSceneOf returns the index of the first scene that has a recording's name, or -1.
func findSceneOf(r *userdata.Recording, list []tui.Scene) int {
	return slices.IndexFunc(list, func(s tui.Scene) bool { return r.Of(s.Name) })
}
