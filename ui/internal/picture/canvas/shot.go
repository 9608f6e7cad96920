package canvas

// Shot is a snapshot of a screen, without click targets.
type Shot struct {
	W, H  int
	Cells []Glyph // row by row
}

// Glyph is one cell of a Shot.
type Glyph struct {
	Text  string
	Style Style
	Width uint8 // 0: the right half of a wide character
}

// Row returns the cells of row y.
func (s *Shot) Row(y int) []Glyph { return s.Cells[y*s.W : (y+1)*s.W] }

// Capture copies the whole screen into a Shot, reusing its memory.
func (c *Canvas) Capture(into *Shot) {
	into.W, into.H = c.g.w, c.g.h
	into.Cells = into.Cells[:0]
	for i := range c.g.cells {
		cl := &c.g.cells[i]
		into.Cells = append(into.Cells, Glyph{cl.text, cl.style, cl.width})
	}
}
