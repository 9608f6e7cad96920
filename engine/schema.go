package engine

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Schema declares what the states of a configuration can contain, so that an expression about
// anything else is rejected instead of being false in every state. Each part is optional; what is
// not declared is not checked.
type Schema struct {
	// Fields lists, by role ID, every field that the role's nodes can have. For a role that is
	// listed here, Role.Timers must be complete too, and only the user's calls may start operations:
	// leave out a role that uses Effects.Call.
	Fields map[string]FieldForms
	// FactKeys gives the form of the keys of each kind of fact.
	FactKeys map[string]Form
	// MessageKeys is the form of the keys of all messages.
	MessageKeys Form
	// Learners lists the roles that record facts of the kind "learnt".
	Learners []string
	// Epoch is the ID of the field that holds a leader's term, ballot or epoch, and Elected is the
	// kind of fact that a new leader records with that number as its key. With Role.Leads they tell
	// the present leader from a deposed one.
	Epoch, Elected string
}

// FieldForms maps the form of a field's ID to the form of its text. Any field can also be "-".
type FieldForms map[Form]Form

// Form is a pattern for a set of texts, such as "follows|leads {n}". A bar separates alternatives.
// The placeholders are {n} for a number, {word} for a word, {key} for a word that a client passes
// to an operation, {op} for an operation's ID, {node} for a node's ID, a role's ID in braces for a
// node of that role, and {text} for any text.
//
// A field compares with numbers if each alternative has {n} and no other placeholder, as in "{n} of
// {n}". Its value is the first number in its text.
type Form string

// Common forms. NoKey matches only the empty text, and the zero Form matches every text.
const (
	AnyText Form = "{text}"
	AnyWord Form = "{word}"
	Number  Form = "{n}"
	NoKey   Form = "{none}"
)

// Alternatives returns the parts of f between the bars.
func (f Form) Alternatives() (all []Form) {
	for alternative := range strings.SplitSeq(string(f), "|") {
		all = append(all, Form(alternative))
	}
	return all
}

// Matches reports whether text has the form f in sys.
func (f Form) Matches(sys *System, text string) bool {
	return f == "" || slices.ContainsFunc(f.Alternatives(), func(a Form) bool {
		return (a == NoKey && text == "") || sys.matchesPattern(string(a), text)
	})
}

func (sys *System) matchesPattern(pattern, text string) bool {
	literal, rest, found := strings.Cut(pattern, "{")
	text, ok := strings.CutPrefix(text, literal)
	if !ok || !found {
		return ok && text == ""
	}
	placeholder, rest, _ := strings.Cut(rest, "}")
	for end := len(text); end > 0; end-- {
		if sys.matchesPattern(rest, text[end:]) && sys.fillsPlaceholder(placeholder, text[:end]) {
			return true
		}
	}
	return false
}

func (sys *System) fillsPlaceholder(placeholder, text string) bool {
	role := sys.Role(NodeID(text))
	switch placeholder {
	case "n":
		return strings.Trim(text, "0123456789") == "" && (text == "0" || text[0] != '0')
	case "word", "key":
		return isToken(text)
	case "text":
		return true
	case "node":
		return role != nil
	case "op":
		dot := strings.LastIndexByte(text, '.')
		if dot < 0 || !Number.Matches(sys, text[dot+1:]) || text[dot+1:] == "0" {
			return false
		}
		role = sys.Role(NodeID(text[:dot]))
		return role != nil && len(role.Calls) > 0
	}
	return role != nil && role.ID == placeholder
}

// Lookup returns the form of the text of the field with the given ID, and whether there is such a
// field. An ID that is declared literally takes precedence over one with placeholders.
func (fields FieldForms) Lookup(sys *System, id string) (text Form, found bool) {
	if text, ok := fields[Form(id)]; ok && !strings.Contains(id, "{") {
		return text, true
	}
	for _, form := range slices.Sorted(maps.Keys(fields)) {
		if form.Matches(sys, id) {
			return fields[form], true
		}
	}
	return "", false
}

// Schema returns the declaration of what states can contain; see Setup.Schema.
func (sys *System) Schema() *Schema { return &sys.setup.Schema }

// CheckSchema returns an error if the state contains something that its [Schema] rules out. It is
// meant for the tests of a protocol.
func (w *World) CheckSchema() error {
	sys, schema := w.sys, w.sys.Schema()
	for _, n := range sys.nodes {
		if err := w.checkNodeSchema(n); err != nil {
			return err
		}
	}
	for _, kind := range sys.protocol.Facts {
		for f := range w.facts.Of(kind.ID) {
			if form := schema.FactKeys[f.Kind]; !form.Matches(sys, f.Key) {
				return fmt.Errorf("a '%s' fact has the key '%s'; Schema.FactKeys allows '%s'", f.Kind, f.Key, form)
			}
			if role := sys.Role(f.Node); f.Kind == "learnt" && schema.Learners != nil && !slices.Contains(schema.Learners, role.ID) {
				return fmt.Errorf("%s has learned a value; Schema.Learners lacks its role", f.Node)
			}
		}
	}
	for _, m := range w.Flight() {
		if m.Key != "" && !schema.MessageKeys.Matches(sys, m.Key) {
			return fmt.Errorf("a '%s' message has the key '%s'; Schema.MessageKeys allows '%s'", m.Kind, m.Key, schema.MessageKeys)
		}
	}
	return nil
}

func (w *World) checkNodeSchema(n NodeSpec) error {
	fields, declared := w.sys.Schema().Fields[n.Role]
	if !declared {
		return nil
	}
	for _, f := range w.Node(n.ID).Fields() {
		form, found := fields.Lookup(w.sys, f.ID)
		if !found {
			return fmt.Errorf("%s has the field '%s', which Schema.Fields lacks for the role %s", n.ID, f.ID, n.Role)
		}
		if f.Text != "-" && !form.Matches(w.sys, f.Text) {
			return fmt.Errorf("field '%s' of %s is '%s'; Schema.Fields allows '%s'", f.ID, n.ID, f.Text, form)
		}
	}
	for _, t := range w.Timers(n.ID) {
		if w.sys.Role(n.ID).Timer(t.Name).Name == "" {
			return fmt.Errorf("%s has the timer '%s', which Role.Timers lacks", n.ID, t.Name)
		}
	}
	return nil
}
