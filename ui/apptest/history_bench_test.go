//go:build unix

package apptest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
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

// BenchmarkListOfRecordings reports the CPU time of the slowest key while 5,000 recordings are being read. It includes the frame,
// and a result of the reading that has arrived just before the key.
func BenchmarkListOfRecordings(b *testing.B) {
	useTempDataFolder(b)
	text := []byte(recordSteps(b, "paxos", 30).Print())
	_ = os.MkdirAll(userdata.Folder(), 0o700)
	for i := range 5000 {
		name := time.Unix(1e9+int64(i), 0).Format("20060102-150405.000") + "-paxos.synod"
		if err := os.WriteFile(filepath.Join(userdata.Folder(), name), text, 0o600); err != nil {
			b.Fatal(err)
		}
	}

	var slowest time.Duration
	for b.Loop() {
		m, _ := New(Options{First: true, Item: "replay"})
		p := &program{m: m}
		p.update(tea.WindowSizeMsg{Width: 120, Height: 40})

		for _, key := range strings.Fields(strings.Repeat("down pgdown ", 25) + "/ p a x o s enter down G up esc G") {
			for i := 0; i < 50 && len(p.pending) > 0; i++ {
				p.runNextCommand()
			}

			var result tea.Msg
			if len(p.pending) > 0 {
				result, p.pending = p.pending[0](), p.pending[1:]
			}

			began := testenv.CPUTime(b)
			if batch, ok := result.(tea.BatchMsg); ok {
				p.pending = append(p.pending, batch...)
			} else {
				p.update(result)
			}
			m.View()
			p.update(keyMsg(key))
			m.View()
			slowest = max(slowest, testenv.CPUTime(b)-began)
		}
		if !strings.Contains(p.screenText(), "5000 of 5000") {
			b.Fatalf("got the screen\n%s\nwant all rows", p.screenText())
		}
	}
	b.ReportMetric(1000*slowest.Seconds(), "CPU-ms/slowest-key")
}
