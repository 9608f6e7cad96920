package checkplan

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// This file decides which properties a cluster guarantees to its users. The screen reports a violation of these alone, so
// they are also the ones that the model checker has to cover. Harm is reported before any lesser violation.

// IsGuaranteed reports whether a system guarantees a property: the run is about it, or it is no lemma and the header
// or else the protocol lists it.
func IsGuaranteed(sys *engine.System, p *engine.Property) bool {
	cfg := sys.Config()
	promised := cfg.Promised
	if promised == nil {
		promised = sys.Protocol().Play.Promised
	}
	isOnlyListed := len(cfg.Promised) == 1 && cfg.Promised[0] == p.ID
	return cfg.About == p.ID || isOnlyListed || (!p.Lemma && (promised == nil || slices.Contains(promised, p.ID)))
}

// GuaranteedInvariants returns the IDs of the invariants that a system guarantees.
func GuaranteedInvariants(sys *engine.System) (ids []string) {
	for _, p := range sys.Properties() {
		if !p.Sometimes && IsGuaranteed(sys, &p) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// MainInvariant returns the ID of the invariant that a system is about, or else of the first that it promises, or "".
func MainInvariant(sys *engine.System) string {
	for _, p := range sys.AllProperties() {
		if p.ID == sys.Config().About && !p.Sometimes {
			return p.ID
		}
	}
	for _, p := range sys.Properties() {
		if !p.Sometimes {
			return p.ID
		}
	}
	return ""
}

// IsHarm reports whether a violation of p is harm. It is if p concerns what clients are told, or if the
// protocol declares it. For a protocol that declares nothing, only the main invariant counts.
func IsHarm(sys *engine.System, p *engine.Property) bool {
	if p.OnHistory != nil {
		return true
	}
	if harms := Of(sys).Harms; harms != nil {
		return slices.Contains(harms, p.ID)
	}
	return p.ID == MainInvariant(sys)
}

// NameViolation returns a few words for the violation of a property, such as "a stale read" or "agreement violated".
func NameViolation(p *engine.Property) string {
	name := p.Name
	if strings.Contains(name, " ") { // a phrase would run into the next word
		name = "‘" + name + "’"
	}
	return cmp.Or(p.Breach, name+" violated")
}
