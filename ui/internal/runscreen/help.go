package runscreen

import "synod/ui/internal/overlay"

// EssentialKeys returns the first page of the help: the keys that apply to this run now.
func (s *Screen) EssentialKeys() (lines []overlay.Essential) {
	r := s.run
	add := func(applies bool, text string, actions ...string) {
		if applies {
			lines = append(lines, overlay.Essential{Actions: actions, Text: s.host.Expand(text)})
		}
	}
	faults := !r.RestrictsFaults()
	add(true, "run or pause", "play")
	add(true, "one step back or forward; a new step opens a branch", "back", "forward")
	add(true, "previous, next key moment; {holds} holding at them on or off", "moment before", "moment next")
	add(true, "pick a message, timer or request; {take} takes it", "select above", "select")
	add(r.Exercising() || r.Challenge().Challenge != nil, "a hint", "hint")
	add(r.CanGoHome(), "back to the script", "script")
	add(r.Coming() != nil && !r.Free, "free play: leave the script", "sandbox")
	add(r.Timed() && s.offersChallenges(), "things to try: demonstrations and challenges", "try")
	add(faults || r.OffersCrash(), "crash or restart a node", "crash/restart")
	add(faults || r.OffersDrop(), "drop a message", "drop")
	add(faults || r.OffersCut(), "partition the network, isolate a node, or heal", "cut/heal")
	add(r.Timed(), "time out a node now", "time out")
	add(true, "send a client request", "client")
	add(r.Timed(), "clients on or off; {latency} latency; {loss} loss; {slower} {faster} speed", "clients")
	add(faults, "setup: nodes, quorums and rules; {reset} starts over", "change")
	add(!r.Timed(), "the rule behind this step, with its source", "rule")
	add(true, "sequence diagram; {grid} state grid; {pane} all panes", "space-time")
	add(true, "model-check: can an invariant be violated from here?", "check")
	add(true, "leave; {record} saves the run, {edit} trims and exports it", "leave")
	return lines
}
