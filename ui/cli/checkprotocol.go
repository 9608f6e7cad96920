package cli

import (
	"context"
	"slices"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/playback/workload"
	"synod/ui/run"
)

// This file completes the questions that lack calls: that about a protocol's name, and that about a file
// whose header lists none.

// namesCluster reports whether the argument of synod check stands for a protocol's default cluster.
func (a *app) namesCluster(arg string) bool {
	return a.generated == nil && namesOnlyProtocol(arg) && !isRegularFile(arg+scriptExt) && !presets.Protocols().Find(arg).Outside
}

// loadSearchScript is loadScript that, for synod check, also accepts a protocol's name.
func (a *app) loadSearchScript(arg string, sf *searchFlags) (*script.Script, error) {
	if !sf.isCluster {
		s, _, err := a.loadScript(arg)
		return s, err
	}

	session, err := run.Play(arg, "", 0, presets.Protocols())
	if err != nil {
		return nil, err
	}
	session.Script.Head.Config.Names = nil // flags and traces know the nodes by their IDs
	return session.Script, nil
}

// maxScriptCalls is how many of a script's calls a search takes over. Each multiplies the states.
const maxScriptCalls = 3

// supplyCalls gives a search from the start some calls, if it has none: those of a useful question for a
// cluster, and otherwise the script's first ones. A check section stays as it is.
func (ss *searchStart) supplyCalls(sf *searchFlags) {
	head := &ss.script.Head
	if len(ss.menu.Calls) > 0 || len(head.Config.Menu.Calls) > 0 || head.Check != nil || len(ss.before) > 0 || sf.unknown != "" {
		return
	}
	if sf.isCluster {
		ss.menu.Calls = workload.Missing(ss.world, nil)
		return
	}

	for _, e := range ss.script.Entries {
		if e.Kind == script.Choose && e.Choice.Verb == engine.CallOp && len(ss.scriptCalls) < maxScriptCalls {
			// Under --with, the client may not exist.
			if _, err := ss.world.Under(engine.Menu{Calls: []engine.Choice{e.Choice}}); err == nil {
				ss.scriptCalls = append(ss.scriptCalls, e.Choice)
			}
		}
	}
	ss.menu.Calls = ss.scriptCalls
}

// setsBounds reports whether the flags say what to search or how far. The answer must then be about
// exactly that, and not about a smaller question.
func (sf *searchFlags) setsBounds() bool {
	setsModel := len(slices.Concat(sf.givenFaultFlags(), sf.limits, sf.calls)) > 0
	return setsModel || sf.full || sf.depth > 0 || sf.maxStates > 0 || sf.timeout > 0
}

// grow is the search of a question that grows. The plan then describes the question that was answered.
func (p *searchPlan) grow(ctx context.Context, _ *engine.World, o explore.Options) (*explore.Report, error) {
	c := p.baseCase()
	c.Options = o
	c.Options.Budget = workload.StateBudget
	isLargest, err := c.Grow(ctx, true)

	p.about = c.About
	p.world = c.World
	p.menu = c.Menu
	p.isGrown = true
	p.hasLarger = !isLargest
	return c.Report, err
}
