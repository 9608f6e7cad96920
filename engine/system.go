package engine

import (
	"fmt"
	"slices"

	"synod/internal/prose"
	"synod/internal/usertext"
)

// System is the constant part of all states of a run: the protocol, its configuration, and the
// placement of nodes on hosts.
type System struct {
	protocol   *Protocol // with labels, display names and rule variants applied
	declared   *Protocol
	cfg        Config
	built      Setup // as returned by Build
	setup      Setup // with labels and display names applied
	nodes      []NodeSpec
	hosts      []HostID
	byNode     map[NodeID]int
	byHost     map[HostID]int
	hostOf     []int   // by node index
	nodesOn    [][]int // by host index
	roles      []*Role // by node index
	readsClock []bool  // by host index: some role on the host reads the clock
	properties []Property
	userWords  func(h History, word string) bool // for display; see World.isUserWord
}

const maxNodes = 64

// New returns the initial state of a protocol under a configuration. Errors in the protocol itself
// take precedence and are reported together; an invalid configuration usually gives a *ConfigError.
func New(p *Protocol, cfg Config) (w *World, err error) {
	setup, err := p.buildSetup(&cfg)
	if err != nil {
		return nil, err
	}
	labelled, err := p.Labelled(cfg.Labels)
	if err != nil {
		return nil, err
	}
	cfg.Names = p.fitNames(cfg.Names, setup.Nodes)
	sys := &System{protocol: labelled.forConfig(cfg, setup), declared: p, cfg: cfg, built: setup, nodes: setup.Nodes}
	sys.setup = setup.withLabelWords(labelled.LabelSet(cfg.Labels)).withDisplayNames(sys.protocol)
	sys.userWords = sys.newUserWords()
	sys.assignHosts()
	if err := sys.checkNames(); err != nil {
		return nil, err
	}
	if err := sys.selectProperties(); err != nil {
		return nil, err
	}
	if err := sys.checkMenu(); err != nil {
		return nil, err
	}
	return sys.initialWorld()
}

// assignHosts builds the tables that relate nodes, hosts and roles.
func (sys *System) assignHosts() {
	sys.byNode, sys.byHost = map[NodeID]int{}, map[HostID]int{}
	for i := range sys.nodes {
		spec := &sys.nodes[i]
		if spec.Host == "" {
			spec.Host = HostID(spec.ID)
		}
		role := sys.protocol.Role(spec.Role)
		h, known := sys.byHost[spec.Host]
		if !known {
			h = len(sys.hosts)
			sys.byHost[spec.Host] = h
			sys.hosts = append(sys.hosts, spec.Host)
			sys.nodesOn = append(sys.nodesOn, nil)
			sys.readsClock = append(sys.readsClock, false)
		}
		sys.byNode[spec.ID] = i
		sys.hostOf = append(sys.hostOf, h)
		sys.nodesOn[h] = append(sys.nodesOn[h], i)
		sys.roles = append(sys.roles, role)
		sys.readsClock[h] = sys.readsClock[h] || role.Clock
	}
}

// selectProperties sets sys.properties to those that the configuration asks for, without the moot
// ones. A property that is asked for by name and is off stays, so that it is reported as off.
func (sys *System) selectProperties() error {
	all := sys.setup.Properties
	sys.properties = nil
	var ids []string
	for _, p := range all {
		ids = append(ids, p.ID)
	}
	wanted := sys.cfg.Promised
	if wanted == nil {
		wanted = ids
	}
	var moot []Property
	for _, id := range wanted {
		switch i := slices.Index(ids, id); {
		case i < 0:
			return configErrorf("properties", id, "protocol %s has no property '%s'; expected %s",
				sys.protocol.Name, id, usertext.Nearest(id, ids))
		case sys.Moot(id) && id != sys.cfg.About && (all[i].Off == "" || sys.cfg.Promised == nil):
			moot = append(moot, all[i])
		default:
			sys.properties = append(sys.properties, all[i])
		}
	}
	if len(sys.properties) == 0 { // otherwise the file would pass with no property at all
		sys.properties = moot
	}
	if about := sys.cfg.About; about != "" && !slices.Contains(wanted, about) {
		return configErrorf("about", "", "'about' names '%s', which is not among the scenario's properties; expected %s",
			about, usertext.Nearest(about, wanted))
	}
	return nil
}

func (sys *System) initialWorld() (w *World, err error) {
	f := validator{protocolName: sys.protocol.Name}
	defer f.recoverPanic(&err, "the initial state")
	w = &World{sys: sys, slots: make([]slot, len(sys.nodes)), hosts: make([]hostState, len(sys.hosts)),
		facts: Facts{protocol: sys.protocol}}
	w.flight = newMessageQueue(sys.cfg.Network, nil)
	var scratch []byte
	for i, spec := range sys.nodes {
		s := slot{node: spec.Node}
		for _, name := range spec.Arm {
			s.timers = setTimer(s.timers, timerChange{name: name, at: anyTime})
		}
		s.hash, scratch = hashSlot(i, s, scratch)
		spec.Node.Fields() // fail early if Fields panics
		w.slots[i] = s
		w.fp += s.hash
	}
	for h := range w.hosts {
		w.hosts[h].clock = max(0, sys.setup.Stamped-1)
		w.fp += sys.hashHostState(h, w.hosts[h])
	}
	for _, f := range sys.setup.Facts {
		w.addInitialFact(f)
	}
	if len(sys.setup.First)+len(sys.setup.Open) > 0 {
		w.history.start = &sys.setup
	}
	return w.runBeginInputs()
}

// runBeginInputs gives the input Begin to the nodes that ask for it. Their messages are in flight
// in the initial state, and the step count stays 0.
func (w *World) runBeginInputs() (*World, error) {
	for n, spec := range w.sys.nodes {
		if !spec.Begins {
			continue
		}
		var s Step
		w.steps = -1
		s.reset(w, Choice{})
		if err := s.stepNodeAndDrain(n, Input{Kind: Begin}); err != nil {
			return nil, fmt.Errorf("the protocol '%s': at the start, %s", w.sys.protocol.Name, err.(*Refusal).Reason)
		}
		s.finishStep()
		w = s.World()
	}
	return w, nil
}

// addInitialFact adds a fact and those derived from it to a state that is under construction.
func (w *World) addInitialFact(f Fact) {
	if w.facts.Has(f) {
		return
	}
	before := w.facts
	t, _ := f.hash(nil)
	w.facts, w.fp = before.withFact(f), w.fp+t
	if derive := w.sys.setup.Derive; derive != nil {
		derive(before, f, w.addInitialFact)
	}
}

// Protocol returns the protocol, with the configuration's labels and display names applied.
func (sys *System) Protocol() *Protocol { return sys.protocol }

// Config returns the configuration.
func (sys *System) Config() Config { return sys.cfg }

// Lacks reports whether id is a rule that is switched off, or is listed in Setup.Lacks.
func (sys *System) Lacks(id string) bool {
	return !sys.cfg.On(id) || slices.Contains(sys.setup.Lacks, id)
}

// Moot reports whether a property cannot be exercised in this configuration; see Setup.Moot.
func (sys *System) Moot(property string) bool { return slices.Contains(sys.setup.Moot, property) }

// Awaits reports whether a search is expected to reach a Sometimes property; see Setup.Timed.
func (sys *System) Awaits(property string) bool {
	return sys.cfg.Promised != nil || !sys.cfg.Menu.NoFire || !slices.Contains(sys.setup.Timed, property)
}

// Clocks reports whether any node's behaviour may depend on a clock reading.
func (sys *System) Clocks() bool {
	return !sys.setup.Clockless && slices.Contains(sys.readsClock, true)
}

// Disks reports whether any node has a Durable field.
func (w *World) Disks() bool {
	durable := func(f Field) bool { return f.Durable }
	return slices.ContainsFunc(w.slots, func(s slot) bool { return slices.ContainsFunc(s.node.Fields(), durable) })
}

// Nodes returns the nodes, in the order that Build gave them.
func (sys *System) Nodes() []NodeSpec { return sys.nodes }

// Hosts returns the hosts, in the order of their first nodes.
func (sys *System) Hosts() []HostID { return sys.hosts }

// NodesOn returns the nodes that run on a host.
func (sys *System) NodesOn(h HostID) []NodeID {
	var ids []NodeID
	if i, ok := sys.byHost[h]; ok {
		for _, n := range sys.nodesOn[i] {
			ids = append(ids, sys.nodes[n].ID)
		}
	}
	return ids
}

// Role returns the role of a node, or nil if there is no such node.
func (sys *System) Role(id NodeID) *Role {
	if i, ok := sys.byNode[id]; ok {
		return sys.roles[i]
	}
	return nil
}

// HostOf returns the host of a node, or "" if there is no such node.
func (sys *System) HostOf(id NodeID) HostID {
	if i, ok := sys.byNode[id]; ok {
		return sys.nodes[i].Host
	}
	return ""
}

// Properties returns the properties that are checked in this configuration.
func (sys *System) Properties() []Property { return sys.properties }

// AllProperties returns all properties that Build returned, whether or not they are checked.
func (sys *System) AllProperties() []Property { return sys.setup.Properties }

// Needs returns the preconditions of progress.
func (sys *System) Needs() []Need { return sys.setup.Needs }

// Panels returns the protocol-specific views.
func (sys *System) Panels() []Panel { return sys.setup.Panels }

// Notes returns the remarks about the configuration.
func (sys *System) Notes() []string { return sys.setup.Notes }

// Gauges returns the protocol's metrics.
func (sys *System) Gauges() []Gauge { return sys.setup.Gauges }

// Declarations returns Setup.Display and Setup.Checks, for the packages that define their types.
func (sys *System) Declarations() (display, checks any) { return sys.setup.Display, sys.setup.Checks }

// NodeNames returns the IDs of the nodes.
func (sys *System) NodeNames() []string {
	var names []string
	for _, n := range sys.nodes {
		names = append(names, string(n.ID))
	}
	return names
}

// HostNames returns the IDs of the hosts.
func (sys *System) HostNames() []string {
	return prose.Strings(sys.hosts)
}

// CallSpecs returns the operations that clients may call on a node.
func (sys *System) CallSpecs(id NodeID) []CallSpec {
	if r := sys.Role(id); r != nil {
		return slices.Clone(r.Calls)
	}
	return nil
}

// HostIndex returns the index of the named host, or of the host of the named node. It returns -1 if
// there is neither.
func (sys *System) HostIndex(name NodeID) int {
	if i, ok := sys.byHost[HostID(name)]; ok {
		return i
	}
	if n, ok := sys.byNode[name]; ok {
		return sys.hostOf[n]
	}
	return -1
}

// newMessage builds and hashes a message between two node indexes. It also returns the scratch
// buffer for reuse.
func (sys *System) newMessage(from int, to int, body Body, scratch []byte) (*Message, []byte) {
	m := &Message{
		From: sys.nodes[from].ID, To: sys.nodes[to].ID, Body: body,
		Kind: body.Kind(), Key: body.Key(), Text: body.Text(), from: from, to: to,
	}
	b := AppendString(scratch[:0], m.Kind)
	b = AppendString(b, m.Key)
	b = AppendString(b, m.Text)
	m.hash = hashPart(domainMessage, uint64(from)<<16|uint64(to), b)
	return m, b
}
