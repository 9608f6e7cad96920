package cards

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
	"synod/ui/internal/session"
)

// A picture is as wide as a phone and, if it can be made to fit, takes half of its height.
const (
	pictureWidth    = 390
	pictureHeight   = 400
	maxPictureWidth = 520 // for many columns; the page scales it down
	anyHeight       = 1 << 20
)

// ink is a palette of CSS variables, so that pictures follow the page's light or dark mode.
var ink = exhibit.PagePalette.Ink

// Looks returns the CSS that defines the colours of the pictures.
func Looks() string {
	named := func(i svg.Palette) string {
		return fmt.Sprintf(":root { --select: %s; --paper: %s; --black: %s; --faint: %s; --frame: %s; --shut: %s; --good: %s; --bad: %s; --h1: %s; --h2: %s; --h3: %s; --h4: %s; --h5: %s }",
			i.Select, i.Paper, i.Black, i.Faint, i.Frame, i.Shut, i.Good, i.Bad, i.Hues[1], i.Hues[2], i.Hues[3], i.Hues[4], i.Hues[5])
	}
	return named(svg.Light) + "\n@media (prefers-color-scheme: dark) { " + named(svg.Dark) + " }\n"
}

// painter draws the pictures of a reader's cards.
type painter struct {
	r      *session.Reader
	axis   *diagram.Axis
	stage  diagram.SharedLayout
	width  int
	height int

	network      *networkPainter
	networkStory *session.Story // the story that network was measured from
	hidden       string         // and what it leaves out
}

// illustrate draws the reader's current card into out. The choices in press get tap targets.
func (p *painter) illustrate(out *Card, press []engine.Choice) {
	p.illustrateCard(out, p.r.Card(), p.r.CardIndex(), press)
}

// illustrateCard is illustrate for card c, which has the index at.
func (p *painter) illustrateCard(out *Card, c session.Card, at int, press []engine.Choice) {
	story := p.r.Story()
	if p.networkStory != story || p.hidden != c.Hidden {
		var worlds []*engine.World
		for _, at := range story.Line {
			worlds = append(worlds, at.World)
		}
		p.network = newPainterWithout(c.Hidden, worlds)
		p.networkStory, p.hidden = story, c.Hidden
	}
	v := NetworkView(c, p.viewOf(c, at, press))
	v.NoStatus = true
	switch {
	case c.Diagram != "":
		out.Shapes = p.drawDiagram(c)
		out.Wide, out.High = p.width, p.height
		out.Description = cmp.Or(strings.Join(picture.DescribeCard(c), " "), p.network.describe(v)) // without events it has no sentences
	case showsHistory(c):
		view := historyView(c.Point, c.History, &v.View)
		view.Narrated = true
		drawHistory(out, view)
	default:
		p.network.illustrate(out, v)
	}
}

// fitScenes chooses the width and the stage for a series of scenes.
func (p *painter) fitScenes(all []*diagram.Scene) {
	p.width = pictureWidth
	for p.width < maxPictureWidth && slices.ContainsFunc(all, p.isTooNarrow) {
		p.width += 10
	}
	for size := range diagram.Densest + 1 {
		p.reserveRows(all, size)
		if p.height*pictureWidth <= pictureHeight*p.width {
			break
		}
	}
}

// isTooNarrow reports whether the columns of s do not fit in the current width.
func (p *painter) isTooNarrow(s *diagram.Scene) bool {
	plan := s.Place(vector.Ruler, p.width, anyHeight, diagram.SharedLayout{})
	isTooWide := func(o diagram.Placed) bool { return o.Kind == diagram.Lane && o.X+o.W+vector.Ruler.Edge > p.width }
	return plan.Folded() || slices.ContainsFunc(plan.Placed, isTooWide)
}

// reserveRows sets the stage so that each row has the greatest height that it needs in any of the
// scenes.
func (p *painter) reserveRows(all []*diagram.Scene, size diagram.Density) {
	on := diagram.SharedLayout{Density: size}
	for _, s := range all {
		plan := s.Place(vector.Ruler, p.width, anyHeight, diagram.SharedLayout{Density: size})
		on.Top = max(on.Top, plan.Top)
		for k, tall := range plan.RowHeights {
			if k == len(on.RowHeights) {
				on.RowHeights = append(on.RowHeights, 0)
			}
			on.RowHeights[k] = max(on.RowHeights[k], tall)
		}
	}
	p.stage, p.height = on, 0
	for _, s := range all {
		p.height = max(p.height, s.Place(vector.Ruler, p.width, anyHeight, on).H)
	}
}

func (p *painter) viewOf(c session.Card, at int, press []engine.Choice) *diagram.View {
	v := View(p.r.Story(), c, at)
	v.NumberedChoices, v.HasOpenQuestion = press, c.Kind == session.QuestionCard && p.r.Run.Lesson.Answers[c.Entry] == 0
	return v
}

// drawDiagram returns the SVG elements of a card's textbook diagram. It makes room for the largest
// diagram of the story.
func (p *painter) drawDiagram(c session.Card) []string {
	drawing := picture.OfCard(c)
	p.width, p.height = max(pictureWidth, drawing.Width), drawing.Height
	if picture.AlgorithmOf(c) != nil { // it does not grow with the run
		return drawing.Elements(ink)
	}
	for _, told := range p.r.Story().Cards {
		told.Diagram = c.Diagram
		other := picture.OfCard(told.Card)
		p.width, p.height = max(p.width, other.Width), max(p.height, other.Height)
	}
	return drawing.Elements(ink)
}

// drawScene returns the SVG elements of a scene, one per line, and its plan.
func (p *painter) drawScene(s *diagram.Scene, high int) (shapes []string, plan *diagram.Plan) {
	plan = s.Place(vector.Ruler, p.width, high, p.stage)
	w := &vector.Writer{Ink: ink}
	w.Draw(plan)
	return splitLines(w.String()), plan
}
