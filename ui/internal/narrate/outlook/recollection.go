package outlook

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/chart"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
)

// This file asks a protocol's observer, which follows the steps of a run, for what no single state shows.

var observers = &timeline.Fold[chart.Observer]{
	Start: func(w *engine.World) chart.Observer { return declare.Of(w.System()).History.Observe(w) },
	Add:   chart.Observer.After,
}

// ObserverAt returns the observer of the run up to p, whose system must declare a history.
func ObserverAt(p *timeline.Point) chart.Observer { return observers.At(p) }

// recollectionAt returns what the observer of the run up to p remembers, or nil if the protocol declares no recollection.
func recollectionAt(p *timeline.Point) progress.Recollection {
	if history := declare.Of(p.State().System()).History; history != nil && history.Recollect != nil {
		return history.Recollect(ObserverAt(p))
	}
	return nil
}

// FindSurpriseAt is FindSurprise for the step to p. It also returns the reason, with any cause that only the earlier
// steps show.
func FindSurpriseAt(p *timeline.Point) (surprise progress.Surprise, reason ranked.Text) {
	surprise = FindSurprise(p.Parent.State(), p.State())
	if surprise.Headline != "" && surprise.Reason == "" {
		return surprise, ExplainAt(p, surprise.Property)
	}
	return surprise, ranked.New(ranked.Reason, surprise.Reason)
}

// ExplainAt returns the cause for which the step to p has violated a property that does not know its cause. It
// returns nil if the protocol knows none.
func ExplainAt(p *timeline.Point, property string) ranked.Text {
	recollection, w := recollectionAt(p), p.State()
	if recollection == nil {
		return nil
	}
	return Relabel(w, recollection.ExplainSurprise(w, property))
}

// Relabel returns a protocol's sentences about w in the terms of the label set in use.
func Relabel(w *engine.World, text ranked.Text) ranked.Text {
	return text.Map(func(sentence string) string { return relabel(w, sentence) })
}

// RemarkAt returns what the protocol adds to the caption of the step s, which led to p; see [declare.Display.RemarkOn].
// The end of a lag comes first.
func RemarkAt(p *timeline.Point, s *engine.Step, rule string) ranked.Text {
	sentence, _ := DescribeCatchUp(p)
	catchUp := ranked.New(ranked.Risk, sentence)

	display := declare.Of(s.From.System())
	if display.RemarkOn == nil {
		return catchUp
	}
	remark := display.RemarkOn(s, rule, func() progress.Recollection { return recollectionAt(p) })
	return ranked.Join(catchUp, Relabel(p.State(), remark))
}

// isReportedAsViolation reports whether the step to p is the first to violate the property of a surprise.
func isReportedAsViolation(p *timeline.Point, surprise progress.Surprise) bool {
	i := slices.IndexFunc(p.State().System().Properties(), func(property engine.Property) bool { return property.ID == surprise.Property })
	return i >= 0 && p.Score[i].Broken != "" && p.Score[i].At == p.Step
}

// FindRecovery returns how the run up to p has got over the violation of the property with an index. It is zero if the
// harm remains, as it nearly always does.
func FindRecovery(p *timeline.Point, property int) progress.Recovery {
	evidence, w := p.Score[property].Evidence, p.State()
	holdsNow := w.System().Properties()[property].OnWorld
	if evidence == nil || holdsNow == nil {
		return progress.Recovery{}
	}
	recollection := recollectionAt(p)
	if recollection == nil || holdsNow(w).State == engine.Broken {
		return progress.Recovery{}
	}
	return recollection.DescribeRecovery(evidence)
}
