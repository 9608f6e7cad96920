package pairs

import (
	"errors"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	yamlparser "github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Form describes the expected keys of a document, for error messages.
type Form struct {
	Keys   []string                // the top-level keys
	Takes  func(key string) string // describes the key's syntax, as in "a list, such as off: [x]"
	Parent func(key string) bool   // reports whether the key has nested keys
	List   func(key string) bool
}

// Fault is a syntax error with its position.
type Fault struct {
	Line, Col int // 1-based; Col is 0 for the line as a whole
	Problem   string
}

// Parse parses lines of YAML. It returns the top-level entries that are valid, and a Fault for each
// one that is not. It returns the tokens only if the whole document is valid.
func (f *Form) Parse(lines []string) (keys []*ast.MappingValueNode, tokens token.Tokens, faults []Fault) {
	tokens, body, parseErr := parseYAML(strings.Join(lines, "\n"), 0)
	if parseErr == nil {
		if keys, ok := Of(body); ok {
			return keys, tokens, nil
		}
	}
	keys, faults = f.parseBlocks(lines)
	if len(faults) == 0 && parseErr != nil && parseErr.duplicateKey == "" {
		faults = append(faults,
			Fault{max(1, parseErr.line), parseErr.col, "the syntax is invalid from here on; expected one 'key: value' on each line"})
	}
	return keys, nil, faults
}

// Of returns the entries of a mapping node, and false if n is not a mapping. A nil node is an empty
// mapping.
func Of(n ast.Node) ([]*ast.MappingValueNode, bool) {
	switch n := n.(type) {
	case nil:
		return nil, true
	case *ast.MappingNode:
		return n.Values, true
	case *ast.MappingValueNode:
		return []*ast.MappingValueNode{n}, true
	}
	return nil, false
}

// maxNesting limits the number of brackets, braces and nested list markers in a document. Valid
// ones need few.
const maxNesting = 1000

// parseError is the position at which the YAML parser failed. The parser's own message is not
// useful to the user.
type parseError struct {
	line, col    int
	duplicateKey string // set if the cause is a repeated key
	isTooNested  bool   // the cause is maxNesting
}

// parseYAML parses one YAML document that starts after lineOffset lines. A panic in the parser
// counts as a parse error.
func parseYAML(src string, lineOffset int) (tokens token.Tokens, body ast.Node, parseErr *parseError) {
	defer func() {
		if recover() != nil {
			parseErr = &parseError{}
		}
	}()
	if strings.Count(src, "[")+strings.Count(src, "{")+strings.Count(src, "- -") > maxNesting {
		return nil, nil, &parseError{isTooNested: true}
	}
	tokens = lexer.Tokenize(src)
	for _, t := range tokens {
		t.Position.Line += lineOffset
	}
	file, err := yamlparser.Parse(tokens, 0)
	var e yaml.Error
	switch {
	case errors.As(err, &e) && e.GetToken() != nil:
		t := e.GetToken()
		parseErr = &parseError{line: t.Position.Line, col: t.Position.Column}
		if strings.Contains(e.GetMessage(), "already defined") {
			parseErr.duplicateKey = t.Value
		}
		return nil, nil, parseErr
	case err != nil:
		return nil, nil, &parseError{}
	case len(file.Docs) == 0:
		return tokens, nil, nil
	case len(file.Docs) > 1:
		return nil, nil, &parseError{}
	}
	return tokens, file.Docs[0].Body, nil
}

// maxFaults is the number of invalid keys after which parsing stops.
const maxFaults = 1000

// parseBlocks parses each top-level key separately, with its nested lines.
func (f *Form) parseBlocks(lines []string) (keys []*ast.MappingValueNode, faults []Fault) {
	for from := 0; from < len(lines) && len(faults) <= maxFaults; {
		to := from + 1
		for to < len(lines) && !startsTopLevelKey(lines[to]) {
			to++
		}
		if block := lines[from:to]; strings.TrimSpace(strings.Join(block, "")) != "" {
			_, body, parseErr := parseYAML(strings.Join(block, "\n"), from)
			found, ok := Of(body)
			keys = append(keys, found...)
			if parseErr != nil || !ok {
				faults = append(faults, f.diagnoseBlock(block, from, parseErr))
			}
		}
		from = to
	}
	return keys, faults
}

func startsTopLevelKey(l string) bool { return l != "" && !strings.ContainsRune(" #-]}", rune(l[0])) }
