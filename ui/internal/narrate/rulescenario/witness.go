// Package rulescenario knows in which scenario a rule matters. That scenario is the rule's witness: it goes wrong without
// the rule. The model checker names it if a search with the rule off finds nothing, and the screen offers to play it.
package rulescenario

import (
	_ "embed" // for go:embed
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate/outlook"
)

//go:embed witnesses.txt
var table string

// Witness is a row of witnesses.txt, which describes the fields.
type Witness struct {
	Rule, Scenario string
	IsForProgress  bool // the protocol is safe without the rule
	IsForOutcome   bool // no invariant captures the harm, which the scenario shows at its end
	Settings       []string
	Remark         string

	KeepsEnding  bool // the note at the scenario's last step explains the harm
	HarmSentence int  // the sentence of that note which only repeats the harm, from 1; 0 if none does
}

// List returns the witnesses of a protocol's rules.
func List(protocol string) (all []Witness) {
	_, section, _ := strings.Cut(table, "\n== "+protocol+"\n")
	section, _, _ = strings.Cut(section, "\n\n")
	for row := range strings.Lines(section) {
		head, remark, _ := strings.Cut(strings.TrimSpace(row), ": ")
		words := strings.Fields(head)
		w := Witness{
			Rule:          words[0],
			Scenario:      words[1],
			IsForProgress: words[2] == "progress",
			IsForOutcome:  words[2] == "outcome",
			Settings:      words[3:],
			Remark:        remark,
		}

		if ending, ok := strings.CutPrefix(words[len(words)-1], "ending"); ok {
			w.KeepsEnding, w.Settings = true, w.Settings[:len(w.Settings)-1]
			w.HarmSentence, _ = strconv.Atoi(strings.TrimPrefix(ending, "-")) // 0 without a number
		}
		all = append(all, w)
	}
	return all
}

// Find returns the witness of a rule, if it has one.
func Find(p *engine.Protocol, rule string) (w Witness, ok bool) {
	for _, w := range List(p.Name) {
		if w.Rule == rule {
			return w, true
		}
	}
	return Witness{}, false
}

// RulesOff returns the rules that are switched off, except those that the real system which sys models lacks anyway.
func RulesOff(sys *engine.System) []string {
	absentRules := outlook.Vocabulary(sys).AbsentRules
	isAbsent := func(rule string) bool { return slices.Contains(absentRules, rule) }
	return slices.DeleteFunc(slices.Clone(sys.Config().Off), isAbsent)
}

// Describe returns a sentence on why a rule is needed. It names the rule's witness, or else what goes wrong without
// the rule. It is empty if neither is known.
func Describe(p *engine.Protocol, rule string) string {
	if w, ok := Find(p, rule); ok {
		return "The scenario " + w.Scenario + " shows why " + w.Protects() + " needs " + rule + "."
	}
	if r := p.Rule(rule); r != nil && r.Breaks != "" {
		return "What can go wrong without " + rule + ": " + DescribeHarm(r)
	}
	return ""
}

// stepCount matches the length of a counterexample in engine.Rule.Breaks, with the scenario that it was measured in.
var stepCount = regexp.MustCompile(`,? in \d+ steps( in [a-z0-9-]+)?`)

// DescribeHarm returns what goes wrong without a rule. It omits the number of steps, which differs in the user's cluster.
func DescribeHarm(r *engine.Rule) string { return stepCount.ReplaceAllString(r.Breaks, "") + "." }

// Protects returns "safety" or "progress".
func (w Witness) Protects() string {
	if w.IsForProgress {
		return "progress"
	}
	return "safety"
}

// MayMatterIn reports whether the model checker's usual requests may show the need for the rule in a configuration.
func (w Witness) MayMatterIn(cfg engine.Config) bool {
	isMet := func(setting string) bool {
		if rule, ok := strings.CutPrefix(setting, "-"); ok {
			return !cfg.On(rule)
		}
		name, value, _ := strings.Cut(setting, "=")
		name, isNegated := strings.CutSuffix(name, "!")
		return (cfg.Word(name) == value) != isNegated
	}
	return w.Remark == "" || slices.ContainsFunc(w.Settings, isMet)
}
