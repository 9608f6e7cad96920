package intervene

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// A lesson or an exercise allows only the faults of its fault model. Every picker, menu and key asks this file before
// it offers one, so that nothing is offered and then refused.

// findRefusal returns why a lesson or an exercise would refuse an action, or "". In any other run it returns "".
func (s Situation) findRefusal(action Action) Refusal {
	if !s.Run.RestrictsFaults() {
		return ""
	}

	reason := ""
	switch a := action.(type) {
	case Refusal:
		return a
	case Delay:
		if err := s.Run.CheckDelay(engine.Choice(a)); err != nil {
			reason = err.Error()
		}
	case Step:
		if a.Verb != engine.DeliverMsg && a.Verb != engine.HealLink {
			reason = s.Run.ExplainRefusal(engine.Choice(a))
		}
	}
	if reason == "" {
		return ""
	}
	return Refusal(narrate.Capitalize(narrate.Clean(reason)) + ".")
}

// Restrict returns an action, or its refusal if a lesson or an exercise does not allow it.
func (s Situation) Restrict(action Action) Action {
	if refusal := s.findRefusal(action); refusal != "" {
		return refusal
	}
	return action
}

// Forbids reports whether a lesson or an exercise leaves nothing to do for a key, such as Situation.Drop.
func (s Situation) Forbids(key func(Situation) Action) bool {
	return s.Run.RestrictsFaults() && s.findRefusal(key(s)) != ""
}

// ForbidsCrashes reports whether a lesson or an exercise allows no crash now. It may still allow a restart.
func (s Situation) ForbidsCrashes() bool {
	w := s.Run.View.World
	mayCrash := func(h engine.HostID) bool { return w.HostUp(h) && s.findRefusal(s.offerToggle(w, h).Action) == "" }
	return s.Run.RestrictsFaults() && !slices.ContainsFunc(w.System().Hosts(), mayCrash)
}

// keepAllowed returns the candidates whose offers are allowed, and the refusal of the first that is not.
func keepAllowed[T any](s Situation, candidates []T, offerFor func(T) Offer) (allowed []T, first Refusal) {
	if !s.Run.RestrictsFaults() {
		return candidates, ""
	}
	for _, c := range candidates {
		refusal := s.findRefusal(offerFor(c).Action)
		if refusal == "" {
			allowed = append(allowed, c)
		}
		first = cmp.Or(first, refusal)
	}
	return allowed, first
}

// keepAllowedOffers is keepAllowed for the items of a menu.
func (s Situation) keepAllowedOffers(offers []Offer) []Offer {
	allowed, _ := keepAllowed(s, offers, func(o Offer) Offer { return o })
	return allowed
}
