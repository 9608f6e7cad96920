package runscreen

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/screen/intervene"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/overlay"
	"synod/ui/pane"
)

// basicActions is the first section of the menu.
var basicActions = []string{"play", "forward", "back", "crash/restart", "drop", "delay", "client", "take back", "try", "change", "record", "help", "leave"}

// MenuState returns what the menu shows besides the key table. Its first section begins with the
// actions of the current mode.
func (s *Screen) MenuState() overlay.MenuState {
	if s.plan.layers.readOnly {
		return overlay.MenuState{Basics: append(s.editor.editBindings().Actions(), basicActions...)}
	}
	var first []string
	if s.run.Exercising() || s.plan.layers.challenge {
		first = append(first, "hint")
	}
	if s.run.CanGoHome() {
		first = append(first, "script")
	}
	if s.plan.layers.clicker {
		first = append(first, "on", "reveal", "layout")
	}
	if mode, ok := s.mode.(runview.KeyedMode); ok {
		own, _ := mode.Keys()
		first = append(first, own.Actions()...)
	} else if s.local || s.isOutsideViews() {
		first = append(first, "close")
	}
	return overlay.MenuState{Basics: slices.Concat(first, basicActions), Values: s.settingValues(), Unavailable: s.unavailableActions()}
}

func (s *Screen) settingValues() map[string]string {
	r, values := s.run, switchValues(s.run)
	return map[string]string{
		"slower": "speed " + values["speed"], "faster": "speed " + values["speed"],
		"latency": values["latency"], "loss": values["loss"],
		"clients": values["clients"], "holds": onOff[!s.config.NoHold], "fog": onOff[s.plan.inFog],
		"cover": onOff[s.presenter.covering], "predict": onOff[s.presenter.predicting],
		"causes": onOff[r.View.Space.Causes], "clocks": onOff[r.View.Space.Clocks],
	}
}

// unavailableActions maps each action that is not possible now to the reason, which the menu shows. If several
// reasons apply to an action, the last one wins.
func (s *Screen) unavailableActions() map[string]string {
	r, reasons := s.run, map[string]string{}
	add := func(applies bool, reason string, actions ...string) {
		for _, action := range actions {
			if applies {
				reasons[action] = reason
			}
		}
	}

	// Steps and faults.
	add(r.View.Point.Step == 0, "this is the start", "back", "start", "moment before", "node before")
	add(len(r.View.World.Flight()) == 0, "nothing is in flight", "drop", "delay", "dup")
	add(len(r.View.World.Cuts()) == 0, "no link is cut", "heal")
	add(r.LastIntervention().Noun == "", "nothing to undo", "take back")
	add(s.run.HasFIFOLinks(), "the links are reliable", "loss")
	add(r.RestrictsFaults() && !r.OffersCrash(), "not allowed here", "crash/restart")
	add(r.RestrictsFaults() && !r.OffersDrop(), "not allowed here", "drop")
	add(r.RestrictsFaults() && !r.OffersCut(), "not allowed here", "cut/heal", "isolate")
	add(r.RestrictsFaults(), "not allowed here", "delay")
	_, lacksDisks := s.interventionSituation().LoseDisk().(intervene.Refusal)
	add(lacksDisks, "not in this protocol", "lose disk")
	add(s.plan.inFog, "not in the local view", "drop", "delay", "dup", "cut/heal", "take")

	// Branches, questions and searches.
	add(len(pane.Tree(r.Time)) < 2, "there is one branch", "branch before", "branch after", "prune")
	add(r.Script.Choices() == 0 && !r.CanGoHome(), "there is no script", "script", "sandbox")
	add(!r.Asks(), "no question is open", "answer")
	add(!r.IsCovered(), "nothing is hidden", "show")
	add(r.Found == "", "no search is open", "match before")

	// Lessons, lectures and real systems.
	add(r.Script.Head.Lesson.Aim == "" && r.Script.Head.Lesson.Goal == "", "this is not a lesson", "lesson")
	add(r.Script.Head.Lesson.Goal == "" && r.Challenge().Challenge == nil, "no exercise is open", "hint")
	add(len(s.playlist.Scenes) == 0, "no lecture is open", "previous", "next")
	add(!s.IsPresenting(), "only when presenting", "caption")
	add(s.config.Lecture == nil, "needs --live", "live")
	add(len(s.setup.labelSet().Differs) == 0, "not a real system", "differs")
	return reasons
}

// Explain replaces the overlay with an explanation of the focused pane.
func (s *Screen) Explain() tea.Cmd { return s.openHelp(s.newExplainer().explainFocus()) }

// newExplainer closes the overlay, so that the marks below it can be read from the canvas.
func (s *Screen) newExplainer() explainer {
	s.host.CloseOverlay()
	s.host.Redraw()
	return explainer{s.plan, s.run, s.host.Canvas(), s.config.ASCII}
}

func (s *Screen) openHelp(topic string, text []string) tea.Cmd {
	return s.openPage("help: "+cmp.Or(topicTitles[topic], topic)+" · any key closes", text, nil)
}
