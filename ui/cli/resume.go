package cli

import (
	"path/filepath"
	"slices"

	"synod/engine/script"
	"synod/ui"
	"synod/ui/internal/file/playlist"
	"synod/ui/internal/runname"
	"synod/ui/store"
)

// This file lets open --last return to the file or the lecture in which a recording was made.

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
	_ = store.KeepList(kept) // on failure, --last opens only the recording
}

// restoreSource returns the script that r was recorded from, if its lecture or the remembered file or playlist still
// has it. It reopens a playlist at that entry.
func (a *app) restoreSource(r *store.Recording) *script.Script {
	var list []ui.Scene
	var file *script.Script
	if kept := store.KeptList(); kept != "" {
		s, name, scenes, err := a.loadScriptOrPlaylist(kept)
		if err == nil && scenes == nil && r.Of(name) {
			file = s
		}
		list = scenes
	}

	index := -1
	if lecture := playlist.FindShown(r.Path); lecture != nil {
		list = a.restoreLecture(lecture, list, r)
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

// restoreLecture continues the account of the lecture in which r was recorded, and returns its scenes, or nil. kept is the
// remembered playlist, which may have edits from the break. If it is another one, the account supplies the entries.
func (a *app) restoreLecture(lecture *playlist.Shown, kept []ui.Scene, r *store.Recording) []ui.Scene {
	ofKept, saved := a.screen.shown, lecture.Source()
	a.screen.shown = lecture
	if findSceneOf(r, kept) >= 0 && ofKept.Source().Title == saved.Title {
		lecture.SetSource(ofKept.Source())
		return kept
	}

	scenes, err := a.loadPlaylist(source{name: lecture.Path(), text: []byte(saved.Format())})
	if err != nil {
		a.warnf("only this run of the lecture is resumed: %s", err)
		return nil
	}
	list, loaded := splitScenes(scenes, saved.Title)
	lecture.SetSource(loaded)
	return list
}

// findSceneOf returns the index of the first scene that has a recording's name, or -1.
func findSceneOf(r *store.Recording, list []ui.Scene) int {
	return slices.IndexFunc(list, func(s ui.Scene) bool { return r.Of(s.Name) })
}
