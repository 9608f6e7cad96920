package raft

import (
	"slices"
	"strings"

	"synod/engine/variant"
	"synod/internal/prose"
	"synod/paxos/internal/formula"
)

// site is a place in a server's code at which mutations apply: a handler, a procedure, or the sending
// of a message.
type site struct {
	name, help string
	values     []siteValue
	assigns    access
	locals     []string // see localVariables
	receives   string   // a handler's message
	sends      string   // the message of a site that sends one
	did        string   // a handler's event, to follow the server's name
}

// siteValue is a decision or a number that a site computes.
type siteValue struct {
	name string
	kind formula.Kind
	help string
}

// access is how much of the state the mutations of a site may assign. Each level includes those
// before it.
type access uint8

const (
	assignsNothing access = iota
	assignsExtras         // extra variables
	assignsFields         // the state variables that change nothing else
	assignsAll            // also the role, the log and the commit index
)

func decision(name, help string) siteValue { return siteValue{name, formula.Bool, help} }
func number(name, help string) siteValue   { return siteValue{name, formula.Number, help} }

// The values that several sites have.
var (
	valuePanics = decision("panics",
		"the server halts, as on a failed assertion; tested before a handler, and at the end of another site")
	valueHandled     = decision("handled", "the handler runs; otherwise the message or timeout is ignored")
	valueResetsTimer = decision("resetsTimer", "the election timer starts again")
	valueAdoptsTerm  = decision("adoptsTerm", "the server enters the message's term as a follower that has not voted")
	valueSent        = decision("sent", "the message is sent")
)

func messageHandler(message string, values ...siteValue) site {
	return site{name: "on" + message, help: "a server receives it", receives: message,
		did: "receives " + message, values: values, assigns: assignsAll}
}

func eventHandler(name, did string, values ...siteValue) site {
	return site{name: name, help: "a server " + did, did: did, values: values, assigns: assignsAll}
}

// sites lists the handlers, the procedures and the messages.
var sites = slices.Concat(handlerSites(), procedureSites(), messageSites())

func handlerSites() []site {
	voter := []siteValue{
		decision("leaderActive", "the candidate is turned down because a leader is active"),
		decision("upToDate", "the candidate's log is at least as up-to-date"),
		decision("granted", "the vote is granted"),
	}
	counted := decision("counted", "the reply is added to votes")
	current, stepsDown := decision("current", "the sender's term is not stale"),
		decision("stepsDown", "a candidate or leader becomes a follower")
	return []site{
		eventHandler("onElectionTimeout", "reaches its election timeout", decision("campaigns", "it starts an election or a pre-vote"),
			decision("preVotes", "it starts with a pre-vote")),
		messageHandler("RequestVote", voter...),
		messageHandler("RequestVoteReply", counted),
		messageHandler("PreVote", voter...),
		messageHandler("PreVoteReply", counted),
		eventHandler("onHeartbeatTimeout", "is due to send heartbeats"),
		messageHandler("AppendEntries", current, stepsDown,
			decision("consistent", "the log has the previous entry"),
			number("keep", "how many entries of the log remain; the rest is truncated"),
			number("skip", "how many of the message's entries are skipped, after those that the snapshot covers; the rest is appended"),
			number("commitTo", "the commit index after the entries are accepted")),
		messageHandler("AppendEntriesReply", decision("current", "a leader takes the reply for one of its own term")),
		messageHandler("InstallSnapshot", current, stepsDown,
			decision("installed", "the snapshot is new to the server"), decision("keepsTail", "the entries after the snapshot remain")),
		eventHandler("onCompact", "compacts its log", number("index", "the last entry in the snapshot"),
			number("stateIndex", "the last entry whose effect the snapshot has, with machine: keys or queue")),
		messageHandler("ClientRequest", decision("served", "the server serves it as a leader would")),
		messageHandler("ReadHeartbeat"),
		messageHandler("ReadHeartbeatReply"),
		messageHandler("TimeoutNow", decision("campaigns", "it starts an election")),
		eventHandler("onTransferTimeout", "finds that a leadership transfer has timed out"),
		eventHandler("onCheckQuorum", "checks that it still hears from a majority"),
		eventHandler("onLeaseEvent", "handles a client's lease or subscription"),
		{name: "onBackground", did: "does its background work", assigns: assignsAll,
			help: "happens at any time and does nothing by itself; for work that lags, " +
				"such as a disk write or applying entries, or for a fault that comes and goes"},
		eventHandler("onCrash", "crashes"),
		eventHandler("onRestart", "restarts"),
		{name: "step", help: "any handler has ended", assigns: assignsAll},
	}
}

func procedureSites() []site {
	return []site{
		{name: "becomeFollower", help: "a server has stepped down or entered a term", assigns: assignsFields},
		{name: "becomeCandidate", help: "a candidate has voted for itself, and is about to request votes", assigns: assignsFields},
		{name: "becomeLeader", help: "a new leader has initialized nextIndex and matchIndex", assigns: assignsFields,
			values: []siteValue{decision("noop", "it appends a no-op"), decision("replicates", "it sends AppendEntries at once")}},
		{name: "propose", help: "a leader appends a client's entry", assigns: assignsFields,
			values: []siteValue{{"term", formula.Term, "the entry's term"}, decision("commits", "it tries to commit at once"),
				decision("replicates", "it sends AppendEntries at once")}},
		{name: "replicate", help: "a leader sends entries or a snapshot to peer; afterwards index is the last index sent",
			assigns: assignsFields, locals: []string{"index"},
			values: []siteValue{decision("snapshot", "it sends its snapshot"), number("firstIndex", "the first entry sent"),
				number("lastIndex", "the last entry sent")}},
		{name: "appendAccepted", help: "a leader has raised matchIndex and nextIndex", assigns: assignsFields,
			values: []siteValue{decision("continues", "it sends the next batch"), decision("commits", "it tries to commit")}},
		{name: "appendRejected", help: "a leader has lowered nextIndex", assigns: assignsFields,
			values: []siteValue{decision("retries", "it sends AppendEntries again at once")}},
		{name: "commit", help: "a leader tries to commit up to index", locals: []string{"index"},
			values: []siteValue{number("index", "the highest index that a majority stores"),
				decision("allowed", "that entry is of the current term"),
				decision("stepsDown", "it steps down, because its removal is committed")}},
		{name: "apply", help: "a server is about to apply the entry at index; config is the members that the entry names, if any",
			assigns: assignsExtras, locals: []string{"index", "config"},
			values: []siteValue{decision("applied", "it reaches the state machine of machine: keys or queue"),
				decision("answered", "a waiting client gets its reply")}},
		{name: "quorum", help: "a server asks whether acks, the servers that have agreed, are enough", locals: []string{"acks", "index"},
			values: []siteValue{decision("any", "for any of the following"), decision("election", "to win an election or a pre-vote"),
				decision("commit", "to commit index"),
				decision("read", "to answer a read"), decision("check", "to pass the check of check-quorum")}},
		{name: "read", help: "a server serves a read",
			values: []siteValue{decision("ready", "the leader has committed an entry of its term"),
				decision("local", "it answers at once, as under a lease"),
				number("index", "the entry after which the state machine is read, on any server")}},
		{name: "changeConfig", help: "a leader is asked to change the members",
			values: []siteValue{decision("pending", "another change may be in progress"), decision("allowed", "it proposes the change")}},
		{name: "transfer", help: "a leader transfers its leadership to peer",
			values: []siteValue{decision("caughtUp", "peer has the whole log, and gets TimeoutNow")}},
	}
}

func messageSites() (all []site) {
	for _, m := range messageTypes {
		at := site{name: m.name, help: "a server sends it to peer", sends: m.name, assigns: assignsExtras}
		for _, f := range m.fields {
			if f.write != nil {
				at.values = append(at.values, siteValue{name: f.name, kind: f.kind})
			}
		}
		if len(at.values) > 0 {
			all = append(all, at)
		}
	}
	return all
}

func findSite(name string) *site {
	for _, at := range sites {
		if at.name == name {
			return &at
		}
	}
	return nil
}

func siteNames() (names []string) {
	for _, at := range sites {
		names = append(names, at.name)
	}
	return names
}

// allValues returns the site's own values, and those that it shares with others of its sort.
func (at *site) allValues() []siteValue {
	values := slices.Clone(at.values)
	if at.did != "" && at.name != "onCrash" && at.name != "onRestart" && at.name != "onBackground" {
		values = append(values, valueHandled)
	}
	if at.receives != "" && at.receives != "ClientRequest" {
		values = append(values, valueAdoptsTerm, valueResetsTimer)
	}
	if at.sends != "" {
		values = append(values, valueSent)
	}
	if at.assigns >= assignsExtras && at.name != "onCrash" {
		values = append(values, valuePanics)
	}
	return values
}

// mutationHelp returns the reference of the names in mutations.
func mutationHelp() (help []variant.MutationHelp) {
	add := func(topic, name, text string) {
		help = append(help, variant.MutationHelp{Topic: topic, Name: name, Help: text})
	}
	for _, at := range sites {
		topic := "procedures"
		switch {
		case at.sends != "":
			add("messages, as they are sent to peer", at.name, at.listValues())
			continue
		case at.assigns == assignsAll:
			topic = "handlers"
		}
		add(topic, at.name, at.help)
		for _, v := range at.values {
			add(topic, "  ."+v.name, v.help)
		}
	}
	const shared = "values that several sites have"
	add(shared, "."+valueHandled.name, "handlers of messages and timeouts: "+valueHandled.help)
	add(shared, "."+valueAdoptsTerm.name, "handlers of a server's message: "+valueAdoptsTerm.help)
	add(shared, "."+valueResetsTimer.name, "handlers of a server's message: "+valueResetsTimer.help)
	add(shared, "."+valueSent.name, "messages: "+valueSent.help)
	add(shared, "."+valuePanics.name, "sites that have extra variables, but onCrash: "+valuePanics.help)
	add(shared, ".$NAME", "handlers, messages, and "+listProcedures(assignsExtras)+
		": an extra variable; 0, false or none at first and after a crash")
	return append(help, variableHelp()...)
}

func (at *site) listValues() string {
	return prose.JoinFunc(at.values, " ", func(v siteValue) string { return "." + v.name })
}

// listProcedures names the procedures that have at least the given access.
func listProcedures(needs access) string {
	var names []string
	for _, at := range procedureSites() {
		if at.assigns >= needs {
			names = append(names, at.name)
		}
	}
	return strings.Join(names, ", ")
}
