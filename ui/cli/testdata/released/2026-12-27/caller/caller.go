// Package caller uses each exported declaration that mentions a type under ui/internal, as far as
// another module can: without naming the type. CI compiles it against release f43080c2 and against
// the present source, in which those types have moved.
package caller

import (
	"synod/engine"
	"synod/ui/cards"
	"synod/ui/pane"
	"synod/ui/run"
	"synod/ui/scene"
	"synod/ui/talk"
)

// Use only has to compile.
func Use(s *run.Session, v *pane.View, o *talk.Options) []any {
	played, _ := s.Autoplay()
	elapsed, _ := s.Elapse(1)
	stopped, _ := s.ElapseUntil(1, func() bool { return true })
	status := s.Challenge()
	task, _ := s.Offer(status.Challenge)
	v.Moment = s.Moments.At(s.Time.Cursor())
	o.Play = &s.Sim.Settings
	return []any{
		played.Text, elapsed.IsEnd(), stopped.Kind, s.Step().Text, s.Take(engine.Choice{}).Text,
		status.Text, task, s.SetChallenge(status.Challenge), v.Moment.Step, v.Outline().End, o.Play.Seed,
		cards.NetworkView(run.Card{}, &scene.View{}).At,
	}
}
