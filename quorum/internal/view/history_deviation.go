package view

import (
	"synod/engine/declare/chart"
	"synod/quorum/internal/evidence"
)

// victim returns the version that a replica has dropped, or nil if it has kept both.
func (x *comparison) victim() *evidence.WrittenVersion {
	switch {
	case !x.keepsHeld:
		return x.held
	case !x.keepsArrived:
		return x.arrived
	}
	return nil
}

// noteDeviation says how a replica broke its rules. That is called the cause if the version that it
// dropped is lost, and no other step deviates.
func (c *keyChart) noteDeviation() []chart.Forms {
	x := c.history.deviated
	if x == nil || x.held.Key != c.history.key {
		return nil
	}
	var did string
	switch x.victim() {
	case x.held:
		did = "replaced " + x.held.Value + " with " + x.arrived.Value + "."
	case x.arrived:
		did = "acknowledged " + x.arrived.Value + ", but did not store it."
	default:
		did = "kept both " + x.held.Value + " and " + x.arrived.Value + ", which do not conflict."
	}
	isCause := c.history.deviations == 1 && x.victim() != nil && c.isLost(x.victim())
	return []chart.Forms{c.DeviationNote(string(x.by), c.name(x.by), did, isCause)}
}
