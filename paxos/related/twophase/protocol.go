package twophase

import (
	_ "embed"
	"fmt"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/members"
	"synod/quorum/sets"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

// rulesText holds each rule's ID, switch, source and narration.
//
//go:embed rules.txt
var rulesText string

// timeoutTimer is the timer of both the coordinator and the databases.
const timeoutTimer = "timeout"

// Protocol returns two-phase commit.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "two-phase-commit",
		Title: "Two-phase commit", About: aboutText,
		Terms: vocabulary.MustTerms(termsText),
		Params: []engine.Param{
			{Name: "databases", Singular: "database", Help: "number of participating databases",
				Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
		},
		Roles: []engine.Role{
			{ID: "coordinator", Plural: "coordinators", Workload: engine.Workload{Next: commitOnce}, Column: 0,
				Calls: []engine.CallSpec{{Name: "commit",
					Help: "commit the transaction at all databases, or at none", Refuse: validateCommit}},
				Timers: []engine.TimerSpec{{Name: timeoutTimer, Timeout: true, Ticks: [2]int{50, 50},
					Bar: true, Help: "stop waiting for votes and abort"}}},
			{ID: "database", Plural: "databases", Suspends: suspendsTimeout, Early: declare.BeforeCalls,
				Column: 1, Hub: true, Alike: true, Strip: databaseStrip(),
				Timers: []engine.TimerSpec{{Name: timeoutTimer, Timeout: true, Ticks: [2]int{70, 90}, Bar: true,
					Help: "before voting: abort; in doubt: ask the other nodes for the outcome"}}},
		},
		Kinds: []engine.Kind{
			{ID: kindPrepare, Short: "prepare", Name: "Prepare"},
			{ID: kindYes, Short: "yes", Name: "Yes", Reply: true},
			{ID: kindNo, Short: "no", Name: "No", Reply: true},
			{ID: kindCommit, Short: "commit", Name: "Commit"},
			{ID: kindAbort, Short: "abort", Name: "Abort"},
			{ID: kindAsk, Short: "ask", Name: "Ask"},
		},
		Facts: factKinds(),
		Rules: engine.MustRules(rulesText),
		Build: buildSetup,
	}
}

// validateCommit returns an error message if the one transaction has already started or ended, and
// "" otherwise.
func validateCommit(n engine.Node, _ []string) string {
	switch co := n.(coordinator); {
	case co.decision != undecided:
		return "the transaction has ended: the decision is to " + co.decision.String()
	case co.collecting:
		return "it has already been asked to commit"
	}
	return ""
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	for _, line := range cfg.Start {
		err := fmt.Errorf("'%s'; this protocol begins before any vote", line)
		return engine.Setup{}, &engine.ConfigError{Key: "start", Item: line, Err: err}
	}
	c := newCluster(cfg)
	setup := engine.Setup{
		Nodes:      []engine.NodeSpec{{ID: coordinatorID, Role: "coordinator", Node: coordinator{c: c}}},
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{Progress: c.reportProgress},
		Checks:     checkplan.Fixed(checkplan.Calls("commit")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "outcome", Title: "who knows the outcome (observer)", Draw: c.drawOutcome}},
	}
	for _, id := range c.databases {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "database", Node: database{c: c}, Arm: []string{timeoutTimer}})
	}
	return setup, nil
}

// coordinatorID is the node ID of the coordinator.
const coordinatorID engine.NodeID = "C"

// outcome is the decision on the transaction.
type outcome uint8

const (
	undecided outcome = iota
	commit
	abort
)

func (o outcome) String() string { return [...]string{"-", kindCommit, kindAbort}[o] }

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	databases    members.Group
	commitQuorum sets.System // the sets of yes votes that suffice to commit
	// Rules that can be switched off; see rules.txt.
	allVoteYes, waitInDoubt, persistVote, persistDecision bool
}

func newCluster(cfg engine.Config) *cluster {
	c := &cluster{
		databases:       members.Named("D", cfg.Int("databases")),
		allVoteYes:      cfg.On("all-vote-yes"),
		waitInDoubt:     cfg.On("wait-in-doubt"),
		persistVote:     cfg.On("persist-vote"),
		persistDecision: cfg.On("persist-decision"),
	}
	c.commitQuorum = sets.Threshold(len(c.databases), len(c.databases))
	if !c.allVoteYes {
		c.commitQuorum = sets.Majority(len(c.databases))
	}
	return c
}

// peersOf returns the nodes that a database can ask for the outcome: the coordinator and the other
// databases.
func (c *cluster) peersOf(id engine.NodeID) []engine.NodeID {
	return append([]engine.NodeID{coordinatorID}, c.databases.Others(id)...)
}
