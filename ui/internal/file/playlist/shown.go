package playlist

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"synod/ui/store"
)

// Source is what a playlist says about its scenes.
type Source struct {
	Title string
	// Entries has the lines for each scene, without notes. Paths are absolute, so that any playlist can have these lines.
	Entries []string
}

// SetSource stores a Source in a *ui.Options, which has no public field for it. Package ui sets the function.
var SetSource func(options any, source Source)

// Shown collects the scenes that a lecturer has shown, in order to hand them out. The zero value is ready.
type Shown struct {
	titles []string // of the playlists, in the order in which they were opened
	scenes []*shownScene
}

type shownScene struct {
	playlist, index int
	entry           string
	whatIfs         []string // the paths of the recordings that have one
}

// Add notes that the scene at an index of a playlist was shown. whatIf is the path of its recording if the lecturer has
// left its script, and otherwise "". A scene may be shown several times.
func (s *Shown) Add(source Source, index int, whatIf string) {
	if !slices.Contains(s.titles, source.Title) {
		s.titles = append(s.titles, source.Title)
	}

	scene := &shownScene{playlist: slices.Index(s.titles, source.Title), index: index, entry: source.Entries[index]}
	at, isKnown := slices.BinarySearchFunc(s.scenes, scene, func(a, b *shownScene) int {
		return cmp.Or(a.playlist-b.playlist, a.index-b.index)
	})
	if !isKnown {
		s.scenes = slices.Insert(s.scenes, at, scene)
	}
	if whatIf != "" {
		s.scenes[at].whatIfs = append(s.scenes[at].whatIfs, whatIf)
	}
}

// Write saves the scenes as a playlist beside the recordings, and returns its path. A recording takes the place of each
// scene with a what-if. Without any, it writes nothing and returns "", because the original playlist will do.
func (s *Shown) Write() (path string, err error) {
	var entries []string
	for _, scene := range s.scenes {
		if scene.whatIfs == nil {
			entries = append(entries, scene.entry)
		}
		for _, recording := range scene.whatIfs {
			entries = append(entries, filepath.Base(recording)+besideOption.FindString(scene.entry))
			path = max(path, pathBeside(recording)) // a recording's name begins with its time
		}
	}
	if path == "" {
		return "", nil
	}

	removeOutdated()
	return path, store.Replace(path, store.Text("# "+s.titles[0]+"\n\n"+strings.Join(entries, "\n\n")+"\n"))
}

// besideOption matches the end of an entry that names a second run, which its recording does not hold.
var besideOption = regexp.MustCompile(` --beside .*`)

// shownSuffix ends the name of a playlist that Shown has written.
const shownSuffix = "-shown.txt"

// pathBeside returns the path of the playlist whose last what-if is in a recording.
func pathBeside(recording string) string {
	return strings.TrimSuffix(recording, ".synod") + shownSuffix
}

// removeOutdated deletes the playlists of earlier lectures whose last recording is gone, and which thus no longer play.
func removeOutdated() {
	recordings, err := store.List()
	if err != nil {
		return
	}

	files, _ := os.ReadDir(store.Folder())
	for _, file := range files {
		path := filepath.Join(store.Folder(), file.Name())
		isInUse := slices.ContainsFunc(recordings, func(r store.Recording) bool { return pathBeside(r.Path) == path })
		if strings.HasSuffix(path, shownSuffix) && !isInUse {
			_ = os.Remove(path) // tried again after the next lecture
		}
	}
}
