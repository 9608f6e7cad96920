package recfile

import (
	"reflect"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
)

// NoNarrationNotice replaces the summary of a scenario whose narration is dropped.
const NoNarrationNotice = "The narration and questions were written for other settings, and are left out."

// The beginnings of the narration that synod adds to a run whose settings have changed. Recordings store it.
const (
	VariantOpening     = "The same steps, with a change: "
	OtherEndingOpening = "This run ends differently. "
	UnansweredOpening  = "With this change, the run ends without an answer to "
	MissingOpening     = "Left out, since it is not possible here: "
)

// IsGenerated reports whether a paragraph is such narration.
func IsGenerated(paragraph string) bool {
	openings := []string{VariantOpening, OtherEndingOpening, UnansweredOpening, MissingOpening}
	return slices.ContainsFunc(openings, func(opening string) bool { return strings.HasPrefix(paragraph, opening) })
}

// DropOutdatedNarration returns changed, which is original under other settings. If that is a built-in scenario, and now
// has other servers or quorums, the result lacks its narration and questions, whose counts would be wrong.
func DropOutdatedNarration(original, changed *script.Script, protocols script.Registry) *script.Script {
	if !original.BuiltIn || keepsSizes(original, changed.Head.Config.Settings, protocols) {
		return changed
	}

	silent := *changed
	silent.Head.Summary = NoNarrationNotice
	silent.Entries = slices.DeleteFunc(slices.Clone(changed.Entries), func(e script.Entry) bool {
		return (IsTextOrGloss(e) && e.Kind != script.Chapter) || IsPrivate(e)
	})
	return &silent
}

// keepsSizes reports whether a script's cluster has as many servers, and the same quorums, with other settings. A protocol
// declares its quorums in the status of the initial state.
func keepsSizes(s *script.Script, settings []engine.Setting, protocols script.Registry) bool {
	p := protocols.Find(s.Head.Protocol)
	before, errBefore := engine.New(p, engine.Config{Network: s.Head.Config.Network, Settings: s.Head.Config.Settings})
	after, errAfter := engine.New(p, engine.Config{Network: s.Head.Config.Network, Settings: settings})
	if errBefore != nil || errAfter != nil {
		return false
	}
	return countServers(before.System()) == countServers(after.System()) && reflect.DeepEqual(before.Status(), after.Status())
}

// countServers returns the number of nodes that form quorums, such as acceptors. Another proposer, learner or client
// only looks on while a script plays.
func countServers(sys *engine.System) (n int) {
	for _, node := range sys.Nodes() {
		if role := sys.Role(node.ID); role.Hub || role.Peers {
			n++
		}
	}
	return n
}

// WithNotice returns a copy of s that begins with a notice as narration, for a page or a file that has no other place
// for it. It returns s itself if the notice is empty.
func WithNotice(s *script.Script, notice string) *script.Script {
	if notice == "" {
		return s
	}

	noted := *s
	noted.Entries = slices.Concat([]script.Entry{{Kind: script.Narrate, Text: "Notice: " + notice + "."}}, s.Entries)
	return &noted
}
