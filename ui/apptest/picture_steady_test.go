package apptest

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
	"synod/ui/tui"
)

// locateCards returns the rectangle around each card of the network.
func (p *program) locateCards() map[engine.HostID]canvas.Rect {
	cards := map[engine.HostID]canvas.Rect{}
	c := p.m.Canvas()
	for y := range p.height() {
		for x := range p.width() {
			target, _ := c.TargetAt(x, y).(network.Target)
			if target.Host == "" || target.Peer != "" {
				continue
			}
			r, isKnown := cards[target.Host]
			if !isKnown {
				r = canvas.Rect{X: x, Y: y}
			}
			r.W, r.H = max(r.W, x+1-r.X), y+1-r.Y
			cards[target.Host] = r
		}
	}
	return cards
}

// locateCursor returns the position of the timeline's cursor.
func (p *program) locateCursor() (x, y int) {
	for y, line := range slices.Backward(strings.Split(p.screenText(), "\n")) {
		if before, _, found := strings.Cut(line, "█"); found && strings.Contains(line, "step ") {
			return textwidth.Cells(before), y
		}
	}
	return -1, -1
}

// locateBadge returns the column of the status line's badge, such as "▶ running", or -1.
func (p *program) locateBadge() int {
	line, _, _ := strings.Cut(p.screenText(), "\n")
	at := badgePattern.FindStringIndex(line)
	if at == nil {
		return -1
	}
	return textwidth.Cells(line[:at[0]])
}

// locateBadgeWhilePlaying is locateBadge for a paused script, which stays at its step.
func (p *program) locateBadgeWhilePlaying() int {
	p.m.app.RunScreen.Play()
	column := p.redraw().locateBadge()
	p.m.app.RunScreen.Pause()
	p.redraw()
	return column
}

func (p *program) redraw() *program { return p.resize(p.width(), p.height()) }

var badgePattern = regexp.MustCompile(`▶ (running|playing|replaying)|■ blocked|○ idle|‖ paused`)

// newAbandonedFilter returns a function that reports whether a script takes a message in none of its steps, and has its
// name in none of its texts.
func newAbandonedFilter(s *script.Script, start *engine.World) func(*engine.Message) bool {
	isTaken, text := map[engine.Choice]bool{}, ""
	player := script.NewPlayer(s, start)
	for event, more := player.Next(); more; event, more = player.Next() {
		c := event.Point.Choice
		isTaken[engine.Choice{Verb: engine.DeliverMsg, From: c.From, To: c.To, Kind: c.Kind, Key: c.Key, Text: c.Text}] = true
		if e := event.Entry; e != nil && (e.Kind == script.Narrate || e.Kind == script.Ask) {
			text += strings.ToLower(e.Text) + "\n"
		}
	}

	return func(m *engine.Message) bool {
		name := cmp.Or(start.System().Protocol().Kind(m.Kind).Name, m.Kind)
		isMentioned := strings.Contains(text, strings.ToLower(m.Kind)) || strings.Contains(text, strings.ToLower(name))
		return !isTaken[m.Choice(engine.DeliverMsg)] && !isMentioned
	}
}

// findWrongTraffic describes an abandoned message that is drawn, or a picture at an open question that depends on the script's
// later steps. It returns "" if there is neither.
func (p *program) findWrongTraffic(isAbandoned func(*engine.Message) bool) string {
	r := p.m.app.CurrentRun()
	view := r.NetworkView(&r.View)
	counted := r.Network().Layout(view, 80, 17).Undrawn

	if r.Lesson.HasOpenQuestion() {
		view.Abandoned, view.IsObsolete = nil, nil
		if want := r.Network().Layout(view, 80, 17).Undrawn; !slices.Equal(counted, want) {
			return fmt.Sprintf("got %d messages only counted at a question, want %d", len(counted), len(want))
		}
		return ""
	}

	// A calm picture still draws the messages since the latest request or timeout.
	began := p.session().Timeline.Cursor()
	for began.Parent != nil && began.Choice.Verb != engine.CallOp && began.Choice.Verb != engine.FireTimer {
		began = began.Parent
	}

	for _, m := range p.world().Flight() {
		isOlder := int(m.Sent) < began.State().Steps()
		isSelected := m.Choice(engine.DeliverMsg) == view.Next
		if isOlder && !isSelected && isAbandoned(m.Message) && !slices.Contains(counted, m) {
			return m.Choice(engine.DeliverMsg).Line() + " is drawn, although the script has abandoned it"
		}
	}
	return ""
}

func TestScenarioKeepsStillAndCountsWhatItAbandons(t *testing.T) {
	for _, scenario := range samplePresets(t, 240) {
		p := openPreset(t, 80, 24, scenario.Name)
		isAbandoned := newAbandonedFilter(scenario.Script, p.session().Timeline.Start().World)
		badge := p.locateBadgeWhilePlaying()
		for presses := 0; presses < 40 && p.session().NextUnrevealedMove() != nil; presses++ {
			if got := p.locateBadgeWhilePlaying(); got < 0 || got != badge {
				t.Errorf("%s, step %d: the badge is in column %d, want %d", scenario.Name, p.step(), got, badge)
			}
			if defect := p.findWrongTraffic(isAbandoned); defect != "" {
				t.Errorf("%s, step %d: %s:\n%s", scenario.Name, p.step(), defect, p.screenText())
			}

			step, end := p.session().Timeline.Cursor().Step, p.session().Timeline.Branches()
			if p.session().Lesson.Question() != nil {
				p.readPages() // the question may have a page of its own
				before := p.locateCards()
				after := p.press(p.answerKey()).locateCards()
				isSameText := p.session().Lesson.Question() == nil && p.session().Timeline.Cursor().Step == step
				isInPlace := func(a, b canvas.Rect) bool { // a line that the question hid may fill the gap below its card
					return a.X == b.X && a.Y == b.Y && a.W == b.W
				}
				if isSameText && !maps.EqualFunc(before, after, isInPlace) {
					t.Errorf("%s: the answer at step %d moves the cards from %v to %v:\n%s", scenario.Name, step, before, after, p.screenText())
				}
				continue
			}

			before, _ := p.turnPages().locateCursor()
			after, _ := p.press("right").locateCursor()
			isStepForward := p.session().Timeline.Cursor().Step == step+1 && len(p.session().Timeline.Branches()) == len(end)
			if isStepForward && after >= 0 && after < before {
				t.Errorf("%s: after step %d the cursor moves back from column %d to %d", scenario.Name, step, before, after)
			}
		}
	}
}

func TestAnswerGetsPagesAndLeavesThePictureAlone(t *testing.T) {
	p := openPreset(t, 80, 24, "in-sync-all").stepTo(9)
	for p.session().Lesson.Question() == nil {
		p.press("right")
	}
	before := p.locateCards()
	if after := p.press(nextPage, p.answerKey()).expect("right").locateCards(); !maps.Equal(before, after) {
		t.Errorf("cards = %v, want %v:\n%s", after, before, p.screenText())
	}
}

// Each protocol and real system runs through a crash and a partition, which change the status line's items.
func TestBadgeStaysInPlace(t *testing.T) {
	configs := []string{"quorum nodes=5 n=5 r=3 w=3", "paxos acceptors=5"}
	for _, protocol := range presets.Protocols() {
		if !protocol.Outside {
			configs = append(configs, protocol.Name)
		}
	}
	for _, system := range playbook.Systems() {
		configs = append(configs, system.Name)
	}

	for _, config := range testenv.Sample(t, configs, 30) {
		withSmallCluster(t, config, Options{}, func(p *program) {
			hosts := p.world().System().HostNames()
			middle := hosts[len(hosts)/2]
			columns := map[[2]int]int{} // by size
			for _, fault := range []string{"wait 1", "crash " + middle, "partition " + hosts[1], "restart " + middle, "heal"} {
				p.runCommands(fault).wait(3 * time.Second)
				for _, size := range [][2]int{{200, 60}, {120, 40}, {80, 24}} {
					got := p.resize(size[0], size[1]).locateBadge()
					columns[size] = cmp.Or(columns[size], got)
					if got < 0 || got != columns[size] {
						t.Errorf("%s at %v, after %s: the badge is in column %d, want %d:\n%s", config, size, fault, got, columns[size], p.screenText())
					}
				}
			}
		})
	}
}

// In this run, all three acceptors refuse P1 while P2 is collecting its promises.
func TestRefusalDoesNotReturnOnceItIsGone(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	refusal := regexp.MustCompile(`Prepare 1\.P1 ✗|✗ 1\.P1 < 1\.P2`)
	synctest.Test(t, func(t *testing.T) {
		p := startWithHolds(t, 80, 24, clusterOptions(t, "paxos", Options{Motion: true, Play: &tui.Simulation{Seed: 5, Clients: true}}))
		lastSeen := map[int]int{} // by row: the frame
		for frame := 0; p.step() < 14; frame++ {
			for y, line := range strings.Split(p.wait(time.Second/10).screenText(), "\n") {
				if !refusal.MatchString(line) {
					continue
				}
				if last, wasSeen := lastSeen[y]; wasSeen && last < frame-1 {
					t.Errorf("a refusal returns to row %d:\n%s", y, p.screenText())
				}
				lastSeen[y] = frame
			}
		}
		if len(lastSeen) < 3 {
			t.Errorf("got refusals in %d rows, want at least 3", len(lastSeen))
		}
	})
}

func TestStepInAnUnusedClusterNamesTheKeyForARequest(t *testing.T) {
	withSmallCluster(t, "quorum nodes=5 n=5", manualClients(), func(p *program) {
		p.press("right").expect("No message or timer is pending. n makes a request.")
	})
}

func TestCassandraNamesItsInvariantInWords(t *testing.T) {
	p := openPreset(t, 160, 45, "coordinator-dies").press("end")
	p.expectStatus("proposals are safe ✓").pressUntil("tab", "Guarantees").expectNot("P2c")
}

func TestLargerWindowGivesThePictureTheRoom(t *testing.T) {
	for _, scenario := range samplePresets(t, 120) {
		p := openPreset(t, 100, 30, scenario.Name)
		small := p.locateCards()
		for _, size := range [][2]int{{120, 40}, {150, 42}, {160, 45}, {200, 60}} {
			cards := p.resize(size[0], size[1]).expectNot("─ What can happen next", "─ Guarantees").locateCards()
			bottom := 0
			for host, card := range cards {
				bottom = max(bottom, card.Y+card.H)

				// Beside a hash ring, a store's client may give its frame for the history above the network.
				w := p.session().Timeline.Cursor().World
				mayLoseFrame := w.HashRing() != nil && w.System().Role(engine.NodeID(host)).Client && strings.Contains(p.screenText(), "z hides it")
				if was := small[host].H; card.H < min(was, 3) && !mayLoseFrame {
					t.Errorf("%s at %v: %s has %d lines, and %d at 100x30", scenario.Name, size, host, card.H, was)
				}
			}

			const maxDistance = 8
			if _, timeline := p.locateCursor(); len(cards) > 0 && timeline-bottom > maxDistance {
				t.Errorf("%s at %v: got %d rows between the picture and the timeline, want at most %d", scenario.Name, size, timeline-bottom, maxDistance)
			}
		}
	}
}

func TestLargeWindowLabelsTheLearnersMessages(t *testing.T) {
	p := openPreset(t, 120, 40, "basic-paxos").stepTo(9)
	for _, size := range testenv.Sample(t, [][2]int{{120, 40}, {160, 45}, {200, 60}}, 3) {
		p.resize(size[0], size[1]).expect("History of ballots", "Sequence").expectNot("●▶")
	}
	p.press("tab", "tab", "tab").expect("What can happen next", "Guarantees")
}
