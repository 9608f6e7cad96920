package engine

import (
	"cmp"
	"slices"
	"strings"

	"synod/internal/relay"
	"synod/internal/usertext"
)

func (w *World) lookupChoiceHost(c Choice) (int, error) { return w.sys.lookupHost(c, HostID(c.From)) }

func (sys *System) lookupHost(c Choice, name HostID) (int, error) {
	if i, ok := sys.byHost[name]; ok {
		return i, nil
	}
	if n, ok := sys.byNode[NodeID(name)]; ok {
		return 0, refusalf(c, "%s runs on the host %s; name the host", name, sys.nodes[n].Host)
	}
	return 0, refusalf(c, "there is no host %s; expected %s", name, sys.Nearest(string(name), sys.HostNames()))
}

func (w *World) checkCrashOrRestart(c Choice) error {
	i, err := w.lookupChoiceHost(c)
	if err != nil {
		return err
	}
	down := w.hosts[i].down
	switch {
	case c.Verb == RestartHost && !down:
		return refusalf(c, "%s is up", c.From)
	case c.Verb == RestartHost:
		return nil
	case down:
		return refusalf(c, "%s is already down", c.From)
	case c.Kind != "" && !slices.Contains(w.sys.hostLosses(i), c.Kind):
		return refusalf(c, "%s cannot lose '%s'; expected %s", c.From, c.Kind, usertext.Nearest(c.Kind, w.sys.hostLosses(i)))
	}
	return nil
}

// Losses returns the IDs of the losses that a crash of the host may cause, starting with Volatile.
func (sys *System) Losses(h HostID) []string {
	i, ok := sys.byHost[h]
	if !ok {
		return nil
	}
	return sys.hostLosses(i)
}

func (sys *System) hostLosses(host int) []string {
	ids := []string{Volatile}
	for _, n := range sys.nodesOn[host] {
		for _, l := range sys.roles[n].Losses {
			if !slices.Contains(ids, l.ID) {
				ids = append(ids, l.ID)
			}
		}
	}
	return ids
}

func (w *World) checkFire(c Choice) error {
	if err := w.sys.checkNode(c, c.From); err != nil {
		return err
	}
	n := w.sys.byNode[c.From]
	h := w.sys.hostOf[n]
	if w.hosts[h].down {
		return refusalf(c, "%s is down", w.sys.hosts[h])
	}
	if c.N != 0 && w.sys.roles[n].Timer(c.Kind).Arg == "" {
		return refusalf(c, "this timer takes no number")
	}
	if w.impliesTimer(n, c.Kind) {
		return nil
	}
	var names []string
	for _, t := range w.slots[n].timers {
		if t.Name == c.Kind && t.At > w.hosts[h].clock {
			return refusalf(c, "it fires at %d, and the clock of %s reads %d", t.At, w.sys.hosts[h], w.hosts[h].clock)
		}
		if t.Name == c.Kind {
			return nil
		}
		names = append(names, t.Name)
	}
	if len(names) == 0 {
		return refusalf(c, "%s has no timer armed", c.From)
	}
	return refusalf(c, "%s has no such timer armed; expected %s", c.From, usertext.Nearest(c.Kind, names))
}

func (w *World) checkLink(c Choice) error {
	if c.From == "" && c.Verb == HealLink {
		if len(w.cuts) == 0 {
			return refusalf(c, "no link is cut")
		}
		return nil
	}
	a, err := w.sys.lookupHost(c, HostID(c.From))
	if err != nil {
		return err
	}
	b, err := w.sys.lookupHost(c, HostID(c.To))
	if err != nil {
		return err
	}
	oneWay := c.N == OneWay
	forward, back := w.isCut(a, b), w.isCut(b, a)
	switch {
	case a == b:
		return refusalf(c, "a host has no link to itself")
	case c.Verb == CutLink && forward && (oneWay || back):
		return refusalf(c, "the link is already cut")
	case c.Verb == HealLink && !forward && (oneWay || !back):
		return refusalf(c, "the link is not cut")
	}
	return nil
}

func (w *World) checkPartition(c Choice) error {
	seen := make([]bool, len(w.sys.hosts))
	for _, group := range c.Groups() {
		for _, name := range group {
			i, err := w.sys.lookupHost(c, name)
			if err != nil {
				return err
			}
			if seen[i] {
				return refusalf(c, "%s is in two groups", name)
			}
			seen[i] = true
		}
	}
	if len(w.partitionCuts(c)) == len(w.cuts) {
		return refusalf(c, "all of these links are already cut")
	}
	return nil
}

// partitionCuts returns all cut links after the partition c. Hosts that are not listed form one
// additional group.
func (w *World) partitionCuts(c Choice) []cut {
	group := make([]int, len(w.sys.hosts))
	for g, names := range c.Groups() {
		for _, name := range names {
			group[w.sys.byHost[name]] = g + 1
		}
	}
	cuts := slices.Clone(w.cuts)
	for a := range group {
		for b := range group {
			if group[a] != group[b] {
				cuts = addCut(cuts, cut{a, b})
			}
		}
	}
	return cuts
}

func addCut(cuts []cut, c cut) []cut {
	i, found := slices.BinarySearchFunc(cuts, c, compareCuts)
	if found {
		return cuts
	}
	return slices.Insert(cuts, i, c)
}

func removeCut(cuts []cut, c cut) []cut {
	if i, found := slices.BinarySearchFunc(cuts, c, compareCuts); found {
		return slices.Delete(cuts, i, i+1)
	}
	return cuts
}

func (w *World) checkCall(c Choice) error {
	n, spec, err := w.sys.lookupCall(c)
	switch {
	case err != nil:
		return err
	case w.hosts[w.sys.hostOf[n]].down:
		return refusalf(c, "%s is down", w.sys.nodes[n].Host)
	}
	if op := w.history.Pending(c.From); op != nil {
		return refusalf(c, "%s is still waiting for its %s", c.From, op.Name)
	}
	if spec.Refuse != nil {
		if reason := spec.safeRefuse(w.slots[n].node, c.Args()); reason != "" {
			return refusalf(c, "%s", reason)
		}
	}
	return nil
}

// safeRefuse calls s.Refuse and turns a panic into a reason.
func (s *CallSpec) safeRefuse(n Node, args []string) (reason string) {
	defer func() {
		if why := recover(); why != nil {
			reason = "its Refuse method ends in " + relay.Panicked(why)
		}
	}()
	return s.Refuse(n, args)
}

// lookupCall returns the node index and the operation that c calls, and checks the number of
// arguments.
func (sys *System) lookupCall(c Choice) (node int, spec *CallSpec, err error) {
	n, ok := sys.byNode[c.From]
	if !ok {
		return 0, nil, refusalf(c, "there is no node %s; expected %s", c.From, sys.Nearest(string(c.From), sys.callableNodes()))
	}
	spec = sys.roles[n].findCall(c.Kind)
	if spec == nil {
		return 0, nil, sys.unknownCallError(c, n)
	}
	if minArgs, maxArgs := spec.argCountRange(); len(c.Args()) < minArgs || len(c.Args()) > maxArgs {
		return 0, nil, refusalf(c, "%s", spec.formatUsage(c.From))
	}
	return n, spec, nil
}

func (sys *System) unknownCallError(c Choice, n int) error {
	var names []string
	for _, s := range sys.roles[n].Calls {
		names = append(names, s.Name)
	}
	if len(names) == 0 {
		return refusalf(c, "%s accepts no calls; expected %s", c.From, sys.Nearest(string(c.From), sys.callableNodes()))
	}
	return refusalf(c, "%s has no operation '%s'; expected %s", c.From, c.Kind, usertext.Nearest(c.Kind, names))
}

func (sys *System) callableNodes() []string {
	var names []string
	for i, r := range sys.roles {
		if len(r.Calls) > 0 {
			names = append(names, string(sys.nodes[i].ID))
		}
	}
	return names
}

func (r *Role) findCall(name string) *CallSpec {
	for i := range r.Calls {
		if r.Calls[i].Name == name {
			return &r.Calls[i]
		}
	}
	return nil
}

func (s *CallSpec) argCountRange() (minArgs, maxArgs int) {
	for _, a := range s.Args {
		if !a.Optional {
			minArgs++
		}
	}
	return minArgs, len(s.Args)
}

func (s *CallSpec) formatUsage(id NodeID) string {
	u := "write call " + string(id) + " " + s.Name
	for _, a := range s.Args {
		if a.Optional {
			u += " [" + a.Name + "]"
		} else {
			u += " " + a.Name
		}
	}
	return u
}

// Knows returns a *Refusal if c refers to a node, host, message kind or operation that the system
// does not have, so that c is illegal in every state. Otherwise it returns nil.
func (sys *System) Knows(c Choice) error {
	return sys.withDisplayNames(sys.checkReferences(sys.normalizeIDs(c)))
}

// checkReferences is Knows for a choice whose IDs are already normalized.
func (sys *System) checkReferences(c Choice) error {
	switch c.Verb {
	case DeliverMsg, DropMsg, DupMsg:
		return sys.checkMessage(c)
	case CrashHost, RestartHost, AdvanceClock:
		_, err := sys.lookupHost(c, HostID(c.From))
		return err
	case FireTimer:
		return sys.checkNode(c, c.From)
	case CutLink, HealLink:
		if c.From == "" {
			return nil
		}
		return cmp.Or(sys.checkHost(c, c.From), sys.checkHost(c, c.To))
	case PartitionHosts:
		for _, group := range c.Groups() {
			for _, name := range group {
				if err := sys.checkHost(c, NodeID(name)); err != nil {
					return err
				}
			}
		}
	case CallOp:
		_, _, err := sys.lookupCall(c)
		return err
	case Assume:
		return sys.checkAssume(c)
	}
	return nil
}

func (sys *System) checkMessage(c Choice) error {
	return cmp.Or(sys.checkEnd(c, c.From), sys.checkEnd(c, c.To), sys.checkKind(c))
}

// checkEnd returns an error if the sender or receiver of a message is neither a node nor a host.
func (sys *System) checkEnd(c Choice, id NodeID) error {
	return sys.checkNode(c, sys.nodesNamed(id)[0])
}

func (sys *System) checkNode(c Choice, id NodeID) error {
	if _, ok := sys.byNode[id]; ok {
		return nil
	}
	return refusalf(c, "there is no node %s; expected %s", id, sys.Nearest(string(id), sys.NodeNames()))
}

func (sys *System) checkHost(c Choice, name NodeID) error {
	_, err := sys.lookupHost(c, HostID(name))
	return err
}

// checkKind returns an error if c.Kind is neither the ID of a message kind nor its name in any
// label set.
func (sys *System) checkKind(c Choice) error {
	var ids []string
	for _, k := range sys.declared.Kinds {
		for _, name := range sys.declared.allKindDisplayNames(k.ID) {
			if word, _, _ := strings.Cut(name, " "); word == c.Kind {
				return nil
			}
		}
		ids = append(ids, k.ID)
	}
	if c.Kind == "" || len(ids) == 0 || slices.Contains(ids, c.Kind) {
		return nil
	}
	return refusalf(c, "protocol %s has no messages of kind '%s'; expected %s", sys.protocol.Name, c.Kind, usertext.Nearest(c.Kind, ids))
}
