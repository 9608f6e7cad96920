package narrate

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
)

// Side is one of two compared runs, from its start to its current step.
type Side struct {
	Line      []*timeline.Point
	NameValue func(value string) string // returns a value's protocol-independent display name
	Question  string                    // the scenario's own question at this step; may be empty
	Answer    string                    // the answer to Question
}

// Answer is one run's answer to the question of an AnswerPair.
type Answer struct {
	Gist        // the short answer (Word), and what to highlight
	Why  string // a one-sentence reason
}

// AnswerPair states the difference between two runs as one question with two answers.
type AnswerPair struct {
	Question string // empty if no difference was found
	Answers  [2]Answer
}

// Compare returns the first question that two runs answer differently. Swapping the runs gives the
// same question.
func Compare(sides [2]Side) AnswerPair {
	for _, ask := range []func([2]Side) (AnswerPair, bool){compareScripted, compareViolations, compareResponses,
		compareDecisions, compareLeaderLogs, compareMessageCounts} {
		c, differ := ask(sides)
		if !differ {
			continue
		}
		for i := range sides {
			c.Answers[i].Why = WithDisplayNamesIn(sides[i].world(), c.Answers[i].Why)
		}
		return c
	}
	return AnswerPair{}
}

// compareScripted compares the answers to a question that both scenarios ask.
func compareScripted(sides [2]Side) (c AnswerPair, differ bool) {
	if sides[0].Question == "" || sides[0].Question != sides[1].Question {
		return c, false
	}
	c.Question = sides[0].Question
	for i := range sides {
		words := strings.Fields(sides[i].NameValue(sides[i].Answer))
		if len(words) == 0 {
			return c, false
		}
		if op := sides[i].lastOperationReturning(sides[i].Answer); op != nil {
			c.Answers[i] = Answer{Gist{Kind: GistResponse, Word: strings.Join(words, ", "), Node: op.Client}, sides[i].explainResponse(op)}
			continue
		}
		word := words[len(words)-1]
		_, g := sides[i].holdersOf(word)
		g.Word = word
		c.Answers[i] = Answer{g, sides[i].describeValue(word)}
	}
	return c, c.Answers[0].Word != c.Answers[1].Word
}

// lastOperationReturning returns the latest operation whose response is value, or nil.
func (s *Side) lastOperationReturning(value string) *engine.Op {
	for _, op := range slices.Backward(s.world().History().Ops()) {
		if ShortResponse(op) == value {
			return op
		}
	}
	return nil
}

func (s *Side) cursor() *timeline.Point { return s.Line[len(s.Line)-1] }

func (s *Side) world() *engine.World { return s.cursor().State() }

// compareViolations checks whether exactly one of the runs violated an invariant.
func compareViolations(sides [2]Side) (c AnswerPair, differ bool) {
	violations := [2]*timeline.Point{sides[0].latestViolation(), sides[1].latestViolation()}
	if (violations[0] == nil) == (violations[1] == nil) {
		return c, false
	}

	c.Question = "Is an invariant violated?"
	for i, at := range violations {
		c.Answers[i] = violationAnswer(at)
	}
	return c, true
}

// latestViolation returns the step at which the run has most recently violated an invariant, or nil.
func (s *Side) latestViolation() (latest *timeline.Point) {
	latestIndex := -1
	for _, property := range Violations(s.cursor()) {
		index := s.cursor().Score[property].At // of the step in s.Line that first violated the property
		if index > latestIndex && index < len(s.Line) {
			latest = s.Line[index]
			latestIndex = index
		}
	}
	return latest
}

// violationAnswer answers "Is an invariant violated?" for a run. at is the violating step, or nil if there is none.
func violationAnswer(at *timeline.Point) Answer {
	if at == nil {
		return Answer{Gist: Gist{Word: "✓ no"}, Why: "All invariants hold so far."}
	}

	// Reuse the summary of the violating step, with the answer as its headline word.
	account := Tell(at)
	summary := account.Gist(at)
	summary.Word = GistViolation.Mark() + " yes"

	for _, e := range account.Events {
		breaksGuarantee := e.Kind == Violated && !e.IsAside // an aside is a lemma, or was never promised
		if breaksGuarantee {
			return Answer{Gist: summary, Why: Clean(e.Unmarked())}
		}
	}
	return Answer{Gist: summary, Why: Clean(summary.Text)}
}

// operationSubject returns the value, or else the key, of an operation, for matching it across
// protocols. Arguments that name the contacted node are skipped.
func (s *Side) operationSubject(op *engine.Op) string {
	args, _ := engine.SplitVia(op.Args)
	for _, arg := range slices.Backward(args) {
		if arg != "" && arg != "at" && s.world().Node(engine.NodeID(arg)) == nil {
			return arg
		}
	}
	return op.Name
}

// compareResponses looks for a request that has a response in only one of the runs.
func compareResponses(sides [2]Side) (c AnswerPair, differ bool) {
	others, last := sides[1].world().History().Ops(), ""
	for _, op := range sides[0].world().History().Ops() {
		about := sides[0].operationSubject(op)
		i := slices.IndexFunc(others, func(o *engine.Op) bool { return o != nil && sides[1].operationSubject(o) == about })
		if i < 0 {
			continue
		}
		pair := [2]*engine.Op{op, others[i]}
		others[i] = nil
		if (ShortResponse(pair[0]) == "") == (ShortResponse(pair[1]) == "") || (differ && about > last) {
			continue
		}
		last, differ = about, true
		c.Question = "Has the request for " + Clean(about) + " been answered?"
		for k, o := range pair {
			c.Answers[k] = Answer{Gist{Kind: GistResponse, Word: yesNo(ShortResponse(o) != ""), Node: o.Client}, sides[k].explainResponse(o)}
		}
	}
	return c, differ
}

func yesNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

// explainResponse describes the step that ended op. If op is pending, it describes what blocks
// progress, or else the last step.
func (s *Side) explainResponse(op *engine.Op) string {
	for _, p := range slices.Backward(s.Line) {
		if p.Parent != nil && slices.ContainsFunc(endedOps(p.Parent.State(), p.State()), func(o *engine.Op) bool { return o.ID == op.ID }) {
			return Tell(p).Did
		}
	}
	if why := s.world().Stuck(); len(why) > 0 {
		return Clean(Capitalize(why[0]) + ".")
	}
	return "So far: " + Tell(s.cursor()).Did
}

// compareDecisions looks for a value that occurs in both runs but is decided in only one. Of several, it takes the
// first in alphabetical order.
func compareDecisions(sides [2]Side) (c AnswerPair, differ bool) {
	decided := [2]map[string]Answer{sides[0].decidedValues(), sides[1].decidedValues()}

	var disputed []string
	for i := range sides {
		other := 1 - i
		for value := range decided[i] {
			if _, isDecidedInBoth := findDecision(decided[other], value); !isDecidedInBoth && sides[other].hasValue(value) {
				disputed = append(disputed, value)
			}
		}
	}
	if len(disputed) == 0 {
		return c, false
	}

	value := slices.Min(disputed)
	c.Question = "Is " + value + " decided?"
	for i := range sides {
		if answer, isDecided := findDecision(decided[i], value); isDecided {
			answer.Word = yesNo(true)
			c.Answers[i] = answer
		} else {
			c.Answers[i] = sides[i].undecidedAnswer(value)
		}
	}
	return c, true
}

// carries reports whether an entry or a request has a value. One protocol's "pear" is another's "fruit=pear".
func carries(text, value string) bool {
	return text == value || slices.Contains(strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || r == '=' }), value)
}

// findDecision returns the answer for a decided entry that carries value.
func findDecision(decided map[string]Answer, value string) (Answer, bool) {
	for _, entry := range slices.Sorted(maps.Keys(decided)) {
		if carries(entry, value) {
			return decided[entry], true
		}
	}
	return Answer{}, false
}

// describeDecision words a decision such as "chosen in slot 1: c9.1 put x b" with the value's display name: "b is chosen
// in slot 1."
func describeDecision(w *engine.World, value string, m Milestone) string {
	predicate := w.Protocol().Fact(m.Fact.Kind).PredicateTemplate()
	if predicate == "" { // such as "S1 commits index 1: milk"
		return m.Text
	}
	predicate = WithDisplayNamesIn(w, fillFact(w.Protocol(), predicate, m.Fact))
	return value + " is " + strings.TrimPrefix(predicate, m.Glyph+" ") + "."
}

// EmptyValue is what Side.NameValue returns for an entry without a value.
const EmptyValue = "empty"

// decidedValues returns the values that the run has decided, by display name. Each has an answer for the comparison
// screen, such as "b is chosen in slot 1."
func (s *Side) decidedValues() map[string]Answer {
	decided := map[string]Answer{}
	for _, decision := range listDecisions(s.world()) {
		gist := gistOfDecision(s.world(), decision)
		name := s.displayName(gist.Word)
		if name != EmptyValue && name != "" {
			decided[name] = Answer{Gist: gist, Why: describeDecision(s.world(), name, decision)}
		}
	}
	return decided
}

// displayName returns the name under which a comparison shows a value.
func (s *Side) displayName(value string) string {
	inProtocolNotation := s.world().System().Protocol().Named(value)
	toCommonName := s.NameValue // gives a value the same name in both runs, even if their protocols differ
	return toCommonName(inProtocolNotation)
}

// gistOfDecision returns the summary (gist) by which a comparison highlights a decision, such as "chosen: pear in
// 1.P1". The summary names no node, because a decision holds for the whole cluster.
func gistOfDecision(w *engine.World, decision Milestone) Gist {
	const kind = GistDecision // a value is decided
	gist := milestoneGist(w.System(), kind, decision)
	gist.Node = ""
	return gist
}

// listDecisions returns a milestone for each fact in w that decides a value, such as "chosen: pear in 1.P1".
func listDecisions(w *engine.World) (decisions []Milestone) {
	protocol := w.System().Protocol()
	for _, kind := range protocol.Facts {
		if !outlook.IsDecision(&kind) {
			continue
		}
		for fact := range w.Facts().Of(kind.ID) {
			text := strings.TrimPrefix(Fact(protocol, fact), kind.Glyph+" ")
			decisions = append(decisions, Milestone{Glyph: kind.Glyph, Text: text, Fact: fact})
		}
	}
	return decisions
}

// holdersOf returns the names of the nodes that hold value, a display name, and a Gist for the
// first such cell.
func (s *Side) holdersOf(value string) (who []string, first Gist) {
	w := s.world()
	p := w.System().Protocol()
	for _, n := range w.System().Nodes() {
		st := w.System().Role(n.ID).Strip
		if st == nil || st.Cells == nil || st.Apart {
			continue
		}
		for _, cell := range st.Cells(w.Node(n.ID)) {
			if carries(s.NameValue(p.Named(Cell(st, cell))), value) && !cell.Gone {
				who = append(who, p.NodeName(n.ID))
				if first.Key == "" {
					first = Gist{Kind: GistDecision}.withCell(st, cell)
				}
				break
			}
		}
	}
	return who, first
}

// hasValue reports whether any node holds value or any operation has it as an argument.
func (s *Side) hasValue(value string) bool {
	who, _ := s.holdersOf(value)
	return len(who) > 0 || slices.ContainsFunc(s.world().History().Ops(), func(op *engine.Op) bool {
		return carries(strings.Join(op.Args, " "), value)
	})
}

// undecidedAnswer returns the answer of a run in which value is not decided.
func (s *Side) undecidedAnswer(value string) Answer {
	_, g := s.holdersOf(value)
	g.Word = "no"
	return Answer{g, s.describeValue(value)}
}

// describeValue returns a sentence on whether value is decided, or else who holds it.
func (s *Side) describeValue(value string) string {
	if decided, ok := findDecision(s.decidedValues(), value); ok {
		return decided.Why
	}
	switch who, _ := s.holdersOf(value); len(who) {
	case 0:
		return "No node has " + value + "."
	case 1:
		return "Only " + who[0] + " has " + value + ", and it is not decided."
	default:
		return strings.Join(who[:len(who)-1], ", ") + " and " + who[len(who)-1] + " have " + value + ", and it is not decided."
	}
}

// compareLeaderLogs looks for a position at which the leaders of the two runs hold different
// values.
func compareLeaderLogs(sides [2]Side) (c AnswerPair, differ bool) {
	var held [2]map[string]Gist
	for i := range sides {
		held[i] = sides[i].leaderCells()
	}
	for _, key := range slices.Sorted(maps.Keys(held[0])) {
		a, b := held[0][key], held[1][key]
		one, two := sides[0].NameValue(a.Word), sides[1].NameValue(b.Word)
		if b.Word == "" || carries(one, two) || carries(two, one) || one == EmptyValue || two == EmptyValue {
			continue
		}
		a.Word, b.Word = one, two
		c.Question = "What does the leader have at position " + key + "?"
		for i, g := range []Gist{a, b} {
			c.Answers[i] = Answer{g, fmt.Sprintf("%s is the leader.", g.Node)}
		}
		return c, true
	}
	return c, false
}

// leaderCells returns the values on the latest leader's host by column key. The map is empty if
// there is no leader.
func (s *Side) leaderCells() map[string]Gist {
	w := s.world()
	var leader engine.NodeID
	for _, k := range w.System().Protocol().Facts {
		if k.Glyph != "♛" {
			continue
		}
		for f := range w.Facts().Of(k.ID) { // newest first
			leader = f.Node
			if leader == "" {
				leader = engine.NodeID(f.Value)
			}
			break
		}
	}
	all := map[string]Gist{}
	if w.Node(leader) == nil || leader == "" {
		return all
	}
	for _, id := range w.System().NodesOn(w.System().HostOf(leader)) {
		if st := w.System().Role(id).Strip; st != nil && st.Cells != nil {
			for _, cell := range st.Cells(w.Node(id)) {
				all[cell.Key] = Gist{Kind: GistWrite, Node: leader}.withCell(st, cell)
			}
		}
	}
	return all
}

// compareMessageCounts compares the numbers of messages sent, unless the runs are so long that
// counting would mean taking all their steps again.
func compareMessageCounts(sides [2]Side) (c AnswerPair, differ bool) {
	if max(len(sides[0].Line), len(sides[1].Line)) > timeline.Window {
		return c, false
	}
	var n [2]int
	for i := range sides {
		for _, p := range sides[i].Line {
			if p.Parent != nil {
				n[i] += len(p.Explain().Sent)
			}
		}
		c.Answers[i].Word, c.Answers[i].Why = strconv.Itoa(n[i]), "Messages sent in "+FormatSteps(len(sides[i].Line)-1)+"."
	}
	c.Question = "How many messages were sent?"
	return c, n[0] != n[1]
}
