package runscreen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/pane"
	"synod/ui/run"
)

// selection has the keys that move the focus, and that move and take what is selected in the focused pane.
type selection struct {
	*shared
	screen *Screen
}

// takeSelected acts on the selection: it goes to the selected step or branch, enters a run that
// the model checker found, or takes the selected choice.
func (s *selection) takeSelected() tea.Cmd {
	r := s.run
	row := r.View.Row()
	switch next, ok := r.Upcoming(); {
	case s.scrollsBySteps() && r.View.Scroll != 0:
		return s.seekStep(r.View.Point.Step + r.View.Scroll)
	case s.plan.inFog:
		return s.Notify(msgFogHidesChoices)
	case s.screen.isTreeFocused():
		return s.visitSelectedBranch()
	case r.OffersElsewhere():
		found := r.TakeElsewhere()
		s.Notify("")
		s.screen.showFoundRun(found.Script, found.At)
		return nil
	case r.OffersWalk():
		return s.Notify(r.Walk())
	case r.Question() != nil && r.AtScript():
		return s.Notify(run.MsgAsk)
	case row == nil && r.View.GoesBack():
		return s.Notify(r.Follow())
	case row == nil:
		return s.Notify(run.MsgNoRows)
	case row.Blocked != "":
		return s.Notify("Blocked: " + row.Blocked)
	case row.Prompt:
		return s.screen.requests.promptRequest(run.Request{Choice: r.Sim.Suggest(row.Choice.From, row.Spec), Spec: row.Spec})
	case r.Timed() && ok && row.Choice == next: // it happens when it is due
		return s.screen.Forward()
	case r.Quiz(row.Choice):
		return s.Notify(run.MsgPredict)
	}
	return s.Notify(s.describeResult(r.Take(row.Choice)))
}

// moveSelection moves up or down in the focused pane.
func (s *selection) moveSelection(by int) tea.Cmd {
	switch s.run.View.Focus {
	case pane.OnCluster:
		s.run.CycleNode(by)
	case pane.OnLog:
		if s.screen.mainView == treeView {
			s.moveInTree(by)
		} else {
			s.scrollView(by)
		}
	default:
		if s.run.Running { // there is no selection yet
			by = 0
			s.Pause()
		}
		s.run.MoveChoice(by)
	}
	return nil
}

// movePage is moveSelection for the page keys, which scroll a node instead of selecting another.
func (s *selection) movePage(by int) tea.Cmd {
	if s.run.View.Focus != pane.OnCluster {
		return s.moveSelection(by)
	}
	s.scrollView(by / 2)
	return nil
}

// maxScrollRows is how far a picture or a node's state can be scrolled.
const maxScrollRows = 200

// scrollView scrolls the log and the sequence diagram by steps from the cursor, and anything else
// by rows from its top.
func (s *selection) scrollView(by int) {
	v, first, last := &s.run.View, 0, maxScrollRows
	if s.scrollsBySteps() {
		first, last = -v.Point.Step, len(s.run.Time.Line())-1-v.Point.Step
	}
	if s.screen.mainView == diagramView {
		by *= v.Space.Steps()
	}
	v.Scroll = max(first, min(last, v.Scroll+by))
}

// scrollsBySteps reports whether the focus is on a view that is scrolled by steps of the run.
func (s *selection) scrollsBySteps() bool {
	return s.run.View.Focus == pane.OnLog && s.screen.mainView.showsSteps
}

func (s *selection) moveInTree(by int) {
	branches := pane.Tree(s.run.Time)
	i := slices.Index(branches, s.run.View.Branch)
	s.run.View.Branch = branches[max(0, min(len(branches)-1, i+by))]
}

func (s *selection) visitSelectedBranch() tea.Cmd {
	b := s.run.View.Branch
	s.run.Visit(b)
	s.screen.toggleView(treeView)
	return s.Notify("branch " + b.Name)
}
