package claims

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
)

func TestStoreSentencesAreTrue(t *testing.T) {
	sweep{
		protocol: "quorum", steps: 70, quickRuns: 32, request: storeCall, start: storeStart,
		values: map[string][]string{
			"nodes": {"4", "5", "6"}, "spares": {"1"}, "partitions": {"8"}, "vnodes": {"1"}, "grace": {"0"}, "warn-at": {"1"}, "refuse-at": {"2"},
			"opening": nil, // the sweep has no automatic clients
		},
		newChecker: func(start *engine.World) func(*frame) {
			o := newStoreOracle(start)
			return func(f *frame) {
				o.follow(f)
				o.checkSentences(f)
				o.checkCaption(f)
				o.checkComparison(f)
				o.checkOperations(f)
				o.checkVerdicts(f)
			}
		},
		claims: []string{"had seen", "had not seen", "concurrent", "in both quorums", "must overlap", "lost write", "message lost", "not awaited", "stale", "violation shown"},
	}.run(t)
}

// storeStart returns lines by which some nodes hold an old value.
func storeStart(sys *engine.System, rng *rand.Rand) (lines []string) {
	version := map[string]string{"lww": "old@dev1:1", "clients": "old {c1:1}", "latest": "old {dev1:1} (t=1)"}[sys.Config().Word("versions")]
	for _, id := range []string{"dev1", "dev2", "dev3"}[rng.IntN(3):] {
		lines = append(lines, id+" holds k "+cmp.Or(version, "old {dev1:1}"))
	}
	return lines
}

// storeCall returns mostly plain requests for one key, and sometimes an option or an operator's call.
func storeCall(at *timeline.Point, rng *rand.Rand) string {
	client, nodes := pick(rng, storeNodes(at.State(), "client")...), storeNodes(at.State(), "replica")
	node, other := pick(rng, nodes...), string(pick(rng, nodes...))
	option := ""
	if rng.IntN(3) == 0 {
		option = pick(rng, "blind", "blind", "at ONE", "at ALL", "at ANY", "at LOCAL_QUORUM", "at LOCAL_QUORUM", "at EACH_QUORUM", "at pw:2", "at pr:2")
	}
	switch n := rng.IntN(40); {
	case n < 18:
		return fmt.Sprintf("call %s put k v%d via %s %s", client, at.Step, node, option)
	case n < 34:
		return fmt.Sprintf("call %s get k via %s %s", client, node, option)
	case n < 37:
		return fmt.Sprintf("call %s delete k via %s %s", client, node, option)
	case n < 38:
		return fmt.Sprintf("call %s forget", client)
	}
	return fmt.Sprintf("call %s %s", node, pick(rng, "suspect "+other, "suspect "+other, "exchange "+other, "join", "leave"))
}

// storeClaims are the claims whose words name all that they are about. m has the groups of the pattern.
var storeClaims = []struct {
	kind    string
	pattern *regexp.Regexp
	isTrue  func(o *storeOracle, w *engine.World, m []string) bool
}{
	{"had seen", regexp.MustCompile(`of (v\d+)(?: is behind: its writer)? (?:had seen|knew of) (v\d+)`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return o.requests[m[1]].past[m[2]]
	}},
	{"had not seen", regexp.MustCompile(`compares (v\d+) and (v\d+)\..*either writer had seen`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return !o.requests[m[1]].shown[m[2]] && !o.requests[m[2]].shown[m[1]]
	}},
	{"wrote both", regexp.MustCompile(`compares (v\d+) and (v\d+)\..*(c\d) wrote both`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return string(o.requests[m[1]].op.Client) == m[3] && string(o.requests[m[2]].op.Client) == m[3]
	}},
	{"replaces", regexp.MustCompile(`(?:^|Newer: )(v\d+)(?: .*\. It)? replaces (v\d+)(?:\.$|,| and)`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return o.requests[m[1]].past[m[2]]
	}},
	{"lost write", regexp.MustCompile(`(v\d+)\)? was acknowledged, but no node holds it`), func(o *storeOracle, w *engine.World, m []string) bool {
		return o.requests[m[1]].op.Outcome == engine.OK && len(storeHolders(w, m[1])) == 0
	}},
	{"on no disk", regexp.MustCompile(`(v\d+)\) was acknowledged, but no disk holds it`), func(_ *storeOracle, w *engine.World, m []string) bool {
		for _, id := range storeNodes(w, "replica") {
			if w.Up(id) {
				w, _, _ = w.Take(engine.Choice{Verb: engine.CrashHost, From: id})
			}
		}
		return len(storeHolders(w, m[1])) == 0
	}},
	{"copy on its way", regexp.MustCompile(`(v\d+)\)? was acknowledged, but no \w+ holds it([^.]*)`), func(_ *storeOracle, w *engine.World, m []string) bool {
		return strings.Contains(m[2], "on its way") == slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
			return slices.Contains([]string{"put", "repairput", "handoff", "swap", "pulled"}, e.Kind) && hasStoreValue(e.Text, m[1])
		})
	}},
	{"stale", regexp.MustCompile(`(?:gets|reads) ([^.]*), although (?:the put of |c\d's put\(k, )(v\d+)\)? had finished`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return o.requests[m[2]].op.Outcome == engine.OK && !hasStoreValue(m[1], m[2])
	}},
	{"same writes", regexp.MustCompile(`(dev\d) and dev\d have seen the same writes.* holds (v\d+)`), func(o *storeOracle, _ *engine.World, m []string) bool {
		return o.received[engine.NodeID(m[1])][m[2]]
	}},
	{"counter reused", regexp.MustCompile(`ID was reused|was used twice`), func(o *storeOracle, _ *engine.World, _ []string) bool { return o.hasReusedDot }},
	{"truncated", regexp.MustCompile(`Truncation has|are truncated`), func(o *storeOracle, _ *engine.World, _ []string) bool { return o.cfg.Int("truncate") > 0 }},
	{"tombstone", regexp.MustCompile(`(?:put of|writes) a tombstone`), func(o *storeOracle, _ *engine.World, _ []string) bool { return o.cfg.On("tombstones") }},
	{"one value per put", regexp.MustCompile(`he put of v\d+( and v|, v)?`), func(_ *storeOracle, _ *engine.World, m []string) bool { return m[1] == "" }},
}

// storeMatch is an occurrence of one of storeClaims.
type storeMatch struct {
	claim  int
	groups []string
}

func (o *storeOracle) checkSentences(f *frame) {
	for _, line := range f.sentences() {
		matches, isKnown := o.matches[line]
		if !isKnown && !strings.Contains(line, " at step ") { // that was checked at its step
			for i, claim := range storeClaims {
				for _, groups := range claim.pattern.FindAllStringSubmatch(line, -1) {
					matches = append(matches, storeMatch{i, groups})
				}
			}
			o.matches[line] = matches
		}
		for _, m := range matches {
			claim := storeClaims[m.claim]
			f.check(claim.kind, claim.isTrue(o, f.world, m.groups), "got %q", m.groups[0])
		}
	}
}

var storeCoordinator = regexp.MustCompile(`Its coordinator, (dev\d),`)

// checkCaption checks what the caption says about the request of its step.
func (o *storeOracle) checkCaption(f *frame) {
	r, text := o.subject(f), strings.Join(f.caption(), " ")
	if r == nil {
		return
	}
	if writes, _, namesTwo := strings.Cut(text, " both succeeded"); namesTwo {
		own := r.value
		if r.op.Name == "delete" {
			own = "delete"
		}
		f.check("caption: names the write as one of two", slices.Contains(strings.Fields(writes), own),
			"the request is %s %s", r.op.Name, r.value)
	} else if strings.Contains(text, "he put of ") && !strings.Contains(text, "forwards") && r.op.Name != "get" {
		f.check("caption: names the write", r.op.Name == "put" && strings.Contains(text, "he put of "+r.value), "the request is %s %s", r.op.Name, r.value)
	}
	if m := storeCoordinator.FindStringSubmatch(text); m != nil {
		f.check("caption: who answered", slices.Contains(r.coordinators, engine.NodeID(m[1])) || r.coordinators == nil, "the coordinators are %v", r.coordinators)
		f.check("caption: forwarded", strings.Contains(text, "only forwarded") != slices.Contains(r.op.Args, m[1]), "the request is %v", r.op.Args)
	}
	if strings.Contains(text, "the newest that it found") {
		values := len(storeValue.FindAllString(f.step.Taken.Text, -1))
		f.check("caption: the newest", values == 0 || (values == 1 && !strings.Contains(f.step.Taken.Text, "deleted")), "the result is %s", f.step.Taken.Text)
	}
	if strings.Contains(text, "forwards the ") {
		f.check("caption: what is forwarded", strings.Contains(text, "forwards the "+r.op.Name), "the request is a %s", r.op.Name)
	}
	if strings.Contains(text, "overlaps every write quorum") {
		f.check("must overlap", !o.mayBeDisjoint(&storeRequest{op: &engine.Op{Name: "put"}}, r), "the settings allow disjoint quorums")
	}
	if strings.Contains(text, "may have missed a finished write") {
		f.check("may miss", o.mayBeDisjoint(&storeRequest{op: &engine.Op{Name: "put"}}, r), "the settings allow no disjoint quorums")
	}
	if strings.Contains(text, "later read of that many") {
		f.check("cannot be missed", !o.mayBeDisjoint(r, r), "the settings allow disjoint quorums")
	}

	// A node that forgets its counter gives a new write the ID of an old one. The merge then takes that write
	// for replaced, so only in such a run can a reply have had the missing value.
	if _, rest, ok := strings.Cut(text, "The merged replies have neither "); ok && !o.hasReusedDot {
		missed := storeValue.FindString(rest)
		f.check("caption: no reply had it", !slices.ContainsFunc(r.inTime, func(m *engine.Message) bool { return hasStoreValue(m.Text, missed) }), "one had %s", missed)
	}
}

// checkComparison checks the remarks on two versions against the numbers above them, and those against
// the message that brought one of the versions.
func (o *storeOracle) checkComparison(f *frame) {
	c := f.chart("versions").Graph.Comparison
	if c == nil {
		return
	}
	text, table := c.Summary[0].String(), fmt.Sprint(c.Rows[1:])
	isCrossed := strings.Contains(table, "<") && strings.Contains(table, ">")
	if strings.Contains(text, "Concurrent") && !strings.Contains(fmt.Sprint(c.Rows[0]), "incoming") {
		f.check("concurrent", isCrossed || strings.Contains(table, "+"), "got %s", table)
	}
	if strings.Contains(text, "No counter") || strings.Contains(text, "Each is ahead") {
		f.check("counters", isCrossed == strings.Contains(text, "Each is ahead"), "got %s", table)
	}
	if o.cfg.Word("versions") == "lww" && o.cfg.On("compare-versions") {
		f.check("tie", strings.Contains(table, "=") != strings.Contains(text, "The timestamp decides"), "got %s", table)
	}
	m := f.step.Taken
	isArrival := f.step.Choice.Verb == engine.DeliverMsg && m.Kind == "put" && strings.HasPrefix(text, string(m.To))
	if !isArrival || o.cfg.Int("truncate") == 0 || o.cfg.Word("versions") == "lww" {
		return
	}
	if before := (&frame{at: f.at.Parent}).chart("versions").Graph.Comparison; fmt.Sprint(before) == fmt.Sprint(c) {
		return
	}
	_, vector, _ := strings.Cut(m.Text, "{")
	counts := map[string]string{}
	for _, row := range c.Rows[1:] {
		if row[0].String() != "dot" {
			counts[row[0].String()] = row[3].String()
		} else if writer, count, hasDot := strings.Cut(strings.TrimPrefix(row[3].String(), "+"), ":"); hasDot {
			counts[writer] = count // the last row; a message's vector includes the dot
		}
	}
	for writer, count := range counts {
		f.check("compared as sent", count == "0" || strings.Contains(vector, writer+":"+count), "got %s for %s", table, m.Text)
	}
}

func (o *storeOracle) checkOperations(f *frame) {
	c := f.chart("operations")
	for _, column := range c.Table.Columns {
		r, form := o.requests[column.Key], column.Forms[0]
		if column.Key == "start" {
			continue
		}
		if r == nil || len(r.coordinators) > 1 {
			return // the oracle does not tell the columns of a duplicated put apart
		}
		head := fmt.Sprint(form.Head)
		if r.isOrphaned || strings.Contains(head, "crashed") {
			f.check("coordinator crashed", r.isOrphaned == strings.Contains(head, "crashed"), "%s: got %s", r.op.ID, head)
		}
		fates := r.fates(f.world, func(m *engine.Message) bool { return strings.HasPrefix(m.Kind, "client-") || m.To == r.op.Client })
		if slices.Contains(fates, "lost") {
			f.check("client's loss shown", strings.Contains(head, "⊘"), "%s: got %s", r.op.ID, head)
		}
		for k, cell := range form.Lanes[0].Cells {
			o.checkCell(f, r, engine.NodeID(c.Table.Rows[k].Node), cell)
		}
	}
	o.checkOverlap(f, c)
}

func (o *storeOracle) checkCell(f *frame, r *storeRequest, id engine.NodeID, cell chart.Cell) {
	text := cell.Text.String()
	check := func(kind string, isTrue bool) { f.check(kind, isTrue, "%s at %s: got %q", r.op.ID, id, text) }
	replies := r.fates(f.world, func(m *engine.Message) bool { return m.From == id && slices.Contains(storeReplies, m.Kind) })
	all := r.fates(f.world, func(m *engine.Message) bool {
		return (m.To == id && (slices.Contains(storeAsks, m.Kind) || m.Kind == "repairput")) || (m.From == id && m.Kind == "repairack")
	})
	all = append(all, replies...)
	for fate, words := range map[string][]string{"lost": {"lost", "⊘"}, "in flight": {"in flight"}, "held up": {"cut off", "▼", "down"}} {
		isShown := slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
		if isShown && (fate != "held up" || !slices.Contains(all, "lost")) {
			check("message "+fate, slices.Contains(all, fate))
		}
		if slices.Contains(all, fate) && !cell.Member {
			check("message "+fate+" shown", isShown)
		}
	}
	if strings.Contains(text, "not awaited") {
		check("not awaited", r.isAnswered || r.quorum != nil)
		check("not awaited", slices.Contains(replies, "delivered") && (!slices.Contains(r.awaited, id) || o.cfg.Bool("digests") || o.cfg.Word("stand-in") == "fallback"))
	}
	if strings.Contains(text, "removed") {
		check("removed", r.op.Name == "delete")
	}
	if !cell.Member {
		return
	}
	countsHints := o.cfg.Word("stand-in") == "hint" && (r.level() == "ANY" || !o.cfg.On("hints-are-no-replicas") || o.cfg.Int("confirms") > 0)
	check("counted: has replied", slices.Contains(replies, "delivered") || countsHints)
	if r.level() == "LOCAL_QUORUM" && o.cfg.Word("stand-in") == "none" {
		check("counted: is local", o.shape.Centre(id) == o.shape.Centre(r.coordinators[0]))
	}
	if r.op.Name == "get" && !o.cfg.Bool("notfound-ok") {
		check("counted: has a value", !strings.HasPrefix(text, "nothing"))
	}
}

var (
	storeOverlap = regexp.MustCompile(`(.*) (?:is|are) in both|share no node`)
	storeNode    = regexp.MustCompile(`dev\d`)
)

// checkOverlap checks the note on the quorums of the two columns that the table argues about.
func (o *storeOracle) checkOverlap(f *frame, c *chart.Chart) {
	var pair []*storeRequest
	for i, column := range c.Table.Columns {
		if slices.Contains(c.Table.Argued, i) || column.Rank == chart.Cited {
			pair = append(pair, o.requests[column.Key])
		}
	}
	for _, note := range c.Notes {
		text := note[0].String()
		m := storeOverlap.FindStringSubmatch(text)
		if m == nil || (o.hasTimerQuorum && (pair[0].quorum == nil || pair[1].quorum == nil)) {
			continue
		}
		write, read := pair[0], pair[1]
		var both []string
		for _, id := range write.quorum {
			if slices.Contains(read.quorum, id) {
				both = append(both, string(id))
			}
		}
		f.check("in both quorums", slices.Equal(storeNode.FindAllString(m[1], -1), both) && write.op.HappensBefore(read.op), "want %v", both)
		f.check("read has a quorum", read.quorum != nil, "got %q", text)
		f.check("quorums named", strings.Contains(text, "write quorum") && strings.Contains(text, "read quorum"), "got %q", text)
		if strings.Contains(text, "must overlap") {
			f.check("must overlap", !o.mayBeDisjoint(write, read), "the settings allow disjoint quorums")
		}
		if strings.Contains(text, "happen to overlap") && !write.hasNewRing && o.cfg.On("count-replicas") {
			f.check("happen to overlap", o.mayBeDisjoint(write, read), "the settings allow no disjoint quorums")
		}
		if strings.Contains(fmt.Sprint(c.Verdict), "not stale") && write.value != "" && read.op.Value != "nothing" && len(o.deletesPast) == 0 {
			isFresh := func(v string) bool {
				r := o.requests[v] // nil for a start value
				return r != nil && (r.op.Outcome != engine.OK || !r.op.HappensBefore(write.op))
			}
			f.check("not stale", slices.ContainsFunc(strings.Fields(read.op.Value), isFresh), "every value is older than %s", write.value)
		}
	}
}

var storeSurvival = regexp.MustCompile(`write of (v\d+) was on no disk for a time, and survived`)

// checkVerdicts checks that each history shows a violation if, and only if, the run has one that it has not got over.
func (o *storeOracle) checkVerdicts(f *frame) {
	isViolated := false
	for _, i := range narrate.Violations(f.at) {
		m := storeSurvival.FindStringSubmatch(outlook.FindRecovery(f.at, i).Text)
		if m == nil {
			isViolated = true
			continue
		}

		since := f.at.Line()[f.at.Score[i].At:]
		isMissing := func(p *timeline.Point) bool { return len(storeHolders(p.State(), m[1])) == 0 }
		gap := slices.IndexFunc(since, isMissing)
		isBack := gap >= 0 && slices.ContainsFunc(since[gap:], func(p *timeline.Point) bool { return !isMissing(p) })
		f.check("survived", isBack, "got %q", m[0])
	}

	for _, name := range []string{"versions", "operations"} {
		if c := f.chart(name); isViolated || c.IsViolation() {
			f.check("violation shown", c.IsViolation() == isViolated, "%s: got the verdict %v", name, c.Verdict)
		}
	}
}
