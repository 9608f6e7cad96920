package apptest

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/tui"
)

// Random keys, clicks, commands and waits in a running cluster never panic, never draw outside the
// window, and leave a recording that replays to the same tree.
func TestRandomInputInFreePlay(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	protocols := []string{"paxos", "quorum", "raft"}
	for _, p := range presets.Protocols() {
		if !p.Outside && !slices.Contains(protocols, p.Name) {
			protocols = append(protocols, p.Name)
		}
	}
	for _, system := range playbook.Systems() {
		protocols = append(protocols, system.Name)
	}
	protocols = append(protocols, "quorum opening=conflict", "quorum nodes=5 n=5 r=3 w=3", "paxos"+unseeded, "quorum n=4 r=2 w=3 stand-in=hint")
	protocols = append(protocols, "multi-paxos"+unseeded)
	protocols = append(protocols, "quorum r=3 w=1", "quorum n=5 r=4 w=1 versions=vectors") // their replies often differ
	protocols = append(protocols, "hdfs"+unseeded, "gfs"+unseeded, "kafka"+unseeded)
	for i, protocol := range testenv.PickRows(t, protocols[:2], protocols) {
		t.Run(protocol, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := newMonkey(t, protocol, uint64(i))
				for range testenv.Pick(25, 200) {
					m.act()
					m.expectValidFrame()
					m.expectNextIsWhatForwardTakes()
				}
				m.pressEscape()
				expectRecordingReplays(t, m.session())
			})
		})
	}
}

// The same holds in a window with a strip, on which the user also clicks.
func TestRandomInputWithStrip(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	sizes := [][2]int{{100, 33}, {120, 35}, {80, 40}, {137, 38}}
	for i, protocol := range []string{"paxos", "quorum"} {
		synctest.Test(t, func(t *testing.T) {
			m := newMonkey(t, protocol, uint64(i))
			framesWithStrip := 0
			for n := range testenv.Pick(30, 1000) {
				if size := sizes[n/15%len(sizes)]; n%15 == 0 {
					m.resize(size[0], size[1])
					m.actBy(func() { m.press("esc") })
				}

				m.act()
				if row := m.findStripRule(); row > 0 {
					framesWithStrip++
					m.actBy(func() { m.actOnStrip(row) })
				}
				m.expectValidFrame()
			}

			if framesWithStrip == 0 {
				t.Errorf("%s: got no frame with a strip", protocol)
			}
			m.pressEscape()
			expectRecordingReplays(t, m.session())
		})
	}
}

// actOnStrip may use the mouse or a key on the strip whose rule is in the given row.
func (m *monkey) actOnStrip(rule int) {
	x := m.random.IntN(m.width())
	switch m.random.IntN(8) {
	case 0:
		m.drag(x, rule, x, m.random.IntN(m.height()))
	case 1:
		m.drag(x, m.random.IntN(rule), m.random.IntN(m.width()), m.random.IntN(rule))
	case 2:
		m.rightClick(x, m.random.IntN(rule+1))
	case 3:
		m.press(m.pick([]string{"y", "z", "f", "tab"}))
	}
}

// monkey is a user who acts at random.
type monkey struct {
	*program
	random *rand.Rand
}

var (
	monkeyKeys     = strings.Fields("x x x d d # # # c c n n enter enter enter 1 2 3 4 5 space space left right right up down ; ' ' ^ | & % ~ @ < > u backspace backspace B B esc esc esc ctrl+l")
	monkeyAnswers  = []string{"put x 1", "propose tea", "P1", "a2", "S3", "C c2", "c1 get", "A9", "room 101", "水", "quince", "42", "via B", "kiwi via C"}
	monkeyCommands = []string{"set r=1", "state", "compare", "back", "show versions", "show algorithm", "hide A9", "latency 2", "hello",
		"status", "write quorum 3", "heal", "wait 5", "back 3", "goto 2", "goto 40",
		"deliver all", "drop all", "dup all", "mark m1", "back m1", "> 水 <b>", "break flight() > 9", "unbreak", "what is a quorum", "save", "put via B",
		"can a replica be {play} stale?", "change W to 3", "save as demo",
		"call c1 put lunch blackcurrant", "call P1 propose uncharacteristically"}
)

// unseeded follows a protocol whose cluster starts as it does without --seed, which may give it an opening.
const unseeded = " without a seed"

func newMonkey(t *testing.T, protocol string, seed uint64) *monkey {
	protocol, isUnseeded := strings.CutSuffix(protocol, unseeded)
	random := rand.New(rand.NewPCG(seed, 3))
	o := clusterOptions(t, protocol, Options{Motion: random.IntN(4) == 0, ASCII: random.IntN(6) == 0, Play: &tui.Simulation{Seed: seed + 1, Clients: true}})
	if isUnseeded {
		o.Open = playbook.WithOpening(o.Open, presets.Protocols())
	}
	t.Setenv("TMUX", "") // or copying would fill its buffer
	m := &monkey{startWithHolds(t, 76+random.IntN(60), 20+random.IntN(25), o), random}
	return m
}

// pressLiveKey presses any key of the table in force, except those that end or suspend the program.
func (m *monkey) pressLiveKey() {
	table := m.keys()
	b := &table[m.random.IntN(len(table))]
	if b.Action != "quit" && b.Action != "suspend" && len(b.Keys()) > 0 {
		m.press(m.pick(b.Keys()))
	}
}

// pressEscape presses esc as often as things can be open. If that leaves the run, a new cluster starts.
func (m *monkey) pressEscape() {
	for range 10 {
		m.actBy(func() { m.press("esc") })
	}
}

func (m *monkey) pick(words []string) string { return words[m.random.IntN(len(words))] }

func (m *monkey) act() { m.actBy(m.doAnything) }

// actBy does one thing. If that leaves the run, it checks the recording and starts a new cluster.
func (m *monkey) actBy(do func()) {
	before := m.session()
	do()
	switch now := m.session(); {
	case m.m.app.Front() != m.m.app.RunScreen:
		m.expectValidFrame()
		expectRecordingReplays(m.t, before)
		m.program = newMonkey(m.t, before.Script.Head.Protocol, m.random.Uint64N(100)).program
	case now.Inquiry.Query != nil:
		m.pending = nil // the time limit of a search never comes on a fake clock
	}
}

func (m *monkey) doAnything() {
	x, y := m.random.IntN(m.width()), m.random.IntN(m.height())
	switch n := m.random.IntN(43); {
	case n < 1:
		m.resize(48+m.random.IntN(100), 14+m.random.IntN(32))
	case n < 4:
		m.drag(x, y, x+m.random.IntN(9)-4, y+m.random.IntN(5)-2)
	case n < 6:
		m.drag(x, m.height()-2, x+m.random.IntN(9)-4, m.height()-2) // the timeline
	case n < 7:
		m.send(tea.MouseWheelMsg{X: x, Y: y, Button: tea.MouseWheelUp})
	case n < 8:
		if m.press("esc", "esc").session() != nil {
			m.runCommands(m.pick(monkeyCommands))
		}
	case n < 10:
		m.press("esc", "esc")
		if r := m.m.app.CurrentRun(); r != nil && !r.Running {
			m.press("G", "space")
		}
		m.wait(4 * time.Second)
	case n < 13:
		m.wait(time.Duration(100+m.random.IntN(900)) * time.Millisecond)
	case n < 20:
		m.pressLiveKey()
	case n < 22:
		if m.press(m.pick([]string{"x", "c", "d", "n"})).m.app.HasDialog() {
			m.submit(m.pick(monkeyAnswers))
		}
	case n < 23:
		const replay = "replay these steps"
		m.press("esc", "e").press(slices.Repeat([]string{"down"}, m.random.IntN(6))...).press(m.pick([]string{"left", "right"}))
		if strings.Contains(m.screenText(), "[ "+replay) {
			m.click(replay)
		}
	case n < 25:
		m.press("down", m.pick([]string{"1", "2", "3", "9"}))
	case n < 26:
		m.typeInRun(m.makePartition)
	case n < 28:
		m.typeInRun(m.makeRequest)
		if m.random.IntN(2) == 0 && m.session() != nil {
			m.press("backspace")
		}
	default:
		m.press(m.pick(monkeyKeys))
	}
}

// typeInRun closes what is open, and enters a line unless that has left the run.
func (m *monkey) typeInRun(makeLine func() string) {
	if m.press("esc", "esc").m.app.Front() == m.m.app.RunScreen {
		m.runCommands(makeLine())
	}
}

// makePartition returns a partition that splits the servers in two, and names at most one other host.
func (m *monkey) makePartition() string {
	sys := m.world().System()
	var servers []string
	others := []string{""}
	for _, n := range sys.Nodes() {
		name := sys.Protocol().NodeName(engine.NodeID(n.Host))
		if sys.Role(n.ID).Hub {
			servers = append(servers, name)
		} else {
			others = append(others, name)
		}
	}

	m.random.Shuffle(len(servers), func(i, j int) { servers[i], servers[j] = servers[j], servers[i] })
	return "partition " + strings.Join(slices.Insert(servers, (len(servers)+1)/2, "|"), " ") + " " + m.pick(others)
}

// makeRequest returns a possible request that names no server, with or without "call".
func (m *monkey) makeRequest() string {
	requests := m.session().Requests()
	if len(requests) == 0 {
		return "undo"
	}
	call, _ := requests[m.random.IntN(len(requests))].Choice.SplitVia()
	return strings.TrimPrefix(call.Line(), m.pick([]string{"", "call "}))
}
