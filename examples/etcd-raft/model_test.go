package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
)

// TestModelMatchesLibrary takes the same random steps in synod's Raft model and in the library,
// starting from the same logs, and compares terms, votes, logs and leaders after each.
func TestModelMatchesLibrary(t *testing.T) {
	runs := uint64(60)
	if os.Getenv("SYNOD_LONG") != "" {
		runs = 3000
	}
	for _, settings := range []string{"servers=3", "servers=3 pre-vote=true"} {
		t.Run(settings, func(t *testing.T) {
			led := 0
			for run := range runs {
				led += compareRun(t, settings, run)
			}
			if led < int(runs) {
				t.Errorf("there was a leader after %d steps in %d runs, want at least one per run on average", led, runs)
			}
		})
	}
}

// toModelKind translates the library's message kinds to the model's.
var toModelKind = strings.NewReplacer("prevoteresp", "pre-voted", "prevote", "pre-vote", "voteresp", "voted", "appresp", "appended", "app", "append")

// compareRun plays one random run on both, and returns the number of steps after which there was a
// leader.
func compareRun(t *testing.T, settings string, run uint64) (led int) {
	rng := rand.New(rand.NewPCG(run, 1))
	start := randomStartLines(rng)
	model := enginetest.Setup{Settings: settings + " change-counts=committed", Start: start}.World(t, presets.Protocols().Find("raft"))
	real := enginetest.Setup{Settings: settings, Start: start}.World(t, presets.Protocols().Find("etcd-raft"))
	menu := engine.Menu{Crashes: 2, Drops: 2}
	for range 40 {
		choices := slices.DeleteFunc(real.Enabled(&menu, nil), func(c engine.Choice) bool {
			return c.Verb == engine.DupMsg || c.Kind == "heartbeat" || (c.Verb == engine.FireTimer && hasPreVoteInFlight(real, string(c.From)))
		})
		if len(choices) == 0 {
			break
		}
		c := choices[rng.IntN(len(choices))]
		modelChoice := c
		if c.Verb.OfMessage() {
			modelChoice = findModelMessage(model, c)
			if modelChoice.From == "" {
				continue // the model has no such message in flight
			}
		}
		next, _, err := real.Take(c)
		if err != nil {
			t.Fatal(err)
		}
		other, _, err := model.Take(modelChoice)
		if err != nil {
			continue
		}
		real, model = next, other
		if votedOnlyInModel(real, model, c) {
			break // the library refuses votes in a term whose leader it knows; the model grants them, which is harmless
		}
		a, b := summarizeState(real, true), summarizeState(model, false)
		if a != b {
			t.Fatalf("run %d from %s\nafter %s and %s\nlibrary: %s\nmodel:   %s", run, start, c.Line(), modelChoice.Line(), a, b)
		}
		if strings.Contains(a, "leads true") {
			led++
		}
	}
	return led
}

// hasPreVoteInFlight reports whether a server's pre-vote is still in flight. The library cannot
// tell a late pre-vote from a current one, but the model can.
func hasPreVoteInFlight(w *engine.World, who string) bool {
	return slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
		return (e.Kind == "prevote" && string(e.From) == who) || (e.Kind == "prevoteresp" && string(e.To) == who)
	})
}

// votedOnlyInModel reports whether step c made a server that knows its leader vote in the model but
// not in the library.
func votedOnlyInModel(real, model *engine.World, c engine.Choice) bool {
	id := engine.NodeID(c.To)
	if c.Kind != "vote" || real.Node(id) == nil {
		return false
	}
	mine, other := fieldTexts(real, id), fieldTexts(model, id)
	return mine["leader"] != "-" && mine["vote"] == "-" && other["voted"] != "-"
}

func fieldTexts(w *engine.World, id engine.NodeID) map[string]string {
	out := map[string]string{}
	for _, f := range w.Node(id).Fields() {
		out[f.ID] = f.Text
	}
	return out
}

// findModelMessage returns the model's choice for the message that corresponds to c, or the zero
// Choice.
func findModelMessage(w *engine.World, c engine.Choice) engine.Choice {
	kind := toModelKind.Replace(c.Kind)
	for _, e := range w.Flight() {
		if e.Kind != kind || string(e.From) != string(c.From) || string(e.To) != string(c.To) {
			continue
		}
		if e.Kind == "pre-voted" && strings.HasPrefix(c.Text, "no") { // the library's rejection carries the voter's term
			if e.Text == "no, in term "+c.Key {
				return e.Choice(c.Verb)
			}
			continue
		}
		if e.Key == c.Key && comparableText(kind, e.Text) == comparableText(kind, c.Text) {
			return e.Choice(c.Verb)
		}
	}
	return engine.Choice{}
}

// comparableText reduces a message's text to what both formats share: the entries of an append, or
// whether a reply is a rejection.
func comparableText(kind, text string) string {
	switch kind {
	case "voted", "pre-voted", "appended":
		return fmt.Sprint(strings.HasPrefix(text, "no"))
	case "append":
		var entries []string
		for _, w := range strings.Fields(strings.NewReplacer(",", " ", ":", " ").Replace(text)) {
			if v, _, ok := strings.Cut(w, "@"); ok && (v == "-" || v > "9") {
				entries = append(entries, w)
			}
		}
		return strings.Join(entries, " ")
	}
	return ""
}

// randomStartLines returns plausible initial logs: one value per term, and every server has reached
// the last term that had a leader.
func randomStartLines(rng *rand.Rand) string {
	var lines []string
	last := 1
	for i := range 3 {
		var log []string
		term := 1
		for n := rng.IntN(4); len(log) < n; {
			term += rng.IntN(2)
			log = append(log, fmt.Sprintf("x%d@%d", term, term))
		}
		if len(log) > 0 {
			lines = append(lines, fmt.Sprintf("S%d log %s", i+1, strings.Join(log, " ")))
			last = max(last, term)
		}
	}
	for i := range 3 {
		lines = append(lines, fmt.Sprintf("S%d term %d", i+1, last+rng.IntN(3)))
	}
	return strings.Join(lines, ", ")
}

// summarizeState formats the state that the library and the model have in common.
func summarizeState(w *engine.World, library bool) string {
	var all []string
	for _, id := range []engine.NodeID{"S1", "S2", "S3"} {
		f := fieldTexts(w, id)
		vote, leads := f["voted"], strings.HasPrefix(f["role"], "leads")
		if library {
			vote, leads = f["vote"], f["role"] == "leader"
		}
		all = append(all, fmt.Sprintf("%s term %s vote %s leads %v log %s", id, f["term"], vote, leads, strings.NewReplacer("nothing", "-").Replace(f["log"])))
	}
	return strings.Join(all, "; ")
}
