package cards

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/network"
	"synod/ui/run"
	"synod/ui/scene"
	"synod/ui/scene/vector"
	"synod/ui/show"
)

// comparison draws the cards of a scenario with a second run beside it.
type comparison struct {
	second *run.Second
	sides  [2]comparedRun
}

// comparedRun is one run of a comparison.
type comparedRun struct {
	painter
	title string
	net   *network.Network
}

// sideGap is the space between the two pictures of a comparison, in SVG units.
const sideGap = 16

// Compare puts a second run on every card: the script other, or else the scenario, the branch or the
// change of settings that words names.
func (sc *Scenario) Compare(words string, other *script.Script) error {
	second, err := sc.session.OpenSecond(words, other, presets.Protocols())
	if err != nil {
		return err
	}
	var points [2][]*timeline.Point
	for _, c := range sc.cards {
		points[0], points[1] = append(points[0], c.Point), append(points[1], second.Counterpart(c.Point))
	}
	sc.beside = &comparison{second: second}
	sc.beside.sides[0].measure(sc.Title(), points[0])
	sc.beside.sides[1].measure(show.Clean(second.Title), points[1])
	return nil
}

// measure fixes the size of the run's grid, so that nothing moves from card to card.
func (r *comparedRun) measure(title string, points []*timeline.Point) {
	r.title, r.axis = title, &scene.Axis{}
	if altered := show.Alterations(points[0].State().System()); altered != "" {
		r.title += " (" + altered + ")"
	}
	var worlds []*engine.World
	for _, at := range points {
		worlds = append(worlds, at.State())
		r.axis.Add(at.State())
	}
	var scenes []*scene.Scene
	for _, at := range points {
		scenes = append(scenes, scene.Of(r.viewAt(at, false)))
	}
	r.fitScenes(scenes)
	r.net = network.New(worlds...)
}

func (r *comparedRun) viewAt(at *timeline.Point, withhold bool) *scene.View {
	return &scene.View{World: at.State(), Axis: r.axis, Quiet: true, Asks: withhold, Covers: withhold}
}

// draw returns the grid of a point below the run's title.
func (r *comparedRun) draw(at *timeline.Point, withhold bool) Drawing {
	w, y := &vector.Writer{Ink: ink}, 0
	for _, line := range scene.Wrap(vector.Bold, r.title, r.width-2*vector.Ruler.Margin) {
		w.Text(vector.Ruler.Margin, y, line, ink.Black, true)
		y += vector.Ruler.Line
	}
	shapes, plan := r.drawScene(scene.Of(r.viewAt(at, withhold)), anyHeight)
	return Drawing{Shapes: append(splitLines(w.String()), translate(shapes, 0, y)), Wide: r.width, High: y + max(r.height, plan.H)}
}

// illustrate draws both runs into a card, one above the other and side by side. Unless the outcomes
// are withheld, it adds the first question that the runs answer differently.
func (c *comparison) illustrate(out *Card, at *timeline.Point, withhold bool) {
	points := [2]*timeline.Point{at, c.second.Counterpart(at)}
	var sentences []string
	for i, p := range points {
		r := &c.sides[i]
		sentences = append(append(sentences, r.title+":"), r.net.Describe(&network.View{View: *r.viewAt(p, withhold)})...)
	}
	out.Description = strings.Join(sentences, " ")
	a, b := c.sides[0].draw(points[0], withhold), c.sides[1].draw(points[1], withhold)
	first := translate(a.Shapes, 0, 0)
	out.Shapes, out.Wide, out.High = []string{first, translate(b.Shapes, 0, a.High+sideGap)}, max(a.Wide, b.Wide), a.High+sideGap+b.High
	out.Landscape = &Drawing{Shapes: []string{first, translate(b.Shapes, a.Wide+sideGap, 0)}, Wide: a.Wide + sideGap + b.Wide, High: max(a.High, b.High)}
	contrast := c.second.Compare(points[0], points[1], [2]func(string) string{c.sides[0].axis.Called, c.sides[1].axis.Called})
	if withhold || contrast.Question == "" {
		return
	}
	out.Outcomes = []Remark{{Text: show.Clean(contrast.Question), Tone: toneWarning}}
	for i, answer := range contrast.Answers {
		out.Outcomes = append(out.Outcomes, Remark{Text: show.Clean(fmt.Sprintf("%s: %s. %s", c.sides[i].title, answerText(answer), answer.Why))})
	}
}

// translate returns shapes as one element, moved by x and y.
func translate(shapes []string, x, y int) string {
	return fmt.Sprintf(`<g transform="translate(%d %d)">%s</g>`, x, y, strings.Join(shapes, ""))
}
