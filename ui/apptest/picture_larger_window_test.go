package apptest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/picture/network"
)

// readPlaces returns the text of each card and each label on the screen, except for the labels of a learner's links.
func (p *program) readPlaces() map[string]string {
	places := map[string]string{}
	c := p.m.Canvas()
	for y, row := range strings.Split(c.String(), "\n") {
		previous, place := network.Target{}, ""
		for x, r := range []rune(row) {
			target, _ := c.TargetAt(x, y).(network.Target)
			if target == (network.Target{}) || target.Peer == "L1" || target.Choice.To == "L1" {
				place = ""
				continue
			}

			if place == "" || target != previous {
				next := fmt.Sprint(target.Host, ">", target.Peer, " ", target.Choice.Line())
				if next != place {
					places[next] += " "
				}
				previous, place = target, next
			}
			places[place] += string(r)
		}
	}
	return places
}

// countValues returns how often a text has the values of a vocabulary whole, and how often cut.
func (v userWords) countValues(text string) (whole, cut int) {
	for _, word := range wordPattern.FindAllString(text, -1) {
		switch {
		case word == v.fig || word == v.pear:
			whole++
		case strings.Contains(word, "…") && valuePattern.MatchString(v.translate(word, true)):
			cut++
		}
	}
	return whole, cut
}

// windowFrames is the places of a run in one window, by step.
type windowFrames struct {
	w, h   int
	places []map[string]string
}

func (r wordRun) playInWindow(t *testing.T, v userWords, lines []string, isTyped bool, w, h int) windowFrames {
	steps := v.apply(lines)
	p := r.open(t, v, map[bool]string{false: steps}[isTyped]).resize(w, h)
	frames := windowFrames{w: w, h: h}
	for line := range strings.SplitSeq(steps, "\n") {
		if isTyped {
			p.runCommands(line)
		} else {
			p.stepTo(p.step() + 1)
		}
		frames.places = append(frames.places, p.readPlaces())
	}
	return frames
}

// findNewCut describes the first place that cuts a value in f, and has it whole in smaller.
func (f windowFrames) findNewCut(smaller windowFrames, v userWords) string {
	for i, places := range f.places {
		for place, text := range places {
			if !strings.Contains(text, "…") {
				continue
			}

			whole, cut := v.countValues(text)
			if wantWhole, wantCut := v.countValues(smaller.places[i][place]); whole < wantWhole && cut > wantCut {
				return fmt.Sprintf("step %d: got %q at %d×%d, want it whole as in %q at %d×%d",
					i+1, text, f.w, f.h, smaller.places[i][place], smaller.w, smaller.h)
			}
		}
	}
	return ""
}

// The windows have each way of sharing the screen: the picture alone, a strip, and boxes above it or beside it.
func TestLargerWindowCutsNoMore(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	windows := [][2]int{{80, 24}, {81, 24}, {84, 25}, {80, 36}, {90, 26}, {88, 44}, {100, 24}, {110, 30}, {100, 45}, {120, 35}, {140, 40}, {160, 45}, {200, 60}}
	vocabularies := []userWords{{fig: "banana", pear: "cherry"}, {fig: "chocolate", pear: "pineapple"}, {fig: "watermelon", pear: "strawberries"},
		{fig: "blackcurrant", pear: "strawberrycake"}, {fig: "internationalisation", pear: "uncharacteristically"}}
	ring := wordRun{"ring", "protocol: quorum\nparams: nodes=5 n=3\n", siblingSteps, storeNames + "  dev4: D\n  dev5: E\n"}

	// A log keeps its side pane, even if that cuts a word.
	runs := slices.DeleteFunc(append(slices.Clone(wordRuns), ring), func(r wordRun) bool { return r.name == "log" })
	for _, r := range runs {
		lines := r.listSteps(t)
		for _, v := range vocabularies {
			v.lunch = defaultWords.lunch
			for _, isTyped := range []bool{false, true} {
				var played []windowFrames
				for _, size := range windows {
					frames := r.playInWindow(t, v, lines, isTyped, size[0], size[1])
					for _, smaller := range played {
						// Beside a ring, whole words would cost these windows the cards or a pane.
						isCrowded := r.name == "ring" && 100 <= frames.w && frames.w <= 160
						// Here a client has room for its context only if it shortens the second of two such words.
						prefersContext := r.name == "siblings5" && !isTyped && frames.w == 120 && len(v.pear) == 20
						if smaller.w > frames.w || smaller.h > frames.h || isCrowded || prefersContext {
							continue
						}
						if cut := frames.findNewCut(smaller, v); cut != "" {
							t.Errorf("%s, typed: %v, %s", r.name, isTyped, cut)
						}
					}
					played = append(played, frames)
				}
			}
		}
	}
}
