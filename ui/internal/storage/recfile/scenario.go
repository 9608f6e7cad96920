package recfile

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/presets"
)

// The header's "from" has the name and a digest of the built-in script that a recording followed. That is a scenario of
// the package presets, possibly under other settings, or a guided scenario, which this package cannot play.

// OriginOf returns the name and the digest of the built-in script that a recording followed. Both may be empty.
func OriginOf(recording *script.Script) (name, digest string) {
	name, digest, _ = strings.Cut(recording.Head.From, " ")
	return name, digest
}

// DigestNarration returns the digest of a guided scenario. It has no file, so the digest covers its narration.
func DigestNarration(s *script.Script) string {
	var words []string
	for _, e := range OfKind(s.Entries, script.Narrate) {
		words = append(words, strings.Fields(e.Text)...)
	}
	sum := sha256.Sum256([]byte(strings.Join(words, " ")))
	return hex.EncodeToString(sum[:8])
}

// FindScenario returns the built-in scenario that a recording's header names, or nil.
func FindScenario(recording *script.Script) *script.Script {
	name, _ := OriginOf(recording)
	if scenario, found := presets.Find(name); found {
		return scenario.Script
	}
	return nil
}

// HasOverrides reports whether a recording followed its built-in scenario under other settings, which its title lists.
func HasOverrides(recording *script.Script) bool {
	scenario := FindScenario(recording)
	return scenario != nil && OverridesOf(recording, scenario) != ""
}

// OverridesOf returns the overrides that script.Script.Under has applied to source, or "". They end the title of a
// recording, whose beginning may differ from that of a built-in scenario, because scenarios get new titles.
func OverridesOf(recording, source *script.Script) string {
	title := recording.Head.Title
	if words, ok := strings.CutPrefix(title, strings.TrimPrefix(source.Head.Title+script.OverridesInTitle, ", ")); ok {
		return words
	}

	i := strings.LastIndex(title, script.OverridesInTitle)
	if i < 0 || !IsOfBuiltIn(recording, source) {
		return ""
	}
	words := title[i+len(script.OverridesInTitle):]
	if _, _, err := source.Under(words, presets.Protocols()); err != nil {
		return "" // they are ordinary words of the title
	}
	return words
}

// IsOfBuiltIn reports whether source, which was found by a recording's "from" or by its name, is the built-in scenario
// that it followed. A change of settings during a run leaves no "from", but the group tells it from a user's file.
func IsOfBuiltIn(recording, source *script.Script) bool {
	isOfSameGroup := source.Head.Group != "" && source.Head.Group == recording.Head.Group
	return source.BuiltIn && (FindScenario(recording) != nil || isOfSameGroup)
}

// IsOfOtherWording reports whether the built-in scenario that a recording followed has changed in any way since.
func IsOfOtherWording(recording *script.Script) bool {
	name, digest := OriginOf(recording)
	scenario, found := presets.Find(name)
	return found && scenario.Digest() != digest
}

// HasOtherSteps reports whether the built-in scenario that a recording followed takes other steps today. It compares
// them up to where the user first leaves the script. New prose makes no difference. Under other settings, the steps may
// differ anyway, so it reports false.
func HasOtherSteps(recording *script.Script) bool {
	if !IsOfOtherWording(recording) || HasOverrides(recording) {
		return false
	}
	scenario := *FindScenario(recording)
	start, err := scenario.World(presets.Protocols())
	if err != nil {
		return true
	}

	player := script.NewPlayer(&scenario, start)
	for i, e := range recording.Entries {
		if e.Kind == script.Back || e.Kind == script.WhatIf || e.Author == script.You || IsTimed(e) {
			return false
		}
		if e.Kind == script.Choose && !takesStep(player, e) {
			// Earlier releases did not mark a delivery that the user picked. Only the script goes on to assert or to narrate.
			return IsEvidentFault(e.Choice, false) || hasScriptText(recording.Entries[i:])
		}
	}
	return false
}

// takesStep plays a script through its next move, and reports whether that is the given step.
func takesStep(player *script.Player, step script.Entry) bool {
	want, err := player.At().World.Resolve(step.Choice)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Entry.Moves() {
			return err == nil && isStep(event) && event.Point.Choice == want
		}
	}
	return false
}

// hasScriptText reports whether entries have narration or an assertion before their first jump.
func hasScriptText(entries []script.Entry) bool {
	i := slices.IndexFunc(entries, func(e script.Entry) bool {
		return e.Kind == script.Back || e.Kind == script.Expect || (IsText(e) && e.Line > 0)
	})
	return i >= 0 && entries[i].Kind != script.Back
}

// IsUsersRun reports whether s is a recording with something of the user's own: a step in simulated time, a fault, a
// request or a picked step. The recording of a lesson is not, nor is one that only follows a written scenario.
func IsUsersRun(s *script.Script) bool {
	if s.Head.Encoding == 0 || s.Head.Lesson.ID != "" {
		return false
	}

	return slices.ContainsFunc(s.Entries, func(e script.Entry) bool {
		return e.Author == script.You || (e.Kind == script.Choose && IsTimed(e))
	})
}
