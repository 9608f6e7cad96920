package runscreen

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/widget/keymap"
)

// This file has the view of the algorithm and its keys. linenote.go has the text about a selected line.

// algorithmKeys is the state of the algorithm's view, as far as it changes the key bar.
type algorithmKeys uint8

const (
	algorithmClosed algorithmKeys = iota
	noLineSelected
	nothingToSwitch // no line is selected, and the protocol has no switch
	lineSelected
	switchOnSelected
	switchOffSelected
)

// scriptedAlgorithm returns the argument of the script's line "show algorithm", unless the user has chosen a view.
func (c *viewChoices) scriptedAlgorithm(r *runview.Run) string {
	if !c.isLeftToScript() || c.hasTextbookDiagram(r) {
		return ""
	}
	return r.ScriptedAlgorithm()
}

// showAlgorithm makes the algorithm the current view. A large window keeps the network beside it.
func (c *viewChoices) showAlgorithm() {
	c.showView(algorithmView)
	c.isSideViewFocused = true
}

// toggleAlgorithm opens the algorithm, or returns to the picture.
func (s *Screen) toggleAlgorithm() tea.Cmd {
	if s.currentView(s.run) == algorithmView {
		s.showView(pictureView)
		s.setGrid(s.run, s.prefersGrid(s.run))
	} else {
		s.showAlgorithm()
	}

	s.zoomed = false
	s.run.SelectLine(algorithm.Stop{})
	s.run.View.Page = 0 // the caption and the narration change places
	s.host.SetStatus("")
	return nil
}

// showsAlgorithm reports whether the algorithm is the current view.
func (p *plan) showsAlgorithm() bool { return p.mainView == algorithmView && p.mode == nil }

func (p *plan) hasSelectedLine() bool { return p.line != algorithm.Stop{} }

// showArgument returns the argument of the scripted or typed line "show algorithm" that has chosen the view, or "".
func (p *plan) showArgument() string { return cmp.Or(p.scriptedLines, p.typedLines) }

func (p *plan) algorithmPage(r *runview.Run) *algorithm.Page {
	return r.AlgorithmPage(&r.View, p.showArgument())
}

// planSelectedLine finds the selected line and its note, and returns the keys that apply to it.
func (p *plan) planSelectedLine(in *situation) algorithmKeys {
	if !p.showsAlgorithm() {
		return algorithmClosed
	}

	stop := in.run.SelectedLine()
	isInterrupted := in.pickerRows > 0 || in.isExport || in.run.Inquiry.QueryAtCursor() != nil
	if isInterrupted || !p.algorithmPage(in.run).Has(stop) {
		if !in.run.Listing().HasSwitches() {
			return nothingToSwitch
		}
		return noLineSelected
	}

	p.line = stop
	if stop != algorithm.StepStop {
		p.lineNote = p.algorithmPage(in.run).Explain(stop)
	}
	switch {
	case p.lineNote.Switch == nil:
		return lineSelected
	case p.lineNote.IsOff:
		return switchOffSelected
	}
	return switchOnSelected
}

// replaceNotesByCaption drops the author's notes from the text, so that it describes the step whose lines are marked.
// The notes stay if their script has asked for the algorithm or is the model checker's, and where they lead up to a question.
func (p *plan) replaceNotesByCaption(in *situation) {
	v := &p.view
	isAskedByUser := p.showsAlgorithm() && in.scriptedLines == "" && !in.onFoundRun
	if !isAskedByUser || !p.isStandard() || v.ForViewer || v.Step == nil || runview.HidesReasons(v) {
		return
	}

	v.Script = slices.DeleteFunc(slices.Clone(v.Script), isNote)
}

func (f *frame) drawAlgorithm(c *canvas.Canvas, v *pane.View) {
	w, h := c.Size()
	options := algorithm.Options{W: w, H: h, Selected: f.plan.line, FlagsSwitches: f.plan.isStandard() && !f.isExport, AllowsColumns: true}
	algorithm.Draw(c, f.Run.AlgorithmLayout(v, f.plan.showArgument(), options))
}

// selectLine selects a line of the algorithm. The run pauses, because a selection lasts only until the next step.
func (s *Screen) selectLine(stop algorithm.Stop) tea.Cmd {
	s.clearStatusAndPause()
	s.run.Inquiry.DropQuery() // its text would hide the note on the line
	s.run.SelectLine(stop)
	return nil
}

func (s *Screen) moveSelectedLine(by int) tea.Cmd {
	return s.selectLine(s.plan.algorithmPage(s.run).Move(s.plan.line, by))
}

// clickLine selects a line, or switches it if it is selected already.
func (s *Screen) clickLine(stop algorithm.Stop) tea.Cmd {
	if stop == s.plan.line && !s.plan.layers.readOnly {
		return s.switchSelectedLine()
	}
	return s.selectLine(stop)
}

// switchSelectedLine repeats the run with the selected switch turned the other way.
func (s *Screen) switchSelectedLine() tea.Cmd {
	if !s.run.Listing().HasSwitches() {
		return s.Notify("This protocol has no rule that can be switched off.")
	}

	rule := s.plan.lineNote.Switch
	if rule == nil {
		return s.Notify("This line has no switch. {select above} {select} select another line.")
	}

	s.showAlgorithm() // the repeated run lacks a script's line "show algorithm"
	return s.setup.toggleRule(rule.ID)
}

// withAlgorithmFooter returns the table with the key bar of the algorithm's view.
func withAlgorithmFooter(table keymap.Table, state algorithmKeys) keymap.Table {
	table = slices.Clone(table)
	for i, b := range table {
		if state == noLineSelected || state == nothingToSwitch {
			table[i] = placeForAlgorithm(b, state)
		} else {
			table[i] = placeForSelectedLine(b, state)
		}
	}
	return table
}

func placeForAlgorithm(b keymap.Binding, state algorithmKeys) keymap.Binding {
	switch b.Action {
	case "select":
		word := "switch a line off"
		if state == nothingToSwitch {
			word = "select a line"
		}
		return b.InFooter(slotCrash).WithFooterPartner("select above").WithFooterWord(word)
	case "rule":
		return b.WithFooterWord("close").IfFooterHasRoom()
	case "delay", "pane":
		return b.InFooter(0)
	case "cut/heal", "heal":
		return b.MovedInFooter(slotSuggested)
	}
	return b
}

func placeForSelectedLine(b keymap.Binding, state algorithmKeys) keymap.Binding {
	switch {
	case b.Action == "take" && state == switchOnSelected:
		return b.InFooter(slotPlay).WithFooterWord("switch off and repeat the run")
	case b.Action == "take" && state == switchOffSelected:
		return b.InFooter(slotPlay).WithFooterWord("switch on")
	case b.Action == "check" && state == switchOffSelected:
		return b.InFooter(slotStep).WithFooterWord("what goes wrong")
	case b.Action == "select":
		return b.InFooter(slotCrash).WithFooterPartner("select above").WithFooterWord("select")
	case b.Action == "close":
		return b.InFooter(slotUrgent).WithFooterWord("deselect")
	}
	return b.InFooter(0)
}
