// Package tracks groups the lessons of the course into tracks. A student can start with any track.
package tracks

import (
	"slices"
	"strings"
)

// Track is a sequence of lessons.
type Track struct {
	Name    string // the word that selects it on the command line
	Title   string
	Lessons []string // IDs, in order
}

// All returns the tracks. Each lesson is in exactly one.
func All() []Track {
	return []Track{
		{"paxos", "Paxos", strings.Fields("L1 L2 L3 L4 L5 L6 L7 L8 L9 L10 L11 L17 L19 L20")},
		{"raft", "Raft", strings.Fields("L23 L24 L25 L26")},
		{"quorums", "Quorums and versions", strings.Fields("L12 L13 L14 L15 L16 L18 L27")},
		{"foundations", "Foundations", strings.Fields("L21 L22")},
	}
}

// Find returns the track with the given name, in any letter case.
func Find(name string) (Track, bool) {
	return first(func(t Track) bool { return strings.EqualFold(t.Name, name) })
}

// Of returns the track that a lesson is in.
func Of(lesson string) (Track, bool) {
	return first(func(t Track) bool { return slices.Contains(t.Lessons, lesson) })
}

func first(match func(Track) bool) (Track, bool) {
	for _, t := range All() {
		if match(t) {
			return t, true
		}
	}
	return Track{}, false
}

// After returns the lesson that follows the given one in its track, or "".
func After(lesson string) string {
	t, _ := Of(lesson)
	if next := slices.Index(t.Lessons, lesson) + 1; next < len(t.Lessons) {
		return t.Lessons[next]
	}
	return ""
}

// FirstOpen returns the first lesson of the track that is not done, or "".
func (t Track) FirstOpen(done func(lesson string) bool) string {
	for _, id := range t.Lessons {
		if !done(id) {
			return id
		}
	}
	return ""
}
