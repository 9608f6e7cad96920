package text

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// Error is a decoding error with its position.
type Error struct {
	Line    int // 1-based; 0 means the text as a whole
	Col     int // 1-based, in characters; 0 means the line as a whole
	Problem string
}

func (e *Error) Error() string {
	if e.Line == 0 {
		return e.Problem
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Problem)
}

const byteOrderMark = "\ufeff"

// Read decodes UTF-8, or UTF-16 that has a byte order mark or is otherwise unambiguous. It converts
// all line endings to \n and removes byte order marks. The error is an *Error.
func Read(src []byte) (string, error) {
	if what := detectBinaryFormat(src); what != "" {
		return "", &Error{Problem: "this is " + what + ", not plain text; save it as plain text in UTF-8"}
	}
	if order := detectUTF16(src); order != nil {
		return decodeUTF16(src, order)
	}
	if !utf8.Valid(src) {
		return "", invalidUTF8Error(src)
	}
	if i := bytes.IndexByte(src, 0); i > 0 && i+2 < len(src) && src[i+1] != 0 && src[i+2] == 0 {
		return "", errorAfter(string(src[:i-1]), "the encoding changes to UTF-16 here, as when PowerShell's >> appends to a file; save the whole file as UTF-8")
	}
	return normalizeNewlines(string(src)), nil
}

// binaryFormats lists the magic numbers of formats that users mistake for plain text.
var binaryFormats = []struct{ begin, what string }{
	{"PK\x03\x04", "a Word, Excel or ZIP file"},
	{"\xd0\xcf\x11\xe0", "an old Word or Excel file"},
	{"{\\rtf", "a rich text (RTF) file"},
	{"%PDF-", "a PDF"},
	{"\xff\xfe\x00\x00", "text in UTF-32"},
	{"\x00\x00\xfe\xff", "text in UTF-32"},
	{"\x1f\x8b", "a compressed file"},
	{"\x89PNG", "a picture"},
}

func detectBinaryFormat(src []byte) string {
	for _, d := range binaryFormats {
		if bytes.HasPrefix(src, []byte(d.begin)) {
			return d.what
		}
	}
	return ""
}

// detectUTF16 returns the byte order if src is UTF-16, and otherwise nil. Without a byte order
// mark, it looks for a zero in the same byte of the first two code units, which UTF-8 text does not
// have.
func detectUTF16(src []byte) binary.ByteOrder {
	switch {
	case bytes.HasPrefix(src, []byte("\xff\xfe")):
		return binary.LittleEndian
	case bytes.HasPrefix(src, []byte("\xfe\xff")):
		return binary.BigEndian
	case len(src) < 4:
		return nil
	case src[0] != 0 && src[1] == 0 && src[2] != 0 && src[3] == 0:
		return binary.LittleEndian
	case src[0] == 0 && src[1] != 0 && src[2] == 0 && src[3] != 0:
		return binary.BigEndian
	}
	return nil
}

func decodeUTF16(src []byte, order binary.ByteOrder) (string, error) {
	units := make([]uint16, len(src)/2)
	for i := range units {
		units[i] = order.Uint16(src[2*i:])
	}
	var b strings.Builder
	b.Grow(len(units))
	for i := 0; i < len(units); i++ {
		r := rune(units[i])
		if utf16.IsSurrogate(r) {
			next := rune(0)
			i++
			if i < len(units) {
				next = rune(units[i])
			}
			r = utf16.DecodeRune(r, next)
			if r == utf8.RuneError {
				return "", errorAfter(b.String(), "invalid UTF-16 (an unpaired surrogate); retype this character and save the file as UTF-8")
			}
		}
		b.WriteRune(r)
	}
	if len(src)%2 != 0 {
		return "", errorAfter(b.String(), "the UTF-16 text ends in the middle of a character; it was truncated, or text in another encoding was appended")
	}
	return normalizeNewlines(b.String()), nil
}

// errorAfter returns an Error at the position that follows the text before.
func errorAfter(before, problem string) *Error {
	before = normalizeNewlines(before)
	last := before[strings.LastIndexByte(before, '\n')+1:]
	return &Error{strings.Count(before, "\n") + 1, utf8.RuneCountInString(last) + 1, problem}
}

// invalidUTF8Error locates the first invalid byte and names its likely cause.
func invalidUTF8Error(src []byte) *Error {
	i, letters := 0, false // valid non-ASCII characters came before
	for i < len(src) {
		r, n := utf8.DecodeRune(src[i:])
		if r == utf8.RuneError && n == 1 {
			break
		}
		letters = letters || (n > 1 && string(src[i:i+n]) != byteOrderMark)
		i += n
	}
	before, rest := string(src[:i]), src[i:]
	switch {
	case !utf8.FullRune(rest):
		return errorAfter(before, "the text ends in the middle of a character; it was probably truncated")
	case letters:
		return errorAfter(before, fmt.Sprintf("the byte 0x%02x is not valid UTF-8, although the text before it is; retype this character and save the file as UTF-8", rest[0]))
	}
	return errorAfter(before, fmt.Sprintf("the byte 0x%02x is not valid UTF-8; the file probably uses a legacy encoding such as Windows-1252 (\"ANSI\"), so save it as UTF-8", rest[0]))
}

// normalizeNewlines converts all line endings to \n and removes byte order marks. It treats \r\r\n,
// the result of converting twice, as one line ending.
func normalizeNewlines(s string) string {
	if strings.IndexByte(s, '\r') >= 0 {
		s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\r\n", "\n"), "\r\n", "\n")
	}
	for _, end := range []string{"\r", "\v", "\f", "\u0085", "\u2028", "\u2029"} {
		s = strings.ReplaceAll(s, end, "\n")
	}
	return strings.ReplaceAll(s, byteOrderMark, "")
}
