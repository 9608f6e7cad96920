package catalog

import (
	"slices"

	"synod/presets"
)

// StartGroup is the heading of the scenarios that Browse lists first.
const StartGroup = "Start here"

// startScenarios are the scenarios of StartGroup, in reading order.
var startScenarios = []string{
	"first-steps", "basic-paxos", "chosen-but-unknown", "duelling-proposers", "promise-lost",
	"two-of-three", "stale-read", "concurrent-siblings", "read-repair", "sloppy-quorum",
	"log-basic", "raft-basic",
}

// BrowseGroup returns the heading under which Browse lists a scenario.
func BrowseGroup(p presets.Preset) string {
	if slices.Contains(startScenarios, p.Name) {
		return StartGroup
	}
	return p.Script.Head.Group
}

// BrowseOrder returns Presets with StartGroup before the other built-in groups. Scenarios that a
// program has added stay first.
func BrowseOrder() []presets.Preset {
	all := Presets()
	indexOf := func(name string) int {
		return slices.IndexFunc(all, func(p presets.Preset) bool { return p.Name == name })
	}
	firstBuiltIn := indexOf(startScenarios[0])
	ordered := slices.Clone(all[:firstBuiltIn])
	for _, name := range startScenarios {
		ordered = append(ordered, all[indexOf(name)])
	}
	for _, p := range all[firstBuiltIn:] {
		if BrowseGroup(p) != StartGroup {
			ordered = append(ordered, p)
		}
	}
	return ordered
}
