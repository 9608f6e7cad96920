// Package diagram lays out the picture of a state as a grid. Each host is a row, and each value that
// it holds appears in the column of its ballot, slot, version or offset. Columns in which a host
// accepts nothing more are shaded, up to a bound (a Wall) such as its promise. Nodes that hold no
// values, such as clients, are rows of text above the grid.
//
// Everything is derived from what a protocol declares: engine.Strip, engine.Role.Says and
// declare.Spoken. The layout is independent of cells and pixels. A renderer supplies a Ruler and
// receives positioned, typed elements, which also serve hit testing, animation and screen readers.
//
//	axis := diagram.Measure(line)                       // once per run
//	s := diagram.Of(&diagram.View{World: w, Axis: axis})  // once per step
//	plan := s.Place(cells.Ruler, w, h, diagram.SharedLayout{}) // once per size
//	cells.Draw(canvas, plan, nil)
//
// Sequence is the second picture: a sequence diagram with one lane per host. cells.Diagram and
// vector.Writer draw it, with time running down or to the right.
package diagram
