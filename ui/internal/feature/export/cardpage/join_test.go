package cardpage

import (
	"slices"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/feature/export/cards"
)

// listPictures returns the shapes of every picture in a deck.
func listPictures(d *cards.Lesson) (pictures [][]string) {
	add := func(indexes []int) {
		var shapes []string
		for _, i := range indexes {
			shapes = append(shapes, d.Shapes[i])
		}
		pictures = append(pictures, shapes)
	}
	for _, first := range d.Cards {
		for c := &first; c != nil; c = c.Revealed {
			add(c.Picture)
			if c.Landscape != nil {
				add(c.Landscape.Picture)
			}
		}
	}
	return pictures
}

func TestJoinedRunsKeepTheirPicturesAndGetDistinctAddresses(t *testing.T) {
	var runs []*RunCards
	var want [][]string
	for _, name := range []string{"one-round", "stale-read"} {
		preset, _ := presets.Find(name)
		scenario, err := cards.OpenScenario("", preset.Script)
		if err != nil {
			t.Fatal(err)
		}
		run := scenario.Illustrated()
		runs, want = append(runs, &RunCards{Lesson: run}), append(want, listPictures(run)...)
	}

	joined := join("both", runs)
	if !slices.EqualFunc(listPictures(joined.Lesson), want, slices.Equal) {
		t.Error("the pictures differ from those of the single runs")
	}
	second := len(runs[0].Cards)
	if got, want := joined.Runs[second], "2. A stale read"; got != want {
		t.Errorf("heading = %q, want %q", got, want)
	}
	if at := joined.Cards[second].At; at == joined.Cards[0].At {
		t.Errorf("both runs start at %s, want different addresses", at)
	}
}

func TestTranscriptGivesTheCountOfOmittedEventsNoStep(t *testing.T) {
	run := &RunCards{
		Lesson: &cards.Lesson{Cards: []cards.Card{{Kind: Overview}}},
		Lines:  []Line{{Text: "2 more", Tone: "aside", Step: 4}},
	}
	if got := transcript(join("one", []*RunCards{run})); !strings.Contains(got, "<p>2 more</p>") {
		t.Errorf("got the transcript %q, want the count without a step", got)
	}
}
