package roleplay

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
)

func recordInMemory(s *session.Session) { s.Journal.Start("test", "roleplay", nil) }

// decide takes an option, runs the search if one is due, and goes to the end of the consequence.
func decide(t *testing.T, d *Decision, option int) {
	t.Helper()
	if err := d.Decide(option, recordInMemory); err != nil {
		t.Fatalf("option %q: %v", d.Options[option], err)
	}
	if d.Outcome == Searching {
		d.Conclude(d.Search(t.Context(), nil)())
	}
	d.Run.Seek(d.Run.LastStep())
}

func forEachVariation(t *testing.T, test func(t *testing.T, d *Decision)) {
	for _, role := range testenv.Sample(t, Roles, 2) {
		for i, s := range role.situations {
			t.Run(role.Name+"/"+s.name, func(t *testing.T) {
				for seed := range uint64(testenv.Pick(1, 6)) {
					d, err := newDecision(role, s, rand.New(rand.NewPCG(seed, uint64(i))), presets.Protocols())
					if err != nil {
						t.Fatalf("seed %d: %v", seed, err)
					}
					test(t, d)
				}
			})
		}
	}
}

func wantedOutcome(d *Decision, a answer) Outcome {
	switch {
	case a.refuses && !d.mayRefuse:
		return Needless
	case a.deviation == "":
		return Right
	case d.harmfulTwin != nil || a.deviation == "keep-both":
		return Harmless
	}
	return Harmful
}

func TestEveryOptionHasItsConsequence(t *testing.T) {
	forEachVariation(t, func(t *testing.T, d *Decision) {
		for option, a := range d.answers {
			decide(t, d, option)
			headline, proof := d.Verdict()
			explanation := strings.Join(proof, " ")
			if text := d.Question + a.text + headline + explanation; strings.Contains(text, "{") {
				t.Errorf("a placeholder is left in %q", text)
			}
			if want := wantedOutcome(d, a); d.Outcome != want {
				t.Fatalf("%s %q: outcome = %d, want %d: %s", d.Question, a.text, d.Outcome, want, explanation)
			}
			if d.Outcome == Harmful {
				expectAccusationReplays(t, d)
			} else if narrate.Violations(d.Run.Timeline.Cursor()) != nil {
				t.Errorf("%q: the run has a violation", a.text)
			}
			if last := d.Run.Timeline.Cursor().Choice; a.refuses && last.Verb != engine.FireTimer {
				t.Errorf("%q: the last step is %q, want a timeout", a.text, last.Line())
			}
			d.TakeBack()
		}
	})
}

// expectAccusationReplays checks that the recording leads to the violation, and that its history blames the user.
func expectAccusationReplays(t *testing.T, d *Decision) {
	t.Helper()
	recording, err := script.Parse("recording", []byte(d.Run.Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	w, err := recording.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	player := script.NewPlayer(recording, w)
	for event, more := player.Next(); more; event, more = player.Next() {
		if event.Err != nil {
			t.Fatal(event.Err)
		}
	}
	text := strings.Join(history.Of(history.View{At: player.At(), Player: d.You}).Sentences(), "\n")
	if narrate.Violations(player.At()) == nil || !strings.Contains(text, "The cause: you ("+d.Name()+")") {
		t.Errorf("%q: the replay has no violation that the user has caused:\n%s", d.given.text, text)
	}
}

// The harm is the user's doing: as many steps after a right decision lead to no violation.
func TestNoViolationFollowsRightDecision(t *testing.T) {
	const longestHarm = 8
	forEachVariation(t, func(t *testing.T, d *Decision) {
		decide(t, d, slices.IndexFunc(d.answers, func(a answer) bool { return a.deviation == "" && !a.refuses }))
		about := modelcheck.About{Property: modelcheck.Property(d.Taken.World.System(), "")}
		menu := modelcheck.MenuAt(d.Run.Script.Head, d.Taken.World)
		menu.NoFire = true
		w, err := about.Begin(d.Taken.World, menu)
		if err != nil {
			t.Fatal(err)
		}
		report, err := modelcheck.Break(t.Context(), d.Taken, about.Property, w, explore.Options{Depth: longestHarm, Reduce: about.Reductions()})
		if err != nil || report.Broken != nil {
			t.Errorf("got %v, %q, want no violation", err, report.Why)
		}
	})
}

func TestQuestionsQuoteTheStoredAndArrivingVectors(t *testing.T) {
	forEachVariation(t, func(t *testing.T, d *Decision) {
		if d.role.Protocol != "quorum" {
			return
		}
		decide(t, d, optionOf(d, "Keep both"))
		text := strings.Join(history.Of(history.View{At: d.Taken, Name: "versions"}).Sentences(), "\n")
		for _, part := range strings.Split(d.Question, "[")[1:] {
			vector, _, _ := strings.Cut(part, "]")
			counters := strings.Fields(vector)
			named := "A:" + counters[0] + " B:" + counters[1] + " C:" + counters[2]
			if !strings.Contains(text, "["+vector+"]") && !strings.Contains(text, named) {
				t.Errorf("%s\nNo version has the vector [%s]:\n%s", d.Question, vector, text)
			}
		}
	})
}

func newTestRound(t *testing.T, role *Role, seed uint64) *Round {
	r, err := NewRound(role, seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func advance(t *testing.T, r *Round) {
	if err := r.Next(); err != nil {
		t.Fatal(err)
	}
}

func optionOf(d *Decision, prefix string) int {
	return slices.IndexFunc(d.Options, func(o string) bool { return strings.HasPrefix(o, prefix) })
}

func TestNoRuleOfPositionBeatsChance(t *testing.T) {
	const margin = 0.12
	value := regexp.MustCompile(`apple|fig|kiwi|pear|plum`)
	for _, role := range testenv.Sample(t, Roles, 2) {
		hits, chance, total := map[string]float64{}, 0.0, 0.0
		for seed := range uint64(testenv.Pick(15, 60)) {
			forEachDecision(t, role, seed, func(d *Decision) {
				last := len(d.Options) - 1
				picks := map[string]int{"the first option": 0, "the second option": 1, "the last option": last}
				if d.reports != nil {
					named := value.FindAllString(d.Question, -1)
					picks["the first value"] = optionOf(d, "Propose "+named[0])
					picks["the second value"] = optionOf(d, "Propose "+named[1])
					picks["the last value"] = optionOf(d, "Propose "+named[last])
				}

				for option, a := range d.answers {
					if wantedOutcome(d, a) != Right {
						continue
					}
					chance += 1 / float64(len(d.answers))
					for rule, pick := range picks {
						if pick == option {
							hits[rule]++
						}
					}
				}
				total++
			})
		}

		for rule, n := range hits {
			if n/total > chance/total+margin {
				t.Errorf("%s: %s is right in %.0f of %.0f decisions, want about %.0f", role.Name, rule, n, total, chance)
			}
		}
	}
}

func TestRepeatedMistakesEndWithTheLesson(t *testing.T) {
	for _, role := range Roles {
		r := newTestRound(t, role, 1)
		longest := max(roundLength, len(role.situations)) + maxRepeats
		for r.Current.isMissed, r.Current.attempts = true, 1; !r.IsLast() && r.number <= longest; {
			advance(t, r)
			r.Current.isMissed, r.Current.attempts = true, 1
		}

		result := strings.Join(r.Result(), " ")
		if r.number > longest || !strings.Contains(result, "synod learn "+role.lesson) {
			t.Errorf("%s: got %d decisions and %q, want at most %d and the lesson", role.Name, r.number, result, longest)
		}
	}
}

func TestMissedKindReturnsAndTakingBackDoesNotScore(t *testing.T) {
	r := newTestRound(t, Roles[0], 1)
	r.queue = []*situation{acceptorSituations[2], acceptorSituations[3]}
	advance(t, r)
	decide(t, r.Current, optionOf(r.Current, "Accept")) // harmless
	advance(t, r)
	if r.Current.situation != lowerAccept {
		t.Fatalf("after a harmless mistake comes %q, want %q", r.Current.name, lowerAccept.name)
	}
	decide(t, r.Current, optionOf(r.Current, "Accept"))
	r.Current.TakeBack()
	decide(t, r.Current, optionOf(r.Current, "Refuse"))
	advance(t, r)
	decide(t, r.Current, optionOf(r.Current, "Accept"))
	advance(t, r)
	if r.Current.situation != lowerAccept || !r.IsLast() || r.Score() != "1 of 4 right" {
		t.Errorf("got %q with %s, want %q again as the last, with 1 of 4 right", r.Current.name, r.Score(), lowerAccept.name)
	}
}
