package apptest

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/screen/runscreen"
	"synod/ui/internal/screen/scenariolist"
	"synod/ui/tui"
)

// Nothing panics, every offered choice is legal, and the recording replays to the same tree.
//
//synod:release
func TestRandomKeysOnEveryPreset(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	keys := slices.DeleteFunc(allBoundKeys(), func(k string) bool {
		return k == "ctrl+p" || k == "i" // these open other presets; the next test has them
	})
	keys = append(keys, "enter", "enter", "enter", "right", "right", "down", "down", "left", "left", "x", "d", "s")
	presses := testenv.Pick(40, 120)
	for i, name := range testenv.SampleIndexed(t, presetNames(), 60) {
		t.Run(name, func(t *testing.T) {
			preset, _ := presets.Find(name)
			rng := rand.New(rand.NewPCG(uint64(i), 7))
			p := start(t, 80+rng.IntN(60), 24+rng.IntN(30), Options{Open: preset.Script, NoRecord: true, Motion: true, Layout: tui.Layouts[rng.IntN(2)]})
			for range presses {
				p.press(keys[rng.IntN(len(keys))])
				if rng.IntN(20) == 0 {
					p.m.Update(tea.MouseClickMsg{X: rng.IntN(p.width()), Y: rng.IntN(p.height()), Button: tea.MouseLeft})
				}
				p.m.View()
				expectLegalChoices(t, p.session())
				p.expectNextIsWhatForwardTakes()
			}
			expectRecordingReplays(t, p.session())
		})
	}
}

func allBoundKeys() []string {
	var keys []string
	for _, b := range slices.Concat(runscreen.DefaultKeys(), runscreen.DefaultClickerKeys(), scenariolist.DefaultKeys()) {
		keys = append(keys, b.Keys()...)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// Keys, mouse events, pastes and windows down to one cell never produce an oversized frame or a control
// character.
func TestRandomEventsKeepFrameValid(t *testing.T) {
	t.Chdir(t.TempDir())
	rng := rand.New(rand.NewPCG(1, 2))
	keys := append(allBoundKeys(), "é", "水", "backspace", "enter", "enter", "down", "right", "right", "right")
	pastes := []string{"drop P1>A1\nx", "\x1b[2J", "chosen() == \"pear\"", "", "acceptors=5 -adopt-highest-vote", "水水水水"}
	events := testenv.Pick(150, 15_000)
	p := start(t, 80, 24, Options{NoRecord: true, First: true, Motion: true, Layout: "network"})
	for range events {
		switch rng.IntN(25) {
		case 0:
			p.m.Update(tea.WindowSizeMsg{Width: 1 + rng.IntN(220), Height: 1 + rng.IntN(70)})
		case 1:
			p.m.Update(tea.MouseClickMsg{X: rng.IntN(p.width()), Y: rng.IntN(p.height()), Button: []tea.MouseButton{tea.MouseLeft, tea.MouseLeft, tea.MouseRight}[rng.IntN(3)]})
		case 6:
			if button := []string{"enter ok", "esc cancel"}[rng.IntN(2)]; strings.Contains(p.screenText(), button) {
				p.click(button)
			}
		case 4:
			x, y := rng.IntN(p.width()), rng.IntN(p.height())
			p.drag(x, y, x+rng.IntN(17)-8, y+rng.IntN(9)-4)
		case 5:
			p.m.Update(tea.MouseMotionMsg{X: rng.IntN(p.width()), Y: rng.IntN(p.height()), Button: tea.MouseLeft})
		case 2:
			p.m.Update(tea.MouseWheelMsg{X: rng.IntN(p.width()), Y: rng.IntN(p.height()), Button: []tea.MouseButton{tea.MouseWheelUp, tea.MouseWheelDown}[rng.IntN(2)]})
		case 3:
			p.m.Update(tea.PasteMsg{Content: pastes[rng.IntN(len(pastes))]})
		default:
			p.press(keys[rng.IntN(len(keys))])
		}
		p.expectValidFrame()
		if s := p.session(); s != nil {
			expectLegalChoices(t, s)
		}
	}
}

// This runs the real tea.Program with its searches and timers. A synctest bubble ends only when all its
// goroutines have.
func TestRandomTerminalInputLeaksNoGoroutine(t *testing.T) {
	t.Chdir(t.TempDir())
	rounds, events := testenv.Pick(1, 8), testenv.Pick(60, 1000)
	for seed := range rounds {
		synctest.Test(t, func(t *testing.T) { runWithRandomInput(t, uint64(seed), events) })
	}
}

// runWithRandomInput sends the program so many random events as bytes, and interrupts it.
func runWithRandomInput(t *testing.T, seed uint64, events int) {
	rng := rand.New(rand.NewPCG(seed, 11))
	o := Options{NoRecord: true, Motion: true}
	if seed%2 == 0 {
		all := presets.All()
		o.Open = all[rng.IntN(len(all))].Script
	}
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	in, keys := io.Pipe()
	last := make(chan bool) // closed when all input has arrived
	ignoreQuit := func(_ tea.Model, msg tea.Msg) tea.Msg {
		switch msg := msg.(type) {
		case tea.KeyPressMsg:
			if msg.Code == tea.KeyF12 {
				close(last)
				return nil
			}
		case tea.QuitMsg, tea.InterruptMsg, tea.SuspendMsg:
			select {
			case <-last:
			default:
				return nil // or the remaining input would have no reader
			}
		}
		return msg
	}
	p := tea.NewProgram(m, tea.WithInput(in), tea.WithOutput(io.Discard), tea.WithWindowSize(80, 24), tea.WithColorProfile(colorprofile.ANSI256),
		tea.WithEnvironment([]string{"TERM=xterm-256color"}), tea.WithoutSignalHandler(), tea.WithFilter(ignoreQuit))
	ended := make(chan error, 1)
	go func() {
		_, err := p.Run()
		m.app.CloseScreens()
		ended <- err
	}()
	for range events {
		if rng.IntN(30) == 0 {
			p.Send(tea.WindowSizeMsg{Width: 1 + rng.IntN(220), Height: 1 + rng.IntN(70)})
		}
		_, _ = io.WriteString(keys, randomInput(rng))
	}
	_, _ = io.WriteString(keys, f12)
	<-last
	_, _ = io.WriteString(keys, "\x03")
	if err := <-ended; !errors.Is(err, tea.ErrInterrupted) {
		t.Errorf("seed %d: %v", seed, err)
	}
	keys.Close()
	time.Sleep(time.Minute) // let the abandoned timers expire
}

// Unambiguous escape sequences of two keys.
const (
	esc = "\x1b[27u"
	f12 = "\x1b[24~"
)

// randomInput returns what a terminal sends for a random key, paste or mouse event.
func randomInput(rng *rand.Rand) string {
	switch rng.IntN(12) {
	case 0:
		return fmt.Sprintf("\x1b[<%d;%d;%d%c", []int{0, 2, 32, 35, 64, 65}[rng.IntN(6)], 1+rng.IntN(220), 1+rng.IntN(70), "Mm"[rng.IntN(2)])
	case 1:
		return []string{"\x1b[200~drop P1>A1\x1b[201~", "\x1b[200~\x1b[2J水\x1b[201~", "\x1b[200~chosen() == \"pear\"\x1b[201~", "é", "水", "\x1b[I", "\x1b[O", "\x1b]11;rgb:ffff/ffff/ffff\a"}[rng.IntN(8)]
	case 2:
		return []string{"\r", "\t", "\x1b[Z", "\x7f", "\x10", "\x15", "\x04", "\x1b[5~", "\x1b[6~", "\x1b[H", "\x1b[F", "\x1a"}[rng.IntN(12)]
	case 3, 4, 5:
		return []string{esc, "\x1b[A", "\x1b[B", "\x1b[C", "\x1b[C", "\x1b[C", "\x1b[D", "\r", "\r"}[rng.IntN(9)]
	case 6:
		return "wWK:"[rng.IntN(4):][:1] // searches and prompts
	}
	return string(rune(' ' + rng.IntN('~'-' '+1)))
}
