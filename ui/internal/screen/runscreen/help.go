package runscreen

import (
	"slices"

	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// maxEssentialKeys is how many lines the first page of the help has room for at 80×24.
const maxEssentialKeys = 18

// EssentialKeys returns the first page of the help: the keys of the current modes, and then those others
// that apply to this run now.
func (s *Screen) EssentialKeys() (lines []overlay.Essential) {
	r, keys, layers := s.run, s.Keys(), s.plan.layers
	add := func(applies bool, text string, actions ...string) {
		isListed := slices.ContainsFunc(lines, func(e overlay.Essential) bool { return e.Actions[0] == actions[0] })
		if applies && keys.Find(actions[0]) != nil && !isListed {
			lines = append(lines, overlay.Essential{Actions: actions, Text: s.host.Expand(text)})
		}
	}
	addTable := func(applies bool, table keymap.Table) {
		for _, b := range table {
			add(applies && b.Help().Desc != "", b.Help().Desc, b.Action)
		}
	}
	add(layers.readOnly, "one second back, forward", "second before", "second after")
	addTable(layers.readOnly, s.editor.editBindings())
	add(layers.readOnly, "play what will be exported, or pause", "play")
	add(layers.readOnly, "one step back or forward", "back", "forward")
	if mode, ok := layers.mode.(runview.KeyedMode); ok {
		own, _ := mode.Keys()
		addTable(true, own)
	}
	add(r.InFog, "the local view of another node; {fog} leaves it", "select above", "select")
	add(layers.mode == historyMode{}, "close the history of client operations", "told")
	addTable(layers.challenge, s.challenges.bindings())
	add(layers.challenge, "end the challenge", "close")
	add(layers.clicker, "clicker: forward; {back} goes back; {reveal} reveals or blanks", "on")
	add(layers.clicker, "leave the presenter layout; {cover} hides each step's outcome", "layout")
	add(s.presenter.predicting, "stop predicting each step", "predict")
	allFaults := !r.RestrictsFaults()
	add(true, "run or pause", "play")
	add(layers.mode == nil || r.InFog, "one step back or forward; a new step opens a branch", "back", "forward")
	add(true, "previous, next key moment; {holds} holding at them on or off", "moment before", "moment next")
	add(true, "pick a message, timer or request; {take} takes it", "select above", "select")
	add(r.Exercising() || r.Challenge().Challenge != nil, "a hint", "hint")
	add(r.CanGoHome(), "back to the script", "script")
	add(r.Coming() != nil && !r.Free, "free play: leave the script", "sandbox")
	add(r.Timed() && s.challenges.offersChallenges(), "things to try: demonstrations and challenges", "try")
	add(allFaults || r.OffersCrash(), "crash or restart a node", "crash/restart")
	add((allFaults || r.OffersDrop()) && !s.plan.inFog, "drop a message", "drop")
	add((allFaults || r.OffersCut()) && !s.plan.inFog, "partition the network, isolate a node, or heal", "cut/heal")
	add(r.Timed(), "time out a node now", "time out")
	add(true, "send a client request", "client")
	add(r.Timed(), "clients on or off; {latency} latency; {loss} loss; {slower} {faster} speed", "clients")
	add(allFaults, "setup: nodes, quorums and rules; {reset} starts over", "change")
	add(!r.Timed(), "the rule behind this step, with its source", "rule")
	add(true, "sequence diagram; {grid} "+append(r.Histories(), "state grid")[0]+"; {pane} all panes", "space-time")
	add(true, "model-check: can an invariant be violated from here?", "check")
	lines = lines[:min(len(lines), maxEssentialKeys-1)]
	add(true, "leave; {record} saves the run, {edit} trims and exports it", "leave")
	return lines
}
