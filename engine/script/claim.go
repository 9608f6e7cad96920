package script

import (
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

// Claim is a checkable statement attached to an answer or to a paragraph of narration. It is
// evaluated at that point of the run. The claims of narration and of right answers must hold; those
// of wrong answers must not.
type Claim struct {
	Way   Way
	Node  string          // Knows, CannotKnow: the node
	Test  string          // the expression; CanBreak, CannotBreak: the property; TrueBy, FalseBy: the source; NoClaim: the reason
	Start bool            // evaluate it in the file's initial state instead
	After []engine.Choice // steps to take first
	With  []string        // overrides of the header: +RULE, -RULE, NAME=VALUE
	Below int             // in narration: 0-based index of the paragraph that it follows

	Comment string // the trailing comment
}

// Way is the modality of a claim: when, or in which runs, its test is true.
type Way uint8

// The modalities of claims.
const (
	Now         Way = iota // true now
	Next                   // true after the script's next step
	Later                  // true at a later step of the script, before it goes back
	Can                    // true in some reachable state
	Cannot                 // the negation of the previous one
	Always                 // true in every reachable state
	Must                   // in every run, true from some point on
	CanBreak               // some run violates the property
	CannotBreak            // the negation of the previous one
	Knows                  // has the same value in all states that the node cannot distinguish from this one
	CannotKnow             // the negation of Knows
	TrueBy                 // true according to a source or a definition
	FalseBy                // false according to a source
	Will                   // in every run, eventually true
	NoClaim                // there is nothing to check
)

// wayKeywords lists the words that introduce each modality. The first match wins.
var wayKeywords = []struct {
	way   Way
	words string
}{
	{CanBreak, "can break"}, {CannotBreak, "cannot break"}, {Can, "can"}, {Cannot, "cannot"},
	{Always, "always"}, {Must, "must"}, {Will, "will"},
	{Next, "next"}, {Later, "later"}, {TrueBy, "true by"}, {FalseBy, "false by"},
	{NoClaim, "no claim because"},
}

// The keywords of knowledge claims and of the clauses that follow a claim's test.
const (
	wordsKnows      = "knows"
	wordsCannotKnow = "cannot know"
	wordsFromStart  = "from the start"
	wordAfter       = "after"
	wordWith        = "with"
	wordThen        = "then"
)

// ClaimWords returns the keywords of claims.
func ClaimWords() []string {
	all := []string{wordsKnows, wordsCannotKnow, wordsFromStart, wordAfter, wordThen, wordWith}
	for _, w := range wayKeywords {
		all = append(all, w.words)
	}
	return all
}

// needsSearch reports whether checking the claim needs the model checker.
func (c *Claim) needsSearch() bool { return (c.Way >= Can && c.Way <= CannotKnow) || c.Way == Will }

// OfAllRuns reports whether the claim is a liveness claim.
func (c *Claim) OfAllRuns() bool { return c.Way == Must || c.Way == Will }

// Sourced reports whether the claim rests on a source rather than on a run.
func (c *Claim) Sourced() bool { return c.Way == TrueBy || c.Way == FalseBy }

// isProse reports whether the claim's Test is prose instead of an expression.
func (c *Claim) isProse() bool { return c.Sourced() || c.Way == NoClaim }

// String returns the claim as it is written in a file, without the colon.
func (c *Claim) String() string {
	var parts []string
	switch c.Way {
	case Knows:
		parts = append(parts, c.Node, wordsKnows)
	case CannotKnow:
		parts = append(parts, c.Node, wordsCannotKnow)
	default:
		for _, w := range wayKeywords {
			if w.way == c.Way {
				parts = append(parts, w.words)
			}
		}
	}
	parts = append(parts, c.Test)
	if c.Start {
		parts = append(parts, wordsFromStart)
	}
	for i, step := range c.After {
		parts = append(parts, []string{wordAfter, wordThen}[min(i, 1)], step.Line())
	}
	if len(c.With) > 0 {
		parts = append(parts, wordWith, strings.Join(c.With, " "))
	}
	return strings.Join(parts, " ")
}

func isClaim(line string) bool { return strings.HasPrefix(strings.TrimLeft(line, " \t"), ":") }

// parseClaim parses the claim at line index i.
func (p *parser) parseClaim(i int) (*Claim, error) {
	_, text, _ := strings.Cut(p.lines[i], ":")
	text = strings.TrimLeft(text, " \t")
	line, c := i+1, &Claim{}
	col := func(part string) int { return utf8.RuneCountInString(p.lines[i]) - utf8.RuneCountInString(part) + 1 }
	rest := text
	for _, w := range wayKeywords {
		if after, ok := cutKeywords(text, w.words); ok {
			c.Way, rest = w.way, after
			break
		}
	}
	if c.isProse() {
		c.Test = collapseSpaces(rest)
		return c, nil
	}
	code, comment := cutComment(rest, true, false)
	c.Comment = comment
	if c.Way == Now {
		code = c.parseKnower(code)
	}
	c.Node = vocabulary.ID(p.s.Head.Config.Names, c.Node)
	var steps, with string
	c.Test, c.Start, steps, with = splitClauses(" " + code)
	if c.Test == "" {
		return nil, p.errorf(line, col(rest), "the claim is empty; expected an expression, such as chosen() == \"pear\"")
	}
	if len(c.Test) > maxExpression {
		return nil, p.errorf(line, col(rest), "the expression has %d bytes; expected at most %d", len(c.Test), maxExpression)
	}
	if steps != "" {
		for s := range strings.SplitSeq(steps, " "+wordThen+" ") {
			choice, err := engine.ParseChoice(strings.TrimSpace(s))
			if err != nil {
				e := err.(*usertext.SyntaxError)
				return nil, p.errorf(line, 0, "after '%s': %s; expected %s", abbreviate(s), abbreviateProblem(e.Problem), e.Expected)
			}
			c.After = append(c.After, choice.ByID(p.s.Head.Config.Names))
		}
	}
	c.With = strings.Fields(with)
	return c, c.checkClauses(p, line)
}

// cutKeywords returns text without the leading keywords and the white space after each, and whether
// it starts with them.
func cutKeywords(text, keywords string) (rest string, ok bool) {
	rest = text
	for w := range strings.FieldsSeq(keywords) {
		after, ok := strings.CutPrefix(rest, w)
		rest = strings.TrimLeft(after, " \t")
		if !ok || rest == after {
			return text, false
		}
	}
	return rest, true
}

// parseKnower parses a leading "NODE knows" or "NODE cannot know" into c and returns the rest of
// text.
func (c *Claim) parseKnower(text string) (rest string) {
	node, after, _ := strings.Cut(text, " ")
	after = strings.TrimLeft(after, " \t")
	if rest, ok := cutKeywords(after, wordsKnows); ok && usertext.IsWord(node) {
		c.Way, c.Node = Knows, node
		return rest
	}
	if rest, ok := cutKeywords(after, wordsCannotKnow); ok && usertext.IsWord(node) {
		c.Way, c.Node = CannotKnow, node
		return rest
	}
	return text
}

// checkClauses rejects clauses that contradict the claim's modality.
func (c *Claim) checkClauses(p *parser, line int) error {
	if (len(c.After) > 0 || c.Start) && (c.Way == Next || c.Way == Later) {
		return p.errorf(line, 0,
			"'next' and 'later' refer to the script's own steps, so they cannot be combined with 'after' or 'from the start'")
	}
	return nil
}

// splitClauses separates a claim's test from the optional clauses that follow it, in the order
// "from the start", "after", "with". Keywords in quotes belong to the test.
func splitClauses(text string) (test string, start bool, steps, with string) {
	masked := maskQuoted(text)
	cut := func(word string) (after string) {
		if i := strings.Index(masked, " "+word+" "); i >= 0 {
			after = strings.TrimSpace(text[i+len(word)+2:])
			text, masked = text[:i], masked[:i]
		}
		return after
	}
	with, steps = cut(wordWith), cut(wordAfter)
	text, start = strings.CutSuffix(strings.TrimSpace(text), " "+wordsFromStart)
	return strings.TrimSpace(text), start, steps, with
}

// maskQuoted replaces the contents of string literals with underscores, keeping the length.
func maskQuoted(text string) string {
	out, quote := []byte(text), byte(0)
	for i := 0; i < len(out); i++ {
		switch c := out[i]; {
		case quote == 0:
			if c == '"' || c == '\'' || c == '`' {
				quote = c
			}
			continue
		case c == quote:
			quote = 0
		case c == '\\' && i+1 < len(out):
			out[i] = '_'
			i++
		}
		out[i] = '_'
	}
	return string(out)
}

// Unclaimed returns how many answers of a question have no claim.
func (e *Entry) Unclaimed() int {
	n := 0
	for _, a := range e.Answers {
		if a.Claim == nil {
			n++
		}
	}
	return n
}

// Claimed returns the claims of narration, or one claim for each answer of a question, nil for an
// answer without one.
func (e *Entry) Claimed() []*Claim {
	all := e.Claims
	for _, a := range e.Answers {
		all = append(all, a.Claim)
	}
	return all
}

// checkClaims compiles the claims of answers and narration. It skips recordings, which may have
// other settings than their claims were written for.
func (s *Script) checkClaims(w *engine.World, protocols Registry, errs *errorList) {
	if s.Head.Encoding > 0 {
		return
	}
	words := s.usedWords()
	for i := range s.Entries {
		e := &s.Entries[i]
		for j, c := range e.Claimed() {
			if c == nil || c.isProse() {
				continue
			}
			if err := s.checkClaim(c, w.System(), protocols, words); err != nil {
				out := *err.(*Error)
				out.File, out.Line, out.Col, out.Next = s.File, e.claimLines[j], 0, nil
				errs.add(&out)
			}
		}
	}
}

func (s *Script) checkClaim(c *Claim, sys *engine.System, protocols Registry, words func() []string) error {
	fresh, _, err := s.Otherwise(c, sys, protocols)
	if err != nil {
		return &Error{Problem: errorText(err)}
	}
	if fresh != nil {
		sys = fresh.System()
	}
	compile := compileBool
	switch c.Way {
	case CanBreak, CannotBreak:
		if ids := propertyIDs(sys); !slices.Contains(ids, c.Test) {
			return &Error{Problem: "there is no property '" + abbreviate(c.Test) + "'; expected " + usertext.Nearest(abbreviate(c.Test),
				ids)}
		}
		return nil
	case Knows, CannotKnow:
		if err := checkArgument(sys, argNode, c.Node); err != nil {
			return &Error{Problem: err.Error()}
		}
		compile = Compile
	case Must, Will:
		compile = Test
	}
	x, err := compile(c.Test, sys)
	if err != nil {
		return err
	}
	if c.needsSearch() && x.needsRun {
		return &Error{Problem: "held() and broken() need a whole run, but the model checker evaluates single states; " +
			"use can break PROPERTY or cannot break PROPERTY"}
	}
	return x.checkKeys(words)
}

func propertyIDs(sys *engine.System) (ids []string) {
	for _, p := range sys.AllProperties() {
		ids = append(ids, p.ID)
	}
	return ids
}
