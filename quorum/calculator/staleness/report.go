package staleness

import (
	_ "embed"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/internal/prose"
)

// Report is the result of a simulation, for display and JSON.
type Report struct {
	N           int       `json:"n"`
	R           int       `json:"r"`
	W           int       `json:"w"`
	Latency     string    `json:"latency"`
	Trials      int       `json:"trials"` // completed
	Asked       int       `json:"trials_asked"`
	Seed        uint64    `json:"seed"`
	Consistent  []Instant `json:"consistent"`
	Within      []Until   `json:"within"`
	ReadMs      []Tail    `json:"read_ms"`
	WriteMs     []Tail    `json:"write_ms"`
	Times       []Times   `json:"times_read,omitempty"` // set if the latencies came from a file
	ReadAs      []string  `json:"read_as,omitempty"`
	curve       []float64 // the plotted consistency, in percent
	curveLength float64   // in ms
}

// Instant is the probability that a read is consistent T ms after the write returns.
type Instant struct {
	T           float64 `json:"t_ms"`
	Probability float64 `json:"probability"`
	Low         float64 `json:"low"` // the bounds of the 95 % confidence interval
	High        float64 `json:"high"`
}

// Until is the time after a write at which the fraction Part of reads is consistent (t-visibility).
type Until struct {
	Part float64 `json:"part"`
	T    float64 `json:"t_ms"`
	Low  float64 `json:"low"`
	High float64 `json:"high"`
	Few  bool    `json:"too_few_trials"` // too few trials to bound the interval from above
}

// Tail is a latency quantile: the fraction Part of operations returns within Ms.
type Tail struct {
	Part float64 `json:"part"`
	Ms   float64 `json:"ms"`
}

// The quantiles that a report lists.
var (
	visibilityQuantiles = []float64{0.99, 0.999, 0.9999}
	latencyQuantiles    = []float64{0.5, 0.99, 0.999}
)

// plotPoints is the number of points in the plot.
const plotPoints = 66

func (r *Result) newReport(latency string, times []float64) Report {
	out := Report{N: r.N, R: r.R, W: r.W, Latency: latency, Trials: r.Done, Asked: r.Trials, Seed: r.Seed}
	if len(times) == 0 {
		times = r.defaultTimes()
	}
	for _, t := range times {
		e := r.Consistent(t)
		out.Consistent = append(out.Consistent, Instant{t, e.Share, e.Low, e.High})
	}
	for _, p := range visibilityQuantiles {
		at, low, high := r.Within(p)
		out.Within = append(out.Within, Until{p, at, low, high, r.hasTooFewTrials(p)})
	}
	for _, p := range latencyQuantiles {
		out.ReadMs = append(out.ReadMs, Tail{p, r.Reads(p)})
		out.WriteMs = append(out.WriteMs, Tail{p, r.Writes(p)})
	}
	out.curveLength, _, _ = r.Within(0.999)
	for i := range plotPoints {
		out.curve = append(out.curve, 100*r.Consistent(out.curveLength*float64(i)/(plotPoints-1)).Share)
	}
	return out
}

// hasTooFewTrials reports whether too few trials lie beyond the p-quantile to estimate it.
func (r *Result) hasTooFewTrials(p float64) bool { return float64(r.Done)*(1-p) < 10 }

// defaultTimes returns round times that cover the range in which the probability of consistency
// rises toward 1.
func (r *Result) defaultTimes() []float64 {
	start := r.Consistent(0).Share
	times, before := []float64{0}, start
	for power := -2.0; power <= 7; power++ {
		for _, m := range []float64{1, 2, 5} {
			t := m * math.Pow(10, power)
			share := r.Consistent(t).Share
			if share-start > (1-start)/50 && before < 0.99995 {
				times = append(times, t)
			}
			before = share
		}
	}
	return slices.Clip(times)
}

//go:embed words.txt
var wordsText string

var phrases = engine.MustRules(wordsText)

// phrase returns the text with the given ID from words.txt, with its arguments filled in.
func phrase(id string, args ...string) string { return phrases.Say(id, args...) }

// formatPercent formats a fraction as a percentage, with more digits close to 100.
func formatPercent(x float64) string {
	switch {
	case x == 1 || x == 0:
		return strconv.FormatFloat(100*x, 'f', 0, 64)
	case x > 0.999:
		return strconv.FormatFloat(100*x, 'f', 4, 64)
	}
	return strconv.FormatFloat(100*x, 'f', 2, 64)
}

// Doc returns the report for display.
func (r Report) Doc() panel.Doc {
	doc := panel.Doc{
		panel.Paragraph(phrase("head", strconv.Itoa(r.N), strconv.Itoa(r.R), strconv.Itoa(r.W),
			prose.Number(r.Trials), fmt.Sprint(r.Seed))),
		panel.Paragraph(phrase("latencies", r.Latency)),
	}
	for _, t := range r.Times {
		which := "all messages"
		if t.Messages != allLegs {
			which = strings.Join(strings.Split(t.Messages, ""), ", ")
		}
		doc = append(doc, panel.Paragraph(phrase("read", prose.Number(t.Count), which,
			formatMs(t.Least), formatMs(t.Median), formatMs(t.Greatest))))
	}
	if len(r.ReadAs) > 0 {
		doc = append(doc, panel.Paragraph(strings.Join(r.ReadAs, " ")))
	}
	if r.Trials < r.Asked {
		doc = append(doc, panel.Paragraph(phrase("stopped")))
	}
	id := "partial"
	if r.R+r.W > r.N {
		id = "strict"
	}
	doc = append(doc, panel.Paragraph(phrase(id, strconv.Itoa(r.R+r.W), strconv.Itoa(r.N))), r.consistencyTable())
	if r.curveLength > 0 {
		doc = append(doc, panel.Plot{Title: phrase("plot"), Values: r.curve, From: "0 ms", To: prose.Digits(r.curveLength) + " ms"})
	}
	if r.Consistent[0].Probability < 1 {
		doc = append(doc, r.visibilityTable())
	}
	doc = append(doc, r.latencyTable())
	return append(doc, glossaryDoc()...)
}

func (r Report) consistencyTable() panel.Table {
	t := panel.Table{Head: []string{"ms after the write", "P(consistent) %", "95 % interval"}}
	for _, i := range r.Consistent {
		t.Rows = append(t.Rows, panel.Cells(prose.Digits(i.T), formatPercent(i.Probability),
			formatPercent(i.Low)+" to "+formatPercent(i.High)))
	}
	return t
}

// visibilityTable lists the times after which given fractions of reads are consistent.
func (r Report) visibilityTable() panel.Table {
	t := panel.Table{Head: []string{"consistent reads", "ms after the write", "95 % interval"}}
	for _, u := range r.Within {
		cells := panel.Cells(strconv.FormatFloat(100*u.Part, 'f', -1, 64)+" %", prose.Digits(u.T),
			prose.Digits(u.Low)+" to "+prose.Digits(u.High))
		switch {
		case u.Few:
			cells[1].Text, cells[2].Text = "", phrase("few", prose.Number(int(100/(1-u.Part)+0.5)))
		case u.High == 0:
			cells[1].Text, cells[2].Text = phrase("at-once"), ""
		}
		cells[0].Bold, cells[1].Bold = u.Part == 0.999, u.Part == 0.999
		t.Rows = append(t.Rows, cells)
	}
	return t
}

func (r Report) latencyTable() panel.Table {
	t := panel.Table{Head: []string{"latency in ms", "half", "99 %", "99.9 %"}}
	for _, line := range []struct {
		id    string
		tails []Tail
	}{{"row-read", r.ReadMs}, {"row-write", r.WriteMs}} {
		cells := []string{phrase(line.id)}
		for _, x := range line.tails {
			cells = append(cells, prose.Digits(x.Ms))
		}
		t.Rows = append(t.Rows, panel.Cells(cells...))
	}
	return t
}

// glossaryDoc defines each figure and cites its source.
func glossaryDoc() panel.Doc {
	var doc panel.Doc
	for _, id := range []string{"meaning-consistent", "meaning-interval", "meaning-latency", "meaning-model"} {
		w := phrases.Find(id)
		doc = append(doc, panel.Text{{Text: w.Name, Bold: true}, {Text: ": " + w.Did + " [" + w.Source + "]"}})
	}
	return doc
}
