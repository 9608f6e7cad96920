package history

import "synod/engine/timeline"

// NameOfTable returns the history that has a column for each ballot or operation, or "". It is the one that explains a wrong
// answer to a client, to which a graph of versions may be irrelevant.
func NameOfTable(at *timeline.Point) string {
	for _, name := range Names(at.State().System()) {
		if Of(View{At: at, Name: name}).chart.Table != nil {
			return name
		}
	}
	return ""
}
