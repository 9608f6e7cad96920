package subject

import "synod/engine"

// OpenSlot is a slot that an earlier leader has left open. A zero entry stands for none.
type OpenSlot struct {
	Index    int
	Reports  []Report // in the order in which the promises arrived
	Highest  engine.Entry
	Proposal engine.Entry
	IsGap    bool // the proposal only fills the slot, so that later ones can be executed
}

// Report is what one promise says about a slot.
type Report struct {
	From engine.NodeID
	Vote engine.Entry
}
