// Package panel has the documents that an engine.Panel or an engine.Tool returns: text, tables, trees and charts,
// which every front end can render.
package panel

// Doc is a document that a protocol gives the UI to render: a list of blocks from top to bottom.
type Doc []Block

// Block is one part of a Doc: Text, Table, Grid, Tree, Plot or Bars.
type Block interface{ block() }

// Span is a piece of text. If Node is set, the UI can draw the span in that node's colour and make
// it selectable.
type Span struct {
	Text string
	Node string // the ID of a node
	Bold bool
	Mark bool // highlight: it has changed or is currently relevant
}

// Text is a paragraph.
type Text []Span

// Table has a header row and rows of equal length.
type Table struct {
	Head []string
	Rows [][]Span
}

// Grid is a table with labelled rows and columns, such as nodes by log slots.
type Grid struct {
	Columns []string
	Rows    []GridRow
}

// GridRow is one row of a Grid.
type GridRow struct {
	Label Span
	Cells []Span
}

// Tree is a label with subtrees.
type Tree struct {
	Label Span
	Below []Tree
}

// Plot is a line chart of equally spaced values.
type Plot struct {
	Title    string
	Values   []float64
	From, To string // x-axis labels of the first and last value
}

// Bars is a bar chart.
type Bars struct {
	Title string
	Bars  []Bar
}

// Bar is one labelled value of a bar chart.
type Bar struct {
	Label Span
	Value float64
}

func (Text) block()  {}
func (Table) block() {}
func (Grid) block()  {}
func (Tree) block()  {}
func (Plot) block()  {}
func (Bars) block()  {}

// Paragraph returns a Text that consists of one plain span.
func Paragraph(text string) Text { return Text{{Text: text}} }

// Cells returns one plain span per text, for a row of a Table or Grid.
func Cells(texts ...string) []Span {
	spans := make([]Span, len(texts))
	for i, t := range texts {
		spans[i].Text = t
	}
	return spans
}
