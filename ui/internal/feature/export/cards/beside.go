package cards

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
	"synod/ui/internal/session/adapt"
)

// comparison draws the cards of a scenario with a second run beside it.
type comparison struct {
	second   *session.SecondRun
	titles   [2]string
	painters [2]*networkPainter
	axes     [2]*diagram.Axis // for the short names of values
}

// The names of the two runs of a comparison, as on the screen.
var runNames = [2]string{"This run", "Other run"}

// The sizes of each of the two pictures. On a card they share the space of a single run's. A follower's
// page scrolls, or has them side by side.
var (
	comparedPortraitSizes  = []gridSize{{64, 15}, {72, 17}}
	comparedLandscapeSizes = []gridSize{{88, 14}, {104, 17}}
	followedSizes          = []gridSize{{58, 21}, {64, 21}}
)

// newComparedPainter measures the points of one of two compared runs.
func newComparedPainter(points []*timeline.Point, portrait []gridSize) *networkPainter {
	var worlds []*engine.World
	for _, at := range points {
		worlds = append(worlds, at.State())
	}
	return newSizedPainter(network.New(worlds...), worlds, portrait, comparedLandscapeSizes)
}

// comparedTitle returns the title of a compared run, with the rules that are off at a point of it.
func comparedTitle(title string, at *timeline.Point) string {
	if altered := network.DescribeDepartures(at.State().System()); altered != "" {
		title += " (" + altered + ")"
	}
	return narrate.Clean(title)
}

// withoutAnswer removes the outcome that is the reason of an answer.
func withoutAnswer(outcomes []Remark, a narrate.Answer) []Remark {
	return slices.DeleteFunc(outcomes, func(r Remark) bool { return a.Why != "" && strings.Contains(r.Text, a.Why) })
}

// Compare makes every card show a second run beside the first. If other is not nil, it is the script of that run,
// and words is its name. Otherwise words selects the run: it names a scenario, a branch or a change of settings.
func (sc *Scenario) Compare(words string, other *script.Script) error {
	second, err := sc.session.Inquiry.OpenSecond(words, other, presets.Protocols())
	if err != nil {
		return err
	}
	adapt.FinishRequests(sc.session, second, presets.Protocols())

	var firstPoints, secondPoints []*timeline.Point
	for _, c := range sc.cards {
		firstPoints = append(firstPoints, c.Point)
		secondPoints = append(secondPoints, second.Counterpart(c.Point))
	}

	sc.beside = &comparison{second: second}
	sc.beside.setUpSide(0, sc.Title(), firstPoints)
	sc.beside.setUpSide(1, second.Title, secondPoints)
	return nil
}

// setUpSide prepares the title and the pictures of the first (side 0) or second (side 1) run of a comparison.
// points has that run's position on each card.
func (c *comparison) setUpSide(side int, title string, points []*timeline.Point) {
	start := points[0]
	title = explain.TitleWithSystem(start.State().System(), title)

	c.titles[side] = comparedTitle(title, start)
	c.painters[side] = newComparedPainter(points, comparedPortraitSizes)
	c.axes[side] = diagram.Measure(points)
}

// illustrate draws both runs into a card. Unless the outcomes are withheld, it adds what each run's
// step brought about, and the first question that the runs answer differently. isNew is set for the
// first such card at a point, which also tells what the second run has done since the point before.
func (c *comparison) illustrate(out *Card, at *timeline.Point, isNew, withhold bool) {
	points := [2]*timeline.Point{at, c.second.Counterpart(at)}
	c.drawRuns(out, points, withhold)
	if withhold {
		return
	}
	out.Outcomes, out.Why = describeOutcomes(at)
	out.DropRepeatedSentences()
	if isNew {
		out.Outcomes = append(out.Outcomes, c.narrateSecond(at)...)
	}
	contrast := c.second.Compare(points[0], points[1], [2]func(string) string{c.axes[0].ShortName, c.axes[1].ShortName})
	if contrast.Question == "" || !c.isComparedAt(at) {
		return
	}
	out.Outcomes = withoutAnswer(withoutAnswer(out.Outcomes, contrast.Answers[0]), contrast.Answers[1])
	out.Outcomes = append(out.Outcomes, Remark{Text: narrate.Clean(contrast.Question), Tone: toneWarning})
	for i, answer := range contrast.Answers {
		out.Outcomes = append(out.Outcomes, Remark{Text: narrate.Clean(fmt.Sprintf("%s: %s. %s", runNames[i], answer.Word, answer.Why))})
	}
}

// drawRuns draws one picture while the runs are the same, and then one of each: its history if it has one.
func (c *comparison) drawRuns(out *Card, points [2]*timeline.Point, withhold bool) {
	view := diagram.View{HasOpenQuestion: withhold, HidesGlobalFacts: withhold}
	if c.second.Moments == nil && c.second.Pairs.At(points[0]).First == nil {
		c.painters[0].illustrate(out, &network.View{View: view, At: points[0]})
		out.Description = runNames[1] + ": " + c.titles[1] + ". It does not differ so far. " + out.Description
		return
	}
	var sides [2]Card
	for i, p := range points {
		if haveHistories(points) {
			drawHistory(&sides[i], history.View{At: p, Compared: points[1-i], HasOpenQuestion: withhold, HidesGlobalFacts: withhold})
		} else {
			c.painters[i].illustrate(&sides[i], &network.View{View: view, At: p})
		}
		sides[i].Title = runNames[i] + ": " + c.titles[i]
		out.Description = strings.TrimSpace(out.Description + " " + sides[i].Title + ". " + sides[i].Description)
	}
	portrait := stack(&sides, func(side *Card) Drawing { return Drawing{Shapes: side.Shapes, Wide: side.Wide, High: side.High} })
	landscape := stack(&sides, func(side *Card) Drawing { return *side.Landscape })
	out.Shapes, out.Wide, out.High, out.Landscape = portrait.Shapes, portrait.Wide, portrait.High, &landscape
}

// isComparedAt reports whether the runs are compared at a point of the first: two scripts are only at
// their shared moments.
func (c *comparison) isComparedAt(at *timeline.Point) bool {
	_, moment := c.second.LocateInMoments(at)
	return moment < 0 || c.second.Moments[moment].At[0] == at.Step
}

// narrateSecond returns what the second run does while the first takes its step to at, unless that
// is the same.
func (c *comparison) narrateSecond(at *timeline.Point) (remarks []Remark) {
	to, steps := c.second.Counterpart(at), 1
	if at.Parent != nil {
		steps = to.Step - c.second.Counterpart(at.Parent).Step
	}
	for up := steps - 1; up >= 0; up-- {
		p := to.Up(up)
		outcomes, _ := describeOutcomes(p)
		texts := narrationTexts(c.second.Narration(p, nil))
		if did := narrate.Tell(p).Did; did != "" && (did != narrate.Tell(at).Did || p.State().Fingerprint() != at.State().Fingerprint()) {
			texts = append([]string{narrate.Clean(did)}, texts...)
		}
		if texts != nil {
			remarks = append(append(remarks, Remark{Text: runNames[1] + ": " + strings.Join(texts, " ")}), outcomes...)
		}
	}
	return remarks
}

// narrationTexts returns the paragraphs of the narration among entries.
func narrationTexts(entries []*script.Entry) (texts []string) {
	for _, e := range entries {
		if e.Kind != script.Narrate {
			continue
		}
		for text := range strings.SplitSeq(e.Text, "\n") {
			texts = append(texts, narrate.Clean(text))
		}
	}
	return texts
}

// stack returns one of the pictures of each side, one above the other and each below its title.
func stack(sides *[2]Card, pictureOf func(side *Card) Drawing) (out Drawing) {
	out.Wide = max(pictureOf(&sides[0]).Wide, pictureOf(&sides[1]).Wide)
	for i := range sides {
		w, picture := &vector.Writer{Ink: ink}, pictureOf(&sides[i])
		for _, line := range diagram.Wrap(vector.BoldWidth, sides[i].Title, out.Wide) {
			w.Text(0, out.High, line, ink.Black, true)
			out.High += vector.Ruler.Line
		}
		shapes := strings.Join(picture.Shapes, "")
		out.Shapes = append(out.Shapes, fmt.Sprintf(`<g>%s<g transform="translate(%d %d)">%s</g></g>`,
			strings.TrimSpace(w.String()), (out.Wide-picture.Wide)/2, out.High, shapes))
		out.High += picture.High + vector.Ruler.Line/2
	}
	return out
}
