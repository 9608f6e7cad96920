package paxos

import (
	"synod/engine"
	"synod/internal/chart"
	"synod/internal/checkplan"
	"synod/internal/progress"
	"synod/internal/subject"
)

// The optional interfaces that this package implements. docs/contributing/recipes.md says what each adds.
var (
	_ chart.Source[*engine.Step, *engine.World]                     = acceptor{}
	_ engine.CardNode                                               = acceptor{}
	_ engine.Deviator                                               = acceptor{}
	_ progress.FateSource[*engine.World]                            = acceptor{}
	_ progress.LossSource[*engine.World, *engine.Message]           = acceptor{}
	_ progress.SilenceSource[*engine.World, *engine.Message]        = acceptor{}
	_ progress.Source[*engine.World]                                = acceptor{}
	_ progress.StakeSource[*engine.World]                           = acceptor{}
	_ progress.WriteSource[*engine.World, *engine.Step, *engine.Op] = acceptor{}
	_ subject.AlgorithmSource                                       = acceptor{}

	_ engine.CardNode                                     = learner{}
	_ engine.Pruner                                       = learner{}
	_ engine.Renamer                                      = learner{}
	_ progress.LossSource[*engine.World, *engine.Message] = learner{}

	_ checkplan.HarmSource                                = proposer{}
	_ checkplan.Source[*engine.World]                     = proposer{}
	_ engine.CardNode                                     = proposer{}
	_ engine.Deviator                                     = proposer{}
	_ engine.Pruner                                       = proposer{}
	_ engine.Renamer                                      = proposer{}
	_ progress.LossSource[*engine.World, *engine.Message] = proposer{}

	_ = []engine.ChipBody{Accept{}, Accepted{}, Learn{}, Nack{}, Prepare{}, Promise{}}
	_ = []engine.Spoken{Accept{}, Accepted{}, Prepare{}, Promise{}}
)
