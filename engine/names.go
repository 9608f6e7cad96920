package engine

import (
	"slices"
	"strings"

	"synod/engine/vocabulary"
	"synod/internal/prose"
	"synod/internal/usertext"
)

// checkNames rejects display names that are malformed, already taken, or for an unknown ID.
func (sys *System) checkNames() error {
	taken := map[string]bool{}
	for i := range sys.nodes {
		taken[string(sys.nodes[i].ID)] = true
	}
	for _, h := range sys.hosts {
		taken[string(h)] = true
	}
	for _, n := range sys.cfg.Names {
		_, host := sys.byHost[HostID(n.ID)]
		_, node := sys.byNode[NodeID(n.ID)]
		switch {
		case !host && !node:
			return configErrorf("names", n.ID, "cannot name '%s' %s: there is no such node; expected %s",
				n.ID, n.Name, usertext.Nearest(n.ID, sys.NodeNames()))
		case !isDisplayName(n.Name):
			return configErrorf("names", n.ID,
				"'%s' is not a valid name for %s; expected one word of at most 24 letters, digits or . - _ that begins with a letter",
				n.Name, n.ID)
		case taken[n.Name]:
			return configErrorf("names", n.ID, "'%s' is already the name of another node or host", n.Name)
		}
		taken[n.Name] = true
	}
	return nil
}

// fitNames returns the names of p.Play for exactly the given nodes if all the names are among those,
// so that a cluster keeps its scheme of names when it is resized. Otherwise it returns names.
func (p *Protocol) fitNames(names []vocabulary.Name, nodes []NodeSpec) []vocabulary.Name {
	if len(names) == 0 || slices.ContainsFunc(names, func(n vocabulary.Name) bool { return !slices.Contains(p.Play.Names, n) }) {
		return names
	}
	return slices.DeleteFunc(slices.Clone(p.Play.Names), func(n vocabulary.Name) bool {
		return !slices.ContainsFunc(nodes, func(spec NodeSpec) bool { return string(spec.ID) == n.ID })
	})
}

// forConfig returns the protocol as it is shown to the user in one configuration. Nodes get their display names,
// and the texts of the rules allow for guarantees that are missing, such as a rule that is switched off.
func (p *Protocol) forConfig(cfg Config, setup Setup) *Protocol {
	names := cfg.Names
	if len(names) == 0 && cfg.PlayNames {
		names = p.fitNames(p.Play.Names, setup.Nodes)
	}

	missingGuarantees := slices.Concat(cfg.Off, setup.Lacks)
	return p.withRuleVariants(missingGuarantees).withDisplayNames(names, setup)
}

// withDisplayNames returns a copy of the protocol that uses the display names and the setup's notation.
func (p *Protocol) withDisplayNames(names []vocabulary.Name, setup Setup) *Protocol {
	if len(names) == 0 && setup.Notation == nil && setup.Format == nil && !setup.NamedByHost {
		return p
	}
	q := *p
	q.displayNames, q.format = names, setup.Format
	if setup.NamedByHost {
		q.hostNames = q.namesOfHosts(setup.Nodes)
	}
	if len(names) == 0 && q.hostNames == nil && setup.Notation == nil {
		return &q
	}
	var words []vocabulary.OwnWord
	for _, n := range slices.Concat(names, q.hostNames) {
		words = append(words, vocabulary.OwnWord{Plain: n.ID, Own: n.Name})
		for _, prefix := range p.nodeTimerPrefixes() {
			words = append(words, vocabulary.OwnWord{Plain: prefix + n.ID, Own: prefix + n.Name})
		}
	}
	q.nameReplacer = vocabulary.NewNodeReplacer(words, setup.Notation)
	return &q
}

// namesOfHosts returns the display name of its host for each node that has no name of its own.
func (p *Protocol) namesOfHosts(nodes []NodeSpec) (names []vocabulary.Name) {
	for _, n := range nodes {
		if n.Host != "" && NodeID(n.Host) != n.ID && p.NodeName(n.ID) == string(n.ID) {
			names = append(names, vocabulary.Name{ID: string(n.ID), Name: p.NodeName(NodeID(n.Host))})
		}
	}
	return names
}

// nodeTimerPrefixes returns what precedes the node in the names of timers such as lost-NODE.
func (p *Protocol) nodeTimerPrefixes() (prefixes []string) {
	for i := range p.Roles {
		for _, t := range p.Roles[i].Timers {
			prefix, perNode := strings.CutSuffix(t.Name, AnyNode)
			if perNode {
				prefixes = append(prefixes, prefix)
			}
		}
	}
	return prefixes
}

// withDisplayNames returns a copy of the setup whose verdicts, needs, notes and panels use p's
// display names.
func (s Setup) withDisplayNames(p *Protocol) Setup {
	names := p.nameReplacer
	if names == nil {
		return s
	}
	s.Properties = slices.Clone(s.Properties)
	for i := range s.Properties {
		s.Properties[i].replacers = append(slices.Clip(s.Properties[i].replacers), names)
	}
	s.Needs = rewordNeeds(s.Needs, names)
	s.Notes = rewordAll(s.Notes, names)
	s.Panels = rewordPanels(s.Panels, names, true)
	return s
}

// NodeName returns the display name of a node or host.
func (p *Protocol) NodeName(id NodeID) string {
	for _, names := range [...][]vocabulary.Name{p.displayNames, p.hostNames} {
		for _, n := range names {
			if n.ID == string(id) {
				return n.Name
			}
		}
	}
	if earlier, isPrimed := strings.CutSuffix(string(id), "'"); isPrimed { // a node's later identity in a version vector
		return p.NodeName(NodeID(earlier)) + "'"
	}
	return string(id)
}

func (sys *System) hostDisplayName(h int) string { return sys.protocol.NodeName(NodeID(sys.hosts[h])) }

// Shown returns the fields with their text as it is displayed.
func (p *Protocol) Shown(fields []Field) []Field {
	fields = withCounts(fields)
	if p.nameReplacer == nil && p.format == nil {
		return fields
	}
	fields = slices.Clone(fields)
	for i := range fields {
		fields[i].Text = p.Named(p.Format("field", fields[i].ID, fields[i].Text))
	}
	return fields
}

// Named returns text as it is displayed: in the notation of Setup.Notation, and with display names in
// place of node IDs, also in a ballot such as 1.P1. See [World.Protocol] for keys and values.
func (p *Protocol) Named(text string) string {
	if p.nameReplacer == nil {
		return text
	}
	return p.nameReplacer.Replace(text)
}

// namedAsWritten is Named without the notation, for errors that quote the lines of a file.
func (p *Protocol) namedAsWritten(text string) string {
	if p.nameReplacer == nil {
		return text
	}
	return p.nameReplacer.ReplaceWords(text)
}

// Nearest returns a suggestion for a mistyped node or host, to follow "expected" in an error message. As with
// [usertext.Nearest], that is either a single guess, such as "'A1'?", or a list, such as "one of A1, A2". The
// candidates are the given IDs and their display names.
func (sys *System) Nearest(word string, ids []string) string {
	if len(sys.protocol.displayNames) == 0 {
		return usertext.Nearest(word, ids)
	}
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = sys.protocol.NodeName(NodeID(id))
	}

	// The user may have meant either a name or an ID.
	suggestion := usertext.Nearest(word, slices.Concat(names, ids))
	isSingleGuess := strings.HasSuffix(suggestion, "?")
	if isSingleGuess {
		return suggestion
	}

	// The suggestion is a list. Make it again without the IDs, so that no node is listed twice.
	return usertext.Nearest(word, names)
}

// ID returns the ID of the node or host whose display name is word, or word itself if there is
// none. If the configuration sets no names, the protocol's default names for free play are accepted.
func (sys *System) ID(word string) string {
	if len(sys.cfg.Names) > 0 {
		return vocabulary.ID(sys.cfg.Names, word)
	}

	// A default name must not hide a real ID, or refer to a node that this cluster lacks.
	exists := func(id string) bool { return sys.HostIndex(NodeID(id)) >= 0 }
	id := vocabulary.ID(sys.declared.Play.Names, word)
	if id != word && !exists(word) && exists(id) {
		return id
	}
	return word
}

// normalizeIDs replaces display names, and IDs in the wrong case, with the node and host IDs.
func (sys *System) normalizeIDs(c Choice) Choice {
	c = c.ByID(sys.cfg.Names)
	c.From, c.To = sys.matchIgnoringCase(c.From), sys.matchIgnoringCase(c.To)
	if c.Verb == CallOp || c.Verb == FireTimer {
		c.From = sys.findActor(c)
	}
	switch named := len(sys.cfg.Names) > 0 || len(sys.declared.Play.Names) > 0; {
	case c.Verb == PartitionHosts:
		hosts := strings.Fields(c.Key)
		for i, h := range hosts {
			hosts[i] = string(sys.matchIgnoringCase(NodeID(h)))
		}
		c.Key = strings.Join(hosts, " ")
	case c.Verb == CallOp && named:
		c.Key = sys.normalizeArgs(c)
	case c.Verb == Assume && !c.Late() && len(sys.cfg.Names) > 0:
		c.Key = prose.JoinFunc(strings.Split(c.Key, startLineSeparator), startLineSeparator, func(line string) string {
			_, converted, _ := strings.Cut(sys.declared.startLineByID(string(c.From)+" "+line, sys.cfg.Names), " ")
			return converted
		})
	case c.Verb == FireTimer && named:
		c.Kind = sys.normalizeTimer(c.Kind)
	}
	return c
}

// startLineByID returns a start line with node IDs in place of display names.
func (p *Protocol) startLineByID(line string, names []vocabulary.Name) string {
	if acks, _ := splitAcknowledged([]string{line}); len(names) == 0 || acks != nil { // those name no node
		return line
	}
	if p.StartIDs == nil {
		return vocabulary.Unnamed(line, names)
	}
	return p.StartIDs(line, func(name string) string { return vocabulary.ID(names, name) })
}

// nodeArgNames are the names of the arguments that hold a node.
var nodeArgNames = []string{"node", "server", "process"}

// normalizeArgs returns the arguments of a call with IDs where they name a node. Keys and values stay
// as they are, even if a node has the same name.
func (sys *System) normalizeArgs(c Choice) string {
	_, spec, err := sys.lookupCall(c)
	if err != nil {
		return c.Key
	}
	toID := func(word NodeID) string { return string(sys.matchIgnoringCase(word)) }
	return strings.Join(spec.mapNodeArgs(c.Args(), toID), " ")
}

// mapNodeArgs returns a copy of a call's arguments with convert applied to those that name a node.
func (s *CallSpec) mapNodeArgs(args []string, convert func(NodeID) string) []string {
	required, _ := s.argCountRange()
	args = slices.Clone(args)
	for i, arg := range args[:min(len(args), len(s.Args))] {
		inPosition := i < required || s.Via == nil // options may come in any order
		if (i > required && args[i-1] == viaWord) || (inPosition && slices.Contains(nodeArgNames, s.Args[i].Name)) {
			args[i] = convert(NodeID(arg))
		}
	}
	return args
}

// namesHost reports whether id is the ID of a host, and of no node.
func (sys *System) namesHost(id NodeID) bool {
	if _, isNode := sys.byNode[id]; isNode {
		return false
	}
	_, isHost := sys.byHost[HostID(id)]
	return isHost
}

// nodesNamed returns the nodes on the host called id, or else id itself.
func (sys *System) nodesNamed(id NodeID) []NodeID {
	if _, isHost := sys.byHost[HostID(id)]; isHost {
		return sys.NodesOn(HostID(id))
	}
	return []NodeID{id}
}

// findActor returns the node that a call or a timer is for. If c names a host, that is the first of its
// nodes that has the operation or the timer.
func (sys *System) findActor(c Choice) NodeID {
	if !sys.namesHost(c.From) {
		return c.From
	}
	for _, id := range sys.NodesOn(HostID(c.From)) {
		role := sys.Role(id)
		isTimer := func(t TimerSpec) bool { return t.Name == c.Kind }
		if (c.Verb == CallOp && role.findCall(c.Kind) != nil) || (c.Verb == FireTimer && slices.ContainsFunc(role.Timers, isTimer)) {
			return id
		}
	}
	return c.From
}

// normalizeTimer returns the name of a timer such as lost-NODE with the node's ID.
func (sys *System) normalizeTimer(name string) string {
	for _, prefix := range sys.protocol.nodeTimerPrefixes() {
		node, found := strings.CutPrefix(name, prefix)
		if found {
			return prefix + string(sys.matchIgnoringCase(NodeID(node)))
		}
	}
	return name
}

// matchIgnoringCase returns the ID of the only node or host whose ID or display name equals word
// ignoring case. A cluster without names also knows those of free play. Otherwise it returns word.
func (sys *System) matchIgnoringCase(word NodeID) NodeID {
	if _, node := sys.byNode[word]; node || word == "" {
		return word
	}
	if _, host := sys.byHost[HostID(word)]; host {
		return word
	}
	names := sys.cfg.Names
	if len(names) == 0 {
		names = sys.declared.Play.Names
	}
	var found []string
	for _, id := range slices.Concat(sys.NodeNames(), sys.HostNames()) {
		isName := func(n vocabulary.Name) bool { return n.ID == id && strings.EqualFold(n.Name, string(word)) }
		if (strings.EqualFold(id, string(word)) || slices.ContainsFunc(names, isName)) && !slices.Contains(found, id) {
			found = append(found, id)
		}
	}
	if len(found) != 1 {
		return word
	}
	return NodeID(found[0])
}

// ByID returns c with the display names of its nodes and hosts replaced by IDs. Message contents
// and call arguments are left unchanged, except for 'via NODE'.
func (c Choice) ByID(names []vocabulary.Name) Choice {
	if len(names) == 0 {
		return c
	}
	c.From, c.To = NodeID(vocabulary.ID(names, string(c.From))), NodeID(vocabulary.ID(names, string(c.To)))
	if args := c.Args(); c.Verb == CallOp && viaIndex(args) >= 0 {
		at := viaIndex(args) + 1
		args[at] = vocabulary.ID(names, args[at])
		c.Key = strings.Join(args, " ")
	}
	if c.Verb == PartitionHosts {
		hosts := strings.Fields(c.Key)
		for i, h := range hosts {
			hosts[i] = vocabulary.ID(names, h)
		}
		c.Key = strings.Join(hosts, " ")
	}
	return c
}
