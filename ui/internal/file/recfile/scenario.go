package recfile

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/presets"
)

// FindScenario returns the built-in scenario that a recording's header names, or nil.
func FindScenario(recording *script.Script) *script.Script {
	name, _, _ := strings.Cut(recording.Head.From, " ") // "NAME DIGEST"
	if scenario, found := presets.Find(name); found {
		return scenario.Script
	}
	return nil
}

// IsOfOtherEdition reports whether the built-in scenario that a recording followed has changed in any way since.
func IsOfOtherEdition(recording *script.Script) bool {
	name, digest, _ := strings.Cut(recording.Head.From, " ")
	scenario, found := presets.Find(name)
	return found && scenario.Digest() != digest
}

// HasOtherSteps reports whether the built-in scenario that a recording followed takes other steps today. It compares
// them up to where the user first leaves the script. New prose makes no difference.
func HasOtherSteps(recording *script.Script) bool {
	if !IsOfOtherEdition(recording) {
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
		isUnmarkedFault := e.Author == 0 && IsEvidentFault(e.Choice, false) // earlier releases did not write "you"
		return e.Author == script.You || (e.Kind == script.Choose && (IsTimed(e) || isUnmarkedFault))
	})
}
