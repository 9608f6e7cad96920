package staleness

import (
	_ "embed"
	"fmt"
	"math"
	"strconv"
	"strings"

	"synod/internal/usertext"
)

//go:embed named.txt
var namedText string

// namedLatencies returns the names and expressions of the models in named.txt.
func namedLatencies() (names, texts []string) {
	for line := range strings.Lines(namedText) {
		if name, text, ok := strings.Cut(line, " "); ok && name != "#" {
			names, texts = append(names, name), append(texts, strings.TrimSpace(text))
		}
	}
	return names, texts
}

// Names returns the names of the built-in latency models.
func Names() []string {
	names, _ := namedLatencies()
	return names
}

// Text returns the expression of a built-in latency model, or latency itself if it is not such a
// name.
func Text(latency string) string {
	names, texts := namedLatencies()
	for i, n := range names {
		if n == latency {
			return texts[i]
		}
	}
	return latency
}

// syntaxHelp describes the latency syntax, for error messages.
const syntaxHelp = "a name, a file, or an expression such as 'exp(0.5)', '90% pareto(1, " +
	"2) + 10% constant(20)', 'W = exp(0.1); ARS = exp(1); far = 75'"

// Parse parses a latency model: a built-in name, one distribution for all four messages, or
// assignments such as "W = exp(0.1); ARS = exp(1)".
func Parse(latency string) (Legs, error) {
	var legs Legs
	text := Text(latency)
	if !strings.Contains(text, "=") {
		text = "WARS = " + text
	}
	for field := range strings.SplitSeq(text, ";") {
		which, value, ok := strings.Cut(field, "=")
		which, value = strings.TrimSpace(which), strings.TrimSpace(value)
		switch {
		case !ok:
			return legs, fmt.Errorf("'%s' has no '='; expected %s", strings.TrimSpace(field), syntaxHelp)
		case which == "far":
			ms, err := parseBounded(value, 0)
			if err != nil {
				return legs, fmt.Errorf("far: %w", err)
			}
			legs.Far = ms
			continue
		}
		d, err := parseDist(value)
		if err != nil {
			return legs, err
		}
		if err := legs.assign(which, d); err != nil {
			return legs, err
		}
	}
	return legs, legs.checkComplete()
}

// allLegs names the four messages of the WARS model.
const allLegs = "WARS"

func (l *Legs) distFor(letter byte) *Dist {
	return []*Dist{&l.W, &l.A, &l.R, &l.S}[strings.IndexByte(allLegs, letter)]
}

// assign sets the distribution of each message whose letter is in which.
func (l *Legs) assign(which string, d Dist) error {
	for i := range len(which) {
		if strings.IndexByte(allLegs, which[i]) < 0 {
			return fmt.Errorf("'%s' is not a message; expected some of W, A, R and S, or far", which)
		}
		if leg := l.distFor(which[i]); *leg != nil {
			return fmt.Errorf("%c is given twice", which[i])
		} else {
			*leg = d
		}
	}
	return nil
}

func (l *Legs) checkComplete() error {
	for i := range len(allLegs) {
		if *l.distFor(allLegs[i]) == nil {
			return fmt.Errorf("no latency is given for %c; expected W, A, R and S", allLegs[i])
		}
	}
	return nil
}

// parseDist parses one distribution, or a mixture with percentages.
func parseDist(text string) (Dist, error) {
	var shares []float64
	var dists []Dist
	sum := 0.0
	for term := range strings.SplitSeq(text, "+") {
		share, call, mixture := strings.Cut(term, "%")
		if !mixture {
			share, call = "100", term
		}
		x, err := parseBounded(strings.TrimSpace(share), 0)
		if err != nil {
			return nil, err
		}
		d, err := parseCall(strings.TrimSpace(call))
		if err != nil {
			return nil, err
		}
		sum += x
		if x > 0 {
			shares, dists = append(shares, x/100), append(dists, d)
		}
	}
	if math.Abs(sum-100) > 1e-6 {
		return nil, fmt.Errorf("the weights in '%s' add up to %g%%; expected 100%%", strings.TrimSpace(text), sum)
	}
	return Mix(shares, dists), nil
}

// distributions lists the functions that an expression can use, with the minimum of each argument.
var distributions = []struct {
	name string
	args []float64
	make func(args []float64) Dist
}{
	{"exp", []float64{1e-6}, func(a []float64) Dist { return Exponential(a[0]) }},
	{"pareto", []float64{1e-6, 0.1}, func(a []float64) Dist { return Pareto(a[0], a[1]) }},
	{"constant", []float64{0}, func(a []float64) Dist { return Constant(a[0]) }},
}

func parseCall(text string) (Dist, error) {
	name, rest, _ := strings.Cut(text, "(")
	inside, closed := strings.CutSuffix(strings.TrimSpace(rest), ")")
	name = strings.TrimSpace(name)
	var known []string
	for _, c := range distributions {
		known = append(known, c.name)
		if c.name != name {
			continue
		}
		words := strings.Split(inside, ",")
		if !closed || len(words) != len(c.args) {
			return nil, fmt.Errorf("'%s' is not a valid distribution; expected %s with %d argument(s) in parentheses",
				text, name, len(c.args))
		}
		args := make([]float64, len(words))
		for i, w := range words {
			var err error
			if args[i], err = parseBounded(strings.TrimSpace(w), c.args[i]); err != nil {
				return nil, fmt.Errorf("'%s': %w", text, err)
			}
		}
		return c.make(args), nil
	}
	if !strings.Contains(text, "(") {
		return nil, fmt.Errorf("there is no latency or file '%s'; expected %s", text, usertext.Nearest(text, Names()))
	}
	return nil, fmt.Errorf("there is no distribution '%s'; expected %s", name, usertext.Nearest(name, known))
}

// parseBounded parses a number from lowest to 1,000,000.
func parseBounded(text string, lowest float64) (float64, error) {
	x, err := strconv.ParseFloat(text, 64)
	if err != nil || !(x >= lowest && x <= 1e6) {
		return 0, fmt.Errorf("'%s' is not a number from %g to 1000000", text, lowest)
	}
	return x, nil
}
