package story

import (
	"math"
	"strconv"

	"synod/engine/script"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

// Link is the run in a link. Its cards can be drawn before its story is told, which takes longer.
type Link struct {
	*cards.Scenario
	script  *script.Script
	options Options
}

// OpenLink plays the run in the fragment of a link.
func OpenLink(fragment string) (*Link, error) {
	c, err := link.Decode(fragment)
	if err != nil {
		return nil, err
	}

	s, lacksTiming := recfile.OfLink(recfile.WithNotice(c.Run, c.Run.Notice))
	l := &Link{script: s, options: Options{IsCompared: c.Beside != "", lacksTiming: lacksTiming}}
	if l.Scenario, err = cards.OpenScenario("link", s); err != nil {
		return nil, err
	}

	l.options.draw = l.Card
	if begin := c.Run.Head.Begin; begin > 0 {
		l.Excerpt(strconv.Itoa(begin), math.MaxInt)
	}
	if l.options.IsCompared {
		err = l.Compare(c.Beside, c.Second)
	}
	return l, err
}

// Tell returns the page of the run. Only the cards that it adds to the Outline have pictures.
func (l *Link) Tell() (*cardpage.RunCards, error) {
	return Tell(l.script, l.Outline(), l.options)
}
