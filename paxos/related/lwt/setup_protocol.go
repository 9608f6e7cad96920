package lwt

import (
	_ "embed"
	"errors"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/internal/card"
	"synod/paxos/internal/votes"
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

// labelsText holds Cassandra's names (verbs) for the messages.
//
//go:embed labels.txt
var labelsText string

// Protocol returns Cassandra's lightweight transactions.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "lightweight-transactions",
		Title: "Lightweight transactions", About: aboutText,
		Terms: vocabulary.MustTerms(termsText),
		Params: []engine.Param{
			{Name: "coordinators", Singular: "coordinator", Help: "number of coordinators",
				Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
			{Name: "replicas", Singular: "replica", Help: "number of replicas of the partition",
				Kind: engine.Int, Default: "3", Min: 1, Max: members.Most},
			{Name: "quorum", Help: "quorums: " + sets.Forms, Kind: engine.Words, Default: "majority"},
			{Name: "contact", Kind: engine.Word, Default: "all", Choices: []string{"all", "quorum"}, Most: "all",
				Help: "which replicas a coordinator sends to: all, or one quorum, a different one in each round"},
			{Name: "version", Help: "protocol variant: v1 reads the row in a separate round; in v2 the promise carries the row, " +
				"which can complete a read",
				Kind: engine.Word, Default: "v1", Choices: []string{"v1", "v2"}},
			{Name: "commit", Help: "when the client is told that its update is applied: once a quorum has written it, " +
				"or as soon as it is decided",
				Kind: engine.Word, Default: "quorum", Choices: []string{"quorum", "any"}},
		},
		Roles: []engine.Role{
			{ID: "coordinator", Plural: "coordinators", Workload: coordinatorWorkload(),
				Column: 0, Hue: true, Clock: true, Calls: callSpecs(),
				Timers: []engine.TimerSpec{
					{Name: retryTimer, Ticks: [2]int{110, 200}, Help: "retry with a higher ballot"},
					{Name: timeoutTimer, Timeout: true, Ticks: [2]int{400, 400}, Bar: true,
						Help: "stop waiting and report the outcome to the client"},
				}},
			{ID: "replica", Plural: "replicas", Column: 1, Hub: true, Alike: true, Strip: replicaStrip()},
		},
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Labels: vocabulary.MustLabels(labelsText),
		Limits: []engine.Limit{{Name: "ballots", Help: "the highest round a coordinator may use, counted from its clock",
			Default: 3, Over: exceedsRoundLimit}},
		Build: buildSetup,
	}
}

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindPrepare, Short: "prepare", Name: "Prepare", Plain: true},
		{ID: kindPromise, Short: "promise", Name: "Promise", Plain: true, Reply: true},
		{ID: kindRead, Short: "read", Name: "Read"},
		{ID: kindRow, Short: "row", Name: "row", Plain: true, Reply: true},
		{ID: kindPropose, Short: "propose", Name: "Propose", Plain: true},
		{ID: kindAccepted, Short: "accepted", Name: "Accepted", Reply: true},
		{ID: kindRefused, Short: "refused", Name: "refusal", Advisory: true, Reply: true},
		{ID: kindCommit, Short: "commit", Name: "Commit", Plain: true},
		{ID: kindCommitted, Short: "committed", Name: "Committed", Reply: true},
		{ID: kindWrite, Short: "write", Name: "ordinary write", Plain: true},
		{ID: kindWritten, Short: "written", Name: "acknowledgement", Reply: true},
	}
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c, err := newCluster(cfg)
	if err != nil {
		return engine.Setup{}, err
	}
	if len(cfg.Start) > 0 {
		return engine.Setup{}, errors.New("every run begins with an empty partition; expected no start lines")
	}
	setup := engine.Setup{
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{UsesMajorities: card.AreMajorities(c.quorum), Vocabulary: chooseVocabulary},
		Checks:     checkplan.Fixed(checkplan.CompetingWrites("insert")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "instances", Title: "Paxos instances (observer)", Draw: c.drawInstances}},
		Derive:     votes.Choose(c.replicas, c.quorum),
	}
	if c.onlyQuorum || !c.quorum.Alike() { // the recipients in a round depend on the replicas' names
		setup.Unlike = []string{"replica"}
	}
	for _, id := range c.coordinators {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "coordinator", Node: coordinator{c: c}})
	}
	for _, id := range c.replicas {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "replica", Node: replica{c: c}})
	}
	return setup, nil
}

// exceedsRoundLimit reports whether the choice starts a ballot more than n rounds ahead of the
// coordinator's clock.
func exceedsRoundLimit(on engine.HostView, choice engine.Choice, n int) bool {
	co, ok := on.Node(choice.From).(coordinator)
	begins := choice.Verb == engine.CallOp || (choice.Verb == engine.FireTimer && choice.Kind == retryTimer)
	co.now = int(on.Now())
	return ok && begins && co.nextBallot(choice.From).Round > co.nextTimestamp()+n
}
