package show

import "synod/engine"

// Halted describes what newly blocks progress after the fault c, such as a missing majority. It returns
// "" if nothing does.
//
// Deprecated: Use Consequence.
func Halted(before, after *engine.World, c engine.Choice) string {
	if text, blocks := Consequence(before, after, c); blocks {
		return text
	}
	return ""
}
