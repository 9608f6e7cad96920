package made

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"image/color"
	"image/gif"
	"image/png"
	"slices"
	"strings"

	"synod/ui/plain"
	"synod/ui/raster"
)

// decodeStrict reports whether text is one JSON value that decodes into v without unknown fields.
func decodeStrict(text []byte, v any) bool {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	return d.Decode(v) == nil && !d.More()
}

// isRunJSON reports whether text is the JSON export of a run.
func isRunJSON(text []byte) bool {
	var d plain.Document
	return decodeStrict(text, &d) && d.Synod == plain.FormatVersion && d.Protocol != "" && d.End.Point != ""
}

// itfVars lists the variables of an ITF export. The first release had only the first itfReleased.
var itfVars = []string{"action", "nodes", "up", "flight", "cuts", "facts", "told", "broken"}

const itfReleased = 6

// isITF reports whether text is an ITF trace with synod's variables.
func isITF(text []byte) bool {
	var t struct {
		Meta   struct{ Format, Source string } `json:"#meta"`
		Vars   []string                        `json:"vars"`
		States []struct {
			Flight json.RawMessage `json:"flight"`
		} `json:"states"`
	}
	return json.Unmarshal(text, &t) == nil && t.Meta.Format == "ITF" && t.Meta.Source != "" && len(t.States) > 0 &&
		(slices.Equal(t.Vars, itfVars) || slices.Equal(t.Vars, itfVars[:itfReleased]))
}

// isCast reports whether text is an asciicast with synod's first and last escape sequences.
func isCast(text []byte) bool {
	all := splitLines(text)
	painted := slices.IndexFunc(all, func(l string) bool { return strings.Contains(l, `, "o", "`) })
	return painted > 0 && strings.HasPrefix(all[0], `{"version":`) && strings.Contains(all[0], `"theme":{"fg":"#`) &&
		strings.HasPrefix(all[painted], `[0.000, "o", "\u001b[?25l\u001b[m\u001b[H\u001b[2J`) &&
		strings.HasSuffix(all[len(all)-1], `\u001b[m\u001b[?25h"]`)
}

// isPNG reports whether text is an unmodified figure, or a PNG with synod's palette and no chunks added
// by other programs.
func isPNG(text []byte) bool {
	if raster.IsPainted(text) {
		return true
	}
	c, err := png.DecodeConfig(bytes.NewReader(text))
	if err != nil {
		return false
	}
	for rest := text[8:]; len(rest) >= 12; {
		size, kind := binary.BigEndian.Uint32(rest), string(rest[4:8])
		if !strings.Contains("IHDR PLTE tRNS IDAT IEND", kind) || int64(size)+12 > int64(len(rest)) {
			return false
		}
		rest = rest[12+size:]
	}
	return hasOwnPalette(c.ColorModel)
}

// isGIF reports whether text is a GIF with synod's palette and extension blocks.
func isGIF(text []byte) bool {
	const head, colours = 13, 3 * 256
	c, err := gif.DecodeConfig(bytes.NewReader(text))
	return err == nil && hasOwnPalette(c.ColorModel) && len(text) > head+colours && text[len(text)-1] == 0x3b &&
		bytes.HasPrefix(text[head+colours:], []byte("\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00\x21\xf9\x04\x05"))
}

func hasOwnPalette(m color.Model) bool {
	p, ok := m.(color.Palette)
	return ok && raster.IsPalette(p)
}
