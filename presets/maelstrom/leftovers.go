package maelstrom

import (
	"slices"

	"synod/engine"
)

// FileUsers is implemented by Programs whose processes may keep files. A file outlasts its run, so a response may depend
// on another run, and then says nothing about the program.
type FileUsers interface {
	// Leftovers names the files of another run that a process has read, in a phrase. It returns "" if there are none.
	Leftovers() string
	// Investigate is called before a violation is reported in a cluster with the given configuration. It may find
	// further leftovers.
	Investigate(engine.Config)
}

// withoutVerdictOnLeftovers returns properties that cannot be judged once the programs have read another run's files.
func withoutVerdictOnLeftovers(properties []engine.Property, programs FileUsers, cfg engine.Config) []engine.Property {
	doubt := func(v engine.Verdict) engine.Verdict {
		if v.State == engine.Broken {
			programs.Investigate(cfg)
		}
		if files := programs.Leftovers(); files != "" {
			return engine.CannotJudge("the program has read " + files)
		}
		return v
	}

	properties = slices.Clone(properties)
	for i, p := range properties {
		doubted := &properties[i]
		if p.OnFact != nil {
			doubted.OnFact = func(before engine.Facts, fresh engine.Fact) engine.Verdict { return doubt(p.OnFact(before, fresh)) }
		}
		if p.OnNode != nil {
			doubted.OnNode = func(id engine.NodeID, before, after engine.Node) engine.Verdict {
				return doubt(p.OnNode(id, before, after))
			}
		}
		if p.OnWorld != nil {
			doubted.OnWorld = func(w *engine.World) engine.Verdict { return doubt(p.OnWorld(w)) }
		}
		if p.OnChange != nil {
			doubted.OnChange = func(s *engine.Step, after *engine.World) engine.Verdict { return doubt(p.OnChange(s, after)) }
		}
		if p.OnHistory != nil {
			doubted.OnHistory = func(h engine.History) engine.Verdict { return doubt(p.OnHistory(h)) }
		}
	}
	return properties
}
