package apptest

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/picture/network"
)

// locateCards returns the rectangle around each card of the network.
func (p *program) locateCards() map[engine.HostID]canvas.Rect {
	cards := map[engine.HostID]canvas.Rect{}
	c := p.m.Canvas()
	for y := range p.height() {
		for x := range p.width() {
			target, _ := c.At(x, y).(network.Target)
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
			return canvas.Width(before), y
		}
	}
	return -1, -1
}

func TestCardsAndCursorKeepStillInAScenario(t *testing.T) {
	for _, scenario := range samplePresets(t, 30) {
		p := openPreset(t, 80, 24, scenario.Name)
		for presses := 0; presses < 40 && p.session().Player.Upcoming() != nil; presses++ {
			step, end := p.session().Time.Cursor().Step, p.session().Time.Branches()
			if p.session().Question() != nil {
				before := p.locateCards()
				after := p.press(p.answerKey()).locateCards()
				isSameText := p.session().Question() == nil && p.session().Time.Cursor().Step == step
				isInPlace := func(a, b canvas.Rect) bool { // a line that the question hid may fill the gap below its card
					return a.X == b.X && a.Y == b.Y && a.W == b.W
				}
				if isSameText && !maps.EqualFunc(before, after, isInPlace) {
					t.Errorf("%s: the answer at step %d moves the cards from %v to %v:\n%s", scenario.Name, step, before, after, p.screenText())
				}
				continue
			}

			before, _ := p.locateCursor()
			after, _ := p.press("right").locateCursor()
			isStepForward := p.session().Time.Cursor().Step == step+1 && len(p.session().Time.Branches()) == len(end)
			if isStepForward && after >= 0 && after < before {
				t.Errorf("%s: after step %d the cursor moves back from column %d to %d", scenario.Name, step, before, after)
			}
		}
	}
}

func TestAnswerGetsPagesAndLeavesThePictureAlone(t *testing.T) {
	p := openPreset(t, 80, 24, "in-sync-all").stepTo(9)
	for p.session().Question() == nil {
		p.press("right")
	}
	before := p.locateCards()
	if after := p.press(p.answerKey()).expect("right").locateCards(); !maps.Equal(before, after) {
		t.Errorf("cards = %v, want %v:\n%s", after, before, p.screenText())
	}
}

func TestBadgeStaysInPlace(t *testing.T) {
	withSmallCluster(t, "quorum", Options{}, func(p *program) {
		columns := map[int]bool{}
		for i := range 20 {
			if i == 10 {
				p.runCommands("crash A", "crash B")
			}
			line, _, _ := strings.Cut(p.wait(time.Second).screenText(), "\n")
			columns[canvas.Width(line[:strings.IndexAny(line, "▶■○‖")])] = true
		}
		if len(columns) != 1 {
			t.Errorf("the badge was in the columns %v, want one", columns)
		}
	})
}

func TestLargerWindowGivesThePictureTheRoom(t *testing.T) {
	for _, scenario := range samplePresets(t, 30) {
		p := openPreset(t, 100, 30, scenario.Name)
		small := p.locateCards()
		for _, size := range [][2]int{{120, 40}, {150, 42}, {160, 45}, {200, 60}} {
			cards := p.resize(size[0], size[1]).expectNot("─ What can happen next", "─ Guarantees").locateCards()
			bottom := 0
			for host, card := range cards {
				bottom = max(bottom, card.Y+card.H)
				if was := small[host].H; card.H < min(was, 3) {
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
	for _, size := range [][2]int{{120, 40}, {160, 45}, {200, 60}} {
		p.resize(size[0], size[1]).expect("History of ballots", "Sequence").expectNot("●▶")
	}
	p.press("tab", "tab", "tab").expect("What can happen next", "Guarantees")
}
