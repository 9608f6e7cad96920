package journal

import (
	_ "embed"
	"strconv"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/members"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

//go:embed rules.txt
var rulesText string

//go:embed labels.txt
var labelsText string

// Protocol returns the definition of HDFS's quorum journal.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "journal",
		Title: "HDFS's quorum journal", About: aboutText,
		Terms: vocabulary.MustTerms(termsText),
		Params: []engine.Param{
			{Name: "namenodes", Singular: "namenode", Help: "NameNodes", Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
			{Name: "journalnodes", Singular: "journalnode", Help: "JournalNodes",
				Kind: engine.Int, Default: "3", Min: 1, Max: members.Most},
			{Name: "begin", Kind: engine.Word, Default: "active", Choices: []string{"active", "standby"},
				Help: "active: NN1 is the writer of epoch 1, with its first segment open; standby: there is no writer"},
			{Name: "fencing", Kind: engine.Word, Default: "none", Choices: []string{"none", "kill"},
				Help: "kill: a NameNode kills the others before it becomes active, as sshfence does; none: it does not, " +
					"as with shell(/bin/true)"},
		},
		Roles:  roleSpecs(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Labels: vocabulary.MustLabels(labelsText),
		Limits: []engine.Limit{{Name: "recovery",
			Help: "the last phase a NameNode may reach while becoming active: 2 newEpoch, 3 prepareRecovery, 4 acceptRecovery, " +
				"5 finalizeLogSegment, 6 startLogSegment", Over: exceedsRecovery}},
		Build: buildSetup,
	}
}

func roleSpecs() []engine.Role {
	return []engine.Role{
		{ID: "namenode", Name: "NameNode", Plural: "NameNodes", Workload: engine.Workload{Think: [2]int{10, 40}, Next: nextRequest},
			Column: 0, Hue: true, Summary: []string{"role", "epoch", "answers"},
			Says:  declare.Phrases("{role}", "epoch {epoch}", "replies {answers}", "durable {durable}", "result: {told}"),
			Leads: func(n engine.Node) bool { return n.(namenode).isWriter() },
			Timers: []engine.TimerSpec{{Name: timerTimeout, Timeout: true, Ticks: [2]int{70, 70}, Bar: true,
				Help: "stop waiting for a majority; the process exits"}}, Calls: callSpecs()},
		{ID: "journalnode", Name: "JournalNode", Plural: "JournalNodes", Column: 1, Hub: true,
			Summary: []string{"lastPromisedEpoch", "segments"}, Strip: editLogStrip(),
			Says: declare.Phrases("promised {lastPromisedEpoch|0}", "accepted {accepted}")},
	}
}

func callSpecs() []engine.CallSpec {
	return []engine.CallSpec{
		{Name: opActive, Help: "become the active NameNode, restarting it if it has stopped", Refuse: validateTransition},
		{Name: opEdit, Args: []engine.ArgSpec{{Name: "number", Optional: true}},
			Help: "write a batch of one or more edits", Refuse: validateEdit},
		{Name: opRoll, Help: "finalize the segment and start the next", Refuse: validateIsActive},
		{Name: opList, Help: "list the files; the reply names the last edit that it reflects", Refuse: validateIsActive},
	}
}

func validateTransition(node engine.Node, _ []string) string {
	switch n := node.(namenode); {
	case n.phase == phaseActive:
		return "it is active"
	case n.isWaiting():
		return "it is waiting for the JournalNodes"
	}
	return ""
}

func validateIsActive(node engine.Node, _ []string) string {
	switch n := node.(namenode); {
	case n.isWaiting():
		return "it is waiting for the JournalNodes"
	case n.phase != phaseActive:
		return "it is not active"
	}
	return ""
}

func validateEdit(n engine.Node, args []string) string {
	if len(args) > 0 {
		if k, err := strconv.Atoi(args[0]); err != nil || k < 1 || k > 9 {
			return "it takes a number from 1 to 9"
		}
	}
	return validateIsActive(n, nil)
}

func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindGetState, Short: "getState", Name: "getJournalState", Plain: true},
		{ID: kindState, Short: "epoch", Alias: "state", Name: "lastPromisedEpoch", Plain: true, Reply: true},
		{ID: kindNewEpoch, Short: "newEpoch", Name: "newEpoch", Plain: true},
		{ID: kindPromised, Short: "promised", Name: "NewEpochResponse", Plain: true, Reply: true},
		{ID: kindPrepare, Short: "prepare", Name: "prepareRecovery", Plain: true},
		{ID: kindSegmentState, Short: "segment", Name: "PrepareRecoveryResponse", Plain: true, Reply: true},
		{ID: kindAccept, Short: "accept", Name: "acceptRecovery", Plain: true},
		{ID: kindAccepted, Short: "accepted", Name: "AcceptRecoveryResponse", Reply: true},
		{ID: kindDownload, Short: "getJournal", Alias: "get", Name: "GET /getJournal", Plain: true},
		{ID: kindEdits, Short: "edits", Name: "the segment's edits", Plain: true, Reply: true},
		{ID: kindFinalize, Short: "finalize", Name: "finalizeLogSegment", Plain: true},
		{ID: kindFinalized, Short: "finalized", Name: "FinalizeLogSegmentResponse", Reply: true},
		{ID: kindStart, Short: "start", Name: "startLogSegment", Plain: true},
		{ID: kindStarted, Short: "started", Name: "StartLogSegmentResponse", Reply: true},
		{ID: kindJournal, Short: "journal", Name: "journal", Plain: true},
		{ID: kindWritten, Short: "written", Name: "JournalResponse", Reply: true},
		{ID: kindFence, Short: "fence", Name: "fencing method"},
		{ID: kindFenced, Short: "fenced", Name: "result of the fencing method", Reply: true},
		{ID: kindRefused, Short: "refused", Name: "IOException", Plain: true, Reply: true},
	}
}

func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c := newCluster(cfg)
	setup := engine.Setup{
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{UsesMajorities: true, Progress: c.reportProgress, Vocabulary: chooseVocabulary},
		Checks:     &checkplan.Plan{Cases: c.listTestCases},
		Schema:     schema(),
		Moot:       c.unreachableGoals(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "log", Title: "the edit log of each JournalNode", Draw: c.drawLog}},
		Derive:     c.deriveDecided,
	}
	nodes, facts, err := c.applyStartLines(cfg.Start)
	if err != nil {
		return setup, err
	}
	setup.Facts = facts
	for i, id := range c.namenodes {
		n := namenode{cluster: c, id: id}
		if c.startsActive && i == 0 {
			n.phase, n.epoch, n.serial, n.segment, n.last = phaseActive, 1, 2, 1, 1
		}
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "namenode", Node: n})
	}
	for i, id := range c.journalnodes {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "journalnode", Node: nodes[i]})
	}
	return setup, nil
}

// exceedsRecovery reports whether c delivers a response to a NameNode that is becoming active and
// has reached its n-th call.
func exceedsRecovery(on engine.HostView, c engine.Choice, n int) bool {
	nn, ok := on.Node(c.To).(namenode)
	return ok && c.Verb == engine.DeliverMsg && nn.op.Name == opActive && nn.phase != phaseFencing && int(nn.phase) >= n
}
