//go:build unix

package apptest

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/recfile"
	"synod/ui/tui"
)

// recordSteps returns the recording of a cluster with automatic clients.
func recordSteps(b *testing.B, protocol string, steps int) *script.Script {
	m := newBenchModel(b, clusterOptions(b, protocol, Options{}))
	r := m.app.CurrentRun()
	for r.Timeline.Cursor().Step < steps {
		r.Step()
	}

	recording, err := r.Journal.Snapshot()
	if err != nil {
		b.Fatal(err)
	}
	return recording
}

func newBenchModel(b *testing.B, o Options) *Model {
	m, err := New(o)
	if err != nil {
		b.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	return m
}

// BenchmarkHistoryKeys reports the CPU time of some keys at the end of a recording, with a frame after each. That of a step
// should be the same for both lengths. In a lecture it includes a follower's.
func BenchmarkHistoryKeys(b *testing.B) {
	sequences := []struct{ name, keys string }{
		{"reread", "left right"},
		{"step", "right"},
		{"note", `" n enter`},
		{"undo", "x 1 backspace"},
	}
	for _, steps := range []int{500, 4000} {
		recording := recordSteps(b, "multi-paxos", steps)
		for _, isLecture := range []bool{false, true} {
			useTempDataFolder(b)
			press := openAtEnd(b, recording, isLecture)
			for _, sequence := range sequences {
				b.Run(fmt.Sprintf("steps=%d/lecture=%t/%s", steps, isLecture, sequence.name), func(b *testing.B) {
					press(sequence.keys)
					began := testenv.CPUTime(b)
					for b.Loop() {
						press(sequence.keys)
					}
					b.ReportMetric(1000*(testenv.CPUTime(b)-began).Seconds()/float64(b.N), "CPU-ms/op")
				})
			}
		}
	}
}

// BenchmarkOpenRecording measures the first frame of a recording of about ten minutes.
func BenchmarkOpenRecording(b *testing.B) {
	text := []byte(recordSteps(b, "multi-paxos", 3000).Print())
	for b.Loop() {
		recording, _, err := recfile.Load("long.synod", text)
		if err != nil {
			b.Fatal(err)
		}
		newBenchModel(b, Options{Open: recording, Name: "long", NoRecord: true}).View()
	}
}

// openAtEnd opens a recording, and returns the function that presses keys there.
func openAtEnd(b *testing.B, recording *script.Script, isLecture bool) (press func(keys string)) {
	o := Options{Open: recording, Name: "long", At: session.AtEnd}
	feed, _ := live.NewFeed(nil)
	if isLecture {
		o.Playlist, o.Shown = []tui.Scene{{Name: o.Name, Script: recording}}, playlist.NewShown(playlist.Source{Entries: []string{"long"}})
		o.Layout, o.Lecture = "presenter", &tui.Lecture{Feed: feed}
	}

	m, follower, position := newBenchModel(b, o), newBenchModel(b, Options{NoRecord: true, Follows: true}), ""
	return func(keys string) {
		for key := range strings.FieldsSeq(keys) {
			m.Update(keyMsg(key))
			m.View()

			if lines, next, _ := feed.From(position); next != position && isLecture {
				follower.Update(tui.Followed{Lines: string(lines)})
				follower.View()
				position = next
			}
		}
	}
}
