package presets_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/engine/vocabulary"
	"synod/internal/testenv"
	"synod/presets"
)

// Every label must refer to an existing role, rule or message kind, or to a field that some
// scenario displays.
func TestLabelsReferToExistingNames(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 8) {
		fields := fieldsShown(t, p.Name)
		for _, set := range p.Labels {
			for _, l := range set.Labels {
				known := (l.Of == "role" && p.Role(l.ID) != nil) || (l.Of == "kind" && p.Kind(l.ID) != nil) ||
					(l.Of == "field" && slices.Contains(fields, l.ID))
				if !known {
					t.Errorf("%s, labels %s: there is no %s %s", p.Name, set.Name, l.Of, l.ID)
				}
				if l.Of == "role" && l.Short == "" {
					t.Errorf("%s, labels %s: role %s has no plural", p.Name, set.Name, l.ID)
				}
			}
			for _, own := range set.Says {
				if p.Rule(own.Rule) == nil {
					t.Errorf("%s, labels %s: there is no rule %s", p.Name, set.Name, own.Rule)
				}
			}
			if set.Title == "" || set.Name == vocabulary.Plain {
				t.Errorf("%s: labels '%s' of '%s'", p.Name, set.Name, set.Title)
			}
		}
	}
}

// fieldsShown returns the IDs of the fields that nodes display in the scenarios of a protocol.
func fieldsShown(t *testing.T, protocolName string) (out []string) {
	t.Helper()
	for _, p := range allPresets() {
		if p.Script.Head.Protocol != protocolName {
			continue
		}
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(p.Script, w)
		for ev, more := player.Next(); more; ev, more = player.Next() {
			for _, n := range w.System().Nodes() {
				for _, f := range ev.Point.World.Node(n.ID).Fields() {
					if !slices.Contains(out, f.ID) {
						out = append(out, f.ID)
					}
				}
			}
		}
	}
	return out
}

// A rule shared by several systems has a source for each. Under one system's labels, the rules,
// terms and properties must cite only that system's sources.
func TestEachSystemCitesItsOwnSources(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over all scenarios")
	for _, p := range presets.Protocols() {
		for _, set := range p.Labels {
			if len(set.Cites) == 0 {
				continue
			}
			own, err := p.Labelled(set.Name)
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range own.Rules {
				if !citesOnly(set, r.Source) {
					t.Errorf("%s, labels %s: rule %s cites %s", p.Name, set.Name, r.ID, r.Source)
				}
			}
			for _, term := range own.Terms {
				if !citesOnly(set, term.Source) {
					t.Errorf("%s, labels %s: %s %s cites %s", p.Name, set.Name, term.Of, term.ID, term.Source)
				}
			}
		}
	}
	for _, p := range allScenarioFiles() {
		checkSources(t, p)
	}
}

// citesOnly reports whether every source in a list is one that the label set allows.
func citesOnly(set vocabulary.LabelSet, source string) bool {
	for one := range strings.SplitSeq(strings.TrimPrefix(source, "against "), "; ") {
		if one != "" && !slices.ContainsFunc(set.Cites, func(begins string) bool { return strings.HasPrefix(one, begins) }) {
			return false
		}
	}
	return true
}

// checkSources plays a scenario and checks the sources of its properties and of the rules it
// applies.
func checkSources(t *testing.T, p presets.Preset) {
	t.Helper()
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	set := w.System().Protocol().LabelSet(w.System().Labels())
	general := vocabulary.LabelSet{Cites: []string{"Herlihy & Wing 1990", "Terry et al. 1994",
		"Lamport 1986", "Burrows, The Chubby lock service"}}
	for _, q := range w.System().Properties() {
		if len(set.Cites) > 0 && !citesOnly(set, q.Source) && !citesOnly(general, q.Source) {
			t.Errorf("%s: property %s cites %s", p.Name, q.ID, q.Source)
		}
	}
	player := script.NewPlayer(p.Script, w)
	for ev, more := player.Next(); more; ev, more = player.Next() {
		if ev.Entry.Kind != script.Choose || ev.Point.Explain() == nil {
			continue
		}
		for _, why := range ev.Point.Explain().Whys {
			if r := w.System().Protocol().Rule(why.Rule); r != nil && r.Source == "" {
				t.Errorf("%s: rule %s has no source in %s", p.Name, r.ID, set.Title)
			}
		}
	}
}

// Real systems change, so a label set that lists differences must name the version it describes.
func TestDifferencesNameAVersion(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, set := range p.Labels {
			if len(set.Differs) > 0 && set.Version == "" {
				t.Errorf("%s, labels %s: no version says which %s differs so", p.Name, set.Name, set.Title)
			}
		}
	}
}

// Every role, message, field and property on the screen of a scenario can be looked up: in the
// glossary, in a message's descriptive name, or in a property's statement.
func TestEveryDisplayedTermIsInGlossary(t *testing.T) {
	reported := map[string]bool{}
	missing := func(protocol, what, id string) {
		if key := protocol + ": " + what + " " + id; !reported[key] {
			reported[key] = true
			t.Errorf("%s: terms.txt does not say what %s %s is", protocol, what, id)
		}
	}
	for _, p := range testenv.Sample(t, allScenarioFiles(), 18) {
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		sys, proto := w.System(), w.System().Protocol()
		for _, r := range proto.Roles {
			if _, ok := proto.Term("role", r.ID); !ok {
				missing(proto.Name, "role", r.ID)
			}
		}
		for _, k := range presets.Protocols().Find(proto.Name).Kinds {
			if _, ok := proto.Term("kind", k.ID); !ok && !strings.Contains(k.Name, " ") {
				missing(proto.Name, "kind", k.ID)
			}
		}
		for _, q := range sys.Properties() {
			if q.Statement == "" || q.Name == "" {
				t.Errorf("%s: property %s says nothing", proto.Name, q.ID)
			}
		}
		player := script.NewPlayer(p.Script, w)
		for ev, more := player.Next(); more; ev, more = player.Next() {
			for _, n := range sys.Nodes() {
				for _, f := range ev.Point.World.Node(n.ID).Fields() {
					if _, ok := proto.Term("field", f.ID); !ok {
						missing(proto.Name, "field", f.ID)
					}
				}
			}
		}
	}
}

// Every glossary entry is a sentence, and each protocol has at least as many entries for its roles
// and messages as it has roles.
func TestGlossaryEntriesAreWellFormed(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, term := range p.Terms {
			if strings.Contains(term.Says, "|") || !strings.HasSuffix(term.Says, ".") {
				t.Errorf("%s: '%s' is no sentence", p.Name, term.Says)
			}
		}
		own := 0
		for _, term := range p.Terms {
			if (p.Role(term.ID) != nil && term.Of == "role") || (p.Kind(term.ID) != nil && term.Of == "kind") {
				own++
			}
		}
		if own < len(p.Roles) {
			t.Errorf("%s: got %d terms for roles and messages, want at least %d", p.Name, own, len(p.Roles))
		}
	}
}
