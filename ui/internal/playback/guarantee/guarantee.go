// Package guarantee decides which properties a cluster guarantees to its users. The screen reports a violation of
// these alone, so they are also the ones that the model checker has to cover.
package guarantee

import (
	"slices"

	"synod/engine"
)

// Includes reports whether a system guarantees a property: the run is about it, or it is no lemma and the header
// or else the protocol lists it.
func Includes(sys *engine.System, p *engine.Property) bool {
	cfg := sys.Config()
	promised := cfg.Promised
	if promised == nil {
		promised = sys.Protocol().Play.Promised
	}
	isOnlyListed := len(cfg.Promised) == 1 && cfg.Promised[0] == p.ID
	return cfg.About == p.ID || isOnlyListed || (!p.Lemma && (promised == nil || slices.Contains(promised, p.ID)))
}

// Invariants returns the IDs of the invariants that a system guarantees.
func Invariants(sys *engine.System) (ids []string) {
	for _, p := range sys.Properties() {
		if !p.Sometimes && Includes(sys, &p) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}
