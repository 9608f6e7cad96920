package script

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/usertext"
)

// Panes returns the arguments of show: five panes that a lesson can introduce, four textbook diagrams
// that its cards can draw instead of the state, the two pictures of the state, the two forms of the
// quorum store's grid, and the algorithm.
func Panes() []string {
	return []string{"next", "time", "check", "node", "ballots", "events", "lamport", "vectors",
		"history", "grid", "network", "versions", "operations", "algorithm"}
}

// comparedVersion matches "soup [A:1 B:0]" or "tea [A:0 B:0]+A:2". Its group is the inside of the bracket.
const comparedVersion = `[^\s\[\]]+ \[(\w+'*:\d+(?: \w+'*:\d+)*)\](?:\+\w+'*:\d+)?`

var (
	vectorPair = regexp.MustCompile("^" + comparedVersion + " " + comparedVersion + "$")
	counter    = regexp.MustCompile(`:\d+`)
)

func (l *lineParser) parseShow() error {
	l.e.Kind, l.e.Text = Show, collapseSpaces(l.rest)
	switch word, args, _ := strings.Cut(l.e.Text, " "); {
	case word == "compare":
		pair := vectorPair.FindStringSubmatch(args)
		if pair == nil || counter.ReplaceAllString(pair[1], "") != counter.ReplaceAllString(pair[2], "") {
			return l.errorf(l.col, "expected two named vectors with the same nodes, such as show compare soup [A:1 B:0] pasta [A:0 B:1]")
		}
	case word == "routine" && args == "":
		return l.errorf(l.col, "unexpected end of the line; expected kinds of messages, such as show routine promise")
	case word != "routine" && word != "algorithm" && !slices.Contains(Panes(), l.e.Text):
		return l.errorf(l.col, "unknown picture '%s'; expected %s", abbreviate(l.rest), usertext.Nearest(abbreviate(l.rest), Panes()))
	}
	return nil
}

// checkShow returns an error if a show line names a rule or a kind of message that sys does not have.
func checkShow(text string, sys *engine.System) error {
	if rules, isExcerpt := strings.CutPrefix(text, "algorithm "); isExcerpt {
		return checkRuleIDs(strings.Fields(rules), sys.Protocol())
	}

	kinds, isRoutine := strings.CutPrefix(text, "routine ")
	if !isRoutine {
		return nil
	}
	for kind := range strings.FieldsSeq(kinds) {
		if known := sys.Protocol().KindNames(); sys.Protocol().Kind(kind) == nil {
			return fmt.Errorf("unknown kind of message '%s'; expected %s", abbreviate(kind), usertext.Nearest(abbreviate(kind), known))
		}
	}
	return nil
}

// checkRuleIDs returns an error if p lacks one of the rules.
func checkRuleIDs(ids []string, p *engine.Protocol) error {
	for _, id := range ids {
		if p.Rule(id) == nil {
			known := prose.FormatEach(p.Rules, func(r engine.Rule) string { return r.ID })
			return fmt.Errorf("unknown rule '%s'; expected %s", abbreviate(id), usertext.Nearest(abbreviate(id), known))
		}
	}
	return nil
}
