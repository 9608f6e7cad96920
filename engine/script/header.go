package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"synod/internal/usertext"
)

// headerKey is a key of the header with its parser and printer. The key is omitted if print returns
// "".
type headerKey struct {
	name  string
	read  func(r *headerReader, n ast.Node) error
	print func(h *Head) string
}

// headerKeys returns the keys in canonical order.
func headerKeys() []headerKey {
	keys := []headerKey{
		{"synod", (*headerReader).readVersion, func(h *Head) string { return strconv.Itoa(h.Version) }},
		textKey("title", func(h *Head) *string { return &h.Title }),
		textKey("group", func(h *Head) *string { return &h.Group }),
		textKey("summary", func(h *Head) *string { return &h.Summary }),
		textKey("protocol", func(h *Head) *string { return &h.Protocol }),
		{"params", (*headerReader).readParams, printParams},
		{"off", listReader("off", "an item", func(h *Head) *[]string { return &h.Config.Off }),
			func(h *Head) string { return flowUnlessEmpty(h.Config.Off) }},
		{"mutate", (*headerReader).readMutations, printMutations},
		{"network", (*headerReader).readNetwork, printNetwork},
		menuKey("menu", userMenu),
		{"check", menuKey("check", checkerMenu).read, printCheck},
		{"never", (*headerReader).readNever, printNever},
		{"properties", listReader("properties", "an item", func(h *Head) *[]string { return &h.Config.Promised }), printPromised},
		textKey("about", func(h *Head) *string { return &h.Config.About }),
		{"start", listReader("start", "a line", func(h *Head) *[]string { return &h.Config.Start }),
			func(h *Head) string { return blockList("  ", h.Config.Start) }},
		textKey("labels", func(h *Head) *string { return &h.Config.Labels }),
		{"names", (*headerReader).readNames, printNames},
		textKey("twin", func(h *Head) *string { return &h.Twin }),
		textKey("compare", func(h *Head) *string { return &h.Compare }),
		{"begin", (*headerReader).readBegin, func(h *Head) string { return numberUnlessZero(h.Begin) }},
		{"end", (*headerReader).readEnd, func(h *Head) string { return numberUnlessZero(h.End) }},
		{"speed", (*headerReader).readSpeed, printSpeed},
		{"pauses", (*headerReader).readPauses, printPauses},
		textKey("figure", func(h *Head) *string { return &h.Figure }),
		{"guided", (*headerReader).readGuided, printGuided},
		{"encoding", (*headerReader).readEncoding, func(h *Head) string { return numberUnlessZero(h.Encoding) }},
		{"edition", (*headerReader).readEdition, printEdition},
		textKey("made", func(h *Head) *string { return &h.Made }),
		textKey("from", func(h *Head) *string { return &h.From }),
		textKey("continues", func(h *Head) *string { return &h.Continues }),
	}
	return slices.Concat(keys, lessonKeys())
}

// HeadKeys returns the names of the header's keys in canonical order.
func HeadKeys() []string {
	var names []string
	for _, k := range headerKeys() {
		names = append(names, k.name)
	}
	return names
}

// headerReader reads the header's YAML nodes into a Head. It reports errors to the parser and
// carries on.
type headerReader struct {
	p         *parser
	h         *Head
	keys      []headerKey
	positions []position // parallel to keys; zero if the key was not read
}

func (p *parser) parseHeader(end int) {
	size := 0
	for _, l := range p.lines[:end] {
		size += len(l) + 1
	}
	if size > maxHeader+1 {
		p.add(p.errorf(0, 0, "the header has %d bytes; expected at most %d", size-1, maxHeader))
		return
	}
	p.s.positions = map[string]position{}
	r := &headerReader{p: p, h: &p.s.Head, keys: headerKeys()}
	r.positions = make([]position, len(r.keys))
	commentOutMetadata(p.lines[:end])
	lines := p.normalizeHeader(end)
	keys, tokens, faults := headerForm.Parse(lines)
	for _, f := range faults {
		p.add(p.errorf(f.Line, f.Col, "%s", f.Problem))
	}
	if len(keys)+len(faults) == 0 {
		p.add(p.errorf(1, 0, "the header is empty; expected synod: %d", LanguageVersion))
		return
	}
	r.readKeys(keys)
	r.attachComments(tokens)
}

func firstLine(s string) string {
	s, _, _ = strings.Cut(s, "\n")
	return s[:min(len(s), 300)]
}

func (r *headerReader) errorAt(n ast.Node, format string, args ...any) error {
	at := positionOf(n)
	return r.p.errorf(at.line, at.col, format, args...)
}

func positionOf(n ast.Node) position {
	if m, ok := n.(*ast.MappingNode); ok && len(m.Values) > 0 && !m.IsFlowStyle {
		n = m.Values[0].Key
	}
	if t := n.GetToken(); t != nil && t.Position != nil {
		return position{t.Position.Line, t.Position.Column}
	}
	return position{1, 0}
}

// readKeys reads the keys of a header. An error in one does not keep the others from being read.
func (r *headerReader) readKeys(values []*ast.MappingValueNode) {
	isVersion := func(v *ast.MappingValueNode) bool { return keyName(v) == "synod" }
	if len(values) > 0 && len(r.p.errors) == 0 && !slices.ContainsFunc(values, isVersion) {
		r.p.add(r.errorAt(values[0].Key, "the header has no version; add the line 'synod: %d' at its top", LanguageVersion))
		if !slices.Contains(HeadKeys(), keyName(values[0])) {
			return // not a header at all
		}
	}
	for _, v := range namesFirst(r.rejectOutdented(values)) {
		r.p.add(r.readKey(v))
	}
	if len(r.p.errors) > 0 {
		return // a missing key may be the consequence of another error
	}
	if r.h.Protocol == "" {
		r.p.add(r.p.errorf(1, 0, "the header has no protocol; expected a line such as protocol: paxos"))
	}
	r.p.add(r.checkExerciseKeys())
}

// rejectOutdented reports the keys that should be indented under the mapping above them, and
// returns the other keys.
func (r *headerReader) rejectOutdented(values []*ast.MappingValueNode) (others []*ast.MappingValueNode) {
	above := "" // the preceding key, if it is an empty mapping
	for _, v := range values {
		name := keyName(v)
		switch known := slices.ContainsFunc(r.keys, func(k headerKey) bool { return k.name == name }); {
		case known && kindOf(name) == kindMapping && v.Value.Type() == ast.NullType:
			above = name
		case known:
			above = ""
		case above != "":
			err := r.errorAt(v.Key, "'%s' is not indented; indent it by two spaces so that it belongs to %s",
				abbreviate(name), above).(*Error)
			err.Fix = "  " + strings.TrimSpace(r.p.lines[err.Line-1])
			r.p.add(err)
			others = slices.DeleteFunc(others, func(o *ast.MappingValueNode) bool { return keyName(o) == above })
			continue
		}
		others = append(others, v)
	}
	return others
}

func (r *headerReader) readKey(v *ast.MappingValueNode) error {
	name := keyName(v)
	k := slices.IndexFunc(r.keys, func(k headerKey) bool { return k.name == name })
	switch {
	case k < 0:
		return r.errorAt(v.Key, "unknown key '%s'; %s", abbreviate(name), unknownKeyAdvice(abbreviate(name)))
	case r.positions[k].line > 0:
		return r.errorAt(v.Key, "'%s' is given twice", name)
	}
	r.positions[k] = positionOf(v.Key)
	r.p.s.positions[name] = positionOf(v.Value)
	return r.keys[k].read(r, v.Value)
}

// keySynonyms maps words that users write to the header keys they may mean.
var keySynonyms = map[string]string{
	"parameters": "params", "settings": "params", "config": "params", "options": "params", "algorithm": "protocol",
	"version": "synod", "faults": "menu", "invariants": "properties", "property": "properties", "initial": "start",
	"mutations": "mutate", "mutation": "mutate",
}

func unknownKeyAdvice(name string) string {
	if key, ok := keySynonyms[strings.ToLower(name)]; ok {
		return "expected '" + key + "'?"
	}
	if slices.Contains(menuKeys, strings.ToLower(name)) {
		return "indent it below 'menu:' for the screen, or below 'check:' for the model checker"
	}
	if near := usertext.Nearest(name, HeadKeys()); strings.HasSuffix(near, "?") {
		return "expected " + near
	}
	return "start the line with '#' to make it a comment, or see 'synod language' for the keys"
}

// namesFirst moves the key "names" to the front, because other keys may use the display names.
func namesFirst(values []*ast.MappingValueNode) []*ast.MappingValueNode {
	values = slices.Clone(values)
	slices.SortStableFunc(values, func(a, b *ast.MappingValueNode) int {
		return strings.Compare(strconv.FormatBool(keyName(b) == "names"), strconv.FormatBool(keyName(a) == "names"))
	})
	return values
}

func keyName(v *ast.MappingValueNode) string { return v.Key.GetToken().Value }

// readMapping returns the key-value pairs of a mapping.
func (r *headerReader) readMapping(n ast.Node, what string) ([]*ast.MappingValueNode, error) {
	var values []*ast.MappingValueNode
	switch n := n.(type) {
	case *ast.MappingNode:
		values = n.Values
	case *ast.MappingValueNode:
		values = []*ast.MappingValueNode{n}
	default:
		return nil, r.errorAt(n, "%s", notMappingMessage(n, what))
	}
	for _, v := range values {
		if _, ok := v.Key.(*ast.StringNode); !ok && !isScalar(v.Key) {
			return nil, r.errorAt(v.Key, "the key is not a single word; expected 'key: value'")
		}
	}
	return values, nil
}

// notMappingMessage returns the error message for a node that should be a mapping.
func notMappingMessage(n ast.Node, what string) string {
	value := abbreviate(n.GetToken().Value)
	switch {
	case n.Type() == ast.NullType:
		return fmt.Sprintf("%s is empty; expected %s", what, keyExample(what))
	case isScalar(n) && strings.Contains(value, " "):
		return fmt.Sprintf("'%s' has no colon; expected 'key: value'", value)
	}
	return fmt.Sprintf("%s is '%s'; expected %s", what, value, keyExample(what))
}

func isScalar(n ast.Node) bool {
	switch n.(type) {
	case *ast.StringNode, *ast.LiteralNode, *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		return true
	}
	return false
}

// readScalar returns the text of a single value, with each run of white space reduced to one space.
func (r *headerReader) readScalar(n ast.Node, what string) (string, error) {
	if n == nil || n.Type() == ast.NullType {
		return "", r.errorAt(n, "%s has no value; write one after the colon", what)
	}
	if _, colon := n.(ast.MapNode); colon {
		return "", r.errorAt(n, "%s contains a colon; put the text in quotes", what)
	}
	if !isScalar(n) {
		return "", r.errorAt(n, "%s is a list or a mapping; expected a single value", what)
	}
	value := n.GetToken().Value
	if l, ok := n.(*ast.LiteralNode); ok {
		value = l.Value.Value
	}
	value = collapseSpaces(value)
	switch _, stray := usertext.Stray(value); {
	case stray != "":
		return "", r.errorAt(n, "%s contains %s; delete it", what, stray)
	case value == "":
		return "", r.errorAt(n, "%s is empty; expected a value", what)
	case len(value) > maxLine/2:
		return "", r.errorAt(n, "%s has %d bytes; expected at most %d", what, len(value), maxLine/2)
	}
	return value, nil
}

// readList returns the items of a list with their positions. A single value counts as a list of
// one.
func (r *headerReader) readList(n ast.Node, what string) ([]string, []position, error) {
	items := []ast.Node{n}
	if s, ok := n.(*ast.SequenceNode); ok {
		items = s.Values
	}
	texts, positions := []string{}, []position{}
	var bad error
	for _, item := range items {
		text, err := r.readScalar(item, what)
		if err != nil {
			r.p.add(bad)
			bad = err
			continue
		}
		texts, positions = append(texts, text), append(positions, positionOf(item))
	}
	return texts, positions, bad
}

// readInt reads an integer from lo to hi inclusive.
func (r *headerReader) readInt(n ast.Node, what string, lo, hi int) (int, error) {
	text, err := r.readScalar(n, what)
	if err != nil {
		return 0, err
	}
	v, err := strconv.Atoi(text)
	if err != nil || v < lo || v > hi {
		return 0, r.errorAt(n, "%s is '%s'; expected a number from %d to %d", what, abbreviate(text), lo, hi)
	}
	return v, nil
}

func (r *headerReader) readBool(n ast.Node, what string) (bool, error) {
	word, err := r.readScalar(n, what)
	if err != nil {
		return false, err
	}
	value, ok := usertext.Bool(word)
	if !ok {
		return false, r.errorAt(n, "%s is '%s'; expected true or false", what, abbreviate(word))
	}
	return value, nil
}

// attachComments assigns each comment of the header to the key above which it will be printed.
func (r *headerReader) attachComments(tokens token.Tokens) {
	var all []headComment
	for _, t := range tokens {
		if t.Type != token.CommentType {
			continue
		}
		line := t.Position.Line
		alone := line <= len(r.p.lines) && strings.HasPrefix(r.p.lines[line-1], "#")
		all = append(all, headComment{r.commentOwner(line, alone), commentText(t.Value)})
	}
	for _, k := range append(r.keys, headerKey{}) {
		for _, c := range all {
			if c.Key == k.name {
				r.h.Comments = append(r.h.Comments, c)
			}
		}
	}
}

// commentOwner returns the printed key that a comment belongs to: the next key if the comment is
// alone on an unindented line, and otherwise the enclosing one.
func (r *headerReader) commentOwner(line int, alone bool) string {
	best, name := 0, ""
	for i, at := range r.positions {
		if at.line == 0 || r.keys[i].print(r.h) == "" {
			continue
		}
		if (alone && at.line > line && (best == 0 || at.line < best)) || (!alone && at.line <= line && at.line > best) {
			best, name = at.line, r.keys[i].name
		}
	}
	return name
}
