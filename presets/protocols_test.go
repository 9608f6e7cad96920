package presets_test

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// The built-in protocols pass the conformance check that applies to user-written ones.
func TestProtocolsPassConformanceCheck(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 18) {
		if p.Outside {
			continue // it needs external programs, which its own tests provide
		}
		setups := []enginetest.Setup{{}}
		if p.Name == "paxos" { // some acceptors share a host with other roles, and the rest are symmetric
			setups = append(setups, enginetest.Setup{Settings: "hosts=true acceptors=5"})
		}
		t.Run(p.Name, func(t *testing.T) { enginetest.Check(t, p, setups...) })
	}
}

func TestProtocolsAreCopies(t *testing.T) {
	presets.Protocols().Find("paxos").Build = nil
	if presets.Protocols().Find("paxos").Build == nil {
		t.Error("changing a returned protocol changed the registry")
	}
}

// Add reports every invalid protocol and scenario at once, and then registers nothing.
func TestAddRejectsInvalidInputAtomically(t *testing.T) {
	taken, empty := enginetest.Lock(), enginetest.Lock()
	taken.Name, empty.Name, empty.Build = "paxos", "empty", nil
	scenario := func(name, text string) presets.Preset { return presets.Preset{Name: name, Source: []byte(text)} }
	err := presets.Add([]*engine.Protocol{taken, empty, {}, enginetest.Lock()}, []presets.Preset{
		scenario("first-steps", "synod: 1\nprotocol: lock\n---\n"), scenario("mine", "synod: 1\nprotocol: lok\n---\n"),
	})
	if err == nil {
		t.Fatal("Add accepted invalid protocols and scenarios")
	}
	for _, want := range []string{"there is a protocol 'paxos' already", "'empty' has no Build", "a protocol without a name", "there is a scenario 'first-steps' already", "mine.synod:2"} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("no %q in\n%v", want, err)
		}
	}
	if presets.Protocols().Find("lock") != nil {
		t.Error("the valid protocol was registered although Add failed")
	}
}

// A field that a node lacks at the moment reads "-". A field that it can never have is an error.
func TestAbsentFieldReadsAsDash(t *testing.T) {
	p, _ := presets.Find("basic-paxos")
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for test, want := range map[string]string{`field("P1", "accepting") == "-"`: "true", `field("P1", "acceptin") == "-"`: "expected 'accepting'?", `field("P1", "xyz") == "-"`: "has no field 'xyz'"} {
		x, err := script.Compile(test, w.System())
		var got any
		if err == nil {
			got, err = x.Eval(w)
		}
		if !strings.Contains(fmt.Sprint(got, err), want) {
			t.Errorf("%s: got %v, error %v; want %q", test, got, err, want)
		}
	}
}
