package follower

import (
	"cmp"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen/part/runview"
)

// mirrorComparison shows the presenter's comparison, with the question of its second run, or closes it.
func (f *Follower) mirrorComparison() error {
	r, b := f.mirror, f.lecture.Beside
	r.Lesson.AskGuestQuestion(nil)
	if b == nil {
		f.host.ShowPairing(nil)
		return nil
	}
	steps, err := script.Parse("beside", []byte(b.Text))
	if err != nil {
		return err
	}
	second, err := r.Inquiry.OpenScript(steps, "", presets.Protocols())
	if err != nil {
		return err
	}
	p := &runview.Pairing{
		Second:   second,
		Right:    second.Points[len(second.Points)-1],
		Moment:   b.Moment,
		Moments:  b.Moments,
		Contrast: narrate.AnswerPair{Question: narrate.Clean(b.Contrast)},
	}
	for i := range p.Contrast.Answers {
		p.Contrast.Answers[i].Word, p.Contrast.Answers[i].Why = narrate.Clean(b.Words[i]), narrate.Clean(b.Reasons[i])
	}
	if q, err := script.ParseEntry(b.Question); err == nil && q.Kind == script.Ask {
		r.Lesson.AskGuestQuestion(&q)
		r.View.Votes[&q] = b.Result.Counts
		if b.Result.Answer > 0 {
			r.Lesson.SettleQuestion(&q, cmp.Or(f.votes[b.Result.Poll].answer, b.Result.Answer))
		}
	}
	for _, e := range r.Lesson.VisibleEntries() {
		if e.Kind == script.Ask && b.Asks {
			p.Question = e
		}
	}
	f.host.ShowPairing(p)
	return nil
}
