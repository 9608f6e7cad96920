package clip

import (
	"io"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// PageOptions configures a page of cards.
type PageOptions struct {
	Speed    float64 // a multiple of the run's own; 0 means 1
	NoHold   bool    // no pauses at key moments
	Theme    string  // light or dark; empty follows the reader's preference
	ASCII    bool
	Beside   string         // what the run is compared with, or ""
	Second   *script.Script // the script that Beside names, if any
	Progress func(done float64) bool

	IsListed      bool                    // as in story.Options
	Demonstration *playbook.Demonstration // likewise
}

// maxCards is the number of cards above which a page skips routine steps.
const maxCards = 1500

// ForPage returns the script that a page of a whole run shows.
func ForPage(s *script.Script) (*script.Script, error) {
	r, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		return nil, err
	}
	return r.Doc.Tour(rundoc.View{Untrimmed: true}).Script(formOfReplay(r)), nil
}

// PageWriter returns the function that writes the clip as a self-contained page of cards.
func (c *Clip) PageWriter(o PageOptions) (func(io.Writer) error, error) {
	draw, err := c.PreparePage(o)
	if err != nil {
		return nil, err
	}
	return func(out io.Writer) error {
		page, err := draw()
		if err != nil {
			return err
		}
		return cardpage.Write(out, page, o.Theme, o.ASCII)
	}, nil
}

// PreparePage plays the clip, and returns the function that draws the cards of its page, which is the slow part.
func (c *Clip) PreparePage(o PageOptions) (draw func() (*cardpage.RunCards, error), err error) {
	excerpt, first, moment := *c.Run.Script, "0", 0
	excerpt.Entries = nil
	for _, ev := range c.Run.Events {
		if ev.Entry.Moves() {
			moment++
		}
		if moment > c.Stretch.Last {
			break
		}
		if moment == c.Stretch.First {
			first = ev.Point.ID()
		}
		if isForLaterStep := moment == c.Stretch.Last && recfile.IsInput(*ev.Entry); !isForLaterStep || c.Run.Doc.SavedPosition().Pending != nil {
			excerpt.Entries = append(excerpt.Entries, *ev.Entry)
		}
	}

	shown := pace.AtSpeed(&excerpt, o.Speed, o.NoHold)
	scenario, err := cards.OpenScenario("", shown)
	if err != nil {
		return nil, err
	}
	c.thinned = scenario.Excerpt(first, maxCards)
	if o.Beside != "" {
		if err := scenario.Compare(o.Beside, o.Second); err != nil {
			return nil, err
		}
	}
	scenario.Progress = o.Progress
	return func() (*cardpage.RunCards, error) {
		return story.Tell(shown, scenario.Illustrated(), story.Options{
			IsCompared:    o.Beside != "",
			IsListed:      o.IsListed,
			Demonstration: o.Demonstration,
		})
	}, nil
}
