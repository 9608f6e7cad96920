package config

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/adrg/xdg"
	"github.com/goccy/go-yaml/ast"

	"synod/internal/usertext"
	"synod/internal/usertext/pairs"
)

// File is a parsed configuration file.
type File struct {
	Path   string
	There  bool // the file exists
	Keys   []Binding
	Themes []Theme

	settings []entry
}

// Binding assigns keys to an action, replacing its default keys.
type Binding struct {
	Action string   `json:"action"`
	Keys   []string `json:"keys"`
	Line   int      `json:"line"`
}

// Theme is a user-defined theme: a base theme with some colours overridden.
type Theme struct {
	Name, Base string
	Line       int
	Colours    []Colour
}

// Colour assigns a colour to a role, such as danger: 203 or danger: "#ff5f5f".
type Colour struct {
	Role, Value string
	Line        int
}

// entry is one YAML key with its value. text is set only for scalar values.
type entry struct {
	name, text string
	line       int
	node       ast.Node
}

// Path returns the location of the configuration file: the first config.yaml or config.yml in the
// user's folder or a shared one (XDG_CONFIG_DIRS), or else where the user's file would be.
func Path() string {
	for _, dir := range append([]string{xdg.ConfigHome}, xdg.ConfigDirs...) {
		for _, name := range []string{"config.yaml", "config.yml"} {
			if _, err := os.Stat(filepath.Join(dir, "synod", name)); err == nil {
				return filepath.Join(dir, "synod", name)
			}
		}
	}
	return filepath.Join(xdg.ConfigHome, "synod", "config.yaml")
}

// Ignored returns the other files in the user's folder that seem meant as the configuration file,
// such as config.yaml.txt.
func (f *File) Ignored() (paths []string) {
	dir := filepath.Join(xdg.ConfigHome, "synod")
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		name, path := strings.ToLower(e.Name()), filepath.Join(dir, e.Name())
		if path != f.Path && (strings.HasPrefix(name, "config") || strings.HasPrefix(name, "settings")) {
			paths = append(paths, path)
		}
	}
	return paths
}

// maxFileSize is the size limit of a configuration file, in bytes.
const maxFileSize = 1 << 20

// Load reads the configuration file at path, accepting the settings listed in names. A missing file
// is not an error. If the file is readable but invalid, Load returns its valid parts along with the
// error.
func Load(path string, names []string) (*File, error) {
	f := &File{Path: path}
	file, err := os.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return f, nil
	case err != nil:
		return nil, err
	}
	defer file.Close()
	src, err := io.ReadAll(io.LimitReader(file, maxFileSize+1))
	switch {
	case err != nil:
		return nil, err
	case len(src) > maxFileSize:
		return nil, fmt.Errorf("%s is too large; expected at most %d bytes", path, maxFileSize)
	}
	f.There = true
	return f, f.parse(src, names)
}

// parse fills f from src. The error lists every problem, in line order.
func (f *File) parse(src []byte, names []string) error {
	all, err := usertext.Read(src)
	if bad := (&usertext.Error{}); errors.As(err, &bad) {
		return f.errorAt(max(1, bad.Line), errors.New(bad.Problem))
	}
	form := pairs.Form{
		Keys: append([]string{"keys", "themes"}, names...), Takes: expectedSyntax, List: func(string) bool { return false },
		Parent: func(key string) bool { return key == "keys" || key == "themes" },
	}
	lines := strings.Split(usertext.Unwrap(all), "\n")
	errs := f.normalizeLines(lines)
	keys, _, faults := form.Parse(lines)
	for _, fault := range faults {
		errs = append(errs, f.errorAt(fault.Line, errors.New(fault.Problem)))
	}
	for _, k := range keys {
		k.Key.GetToken().Value = strings.ToLower(k.Key.GetToken().Value)
	}
	top, err := f.readEntries(keys)
	errs = append(errs, err)
	for _, e := range top {
		switch e.name {
		case "keys":
			errs = append(errs, f.readKeys(e))
		case "themes":
			errs = append(errs, f.readThemes(e))
		default:
			errs = append(errs, f.readSetting(e, names))
		}
	}
	return Join(errs...)
}

// expectedSyntax describes the value that key takes, for error messages.
func expectedSyntax(key string) string {
	switch key {
	case "keys":
		return "indented lines below it, such as '  drop: D'"
	case "themes":
		return "indented lines below it, such as '  mine: {base: light, danger: 160}'"
	}
	return "one value after the colon"
}

// normalizeLines rewrites hand-written lines in place as valid YAML. It fixes the indentation and
// quotes values, since a key binding may be a character that is special in YAML.
func (f *File) normalizeLines(lines []string) (errs []error) {
	for i, l := range lines {
		rest := strings.TrimLeftFunc(l, usertext.Unseen)
		margin := strings.ReplaceAll(usertext.Plain(l[:len(l)-len(rest)]), "\t", "  ")
		key, value, ok := usertext.Pair(rest)
		if !ok || rest[0] == '#' {
			lines[i] = margin + rest
			continue
		}
		value = strings.TrimFunc(value, usertext.Unseen)
		if len(value) == 1 || (value != "" && !strings.ContainsRune("[{", rune(value[0]))) {
			whole, err := usertext.Whole(value)
			if err != nil {
				errs = append(errs, f.errorAt(i+1, err))
				whole = "x"
			}
			value = whole
		}
		lines[i] = margin + key + value
	}
	return errs
}

// Error is a problem at one line of a configuration file.
type Error struct {
	Path string
	Line int
	Err  error
}

func (e *Error) Error() string { return fmt.Sprintf("%s:%d: %s", e.Path, e.Line, e.Err) }

func (e *Error) Unwrap() error { return e.Err }

// Join is like errors.Join, but sorts the errors by line and keeps only the first of each line,
// since the others usually follow from it.
func Join(errs ...error) error {
	line := func(err error) int {
		if e := (*Error)(nil); errors.As(err, &e) {
			return e.Line
		}
		return 0
	}
	var flat []error
	for _, err := range errs {
		if many, ok := err.(interface{ Unwrap() []error }); ok {
			flat = append(flat, many.Unwrap()...)
		} else if err != nil {
			flat = append(flat, err)
		}
	}
	slices.SortStableFunc(flat, func(a, b error) int { return line(a) - line(b) })
	return errors.Join(slices.CompactFunc(flat, func(a, b error) bool { return line(a) > 0 && line(a) == line(b) })...)
}

func (f *File) errorAt(line int, err error) error { return &Error{f.Path, line, err} }

func (f *File) findSetting(name string) (entry, bool) {
	for _, e := range f.settings {
		if e.name == name {
			return e, true
		}
	}
	return entry{}, false
}

// childEntries returns the entries nested under e. expected describes them, for the error when e is
// not a mapping.
func (f *File) childEntries(e entry, expected string) ([]entry, error) {
	keys, ok := pairs.Of(e.node)
	if !ok {
		return nil, f.errorAt(e.line, fmt.Errorf("expected %s", expected))
	}
	return f.readEntries(keys)
}

// readEntries converts YAML key-value pairs to entries. It reports and skips duplicate keys.
func (f *File) readEntries(keys []*ast.MappingValueNode) (out []entry, err error) {
	seen := map[string]int{}
	var errs []error
	for _, k := range keys {
		t := k.Key.GetToken()
		e := entry{name: t.Value, line: t.Position.Line, node: k.Value}
		if before := seen[e.name]; before > 0 {
			errs = append(errs, f.errorAt(e.line, fmt.Errorf("%s is already set in line %d; remove one of the two", e.name, before)))
			continue
		}
		seen[e.name] = e.line
		if s, ok := e.node.(ast.ScalarNode); ok {
			e.text = s.GetToken().Value
		}
		out = append(out, e)
	}
	return out, errors.Join(errs...)
}

func (f *File) readSetting(e entry, names []string) error {
	for _, name := range names {
		if name == e.name {
			if _, ok := e.node.(ast.ScalarNode); !ok {
				return f.errorAt(e.line, fmt.Errorf("%s is a list or a mapping; expected a single value", e.name))
			}
			if e.node.Type() == ast.NullType {
				return f.errorAt(e.line, fmt.Errorf("%s has no value; write one after the colon", e.name))
			}
			f.settings = append(f.settings, e)
			return nil
		}
	}
	return f.errorAt(e.line,
		fmt.Errorf("there is no setting '%s'; expected %s", e.name, usertext.Nearest(e.name, append([]string{"keys", "themes"}, names...))))
}

func (f *File) readKeys(e entry) error {
	all, err := f.childEntries(e, "actions with their keys, such as drop: D")
	errs := []error{err}
	for _, k := range all {
		b := Binding{Action: strings.ToLower(k.name), Line: k.line}
		switch n := k.node.(type) {
		case *ast.SequenceNode:
			for _, v := range n.Values {
				b.Keys = append(b.Keys, canonicalKey(v.GetToken().Value))
			}
		case ast.ScalarNode:
			b.Keys = []string{canonicalKey(k.text)}
		}
		if len(b.Keys) == 0 {
			errs = append(errs, f.errorAt(k.line, fmt.Errorf("%s has no key; expected one, or a list such as [D, ctrl+d]", k.name)))
			continue
		}
		f.Keys = append(f.Keys, b)
	}
	return errors.Join(errs...)
}

// keyModifier matches a modifier at the start of a key's name, such as "Ctrl+" or "alt-".
var keyModifier = regexp.MustCompile(`^(?i)(ctrl|control|alt|shift) ?[-+] ?(.+)$`)

// keySynonyms maps what is printed on keyboards to the names of keys and modifiers.
var keySynonyms = map[string]string{
	"control": "ctrl", "escape": "esc", "return": "enter", "del": "delete",
	"pageup": "pgup", "page up": "pgup", "pagedown": "pgdown", "page down": "pgdown", "pgdn": "pgdown",
}

// canonicalKey returns a key's name as the terminal reports it: Ctrl+D is ctrl+d, and Shift+D is D.
// A single character otherwise keeps its case.
func canonicalKey(key string) string {
	lower := func(name string) string { return cmp.Or(keySynonyms[strings.ToLower(name)], strings.ToLower(name)) }
	m := keyModifier.FindStringSubmatch(key)
	switch {
	case utf8.RuneCountInString(key) == 1:
		return key
	case m == nil:
		return lower(key)
	case lower(m[1]) == "ctrl":
		return "ctrl+" + strings.ToLower(canonicalKey(m[2]))
	case m[1] != "shift" && lower(m[1]) == "shift" && len(m[2]) == 1:
		return strings.ToUpper(m[2])
	}
	return lower(m[1]) + "+" + canonicalKey(m[2])
}

func (f *File) readThemes(e entry) error {
	all, err := f.childEntries(e, "one indented entry per theme, such as mine: {base: light}")
	errs := []error{err}
	for _, t := range all {
		roles, err := f.childEntries(t, "roles with their colours, such as danger: 203")
		errs = append(errs, err)
		theme := Theme{Name: t.name, Base: "dark", Line: t.line}
		for _, r := range roles {
			if r.name == "base" {
				theme.Base = r.text
				continue
			}
			theme.Colours = append(theme.Colours, Colour{r.name, r.text, r.line})
		}
		f.Themes = append(f.Themes, theme)
	}
	return errors.Join(errs...)
}

// Refuse wraps err with the file's path and the given line number.
func (f *File) Refuse(line int, err error) error { return f.errorAt(line, err) }

// ThemeNames returns the names of the user-defined themes.
func (f *File) ThemeNames() (names []string) {
	for _, t := range f.Themes {
		names = append(names, t.Name)
	}
	return names
}
