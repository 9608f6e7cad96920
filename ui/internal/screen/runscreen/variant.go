package runscreen

import (
	"cmp"
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/playbook"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/rulecard"
	"synod/ui/run"
	"synod/ui/show"
)

// showRuleCard opens a card that explains the protocol rule behind the step at the cursor. If the caption on the
// screen is about that step, the card repeats it.
func (s *setup) showRuleCard() tea.Cmd {
	s.Notify("")

	var shown explain.Moment
	if m := s.run.View.Moment; m != nil && m.Step == s.run.Time.Cursor().Step {
		shown = m.Moment
	}
	return s.host.OpenOverlay(rulecard.New(s, s.run.Session, shown))
}

// ToggleRule replays the run with a rule switched the other way.
func (s *setup) ToggleRule(id string) tea.Cmd {
	status, err := s.openVariant(script.Flipped(s.run.Time.Cursor().World.System().Config(), id))
	if err != nil {
		status = err.Error()
	}
	return s.keepPlaying(show.Clean(status))
}

// openVariant replaces the run with a variant: a new run that replays the same steps under another configuration,
// for example with a rule switched off. A free-running cluster repeats only its requests and faults.
func (s *setup) openVariant(config engine.Config) (status string, err error) {
	old := s.run
	if old.Unscripted {
		return s.repeatInputs(config)
	}

	variant, err := old.Under(config, s.config.Env.Protocols)
	if err != nil {
		return "", err
	}
	if variant.Change == "" {
		return msgNoChange, nil
	}

	original, err := s.editedOriginal()
	if err != nil {
		return "", err
	}
	r, err := s.screen.prepareRun(variant.Script, old.Name)
	if err != nil {
		return "", err
	}

	// Nothing can fail from here on, so the old run may end.
	s.switchToVariant(r, variant)

	// Remember the way back to the original script.
	r.Original = original
	r.Origin = findReturnPoint(old)
	return describeVariant(variant), nil
}

// findReturnPoint returns the ID of the point in r's original script to which the user can return after trying
// other settings. It returns "" if that script has no steps.
func findReturnPoint(r *runview.Run) string {
	if r.Origin != "" { // an earlier change of settings has already fixed the point
		return r.Origin
	}
	if stepCount := r.OriginalScript().Choices(); stepCount == 0 {
		return ""
	}
	return r.LastScriptedUpToCursor().ID()
}

// switchToVariant ends the current run and puts r on the screen, paused at the same step. r is a newly opened run
// of the variant, which replays the current run under other settings.
func (s *setup) switchToVariant(r *runview.Run, variant *run.Variant) {
	old := s.run
	old.Forget() // cancels the model checker
	s.host.FinishRun(old)

	r.SetCover(old.Cover()) // the presenter keeps hiding the same parts of each step
	r.Record.Start(variant.Script.Head, r.Player.At(), s.config.Env.Recorder(old.Name))
	s.run = r
	s.playing = false
	if s.screen.mainView == panelView || s.screen.mainView == treeView {
		s.screen.mainView = pictureView // a panel or a branch may not exist in the variant
	}

	r.Resume(variant, old.Session) // replays the steps
}

func describeVariant(v *run.Variant) string {
	text := "Changed: " + v.Change + ". This is a new run of the same steps"
	if v.Lost > 0 {
		text += fmt.Sprintf("; steps left out as impossible: %d", v.Lost)
	}
	return text + "."
}

// cycleLabels switches to the protocol's next label set: the names of another paper or system.
func (s *setup) cycleLabels() tea.Cmd {
	sys := s.run.View.World.System()
	sets := sys.Protocol().LabelNames()
	if len(sets) == 1 {
		return s.Notify(msgOneLabelSet)
	}
	if s.run.FormerLabels == nil {
		s.run.FormerLabels = new(sys.Labels())
	}
	status, problem := s.run.Relabel(sets[(slices.Index(sets, sys.Labels())+1)%len(sets)])
	return s.Notify(cmp.Or(problem, status+" {close} goes back."))
}

func (s *setup) labelSet() engine.LabelSet {
	sys := s.run.View.World.System()
	return sys.Protocol().LabelSet(sys.Labels())
}

// offersSystemDifferences reports whether the footer offers that page, which it does at step 0.
func (s *setup) offersSystemDifferences() bool {
	return s.run.Time.Cursor().Step == 0 && len(s.labelSet().Differs) > 0
}

// showSystemDifferences lists, with sources, where the real system whose labels the run uses
// differs from the model.
func (s *setup) showSystemDifferences() tea.Cmd {
	set := s.labelSet()
	if len(set.Differs) == 0 {
		return s.Notify(msgNoSystem)
	}
	set.Differs = slices.Concat(playbook.CompareWithDefaults(s.run.View.World.System()), set.Differs)

	var text []widget.Paragraph
	if set.Version != "" {
		text = append(text, widget.Paragraph{Text: show.Say("version-of", set.Version) + "\n", Style: canvas.Plain})
	}
	for i, d := range set.Differs {
		source := d.Source
		if i < len(set.Differs)-1 {
			source += "\n" // a blank line
		}
		text = append(text, widget.Paragraph{Text: d.Text, Style: canvas.Plain}, widget.Paragraph{Text: source, Style: canvas.Frame, Indent: 4})
	}
	return s.host.OpenOverlay(&overlay.Page{Title: "where " + show.Clean(set.Title) + " differs from this model · any key closes", Text: text})
}
