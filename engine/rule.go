package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine/variant"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
)

// Rule is one rule of a protocol, with the sentences that explain it when a node applies it; see
// [Effects.Why]. The sentences are templates: {node} is the node, and {1}, {2}, … are the
// arguments.
//
// Did and Why describe what the node compared and concluded. If they claim anything else about the
// system, the rule states that claim as a condition: Holds is an expression over the states before
// and after the step, and Stays is one over every later state. Only tests evaluate them, at each
// step that applies the rule. They must cover the claims of Headline and Reason too.
type Rule struct {
	ID     string
	Switch bool   // the rule can be switched off; see Config.On
	Name   string // a few words
	Topic  string // the heading under which the catalogue lists it; may be empty
	Phase  string // the name of the step in the paper: "Phase 1(b)"
	Source string // a citation: "Paxos Made Simple §2.2"
	Did    string // what the node did
	Why    string // why that is correct, with the values
	Off    string // what the protocol does if the rule is switched off
	Breaks string // what then goes wrong, and the length of the shortest counterexample
	Holds  string // the condition on the step under which Did and Why are true
	Stays  string // the condition that must hold in all later states

	// Args declares the arguments in order, so that each is displayed as what it is. A key, a value or
	// a text stays as it is. A node or a ballot, which may be a phrase with several, gets display names.
	// A phrase gets them except in the run's keys and values, as does the whole sentence without Args. Any
	// other word is a form of Setup.Format, such as "version".
	Args string

	// Decision is a few words for the edge of the node's card, with the values that it compared:
	// "{1} > {3}". Refusal replaces it in a rule by which the node refuses the delivered message.
	Decision, Refusal string
	// Compared lists the words that the card highlights meanwhile; a node ID stands for that
	// component of a version vector. By default they are the arguments in Decision or Refusal.
	Compared string
	// Headline makes the step a key moment, and is its caption in one line. Reason follows it, and
	// defaults to Why. Both may have alternatives for one node and for several, as in
	// "{node} {refuses|refuse} {3}."; like moments of different nodes then merge into one.
	Headline, Reason string
	Mark             string // a word or two for the key moment on a timeline; optional

	// Classic marks a switch that everyone should know. If a protocol has any, its reference lists the
	// other switches only on request.
	Classic bool
	// Prominent makes Headline, or else Did, win over those of other rules in the same step. By default the first wins.
	Prominent bool
	// Recalls marks a rule about a refusal that carries no reason. The narration adds the sender's reason
	// from the step in which it refused.
	Recalls bool
	// Corrected, if not 0, is the EncodingVersion that introduced the rule as a correction. The protocol
	// applies the rule only if [Config.Corrections] has it.
	Corrected int
	// Formerly is a clause on what happened before that correction, for the notice in an older recording.
	Formerly string
	// Instead lists the rule's variants in reverse order of declaration. If several apply to a
	// field, the one declared first wins.
	Instead *variant.Instead

	ranks [len(rankedFields)]ranked.Ranks
}

// rankedFields are the fields of a rule whose sentences have ranks.
var rankedFields = [...]string{"did", "why", "reason"}

// Ranked returns the sentences of Did, Why and Reason with their ranks, for front ends; see [MustRules].
func (r *Rule) Ranked() (did, why, reason ranked.Text) {
	return r.ranks[0].Apply(r.Did), r.ranks[1].Apply(r.Why), r.ranks[2].Apply(r.Reason)
}

// setField replaces a text field, together with its ranks.
func (r *Rule) setField(name, text string, ranks ranked.Ranks) {
	*r.fieldByName(name) = text
	if i := slices.Index(rankedFields[:], name); i >= 0 {
		r.ranks[i] = ranks
	}
}

// parseRanks moves the markers of ranks out of the rule's texts and those of its variants.
func (r *Rule) parseRanks() (err error) {
	for i, name := range rankedFields {
		field := r.fieldByName(name)
		*field, r.ranks[i], err = ranked.Parse(*field)
		for in := r.Instead; in != nil && err == nil; in = in.Next {
			if in.Field == name {
				in.Text, in.Ranks, err = ranked.Parse(in.Text)
			}
		}
		if err != nil {
			return fmt.Errorf("'%s' of [%s]: %w", name, r.ID, err)
		}
	}
	return nil
}

// Why records that a node applied a rule, with the arguments for the rule's sentences.
type Why struct {
	Rule string
	Node NodeID
	Args []string
	// Evidence is what the node based its decision on, in a type of the protocol's own; see
	// [Effects.Because]. It may be nil.
	Evidence any
}

// Fill replaces {node}, {1}, {2}, … in a template. Other text in braces is left unchanged.
func (y Why) Fill(template string) string {
	return prose.Expand(template, y.lookupPlaceholder)
}

// lookupPlaceholder returns the value of the placeholder "node" or of a 1-based argument number.
func (y Why) lookupPlaceholder(name string) (value string, known bool) {
	if name == "node" {
		return string(y.Node), true
	}
	n := 0
	for i := range len(name) {
		if !isDigit(name[i]) || (n == 0 && name[i] == '0') || n > len(y.Args) {
			return "", false
		}
		n = 10*n + int(name[i]-'0')
	}
	if n < 1 || n > len(y.Args) {
		return "", false
	}
	return y.Args[n-1], true
}

// parseRules is [MustRules] with an error in place of the panic.
func parseRules(catalogue string) ([]Rule, error) {
	var rules []Rule
	var topic string
	var field *string
	var lines []string // the lines of the current field
	flushField := func() {
		if field != nil {
			*field = strings.Join(lines, " ")
		}
		field, lines = nil, lines[:0]
	}
	for i, line := range strings.Split(catalogue, "\n") {
		switch trimmed := strings.TrimSpace(line); {
		case trimmed == "" || strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, "== "):
			flushField()
			topic = strings.TrimSpace(line[2:])
		case strings.HasPrefix(line, "["):
			flushField()
			header := strings.Fields(strings.Trim(trimmed, "[]"))
			has := func(word string) bool { return slices.Contains(header[1:], word) }
			rules = append(rules, Rule{ID: header[0], Topic: topic, Switch: has("switch"), Classic: has("classic"),
				Prominent: has("prominent"), Recalls: has("recalls")})
		case line[0] == ' ' && field != nil:
			lines = append(lines, trimmed)
		case len(rules) > 0 && strings.HasPrefix(line, "corrected:"):
			flushField()
			text := strings.TrimSpace(strings.TrimPrefix(line, "corrected:"))
			version, err := strconv.Atoi(text)
			if err != nil || version < 1 || version > variant.EncodingVersion {
				return nil, fmt.Errorf("line %d: corrected is '%s'; expected an encoding version from 1 to %d",
					i+1, text, variant.EncodingVersion)
			}
			rules[len(rules)-1].Corrected = version
		case len(rules) > 0:
			flushField()
			name, text, hasColon := strings.Cut(trimmed, ":")
			if !hasColon && strings.Contains(name, " without ") { // the rest of the list would become its text
				return nil, fmt.Errorf("line %d: the list after 'without' must end with a colon on the same line", i+1)
			}
			field = rules[len(rules)-1].fieldByName(name)
			if field == nil {
				return nil, fmt.Errorf("line %d: unknown field '%s'", i+1, name)
			}
			if *field != "" { // it would silently replace the first
				return nil, fmt.Errorf("line %d: [%s] has a second '%s'", i+1, rules[len(rules)-1].ID, name)
			}
			lines = append(lines, strings.TrimSpace(text))
		default:
			return nil, fmt.Errorf("line %d: a rule begins with [id]", i+1)
		}
	}
	flushField()

	for i := range rules {
		if err := rules[i].parseRanks(); err != nil {
			return nil, err
		}
	}
	return rules, nil
}

// fieldByName returns a pointer to the named text field, or nil if there is none. For "field
// without a b" it adds a variant to r and returns a pointer to its text.
func (r *Rule) fieldByName(name string) *string {
	if field, without, ok := strings.Cut(name, " without "); ok && new(Rule).fieldByName(field) != nil {
		r.Instead = &variant.Instead{Without: strings.Fields(without), Field: field, Next: r.Instead}
		return &r.Instead.Text
	}
	switch name {
	case "name":
		return &r.Name
	case "formerly":
		return &r.Formerly
	case "phase":
		return &r.Phase
	case "source":
		return &r.Source
	case "args":
		return &r.Args
	case "did":
		return &r.Did
	case "why":
		return &r.Why
	case "decision":
		return &r.Decision
	case "refusal":
		return &r.Refusal
	case "compared":
		return &r.Compared
	case "headline":
		return &r.Headline
	case "reason":
		return &r.Reason
	case "mark":
		return &r.Mark
	case "off":
		return &r.Off
	case "breaks":
		return &r.Breaks
	case "holds":
		return &r.Holds
	case "stays":
		return &r.Stays
	}
	return nil
}

// Catalogue is a list of rules, or of other sentence templates, looked up by ID.
type Catalogue []Rule

// Find returns the entry with the given ID, or the zero Rule if there is none.
func (c Catalogue) Find(id string) Rule {
	for _, r := range c {
		if r.ID == id {
			return r
		}
	}
	return Rule{}
}

// Say returns the Did sentence of an entry, filled with args.
func (c Catalogue) Say(id string, args ...string) string { return Why{Args: args}.Fill(c.Find(id).Did) }

// MustRules parses a catalogue of rules, and panics if it is malformed.
//
// Each rule starts with a line "[id]", or "[id switch]" if
// it can be switched off, followed by lines "field: text". The fields are name, phase, source, args,
// did, why, decision, refusal, compared, headline, reason, mark, off, breaks, holds, stays, corrected and formerly;
// see [Rule]. "field without a b: text" is a variant for when a or b is switched off. An indented
// line continues the previous one, and # starts a comment line.
//
// A line "== topic" sets the topic of the rules that follow, and the words classic, prominent and
// recalls after the ID set the fields of those names.
//
// A caption that does not fit loses its last sentences. In did, why and reason, a marker such as
// "{rank background}" changes that for the sentences after it. The ranks, of which the last is cut
// first, are action, risk, quorum, request, reason (the default), forecast and background. They must
// not rise within a field. A sentence above the default must make sense alone, since it also appears
// below the headline of another rule.
func MustRules(catalogue string) Catalogue {
	rules, err := parseRules(catalogue)
	if err != nil {
		panic(err)
	}
	return rules
}

// withRuleVariants returns the protocol with the rule variants for the given IDs applied. It
// returns p itself if none applies.
func (p *Protocol) withRuleVariants(lacks []string) *Protocol {
	if len(lacks) == 0 {
		return p
	}
	q, differs := *p, false
	q.Rules = slices.Clone(p.Rules)
	for i := range q.Rules {
		if q.Rules[i].applyVariants(func(id string) bool { return slices.Contains(lacks, id) }) {
			differs = true
		}
	}
	if !differs {
		return p
	}
	return &q
}

// faultModel is the guarantee that a run lacks after a step for which Choice.isOutsideModel is true.
const faultModel = "fault-model"

// isOutsideModel reports whether c does what the proof of a protocol usually rules out.
func (c Choice) isOutsideModel() bool {
	return c.Deviation != "" || (c.Verb == CrashHost && c.Kind != "" && c.Kind != Volatile) || (c.Verb == Assume && !c.Late())
}

// in returns the rule with the variants that apply in the state w, which may be nil.
func (r *Rule) in(w *World) *Rule {
	if w == nil || !w.isOutsideModel {
		return r
	}
	variant := *r
	variant.applyVariants(func(id string) bool { return id == faultModel || w.sys.Lacks(id) })
	return &variant
}

// applyVariants applies the variants for what is lacking, and reports whether there are any.
func (r *Rule) applyVariants(lacks func(id string) bool) (applied bool) {
	for in := r.Instead; in != nil; in = in.Next {
		if slices.ContainsFunc(in.Without, lacks) {
			r.setField(in.Field, in.Text, in.Ranks)
			applied = true
		}
	}
	return applied
}
