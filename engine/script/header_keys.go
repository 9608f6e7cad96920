package script

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"synod/engine"
	"synod/engine/variant"
	"synod/engine/vocabulary"
	"synod/internal/usertext"
)

const (
	maxBound = 1<<16 - 1
	maxCalls = 64 // a state has one bit for each
)

// textKey returns a key whose value is one line of text.
func textKey(name string, field func(*Head) *string) headerKey {
	read := func(r *headerReader, n ast.Node) (err error) {
		*field(r.h), err = r.readScalar(n, name)
		return err
	}
	return headerKey{name, read, func(h *Head) string { return quoteYAML(*field(h)) }}
}

// listReader returns a parser for a list of strings that records each item's position.
func listReader(key, item string, field func(*Head) *[]string) func(*headerReader, ast.Node) error {
	return func(r *headerReader, n ast.Node) error {
		texts, positions, err := r.readList(n, item+" of "+key)
		all := []string{}
		for i, t := range texts {
			items := []string{t}
			if key != "start" { // IDs contain no commas or spaces
				items = strings.FieldsFunc(strings.TrimPrefix(t, "- "), func(r rune) bool { return r == ',' || r == ' ' })
			}
			for _, item := range items {
				r.p.s.positions[key+"."+item] = positions[i]
			}
			all = append(all, items...)
		}
		*field(r.h) = all
		return err
	}
}

func (r *headerReader) readVersion(n ast.Node) (err error) {
	text, err := r.readScalar(n, "synod")
	if err != nil {
		return err
	}
	if strings.TrimSuffix(text, ".0") != strconv.Itoa(LanguageVersion) {
		return r.errorAt(n, "unsupported language version '%s'; expected synod: %d", abbreviate(text), LanguageVersion)
	}
	r.h.Version = LanguageVersion
	return nil
}

// forEachPair calls read for each pair of a mapping, rejects duplicate names, and records
// positions. An error in one pair does not keep the others from being read.
func (r *headerReader) forEachPair(n ast.Node, what, key string, read func(name string, v *ast.MappingValueNode) error) error {
	all, err := r.readMapping(n, what)
	for _, v := range all {
		name := keyName(v)
		if _, twice := r.p.s.positions[key+"."+name]; twice {
			r.p.add(r.errorAt(v.Key, "'%s' is given twice", abbreviate(name)))
			continue
		}
		r.p.add(read(name, v))
		r.p.s.positions[key+"."+name] = positionOf(v.Key)
	}
	return err
}

func (r *headerReader) readParams(n ast.Node) error {
	return r.forEachPair(n, "params", "params", func(name string, v *ast.MappingValueNode) error {
		if !usertext.IsWord(name) {
			return r.errorAt(v.Key, "'%s' is not a valid name for a parameter; expected a single word", abbreviate(name))
		}
		values, _, err := r.readList(v.Value, "'"+name+"'")
		r.h.Config.Settings = append(r.h.Config.Settings, engine.Setting{Name: name, Values: values})
		return err
	})
}

func (r *headerReader) readMutations(n ast.Node) error {
	return r.forEachPair(n, "mutate", "mutate", func(name string, v *ast.MappingValueNode) error {
		if strings.Count(name, ")") > strings.Count(name, "(") {
			return r.errorAt(v.Key, "a comma ends the mutation before '%s'; put its expression in quotes, or on a line of its own",
				abbreviate(name))
		}
		if !mutationName.MatchString(name) {
			return r.errorAt(v.Key, "'%s' is not a valid name for a mutation; expected SITE.VALUE, such as commit.index", abbreviate(name))
		}
		if v.Value.Type() == ast.NullType {
			return r.errorAt(v.Key, "%s has no expression; write one after the colon, such as 0, false or none", name)
		}
		expression, err := r.readScalar(v.Value, name)
		if err == nil {
			r.h.Config.Mutations = append(r.h.Config.Mutations, variant.Mutation{Name: name, Expression: expression})
		}
		return err
	})
}

var mutationName = regexp.MustCompile(`^[A-Za-z]\w{0,30}\.\$?\w{1,30}$`)

func (r *headerReader) readNetwork(n ast.Node) error {
	text, err := r.readScalar(n, "network")
	if err != nil {
		return err
	}
	if r.h.Config.Network, err = ParseNetwork(abbreviate(text)); err != nil {
		return r.errorAt(n, "%s", err)
	}
	return nil
}

// readNames reads the display names of nodes.
func (r *headerReader) readNames(n ast.Node) error {
	return r.forEachPair(n, "names", "names", func(id string, v *ast.MappingValueNode) error {
		name, err := r.readScalar(v.Value, "the name of "+abbreviate(id))
		r.h.Config.Names = append(r.h.Config.Names, vocabulary.Name{ID: id, Name: name})
		return err
	})
}

func (r *headerReader) readBegin(n ast.Node) (err error) {
	r.h.Begin, err = r.readInt(n, "begin", 0, maxSteps)
	return err
}

func (r *headerReader) readEnd(n ast.Node) (err error) {
	r.h.End, err = r.readInt(n, "end", 0, maxSteps)
	return err
}

func (r *headerReader) readSpeed(n ast.Node) error {
	word, err := r.readScalar(n, "speed")
	if err != nil {
		return err
	}
	speed, err := strconv.ParseFloat(word, 64)
	if err != nil || !(speed >= 0.1 && speed <= 100) {
		return r.errorAt(n, "speed is '%s'; expected a number from 0.1 to 100", abbreviate(word))
	}
	r.h.Speed = speed
	return nil
}

func (r *headerReader) readPauses(n ast.Node) error {
	pauses, err := r.readBool(n, "pauses")
	r.h.NoPauses = !pauses
	return err
}

func (r *headerReader) readGuided(n ast.Node) (err error) {
	r.h.Guided, err = r.readBool(n, "guided")
	return err
}

func (r *headerReader) readEncoding(n ast.Node) (err error) {
	r.h.Encoding, err = r.readInt(n, "encoding", 1, 1_000_000)
	return err
}

// menuKeys lists the keys of a menu in canonical order.
var menuKeys = []string{"crashes", "drops", "dups", "cuts", "ticks", "leap", "fire",
	"repair", "idle", "concurrent", "losses", "calls", "limits"}

// MenuKeys returns the keys of a menu (fault model) in canonical order.
func MenuKeys() []string { return slices.Clone(menuKeys) }

// menuKey returns a key whose value is a menu: the choices offered to the user, or those of the
// model checker.
func menuKey(name string, menu func(*Head) *engine.Menu) headerKey {
	read := func(r *headerReader, n ast.Node) error { return (&menuReader{r, name, menu(r.h)}).readMenu(n) }
	return headerKey{name, read, func(h *Head) string { return printMenu(menu(h)) }}
}

// userMenu returns the menu of the choices offered to the user.
func userMenu(h *Head) *engine.Menu { return &h.Config.Menu }

// checkerMenu returns the menu of the model checker, creating it if necessary.
func checkerMenu(h *Head) *engine.Menu {
	if h.Check == nil {
		h.Check = &engine.Menu{}
	}
	return h.Check
}

// menuReader reads one menu.
type menuReader struct {
	*headerReader
	key  string
	menu *engine.Menu
}

func (r *menuReader) readMenu(n ast.Node) error {
	pairs, err := r.readMapping(n, r.key)
	if err != nil {
		return err
	}
	var seen []string
	for _, v := range pairs {
		name := strings.ToLower(keyName(v))
		switch {
		case !slices.Contains(menuKeys, name):
			r.p.add(r.errorAt(v.Key, "unknown key '%s' in %s; expected %s", abbreviate(name),
				r.key, usertext.Nearest(abbreviate(name), menuKeys)))
		case slices.Contains(seen, name):
			r.p.add(r.errorAt(v.Key, "'%s' is given twice", name))
		default:
			seen = append(seen, name)
			r.p.s.positions[r.key+"."+name] = positionOf(v.Value)
			r.p.add(r.readMenuKey(name, v.Value))
		}
	}
	return nil
}

func (r *menuReader) readMenuKey(name string, n ast.Node) (err error) {
	if f := menuBudgetField(r.menu, name); f != nil {
		*f, err = r.readBudget(n, name)
		return err
	}
	if no := menuSwitchField(r.menu, name); no != nil {
		yes, err := r.readBool(n, name)
		*no = !yes
		return err
	}
	switch name {
	case "leap":
		r.menu.Leap, err = r.readInt(n, name, 1, maxBound)
		return err
	case "losses":
		return listReader(r.key+".losses", "an item", func(*Head) *[]string { return &r.menu.Losses })(r.headerReader, n)
	case "calls":
		return r.readCalls(n)
	}
	return r.readLimits(n)
}

// menuSwitches lists the boolean keys of a menu. They default to true.
var menuSwitches = []string{"fire", "repair", "idle", "concurrent"}

// MenuSwitches returns the boolean keys of a menu.
func MenuSwitches() []string { return slices.Clone(menuSwitches) }

// menuSwitchField returns the negated field (such as NoFire) of a boolean key, or nil for other
// keys.
func menuSwitchField(m *engine.Menu, key string) *bool {
	i := slices.Index(menuSwitches, key)
	if i < 0 {
		return nil
	}
	return [...]*bool{&m.NoFire, &m.NoRepair, &m.NoIdle, &m.InOrder}[i]
}

// menuBudgetField returns the field of a fault budget's key, or nil for other keys.
func menuBudgetField(m *engine.Menu, key string) *int {
	i := slices.Index(menuKeys, key)
	if counts := []*int{&m.Crashes, &m.Drops, &m.Dups, &m.Cuts, &m.Ticks}; i >= 0 && i < len(counts) {
		return counts[i]
	}
	return nil
}

// readBudget reads a number or the word "any".
func (r *headerReader) readBudget(n ast.Node, name string) (int, error) {
	text, err := r.readScalar(n, name)
	if err != nil {
		return 0, err
	}
	if strings.EqualFold(text, "any") {
		return engine.Any, nil
	}
	v, err := strconv.Atoi(text)
	if err != nil || v < 0 || v > maxBound {
		return 0, r.errorAt(n, "%s is '%s'; expected a number from 0 to %d, or any", name, abbreviate(text), maxBound)
	}
	return v, nil
}

func (r *menuReader) readCalls(n ast.Node) error {
	texts, positions, err := r.readList(n, "a call")
	if err != nil {
		return err
	}
	if len(texts) > maxCalls {
		return r.errorAt(n, "there are %d calls; expected at most %d", len(texts), maxCalls)
	}
	const verb = "call "
	for i, t := range texts {
		c, err := engine.ParseChoice(verb + t)
		if err != nil {
			s := err.(*usertext.SyntaxError)
			col := positions[i].col + max(0, s.Col-1-len(verb))
			r.p.add(r.p.errorf(positions[i].line, col, "%s; expected %s", abbreviateProblem(s.Problem), s.Expected))
			continue
		}
		c = c.ByID(r.h.Config.Names)
		r.p.s.positions[r.key+".calls."+c.Line()] = positions[i]
		r.menu.Calls = append(r.menu.Calls, c)
	}
	return nil
}

func (r *menuReader) readLimits(n ast.Node) error {
	return r.forEachPair(n, "limits", r.key+".limits", func(name string, v *ast.MappingValueNode) error {
		if !usertext.IsWord(name) {
			return r.errorAt(v.Key, "'%s' is not a valid name for a limit; expected a single word", abbreviate(name))
		}
		limit, err := r.readInt(v.Value, "'"+name+"'", 0, maxBound)
		r.menu.Bounds = append(r.menu.Bounds, engine.Bound{Limit: name, N: limit})
		return err
	})
}

// readNever reads the bans: choices that no search from this file may take.
func (r *headerReader) readNever(n ast.Node) error {
	texts, positions, err := r.readList(n, "a line of never")
	for i, t := range texts {
		b, err := ParseBan(t)
		if err != nil {
			s := err.(*usertext.SyntaxError)
			r.p.add(r.p.errorf(positions[i].line, positions[i].col+max(0, s.Col-1),
				"%s; expected %s", abbreviateProblem(s.Problem), s.Expected))
			continue
		}
		r.p.s.positions["never."+b.Line()] = positions[i]
		r.h.Never = append(r.h.Never, b)
	}
	return err
}
