package engine

import (
	"strings"

	"synod/engine/panel"
	"synod/engine/variant"
	"synod/engine/vocabulary"
)

// Protocol declares a protocol: everything that the UI, .synod files and the model checker need to
// know about it. Adding a protocol requires no change to any of them.
type Protocol struct {
	Name   string // as written in a file header, such as "paxos"
	Title  string
	About  string // optional notes for scenario authors, in paragraphs
	Params []Param
	Roles  []Role // in display order
	Kinds  []Kind // message kinds
	Facts  []FactKind
	Rules  []Rule
	Limits []Limit
	Labels []vocabulary.LabelSet // alternative vocabularies
	Terms  []vocabulary.Term     // glossary
	Tools  []Tool
	// Ring arranges the nodes of the first role in a circle. Otherwise each role has a column, and messages are drawn
	// next to the hub role.
	Ring bool
	// Mutable documents the names in Config.Mutations. If it is empty, there may be no mutations.
	Mutable []variant.MutationHelp
	// Outside declares that the nodes are proxies for external programs. Such nodes
	// remember every input, so the model checker keeps the file's network and checks its limits
	// after every state. What a recording needs of them is in [World.Kept].
	Outside bool
	// Play is the configuration of an unscripted cluster, where it differs from the defaults. Its
	// Settings, Network, Promised, About and Names are used. Names may list more nodes than there
	// are; a configuration that has only such names gets them for all of its nodes.
	Play Config
	// Build returns the nodes and properties for a configuration, which has already been validated
	// against Params and Rules.
	Build func(cfg Config) (Setup, error)
	// StartIDs, if set, returns a start line with id applied to the words that name nodes. Otherwise
	// display names are replaced in the whole line, even in keys and values.
	StartIDs func(line string, id func(name string) string) string
	// PinStart, if set, returns the start lines of a recording with an earlier [variant.EncodingVersion], rewritten
	// one for one so that they mean what they meant then. id is as in StartIDs.
	PinStart func(lines []string, encoding int, id func(name string) string) []string
	// IsNoOp, if set, reports whether the value of a Cell or Fact is a log entry without a command.
	// Headlines and comparisons call such a value "no-op".
	IsNoOp func(value string) bool
	// NoValue is the value that stands for none, such as the result of reading an absent key. The default is "nothing".
	NoValue string
	// fieldLabels is set by Labelled.
	fieldLabels []vocabulary.Label
	// displayNames is set in the protocol of a system that has Config.Names.
	displayNames []vocabulary.Name
	hostNames    []vocabulary.Name                             // the nodes that go by the name of their host; see Setup.NamedByHost
	nameReplacer *vocabulary.Replacer                          // applies Setup.Notation, and replaces IDs with those names
	format       func(w *World, form, key, text string) string // Setup.Format
	world        *World                                        // set by World.Protocol
}

// Setup is a protocol instantiated for one configuration: the result of Protocol.Build. Its
// functions may close over the configuration, which never changes.
type Setup struct {
	Nodes      []NodeSpec
	Properties []Property
	Needs      []Need
	Panels     []Panel
	Gauges     []Gauge
	// Status, if set, summarizes a state for the status line, most important item first. It is called
	// for every frame. The view itself reports who leads; see Role.Leads.
	Status func(w *World) []Status
	// HashRing, if set, places the key in use on a ring that the network view draws. It is called for
	// every frame.
	HashRing func(w *World) HashRing
	// Notation, if set, rewrites a text for display: it replaces the notation of fields and messages,
	// on which files and fingerprints depend, with one that is easier to read. It must leave its own
	// output unchanged. See Protocol.Named.
	Notation func(text string) string
	// Format, if set, does the same for one text whose form is known, and so never for a sentence. The
	// form is "field" with the field's ID as key, "message KIND" or "fact KIND" with their keys, or a
	// word of Rule.Args. w is the state on display, or nil. It returns any other text unchanged.
	Format func(w *World, form, key, text string) string
	// Card, if set, replaces the Card methods of the nodes, for cards that show what only an observer of
	// the run knows.
	Card func(w *World, id NodeID) Card
	// Display, if set, is a *declare.Display: what captions, pictures and automatic clients know about the protocol
	// besides its cards. Checks, if set, is a *checkplan.Plan: what the model checker tries by default. Their packages,
	// engine/declare and engine/declare/checkplan, import this one, which therefore cannot name the types.
	Display, Checks any
	// NamedByHost displays each node by the name of its host, unless it has a name of its own.
	NamedByHost bool
	Schema      Schema
	// Derive, if set, is called for each new fact and may conclude further facts, such as "chosen"
	// from a quorum of votes. The conclusions must depend only on the set of facts, not on their
	// order.
	Derive func(before Facts, fresh Fact, conclude func(Fact))
	// Facts are the initial facts, such as the votes that start lines describe. Derive is applied
	// to them.
	Facts []Fact
	// First and Open are the initial register values and unfinished operations; see History.
	First []First
	Open  []Op
	// Stamped is the highest timestamp in the initial state. All clocks start at Stamped-1, as if
	// the node that issued it had also issued the previous one.
	Stamped int64
	// Adapt, if set, is called for every node after an assumption that was built as this setup, with the node's state
	// before and after it. It returns a state that is consistent with the assumption, or nil to keep after. Of the
	// effects, only the rules count.
	Adapt func(before, after Node, fx *Effects) Node
	// Unlike lists the roles for which Role.Alike and Role.Sink do not apply in this configuration.
	Unlike []string
	// AlikeRoutes declares that the nodes of CallSpec.Via differ only in their names in the initial
	// state. Unlike with Role.Alike, messages, facts and the client history may name them.
	AlikeRoutes bool
	// Settled, if set, reports whether neither the pending operations of h nor the calls that are left
	// can exercise or violate the OnHistory property with the given ID. With an empty ID, it reports
	// whether the history can no longer change. The model checker ends a run there.
	Settled func(property string, h History, left []Choice) bool
	// Lacks names the guarantees that this configuration lacks apart from switched-off rules, such
	// as intersecting quorums. Rules may have variants for them; see Instead.
	Lacks []string
	// Moot lists the properties that cannot be exercised in this configuration, such as one about
	// siblings when none are kept. They are checked only if Config.About names them or no other
	// property is left.
	Moot []string
	// Timed lists the Sometimes properties that are reachable only after a timer fires. With
	// Menu.NoFire, a search need not reach them unless the file lists its properties.
	Timed []string
	// Clockless declares that nothing in this configuration depends on clock readings, so a search
	// without clock advances is complete.
	Clockless bool
	// ClockTick is the length of one tick of the hosts' clocks in ticks of simulated time; 0 means 1.
	// It lets a short lease, which keeps a search small, outlast a round trip; see TimerSpec.Ticks.
	ClockTick int
	// Numbering, if set, declares the ballots or terms of this configuration for liveness checks.
	Numbering *Numbering
	// Notes are remarks about this configuration for the user, such as "R + W is not more than N".
	Notes []string
}

// NodeSpec declares one node and its initial state.
type NodeSpec struct {
	ID   NodeID
	Role string // the ID of a declared Role
	Host HostID // defaults to ID
	Node Node
	// Arm lists the timers that are armed in the initial state.
	Arm []string
	// Begins gives the node the input Begin before the first step.
	Begins bool
}

// Role declares one type of node.
type Role struct {
	ID     string // such as "acceptor"
	Name   string // display name; defaults to ID
	Plural string
	Column int  // position from the left
	Hub    bool // messages in flight are drawn next to its nodes
	Hue    bool // each of its nodes has its own colour
	Client bool // its nodes are outside the system; the fault model never crashes a host with only clients
	Alike  bool // its nodes are symmetric: they differ only in their IDs; nodes that store those IDs must implement Renamer
	Sink   bool // its nodes only receive, and all receive the same messages, as learners do
	Clock  bool // its nodes read the host's clock, which makes the clock part of the state
	Peers  bool // its nodes send messages to each other, so the network view gives each a row
	// SinkFacts, if set, lists all kinds of facts that the nodes of a Sink role record; Setup.Derive must
	// not use them. The model checker may then omit these nodes if the question reads none of the kinds.
	SinkFacts []string
	// Leads, if set, reports whether a node considers itself the leader. Expressions read it as
	// leader() and leaders().
	Leads  func(n Node) bool
	Losses []Loss
	Calls  []CallSpec
	// Timers describes the role's timers.
	Timers []TimerSpec
	// Implied, if set, returns the timers that follow from a node's state.
	Implied func(n Node) []ImpliedTimer
	// Suspends, if set, reports whether an armed or implied timer of the node stands still in
	// simulated time, as a leader's election timer does. When the timer resumes, it starts from the
	// beginning. The function may inspect other nodes, to replace pings that the model leaves out.
	Suspends func(w *World, id NodeID, timer string) bool
	// Workload declares the requests that its nodes keep issuing in simulated time.
	Workload Workload
	// Early, if set, reports whether a timer of the node would wrongly suspect another node that is
	// alive and reachable, as a follower's election timer would under a working leader. A liveness
	// check that assumes no early timeouts does not fire it, so it must be false wherever nothing but
	// the timer would restore progress.
	Early func(w *World, id NodeID, timer string) bool
	// Summary lists the IDs of the fields to show on a small screen; empty means all.
	Summary []string
	// Strip, if set, draws the nodes as rows of a state grid instead of boxes of fields.
	Strip *Strip
	// Says describes what a node is doing in a few short phrases for pictures, such as "1.P1 asks
	// for pear"; see declare.Phrases. If it is nil, pictures show the Summary fields that the Strip does
	// not.
	Says func(n Node) []string
}

// Loss declares a kind of data loss in a crash, such as losing the disk. Every role supports
// [Volatile] without declaring it.
type Loss struct {
	ID   string
	Help string
}

// CallSpec declares an operation that a client may call on a node.
type CallSpec struct {
	Name string
	Args []ArgSpec
	Help string
	// Refuse, if set, returns the reason why the node cannot accept the call now, or "" if it can. A remedy
	// may follow after "; ".
	Refuse func(n Node, args []string) string
	// Via, if set, returns the nodes that the caller n may send the request to. The operation must
	// accept 'via NODE' as its last arguments. With Menu.AnyVia, a call that names no node is
	// offered once for each.
	Via func(n Node) []NodeID
}

// ArgSpec declares one argument of an operation.
type ArgSpec struct {
	Name     string
	Optional bool
}

// TimerSpec describes a timer for the user.
type TimerSpec struct {
	Name string // may end in AnyNode
	Help string
	// Ticks is the inclusive range from which the timer's duration is drawn in simulated time, where
	// a message takes 8 to 13 ticks. Zero means 60 to 120. A timer that is set with ArmAt follows
	// the host's clock instead. Searches ignore it.
	Ticks [2]int
	// Periodic marks a timer that only polls or retransmits, such as a heartbeat. If no timeout fires
	// early, a liveness check fires other timers only once the periodic ones have no further effect.
	Periodic bool
	Timeout  bool // when it fires, the node "times out", and the timer's name is left out
	Bar      bool // the remaining time is worth drawing, as for an election timeout
	// Arg, if set, names a positive number that a script may give the timer, such as the round in
	// "fire P1 retry 5". Searches and simulated time give none.
	Arg string
}

// AnyNode is a placeholder for a node ID at the end of TimerSpec.Name and anywhere in
// TimerSpec.Help: "lost-NODE" describes the timers "lost-A1" and "lost-A2".
const AnyNode = "NODE"

// Timer returns the description of the named timer, or the zero value if the role declares none.
func (r *Role) Timer(name string) TimerSpec {
	for _, t := range r.Timers {
		prefix, hasAnyNode := strings.CutSuffix(t.Name, AnyNode)
		if node, hasPrefix := strings.CutPrefix(name, prefix); t.Name == name || (hasAnyNode && hasPrefix) {
			t.Name, t.Help = name, strings.ReplaceAll(t.Help, AnyNode, node)
			return t
		}
	}
	return TimerSpec{}
}

// Kind declares a kind of message.
type Kind struct {
	ID    string // as returned by Body.Kind: "promise"
	Short string // its name in lists and diagrams; defaults to ID
	Alias string // another name that users may type: "1b"
	Name  string
	Plain bool // display its text without parentheses
	Reply bool // it answers a request, and its receiver reacts only by sending; enables the RPC reduction
	// Advisory declares that the message causes nothing that a timer could not also cause, as with
	// a nack. The model checker may omit such messages.
	Advisory bool
}

// FactKind declares a kind of fact.
type FactKind struct {
	ID        string
	Glyph     string // optional symbol on timelines, such as "★"
	Milestone bool   // gets its own line in a sequence diagram
	Says      string // template with {node}, {key} and {value}, such as "chosen: {value} in {key}"
	Done      string // optional past participle: "chosen", as in "nothing was chosen"
	// Predicate, if set, is a template like Says for what a decided value is: "chosen in slot {key}". A comparison then
	// says "pear is chosen in slot 1".
	Predicate string
	// Decision, if set, is the word with which the network view highlights the quorums of a step that
	// records such a fact: "chosen", "elected". See Quorum and Effects.Quorum.
	Decision string
	// FormatValue, if set, returns the text for {value} in Says.
	FormatValue func(value string) string
	// Less, if set, orders the facts of one node, for Facts.Top.
	Less func(a, b Fact) bool
	// Quorum, if set, returns the nodes of the quorum from which the fact f was derived.
	Quorum func(before Facts, f Fact) []NodeID
	// DescribeQuorum, if set, returns that quorum's fields other than By and Nodes.
	DescribeQuorum func(f Fact) Quorum
	// Headline, Reason and Mark make its step a key moment, like those of a [Rule]. In these templates, {quorum}
	// lists the nodes that Quorum returns, and {again} is " again" if the last such fact had the same value.
	Headline, Reason, Mark string
}

// Limit declares a protocol-specific bound that keeps a search finite, such as the number of
// ballots per proposer.
type Limit struct {
	Name    string
	Help    string
	Default int // the bound that a search uses by default, counted from its start state; 0 means unbounded
	// Over reports whether taking c would exceed the bound n. It may inspect only the host that c
	// acts on.
	Over func(on HostView, c Choice, n int) bool
}

// Need is a precondition of progress, such as a reachable quorum. Missing returns one line for each
// thing that is lacking in w, or nothing if the need is met.
type Need struct {
	ID        string
	Statement string
	Missing   func(w *World) []string
}

// Panel is a protocol-specific view that the UI can show.
type Panel struct {
	ID    string
	Title string
	Draw  func(w *World, selected NodeID) panel.Doc
}

// Role returns the role with the given ID, or nil.
func (p *Protocol) Role(id string) *Role {
	for i := range p.Roles {
		if p.Roles[i].ID == id {
			return &p.Roles[i]
		}
	}
	return nil
}

// Kind returns the message kind with the given ID, or nil.
func (p *Protocol) Kind(id string) *Kind {
	for i := range p.Kinds {
		if p.Kinds[i].ID == id {
			return &p.Kinds[i]
		}
	}
	return nil
}

// Fact returns the fact kind with the given ID, or nil.
func (p *Protocol) Fact(id string) *FactKind {
	for i := range p.Facts {
		if p.Facts[i].ID == id {
			return &p.Facts[i]
		}
	}
	return nil
}

// Rule returns the rule with the given ID, or nil.
func (p *Protocol) Rule(id string) *Rule {
	for i := range p.Rules {
		if p.Rules[i].ID == id {
			return p.Rules[i].in(p.world)
		}
	}
	return nil
}

// KindNames returns the IDs of the message kinds.
func (p *Protocol) KindNames() (names []string) {
	for i := range p.Kinds {
		names = append(names, p.Kinds[i].ID)
	}
	return names
}

// Gauge is a metric that is computed from a state, such as the number of ballots without a
// decision.
type Gauge struct {
	ID   string
	Name string // shown after the number: "ballots without a decision"
	// From is the lowest value worth showing in a picture.
	From int
	Read func(w *World) int
}
