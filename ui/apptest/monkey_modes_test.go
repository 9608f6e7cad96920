package apptest

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
)

// screenMode is a mode of the run screen.
type screenMode struct {
	name  string
	enter string // keys
	leave string // the key that leaves a mode which is a lasting setting; esc leaves all others
	isOn  func(p *program) bool

	changesRun bool // entering it does, so the editor refuses that
}

// screenModes lists the modes that are tested together. A new mode needs a row.
var screenModes = []screenMode{
	{name: "challenge", enter: "! enter", changesRun: true, isOn: func(p *program) bool { return p.session().Lesson.Challenge().Challenge != nil }},
	{name: "editor", enter: "ctrl+e", isOn: func(p *program) bool { return p.keys().Find("trim start") != nil }},
	{name: "comparison", enter: "B enter", isOn: func(p *program) bool { return p.m.app.RunScreen.Pairing() != nil }},
	{name: "presenter", enter: "P", leave: "P", isOn: func(p *program) bool { return p.m.app.RunScreen.IsPresenting() }},
	{name: "prediction", enter: "Q", leave: "Q", isOn: func(p *program) bool { return p.session().Lesson.Quizzing }},
	{name: "local view", enter: "f", isOn: func(p *program) bool { return p.m.app.CurrentRun().InFog }},
	{name: "algorithm", enter: "y", isOn: func(p *program) bool { return p.m.app.RunScreen.ShowsAlgorithm() }},
	{name: "client history", enter: "I", isOn: func(p *program) bool {
		screen := p.screenText()
		isUntitledList := p.m.app.RunScreen.IsPresenting() && strings.Contains(screen, "'s propose(") && !strings.Contains(screen, "ACCEPTORS")
		return strings.Contains(screen, "Client operations") || isUntitledList
	}},
}

func (p *program) isIn(mode screenMode) bool {
	p.expectValidFrame()
	return mode.isOn(p)
}

// In every ordered pair of modes, nothing panics, the editor leaves the run as it is, esc leads out, and
// the recording replays.
func TestRandomKeysInEveryPairOfModes(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	seed := uint64(0)
	for _, first := range screenModes {
		for _, second := range screenModes {
			if first.name == second.name {
				continue
			}
			seed++
			isSampled := testenv.Long() || seed%8 == 0
			if !isSampled {
				continue
			}
			t.Run(first.name+", "+second.name, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { testModePair(t, first, second, seed) })
			})
		}
	}
}

func testModePair(t *testing.T, first, second screenMode, seed uint64) {
	m := newMonkey(t, []string{"paxos", "quorum", "raft"}[seed%3], seed)
	m.session().Elapse(4 * time.Second)
	for _, mode := range []screenMode{first, second} {
		want := !mode.changesRun || m.keys().Find("trim start") == nil
		if got := m.press(strings.Fields(mode.enter)...).isIn(mode); got != want {
			t.Fatalf("in %s = %v, want %v:\n%s", mode.name, got, want, m.screenText())
		}
	}
	for range testenv.Pick(12, 60) {
		m.actKeepingEditedRun()
	}
	m.pressEscape()
	for _, mode := range screenModes {
		if mode.leave != "" && m.isIn(mode) {
			m.press(mode.leave)
		}
		if m.isIn(mode) || m.m.app.HasDialog() {
			t.Fatalf("still in %s or a dialog:\n%s", mode.name, m.screenText())
		}
	}
	expectRecordingReplays(t, m.session())
}

// actKeepingEditedRun acts, with more keys from the live table, and checks that the editor kept the run as it was.
func (m *monkey) actKeepingEditedRun() {
	isEditing := func() bool { return m.keys().Find("trim start") != nil }
	s, wasEditing := m.session(), isEditing()
	countVisits := func() int { return len(s.History.Doc().Visits()) }
	visits, latency, clients := countVisits(), s.Sim.Latency, s.Sim.Clients
	if m.random.IntN(2) == 0 {
		m.act()
	} else {
		m.actBy(m.pressLiveKey)
	}
	if wasEditing && isEditing() && (countVisits() != visits || s.Sim.Latency != latency || s.Sim.Clients != clients) {
		m.t.Fatalf("the run changed in the editor:\n%s", m.screenText())
	}
}

// With each mode on top of a lecture, at a stop, a summary or a contrast, nothing panics and the recording replays.
func TestRandomKeysInALectureInPairOfModes(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	for i, mode := range testenv.SampleIndexed(t, screenModes, 5) {
		for _, presses := range testenv.PickRows(t, []int{4 + i%4}, []int{1, 4, 5, 6, 7, 14, 15}) {
			t.Run(fmt.Sprint(mode.name, ", ", presses), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					m := newMonkey(t, "paxos", uint64(20*i+presses))
					m.press("i").repeat(presses, "pgdown").press(strings.Fields(mode.enter)...).expectValidFrame()
					for range testenv.Pick(20, 60) {
						m.actKeepingEditedRun()
						m.expectValidFrame()
						m.press(m.pick([]string{"pgdown", "pgdown", "pgup", "home"})).expectValidFrame()
					}
					m.pressEscape()
					expectRecordingReplays(t, m.session())
				})
			})
		}
	}
}
