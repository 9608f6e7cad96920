package notation

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/internal/usertext/vectortext"
	"synod/ui/internal/feature/solver/textbook/vectors"
)

const componentPattern = `\pL[\pL\pN_']*\s*[,:=]\s*\d+`

var (
	arrowsToColons = strings.NewReplacer("->", ": ", "=>", ": ", "↦", ":")
	numberedNode   = compile(`(^|[\s,;(\[{<])(\d+\s*[:=])`)
	dotOrIdentity  = compile(`\]\s*\+\s*\pL|':\d`)
	endsInWord     = compile(`[\pL\pN_']$`)
	nameArgument   = compile(`^\([\pL\pN_']+\)\s*[:=]`)
	onePair        = compile(`^[(\[{<]\s*` + componentPattern + `\s*[)\]}>]$`)
	vectorName     = compile(`^[\s,;]*(?:(\pL[\pL\pN_']*(?: \d+)?(?:\([\pL\pN_']+\))?)\s*[:=]|\(?(\pL(?:\pL?_?\d+)?'?)[).]?)?\s*$`)
)

// vectorReader reads one vector on each line, or several.
type vectorReader struct {
	rows       []vectorRow
	components spellings
}

// findVectors returns a reader with the vectors among the lines. One with a mistake counts if it names its nodes.
func findVectors(lines []line) *vectorReader {
	r := &vectorReader{}
	for _, l := range lines {
		before := len(r.rows)
		namesWriter := dotOrIdentity().MatchString(l.text)
		if err := r.readLine(l); err != nil && !r.hasNamedComponents() && !namesWriter {
			r.rows = r.rows[:before]
		}
	}
	return r
}

// hasWordAfterVector reports whether a row is a vector in brackets with a stray word, as in "a = (1,0) and".
func hasWordAfterVector(l line) bool {
	r := &vectorReader{}
	err := r.readLine(l) // it keeps the vectors before a mistake
	return err != nil && len(r.rows) > 0 && r.isBracketed() && twoOrMoreLetters().MatchString(l.body)
}

type vectorRow struct {
	line
	bracket byte  // the opening one, or 0
	counts  []int // by position, or by index in components
	isNamed bool
	dot     vectortext.Counter // of a version with a gap
}

// span is a stretch of a line.
type span struct{ start, end int }

// findGroups returns the outermost bracketed parts of s. Pairs that follow each other, as in
// "[Sx,2],[Sy,1]", form one part.
func findGroups(s string) (groups []span) {
	depth, start, afterPair := 0, 0, false
	for i := range len(s) {
		switch c := s[i]; {
		case strings.IndexByte("([{", c) >= 0 || (c == '<' && i+1 < len(s) && s[i+1] != ' ' && s[i+1] != '='):
			if depth == 0 {
				start = i
			}
			depth++
		case strings.IndexByte(")]}>", c) >= 0 && depth > 1:
			depth--
		case strings.IndexByte(")]}>", c) >= 0 && depth == 1:
			depth = 0
			isPair := onePair().MatchString(s[start : i+1])
			if last := len(groups) - 1; isPair && afterPair && strings.Trim(s[groups[last].end:start], " ,;") == "" {
				groups[last].end = i + 1
			} else {
				groups = append(groups, span{start, i + 1})
			}
			afterPair = isPair
		}
	}
	return groups
}

// isPartOfName reports whether a bracketed part of s ends the name of a vector, as "(a)" does in "VC(a) = [2, 0]".
func isPartOfName(s string, group span) bool {
	return endsInWord().MatchString(s[:group.start]) && nameArgument().MatchString(s[group.start:])
}

// parseCounters is vectortext.Parse, which needs names that start with a letter, for nodes that may have numbers.
func parseCounters(s string) ([]vectortext.Counter, bool) {
	const prefix = "numbered_"
	counters, ok := vectortext.Parse(numberedNode().ReplaceAllString(s, "${1}"+prefix+"$2"))
	for i := range counters {
		counters[i].Name = strings.TrimPrefix(counters[i].Name, prefix)
	}
	return counters, ok
}

// readVector appends a list of numbers, or of names with numbers, to r.rows. It reports false for any other text.
func (r *vectorReader) readVector(s string, row vectorRow) (ok bool, err error) {
	counters, ok := parseCounters(s)
	isNumber := len(counters) == 1 && counters[0].Name == ""
	if !ok || isNumber || (len(counters) == 0 && row.bracket == 0) {
		return false, nil
	}

	row.isNamed = len(counters) == 0 || counters[0].Name != ""
	row.counts = []int{} // not nil, which JSON would print as null
	var seen spellings
	for i, c := range counters {
		at := i
		switch {
		case c.IsStarred:
			err = row.errorf("a star hides what its writer had seen; write the context and the dot, as in [A:1 B:0]+A:4")
		case !row.isNamed && c.Name != "":
			err = row.errUnclearPositions()
		case row.isNamed && seen.index(c.Name) != i:
			err = row.errorf("the vector counts %s twice; expected each node once, without a separate dot", c.Name)
		case row.isNamed:
			at = r.components.index(c.Name)
		}
		row.counts = append(row.counts, make([]int, max(0, at+1-len(row.counts)))...)
		row.counts[at] = c.Count
	}
	if row.dot.Name != "" && row.isNamed && err == nil {
		r.components.index(row.dot.Name)
	}
	r.rows = append(r.rows, row)
	return true, err
}

func (row vectorRow) errUnclearPositions() error {
	return row.errorf("it is not clear which position is whose; name every counter, as in [A:1 B:0]+A:4")
}

// namePositions returns the names of a row's positions, if its dot has one that the store's screen uses. Those are in
// order: dev1, dev2, dev3 or A, B, C. It returns nil for any other row.
func (row vectorRow) namePositions() spellings {
	var numbered, lettered spellings
	for i := range min(len(row.counts), vectors.MaxComponents) {
		numbered, lettered = append(numbered, "dev"+strconv.Itoa(i+1)), append(lettered, string(rune('A'+i)))
	}
	for _, names := range []spellings{numbered, lettered} {
		if !row.isNamed && slices.Contains(names, row.dot.Name) {
			return names
		}
	}
	return nil
}

// toVersion returns a row whose counts are complete. A dot that follows its counter directly leaves no gap.
func (r *vectorReader) toVersion(row vectorRow) (vectors.Version, error) {
	v := vectors.Version{Name: row.name, Vector: row.counts}
	if row.dot.Name == "" {
		return v, nil
	}

	switch at := r.components.find(row.dot.Name); {
	case at < 0 || at >= len(v.Vector):
		return v, row.errUnclearPositions()
	case row.dot.Count <= v.Vector[at] || row.dot.Count > vectors.MaxCount:
		return v, row.errorf("the dot is not a new write; expected one above the counter of %s, up to %d", row.dot.Name, vectors.MaxCount)
	case row.dot.Count == v.Vector[at]+1:
		v.Vector[at]++
	default:
		v.Dot = vectors.Dot{Component: at, Count: row.dot.Count}
	}
	return v, nil
}

// readLine reads vectors in brackets, each after its name if it has one, or else a row such as "a: 1 0 2".
func (r *vectorReader) readLine(l line) error {
	s := l.normalizeVectorSyntax()
	end := 0 // of the last vector
	for _, group := range findGroups(s) {
		if isPartOfName(s, group) {
			continue
		}

		row := vectorRow{line: l, bracket: s[group.start]}
		m := vectorName().FindStringSubmatch(s[end:group.start])
		if m == nil {
			return l.errProse(s[end:group.start])
		}
		row.name = m[1] + m[2]
		if row.name == "" && end > 0 && l.name != "" { // "a: [1, 0] [2, 0]"
			return l.errorf("%s has several vectors; give each its own name", l.name)
		}

		// A dot is part of the vector that it follows.
		rest, dot := vectortext.CutDot(s[group.end-1:])
		text := s[group.start:group.end]
		if strings.HasPrefix(strings.TrimSpace(s[group.end:]), "+") && strings.HasSuffix(s, rest[1:]) {
			row.dot, group.end = dot, len(s)-len(rest[1:])
		}

		isVector, err := r.readVector(text, row)
		if err != nil {
			return err
		}
		if isVector {
			end = group.end
		}
	}

	if end == 0 && l.name != "" && l.remark == "" {
		if isVector, err := r.readVector(arrowsToColons.Replace(l.body), vectorRow{line: l}); isVector {
			return err
		}
	}
	if end == 0 || word().MatchString(s[end:]) || strings.ContainsAny(s[end:], "+*") {
		return l.errProse(s[end:])
	}
	return nil
}

// normalizeVectorSyntax returns the text of the line with colons in place of other notations: "{A->1}" becomes
// "{A: 1}", and the table row "| a | [1, 0] |" becomes "a: [1, 0]".
func (l line) normalizeVectorSyntax() string {
	isTableRow := strings.Contains(l.text, "|") && l.name != ""
	if !isTableRow {
		return arrowsToColons.Replace(l.text)
	}

	// The row is already split: name is its first cell, and body is the rest with a comma for each bar, even the last.
	otherCells := strings.TrimRight(arrowsToColons.Replace(l.body), " ,")
	return l.name + ": " + otherCells
}

func (r *vectorReader) finish(p *Problem) error {
	if len(r.rows) < 2 {
		return &Error{Problem: "found fewer than two vectors to compare; expected lines such as " + quoteExample(Vectors)}
	}
	r.fillEmptyVectors()

	first := r.rows[0]
	var names spellings
	for i, row := range r.rows {
		row.name = cmp.Or(row.name, "V"+strconv.Itoa(i+1))
		switch {
		case i == vectors.MaxVersions:
			return row.errorf("there are more than %d vectors; expected one problem with at most that many", i)
		case slices.Contains(names, row.name):
			return row.errorf("%s has two vectors; give each version its own name", row.name)
		case row.isNamed != first.isNamed:
			return row.errorf("only one of this vector and that in line %d names its components; name them in all vectors, or in none", first.number)
		case !row.isNamed && len(row.counts) != len(first.counts):
			return row.errorf("the vector has %d components, but that in line %d has %d; expected the same number, or names as in {A:2, B:1}",
				len(row.counts), first.number, len(first.counts))
		case len(row.counts) > vectors.MaxComponents || slices.ContainsFunc(row.counts, func(n int) bool { return n > vectors.MaxCount }):
			return row.errorf("the vector is too large; expected at most %d components, each up to %d", vectors.MaxComponents, vectors.MaxCount)
		case row.isNamed:
			row.counts = append(row.counts, make([]int, len(r.components)-len(row.counts))...)
		}

		if r.components == nil {
			r.components = row.namePositions()
		}
		v, err := r.toVersion(row)
		if err != nil {
			return err
		}
		names, p.Vectors.Versions = append(names, row.name), append(p.Vectors.Versions, v)
	}
	p.Vectors.Components = r.components
	return nil
}

// fillEmptyVectors replaces each empty vector with zeros, if the others give their components by position.
func (r *vectorReader) fillEmptyVectors() {
	model := slices.IndexFunc(r.rows, func(row vectorRow) bool { return !row.isNamed })
	if model < 0 {
		return
	}

	for i := range r.rows {
		if row := &r.rows[i]; len(row.counts) == 0 && row.dot.Name == "" {
			row.isNamed = false
			row.counts = make([]int, len(r.rows[model].counts))
		}
	}
}

func (r *vectorReader) hasNamedComponents() bool { return len(r.components) > 0 }

func (r *vectorReader) isBracketed() bool {
	return !slices.ContainsFunc(r.rows, func(row vectorRow) bool { return row.bracket == 0 })
}
