package broadcast

import (
	"synod/engine/script"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/storage/recfile"
)

// describePairing returns what followers need to reproduce a comparison, or nil if p is nil. Later
// steps of the second run and the answer to an open question stay secret.
func (l *Lecture) describePairing(r *runview.Run, p *runview.Pairing) *live.Beside {
	if p == nil {
		return nil
	}
	seen := p.Second.ScriptTo(p.Right)
	seen.Entries = recfile.WithoutKind(seen.Entries, script.WhatIf)
	for _, e := range p.Second.Narration(p.Right, r.Lesson.Answers) {
		seen.Entries = append(seen.Entries, script.Entry{Kind: e.Kind, Text: e.Text})
	}
	b := &live.Beside{
		Text:     seen.HandedOut().Print(),
		Moment:   p.Moment,
		Moments:  p.Moments,
		Asks:     p.Question != nil,
		Contrast: p.Contrast.Question,
	}
	for i, a := range p.Contrast.Answers {
		b.Words[i], b.Reasons[i] = a.Word, a.Why
	}
	if q := r.Lesson.GuestQuestion(); q != nil {
		b.Question = cards.Masked(q).String()
		if r.Lesson.Answers[q] > 0 {
			l.ShowVotes(q)
			b.Question = q.String()
		}
		b.Result = l.describeResult(r, q)
	}
	return b
}
