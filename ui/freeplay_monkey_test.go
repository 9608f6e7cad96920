package ui

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/presets"
)

// Random keys, clicks, commands and waits in a running cluster never panic, never draw outside the
// window, and leave a recording that replays to the same tree.
func TestRandomInputInFreePlay(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	protocols := []string{"paxos", "quorum", "raft"}
	for _, p := range presets.Protocols() {
		if testenv.Pick(false, true) && !p.Outside && !slices.Contains(protocols, p.Name) {
			protocols = append(protocols, p.Name)
		}
	}
	for i, protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMonkey(t, protocol, uint64(i))
				for range testenv.Pick(100, 200) {
					m.act()
					m.expectValidFrame()
				}
				m.press("esc", "esc")
				expectRecordingReplays(t, m.session())
			})
		})
	}
}

// monkey is a user who acts at random.
type monkey struct {
	*program
	random   *rand.Rand
	rareKeys []string
}

var (
	monkeyKeys     = strings.Fields("x x x d d c c n n enter enter enter 1 2 3 4 5 space space left right right up down ; ' ' ^ | & % ~ @ < > u esc esc esc")
	monkeyCommands = []string{"heal", "wait 5", "back 3", "deliver all", "drop all", "dup all", "mark m1", "back m1", "> 水 <b>", "break flight() > 9", "unbreak"}
	// These leave the run, or start a search, whose time limit never comes on a fake clock.
	monkeyAvoids = strings.Fields("ctrl+p i q ctrl+c ctrl+z ! w W K D")
)

func newMonkey(t *testing.T, protocol string, seed uint64) *monkey {
	random := rand.New(rand.NewPCG(seed, 3))
	o := clusterOptions(t, protocol, Options{Motion: random.IntN(4) == 0, ASCII: random.IntN(6) == 0, Play: &Simulation{Seed: seed + 1, Clients: true}})
	return &monkey{
		program:  startWithHolds(t, 76+random.IntN(60), 20+random.IntN(25), o),
		random:   random,
		rareKeys: slices.DeleteFunc(allBoundKeys(), func(key string) bool { return slices.Contains(monkeyAvoids, key) }),
	}
}

func (m *monkey) pick(words []string) string { return words[m.random.IntN(len(words))] }

func (m *monkey) act() {
	x, y := m.random.IntN(m.width()), m.random.IntN(m.height())
	switch n := m.random.IntN(40); {
	case n < 1:
		m.resize(48+m.random.IntN(100), 14+m.random.IntN(32))
	case n < 4:
		m.drag(x, y, x+m.random.IntN(9)-4, y+m.random.IntN(5)-2)
	case n < 6:
		m.drag(x, m.height()-2, x+m.random.IntN(9)-4, m.height()-2) // the timeline
	case n < 7:
		m.send(tea.MouseWheelMsg{X: x, Y: y, Button: tea.MouseWheelUp})
	case n < 8:
		m.press("esc", "esc").runCommands(m.pick(monkeyCommands))
	case n < 10:
		m.press("esc", "esc")
		if !m.m.app.CurrentRun().Running {
			m.press("G", "space")
		}
		m.wait(4 * time.Second)
	case n < 13:
		m.wait(time.Duration(100+m.random.IntN(900)) * time.Millisecond)
	case n < 20:
		m.press(m.pick(m.rareKeys))
	default:
		m.press(m.pick(monkeyKeys))
	}
}
