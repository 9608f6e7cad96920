package tui

import (
	"cmp"
	"os"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/shellword"
)

// handOuts keeps the account of each lecture up to date, so that the lecturer can hand out the scenes that the class has
// seen. It saves every change at once, because the program may be killed. The zero value is ready.
type handOuts struct {
	lectures []*playlist.Shown // the last one is under way
	source   playlist.Source   // of the last one
	open     map[*runview.Run]notedRun
	cursor   playlist.Cursor // as it was saved last
}

// notedRun is what the account has about a run.
type notedRun struct {
	recording string // its path, or "" before the first step
	hasWhatIf bool
	isOwnFile bool // the run's script is itself a recording of this lecture
}

// beginHandOut starts to keep a lecture's account, unless this program writes no files.
func (a *app) beginHandOut(lecture *playlist.Shown) {
	if lecture == nil || a.options.NoRecord || a.options.inBrowser() {
		return
	}

	h := &a.handOuts
	h.lectures = append(h.lectures, lecture)
	h.source = lecture.Source()
	h.open = map[*runview.Run]notedRun{}

	list := a.runScreen.Playlist()
	for i := range list.Scenes {
		path := lecture.LastRecordingOf(i)
		if text, err := os.ReadFile(path); err == nil {
			list.Scenes[i].LastRun = &catalog.SceneRun{Path: path, Text: string(text)}
		}
	}

	// A resumed run gets a recording of its own only with its next step.
	if resumed := lecture.Position().Recording; resumed != "" {
		h.open[a.runScreen.Run()] = notedRun{recording: resumed, isOwnFile: a.options.Source == nil}
	}
	a.noteCurrentRun()
}

// noteCurrentRun updates the account of the lecture, and tells the speaker's notes which step is on the projector.
func (a *app) noteCurrentRun() {
	h, r, list := &a.handOuts, a.runScreen.Run(), a.runScreen.Playlist()
	h.noteCurrent(r, list)
	if r != nil {
		r.Document.MoveDraft(r.Journal.Path())
	}

	var cursor playlist.Cursor
	switch {
	case r == nil, r.Journal.OnDemand, a.options.inBrowser():
	case h.findLecture(r, list) != nil:
		cursor = locateCursor(r, h.open[r].recording)
	case a.runScreen.IsPresenting() && r.Journal.Path() != "":
		cursor = locateCursor(r, r.Journal.Path())
	}

	if cursor != h.cursor {
		h.cursor = cursor
		cursor.Save()
	}
}

// locateCursor returns the position of a run that has the given recording.
func locateCursor(r *runview.Run, recording string) playlist.Cursor {
	at := r.Timeline.Cursor()
	if r.Running && !r.IsScripted(at) { // its steps have no notes, and need not be saved one by one
		return playlist.Cursor{Recording: recording, Step: playlist.OffScript}
	}

	cursor := playlist.Cursor{Recording: recording, Step: at.Step, Fingerprint: at.World.Fingerprint()}
	if tour := r.History.Tour(rundoc.Lecture); r.History.FindCursor(tour) >= 0 {
		cursor.Visit = tour.Stops[r.History.FindCursor(tour)].ID
	}
	return cursor
}

// findLecture returns the lecture that is under way if r plays its current scene, and otherwise nil.
func (h *handOuts) findLecture(r *runview.Run, list catalog.Playlist) *playlist.Shown {
	scene := list.Current()
	if r == nil || scene == nil || list.Index >= len(h.source.Entries) || !slices.Equal(list.Source.Entries, h.source.Entries) {
		return nil
	}

	resumed := userdata.Recording{Name: r.Name} // such a run is named after its recording
	if r.Name != scene.Name && !resumed.Of(scene.Name) {
		return nil
	}
	return h.lectures[len(h.lectures)-1]
}

// findNoted returns what the account has about a run. That of a scene which is entered again begins with its last recording.
func (h *handOuts) findNoted(r *runview.Run) notedRun {
	noted := h.open[r]
	noted.recording = cmp.Or(noted.recording, r.Journal.Resumed)
	return noted
}

// noteCurrent notes the run on the screen, which may be nil.
func (h *handOuts) noteCurrent(r *runview.Run, list catalog.Playlist) {
	lecture := h.findLecture(r, list)
	if lecture == nil {
		return
	}

	noted := h.findNoted(r)
	if r.Running { // its steps must not get slower as it grows
		noted.hasWhatIf = noted.hasWhatIf || noted.isWhatIf(r, r.Timeline.Cursor())
	} else {
		noted.hasWhatIf = noted.findWhatIf(r, list.Current().Script)
	}
	noted.addTo(lecture, list, r.Journal.Path())
	h.open[r] = noted

	isFoundRun := r.Journal.OnDemand // the model checker's steps are not the scene's
	if !isFoundRun {
		lecture.MoveTo(playlist.Position{Index: list.Index, Name: list.Current().Name, Recording: noted.recording})
	}
	lecture.Save()
}

// noteFinished notes a run that has been closed. A recording that could not be saved is not handed out.
func (h *handOuts) noteFinished(r *runview.Run, list catalog.Playlist, recording string, isSaved bool) {
	noted := h.findNoted(r)
	delete(h.open, r)

	if lecture := h.findLecture(r, list); lecture != nil {
		noted.hasWhatIf = isSaved && noted.findWhatIf(r, list.Current().Script)
		noted.addTo(lecture, list, recording)
		lecture.Save()
	}
}

// addTo adds the run to a lecture, unless its scene has only been skipped. recording is the file that the run writes,
// or "". It has the whole run, and thus replaces any earlier file.
func (n *notedRun) addTo(lecture *playlist.Shown, list catalog.Playlist, recording string) {
	previous := n.recording
	n.recording = cmp.Or(recording, previous)
	if previous != "" && previous != n.recording {
		lecture.Remove(list.Index, previous)
	}

	if n.recording != "" || list.Current().Script.Choices() == 0 {
		lecture.Add(list.Index, n.recording, n.hasWhatIf)
	}
}

// findWhatIf reports whether the user has added a step or a text to a scene, or has changed it otherwise.
func (n *notedRun) findWhatIf(r *runview.Run, scene *script.Script) bool {
	isAdded := func(e *script.Entry) bool {
		return !slices.ContainsFunc(scene.Entries, func(old script.Entry) bool { return old.Kind == e.Kind && old.Text == e.Text })
	}

	isChanged := r.Journal.Edits() > 0 || r.IsDraft || r.IsVariant()
	return isChanged || slices.ContainsFunc(r.History.Doc().Visits(), func(v *rundoc.Visit) bool {
		return n.isWhatIf(r, v.At) || (n.isOwnFile && slices.ContainsFunc(v.Text(), isAdded))
	})
}

// isWhatIf reports whether the user has added the step to p to the scene, and not undone it.
func (n *notedRun) isWhatIf(r *runview.Run, p *timeline.Point) bool {
	return r.Inputs.InvolvesUser(p) && (n.isOwnFile || !r.IsScripted(p)) && !r.History.Doc().IsCut(p)
}

// closeLectures closes all lectures, and returns the lines that tell the user how to hand out each one that had a what-if.
func (h *handOuts) closeLectures() (lines []string) {
	for _, lecture := range h.lectures {
		switch err := lecture.Close(); {
		case !lecture.HasWhatIf():
		case err != nil:
			lines = append(lines, "The list of the scenes that you showed could not be saved: "+err.Error())
		default:
			command := "synod export " + shellword.Quote(lecture.Path()) + " -o " + shellword.Quote(lecture.PageName())
			lines = append(lines, "To hand out the scenes that you showed, with your what-ifs:", command)
		}
	}
	return lines
}
