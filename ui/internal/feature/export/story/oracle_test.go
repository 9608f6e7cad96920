package story

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// This file checks the sentences of a closing against the run. It reads the steps, the nodes' fields, the facts and the
// history, whereas the closing reads the cards. oracle_faults_test.go checks the faults and the causes, and
// oracle_course_test.go what has happened on the way. The findings behind the sentences have laws of their own, in package whatif.

// oracle knows how a run in simulated time has ended.
type oracle struct {
	session *session.Session
	end     *timeline.Point
	w       *engine.World
	closing *Closing
	faults  []*timeline.Point

	everLogged map[string]bool // the words that the log of some node has had
}

func newOracle(s *session.Session, closing *Closing) *oracle {
	return newOracleAt(s, closing, s.Timeline.Cursor())
}

func newOracleAt(s *session.Session, closing *Closing, end *timeline.Point) *oracle {
	o := &oracle{session: s, end: end, w: end.State(), closing: closing, everLogged: map[string]bool{}}
	for _, p := range end.Line() {
		if p.Parent != nil && o.isFault(p) {
			o.faults = append(o.faults, p)
		}
		for _, n := range o.w.System().Nodes() {
			for _, word := range listLoggedWords(p.State(), n.ID) {
				o.everLogged[word] = true
			}
		}
	}
	return o
}

// name returns the display name of a node or a host.
func (o *oracle) name(id engine.NodeID) string {
	return narrate.WithDisplayNames(o.w.System(), string(id))
}

// splitList returns the items of "a, b and c".
func splitList(list string) []string {
	return strings.Split(strings.Replace(list, " and ", ", ", 1), ", ")
}

func areSame(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

var wordPattern = regexp.MustCompile(`[a-z][a-z0-9]*`)

func listLoggedWords(w *engine.World, id engine.NodeID) (words []string) {
	for _, f := range w.Node(id).Fields() {
		if f.ID == "log" || f.ID == "history" || (strings.HasPrefix(f.ID, "slot") && (f.Durable || w.System().Role(id).Hub)) {
			words = append(words, wordPattern.FindAllString(f.Text, -1)...)
		}
	}
	return words
}

// isLogged reports whether some log has a value at the end.
func (o *oracle) isLogged(value string) bool {
	return slices.ContainsFunc(o.w.System().Nodes(), func(n engine.NodeSpec) bool {
		return slices.Contains(listLoggedWords(o.w, n.ID), value)
	})
}

// listStoredWords returns the words on the disk of a store's node.
func listStoredWords(w *engine.World, id engine.NodeID) (words []string) {
	for _, f := range w.Node(id).Fields() {
		if f.Durable && f.ID != "log" {
			words = append(words, wordPattern.FindAllString(f.Text, -1)...)
		}
	}
	return words
}

func (o *oracle) isStored(value string) bool {
	return slices.ContainsFunc(o.w.System().Nodes(), func(n engine.NodeSpec) bool { return slices.Contains(listStoredWords(o.w, n.ID), value) })
}

// findWrittenValue returns the value that op writes, or "".
func findWrittenValue(op *engine.Op) string {
	switch op.Name {
	case "append", "publish", "write", "propose":
		return op.Args[0]
	case "put":
		return op.Args[1]
	}
	return ""
}

// listValues returns the values that clients have written. Automatic clients write none twice, except in a retry.
func (o *oracle) listValues() []string {
	return slices.DeleteFunc(prose.FormatEach(o.w.History().Ops(), findWrittenValue), func(value string) bool { return value == "" })
}

// holds reports whether an expression of the scenario language holds at the end.
func (o *oracle) holds(expression string) bool {
	x, err := script.Compile(expression, o.w.System())
	if err != nil {
		panic(err)
	}
	holds, _ := x.HoldsAt(o.end)
	return holds
}

// isLeader reports whether the named node is up, leads, and has the highest epoch that was elected.
func (o *oracle) isLeader(name string) bool {
	for appointed := range o.w.Facts().Of("elected") { // newest first
		if appointed.Value != name {
			return false
		}
		break
	}
	return o.holds(`leader() == "` + name + `"`)
}

// hasLed reports whether the named node has been elected at some time.
func (o *oracle) hasLed(name string) bool {
	leaders, _ := listFacts(o.w, o.w.System().Schema().Elected, nil)
	return slices.Contains(leaders, name)
}

// countTakeovers returns how often a node has led after another since the first fault.
func (o *oracle) countTakeovers() int { return o.countTakeoversIn(o.w) }

// countTakeoversIn is countTakeovers for a state of this run or of a replay.
func (o *oracle) countTakeoversIn(w *engine.World) int {
	count := func(w *engine.World) int {
		var reigns []engine.NodeID
		for f := range w.Facts().Of(w.System().Schema().Elected) {
			reigns = append(reigns, f.Node)
		}
		return max(0, len(slices.Compact(reigns))-1)
	}
	if o.faults == nil {
		return count(w)
	}
	return count(w) - count(o.faults[0].Parent.State())
}

func nameRequest(w *engine.World, op *engine.Op) string {
	return recap.NameRequest(w, recap.CallOf(op))
}

var ordinalPattern = regexp.MustCompile(`'s \d+\w\w `)

// countHolders returns how many nodes have a value in their log or on their disk.
func (o *oracle) countHolders(value string) (n int) {
	for _, node := range o.w.System().Nodes() {
		if slices.Contains(listLoggedWords(o.w, node.ID), value) || (o.w.Protocol().Name == "quorum" && slices.Contains(listStoredWords(o.w, node.ID), value)) {
			n++
		}
	}
	return n
}

// listOps returns the operations with one of the outcomes. name is such as "c1's put(x, fig)", or "" for any. A
// compare-and-set that has lost counts as failed.
func (o *oracle) listOps(name string, outcomes ...engine.Outcome) []*engine.Op {
	name = ordinalPattern.ReplaceAllString(name, "'s ")
	return slices.DeleteFunc(o.w.History().Ops(), func(op *engine.Op) bool {
		outcome := op.Outcome
		if strings.HasPrefix(op.Value, "kept ") {
			outcome = engine.Failed
		}
		return (name != "" && nameRequest(o.w, op) != name) || !slices.Contains(outcomes, outcome)
	})
}

func (o *oracle) listFailures() []*engine.Op { return o.listOps("", engine.Failed, engine.Unknown) }

// isRetried reports whether a later call that equals op has succeeded, and its client has called nothing in
// between but what it needs to try again.
func (o *oracle) isRetried(op *engine.Op) bool {
	for _, next := range o.w.History().Ops() {
		if next.Client != op.Client || !op.HappensBefore(next) {
			continue
		}
		isRepeat := nameRequest(o.w, next) == nameRequest(o.w, op)
		if (isRepeat && next.Outcome == engine.OK) || (!isRepeat && !slices.Contains([]string{"locate", "grant", "connect"}, next.Name)) {
			return isRepeat
		}
	}
	return false
}

func number(word string) int {
	if n, err := strconv.Atoi(word); err == nil {
		return n
	}
	return map[string]int{"once": 1, "twice": 2}[word]
}

// listDiscardedValues returns the clients' values that some log has had, and none has at the end.
func (o *oracle) listDiscardedValues() []string {
	return slices.DeleteFunc(o.listValues(), func(value string) bool { return !o.everLogged[value] || o.isLogged(value) })
}

// isChosen reports whether a fact says that a value is committed.
func (o *oracle) isChosen(value string) bool {
	for _, kind := range []string{"committed", "chosen", "delivered", "acked"} {
		for f := range o.w.Facts().Of(kind) {
			if slices.Contains(wordPattern.FindAllString(f.Value, -1), value) {
				return true
			}
		}
	}
	return false
}

// listFacts returns the nodes and the values of the facts of a kind, each once.
func listFacts(w *engine.World, kind string, matches func(engine.Fact) bool) (nodes, values []string) {
	for f := range w.Facts().Of(kind) {
		if matches == nil || matches(f) {
			nodes, values = append(nodes, string(f.Node)), append(values, f.Value)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(nodes))), slices.Compact(slices.Sorted(slices.Values(values)))
}

func listChosen(w *engine.World) []string {
	_, values := listFacts(w, "chosen", nil)
	return values
}

func (o *oracle) listVoters(value string) []string {
	voters, _ := listFacts(o.w, "vote", func(f engine.Fact) bool { return f.Value == value })
	return voters
}

func hasBlockage(w *engine.World) bool {
	report, blocks := outlook.Of(w), func(s engine.Status) bool { return s.Blocks }
	return !report.IsPerKey && (report.IsBlocked || (report.Capacity == nil && slices.ContainsFunc(w.Status(), blocks)))
}

func lacksQuorum(w *engine.World) bool { return outlook.Of(w).LacksQuorum || outlook.IsBlocked(w) }

// hasOutage checks the length of the outages that are over.
func (o *oracle) hasOutage(m []string) bool { return number(m[1]) == o.measureOutages() }

// measureOutages returns the seconds of the outages that are over, for which it judges every state.
func (o *oracle) measureOutages() int {
	var length, current time.Duration
	for _, p := range o.end.Line()[1:] {
		if lacksQuorum(p.Parent.State()) {
			current += time.Duration(p.Timing.Delay) * time.Millisecond
		}
		if !lacksQuorum(p.State()) {
			length, current = length+current, 0
		}
	}
	return int(length / time.Second)
}

// listHolders returns the clients whose cards say that they hold a lock.
func listHolders(w *engine.World) (names []string) {
	holdsLock := func(r engine.Row) bool { return strings.Contains(r.Label+r.Text, "has lock") }
	for _, n := range w.System().Nodes() {
		if card, _ := w.Card(n.ID); card.State == "has lock" || slices.ContainsFunc(card.Rows, holdsLock) {
			names = append(names, string(n.ID))
		}
	}
	return names
}

// hasLostSession reports whether some log has had the entry that revokes a client's lease, or closes its session.
func (o *oracle) hasLostSession() bool {
	return o.everLogged["revoke"] || o.everLogged["expire"] || o.everLogged["close"]
}

// hasSecondHolder reports whether two clients hold the lock, and neither is giving it up.
func (o *oracle) hasSecondHolder() bool {
	isReleasing := func(name string) bool {
		op := o.w.History().Pending(engine.NodeID(name))
		return op != nil && op.Name == "unlock"
	}
	return len(slices.DeleteFunc(listHolders(o.w), isReleasing)) > 1
}

// hasStepDuringFailure reports whether a step that matches was taken while a failed request was open.
func (o *oracle) hasStepDuringFailure(matches func(p *timeline.Point, op *engine.Op) bool) bool {
	return o.hasStepDuring(o.listFailures(), matches)
}

// hasStepDuringHoldUp is hasStepDuringFailure, but also covers a successful request that the headline is about.
func (o *oracle) hasStepDuringHoldUp(matches func(p *timeline.Point, op *engine.Op) bool) bool {
	return o.hasStepDuring(slices.Concat(o.listFailures(), o.closing.Lead.Findings[0].Request), matches)
}

// hasStepDuring reports whether a step that matches was taken while one of some operations was open.
func (o *oracle) hasStepDuring(ops []*engine.Op, matches func(p *timeline.Point, op *engine.Op) bool) bool {
	return slices.ContainsFunc(ops, func(op *engine.Op) bool {
		return slices.ContainsFunc(o.end.Line()[1:], func(p *timeline.Point) bool {
			open := p.Parent.State().History().Pending(op.Client)
			return open != nil && open.ID == op.ID && matches(p, open)
		})
	})
}

// listUp returns the names of the servers that are up.
func (o *oracle) listUp() (names []string) {
	for _, n := range o.w.System().Nodes() {
		if o.w.Up(n.ID) {
			names = append(names, o.name(n.ID))
		}
	}
	return names
}

// claim is a form of sentence, and what must hold if a closing has it. m is the match.
type claim struct {
	pattern string
	holds   func(o *oracle, m []string) bool
}

const (
	request  = `(\w+'s (?:\d+\w\w )?[\w-]+\([^)]*\)(?: at \w+)?)`
	requests = request + `(?: and (\d+) more)?`
	times    = `(once|twice|\d+)(?: times)?`
)

func choiceClaims() []claim {
	return []claim{
		{`(★ )?(\w+) is chosen(?:(?:, but|;) (.+)|\.)`, func(o *oracle, m []string) bool {
			if hasClients(o.w.System()) { // a log chooses many values
				return m[1]+m[3] == "" && o.hasLeadingFate("but "+m[2]+" is chosen")
			}
			return slices.Equal(listChosen(o.w), m[2:3]) && (m[3] == "" || o.isTrue(m[3]))
		}},
		{`(.+) ha(?:s|ve) not learned the value\.`, func(o *oracle, m []string) bool {
			learned, _ := listFacts(o.playOn(false), "learnt", nil)
			return !slices.ContainsFunc(splitList(m[1]), func(name string) bool { return slices.Contains(learned, name) })
		}},
		{`Nothing is chosen(?: yet\.|, and (.+))`, func(o *oracle, m []string) bool { return listChosen(o.w) == nil && (m[1] == "" || o.isTrue(m[1])) }},
		{`[Aa] later request can overturn the choice\.`, func(o *oracle, _ []string) bool { return outlook.DescribeRisk(o.w) != "" }},
		{`(.+) are (?:both|all) chosen(?:: .+)?\.`, func(o *oracle, m []string) bool { return areSame(splitList(m[1]), listChosen(o.w)) }},
		{`No acceptor accepted (\w+)\.`, func(o *oracle, m []string) bool { return o.listVoters(m[1]) == nil }},
		{`Only (.+) accepted (\w+)\.`, func(o *oracle, m []string) bool { return areSame(splitList(m[1]), o.listVoters(m[2])) }},
		{`A promise reported a vote for (\w+), so (\w+) adopted it in place of (\w+)\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.end.Line()[1:], func(p *timeline.Point) bool {
				open := p.Parent.State().History().Pending(engine.NodeID(m[2]))
				adopts := func(f engine.Fact) bool { return f.Kind == "bound" && string(f.Node) == m[2] && f.Value == m[1] }
				return open != nil && open.Args[0] == m[3] && slices.ContainsFunc(p.Explain().Facts, adopts)
			})
		}},
		{`A promise reported a vote for (\w+), so (\w+) adopted it in (\d+\.\w+)\.`, func(o *oracle, m []string) bool {
			adopters, _ := listFacts(o.w, "bound", func(f engine.Fact) bool { return f.Key == m[3] && f.Value == m[1] })
			return slices.Contains(adopters, m[2])
		}},
		{`(\w+)'s promises came from (.+), so it was free to propose (\w+)\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.end.Line()[1:], func(p *timeline.Point) bool {
				isFree := slices.ContainsFunc(p.Explain().Facts, func(f engine.Fact) bool { return f.Kind == "free" && string(f.Node) == m[1] })
				return isFree && areSame(prose.Strings(p.Explain().Quorums[0].Nodes), splitList(m[2]))
			})
		}},
	}
}

func requestClaims() []claim {
	return []claim{
		{`(✓ )?No request failed\.`, func(o *oracle, _ []string) bool { return len(o.listFailures()) == 0 && o.w.History().Last() != nil }},
		{`No request failed, but clients timed out ` + times + `\.`, func(o *oracle, m []string) bool {
			isOther := func(p *timeline.Point) bool {
				c := p.Choice
				return c.Verb != engine.FireTimer || !o.w.System().Role(c.From).Client || p.Parent.State().History().Pending(c.From) == nil
			}
			return len(o.listFailures()) == 0 && number(m[1]) > 0 && number(m[1]) <= len(slices.DeleteFunc(slices.Clone(o.end.Line()), isOther))
		}},
		{`Clients timed out (.+)\.`, func(o *oracle, m []string) bool {
			return o.isTrue("No request failed, but clients timed out " + m[1] + ".")
		}},
		{`(✓ )?No request failed after the (?:first )?\w+\.`, func(o *oracle, _ []string) bool {
			return len(o.listFailures()) > 0 && !o.hasStepDuringFailure(func(p *timeline.Point, _ *engine.Op) bool { return p.Step >= o.faults[0].Step })
		}},
		{`(No request [^,]+), (?:but|and) ((?:the cluster|some|a message) .+)`, func(o *oracle, m []string) bool {
			return o.isTrue(m[1]+".") && o.isTrue(narrate.Capitalize(m[2]))
		}},
		{requests + ` have not succeeded(?:, (.+))?\.`, func(o *oracle, m []string) bool {
			unsuccessful := []engine.Outcome{engine.Pending, engine.Failed, engine.Unknown}
			isNamed := func(op *engine.Op) bool { return !o.isRetried(op) && (m[3] == "" || o.hasSequel(op, m[3])) }
			return len(o.listOps("", unsuccessful...)) > number(m[2]) && slices.ContainsFunc(o.listOps(m[1], unsuccessful...), isNamed)
		}},
		{request + ` failed ` + times + `(, .+|)\.`, func(o *oracle, m []string) bool {
			return len(o.listOps(m[1], engine.Failed)) >= number(m[2]) && o.isTrue(m[1]+" failed"+m[3]+".")
		}},
		{`No request has been made\.`, func(o *oracle, _ []string) bool { return len(o.w.History().Ops()) == 0 }},
		{`No request has ended yet\.`, func(o *oracle, _ []string) bool { return o.w.History().Last() == nil && o.w.History().Len() > 0 }},
		{`(\d+) requests? succeeded\.`, func(o *oracle, m []string) bool { return number(m[1]) == len(o.listOps("", engine.OK)) }},
		{requests + ` (failed|got no result|did not succeed)(?:, (.+))?\.`, (*oracle).hasFailures},
		{requests + ` needed a retry\.`, func(o *oracle, m []string) bool {
			return len(o.listFailures()) > number(m[2]) && slices.ContainsFunc(o.listOps(m[1], engine.Failed, engine.Unknown), o.isRetried)
		}},
		{requests + ` (?:(?:is|are) still waiting|ha(?:s|ve) not succeeded yet)(?:, (.+))?\.`, func(o *oracle, m []string) bool {
			open := o.listOps(m[1], engine.Pending)
			return len(open) == 1 && len(o.w.History().AllPending()) > number(m[2]) && (m[3] == "" || o.hasSequel(open[0], m[3]))
		}},
		{`(\w+) ((?:is (?:on no|still possible|only in)|has (?:no|\d+) cop).*)\.`, func(o *oracle, m []string) bool {
			return o.hasLeadingFate("and " + m[1] + " " + m[2])
		}},
		{`(\w+ (?:is committed|(?:reached|is left on|is a sibling on|is on) \d+ of .+))\.`, func(o *oracle, m []string) bool {
			return o.hasLeadingFate("but " + m[1])
		}},
		{`A later read returned (\w+)\.`, func(o *oracle, m []string) bool {
			write := o.closing.Statements[0].Findings[0].Request[0]
			return findWrittenValue(write) == m[1] && slices.ContainsFunc(o.listOps("", engine.OK), func(op *engine.Op) bool {
				isLaterRead := op.Name == "get" && op.Args[0] == write.Args[0] && write.HappensBefore(op)
				return isLaterRead && slices.Contains(strings.Fields(op.Value), m[1])
			})
		}},
		{`(?:✓ )?` + request + ` returned ([^:]+?)(?:: .+|, which is stale)?\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.listOps(m[1], engine.OK), func(op *engine.Op) bool {
				return areSame(strings.Split(recap.FindRequestRow(o.w, op.Client).Response(op), ", "), splitList(m[2]))
			})
		}},
		{`(.+) are siblings\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.w.System().Nodes(), func(n engine.NodeSpec) bool {
				values := splitList(strings.ReplaceAll(m[1], "the tombstone", "deleted"))
				return !slices.ContainsFunc(values, func(value string) bool { return !slices.Contains(listStoredWords(o.w, n.ID), value) })
			})
		}},
		{`(\w+) is on [\w, ]+, and (\w+) on [\w, ]+\.`, func(o *oracle, m []string) bool {
			return len(o.w.Cuts()) > 0 && o.isStored(m[1]) && o.isStored(m[2])
		}},
		{`(\w+) is on only (\d+) of its (\d+) replicas\.`, func(o *oracle, m []string) bool {
			return number(m[2]) < number(m[3]) && o.countHolders(m[1]) >= number(m[2])
		}},
		{`(.+) (?:is|are) stored more than once\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.w.System().Nodes(), func(n engine.NodeSpec) bool {
				isOther := func(word string) bool { return word != splitList(m[1])[0] }
				return len(slices.DeleteFunc(listLoggedWords(o.w, n.ID), isOther)) > 1
			})
		}},
		{`(\w+) sent (\w+) again\.`, func(o *oracle, m []string) bool {
			return len(slices.DeleteFunc(o.listValues(), func(value string) bool { return value != m[2] })) > 1
		}},
		{`(.+) (?:was|were) acknowledged, but (?:is|are) lost\.`, func(o *oracle, m []string) bool {
			value := splitList(m[1])[0]
			isWrite := func(op *engine.Op) bool { return findWrittenValue(op) == value }
			return o.countHolders(value) == 0 && slices.ContainsFunc(o.listOps("", engine.OK), isWrite)
		}},
		{`(.+) (?:was|were) committed, but (?:is|are) lost\.`, func(o *oracle, m []string) bool {
			name := splitList(m[1])[0]
			value := name[strings.LastIndex(name, "=")+1:]
			return name != "no-op" && (!slices.Contains(o.listValues(), value) || (o.isChosen(value) && !o.isLogged(value)))
		}},
	}
}

// hasFailures checks a sentence about requests that have not succeeded at once, and what it adds about the first.
func (o *oracle) hasFailures(m []string) bool {
	outcomes := map[string][]engine.Outcome{"failed": {engine.Failed}, "got no result": {engine.Unknown}}[m[3]]
	if outcomes == nil {
		outcomes = []engine.Outcome{engine.Failed, engine.Unknown}
	}

	isRecovery := strings.HasSuffix(m[4], "succeeded") || strings.HasSuffix(m[4], "retried")
	return len(o.listFailures()) > number(m[2]) && slices.ContainsFunc(o.listOps(m[1], outcomes...), func(op *engine.Op) bool {
		return o.isRetried(op) == isRecovery && (m[4] == "" || o.hasSequel(op, m[4]))
	})
}

// hasLeadingFate is hasSequel for the request that the headline names.
func (o *oracle) hasLeadingFate(words string) bool {
	request := o.closing.Lead.Findings[0].Request
	return request != nil && o.hasSequel(request.Last(), words)
}

// hasSequel checks the words that follow the failure of op.
func (o *oracle) hasSequel(op *engine.Op, words string) bool {
	switch value := findWrittenValue(op); words {
	case "but succeeded when retried":
		return op.Outcome == engine.Failed || !strings.HasSuffix(nameRequest(o.w, op), "()")
	case "but returned " + strings.Join(listChosen(o.w), "") + " when retried", "but a later one succeeded", "but later ones succeeded":
		return true
	case "but " + value + " is committed", "but " + value + " is chosen":
		return o.isChosen(value)
	case "and " + value + " is not chosen", "and " + value + " is still possible", "and " + value + " is only in flight":
		return !o.isChosen(value)
	case "but " + value + " is only in a hint", "and " + value + " is only in a hint":
		isOwnCopy := func(f engine.Field) bool { return f.ID == op.Args[0] && strings.Contains(f.Text, value) }
		hasOwnCopy := func(n engine.NodeSpec) bool {
			return !o.w.System().Role(n.ID).Client && slices.ContainsFunc(o.w.Node(n.ID).Fields(), isOwnCopy)
		}
		return o.isStored(value) && !slices.ContainsFunc(o.w.System().Nodes(), hasOwnCopy)
	case "and " + value + " is lost":
		return !o.isChosen(value) && !o.isStored(value)
	case "and " + value + " is on no server", "and " + value + " is on no acceptor", "and " + value + " is on no replica":
		return o.countHolders(value) == 0
	}

	value := findWrittenValue(op)
	if lost := regexp.MustCompile(`^and (.+?)(?: and \d+ more)? are lost$`).FindStringSubmatch(words); lost != nil {
		values := splitList(lost[1])
		return values[0] == value && !slices.ContainsFunc(values, func(value string) bool { return o.isChosen(value) || o.isStored(value) })
	}
	if copies := regexp.MustCompile(`^\w+ ` + value + ` has (\d+|no) cop`).FindStringSubmatch(words); copies != nil {
		const pipeline = 3 // a crashed node that has been replaced does not count
		hasCrashed := func(n engine.NodeSpec) bool {
			return !o.w.Up(n.ID) && slices.Contains(listLoggedWords(o.w, n.ID), value)
		}
		holders := o.countHolders(value)
		for _, n := range o.w.System().Nodes() {
			if holders > pipeline && hasCrashed(n) {
				holders--
			}
		}
		return holders == number(copies[1])
	}
	reach := regexp.MustCompile(`^but ` + value + ` (?:reached|is left on|is a sibling on|is on) (\d+) of`).FindStringSubmatch(words)
	holders, _ := listFacts(o.w, "took", func(f engine.Fact) bool { return slices.Contains(wordPattern.FindAllString(f.Value, -1), value) })
	return reach != nil && len(holders) >= max(1, number(reach[1]))
}

// failureClaims returns those about how the first failure came about.
func failureClaims() []claim {
	return []claim{
		{`(\w+) crashed(?: before it could answer|, which ended its request)\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringHoldUp(func(p *timeline.Point, _ *engine.Op) bool {
				return p.Choice.Verb == engine.CrashHost && o.name(p.Choice.From) == m[1]
			})
		}},
		{`(\w+) was cut off from (\w+) before it could answer\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringHoldUp(func(p *timeline.Point, op *engine.Op) bool {
				return slices.ContainsFunc(p.State().Cuts(), func(cut [2]engine.HostID) bool {
					return o.name(engine.NodeID(cut[0])) == m[1] && string(cut[1]) == m[2] && string(op.Client) == m[2]
				})
			})
		}},
		{`(?:The request (?:that \w+ forwarded )?to (\w+)|(\w+)'s answer) was (?:dropped|lost, because (?:\w+ was (down)|the link from \w+ to \w+ was (cut)))\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringHoldUp(func(p *timeline.Point, _ *engine.Op) bool {
				c, w := p.Choice, p.Parent.State()
				isThatMessage := c.Verb == engine.DropMsg && (o.name(c.To) == m[1] || o.name(c.From) == m[2])
				return isThatMessage && w.Up(c.To) == (m[3] == "") && (m[4] == "" || !w.Connected(c.From, c.To))
			})
		}},
		{`((\w+).+), and that answer is lost\.`, func(o *oracle, m []string) bool {
			return o.isTrue(m[1]+".") && o.hasStepDuringHoldUp(func(p *timeline.Point, op *engine.Op) bool {
				return p.Choice.Verb == engine.DropMsg && o.name(p.Choice.From) == m[2] && p.Choice.To == op.Client
			})
		}},
		{`When (\w+) timed out: (.+)`, func(o *oracle, m []string) bool {
			proposals := slices.DeleteFunc(o.listOps("", engine.OK), func(op *engine.Op) bool { return op.Name != "propose" })
			ops := slices.Concat(o.listFailures(), o.closing.Lead.Findings[0].Request, proposals)
			return o.hasStepDuring(ops, func(p *timeline.Point, op *engine.Op) bool {
				w := p.Parent.State()
				isObstacle := slices.ContainsFunc(outlook.Of(w).Waits, func(wait progress.Wait) bool { return strings.Contains(wait.Obstacle, m[2]) })
				isTimeout := p.Choice.Verb == engine.FireTimer && p.Choice.From == op.Client && o.name(op.Client) == m[1]
				return isTimeout && (isObstacle || isCapacityOf(w, m[2]))
			})
		}},
	}
}

func clusterClaims() []claim {
	return []claim{
		{`‘(.+)’ was violated\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(narrate.Violations(o.end), func(i int) bool { return o.w.System().Properties()[i].Name == m[1] })
		}},
		{`[Tt]he cluster is blocked(?: for (\w+ at .+))?\.`, func(o *oracle, m []string) bool {
			return hasBlockage(o.w) && (m[1] != "" || o.staysBlocked()) && o.isBlockedAt(m[1], "")
		}},
		{`[Tt]he cluster is blocked for writes\.`, func(o *oracle, _ []string) bool {
			return o.isTrue("The cluster is blocked.") && o.w.History().Last().Outcome == engine.OK
		}},
		{`[Nn]ew (?:requests|(\w+ at .+)) have no quorum\.`, func(o *oracle, m []string) bool { return lacksQuorum(o.w) && o.isBlockedAt(m[1], "") }},
		{`(.+) ha(?:s|ve) no quorum(?: for (\w+ at .+))?\.`, func(o *oracle, m []string) bool {
			keys := splitList(m[1])
			return areSame(keys, outlook.Of(o.w).KeysWithoutQuorum) && o.isBlockedAt(m[2], keys[0])
		}},
		{`(?:[Tt]he cluster was blocked|Some requests had no quorum) for (\d+) s\.`, (*oracle).hasOutage},
		{`At step (\d+) the reason was “(.+)”\.`, func(o *oracle, m []string) bool {
			return isCapacityOf(o.end.Line()[number(m[1])].State(), m[2]+".")
		}},
		{`(?:Only )?([\w ,]+?) (?:is|are) up, (?:and|which) .+`, func(o *oracle, m []string) bool {
			return isCapacityOf(o.w, m[0]) && !slices.ContainsFunc(splitList(m[1]), func(name string) bool { return len(name) < 5 && !slices.Contains(o.listUp(), name) })
		}},
		{`(\w+) took over\.`, func(o *oracle, m []string) bool { return o.isLeader(m[1]) && o.countTakeovers() == 1 }},
		{`The former [\w ]+? (\w+) has not stepped down\.`, func(o *oracle, m []string) bool {
			return o.hasLed(m[1]) && !o.isLeader(m[1]) && o.holds(`"`+m[1]+`" in leaders()`)
		}},
		{`(\w+) deposed the healthy \w+ (\w+)\.`, func(o *oracle, m []string) bool {
			return o.isTrue(m[1] + " came back with a higher term, so " + m[2] + " stepped down.")
		}},
		{`(\w+) came back with a higher (?:term|ballot|epoch), so (\w+) stepped down\.`, func(o *oracle, m []string) bool {
			hasFallen := func(p *timeline.Point) bool { return !outlook.ClaimsLeadership(p.State(), engine.NodeID(m[2])) }
			split := o.faults[0]
			wasAway := split.State().Cut(engine.HostID(m[1]), engine.HostID(m[2]))
			return len(o.faults) == 1 && wasAway && !hasFallen(split) && slices.ContainsFunc(o.end.Line()[split.Step:], hasFallen)
		}},
		{`The [\w ]+ changed ` + times + `\.`, func(o *oracle, m []string) bool { return o.countTakeovers() == number(m[1]) }},
		{`The picture is the history(?: of the key (\w+))?(?: up to step (\d+))?\.`, func(o *oracle, m []string) bool {
			p := o.closing.Picture
			return (m[1] == "" || m[1] == p.Chart().Key) && cmp.Or(number(m[2]), o.end.Step) == p.At.Step
		}},
		{`The new leader (\w+) (?:had (\w+) in its log, and committed it|found a vote for (\w+) in Phase 1, and proposed it again)\.`, func(o *oracle, m []string) bool {
			return o.hasLed(m[1]) && o.isChosen(m[2]+m[3])
		}},
		{`The new leader (\w+) did not have (\w+), and committed another entry at index (\d+)\.`, func(o *oracle, m []string) bool {
			_, values := listFacts(o.w, "committed", func(f engine.Fact) bool { return f.Key == m[3] })
			return o.hasLed(m[1]) && len(values) == 1 && !slices.Contains(wordPattern.FindAllString(values[0], -1), m[2])
		}},
		{`(.+) wrongly believes? that (?:it holds|they hold) the lock\.`, func(o *oracle, m []string) bool {
			return o.hasLostSession() && !slices.ContainsFunc(splitList(m[1]), func(name string) bool { return !slices.Contains(listHolders(o.w), name) })
		}},
	}
}

// isCapacityOf reports whether the protocol has a sentence about the quorums of w. Those have their own tests, which play on.
func isCapacityOf(w *engine.World, sentence string) bool {
	report := outlook.Of(w)
	return strings.Contains(narrate.Clean(outlook.Relabel(w, slices.Concat(report.Capacity, report.ReadShortfall)).String()), sentence)
}

// listExempt returns the protocol's own words for a violation, a stale read and an obstacle.
func (o *oracle) listExempt() (texts []string) {
	for _, p := range o.end.Line()[1:] {
		if surprise, why := outlook.FindSurpriseAt(p); surprise.Property != "" {
			texts = append(texts, surprise.Headline, why.String())
		}
	}
	for _, i := range narrate.Violations(o.end) {
		property, tally := &o.w.System().Properties()[i], o.end.Score[i]
		detail, _ := prose.CutSentence(explain.SimplifyViolation(tally, o.w) + ".")
		detail = strings.TrimSuffix(detail, ".")
		if property.OnWorld != nil && property.OnWorld(o.w).State != engine.Broken { // it is over
			detail += " (as of step " + narrate.FormatCount(tally.At) + ")"
		}
		if strings.HasPrefix(detail, "at ") {
			detail = narrate.Capitalize(detail)
		}
		texts = append(texts, detail+".", detail+": "+property.Broke()+".",
			outlook.ExplainAt(o.end.Up(o.end.Step-tally.At), property.ID).String(), narrate.Capitalize(outlook.FindRecovery(o.end, i).Text)+".")
	}
	for _, departure := range network.Departures(o.w.System()) {
		texts = append(texts, "("+narrate.Capitalize(departure.Long.String())+".)")
	}
	report := outlook.Of(o.w)
	for _, wait := range report.Waits {
		texts = append(texts, wait.Obstacle)
	}
	for _, op := range o.w.History().Ops() {
		texts = append(texts, recap.TraceWrite(o.end, op).AfterHeal)
	}
	for _, p := range o.faults {
		texts = append(texts, outlook.FindStakes(p.Parent.State())[string(p.Choice.From)])
	}
	return append(texts, outlook.DescribeRisk(o.w), report.Uninformed.Reason, report.Stranded)
}

var (
	claims   []claim
	patterns []*regexp.Regexp // of the claims
)

func init() { // some claims refer to isTrue, which refers to claims
	claims = slices.Concat(baselineClaims(), courseClaims(), storeClaims(), choiceClaims(), requestClaims(), failureClaims(), clusterClaims())
	for _, c := range claims {
		patterns = append(patterns, regexp.MustCompile("^"+c.pattern+"$"))
	}
}

// isTrue reports whether a sentence has a known form, and holds.
func (o *oracle) isTrue(sentence string) bool {
	for i, c := range claims {
		if m := patterns[i].FindStringSubmatch(sentence); m != nil {
			return c.holds(o, m)
		}
	}

	if capacity, levels, isQualified := strings.Cut(sentence, ", assuming "); isQualified {
		return isCapacityOf(o.w, capacity+".") && isCapacityOf(o.w, "This assumes "+levels)
	}

	isQuoted := func(text string) bool { return strings.Contains(narrate.Clean(text), sentence) }
	isErrorReply := func(p *timeline.Point, _ *engine.Op) bool { return isQuoted(narrate.Tell(p).Did) }
	return isCapacityOf(o.w, sentence) || slices.ContainsFunc(o.listExempt(), isQuoted) || o.hasStepDuringFailure(isErrorReply)
}

// listCitedHeads returns patterns for the heads of the columns that the headline of a store cites. A narrow table leaves
// out keys and shortens long values.
func (o *oracle) listCitedHeads() (heads []string) {
	if o.closing.Picture == nil || !hasClients(o.w.System()) {
		return nil
	}

	for pattern, head := range map[string]string{
		`(\w+)'s (?:\d+\w\w )?(get|delete)\(`:   `$1 $2`,
		`(\w+)'s put\(\w+, (\w{1,3})`:           `$1 put $2|$2\S* +$1 via`, // a column, or a box in a graph of versions
		`(\w+)'s (\w+)\([^)]+\) needed a retry`: `$1 $2.+$1 $2`,
		`(?:\)|at \w+) returned (\w{1,3})`:      `→ (\S+, )*$1`,
		`is still waiting`:                      `waits`,
	} {
		citation := regexp.MustCompile(pattern)
		if text := citation.FindString(o.closing.Headline); text != "" {
			heads = append(heads, citation.ReplaceAllString(text, head))
		}
	}
	return heads
}

// check reports each sentence of the closing that is false or of no known form, and each harm that it leaves out.
func (o *oracle) check(t *testing.T) {
	t.Helper()
	c := o.closing
	whole, headline := joinSentences(c.Headline, c.Text()), strings.TrimPrefix(c.Headline, "✗ ")
	violations := narrate.Violations(o.end)

	for _, text := range append([]string{headline}, c.reasons...) {
		for sentence := range prose.Sentences(text) {
			if !o.isTrue(strings.TrimSpace(sentence)) {
				t.Errorf("%q does not hold at step %d, in the closing %q", sentence, o.end.Step, whole)
			}
		}
	}
	for _, problem := range o.checkFaults() {
		t.Errorf("%s at step %d, in the closing %q", problem, o.end.Step, whole)
	}

	for _, head := range o.listCitedHeads() {
		if picture := paintHistory(c); !regexp.MustCompile(head).MatchString(picture) {
			t.Errorf("the closing %q at step %d lacks %q in its picture\n%s", whole, o.end.Step, head, picture)
		}
	}

	isRed := c.Ink == canvas.Danger
	isFull := len(c.Statements) >= maxStatements
	isViolationInHeadline := func(st recap.Statement) bool { // a small window leaves out anything else
		sentence := narrate.Clean(st.Sentence())
		isMentioned := strings.HasSuffix(c.Headline, "’ was violated.") && strings.Contains(whole, sentence)
		return st.Findings[0].IsViolation() && (isMentioned || strings.Contains(c.Headline, sentence))
	}
	isLost := func(value string) bool {
		return o.isChosen(value) && !strings.Contains(whole, value) && !strings.Contains(whole, " more were")
	}
	for omission, isOmitted := range map[string]bool{
		"a violation":       violations != nil && (!isRed || !slices.ContainsFunc(c.Statements, isViolationInHeadline)),
		"a blocked request": c.Ink == canvas.Good && (hasBlockage(o.w) || !o.finishesOpenRequests()),
		"a stuck request":   strings.Contains(c.Headline, "took over") && !o.finishesOpenRequests(),
		"a blockage":        !isRed && hasBlockage(o.w) && !strings.Contains(c.Headline, "is blocked"),
		"a failure":         !isFull && len(o.listFailures()) > 0 && !regexp.MustCompile(`(\)|\d more|requests?|at \w+) (failed|got no result|ha\w+ not succeeded|did not succeed|needed a retry)`).MatchString(whole),
		"a lost entry":      hasClients(o.w.System()) && slices.ContainsFunc(o.listDiscardedValues(), isLost),
		"a second holder":   violations == nil && o.hasSecondHolder() && !strings.Contains(c.Headline, "wrongly"),
	} {
		if isOmitted {
			t.Errorf("the closing %q at step %d leaves out %s", whole, o.end.Step, omission)
		}
	}
}
