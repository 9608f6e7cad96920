package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
)

// The random test in presets/swarm cannot import this package. It reads Protocol.Play and the systems' overrides, so
// a default from anywhere else would go untested.
func TestClustersStartWithTheDefaultsThatTheRandomTestReads(t *testing.T) {
	systems := slices.Clone(playbook.Systems())
	for _, p := range presets.Protocols() {
		if !p.Outside {
			systems = append(systems, playbook.System{Name: p.Name, Protocol: p.Name})
		}
	}

	for _, system := range systems {
		s, err := OpenFreePlay(system.Name, "", 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		got, p := s.Timeline.Start().World.System().Config(), presets.Protocols().Find(system.Protocol)

		want := engine.Config{Settings: slices.Clone(p.Play.Settings), Network: p.Play.Network}
		for word := range strings.FieldsSeq(system.Overrides()) {
			if rule, isOff := strings.CutPrefix(word, "-"); isOff {
				want.Off = append(want.Off, rule)
				continue
			}
			given := enginetest.Settings(word)[0]
			want.Settings = append(slices.DeleteFunc(want.Settings, func(s engine.Setting) bool { return s.Name == given.Name }), given)
		}
		w, err := engine.New(p, want)
		if err != nil {
			t.Fatal(err)
		}
		want = w.System().Config()

		if got.Network != want.Network || !slices.Equal(got.Off, want.Off) {
			t.Errorf("%s: got the network %v and %v off, want %v and %v", system.Name, got.Network, got.Off, want.Network, want.Off)
		}
		for _, param := range p.Params {
			if !slices.Equal(got.Words(param.Name), want.Words(param.Name)) {
				t.Errorf("%s: %s = %v, want %v", system.Name, param.Name, got.Words(param.Name), want.Words(param.Name))
			}
		}
	}
}
