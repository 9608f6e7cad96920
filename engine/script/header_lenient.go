package script

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"synod/internal/usertext"
)

// This file rewrites what people commonly put in a header, but YAML or the language does not
// provide for, into its canonical form. Every line keeps its number.

// metadataKeys lists the keys that identify a piece of homework. They are read as comments.
var metadataKeys = []string{
	"author", "authors", "name", "student", "students", "by", "partner", "team", "email", "id", "student id", "student-id", "student_id",
	"submitted by", "ta", "date", "due", "course", "class", "section", "semester", "instructor", "assignment", "homework", "description",
}

// MetadataKeys returns the header keys, such as author and date, that are read as comments.
func MetadataKeys() []string { return slices.Clone(metadataKeys) }

// topLevelKey returns the lower-case key of a line that is not indented, or "".
func topLevelKey(line string) string {
	key, _, found := strings.Cut(normalizeKey(line), ":")
	if !found || strings.TrimLeftFunc(line, usertext.Unseen) != line {
		return ""
	}
	return strings.ToLower(strings.TrimSpace(key))
}

func startsHeaderKey(line string) bool { return slices.Contains(headerForm.Keys, topLevelKey(line)) }

// commentOutMetadata turns into comments the metadata keys with their nested lines, comments in the
// style of other languages, and free text above the first key, such as the author's name.
func commentOutMetadata(lines []string) {
	first := slices.IndexFunc(lines, startsHeaderKey)
	inMetadata := false
	for i, l := range lines {
		trimmed := strings.TrimFunc(l, usertext.Unseen)
		if trimmed == "" || trimmed[0] == '#' {
			continue
		}
		if !inMetadata || (!strings.HasPrefix(l, " ") && !strings.HasPrefix(l, "\t") && !strings.HasPrefix(l, "- ")) {
			inMetadata = isMetadata(lines, i)
		}
		switch {
		case inMetadata, i < first && isFreeText(trimmed):
			lines[i] = "# " + trimmed
		case strings.HasPrefix(l, "//"):
			lines[i] = "# " + strings.TrimLeft(l, "/ ")
		}
	}
}

// isMetadata reports whether line i has a metadata key. A key "name" with a mapping is taken for a
// misspelling of "names".
func isMetadata(lines []string, i int) bool {
	key := topLevelKey(lines[i])
	_, value, _ := strings.Cut(normalizeKey(lines[i]), ":")
	value = strings.TrimSpace(value)
	return slices.Contains(metadataKeys, key) && (key != "name" || (value != "" && value[0] != '{'))
}

// isFreeText reports whether a line cannot be meant as a setting or a step.
func isFreeText(line string) bool {
	_, value, isPair := usertext.Pair(line)
	isSetting := isPair && (!strings.Contains(value, " ") || strings.ContainsAny(value, "[{#:") || unicode.IsLower([]rune(line)[0]))
	return !isSetting && !strings.Contains(strings.Trim(line, "="), "=") && !startsWithWord(line, slices.Concat(HeadKeys(), Words())...)
}

// assignment matches NAME=VALUE, and a separator after it.
var assignment = regexp.MustCompile(`^([\pL][\pL\d_-]*) *(?:=|: ) *([\pL\d._/:+-]+)(?:[,;] *| +|$)`)

// parseAssignments returns the pairs of a text such as "N=5, R=3 W=3" as "name: value", or nil if
// the text is anything else.
func parseAssignments(s string) (pairs []string) {
	for s != "" {
		m := assignment.FindStringSubmatch(s)
		if m == nil {
			return nil
		}
		pairs, s = append(pairs, m[1]+": "+m[2]), s[len(m[0]):]
	}
	return pairs
}

// rewriteAssignments turns "params: N=5 R=3", and such lines below params, menu or check, into
// YAML.
func rewriteAssignments(lines []string) {
	for i, l := range lines {
		if key := topLevelKey(l); key == "params" || key == "menu" || key == "check" {
			end := i + 1
			for end < len(lines) &&
				(lines[end] == "" || strings.ContainsAny(lines[end][:1], " \t#") || strings.HasPrefix(usertext.Plain(lines[end]), " ")) {
				end++
			}
			rewriteAssignmentBlock(lines[i:end])
		}
	}
}

// rewriteAssignmentBlock rewrites a key and its nested lines. Lines with one pair keep their place.
// If a line has several, the block becomes one flow mapping that spans the same lines.
func rewriteAssignmentBlock(block []string) {
	key, value, _ := strings.Cut(usertext.Plain(block[0]), ":")
	texts := slices.Concat([]string{value}, block[1:])
	pairs, comments := make([][]string, len(block)), make([]string, len(block))
	needsFlow, allPairs, last := false, true, 0
	for i, t := range texts {
		code, comment := cutComment(usertext.Plain(t), true, false)
		code = strings.TrimSpace(code)
		if i == 0 && strings.Contains(code, "=") {
			code = strings.Trim(code, "{}[] ")
		}
		pairs[i], comments[i] = parseAssignments(strings.TrimPrefix(code, "- ")), formatComment(comment)
		switch {
		case pairs[i] == nil:
			allPairs = allPairs && code == ""
		case i == 0 || len(pairs[i]) > 1 || strings.HasPrefix(code, "- "):
			needsFlow, last = true, i
		default:
			last = i
			if strings.Contains(code, "=") {
				margin := t[:len(t)-len(strings.TrimLeftFunc(t, usertext.Unseen))]
				block[i] = margin + pairs[i][0] + comments[i]
			}
		}
	}
	if !needsFlow || !allPairs {
		return
	}
	for i := range last + 1 {
		start, end := "  ", ","
		if i == 0 {
			start = key + ": {"
		}
		if i == last {
			end = "}"
		} else if pairs[i] == nil {
			end = ""
		}
		block[i] = start + strings.Join(pairs[i], ", ") + end + comments[i]
	}
}

// wordKeys lists the keys whose text is a single name, so that anything after # or // is a comment.
var wordKeys = []string{"protocol", "about", "labels", "begins"}

// foreignComment matches a trailing comment that YAML, or usertext.Whole, would take for part of the
// value.
var foreignComment = regexp.MustCompile(`[ \t](//[ \t]*|#)(\S.*)$`)

// withYAMLComment returns a value, other than free text, with its trailing comment written as YAML
// expects.
func withYAMLComment(value string) string {
	at := foreignComment.FindStringSubmatchIndex(maskQuoted(" " + value))
	if at == nil || (usertext.Remark(" "+value) >= 0 && usertext.Remark(" "+value) <= at[0]) || value[at[2]-1:at[3]-1] == "//" {
		return value
	}
	return value[:at[2]-1] + "# " + value[at[4]-1:]
}

// expressionKeys lists the keys whose text has an expression, in which # may be the element of a
// list.
var expressionKeys = []string{"goal", "compare", "never"}

// hasHashInPredicate reports whether YAML would mistake the # of a predicate, as in any(list, # == "x"), for the
// start of a comment in a header value.
func hasHashInPredicate(value string) bool {
	yamlCommentStart := usertext.Remark(value) // the index of the first " # ", even within brackets
	isQuoted := strings.HasPrefix(value, `"`) || strings.HasPrefix(value, "'")
	if yamlCommentStart < 0 || isQuoted {
		return false
	}

	keptByYAML := value[:yamlCommentStart]
	expression, _ := cutExpressionComment(value) // cuts only outside brackets and quotes
	isCutShort := len(keptByYAML) < len(expression)

	// A predicate is an argument of a call such as any(...), so its # comes after a parenthesis that is still open.
	hasOpenParenthesis := strings.Count(keptByYAML, "(") > strings.Count(keptByYAML, ")")
	return isCutShort && hasOpenParenthesis
}
