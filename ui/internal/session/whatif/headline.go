package whatif

import (
	"slices"
	"strings"

	"synod/engine/declare/progress"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/recap"
)

// This file words the headline of a comparison. A result leads. Without one, the success leads, and the circumstances follow:
//
//	With your partition, fig is chosen instead of pear.
//	Your 2 faults changed no answer, but S2 took over. Fault 2 is enough for a takeover.

// headline is the headline of a comparison under construction.
type headline struct {
	sentences []string
	lead      recap.Statement
	omitted   string // the fate of a value that it leaves to the reason; may be empty
}

// add appends a sentence that consists of some parts, and states st. The first statement is the lead.
func (h *headline) add(st recap.Statement, parts ...string) {
	if h.sentences == nil {
		h.lead = st
	}
	h.remark(parts...)
}

// remark appends a sentence that never leads. It may be empty.
func (h *headline) remark(parts ...string) {
	h.sentences = append(h.sentences, strings.Join(parts, ""))
}

// listWorded returns the statements of the headline: the first, and the next unless that merely follows from it, or the
// reason or the ledger tells it.
func (p *runPair) listWorded() []recap.Statement {
	if len(p.caused) < 2 {
		return p.caused
	}

	first, second := p.caused[0].Findings[0], p.caused[1].Findings[0]
	isAboutValue := first.Kind == recap.OtherChoice || first.Kind == recap.OtherEnd
	var isWorded bool
	switch {
	case first.Kind == recap.Handover && second.IsInterrupted: // the ledger has what the holder was doing
	case first.Kind == recap.Blocked: // a write that has taken effect all the same is a surprise of its own
		isWorded = second.Kind == recap.Failed && second.Write.Status == progress.Kept && len(p.caused[1].Findings) == 1
	case first.Kind <= recap.StaleRead, slices.Contains([]recap.Kind{recap.Split, recap.Stalled, recap.Deposed, recap.Outage}, first.Kind):
	case isAboutValue:
		isWorded = second.Kind.IsResult() && second.Kind != recap.Failed
	case first.Kind == recap.Retried && second.Kind == recap.Takeover && p.hasCaused(recap.FewCopies):
		return p.caused[:3]
	case first.Kind.IsResult() && slices.Contains([]recap.Kind{recap.Retried, recap.Outage, recap.Held, recap.FewCopies}, second.Kind):
	default:
		isWorded = second.Kind != recap.Takeover || first.Write.Why == "" // that reason names the new leader
	}

	if isWorded {
		return p.caused[:2]
	}
	return p.caused[:1]
}

// wordHeadline returns the sentences that compare the outcomes.
func (p *runPair) wordHeadline(words wording) *headline {
	h, worded := &headline{}, p.listWorded()
	avoided := p.without.DescribeFindings(recap.SubtractFindings(p.without.Findings, p.with.Findings))
	hasAvoidedWorse := avoided != nil && avoided[0].Kind() <= recap.Duplicate && (p.caused == nil || avoided[0].Kind() < p.caused[0].Kind())
	if hasAvoidedWorse {
		h.add(avoided[0], "Only ", words.baselineHeading, ", ", avoided[0].Clause)
		worded = worded[:min(1, len(worded))]
	}

	if worded != nil {
		brief, fate := p.with.Shorten(worded[0])
		worded, h.omitted = append([]recap.Statement{brief}, worded[1:]...), fate
	}

	if worded != nil && worded[0].Kind() == recap.PastViolation && !hasAvoidedWorse {
		if common := p.findCommonResult(); common != nil { // the overwritten value needs no fault, but is still the point
			h.add(*common, "Either way, ", common.Clause)
		}
	}

	choice := recap.DescribeChosen(p.with.Chosen)
	isSameChoice := p.with.Chosen != nil && !p.hasOtherChoice()
	switch {
	case !p.hasResult() && !hasAvoidedWorse && !p.hasOtherChoice():
		p.addSuccess(h, words)
	case worded == nil && p.hasOtherChoice():
		h.add(recap.NewStatement(recap.OtherChoice, choice), "With ", words.cause, ", ", choice)
	case worded == nil:
	case isSameChoice && worded[0].Kind() > recap.OtherChoice: // for consensus, the choice is what the run was for
		h.add(worded[0], "Either way, ", choice, "; with ", words.cause, ", ", worded[0].Clause)
	default:
		h.add(worded[0], "With ", words.cause, ", ", worded[0].Clause)
	}

	if p.attributed == 0 {
		h.remark(words.sufficientFaults)
	}
	if len(worded) > 1 {
		h.remark("Also, ", joinClauses(worded[1:]))
	}
	if p.attributed > 0 && p.attributed < len(worded) {
		h.remark(words.sufficientFaults)
	}

	p.addUnwordedDifferences(h, worded, words)
	return h
}

func joinClauses(statements []recap.Statement) string {
	var clauses []string
	for _, st := range statements {
		clauses = append(clauses, st.Clause)
	}
	return strings.Join(clauses, ", and ")
}

// addUnwordedDifferences adds what has become of a value, if the worded statements do not say so.
func (p *runPair) addUnwordedDifferences(h *headline, worded []recap.Statement, words wording) {
	if r := p.findSilentLoss(); r != nil {
		without, with := r.baseline.write, r.changed.write
		h.remark(narrate.Capitalize(words.baselineHeading), ", ", without.Value, " ", without.Predicate, "; ",
			words.changedHeading, ", ", with.Value, " ", with.Predicate)
	}

	isChoice := func(st recap.Statement) bool { return st.Kind() == recap.OtherChoice }
	switch choice := slices.IndexFunc(p.caused, isChoice); {
	case worded == nil, p.with.Chosen == nil && !p.hasOtherChoice():
	case choice >= len(worded):
		h.remark(p.caused[choice].Clause)
	case p.with.Chosen == nil:
		h.remark("Nothing is chosen")
	case !p.hasOtherChoice() && worded[0].Kind() < recap.OtherChoice:
		h.remark("Either way, ", recap.DescribeChosen(p.with.Chosen))
	}
}

// addSuccess begins the headline of a comparison whose faults have caused no result. It ends with the first circumstance.
func (p *runPair) addSuccess(h *headline, words wording) {
	choice := recap.DescribeChosen(p.with.Chosen)
	switch common, delivery := p.findCommonResult(), p.describeCommonDelivery(); {
	case common != nil:
		h.add(*common, "Either way, ", common.Clause)
	case delivery != "" && p.findUndecided() == nil:
		h.add(recap.NewStatement(recap.Success, delivery), "Either way, ", delivery)
	case p.with.Chosen != nil && p.caused != nil:
		h.add(recap.NewStatement(recap.Success, choice), "Either way, ", choice, "; with ", words.cause, ", ", p.caused[0].Clause)
		return
	case p.with.Chosen != nil:
		h.add(recap.NewStatement(recap.Success, choice), "Either way, ", choice)
	}

	verdict, conjunction := p.judgeAnswers(words), ", but "
	if verdict.Kind() == recap.Undecided && p.findUndecided() != nil {
		conjunction = ", and "
	}
	isInLedger := h.sentences != nil && p.with.Chosen == nil && verdict.Clause == words.subject+recap.DescribeNoChange(nil)
	switch {
	case p.caused != nil:
		h.add(verdict, verdict.Clause, conjunction, p.caused[0].Clause)
	case !isInLedger:
		h.add(verdict, verdict.Clause)
	}
}

// findCommonResult returns what the user's own requests have done to the data in both runs, or nil. It is the point of the
// experiment, although no fault was needed for it.
func (p *runPair) findCommonResult() *recap.Statement {
	isCommon := func(st recap.Statement) bool {
		f := st.Findings[0]
		isAboutData := f.Kind <= recap.Duplicate || f.Kind == recap.Overwritten || f.Kind == recap.Siblings
		isSame := func(other recap.Statement) bool { return other.Clause == st.Clause }
		return isAboutData && f.Request != nil && p.isTyped(f.Request) && p.findCited(st) != nil &&
			slices.ContainsFunc(p.without.DescribeFindings(p.without.Findings), isSame)
	}

	statements := p.with.DescribeFindings(p.with.Findings)
	if i := slices.IndexFunc(statements, isCommon); i >= 0 {
		return &statements[i]
	}
	return nil
}

// describeCommonDelivery returns a clause if a queue has delivered the user's message to the same client in both runs, or "".
func (p *runPair) describeCommonDelivery() string {
	delivery := p.with.DescribeDelivery(p.changed.start().State(), p.isTyped)
	if delivery != p.without.DescribeDelivery(p.baseline.start().State(), p.isTyped) {
		return ""
	}
	return delivery
}

// findUndecided returns a request that has ended in the baseline, and is still in progress in the changed run, or nil.
func (p *runPair) findUndecided() *requestResults {
	return p.firstRequest(func(r requestResults) bool { return r.changed.state == inProgress && r.baseline.state == succeeded })
}

// judgeAnswers returns what faults that have caused no result have done to the answers. Another answer of a read stays out
// of it: that is as correct as the first, or there would be a result.
func (p *runPair) judgeAnswers(words wording) recap.Statement {
	isOpen := func(r requestResults) bool { return !r.isFinished() }
	isOtherAnswer := func(r requestResults) bool {
		states := []resultState{r.baseline.state, r.changed.state}
		return r.endsDifferently() && slices.Contains(states, succeeded) && !slices.Contains(states, neverSent) && !p.returnsData(r)
	}
	unsent := p.firstRequest(func(r requestResults) bool { return r.changed.state == neverSent && r.baseline.state != neverSent })

	switch open := p.findUndecided(); {
	case len(p.changed.requests) == 0 && p.with.Chosen == nil:
		return recap.NewStatement(recap.Undecided, words.subject+" affected no request yet")
	case open != nil:
		st := recap.NewStatement(recap.Undecided, "No verdict yet: "+recap.NameRequest(p.changed.World(), open.call)+" is not finished")
		st.Findings[0].Request = recap.Request{open.changed.op}
		return st
	case p.firstRequest(isOtherAnswer) != nil:
		return recap.NewStatement(recap.Success, words.subject+" changed some answers without a failure")
	case unsent != nil:
		return recap.NewStatement(recap.Success, words.subject+" kept "+recap.NameRequest(p.changed.World(), unsent.call)+" from being sent")
	case p.hasOtherAnswer():
		return recap.NewStatement(recap.Success, words.subject+" made no request fail")
	case p.firstRequest(isOpen) != nil:
		return recap.NewStatement(recap.Success, words.subject+" changed no answer so far")
	}
	return recap.NewStatement(recap.Success, words.subject+recap.DescribeNoChange(p.with.Chosen))
}
