package claims

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/history"
)

// frame is what the screen shows after a step. Nodes appear under their IDs.
type frame struct {
	at      *timeline.Point
	step    *engine.Step
	world   *engine.World
	tallies map[string]*tally

	pictures map[string]*history.Picture
	captions []string
}

// check records whether a claim of some kind is true. The message says what is shown and what is true.
func (f *frame) check(kind string, isTrue bool, format string, args ...any) {
	if f.tallies[kind] == nil {
		f.tallies[kind] = &tally{}
	}
	c := f.tallies[kind]
	c.checked++
	if isTrue {
		return
	}
	c.failed++
	if c.example == "" || f.at.Step < c.exampleSteps {
		c.exampleSteps = f.at.Step
		c.example = fmt.Sprintf(format, args...) + "\n" + formatScript(f.at) + "# " + strings.Join(f.sentences(), "\n# ")
	}
}

// caption returns the step's narration, its events and its key moment.
func (f *frame) caption() []string {
	if f.captions != nil {
		return f.captions
	}
	account := narrate.Tell(f.at)
	f.captions = []string{account.Did + " " + account.Why}
	for _, e := range account.Events {
		f.captions = append(f.captions, e.String())
	}
	if m, ok := explain.MomentAt(f.at); ok {
		f.captions = append(f.captions, m.Headline+" "+m.Reason)
	}
	return f.captions
}

// status returns the protocol's items of the status line.
func (f *frame) status() (items []string) {
	for _, s := range f.world.Status() {
		items = append(items, narrate.WithDisplayNamesIn(f.world, s.Text))
	}
	return items
}

func (f *frame) picture(name string) *history.Picture {
	if f.pictures == nil {
		f.pictures = map[string]*history.Picture{}
	}
	if f.pictures[name] == nil {
		f.pictures[name] = history.Of(history.View{At: f.at, Name: name})
	}
	return f.pictures[name]
}

// chart returns the content of a history, such as "ballots"; "" selects the one that the screen would.
func (f *frame) chart(name string) *chart.Chart { return f.picture(name).Chart() }

// history returns all of the protocol's histories as plain mode prints them.
func (f *frame) history() (lines []string) {
	for _, name := range history.Names(f.world.System()) {
		lines = append(lines, f.picture(name).Sentences()...)
	}
	return lines
}

// sentences returns the caption, the status line and the histories.
func (f *frame) sentences() []string { return slices.Concat(f.caption(), f.status(), f.history()) }

// findAll returns every match of a pattern in the lines, with its groups.
func findAll(pattern *regexp.Regexp, lines []string) (matches [][]string) {
	for _, line := range lines {
		matches = append(matches, pattern.FindAllStringSubmatch(line, -1)...)
	}
	return matches
}

func TestNoPlaceholderIsShown(t *testing.T) {
	placeholder := regexp.MustCompile(`\{(\d|node)\}|%!`)
	sweep{
		protocol: "paxos", steps: 20,
		request: func(_ *timeline.Point, rng *rand.Rand) string {
			return pick(rng, "call P1 propose pear", "call P2 propose fig")
		},
		newChecker: func(*engine.World) func(*frame) {
			return func(f *frame) {
				found := findAll(placeholder, f.sentences())
				f.check("filled in", found == nil, "got %q", found)
			}
		},
	}.run(t)
}
