package whatif

// HasDifferenceOf reports whether the run with the faults differs from its baseline as that of another
// comparison does, at that one's horizon.
func (c *Comparison) HasDifferenceOf(other *Comparison) bool {
	c.runs.changed.playTo(other.runs.horizon)
	return other.runs.findDifference().appearsIn(c.runs.changed)
}
