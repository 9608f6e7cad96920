package raster

import "io"

// PaintSVG renders an SVG document as a PNG, with the embedded fonts.
//
// Deprecated: Use Fonts.PaintSVG, whose receiver may be nil.
func PaintSVG(out io.Writer, document io.Reader) error { return (*Fonts)(nil).PaintSVG(out, document) }
