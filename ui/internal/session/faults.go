package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	faultkind "synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
)

const msgOpensSandbox = "The scenario does not include this fault, so this is free play now. {script} returns to the script."

// Inject takes the fault c for the user, and returns a message. If the scenario's fault model does not allow c, a
// lesson or an exercise refuses it. Any other run takes it anyway, and switches to the sandbox if necessary.
func (s *Session) Inject(c engine.Choice) string {
	if refusal := s.ExplainRefusal(c); refusal != "" {
		return refusal
	}

	fault, _ := s.Timeline.Cursor().World.Resolve(c) // fills in omitted details, which cannot fail for a legal choice
	if faultModel := s.FaultModel(); s.isAllowedByModel(&faultModel, fault) {
		return s.Take(fault).Text
	}
	return s.takeFaultOutsideModel(fault)
}

// ExplainRefusal returns why Inject would refuse c, or "" if it would take it.
func (s *Session) ExplainRefusal(c engine.Choice) string {
	w := s.Timeline.Cursor().World
	if err := w.Legal(c); err != nil {
		return err.Error()
	}
	fault, _ := w.Resolve(c)

	mayCrashClients := s.IsTimed() && outlook.FindStakes(w) != nil // otherwise they are outside the system, even in the sandbox
	needsModel := s.RestrictsFaults() || (crashesClient(w.System(), fault) && !mayCrashClients)
	if faultModel := s.FaultModel(); needsModel && !s.isAllowedByModel(&faultModel, fault) {
		return s.explainDenial(fault, &faultModel)
	}
	return ""
}

// crashesClient reports whether c is the crash of a host that runs only clients. c must name the host by its ID.
func crashesClient(sys *engine.System, c engine.Choice) bool {
	return c.Verb == engine.CrashHost && !runsServer(sys, engine.HostID(c.From))
}

// takeFaultOutsideModel takes a fault that the scenario's fault model does not allow, and returns a message. If
// necessary it turns on the sandbox (s.InSandbox), and says so unless the step has a message of its own.
func (s *Session) takeFaultOutsideModel(fault engine.Choice) string {
	notice := ""
	if s.needsSandboxForFault() {
		s.InSandbox = true
		notice = msgOpensSandbox
	}
	return cmp.Or(s.Take(fault).Text, notice)
}

// isAllowedByModel reports whether a fault model allows a fault at the cursor.
func (s *Session) isAllowedByModel(model *engine.Menu, fault engine.Choice) bool {
	// A partition is a set of cuts, so a fault model with unlimited cuts allows every one.
	isAllowedPartition := fault.Verb == engine.PartitionHosts && model.Cuts == engine.Any
	return s.isOffered(model, fault) || isAllowedPartition
}

// needsSandboxForFault reports whether the sandbox (s.InSandbox) must be turned on for a fault that the scenario does not
// allow. Simulated time and what-ifs are the user's own experiments, so they lift the scenario's limits too.
func (s *Session) needsSandboxForFault() bool {
	if s.InSandbox || s.IsTimed() || s.isWhatIf() {
		return false
	}

	_, faultWouldStartWhatIf := s.newWhatIf()
	return !faultWouldStartWhatIf
}

// RestrictsFaults reports whether only the faults of the script's fault model can be injected, as in
// a lesson or an exercise.
func (s *Session) RestrictsFaults() bool {
	l := &s.Script.Head.Lesson
	return (l.ID != "" || l.Goal != "") && !s.InSandbox && !s.IsTimed()
}

// CanCrash reports whether a host may be crashed in any run. One that runs only clients may not, as clients are
// outside the system, unless they can hold locks or messages.
func CanCrash(sys *engine.System, host engine.HostID) bool { return runsServer(sys, host) }

// runsServer reports whether a host has a node that is not a client.
func runsServer(sys *engine.System, host engine.HostID) bool {
	return slices.ContainsFunc(sys.NodesOn(host), func(n engine.NodeID) bool { return !sys.Role(n).Client })
}

// explainDenial explains why the fault model does not offer the legal fault c.
func (s *Session) explainDenial(c engine.Choice, menu *engine.Menu) string {
	sys := s.Timeline.Cursor().World.System()
	if c.Verb == engine.CrashHost && !CanCrash(sys, engine.HostID(c.From)) {
		return fmt.Sprintf(msgNoClientCrash, sys.Protocol().NodeName(c.From))
	}
	var spent []string
	for p := s.Timeline.Cursor(); p.Parent != nil; p = p.Parent {
		if p.Choice.Verb == c.Verb {
			spent = append([]string{fmt.Sprintf("%s in step %d", p.State().Protocol().Named(p.Choice.Line()), p.Step)}, spent...)
		}
	}
	budgets := map[engine.Verb]int{
		engine.CrashHost: menu.Crashes,
		engine.DropMsg:   menu.Drops,
		engine.DupMsg:    menu.Dups,
		engine.CutLink:   menu.Cuts,
	}
	noun := c.Verb.String()
	if kind := faultkind.Of(c.Verb); kind != nil {
		noun = kind.Noun
	}

	isSameKind := func(other engine.Choice) bool { return other.Verb == c.Verb }
	switch budget := budgets[c.Verb]; {
	case budget > 0 && len(spent) >= budget:
		return fmt.Sprintf(msgSpent, noun, strings.Join(spent, ", "))
	case slices.ContainsFunc(s.Timeline.Cursor().World.Enabled(menu, nil), isSameKind):
		return fmt.Sprintf(msgOnlyOthers, noun)
	case s.Lesson.IsInExercise():
		return fmt.Sprintf(msgNotInExercise, noun)
	}
	return "no " + noun + " is offered here; " + msgOpenSandbox
}

// isOffered reports whether menu enables c at the cursor, or the script takes c next. A cut may
// name its ends in either order.
func (s *Session) isOffered(menu *engine.Menu, c engine.Choice) bool {
	if next, ok := s.scriptedChoice(); ok && next == c {
		return true
	}
	choices := s.Timeline.Cursor().World.Enabled(menu, nil)
	if c.Verb == engine.CutLink {
		swapped := c
		swapped.From, swapped.To = c.To, c.From
		return slices.Contains(choices, c) || slices.Contains(choices, swapped)
	}
	return slices.Contains(choices, c)
}

// DropOrDuplicate drops or duplicates, depending on how, the message that c would deliver.
func (s *Session) DropOrDuplicate(c engine.Choice, how engine.Verb) string {
	if c.Verb != engine.DeliverMsg {
		return msgNoMessage
	}
	c.Verb = how
	return s.Inject(c)
}

// ToggleCrash takes the CrashOf the host of node, or restarts that host if it is down.
func (s *Session) ToggleCrash(node engine.NodeID) string {
	w := s.Timeline.Cursor().World
	host := w.System().HostOf(node)
	if !w.HostUp(host) {
		return s.Take(engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)}).Text
	}
	return s.Inject(s.CrashOf(host))
}

// CrashOf returns the plain crash of a host or, if the only crash offered also loses the disk, that one.
func (s *Session) CrashOf(host engine.HostID) engine.Choice {
	c, menu := engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(host)}, s.FaultModel()
	if s.isOffered(&menu, c) {
		return c
	}
	for _, offer := range s.Timeline.Cursor().World.Enabled(&menu, nil) {
		if offer.Verb == c.Verb && offer.From == c.From {
			return offer
		}
	}
	return c
}

// ToggleCut cuts the link of the message that m would deliver, or heals it if it is cut.
func (s *Session) ToggleCut(m engine.Choice) string {
	if m.Verb != engine.DeliverMsg {
		return msgNoLink
	}
	w := s.Timeline.Cursor().World
	from, to := w.System().HostOf(m.From), w.System().HostOf(m.To)
	c := engine.Choice{Verb: engine.CutLink, From: engine.NodeID(from), To: engine.NodeID(to)}
	if w.Cut(from, to) || w.Cut(to, from) {
		c.Verb = engine.HealLink
		if !w.Cut(from, to) {
			c.From, c.To, c.N = c.To, c.From, engine.OneWay
		} else if !w.Cut(to, from) {
			c.N = engine.OneWay
		}
		return s.Take(c).Text
	}
	return s.Inject(c)
}
