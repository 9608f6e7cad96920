package apptest

import (
	"bytes"
	"fmt"
	"image/gif"
	"os"
	"slices"
	"testing"
	"time"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

func filmRun(t testing.TB, s *script.Script, w, h int, noHold bool) *export.Film {
	t.Helper()
	film, err := tui.Film(Options{Open: s, Motion: true, Speed: 1, NoHold: noHold}, w, h, export.Stretch{Last: s.Choices()})
	if err != nil {
		t.Fatal(err)
	}
	return film
}

func improvisedRun(t testing.TB) *script.Script {
	t.Helper()
	const path = "testdata/improvised.synod"
	src, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s, err := script.Parse(path, src)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// recordSeed returns the first half minute of a cluster, or less if it has nothing left to do.
func recordSeed(t *testing.T, protocol string, seed uint64) *script.Script {
	s, err := session.OpenFreePlay(protocol, "", seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)
	s.Elapse(30 * time.Second)

	recording, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

// measureStills returns the length of an animation, and for how much of it no cell of the picture changes for a second
// or more.
func measureStills(film *export.Film) (length, still time.Duration) {
	firstRow, timelineRow := 1, film.H-6
	var shown []canvas.Glyph
	var unchanged time.Duration
	endStill := func() {
		if unchanged >= time.Second {
			still += unchanged
		}
		unchanged = 0
	}

	for f := range film.Frames {
		if picture := f.Cells[firstRow*f.W : timelineRow*f.W]; !slices.Equal(picture, shown) {
			endStill()
			shown = slices.Clone(picture)
		}
		unchanged += f.Hold
		length += f.Hold
	}
	endStill()
	return length, still
}

func TestReplayStandsStillForAtMostTwoFifthsOfItsLength(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	films := map[string]*export.Film{"improvised": filmRun(t, improvisedRun(t), 80, 24, false)}
	for seed := range uint64(5) {
		for _, protocol := range []string{"paxos", "quorum"} {
			films[fmt.Sprint(protocol, ", seed ", seed+1)] = filmRun(t, recordSeed(t, protocol, seed+1), 120, 40, false)
		}
	}

	for name, film := range films {
		length, still := measureStills(film)
		t.Logf("%s: still for %v of %v (%d%%)", name, still, length, 100*still/length)
		if still > length*2/5 {
			t.Errorf("%s stands still for %v of %v, want at most two fifths", name, still, length)
		}
	}
}

func TestGIFRestsOnItsLastFrame(t *testing.T) {
	const rest = 200 // centiseconds
	s := builtInEntry(t, "basic-paxos").Script
	withoutPauses := *s
	withoutPauses.Head.NoPauses = true

	for name, c := range map[string]struct {
		options Options
		rests   bool
	}{
		"default":       {Options{Open: s, Speed: 1}, true},
		"--no-hold":     {Options{Open: s, Speed: 1, NoHold: true}, false},
		"--speed":       {Options{Open: s, Speed: 2}, false},
		"pauses: false": {Options{Open: &withoutPauses, Speed: 1}, false},
	} {
		c.options.Motion, c.options.Image = true, true
		film, err := tui.Film(c.options, 80, 24, export.Stretch{First: 7, Last: 8})
		if err != nil {
			t.Fatal(err)
		}

		var file bytes.Buffer
		if err := film.GIF(&file); err != nil {
			t.Fatal(err)
		}
		decoded, err := gif.DecodeAll(&file)
		if err != nil {
			t.Fatal(err)
		}
		if last := decoded.Delay[len(decoded.Delay)-1]; (last >= rest) != c.rests {
			t.Errorf("%s: got a last frame of %d cs, want at least %d: %v", name, last, rest, c.rests)
		}
	}
}

// BenchmarkReplayGIF exports a run with slow motion under its captions and, as the baseline, without any hold. The
// target is at most twice the baseline's size and time.
func BenchmarkReplayGIF(b *testing.B) {
	for _, noHold := range []bool{true, false} {
		b.Run(fmt.Sprint("no-hold=", noHold), func(b *testing.B) {
			film := filmRun(b, improvisedRun(b), 120, 40, noHold)
			var size byteCounter
			for b.Loop() {
				size = 0
				if err := film.GIF(&size); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(size)/1000, "kB")
			b.ReportMetric(float64(film.Count), "frames")
		})
	}
}
