package playbook

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
)

// A parameter's default cannot change, because stored files rely on it. So a new cluster gets its majorities as
// settings: n=5 is completed to r=3 w=3 n=5.

// Majorities lists the quorums that are a majority of the replicas, unless the user has given them.
type Majorities struct {
	Params []string
	Of     string // the number of replicas, as an expression over the parameters
}

// CountReplicas returns the number of replicas in a system, or 0 if there are no such quorums.
func (m Majorities) CountReplicas(sys *engine.System) int {
	if m.Of == "" {
		return 0
	}
	replicas, _ := evaluate(m.Of, sys).(int)
	return replicas
}

func (m Majorities) findMajority(sys *engine.System) int { return m.CountReplicas(sys)/2 + 1 }

// listMajorities returns the parameters that are a majority in a system.
func listMajorities(sys *engine.System) []string {
	m := Of(sys.Protocol().Name).Majorities
	majority := m.findMajority(sys)
	return slices.DeleteFunc(slices.Clone(m.Params), func(param string) bool { return sys.Config().Int(param) != majority })
}

// scaleMajorities returns a real system's default overrides, with its quorums as a majority of the replicas in sys.
func scaleMajorities(overrides string, sys *engine.System) string {
	m, words := Of(sys.Protocol().Name).Majorities, strings.Fields(overrides)
	for i, word := range words {
		if name, _, _ := strings.Cut(word, "="); slices.Contains(m.Params, name) {
			words[i] = fmt.Sprint(name, "=", m.findMajority(sys))
		}
	}
	return strings.Join(words, " ")
}

// Quorums is the set of a cluster's quorums that follow N, and so stay a majority when it changes.
type Quorums struct {
	sys       *engine.System
	following []string
}

// FindQuorums returns the quorums that follow N: those that are a majority, unless given sets them. given holds the
// user's overrides, in the notation of Script.Under.
func FindQuorums(sys *engine.System, given string) Quorums {
	return Quorums{sys, listMajorities(sys)}.without(given)
}

// FindUnsetQuorums is FindQuorums for a scenario, whose author has given every setting of its header.
func FindUnsetQuorums(sys *engine.System) Quorums {
	return Quorums{sys, slices.DeleteFunc(listMajorities(sys), sys.Config().Given)}
}

// FixedQuorums returns the empty set, for a cluster whose quorums change only as the user says.
func FixedQuorums(sys *engine.System) Quorums { return Quorums{sys: sys} }

// settingName matches the start of a setting in some overrides.
var settingName = regexp.MustCompile(`([\w-]+)\s*=`)

// without returns the quorums that some overrides do not set.
func (q Quorums) without(overrides string) Quorums {
	q.following = slices.Clone(q.following)
	for _, found := range settingName.FindAllStringSubmatch(overrides, -1) {
		q.following = slices.DeleteFunc(q.following, func(param string) bool { return strings.EqualFold(param, found[1]) })
	}
	return q
}

// Follows reports whether a parameter follows N.
func (q Quorums) Follows(param string) bool { return slices.Contains(q.following, param) }

// Resize returns the settings that must precede some overrides for the quorums to stay a majority, such as "r=3 w=3 " for
// "n=5". It returns "" if the majority stays the same.
func (q Quorums) Resize(overrides string) string {
	q = q.without(overrides)
	if len(q.following) == 0 || overrides == "" {
		return ""
	}

	// Quorums of one suit any N. If the overrides are wrong even so, the caller's error must not blame a quorum.
	least := q.formatSettings(1)
	protocol := q.sys.Protocol()
	head := script.Head{Version: script.LanguageVersion, Protocol: protocol.Name, Config: q.sys.Config()}
	changed, _, err := (&script.Script{Head: head}).Under(least+overrides, script.Registry{protocol})
	if err != nil {
		return least
	}
	w, err := changed.World(script.Registry{protocol})
	if err != nil {
		return least
	}

	majority := Of(protocol.Name).Majorities.findMajority(w.System())
	if majority == q.sys.Config().Int(q.following[0]) {
		return ""
	}
	return q.formatSettings(majority)
}

func (q Quorums) formatSettings(size int) (settings string) {
	for _, param := range q.following {
		settings += fmt.Sprintf("%s=%d ", param, size)
	}
	return settings
}

// Change is script.Changed with the quorums resized.
func (q Quorums) Change(overrides string) (engine.Config, error) {
	return script.Changed(q.sys, q.Resize(overrides)+overrides)
}

// FormatGiven returns what FindQuorums needs to know of the cluster that some overrides lead to: those of its majorities
// that the user has given, such as "r=3".
func (q Quorums) FormatGiven(overrides string, changed *engine.System) string {
	q = q.without(overrides)
	var given []string
	for _, param := range slices.DeleteFunc(listMajorities(changed), q.Follows) {
		given = append(given, param+"="+changed.Config().Word(param))
	}
	return strings.Join(given, " ")
}
