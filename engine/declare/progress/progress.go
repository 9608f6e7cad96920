// Package progress is the vocabulary in which a protocol declares who waits for what, and whether it
// can still arrive. "Can" always means: without a restart, a heal or a further fault. All of it is an
// observer's knowledge. Texts have the nodes' display names; only Wait.Node and Wait.Coming are IDs.
package progress

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
)

// Surprise is an outcome that is worth pointing out although it need not violate any promised property.
type Surprise struct {
	Mark     string // a word or two for a timeline, equal in surprises of the same kind; "" for a response that is worth no stop
	Headline string // a sentence: what has happened
	Reason   string // sentences: why it can happen; "" if only a Recollection knows
	Property string // the ID of the property that it concerns, whether or not the run checks it; may be empty

	// Plural is Headline for several nodes, with "{node}" in place of their names, or "". Surprises that have the same
	// Plural and Reason share one stop, and so does one with that Plural and no Reason.
	Plural string
	// ReasonAlone takes the place of an empty Reason while the surprise shares no stop.
	ReasonAlone string
	// IsLesson asks playback to wait until the whole reason has been read, as it does for a prominent rule. Without a
	// Headline, the lesson is the step's own narration, followed by Reason.
	IsLesson bool
	// IsRepeat, without a Headline, asks playback not to wait at the step, because the user has just seen its like.
	IsRepeat bool
}

// Recollection is what a chart.Observer remembers of causes and outcomes which no single state shows.
type Recollection interface {
	// ExplainSurprise returns why the observer's last step has had a Surprise with the given Property, or nil.
	ExplainSurprise(now *engine.World, property string) ranked.Text
	// DescribeRecovery returns how the run has got over the violation that has this evidence, or the zero Recovery.
	DescribeRecovery(evidence any) Recovery
}

// Recovery says that a violation has done no lasting harm, as when a write that was on no disk arrives after all.
type Recovery struct {
	Text         string // a sentence without its full stop
	Label, Short string // for the status line
}

// Lag is the part of a log that a server has missed.
type Lag struct {
	Positions string                         // such as "slots 1 to 3"
	IsOver    func(later *engine.World) bool // reports whether the server has all of them
}

// Fate is what an outage or a repair means for the data. Its fields are sentences, and may be empty.
type Fate struct {
	Risk  string // whether data is lost, or may now be missed; it matters more than any attempt
	State string // what survives, or who has to catch up
	// IsGrave is set if Risk matters more than a property that the same step violates.
	IsGrave bool
	// NeedsRoom is set if State matters more than the news that a crashed node no longer leads.
	NeedsRoom bool
}

// Report is what can still happen in one state.
type Report struct {
	Waits []Wait // the most important first
	// Subject is what the waits cover, such as "election or commit". If it is empty, a message that no wait
	// counts may matter all the same.
	Subject string
	// Capacity says in sentences whether a new request can get a quorum. If it is empty, the protocol's
	// needs say what blocks it; see engine.Need.
	Capacity ranked.Text
	// ReadShortfall says why no new read can get a quorum, where reads have a quorum of their own. It may be empty.
	ReadShortfall ranked.Text
	// CapacityFirst is set if Capacity matters more than any one attempt: it tells the sides of a partition
	// apart, or says who can lead.
	CapacityFirst bool
	// Stranded is a sentence about who is cut off from the side that works. It may be empty.
	Stranded string
	// StrandedNodes are the nodes that Stranded names, if they are cut off from every possible leader.
	StrandedNodes []string
	// IsLeaderStuck is set if some node acts as leader, and none can commit. That matters more than Stranded.
	IsLeaderStuck bool
	// IsLeaderOutdated is set if a node acts as leader and reaches a majority, where a higher ballot or term stops it.
	IsLeaderOutdated bool
	// LacksQuorum is set if Capacity says why no new request can get a quorum.
	LacksQuorum bool
	// IsImpaired is set if some new requests cannot succeed, such as all writes, or none can be made.
	IsImpaired bool
	// IsBlocked is set if no request can finish, whether it is in progress or new.
	IsBlocked bool
	// Blockage is the reason for IsBlocked in a few words, for a status that has none. It may be empty.
	Blockage string
	// IsPerKey is set if each key has quorums of its own. LacksQuorum and IsBlocked then cover only some keys, and
	// Capacity names them, so no sentence may speak of the whole cluster.
	IsPerKey bool
	// ServedKey is the key that Capacity is about, if IsPerKey is set and all keys in use have their quorums.
	ServedKey string
	// Levels are the consistency levels that Capacity assumes, such as "writes at ONE", or "" for the defaults.
	Levels string
	// KeysWithoutQuorum are those keys in use that can be neither read nor written, if IsPerKey is set.
	KeysWithoutQuorum []string
	// Decided is a sentence about what no fault can take back, such as a chosen value. It may be empty.
	Decided string
	// MayDecideAgain is set if a decision need not be final, as when a rule of safety is switched off.
	MayDecideAgain bool
	// Decidable is a sentence about what the messages in flight can decide even if no node waits for it.
	Decidable string
	// Uninformed is who has not learned what is decided.
	Uninformed Uninformed
}

// RankCapacity returns sentences for Report.Capacity that are equally important.
func RankCapacity(lacksQuorum bool, sentences ...string) ranked.Text {
	if lacksQuorum {
		return ranked.New(ranked.Quorum, sentences...)
	}
	return ranked.New(ranked.Reason, sentences...)
}

// Uninformed lists the passive nodes, such as learners, to which the messages in flight cannot bring a decision.
type Uninformed struct {
	Nodes  []string
	Reason string // sentences: why they never learn it unless there is a new request; "" if they still may
	Remedy string // a short sentence, if there is a Reason and a new request would tell them
}

// Wait is one attempt of a node to collect replies.
type Wait struct {
	Node string
	ID   string // tells the waits of one node apart
	Goal string // completes "P1 can still …"
	// Request, such as "This put via A", replaces the node in a sentence on failure, if other requests may succeed there.
	Request string
	// IsPassive is set if the node only listens, as a learner does, so that no request depends on it.
	IsPassive bool
	// IsRival is set if it competes with the other such attempts, as ballots do, so one winner is enough.
	IsRival bool
	// Round is what the protocol calls the attempt, such as "ballot", if the node goes on with another. It may be empty.
	Round string

	Reply   Noun     // what it counts; zero if it waits for a single answer
	Missing int      // how many more it needs; 0 if size alone does not make a quorum
	Coming  []string // the sender of each reply that can still arrive and would count

	CanFinish bool   // enough can still arrive
	Cause     string // a clause after Goal that explains CanFinish, such as ": A is down"; may be empty
	DependsOn string // completes "That depends on …" if CanFinish holds only for one outcome of a race; may be empty
	Otherwise string // a sentence: what follows if too few arrive
	Obstacle  string // sentences: why no attempt of this node can finish; "" if one can
	Task      string // narrows those attempts, as "to write lunch" does; may be empty
	Recourse  string // a sentence: whom the node must ask, if it can finish only with more than Coming
	Preempted string // a sentence: why this attempt will lose even with its replies; may be empty
}

// CanWin reports whether the waiting node can still succeed: enough replies can arrive, and nothing, such as a
// higher ballot, has preempted its attempt.
func (w *Wait) CanWin() bool { return w.CanFinish && w.Preempted == "" }

// Noun is a word in the singular and the plural.
type Noun struct{ One, Many string }

// Shortfall is a lack of nodes for a quorum. It has their display names.
type Shortfall struct {
	Asker     string   // the node that is cut off from the others; "" if too few are up
	Available []string // the nodes that are up, or that Asker reaches
	Down      []string // named if none is available
	Among     string   // the nodes that count, such as "the voters", if not all do
	IsOneWay  bool     // Asker can send to more nodes than Available, but cannot hear from them
	Rule      string   // such as "a quorum is 2"
}

// String returns the whole text of Explain.
func (s Shortfall) String() string { return s.Explain().String() }

// Explain says why a node cannot get a quorum: "Only A3 is up, and a quorum is 2."
func (s Shortfall) Explain() ranked.Text {
	rule := ", and " + s.Rule + "."
	if s.Asker != "" { // crashes affect all nodes alike, so cut links are to blame
		return ranked.New(ranked.Reason, s.describePartition()+rule)
	}
	return ranked.New(ranked.Reason, s.describeCrashes()+rule)
}

// describeCrashes returns a clause such as "Only A3 is up".
func (s Shortfall) describeCrashes() string {
	if len(s.Available) == 0 {
		return prose.List(s.Down) + prose.Plural(len(s.Down), " is down", " are down")
	}

	up := prose.List(s.Available) + prose.Plural(len(s.Available), " is up", " are up")
	if s.Among != "" {
		return "Of " + s.Among + ", only " + up
	}
	return "Only " + up
}

// describePartition returns a clause such as "P1 reaches only A3" about s.Asker, the node that needs a quorum.
func (s Shortfall) describePartition() string {
	reachable := prose.List(s.Available)
	if i := slices.Index(s.Available, s.Asker); i >= 0 {
		reachable = prose.List(slices.Concat([]string{"itself"}, s.Available[:i], s.Available[i+1:]))
	}
	scope := ""
	if s.Among != "" {
		scope = "Of " + s.Among + ", "
	}

	switch {
	case s.IsOneWay && reachable == "":
		return "No reply reaches " + s.Asker
	case s.IsOneWay:
		return scope + s.Asker + " gets replies only from " + reachable
	case reachable == "" && s.Among != "":
		return s.Asker + " reaches none of " + s.Among
	case reachable == "":
		return s.Asker + " is cut off"
	}
	return scope + s.Asker + " reaches only " + reachable
}
