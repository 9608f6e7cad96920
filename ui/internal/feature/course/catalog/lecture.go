package catalog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/rehearsal"
	"synod/ui/internal/storage/playlist"
)

// This file lists the lectures under Present, and finds their scenes by name.

const (
	// The IDs of the lectures that are not about one protocol.
	shortLectureID = playbook.ShortLecture
	classID        = "class"
	secondClassID  = "second"

	// openingScenario comes before the demonstrations of the short lecture.
	openingScenario = "one-round"
)

// classPlaylists has the built-in playlists that Present offers, by the IDs of their lectures.
var classPlaylists = map[string]string{classID: "first-class", secondClassID: "second-class"}

// Lecture is an entry of the menu Present.
type Lecture struct {
	Title string
	id    string // shortLectureID, a key of classPlaylists, or the protocol whose demonstrations it has
	// restored is a key of replacedScenes, or "". That scene takes the place of its successor.
	restored string
}

// Lectures returns the short lecture on Paxos and quorums, the two classes, and a lecture for each featured protocol.
func Lectures() []Lecture {
	lectures := []Lecture{
		{Title: "why Paxos is safe, and why R + W > N", id: shortLectureID},
		{Title: classPlaylists[classID] + ": Paxos and quorums in 90 minutes", id: classID},
		{Title: classPlaylists[secondClassID] + ": disks, logs and real systems", id: secondClassID},
	}
	for _, l := range playbook.Listings() {
		if l.Name != "" {
			lectures = append(lectures, Lecture{Title: l.Name + ": all guided scenarios", id: l.Protocol})
		}
	}
	return lectures
}

// Playlist returns the lecture's scenes.
func (l Lecture) Playlist(protocols script.Registry) (Playlist, error) {
	list := Playlist{IsLecture: true, Source: playlist.Source{Title: l.pageTitle()}}
	for _, e := range l.listEntries() {
		scene, err := e.load(protocols)
		if err != nil {
			return Playlist{}, err
		}
		list.Scenes = append(list.Scenes, scene)
		list.Source.Entries = append(list.Source.Entries, e.format())
	}
	return list, nil
}

// pageTitle returns the title of the page on which the lecture is handed out.
func (l Lecture) pageTitle() string {
	if class, isClass := presets.FindPlaylist(classPlaylists[l.id]); isClass {
		return class.Title
	}
	return narrate.Capitalize(l.Title)
}

// FindDemonstration returns the playlist of a lecture, positioned at the scene that has an address such as
// "present-raft-2".
func FindDemonstration(address string, protocols script.Registry) (Playlist, bool) {
	address = strings.TrimSuffix(address, playbook.NoContrastSuffix)
	lecture, index := locate(address)
	if index < 0 {
		return Playlist{}, false
	}

	list, err := lecture.Playlist(protocols)
	list.Index = index
	return list, err == nil
}

// FindScene returns the scene that has a name such as "present-raft-2", without playing the rest of its lecture.
// A slide exists only within its lecture.
func FindScene(name string, protocols script.Registry) (Scene, bool) {
	e, ok := findEntry(name)
	if !ok || e.slide != nil {
		return Scene{}, false
	}
	scene, err := e.load(protocols)
	return scene, err == nil
}

// DemonstrationOf returns the demonstration of the given name, if s is its script. s may start at another step.
// With other settings the summary may be untrue, so the result is nil.
func DemonstrationOf(s *script.Script, name string, protocols script.Registry) *playbook.Demonstration {
	isUsersFile := s.File != "" && s.File != name
	if isUsersFile {
		return nil
	}

	scene, ok := FindScene(name, protocols)
	if !ok || scene.Demonstration == nil {
		return nil
	}
	scene.Script.Head.Begin = s.Head.Begin
	if scene.Script.Print() != s.Print() {
		return nil
	}
	return scene.Demonstration
}

// entry is a scene of a lecture that has not been loaded: a demonstration, a slide, or else a built-in scenario.
type entry struct {
	name      string
	address   string
	protocol  string
	begin     int                 // the step at which a built-in scenario opens, or 0 for its own
	challenge *playbook.Challenge // nil unless it is a demonstration
	slide     *playlist.Slide     // nil unless it is a slide
}

// format returns the entry as a playlist has it.
func (e entry) format() string {
	if e.slide != nil {
		return e.slide.Format()
	}
	if e.begin > 0 {
		return e.name + "@" + strconv.Itoa(e.begin)
	}
	return e.name
}

// load returns the entry's scene.
func (e entry) load(protocols script.Registry) (Scene, error) {
	if e.slide != nil {
		s, err := e.slide.Script()
		if err != nil {
			return Scene{}, err
		}
		return Scene{Name: s.File, Address: e.address, Script: s}, nil
	}

	if e.challenge == nil {
		preset, ok := presets.Find(e.name)
		if !ok {
			return Scene{}, fmt.Errorf("there is no scenario '%s'", e.name)
		}
		s := preset.Script
		if e.begin > 0 {
			trimmed := *s
			trimmed.Head.Begin = e.begin
			s = &trimmed
		}
		return Scene{Name: e.name, Address: e.address, Script: s}, nil
	}

	s, demonstration, err := rehearsal.PlayOut(playbook.Guided{Name: e.name, Protocol: e.protocol, Challenge: e.challenge}, protocols)
	if err != nil {
		return Scene{}, fmt.Errorf("%s: %w", e.challenge.Title, err)
	}
	return Scene{Name: e.name, Address: e.address, Script: s, Demonstration: demonstration}, nil
}

// findEntry returns the entry at an address, which may be followed by playbook.NoContrastSuffix.
func findEntry(name string) (entry, bool) {
	address, omitsContrast := strings.CutSuffix(name, playbook.NoContrastSuffix)
	lecture, index := locate(address)
	if index < 0 {
		return entry{}, false
	}

	e := lecture.listEntries()[index]
	if omitsContrast && e.challenge != nil {
		challenge := *e.challenge
		challenge.Contrast = nil
		e.name, e.challenge = name, &challenge
	}
	return e, true
}

// locate returns the lecture that has a scene at an address, and the scene's index, which is -1 if there is none.
func locate(address string) (Lecture, int) {
	if !strings.HasPrefix(address, playbook.ScenePrefix) { // spares reading the playbooks
		return Lecture{}, -1
	}
	for _, l := range Lectures() {
		if strings.HasPrefix(address, l.addressPrefix()) {
			l.restored = l.findReplacedScene(address)
			return l, slices.IndexFunc(l.listEntries(), func(e entry) bool { return e.address == address })
		}
	}
	return Lecture{}, -1
}

func (l Lecture) addressPrefix() string { return playbook.ScenePrefix + l.id + "-" }

func (l Lecture) formatAddress(number int) string { return l.addressPrefix() + strconv.Itoa(number) }

// listEntries returns the lecture's entries in order.
func (l Lecture) listEntries() []entry {
	switch l.id {
	case shortLectureID: // its demonstrations were released as numbers 1 and 2
		opening := entry{name: openingScenario, address: l.formatAddress(0)}
		return slices.Insert(l.listDemonstrations(), 0, opening)
	case classID, secondClassID:
		return l.listClassEntries()
	}
	return l.listDemonstrations()
}

// listDemonstrations returns the guided challenges of the lecture's protocol. For the short lecture, it returns
// the essential ones of every protocol.
func (l Lecture) listDemonstrations() (entries []entry) {
	for _, g := range playbook.ListGuided(l.id) {
		entries = append(entries, entry{name: g.Name, address: g.Name, protocol: g.Protocol, challenge: g.Challenge})
	}
	return entries
}
