package pane

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
)

// maxGuarantees is how many properties DrawGuarantees lists.
const maxGuarantees = 3

// maxStatementLength is the length beyond which a property's name is plainer than its statement.
const maxStatementLength = 72

// DrawGuarantees draws the few properties that the protocol is for, with their status. DrawProperties draws all.
func DrawGuarantees(c *canvas.Canvas, v *View) {
	if v.isCovered(CoverProperties) {
		drawCovered(c, v.coverText(coverProperties))
		return
	}
	w, h := c.Size()
	at, properties := v.Point, v.World.System().Properties()
	if v.HidesOutcome && at.Parent != nil {
		at = at.Parent // this step's effect on the properties might be the answer
	}
	var statements, names []line
	for _, i := range listGuarantees(at) {
		state := at.Score[i].State()
		l := line{mark: narrate.Mark(state), x: 2, text: properties[i].Name}
		switch state {
		case engine.Broken:
			l.style, l.ink = canvas.Danger.Bold(), canvas.Danger.Bold()
		case engine.Held:
			l.style = canvas.Good
		}
		names = append(names, l)
		if statement := properties[i].Statement; statement != "" && len(statement) <= maxStatementLength {
			l.text = statement
		}
		if state == engine.Broken {
			l.text = "Violated: " + l.text
		}
		statements = append(statements, wrapLine(l, w, false)...)
	}
	switch {
	case names == nil:
		statements = []line{{text: "This scenario checks none.", ink: canvas.Muted}}
	case len(statements) > h:
		statements = names
	}
	for y, l := range statements {
		l.draw(c, &palette{}, y)
	}
}

// listGuarantees returns the indexes of the most important violated property, of the one that the run is
// about, and then of the first that the protocol declares, which are its main ones.
func listGuarantees(at *timeline.Point) []int {
	sys, violations := at.State().System(), narrate.Violations(at)
	first := min(1, len(violations))
	indexes := slices.Clone(violations[:first])
	for i, p := range sys.Properties() {
		isUnpromised := at.Score[i].Broken != "" && !slices.Contains(violations, i)
		switch {
		case p.Sometimes || p.Off != "" || isUnpromised || slices.Contains(indexes, i):
		case p.ID == sys.Config().About:
			indexes = slices.Insert(indexes, first, i)
		case !p.Lemma:
			indexes = append(indexes, i)
		}
	}
	return indexes[:min(len(indexes), maxGuarantees)]
}
