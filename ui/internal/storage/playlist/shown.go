package playlist

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"synod/ui/internal/storage/userdata"
)

// Source is what a playlist says about its scenes.
type Source struct {
	Title string
	File  string // its absolute path, or "" if it has none
	// Entries has the lines for each scene, without notes. Paths are absolute, so that any playlist can have these lines.
	Entries []string
}

// IsSameAs reports whether two sources may be versions of one playlist: they have the same file or the same title.
func (s Source) IsSameAs(other Source) bool {
	return s.Title == other.Title || (s.File != "" && s.File == other.File)
}

// Format returns the text of a playlist with the title and the entries.
func (s Source) Format() string {
	return "# " + s.Title + "\n\n" + strings.Join(s.Entries, "\n\n") + "\n"
}

// Shown is the account of one lecture: which scenes of its playlist the class has seen, and with which what-ifs.
type Shown struct {
	state     shownState
	path      string // of its file, or "" before the first Save
	isChanged bool   // since the last Save
	saveErr   error  // of the last Save
}

// shownState is the part of Shown that outlasts the process.
type shownState struct {
	Title    string        `json:"title"`
	File     string        `json:"file,omitempty"`
	Scenes   []*shownScene `json:"scenes"`
	Position Position      `json:"position"`
}

type shownScene struct {
	Entry     string `json:"entry"`
	IsShown   bool   `json:"shown,omitempty"`
	IsRemoved bool   `json:"removed,omitempty"` // from the playlist, after it was shown

	// File names in the folder of recordings, or the paths of renamed ones. A scene has several if its settings were changed.
	Recordings []string `json:"recordings,omitempty"`
	WhatIfs    []string `json:"whatIfs,omitempty"` // those of Recordings that have one
}

// Position is what a lecture has on the screen.
type Position struct {
	Index     int    `json:"index"`               // of the scene in its playlist
	Name      string `json:"name"`                // of the scene
	Recording string `json:"recording,omitempty"` // its path, or "" before the scene's first step
}

// NewShown begins a lecture.
func NewShown(source Source) *Shown {
	s := &Shown{}
	s.SetSource(source)
	return s
}

// Source returns the lecture's playlist.
func (s *Shown) Source() Source {
	source := Source{Title: s.state.Title, File: s.state.File}
	for _, scene := range s.listScenes() {
		source.Entries = append(source.Entries, scene.Entry)
	}
	return source
}

// SetSource replaces the playlist, which the lecturer may have edited during a break. A scene that was shown stays in the
// hand-out even if its entry is gone, but one whose entry was only reworded has the new text.
func (s *Shown) SetSource(source Source) {
	s.rewordEntries(source.Entries)

	scenes := make([]*shownScene, len(source.Entries))
	isNew := map[*shownScene]bool{}
	for i, entry := range source.Entries {
		scenes[i] = &shownScene{Entry: entry}
		isNew[scenes[i]] = true
	}

	next := 0 // the index after the last old scene that has been placed
	for _, old := range s.state.Scenes {
		i := slices.IndexFunc(scenes, func(scene *shownScene) bool { return isNew[scene] && scene.Entry == old.Entry })
		old.IsRemoved = i < 0
		switch {
		case i >= 0:
			scenes[i] = old
			next = i + 1
		case old.IsShown:
			scenes = slices.Insert(scenes, next, old)
			next++
		}
	}

	s.state.Title, s.state.File, s.state.Scenes = source.Title, cmp.Or(source.File, s.state.File), scenes
	s.isChanged = true
}

// rewordEntries gives each scene that the entries lack the text of the new entry that has replaced it. That is one of the same
// scene or, for a slide in a playlist that is as long as before, the slide at the same index.
func (s *Shown) rewordEntries(entries []string) {
	scenes := s.listScenes()
	isNew := func(entry string) bool {
		return !slices.ContainsFunc(s.state.Scenes, func(scene *shownScene) bool { return scene.Entry == entry })
	}
	isLost := func(entry string) bool { return !slices.Contains(entries, entry) }

	for _, scene := range scenes {
		if !isLost(scene.Entry) {
			continue
		}
		if i := slices.IndexFunc(entries, func(entry string) bool { return isSameScene(scene.Entry, entry) && isNew(entry) }); i >= 0 {
			scene.Entry = entries[i]
		}
	}

	if len(entries) != len(scenes) {
		return
	}
	for i, scene := range scenes {
		areSlides := slideTitle(scene.Entry) != "" && slideTitle(entries[i]) != ""
		if areSlides && isLost(scene.Entry) && isNew(entries[i]) {
			scene.Entry = entries[i]
		}
	}
}

// isSameScene reports whether two entries are slides with one title, or runs of one script with the same settings. A file
// may have moved to another folder.
func isSameScene(old, entry string) bool {
	if slideTitle(old) != "" || slideTitle(entry) != "" {
		return slideTitle(old) == slideTitle(entry)
	}

	oldName, oldSettings := splitRunEntry(old)
	name, settings := splitRunEntry(entry)
	switch {
	case oldSettings != settings:
		return false
	case !filepath.IsAbs(oldName) || !filepath.IsAbs(name): // a built-in scenario or a link
		return oldName == name
	}

	_, err := os.Stat(oldName)
	hasMoved := err != nil && filepath.Base(oldName) == filepath.Base(name)
	return hasMoved || userdata.IsSameFile(oldName, name)
}

// splitRunEntry returns the script that an entry names, without the point at which it opens, and the value of its --with.
func splitRunEntry(entry string) (name, settings string) {
	name, settings, _ = strings.Cut(besideOption.ReplaceAllString(entry, ""), " --with ")
	return openingPoint.ReplaceAllString(name, ""), settings
}

// openingPoint matches the step or the mark after the name of a script.
var openingPoint = regexp.MustCompile(`@[^@./\\]*$`)

// slideTitle returns the title of the slide in an entry, or "" if the entry is a run.
func slideTitle(entry string) string {
	line, _, _ := strings.Cut(entry, "\n")
	title, _ := cutSlideMark(line)
	return title
}

// listScenes returns a scene for each entry of the playlist.
func (s *Shown) listScenes() []*shownScene {
	return slices.DeleteFunc(slices.Clone(s.state.Scenes), func(scene *shownScene) bool { return scene.IsRemoved })
}

// Add notes that the scene at an index of the playlist was shown. recording is a path, or "" for a scene without steps.
// A later call for the same recording replaces hasWhatIf.
func (s *Shown) Add(index int, recording string, hasWhatIf bool) {
	scene := s.listScenes()[index]
	if !scene.IsShown {
		scene.IsShown, s.isChanged = true, true
	}
	if recording != "" {
		s.setMember(&scene.Recordings, filepath.Base(recording), true)
		s.setMember(&scene.WhatIfs, filepath.Base(recording), hasWhatIf)
	}
}

// Remove forgets a recording of the scene at an index, because a later one has all of its run.
func (s *Shown) Remove(index int, recording string) {
	scene := s.listScenes()[index]
	s.setMember(&scene.Recordings, filepath.Base(recording), false)
	s.setMember(&scene.WhatIfs, filepath.Base(recording), false)
}

// LastRecordingOf returns the path of the latest automatic recording of the scene at an index, or "".
func (s *Shown) LastRecordingOf(index int) string {
	scenes := s.listScenes()
	if index >= len(scenes) {
		return ""
	}

	for _, name := range slices.Backward(scenes[index].Recordings) {
		if !filepath.IsAbs(name) {
			return filepath.Join(userdata.Folder(), name)
		}
	}
	return ""
}

// setMember adds a name to a list, or removes it.
func (s *Shown) setMember(names *[]string, name string, isMember bool) {
	switch i := slices.Index(*names, name); {
	case isMember && i < 0:
		*names = append(*names, name)
	case !isMember && i >= 0:
		*names = slices.Delete(*names, i, i+1)
	default:
		return
	}
	s.isChanged = true
}

// IndexOf returns the index in the playlist of the scene that has a recording, or -1.
func (s *Shown) IndexOf(recording string) int {
	return slices.IndexFunc(s.listScenes(), func(scene *shownScene) bool {
		return slices.Contains(scene.Recordings, filepath.Base(recording))
	})
}

// EntryOf returns the entry of the scene that has an automatic recording, even if the playlist no longer has it, or "".
// s may be nil.
func (s *Shown) EntryOf(recording string) string {
	if s == nil {
		return ""
	}
	for _, scene := range s.state.Scenes {
		if slices.Contains(scene.Recordings, filepath.Base(recording)) {
			return scene.Entry
		}
	}
	return ""
}

// Position returns what the lecture last had on the screen.
func (s *Shown) Position() Position { return s.state.Position }

// MoveTo notes what the lecture has on the screen.
func (s *Shown) MoveTo(p Position) {
	if p != s.state.Position {
		s.state.Position, s.isChanged = p, true
	}
}

// HasBegun reports whether the lecture has a recording, or is past its first scene.
func (s *Shown) HasBegun() bool {
	isRecorded := func(scene *shownScene) bool { return len(scene.Recordings) > 0 }
	return s.state.Position.Index > 0 || slices.ContainsFunc(s.state.Scenes, isRecorded)
}

// HasWhatIf reports whether any scene has a what-if. Otherwise the original playlist will do as a hand-out.
func (s *Shown) HasWhatIf() bool {
	return slices.ContainsFunc(s.state.Scenes, func(scene *shownScene) bool { return len(scene.WhatIfs) > 0 })
}

// listHandOut returns the playlist of the scenes that were shown. A recording takes the place of each scene with a what-if,
// unless the class has also seen a run of that scene without one.
func (s *Shown) listHandOut() Source {
	list := Source{Title: s.state.Title}
	for _, scene := range s.state.Scenes {
		if scene.IsShown && (len(scene.WhatIfs) == 0 || len(scene.WhatIfs) < len(scene.Recordings)) {
			list.Entries = append(list.Entries, scene.Entry)
		}
		for _, recording := range scene.WhatIfs {
			list.Entries = append(list.Entries, recording+besideOption.FindString(scene.Entry))
		}
	}
	return list
}

// besideOption matches the end of an entry that names a second run, which its recording does not hold.
var besideOption = regexp.MustCompile(` --beside .*`)
