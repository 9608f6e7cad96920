package script

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/internal/usertext"
	"synod/internal/usertext/pairs"
)

// This file normalizes the lines of a header before the YAML parser reads them. Free text is quoted
// where YAML would misread it, and typographic characters become ASCII except in prose. Line
// numbers and columns are preserved.

// valueKind is the kind of value that a header key takes.
type valueKind uint8

const (
	kindMapping valueKind = iota // or a number, or a word
	kindText
	kindList
)

// proseKeys lists the keys whose text keeps its typographic characters.
var proseKeys = []string{"title", "group", "summary", "made", "from", "aim", "task", "hints", "recap", "sources"}

func kindOf(key string) valueKind {
	switch key {
	case "off", "properties", "start", "hints", "solution", "sources", "calls", "losses", "never", "needs", "lost":
		return kindList
	case "title", "group", "summary", "protocol", "about", "labels", "twin", "compare", "made",
		"from", "continues", "figure", "lesson", "aim", "begins", "goal", "task", "recap":
		return kindText
	}
	return kindMapping
}

// headerForm describes the header's keys to the lenient YAML parser.
var headerForm = pairs.Form{
	Keys: HeadKeys(), Takes: keyExample,
	Parent: func(key string) bool { return kindOf(key) == kindMapping },
	List:   func(key string) bool { return kindOf(key) == kindList },
}

// keyExample returns an example of a key's value, for error messages.
func keyExample(key string) string {
	sample := map[string]string{
		"params": "indented lines below it, such as '  acceptors: 3'", "names": "indented lines below it, such as '  A1: db-eu-2'",
		"menu":       "indented lines below it, such as '  crashes: 1'",
		"check":      "indented lines below it, such as '  crashes: 1'",
		"limits":     "indented lines below it, such as '    ballots: 2'",
		"off":        "a list, such as off: [persist-promise]",
		"properties": "a list, such as properties: [AGREE, VALID]",
		"network":    "one word, such as network: bag",
		"start":      "indented lines below it, such as '  - A1 promised 2.P2'", "hints": "three lines below it that start with '  - '",
		"needs":    "indented lines below it, such as '  - {say: pear is chosen, when: chosen() == \"pear\"}'",
		"lost":     "indented lines below it, such as '  - {when: crashed(\"N1\"), because: N1 is down}'",
		"mutate":   "indented lines below it, such as '  commit.index: lastLogIndex'",
		"never":    "a list, such as never: [crash A1]",
		"solution": "indented lines below it, such as '  - deliver P1>A1'", "sources": "lines below it that start with '  - '",
	}[key]
	return cmp.Or(sample, "one value after the colon")
}

// headerNormalizer rewrites the lines of a header into valid YAML.
type headerNormalizer struct {
	p     *parser
	lines []string
	top   string // the current top-level key
	key   string // the same, or the current key of a menu
}

func (p *parser) normalizeHeader(end int) []string {
	h := &headerNormalizer{p: p, lines: slices.Clone(p.lines[:end])}
	for i, l := range h.lines {
		l = replaceInnerTabs(l)
		h.lines[i] = l
		if key, _, _ := strings.Cut(l, ":"); slices.Contains(headerForm.Keys, strings.ToLower(key)) {
			h.lines[i] = strings.ToLower(key) + l[len(key):]
		}
	}
	rewriteAssignments(h.lines)
	for i := 0; i < end; {
		i = h.normalizeLine(i)
	}
	return h.lines
}

// replaceInnerTabs turns the tabs after a line's indentation into spaces, because the YAML parser would drop them. A
// comment keeps its tabs.
func replaceInnerTabs(l string) string {
	rest := strings.TrimLeftFunc(l, usertext.Unseen)
	if strings.HasPrefix(rest, "#") {
		return l
	}
	return l[:len(l)-len(rest)] + strings.ReplaceAll(rest, "\t", " ")
}

// normalizeLine rewrites line i with its continuation lines, and returns the index of the next
// line.
func (h *headerNormalizer) normalizeLine(i int) (next int) {
	l := h.lines[i]
	rest := strings.TrimLeftFunc(l, usertext.Unseen)
	if strings.HasPrefix(rest, "// ") {
		h.lines[i] = l[:len(l)-len(rest)] + "#" + rest[len("//"):]
		return i + 1
	}
	if rest == "" || rest[0] == '#' {
		return i + 1
	}
	margin := normalizeIndent(l[:len(l)-len(rest)])
	if dash, item, ok := usertext.Item(rest); ok && isStructuredItem(h.key, item) {
		h.lines[i] = margin + dash + item
		return h.skipIndented(i, len(margin))
	} else if ok && kindOf(h.key) == kindList {
		return h.normalizeText(i, margin+dash, item, len(margin))
	}
	key, value, ok := usertext.Pair(normalizeKey(rest))
	if !ok {
		h.lines[i] = margin + usertext.Plain(rest)
		return i + 1
	}
	name := strings.Trim(key, " \t:\"'")
	if margin == "" {
		h.top, h.key = name, name
	} else if (h.top == "menu" || h.top == "check") && slices.Contains(menuKeys, name) {
		h.key = name
	}
	switch kind := kindOf(name); {
	case margin == "" && kind == kindText, margin != "" && h.top == "mutate",
		kind == kindList && h.key == name && value != "" && !strings.ContainsRune("[{#", rune(value[0])):
		return h.normalizeText(i, margin+key, value, len(margin))
	}
	h.lines[i] = margin + key + withYAMLComment(usertext.Plain(value))
	return i + 1
}

// normalizeIndent returns an indentation in plain spaces. A tab counts as two.
func normalizeIndent(margin string) string {
	return strings.ReplaceAll(usertext.Plain(margin), "\t", "  ")
}

// normalizeKey replaces typographic characters in a line's key and separator, but not in its value.
func normalizeKey(l string) string {
	if usertext.IsPlain(l) {
		return l
	}
	at := strings.IndexAny(l, ":：")
	if at < 0 {
		return l
	}
	_, n := utf8.DecodeRuneInString(l[at:])
	value := strings.TrimLeftFunc(l[at+n:], usertext.Unseen)
	return usertext.Plain(l[:len(l)-len(value)]) + value
}

// normalizeText rewrites a header value so that YAML reads it as one string. Line i is prefix+value, such as
// "title: " and "Paxos: a duel". Lines that are indented beyond margin continue the value. normalizeText returns
// the index of the line after them.
func (h *headerNormalizer) normalizeText(i int, prefix, value string, margin int) (next int) {
	if isBlockScalar(value) { // YAML takes the lines after | or > literally
		h.lines[i] = prefix + value
		next = h.skipIndented(i, margin)
		if !slices.Contains(proseKeys, h.key) {
			for j := i + 1; j < next; j++ {
				h.lines[j] = usertext.Plain(h.lines[j])
			}
		}
		return next
	}

	parts := h.collectValueLines(i, value, margin) // one for each line
	next = i + len(parts)

	// The value may start on a line below its key. Its prefix is then just that line's indentation.
	for len(parts) > 1 && parts[0] == "" {
		parts = parts[1:]
		i++
		prefix = normalizeIndent(leadingSpace(h.lines[i]))
	}

	h.joinValueLines(i, prefix, parts)
	return next
}

// leadingSpace returns the white space and invisible characters at the start of a line.
func leadingSpace(line string) string {
	rest := strings.TrimLeftFunc(line, usertext.Unseen)
	return line[:len(line)-len(rest)]
}

// joinValueLines rewrites a header value as a single line of valid YAML, unless it spans several lines that YAML
// can join by itself. The value starts in h.lines[firstLine], after prefix, which is its key or indentation. parts has
// the value's text, line by line. If the value cannot be quoted, an error is added to the parser h.p.
func (h *headerNormalizer) joinValueLines(firstLine int, prefix string, parts []string) {
	typed := strings.Join(parts, " ")
	joined := h.normalizePunctuation(typed) // also turns "paxos // note" into "paxos # note"
	quoted, err := h.quoteText(joined)
	if err != nil {
		column := utf8.RuneCountInString(prefix) + 1
		h.p.addGarbled(h.p.errorf(firstLine+1, column, "%s", err)) // suppresses further errors in this line
		quoted = "x"                                               // a placeholder, so that the rest of the header can be checked
	}

	isMultiline := len(parts) > 1
	needsRewriting := quoted != typed
	hasForeignComment := foreignComment.MatchString(parts[len(parts)-1]) // YAML would take "// note" for text
	yamlCanJoin := isMultiline && !needsRewriting && !hasForeignComment
	if yamlCanJoin {
		return
	}

	// The continuation lines become blank, so that later errors keep their line numbers.
	h.lines[firstLine] = prefix + quoted
	clear(h.lines[firstLine+1 : firstLine+len(parts)])
}

// collectValueLines returns the text of a header value, with one part for each line. The first part is value, from
// line i. The following lines continue it if they are indented by more than margin columns, until a comment ends it.
func (h *headerNormalizer) collectValueLines(i int, value string, margin int) []string {
	isSpaceOrInvisible := usertext.Unseen

	parts := []string{value}
	for next := i + 1; next < len(h.lines); next++ {
		commentIndex := usertext.Remark(parts[len(parts)-1]) // -1 if the previous line has no comment
		if commentIndex >= 0 || !h.isContinuation(next, margin) {
			break
		}
		parts = append(parts, strings.TrimFunc(h.lines[next], isSpaceOrInvisible))
	}
	return parts
}

// normalizePunctuation replaces curly quotes and the like with ASCII in the value of the header key h.key, unless
// that is prose, such as a title. After simple words, as in "paxos // note", it also turns // into YAML's #.
func (h *headerNormalizer) normalizePunctuation(value string) string {
	if slices.Contains(proseKeys, h.key) {
		return value
	}
	value = usertext.Plain(value)

	isSingleWord := slices.Contains(wordKeys, h.key)
	isListOfWords := kindOf(h.key) == kindList && h.key != "never" // the items of "never" may have expressions
	if isSingleWord || isListOfWords {
		return withYAMLComment(value)
	}
	return value
}

// quoteText quotes the value of the header key h.key if YAML would otherwise misread it. It returns an error for
// unbalanced quotes or an invalid escape.
func (h *headerNormalizer) quoteText(value string) (string, error) {
	// By default, everything from " # " on stays a comment, and the text before it is quoted if necessary.
	byDefault, err := usertext.Whole(value)
	if err != nil {
		return "", err
	}
	quote := func(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }

	// The # is no comment in `goal: any(list, # == "x")`.
	if slices.Contains(expressionKeys, h.key) && hasHashInPredicate(value) {
		expression, comment := cutExpressionComment(value)
		return quote(expression) + formatComment(comment), nil
	}

	if byDefault != value {
		return byDefault, nil
	}

	// YAML accepts the value as it is, but would cut "title: Exercise # 3" short.
	if slices.Contains(proseKeys, h.key) && hashBeforeNumber.MatchString(value) {
		return quote(value), nil
	}
	return value, nil
}

// hashBeforeNumber matches text such as "Exercise # 3", whose # does not start a comment.
var hashBeforeNumber = regexp.MustCompile(`^[^'"|>#][^#]*\s#\s*\d`)

// skipIndented returns the index of the first non-blank line after i that is not indented beyond
// margin.
func (h *headerNormalizer) skipIndented(i, margin int) int {
	for i++; i < len(h.lines); i++ {
		rest := strings.TrimLeft(h.lines[i], " \t")
		if rest != "" && len(h.lines[i])-len(rest) <= margin {
			break
		}
	}
	return i
}

// isBlockScalar reports whether value is the indicator of a YAML block scalar.
func isBlockScalar(value string) bool {
	whole, err := usertext.Whole(value)
	return err == nil && whole == value && value != "" && strings.ContainsRune("|>", rune(value[0]))
}

// isContinuation reports whether line i continues a value that started at the given margin. It
// reports an error if the line looks like a key; an indented header key is no continuation.
func (h *headerNormalizer) isContinuation(i, margin int) bool {
	l := h.lines[i]
	rest := strings.TrimLeftFunc(l, usertext.Unseen)
	switch {
	case rest == "":
		return i+1 < len(h.lines) && h.isContinuation(i+1, margin)
	case rest[0] == '#', len(normalizeIndent(l[:len(l)-len(rest)])) <= margin:
		return false
	}
	key, value, ok := usertext.Pair(rest)
	name := strings.TrimRight(key, " \t:")
	if !ok || (value != "" && !strings.HasPrefix(rest, key)) {
		return true
	}
	if slices.Contains(HeadKeys(), name) {
		h.p.add(h.p.errorf(i+1, len(l)-len(rest)+1, "'%s' is a top-level key; remove its indentation", name))
		h.lines[i] = rest
		return false
	}
	h.p.add(h.p.errorf(i+1, len(l)-len(rest)+1,
		"'%s:' could be a key or continue the text above; remove the indentation of a key, or put the text in quotes", abbreviate(name)))
	return true
}
