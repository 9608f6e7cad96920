package recap

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
)

// This file decides which of the findings about one accident tells it. That is the one about the data: a value that is lost,
// overwritten or applied twice precedes the wrong answers and the broken invariants that come with it.

// isLoss reports whether a finding is the violation of a property that protects acknowledged writes.
func (s Summary) isLoss(f Finding) bool {
	return f.IsViolation() && (f.Subject == "ACK-DURABLE" || s.findProperty(f).Breach == "a lost write")
}

// findEvidence returns the [engine.Verdict.Evidence] of a finding that is a violation, and otherwise nil.
func (s Summary) findEvidence(f Finding) any {
	if !f.IsViolation() {
		return nil
	}
	return s.End.Score[s.indexProperty(f)].Evidence
}

// rankViolations lets the damage to data precede the violations that only accompany it.
func (s *summarizer) rankViolations() {
	s.advanceLoss()

	for i, f := range s.Findings {
		switch {
		case f.Kind == LesserViolation && s.Has(Overwritten) && s.isOver(f):
			s.Findings[i].Kind = PastViolation
		case f.Kind == Violation && f.Request != nil:
			s.demoteAnswer(&s.Findings[i])
		}
	}
}

// isOver reports whether the last state no longer has a violation that an earlier state had.
func (s Summary) isOver(f Finding) bool {
	holds := s.findProperty(f).OnWorld
	return holds != nil && holds(s.End.State()).State != engine.Broken
}

// advanceLoss puts a lost write before the violations among the servers that have followed it.
func (s *summarizer) advanceLoss() {
	i := slices.IndexFunc(s.Findings, func(f Finding) bool { return f.Kind == Violation && s.isLoss(f) })
	if i <= 0 {
		return
	}

	first, loss := s.Findings[0], s.Findings[i]
	if first.Request == nil && first.At.Step > loss.At.Step {
		s.Findings = slices.Insert(slices.Delete(s.Findings, i, i+1), 0, loss)
	}
}

// demoteAnswer lets a lost write or a duplicate precede a wrong answer that follows from it.
func (s *summarizer) demoteAnswer(answer *Finding) {
	isMissed := func(f Finding) bool {
		return f.Kind == LostWrite && f.Request != nil && f.Request[0].Args[0] == cmp.Or(answer.Request[0].Args...) &&
			f.Request.Last().HappensBefore(answer.Request.Last())
	}
	isEarlierDuplicate := func(f Finding) bool {
		entries, _ := s.findEvidence(f).(subject.WrongEntries)
		return entries.Fault == "a duplicate" && f.At.Step <= answer.At.Step
	}

	if i := slices.IndexFunc(s.Findings, isEarlierDuplicate); i >= 0 {
		s.Findings[i].Kind, answer.Kind = Violation, LesserViolation
	} else if slices.ContainsFunc(s.Findings, isMissed) {
		answer.Kind = LesserViolation
	}
}

// OmitRestated returns some findings of the summary without those that only repeat the first, if that is a lost write.
func (s Summary) OmitRestated(findings []Finding) []Finding {
	if len(findings) == 0 || !s.isLoss(findings[0]) {
		return findings
	}

	loss := findings[0]
	words := strings.FieldsFunc(s.wordViolation(loss), func(c rune) bool { return strings.ContainsRune(" ,:()", c) })
	isFurtherLoss := func(f Finding) bool { return f.Kind == LostWrite && !slices.Contains(words, f.Subject) }
	hasFurtherLoss := slices.ContainsFunc(findings, isFurtherLoss)
	fact, isOfFact := s.findEvidence(loss).(engine.Fact)

	return slices.DeleteFunc(slices.Clone(findings), func(f Finding) bool {
		other, _ := s.findEvidence(f).(engine.Fact)
		isSameEvent := isOfFact && other == fact && !f.Is(loss)
		return isSameEvent || (f.Kind == LostWrite && !hasFurtherLoss)
	})
}
