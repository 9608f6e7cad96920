package diagram

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
)

// findPartition sets sb.groups if the cut links form a clean partition. It sets Scene.Partition only if
// at least two groups have several hosts; an isolated host is labelled in its own row.
func (sb *builder) findPartition() {
	hosts := sb.sys.Hosts()
	cuts := len(sb.World.Cuts())
	if cuts == 0 || sb.LocalView != nil {
		return
	}
	var groups [][]engine.HostID
	for _, h := range hosts {
		i := slices.IndexFunc(groups, func(g []engine.HostID) bool { return !sb.World.Cut(h, g[0]) && !sb.World.Cut(g[0], h) })
		if i < 0 {
			groups = append(groups, []engine.HostID{h})
			continue
		}
		groups[i] = append(groups[i], h)
	}
	between, large := 0, 0
	var names []string
	for i, g := range groups {
		between += len(g) * (len(hosts) - len(g))
		if len(g) > 1 {
			large++
		}
		for _, other := range groups[i+1:] {
			for _, a := range g {
				if slices.ContainsFunc(other, func(b engine.HostID) bool { return !sb.World.Cut(a, b) || !sb.World.Cut(b, a) }) {
					return
				}
			}
		}
		names = append(names, prose.JoinFunc(g, " ", sb.hostName))
	}
	if between != cuts {
		return
	}
	sb.groups = groups
	if large > 1 {
		sb.s.Partition = "╳ cut: " + strings.Join(names, " │ ")
	}
}

func (sb *builder) hostName(h engine.HostID) string { return sb.p.NodeName(sb.sys.NodesOn(h)[0]) }

// addCutLabel notes in a row which hosts it is cut off from, unless Scene.Partition already does.
func (sb *builder) addCutLabel(x *Row) {
	host := sb.sys.HostOf(x.Nodes[0])
	if sb.groups != nil {
		isOnlyHost := func(g []engine.HostID) bool { return len(g) == 1 && g[0] == host }
		if slices.ContainsFunc(sb.groups, isOnlyHost) && sb.s.Partition == "" {
			x.Words = append(x.Words, Word{Cut: true, Text: "cut off"})
		}
		return
	}
	var off []string
	for _, h := range sb.sys.Hosts() {
		if h != host && (sb.World.Cut(h, host) || sb.World.Cut(host, h)) {
			off = append(off, sb.hostName(h))
		}
	}
	switch {
	case len(off) == 0:
	case len(off) > 3:
		x.Words = append(x.Words, Word{Cut: true, Text: "cut off from " + strconv.Itoa(len(off))})
	default:
		x.Words = append(x.Words, Word{Cut: true, Text: "cut off from " + strings.Join(off, ", ")})
	}
}
