package runscreen

import (
	"synod/engine"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/run"
)

// keyLayers says which keys lie over the base table.
type keyLayers struct {
	mode                         runview.Mode
	clicker, foundRun, challenge bool
	readOnly                     bool // the editor is open, so no key may change the run
}

// DefaultKeys returns the run screen's key table for reference. Its actions cannot be run.
func DefaultKeys() keymap.Table { return new(Screen).baseBindings() }

// DefaultClickerKeys is like DefaultKeys for the keys that are added in the presenter layout.
func DefaultClickerKeys() keymap.Table { return new(Screen).clickerBindings() }

// Keys returns the key table that the plan allows. From the bottom up, its layers are the base table,
// the keys of a challenge, the clicker's, those of a found run, those of the mode, and the editor's.
func (s *Screen) Keys() keymap.Table {
	layers := s.plan.layers
	if s.keys != nil && s.keyLayers == layers {
		return s.keys
	}
	var table keymap.Table
	addLayer := func(own, clicker keymap.Table) {
		if layers.clicker {
			own = append(clicker, own...) // the settings do not change what a clicker sends
		}
		if layers.readOnly {
			own = own.ReadOnly()
		}
		table = own.Over(table)
	}
	addLayer(s.baseKeys, nil)
	if layers.challenge {
		addLayer(s.host.Bind(s.challenges.bindings()), nil)
	}
	addLayer(nil, s.clickerBindings())
	if layers.foundRun {
		own, clicker := s.foundRunBindings()
		addLayer(s.host.Bind(own), clicker)
	}
	if mode, ok := layers.mode.(runview.KeyedMode); ok {
		own, clicker := mode.Keys()
		addLayer(s.host.Bind(own), clicker)
	}
	if layers.readOnly {
		table = s.editor.keysOver(table)
	}
	s.keys, s.keyLayers = table, layers
	return table
}

// baseBindings returns the keys of a run. A key added after a release must be Yielding. One that can
// take or remove steps, set the simulation or replace the run must say ChangesRun.
func (s *Screen) baseBindings() keymap.Table {
	return keymap.Table{
		keymap.New(keymap.Time, "forward", "right l", "→ l", "step forward", s.Forward).InFooter(4).WithFooterPartner("back").WithFooterWord("step").ChangesRun(),
		keymap.New(keymap.Time, "back", "left h", "← h", "step back; nothing is lost", s.Back),
		keymap.New(keymap.Time, "play", "space", "space", "run or pause", s.togglePlaying).InFooter(3).WithFooterText(s.playFooterText).ChangesRun(),
		keymap.New(keymap.Time, "moment before", ";", "; '", "previous, next key moment", s.previousMoment).Yielding(),
		keymap.New(keymap.Time, "moment next", "'", "", "", s.nextMoment).InFooter(12).WithFooterPartner("moment before").WithFooterWord("moment").Yielding().ChangesRun(),
		keymap.New(keymap.Time, "holds", "^", "^", "hold at key moments, or not", s.switches.toggleHolds).Yielding(),
		keymap.New(keymap.Time, "slower", "< ,", "< >", "play slower, faster", keymap.With(s.switches.scaleSpeed, 0.5)),
		keymap.New(keymap.Time, "faster", "> .", "", "", keymap.With(s.switches.scaleSpeed, 2)),
		keymap.New(keymap.Time, "clients", "@", "@", "automatic clients on or off", s.switches.toggleClients).Yielding().ChangesRun(),
		keymap.New(keymap.Time, "latency", "~", "~", "change the message latency", s.switches.cycleLatency).Yielding().ChangesRun(),
		keymap.New(keymap.Time, "start", "g", "g G", "to the start, the end", keymap.With(s.seekStep, 0)),
		keymap.New(keymap.Time, "end", "G end", "", "", s.seekEnd).ChangesRun(),
		keymap.New(keymap.Time, "branch before", "[", "[ ]", "to the branch before, after", keymap.With(s.switchBranch, -1)),
		keymap.New(keymap.Time, "branch after", "]", "", "", keymap.With(s.switchBranch, 1)),
		keymap.New(keymap.Time, "node before", "{", "{ }", "previous, next step of a node", keymap.With(s.seekNodeStep, -1)),
		keymap.New(keymap.Time, "node next", "}", "", "", keymap.With(s.seekNodeStep, 1)).ChangesRun(),
		keymap.New(keymap.Time, "page up", "pgup ctrl+u", "pgup/dn", "ten lines or steps up, down", keymap.With(s.selection.movePage, -10)),
		keymap.New(keymap.Time, "page down", "pgdown ctrl+d", "", "", keymap.With(s.selection.movePage, 10)),

		s.takeBinding("take the selected step", s.selection.takeSelected),
		keymap.New(keymap.Steps, "select above", "up k", "↑ k", "select the one above", keymap.With(s.selection.moveSelection, -1)),
		keymap.New(keymap.Steps, "select", "down j", "↓ j", "select the one below", keymap.With(s.selection.moveSelection, 1)).InFooterIf(5, s.selection.offersSelection).WithFooterPartner("select above").WithFooterWord("pick"),
		keymap.New(keymap.Steps, "client", "n", "n", "send a client request", s.commands.requestOrFindNext).InFooter(9).WithFooterWord("request").ChangesRun(),
		keymap.New(keymap.Steps, "say it", ":", ":", "type a command", s.commands.promptCommand).InFooter(16).WithFooterWord("command").ChangesRun(),
		keymap.New(keymap.Steps, "check", "w", "w", "model-check from here", s.searches.checkInvariant).InFooterAt(s.searches.checkFooterSlot).ChangesRun(),
		keymap.New(keymap.Steps, "find world", "W", "W", "find a state where …", s.searches.promptReachability).ChangesRun(),
		keymap.New(keymap.Steps, "know", "K", "K", "what can this node not know?", s.searches.promptKnowledge).ChangesRun(),

		keymap.New(keymap.Faults, "drop", "d", "d", "drop a message", keymap.With(s.faults.faultMessage, engine.DropMsg)).InFooterIf(7, s.faults.offersFault((*run.Session).OffersDrop)).WithFooterText(s.faults.dropFooterText).ChangesRun(),
		keymap.New(keymap.Faults, "dup", "u", "u", "duplicate a message", keymap.With(s.faults.faultMessage, engine.DupMsg)).ChangesRun(),
		keymap.New(keymap.Faults, "crash/restart", "x", "x", "crash or restart a node", s.faults.crashOrRestart).InFooterIf(6, s.faults.offersFault((*run.Session).OffersCrash)).WithFooterText(s.faults.crashFooterText).ChangesRun(),
		keymap.New(keymap.Faults, "cut/heal", "c", "c", "partition, cut a link, heal", s.faults.partition).InFooterIf(8, s.faults.offersPartition).WithFooterText(s.faults.partitionFooterText).ChangesRun(),
		keymap.New(keymap.Faults, "take back", "backspace ctrl+h", "backspace", "undo your fault or request", s.undo).Yielding().ChangesRun(),
		keymap.New(keymap.Faults, "isolate", "|", "|", "isolate a node", s.faults.isolate).Yielding().ChangesRun(),
		keymap.New(keymap.Faults, "heal", "&", "&", "heal all links", s.faults.heal).Yielding().ChangesRun(),
		keymap.New(keymap.Faults, "time out", "*", "*", "time out a node now", s.faults.pickTimeout).Yielding().ChangesRun(),
		keymap.New(keymap.Faults, "loss", "%", "%", "change the random loss rate", s.switches.cycleLoss).Yielding().ChangesRun(),

		keymap.New(keymap.Steps, "rule", "y", "y", "the step's rule and source", s.setup.showRuleCard).ChangesRun(),
		keymap.New(keymap.Steps, "change", "e", "e", "setup: nodes, quorums, rules", s.setup.openSetup).InFooter(10).WithFooterWord("setup").ChangesRun(),
		keymap.New(keymap.Steps, "try", "!", "!", "things to try", s.challenges.openChallenges).InFooterIf(9, s.challenges.offersMenu).Yielding().ChangesRun(),

		s.homeBinding("back to the script", s.goHome),
		keymap.New(keymap.Script, "sandbox", "s", "s", "free play: leave the script", s.toggleFreePlay).InFooterIf(14, func() bool { return s.run.Coming() != nil && !s.run.Free }).WithFooterWord("free play").ChangesRun(),
		keymap.NewNumbered(keymap.Script, "answer", "answer the question", s.course.answerQuestion).InFooterIf(1, func() bool { return s.run.Asks() }).ChangesRun(),
		keymap.New(keymap.Script, "previous", "(", "( )", "previous, next in the list", keymap.With(s.moveInPlaylist, -1)).ChangesRun(),
		keymap.New(keymap.Script, "next", ")", "", "", keymap.With(s.moveInPlaylist, 1)).ChangesRun(),
		keymap.New(keymap.Script, "hint", "H", "H", "a hint for the exercise", s.course.showHints).InFooterIf(3, func() bool { return s.run.Exercising() }).ChangesRun(),
		keymap.New(keymap.Script, "lesson", "A", "A", "the aim of the lesson", s.course.showAim).ChangesRun(),
		keymap.New(keymap.Script, "review", "U", "U", "repeat missed questions", keymap.Global).ChangesRun(),
		keymap.New(keymap.Script, "reset", "R", "R", "start over; recording stays", s.restart).ChangesRun(),

		keymap.New(keymap.Look, "grid", "F", "F", "history or grid, or network", s.toggleGrid).InFooter(9).WithFooterText(s.gridFooterText).Yielding(),
		keymap.New(keymap.Look, "pane", "tab", "tab", "all panes; the next pane", keymap.With(s.selection.cycleFocus, 1)).InFooter(15).WithFooterText(s.selection.paneFooterText),
		keymap.New(keymap.Look, "pane before", "shift+tab", "", "", keymap.With(s.selection.cycleFocus, -1)),
		keymap.New(keymap.Look, "log", "L", "L", "all steps with their reasons", keymap.With(s.toggleView, logView)),
		keymap.New(keymap.Look, "panels", "p", "p", "histories and other panels", s.showNextPanel),
		keymap.New(keymap.Look, "zoom", "z", "z", "zoom this pane, and back", s.toggleZoom),
		keymap.New(keymap.Look, "layout", "P", "P", "layout: presenter, log, usual", s.cycleLayout),
		keymap.New(keymap.Look, "caption", "O", "O", "presenter: toggle narration", s.presenter.toggleCaptions),
		keymap.New(keymap.Look, "cover", "C", "C", "hide each step's outcome", s.presenter.toggleCover),
		keymap.New(keymap.Look, "show", "b", "b", "reveal the next part", s.presenter.revealNext).InFooterIf(1, func() bool { return s.run.IsCovered() }),
		keymap.New(keymap.Script, "predict", "Q", "Q", "predict each step", s.presenter.togglePredicting),
		keymap.New(keymap.Look, "names", "t", "t", "use another paper's names", s.setup.cycleLabels).ChangesRun(),
		keymap.New(keymap.Look, "find", "/", "/ n N", "search the steps", s.commands.promptFind),
		keymap.New(keymap.Look, "match before", "N", "", "", s.commands.findPrevious),

		keymap.New(keymap.Look, "space-time", "v", "v", "sequence diagram, and back", keymap.With(s.toggleView, diagramView)).InFooter(13).WithFooterWord("diagram"),
		keymap.New(keymap.Look, "causes", "a", "a", "causes (happens-before)", s.diagram.toggleCauses),
		keymap.New(keymap.Look, "turn", "o", "o", "rotate the sequence diagram", s.diagram.rotateDiagram),
		keymap.New(keymap.Look, "nearer", "+ =", "+ -", "zoom the sequence diagram", keymap.With(s.diagram.zoomDiagram, 1)),
		keymap.New(keymap.Look, "further", "-", "", "", keymap.With(s.diagram.zoomDiagram, -1)),
		keymap.New(keymap.Look, "clocks", "V", "V", "vector clocks of the steps", s.diagram.toggleClocks),

		keymap.New(keymap.Look, "beside", "B", "B", "another run side by side", s.promptComparison),
		keymap.New(keymap.Look, "tree", "T", "T", "the branches as a tree", s.toggleTree),
		keymap.New(keymap.Time, "prune", "X", "X", "remove a branch", s.promptPrune).ChangesRun(),
		keymap.New(keymap.Look, "differs", "S", "S", "where the real system differs", s.setup.showSystemDifferences).InFooterIf(2, s.setup.offersSystemDifferences),
		keymap.New(keymap.Look, "fog", "f", "f", "one node's local view", s.ToggleFog),

		keymap.New(keymap.Look, "wider", "shift+right", "shift+→", "make the picture wider", keymap.With(s.widenPicture, 2)),
		keymap.New(keymap.Look, "narrower", "shift+left", "", "", keymap.With(s.widenPicture, -2)),
		keymap.New(keymap.Look, "taller", "shift+up", "shift+↑", "make this pane taller", keymap.With(s.growPane, 1)),
		keymap.New(keymap.Look, "lower", "shift+down", "", "", keymap.With(s.growPane, -1)),
		keymap.New(keymap.Look, "tidy", "Z", "Z", "reset panes and nodes", s.resetArrangement),

		keymap.New(keymap.Keep, "mark", "m", "m", "name this point", s.commands.promptMark),
		keymap.New(keymap.Keep, "copy", "Y", "Y", "copy the screen or a picture", keymap.Global),
		keymap.New(keymap.Keep, "record", "r", "r", "save the run and its edits", s.promptSave).InFooter(11).WithFooterWord("save"),
		keymap.New(keymap.Keep, "edit", "_ ctrl+e", "_ ctrl+e", "trim, annotate and export", s.editor.openEditor).InFooterIf(2, s.editor.offersEditor).Yielding(),
		keymap.New(keymap.Keep, "note", "\"", "\"", "add or change a note here", s.editor.promptNote).Yielding(),
		keymap.New(keymap.Keep, "export", "ctrl+x", "ctrl+x", "export: GIF, page, link, …", keymap.Global).Yielding(),

		keymap.New(keymap.Program, "begin", "i", "i", "start screen, or the lesson", keymap.Global),
		keymap.New(keymap.Program, "commands", "ctrl+p", "ctrl+p", "find a command", keymap.Global),
		keymap.New(keymap.Program, "help", "? f1", "?", "the keys", keymap.Global),
		keymap.New(keymap.Program, "words", "E", "E", "glossary", keymap.Global),
		keymap.New(keymap.Program, "live", "J", "J", "show the lecture's URL", keymap.Global),
		keymap.New(keymap.Program, "mouse", "M", "M", "turn the mouse off or on", keymap.Global),
		keymap.New(keymap.Program, "close", "esc", "esc", "close what is open", s.closeInnermost).InFooterIf(2, s.hidesNetwork).WithFooterWord("back"),
		keymap.New(keymap.Program, "suspend", "ctrl+z", "ctrl+z", "suspend; fg resumes", keymap.Global),
		keymap.New(keymap.Program, "leave", "q", "q", "leave; ctrl+c: quit at once", s.leave).InFooterIf(1, func() bool { return !s.isKeyBarNarrow() }),
		keymap.New(keymap.Program, "quit", "ctrl+c", "", "", keymap.Global),

		keymap.New(keymap.Look, "told", "I", "I", "history of client operations", keymap.With[runview.Mode](s.toggleMode, historyMode{})).Yielding(),
		keymap.New(keymap.Steps, "every run", "D", "D", "check liveness", s.searches.promptLiveness).Yielding().ChangesRun(),
	}
}

// clickerBindings returns the keys that a presenter's clicker sends.
func (s *Screen) clickerBindings() keymap.Table {
	return keymap.Table{
		keymap.New(keymap.Time, "on", "pgdown", "pgdn", "clicker: forward, next scene", s.Advance).ChangesRun(),
		keymap.New(keymap.Time, "back", "pgup", "pgup", "clicker: back", s.Retreat),
		keymap.New(keymap.Look, "reveal", ". b", ". b", "clicker: reveal, or blank", s.presenter.revealOrBlank).ChangesRun(),
	}
}

// foundRunBindings returns the keys that lead from a found run back to the suspended one.
func (s *Screen) foundRunBindings() (own, clicker keymap.Table) {
	own = keymap.Table{
		keymap.New(keymap.Time, "forward", "right l", "→ l", "step forward, then return", s.Forward).InFooter(4).WithFooterPartner("back").WithFooterWord("step").ChangesRun(),
		s.homeBinding("back to where you were", s.goHomeFromFoundRun),
		keymap.New(keymap.Script, "reset", "R", "R", "return and start over", s.restartFromFoundRun).ChangesRun(),
	}
	clicker = keymap.Table{keymap.New(keymap.Time, "on", "pgdown", "pgdn", "clicker: forward, then return", s.Advance).ChangesRun()}
	return own, clicker
}

func (s *shared) takeBinding(help string, do keymap.Handler) keymap.Binding {
	return keymap.New(keymap.Steps, "take", "enter", "enter", help, do).InFooterIf(5, func() bool { return s.plan.form != networkForm }).ChangesRun()
}

func (s *Screen) homeBinding(help string, do keymap.Handler) keymap.Binding {
	b := keymap.New(keymap.Script, "script", "home", "home", help, do).InFooterIf(2, func() bool { return s.run.CanGoHome() }).ChangesRun()
	if s.config.Follower != nil {
		return b.WithFooterWord("lecture")
	}
	return b
}

// hidesNetwork reports whether something that esc closes has replaced the network layout's picture.
func (s *Screen) hidesNetwork() bool {
	p := s.plan
	return p.layoutMode == layout.Network && (p.panesOpen || p.mode != nil || p.mainView != pictureView)
}

func (s *Screen) gridFooterText() string {
	if s.plan.grid {
		return "network"
	}
	return append(s.run.Histories(), "grid")[0]
}
