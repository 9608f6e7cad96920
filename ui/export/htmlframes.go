package export

import (
	"bufio"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"strconv"

	"synod/ui/canvas"
)

// frameEncoder encodes frames for page.js. Each frame is a line of JSON with its duration and the
// cells that differ from the previous frame. Frames repeat much of their text, so the lines are
// gzipped together, in a goroutine that runs while rendering continues.
type frameEncoder struct {
	lines   *bufio.Writer
	pipe    *io.PipeWriter
	done    chan struct{}
	before  canvas.Shot
	line    []byte
	symbols map[string]bool // the non-ASCII characters seen so far
}

// newFrameEncoder returns an encoder that writes base64 text to out. Nothing else may write to out
// until the encoder is closed. It does not report write errors; out must remember them.
func newFrameEncoder(out io.Writer, w, h int) *frameEncoder {
	from, to := io.Pipe()
	r := &frameEncoder{lines: bufio.NewWriterSize(to, 1<<15), pipe: to, done: make(chan struct{}), before: canvas.Shot{W: w, H: h}, symbols: map[string]bool{}}
	for range w * h {
		r.before.Cells = append(r.before.Cells, canvas.Glyph{Text: " ", Width: 1})
	}
	go func() {
		defer close(r.done)
		text := base64.NewEncoder(base64.StdEncoding, out)
		packed := gzip.NewWriter(text)
		_, err := io.Copy(packed, from)
		from.CloseWithError(err)
		packed.Close()
		text.Close()
	}()
	return r
}

func (e *frameEncoder) close() {
	e.lines.Flush()
	e.pipe.Close()
	<-e.done
}

// encodeFrame writes a frame, and the changes to it after each answer to its questions.
func (e *frameEncoder) encodeFrame(f *Frame) {
	e.line = fmt.Appendf(e.line[:0], `{"ms":%d,"cells":`, f.Hold.Milliseconds())
	e.appendDiff(&e.before, &f.Shot)
	copy(e.before.Cells, f.Cells)
	if asked := f.questions; len(asked) > 0 {
		e.line = append(e.line, `,"answered":`...)
		e.appendArray(len(asked), func(q int) {
			e.appendArray(len(asked[q].Answered), func(i int) { e.appendDiff(&f.Shot, &asked[q].Answered[i]) })
		})
	}
	e.lines.Write(append(e.line, "}\n"...))
}

// appendArray appends a JSON array of n elements, calling appendElement for each.
func (e *frameEncoder) appendArray(n int, appendElement func(i int)) {
	e.line = append(e.line, '[')
	for i := range n {
		if i > 0 {
			e.line = append(e.line, ',')
		}
		appendElement(i)
	}
	e.line = append(e.line, ']')
}

// maxGap is the longest run of unchanged cells inside one change. Repeating that many is shorter
// than starting a new change.
const maxGap = 8

// appendDiff appends the changed parts of each row as [row, column, runs...].
func (e *frameEncoder) appendDiff(from, to *canvas.Shot) {
	e.line = append(e.line, '[')
	first := len(e.line)
	for y := range e.before.H {
		oldRow, newRow := from.Row(y), to.Row(y)
		for x := 0; x < len(newRow); x++ {
			if oldRow[x] == newRow[x] {
				continue
			}
			at, end := changedSpan(oldRow, newRow, x)
			if len(e.line) > first {
				e.line = append(e.line, ',')
			}
			e.line = fmt.Appendf(e.line, "[%d,%d", y, at)
			e.appendRuns(newRow[at:end])
			e.line = append(e.line, ']')
			x = end
		}
	}
	e.line = append(e.line, ']')
}

// changedSpan returns the bounds of the change that starts at column x, extended to whole wide
// characters.
func changedSpan(oldRow, newRow []canvas.Glyph, x int) (start, end int) {
	for start = x; start > 0 && newRow[start].Width == 0; {
		start--
	}
	end = x + 1
	for i := end; i < len(newRow) && i-end <= maxGap; i++ {
		if oldRow[i] != newRow[i] {
			end = i + 1
		}
	}
	for end < len(newRow) && newRow[end].Width == 0 {
		end++
	}
	return start, end
}

// appendRuns appends cells as [style, text] runs. A wide or multi-rune character is its own run,
// [style, text, width].
func (e *frameEncoder) appendRuns(cells []canvas.Glyph) {
	last := ""
	for i := 0; i < len(cells); {
		g, from := &cells[i], i
		e.line = strconv.AppendInt(append(e.line, ",["...), int64(g.Style), 10)
		e.line = append(e.line, `,"`...)
		for ; i < len(cells) && cells[i].Style == g.Style && isSingleRune(&cells[i]); i++ {
			text := cells[i].Text
			e.line = appendJSONEscaped(e.line, text)
			if text[0] >= 0x80 && text != last {
				e.symbols[text], last = true, text
			}
		}
		if i > from {
			e.line = append(e.line, `"]`...)
			continue
		}
		e.line = appendJSONEscaped(e.line, g.Text)
		e.line = append(strconv.AppendInt(append(e.line, `",`...), int64(max(1, g.Width)), 10), ']')
		i += max(1, int(g.Width))
	}
}

// isSingleRune reports whether g is one rune that is one cell wide.
func isSingleRune(g *canvas.Glyph) bool { return g.Width == 1 && len([]rune(g.Text)) == 1 }

// appendJSONEscaped appends text escaped for a JSON string, without quotes.
func appendJSONEscaped(line []byte, text string) []byte {
	for i := range len(text) {
		switch c := text[i]; {
		case c < ' ':
			line = fmt.Appendf(line, `\u%04x`, c)
		case c == '"' || c == '\\':
			line = append(line, '\\', c)
		default:
			line = append(line, c)
		}
	}
	return line
}
