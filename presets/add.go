package presets

import (
	"errors"
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/usertext"
	"synod/paxos"
	"synod/presets/maelstrom"
)

// added holds the scenarios registered with Add.
var added []Preset

// Add registers more protocols and scenarios. Call it before anything else in this package; it is
// not safe for concurrent use. A scenario needs only its Name and Source. If anything is invalid,
// Add returns all the errors and registers nothing.
func Add(extra []*engine.Protocol, scenarios []Preset) error {
	var errs []error
	updated := slices.Clone(protocols)
	for _, p := range extra {
		switch {
		case p == nil || !usertext.IsWord(p.Name):
			errs = append(errs, errors.New("a protocol without a name; expected a word such as 'register'"))
		case p.Mistakes() != nil:
			errs = append(errs, p.Mistakes())
		case updated.Find(p.Name) != nil:
			errs = append(errs, fmt.Errorf("there is a protocol '%s' already; expected another name", p.Name))
		default:
			updated = append(updated, p)
		}
	}
	registered := slices.Clone(added)
	for _, s := range scenarios {
		_, known := Find(s.Name)
		parsed, err := script.Parse(s.Name+fileExt, s.Source)
		if err == nil {
			_, err = parsed.World(updated)
		}
		switch {
		case known || slices.ContainsFunc(registered, func(o Preset) bool { return o.Name == s.Name }):
			errs = append(errs, fmt.Errorf("there is a scenario '%s' already; expected another name", s.Name))
		case err != nil:
			errs = append(errs, err)
		default:
			parsed.BuiltIn = true
			registered = append(registered, Preset{Name: s.Name, Source: s.Source, Script: parsed})
		}
	}
	if len(errs) == 0 {
		protocols, added = updated, registered
	}
	return errors.Join(errs...)
}

// IsBuiltIn reports whether synod comes with the protocol of the given name.
func IsBuiltIn(protocol string) bool { return builtIn.Find(protocol) != nil }

// Added returns the scenarios registered with Add.
func Added() []Preset { return slices.Clone(added) }

// Names that a Paxos lab adds to the protocol, repeated here for packages that do not import paxos.
const (
	// OwnPart is the rule that, switched off, replaces the student's role with the paper's.
	OwnPart = paxos.OwnPart
	// AsThePaper is the property that the student's role behaves like the paper's.
	AsThePaper = paxos.AsThePaper
)

// Ask connects the protocol "own", whose nodes are external programs, to the function that runs
// those programs. It exists for the command line, which knows how to start them.
func Ask(connect func(*maelstrom.Memory) maelstrom.Programs) {
	protocols = slices.Clone(protocols)
	for i, p := range protocols {
		if p.Name == maelstrom.Name {
			protocols[i] = maelstrom.Protocol(connect)
		}
	}
}
