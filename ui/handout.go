package ui

import (
	"slices"
	"time"

	"synod/engine/timeline"
	"synod/ui/internal/file/playlist"
	"synod/ui/internal/file/shellword"
	"synod/ui/internal/screen/runview"
)

// This file lets a lecturer hand out the scenes that the class has seen, with the what-ifs.

func init() {
	playlist.SetSource = func(o any, source playlist.Source) { o.(*Options).playlistSource = source }
}

// noteShown adds a run that has just been finished to the scenes that were shown, if it is one of a playlist. recording
// is the path of its recording, which a run gets with its first step, or "".
func (a *app) noteShown(r *runview.Run, recording string) {
	list := a.runScreen.Playlist()
	scene := list.Current()
	if scene == nil || scene.Name != r.Name || list.Index >= len(list.Source.Entries) {
		return
	}

	switch {
	case recording != "" && hasWhatIf(r):
		a.shown.Add(list.Source, list.Index, recording)
	case recording != "" || scene.Script.Choices() == 0:
		a.shown.Add(list.Source, list.Index, "")
	}
}

// hasWhatIf reports whether the user has added a step to a run's script, and not undone it.
func hasWhatIf(r *runview.Run) bool {
	isUsers := func(p *timeline.Point) bool {
		return r.Inputs.InvolvesUser(p) && !r.IsScripted(p) && !r.Moments.IsHidden(p)
	}
	return slices.ContainsFunc(r.Time.Branches(), func(b *timeline.Branch) bool { return slices.ContainsFunc(b.Points, isUsers) })
}

// offerHandOut writes the playlist of the scenes that were shown, if any had a what-if. It returns the lines that
// tell the user so.
func (a *app) offerHandOut() []string {
	switch path, err := a.shown.Write(); {
	case err != nil:
		return []string{"The list of the scenes that you showed could not be saved: " + err.Error()}
	case path != "":
		page := "lecture-" + time.Now().Format(time.DateOnly) + ".html"
		return []string{"To hand out the scenes that you showed, with your what-ifs:", "synod export " + shellword.Quote(path) + " -o " + page}
	}
	return nil
}
