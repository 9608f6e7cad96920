package staleness

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"synod/internal/usertext"
)

// numberFormat is a pair of decimal and thousands separators. One format applies to a whole file,
// so it cannot contain both 1,5 and 1.5.
type numberFormat struct {
	decimal, thousands string
	pattern            *regexp.Regexp // matches a number in this format
}

var (
	decimalPoint = numberFormat{".", ",", regexp.MustCompile(`^-?(\d{1,3}(,\d{3})+(\.\d*)?|\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?$`)}
	decimalComma = numberFormat{",", ".", regexp.MustCompile(`^-?(\d{1,3}(\.\d{3})+(,\d+)?|\d+(,\d+)?|,\d+)([eE][-+]?\d+)?$`)}
)

// isPlainDecimal reports whether text is only digits with at most one point, the common case.
func isPlainDecimal(text string) bool {
	points := 0
	for i := range len(text) {
		if text[i] == '.' {
			points++
		} else if text[i] < '0' || text[i] > '9' {
			return false
		}
	}
	return points < 2 && len(text) > points
}

// parseNumber parses a number in this format.
func (f *numberFormat) parseNumber(text string) (x float64, ok bool) {
	if f == &decimalPoint && isPlainDecimal(text) {
		x, err := strconv.ParseFloat(text, 64)
		return x, err == nil
	}
	if !f.pattern.MatchString(text) {
		return 0, false
	}
	x, err := strconv.ParseFloat(strings.Replace(strings.ReplaceAll(text, f.thousands, ""), f.decimal, ".", 1), 64)
	return x, err == nil
}

// detectNumberFormat returns the format that fits all cells. It fails if the cells conflict or are
// ambiguous.
func detectNumberFormat(cells []cell) (*numberFormat, error) {
	point, comma, ambiguous := findFormatEvidence(cells)
	switch {
	case point != nil && comma != nil:
		return nil, comma.errorf("has a decimal comma, and '%s' on line %d a decimal point; use a decimal point throughout",
			point.text, point.line)
	case comma != nil:
		return &decimalComma, nil
	case point == nil && ambiguous != nil:
		asFraction := strings.Replace(ambiguous.text, ",", ".", 1)
		asThousands := strings.ReplaceAll(ambiguous.text, ",", "")
		return nil, ambiguous.errorf("may be %s or %s; write it with a decimal point and no thousands separator", asFraction, asThousands)
	}
	return &decimalPoint, nil
}

// findFormatEvidence returns the first cell that needs a decimal point ("1.5"), the first that needs a
// decimal comma ("1,5"), and the first whose value depends on the format ("1,500"). Each may be nil.
func findFormatEvidence(cells []cell) (point, comma, ambiguous *cell) {
	for i := range cells {
		c := &cells[i]
		hasComma := strings.Contains(c.text, ",")
		mayBeFirstPoint := point == nil && strings.Contains(c.text, ".")
		if !hasComma && !mayBeFirstPoint { // it can add no evidence, and parsing is slow
			continue
		}

		withPoint, pointOK := decimalPoint.parseNumber(c.text)
		withComma, commaOK := decimalComma.parseNumber(c.text)
		switch {
		case pointOK && !commaOK:
			point = cmp.Or(point, c)
		case commaOK && !pointOK:
			comma = cmp.Or(comma, c)
		case pointOK && hasComma && withPoint != withComma:
			ambiguous = cmp.Or(ambiguous, c)
		}
	}
	return point, comma, ambiguous
}

// cell is one word or number of a latency file.
type cell struct {
	text string
	unit float64 // its unit in ms, or 0 if it has none
	line int
}

// errorf returns an error that quotes the cell and carries its line.
func (c *cell) errorf(format string, args ...any) error {
	return &lineError{c.line, fmt.Sprintf("'%s' ", usertext.Short(c.text)) + fmt.Sprintf(format, args...)}
}

// lineError is an error at one line of a file.
type lineError struct {
	line    int
	problem string
}

func (e *lineError) Error() string { return e.problem }

// units maps each unit of time to its length in ms.
var units = map[string]float64{
	"ms": 1, "msec": 1, "msecs": 1, "millis": 1, "millisecond": 1, "milliseconds": 1,
	"s": 1e3, "sec": 1e3, "secs": 1e3, "second": 1e3, "seconds": 1e3,
	"us": 1e-3, "µs": 1e-3, "μs": 1e-3, "usec": 1e-3, "microsecond": 1e-3, "microseconds": 1e-3,
	"ns": 1e-6, "nsec": 1e-6, "nanosecond": 1e-6, "nanoseconds": 1e-6,
}

// unitInMs returns the length of a unit in ms, or 0 if word is not a unit. Single letters are
// case-sensitive, because S names a message.
func unitInMs(word string) float64 {
	if len(word) > 1 {
		word = strings.ToLower(word)
	}
	return units[word]
}

// numberWithUnit matches a number followed by a unit.
var numberWithUnit = regexp.MustCompile(`^([-.,\d]*\d[.,]?(?:[eE][-+]?\d+)?) ?([A-Za-z\x{b5}\x{3bc}]+)$`)

// newCell returns the cell for text, with any unit split off.
func newCell(text string, line int) cell {
	text = strings.TrimPrefix(strings.TrimSpace(text), "+")
	c := cell{text: text, line: line}
	if len(text) == 0 || (text[len(text)-1] >= '0' && text[len(text)-1] <= '9') {
		return c
	}
	if at := numberWithUnit.FindStringSubmatch(text); at != nil && unitInMs(at[2]) != 0 {
		c.text, c.unit = at[1], unitInMs(at[2])
	}
	return c
}

// isMissing reports whether the cell is empty or a placeholder such as #N/A or null.
func (c *cell) isMissing() bool {
	return c.text == "" || c.text[0] == '#' || placeholders[strings.ToLower(c.text)]
}

var placeholders = map[string]bool{"-": true, "--": true, "n/a": true, "na": true, "nan": true, "null": true, "none": true, "nil": true}

// isNumber reports whether the cell is a number in either format.
func (c *cell) isNumber() bool {
	return isPlainDecimal(c.text) || decimalPoint.pattern.MatchString(c.text) || decimalComma.pattern.MatchString(c.text)
}
