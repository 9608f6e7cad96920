package notes

import (
	"os"
	"slices"
	"time"

	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
)

// This file finds out what another process has on the projector.

// maxAge is how recently a lecture or a recording must have changed to be followed.
const maxAge = 3 * time.Hour

// projection is what the files say about the projector. The zero value means that they say nothing.
type projection struct {
	deck      int
	recording string // its path, or "" before the scene's first step
	isLecture bool   // a lecture has named the scene; otherwise it is only the one that was recorded last

	cursor playlist.Cursor // the zero value if it is unknown, as in plain mode

	changed time.Time
	size    int64 // of the recording, which can change twice within the resolution of a file's time
}

// findProjection returns the scene of the latest lecture. A run that has been recorded since then comes first, because a
// single scenario and plain mode keep no account of a lecture.
func findProjection(decks []deck) projection {
	sources := userdata.ReadSources()
	shown, recorded := findLecture(decks, sources), findLatestRecording(decks, sources)
	switch {
	case shown.isLecture && recorded.recording != "" && shown.recording == recorded.recording:
		shown.changed, shown.size = recorded.changed, recorded.size
	case recorded.changed.After(shown.changed):
		shown = recorded
	}

	if cursor := playlist.ReadCursor(); shown != (projection{}) && cursor.Recording == shown.recording {
		shown.cursor = cursor
	}
	return shown
}

// mayHaveSource reports whether a recording with the deck's name may be a run of its script. Files in different folders share names.
func (d *deck) mayHaveSource(source userdata.Source) bool {
	return !source.IsKnown || source.File == d.file || userdata.IsSameFile(source.File, d.file)
}

// findLecture returns the position of the latest lecture that is at one of the decks.
func findLecture(decks []deck, sources userdata.Sources) projection {
	for lecture, changed := range playlist.SavedLectures() {
		if time.Since(changed) > maxAge {
			break
		}

		at := lecture.Position()
		isShown := func(d deck) bool { return d.name == at.Name && d.mayHaveSource(sources.Of(at.Recording)) }
		i := at.Index // a playlist may have a scene twice
		if i < 0 || i >= len(decks) || !isShown(decks[i]) {
			i = slices.IndexFunc(decks, isShown)
		}
		if i >= 0 {
			return projection{deck: i, recording: at.Recording, isLecture: true, changed: changed}
		}
	}
	return projection{}
}

// findLatestRecording returns the most recently changed recording of any deck.
func findLatestRecording(decks []deck, sources userdata.Sources) (latest projection) {
	all, _ := userdata.List() // without the folder there are none
	for _, r := range all {
		i := slices.IndexFunc(decks, func(d deck) bool { return r.Of(d.name) && d.mayHaveSource(sources.Of(r.Path)) })
		if i < 0 {
			continue
		}

		info, err := os.Stat(r.Path)
		if err == nil && time.Since(info.ModTime()) <= maxAge && info.ModTime().After(latest.changed) {
			latest = projection{deck: i, recording: r.Path, changed: info.ModTime(), size: info.Size()}
		}
	}
	return latest
}
