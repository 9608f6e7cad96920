package whatif

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// wording is how a verdict refers to what distinguishes the two runs.
type wording struct {
	cause            string // such as "your drop"
	subject          string // the cause at the start of a sentence
	baselineHeading  string // such as "without your drop"
	changedHeading   string // such as "with it"
	sufficientFaults string // such as "Fault 2 is enough for that.", or ""
}

// summarize returns the summary of what this side has played. hasClients is set if automatic clients would go on.
func (s *side) summarize(hasClients bool) recap.Summary {
	summary := recap.Summarize(s.Point.Line()[s.start().Step:], s.Delayed)
	if hasClients {
		return summary.ExpectRetries()
	}
	return summary
}

// summarize compares two runs that have been played.
func (p *runPair) summarize() {
	p.without, p.with = p.baseline.summarize(p.changed.Clients), p.changed.summarize(p.changed.Clients)

	// A request that the scheduler cannot finish in either run, as when all messages are lost, is not held up by the faults.
	p.findings = slices.DeleteFunc(recap.SubtractFindings(p.with.Findings, p.without.Findings), func(f recap.Finding) bool {
		isEndless := func(op *engine.Op) bool {
			return recap.IsSameCall(recap.CallOf(op), recap.CallOf(f.Request[0])) && !waitsInLine(p.baseline.World(), op)
		}
		isOpen := f.Kind == recap.Waiting && !f.Request.HasFailed()
		return isOpen && p.horizon.goesBeyondScript && slices.ContainsFunc(p.baseline.World().History().AllPending(), isEndless)
	})
	p.caused = p.with.DescribeFindings(p.findings)
	p.requests = p.listRequests()
}

// newComparison words the difference between two runs that have been summarized.
func (p *runPair) newComparison(words wording) *Comparison {
	c := &Comparison{
		Titles:   [2]string{narrate.Capitalize(words.baselineHeading), "With " + words.cause},
		Headings: [2]string{words.baselineHeading, words.changedHeading},
		Steps:    alignPaths(p.baseline.path, p.changed.path),
		Findings: p.findings,
		Headline: narrate.Clean(p.wordHeadline(words)),
		Reason:   narrate.Clean(recap.JoinSentences(p.explain())),
		Scope:    narrate.Clean(p.describeCommonViolation()),
		runs:     p,
	}
	c.Differs = c.Findings != nil || p.hasOtherAnswer() || p.hasOtherChoice()
	c.PrefersHistory = !p.hasDamage() || p.caused[0].Kind() == recap.Violation

	var cited []*requestResults
	for _, st := range p.listWorded() {
		cited = append(cited, p.findCited(st))
	}
	c.cited = cmp.Or(cmp.Or(cited...), p.findDefeated())
	c.listed, c.rest = p.selectRequests(append(cited, c.cited))
	return c
}

func (p *runPair) hasOtherAnswer() bool { return p.firstRequest(requestResults.endsDifferently) != nil }

func (p *runPair) hasOtherChoice() bool { return !slices.Equal(p.without.Chosen, p.with.Chosen) }

// hasDamage reports whether the faults have done more than a cluster is built to absorb.
func (p *runPair) hasDamage() bool {
	return slices.ContainsFunc(p.caused, func(st recap.Statement) bool {
		return st.Kind() != recap.FewCopies && st.Kind() != recap.Takeover && st.Kind() != recap.Duration
	})
}

// listWorded returns the statements of the headline: the worst, and the next unless that merely follows from it.
func (p *runPair) listWorded() []recap.Statement {
	if len(p.caused) < 2 {
		return p.caused
	}

	first, second := p.caused[0].Kind(), p.caused[1].Kind()
	isSameTrouble := (first == recap.Failed && second == recap.Waiting) || (first == recap.Duplicate && second == recap.Retried)
	standsAlone := first <= recap.StaleRead || slices.Contains([]recap.Kind{recap.Blocked, recap.Outage, recap.Split, recap.Retried}, first)
	if standsAlone || isSameTrouble {
		return p.caused[:1]
	}
	return p.caused[:2]
}

// wordHeadline returns the sentences that compare the outcomes, the worst first.
func (p *runPair) wordHeadline(words wording) string {
	var sentences []string
	add := func(parts ...string) { sentences = append(sentences, strings.Join(parts, "")) }

	avoided := p.without.DescribeFindings(recap.SubtractFindings(p.without.Findings, p.with.Findings))
	hasAvoidedWorse := avoided != nil && avoided[0].Kind() <= recap.Duplicate && (p.caused == nil || avoided[0].Kind() < p.caused[0].Kind())
	if hasAvoidedWorse {
		add("Only ", words.baselineHeading, ", ", avoided[0].Clause)
	}

	worded, isHarmless := p.listWorded(), !hasAvoidedWorse && !p.hasDamage() && !p.hasOtherChoice()
	switch {
	case isHarmless && worded == nil:
		add(p.describeSameAnswers(words))
	case isHarmless && !p.hasOtherAnswer():
		add(p.describeSameAnswers(words), ", but ", worded[0].Clause)
	case worded != nil:
		add("With ", words.cause, ", ", worded[0].Clause)
		add(words.sufficientFaults)
	}
	if len(worded) > 1 && !hasAvoidedWorse {
		add("Also, ", cmp.Or(p.describeLateAnswer(worded[1]), worded[1].Clause))
	}

	if r := p.findSilentLoss(); r != nil {
		without, with := r.baseline.write, r.changed.write
		add(narrate.Capitalize(words.baselineHeading), ", ", without.Value, " ", without.Predicate, "; ",
			words.changedHeading, ", ", with.Value, " ", with.Predicate)
	}

	choice, instead := recap.DescribeChosen(p.with.Chosen), ""
	if p.with.Chosen != nil && len(p.without.Chosen) == 1 {
		instead = " instead of " + p.without.Chosen[0]
	}
	switch {
	case !p.hasOtherChoice() && p.with.Chosen == nil:
	case isHarmless:
		sentences = slices.Insert(sentences, 0, "Either way, "+choice)
	case !p.hasOtherChoice():
		add("Either way, ", choice)
	case worded == nil:
		add("With ", words.cause, ", ", choice, instead)
	case p.with.Chosen == nil:
		add("Nothing is chosen")
	case len(p.with.Chosen) == 1: // or the violation has said it
		add(choice, instead)
	}
	return recap.JoinSentences(sentences...)
}

// describeSameAnswers returns a clause about faults that have done no damage.
func (p *runPair) describeSameAnswers(words wording) string {
	isOpen := func(r requestResults) bool { return !r.isFinished() }
	switch {
	case len(p.changed.requests) == 0 && p.with.Chosen == nil:
		return words.subject + " affected no request yet"
	case p.hasOtherAnswer():
		return words.subject + " did no harm, although some answers differ"
	case p.firstRequest(isOpen) != nil:
		return words.subject + " changed no answer so far"
	}
	return words.subject + recap.DescribeNoChange(p.with.Chosen)
}

// describeLateAnswer returns a clause if a statement is about a slower request that also returns something else, which matters
// more than its delay. Otherwise it returns "", as it does for a read, whose answer is expected to depend on its time.
func (p *runPair) describeLateAnswer(st recap.Statement) string {
	w, r := p.changed.World(), p.findCited(st)
	if st.Kind() != recap.Duration || r == nil || !r.endsDifferently() || r.baseline.value == "" || r.changed.value == "" {
		return ""
	}
	if slices.Contains(recap.FindRequestRow(w, r.call.From).Lists, r.call.Kind) {
		return ""
	}
	return recap.NameRequest(w, r.call) + " returned " + r.changed.value + " instead of " + r.baseline.value
}

// describeCommonViolation returns a sentence about the worst violation that both runs have, or "".
func (p *runPair) describeCommonViolation() string {
	for _, f := range p.with.Findings {
		if f.IsViolation() && slices.ContainsFunc(p.without.Findings, f.Is) {
			return "In both runs: " + p.with.NameViolation(f)
		}
	}
	return ""
}

// explain returns why the changed run ends as the headline says, or "".
func (p *runPair) explain() string {
	w, why := p.changed.World(), ""
	if p.caused != nil {
		why = p.with.Explain(p.caused[0].Findings[0])
	}
	if defeated := p.findDefeated(); defeated != nil && why == "" {
		why = narrate.WithDisplayNamesIn(w, defeated.changed.write.Why)
	}

	if r := p.findSilentLoss(); r != nil && !strings.Contains(why, r.changed.write.Why) {
		why = recap.JoinSentences(why, narrate.WithDisplayNamesIn(w, r.changed.write.Why))
	}

	switch {
	case p.caused != nil && p.caused[0].Kind() == recap.Blocked:
		report := outlook.Of(w)
		cure := outlook.AddCure(w, report).Without(report.Capacity)
		return recap.JoinSentences(why, outlook.Relabel(w, cure).String())
	case why == "" && !p.hasOtherChoice() && (p.caused == nil || p.caused[0].Kind() >= recap.FewCopies):
		return recap.DescribeCapacity(w)
	}
	return why
}

// findCited returns the request that a statement names, or nil.
func (p *runPair) findCited(st recap.Statement) *requestResults {
	return p.firstRequest(func(r requestResults) bool { return r.isAmong(listCitedAttempts(st)) })
}

// listCitedAttempts returns the attempts that a statement is about. Each has a row of its own if the user has typed it. A wrong
// answer is that of the last, and a failure that of the last or of one that got no result.
func listCitedAttempts(st recap.Statement) recap.Request {
	attempts := st.Findings[0].Request
	switch {
	case st.Kind() <= recap.StaleRead && attempts != nil:
		return attempts[len(attempts)-1:]
	case st.Kind() == recap.Failed:
		return slices.DeleteFunc(slices.Clone(attempts), func(op *engine.Op) bool { return op != attempts.Last() && op.Outcome != engine.Unknown })
	}
	return attempts
}

// findDefeated returns the proposal whose value is chosen only in the baseline, or nil.
func (p *runPair) findDefeated() *requestResults {
	return p.firstRequest(func(r requestResults) bool {
		value := r.baseline.write.Value
		return slices.Contains(p.without.Chosen, value) && !slices.Contains(p.with.Chosen, value)
	})
}

// findSilentLoss returns a client's write that has failed in both runs, and whose value only one of them keeps, or nil. No finding
// tells the runs apart there.
func (p *runPair) findSilentLoss() *requestResults {
	return p.firstRequest(func(r requestResults) bool {
		fates := []progress.WriteStatus{r.baseline.write.Status, r.changed.write.Status}
		isLostOnce := slices.Contains(fates, progress.Lost) && slices.Contains(fates, progress.Kept)
		return isLostOnce && r.baseline.op.Outcome != engine.OK && r.isFinished() && !r.endsDifferently() && !p.hasOtherChoice()
	})
}

// chooseWording returns the words with which a verdict refers to the faults. There must be at least one.
func (x *experiment) chooseWording() wording {
	cause := "your " + cmp.Or(Noun(x.faults[0].Choice), delayNoun) // the choice of a delay is a delivery, which has no noun
	if isWipe(x.faults[0].Choice) {
		cause = "your disk wipe"
	}

	words := wording{cause: cause, baselineHeading: "without " + cause, changedHeading: "with it"}
	if len(x.faults) > 1 {
		words = wording{
			cause:            fmt.Sprintf("your %d faults", len(x.faults)),
			baselineHeading:  "without your faults",
			changedHeading:   "with them",
			sufficientFaults: x.describeSufficientFaults(),
		}
	}

	words.subject = narrate.Capitalize(words.cause)
	return words
}

// wordingForSettings returns the words with which a verdict refers to a change of settings, such as "r=2".
func wordingForSettings(change string) wording {
	return wording{cause: change, subject: change, baselineHeading: "in this run", changedHeading: "with " + change}
}
