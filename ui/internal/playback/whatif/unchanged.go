package whatif

// MayProveNoChange reports whether a comparison of r, which may be nil, could cover all of its faults and its end. A
// caller asks this first, because comparing a long run is slow.
func (r *Recording) MayProveNoChange() bool {
	return r != nil && !r.experiment.window.isTruncated && r.Baseline() != nil
}

// ProvesNoChange reports whether c, which may be nil, covers the user's run to its end, and finds the same answers and
// the same data without the faults.
func (c *Comparison) ProvesNoChange() bool {
	if c == nil || c.Verdict != Unchanged || c.runs.changed.experiment.window.isTruncated {
		return false
	}
	write, _ := c.runs.findOtherFate()
	return write == nil && len(c.runs.changed.requests) > 0 && !c.runs.mayEndDifferently()
}
