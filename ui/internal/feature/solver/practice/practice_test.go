package practice

import (
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/witness"
	"synod/ui/internal/text/textwidth"
)

// solve returns what synod solve answers to the text of a question's problem.
func solve(t *testing.T, q *Question) (report *answer.Report) {
	t.Helper()
	p, err := notation.Read([]byte(q.Problem.Format()), "")
	if err == nil {
		report, err = answer.Solve(p)
	}
	if err != nil || p.Kind != q.Problem.Kind || report.IsUndecided() {
		t.Fatalf("%sgot %v, want it to be read and answered", q.Problem.Format(), err)
	}
	return report
}

func TestEveryQuestionHasOneKeyAndATrap(t *testing.T) {
	for _, kind := range notation.Kinds() {
		keys := map[int]bool{}
		for _, q := range NewSeries(kind, 1).Take(testenv.Pick(6, 24)) {
			problem, key := q.Problem.Format(), q.Options[q.Key()]
			keys[q.Key()] = true
			report := solve(t, q)
			traps := 0
			for i, o := range q.Options {
				if o.Misconception != "" {
					traps++
				}
				if o.IsRight != (i == q.Key()) || o.IsRight != (o.Reason == "") || (o.IsRight && o.Misconception != "") {
					t.Errorf("%sgot the option %+v, want one key, and a reason for every other option", problem, o)
				}
				if o.Witness != "" && !slices.Contains(report.Witnesses, o.Witness) {
					t.Errorf("%sgot the witness %q, want one of %v", problem, o.Witness, report.Witnesses)
				}
			}
			if traps == 0 || len(q.Options) < 2 || len(q.Explanation) == 0 {
				t.Errorf("%sgot %+v, want a misconception among the options, and an explanation", problem, q)
			}
			if want := keyFrom(q, report.Sections); want != "" && !strings.EqualFold(key.Text, want) {
				t.Errorf("%s%s: key = %q, want %q", problem, q.Prompt, key.Text, want)
			}
			if lines := picture.Of(q.Problem).Text(); slices.ContainsFunc(lines, func(l string) bool { return textwidth.Cells(l) > 76 }) {
				t.Errorf("got a picture that does not fit 80 columns:\n%s", strings.Join(lines, "\n"))
			}
		}
		if len(keys) < 2 {
			t.Errorf("%s: got the keys at %v, want them at different positions", kind, keys)
		}
	}
}

// keyFrom returns the option that the answers of synod solve imply, or "" if they do not spell it out.
func keyFrom(q *Question, sections []answer.Section) string {
	firstWord := func(s answer.Section) string { return strings.Trim(strings.Fields(s.Answer)[0], ".,:") }
	switch {
	case strings.Contains(q.Prompt, "can win"):
		return strings.TrimSuffix(sections[0].Answer, ".")
	case strings.Contains(q.Prompt, "overwritten"):
		return strings.Split(sections[1].Answer, ",")[0]
	case strings.Contains(q.Prompt, "occur"):
		return firstWord(sections[2])
	case strings.Contains(q.Prompt, "chosen"):
		return strings.Replace(firstWord(sections[0]), "Nothing", "no value", 1)
	case strings.Contains(q.Prompt, "strongest"):
		return modelOptions[slices.IndexFunc(append(sections, answer.Section{Answer: "Yes"}),
			func(s answer.Section) bool { return firstWord(s) == "Yes" })]
	}
	return ""
}

// guessingRules has the features of an option by which a student might pick it.
var guessingRules = map[string]func(q *Question, option int) int{
	"position": func(_ *Question, option int) int { return option },
	"length":   func(q *Question, option int) int { return len(q.Options[option].Text) },
	"rank by length": func(q *Question, option int) int {
		return countOptions(q, func(o Option) bool { return len(o.Text) < len(q.Options[option].Text) })
	},
	"rank from the longest": func(q *Question, option int) int {
		return countOptions(q, func(o Option) bool { return len(o.Text) > len(q.Options[option].Text) })
	},
	"rank by text": func(q *Question, option int) int {
		return countOptions(q, func(o Option) bool { return o.Text < q.Options[option].Text })
	},
}

func countOptions(q *Question, match func(Option) bool) int {
	return len(slices.DeleteFunc(slices.Clone(q.Options), func(o Option) bool { return !match(o) }))
}

var optionPart = regexp.MustCompile(`[\w:]+`)

// countSharedParts returns how many components or names an option shares with the others.
func countSharedParts(q *Question, option int) (shared int) {
	parts := func(text string) []string {
		words := optionPart.FindAllString(strings.ReplaceAll(text, " and ", " "), -1)
		for i := range words {
			if text[0] == '[' {
				words[i] += fmt.Sprint("@", i)
			}
		}
		return words
	}
	for _, other := range q.Options {
		for _, part := range parts(other.Text) {
			if slices.Contains(parts(q.Options[option].Text), part) {
				shared++
			}
		}
	}
	return shared
}

// Each question is judged alone, since a leak in one is diluted in a whole quiz.
func TestMostTypicalOptionIsNotTheKey(t *testing.T) {
	testenv.NeedLong(t, "it needs hundreds of questions")
	for _, kind := range notation.Kinds() {
		turns := len(generatorsFor(kind))
		gains := make([]float64, turns)
		for i, q := range NewSeries(kind, 8675).Take(100 * turns) {
			var scores []int
			for option := range q.Options {
				scores = append(scores, countSharedParts(q, option))
			}
			best := slices.Max(scores)
			if scores[q.Key()] == best {
				gains[i%turns] += 1 / float64(len(slices.DeleteFunc(scores, func(s int) bool { return s < best })))
			}
			gains[i%turns] -= 1 / float64(len(q.Options))
		}
		t.Logf("%s: %.1f points", kind, gains)
		if slices.Max(gains) > 10 {
			t.Errorf("%s: the most typical option beats chance by %.1f points, want at most 10", kind, gains)
		}
	}
}

// The guesser knows the best value of a feature for each number of options. It picks at random among
// the options that have that value, or among all if none has.
func TestGuessingDoesNotBeatChance(t *testing.T) {
	kinds := testenv.PickRows(t, []notation.Kind{notation.Vectors}, notation.Kinds())
	for _, kind := range kinds {
		questions := NewSeries(kind, 11).Take(300)
		for name, feature := range guessingRules {
			var gains [maxOptions + 1][100]float64 // by number of options and value
			for _, q := range questions {
				n, alike := len(q.Options), map[int]int{}
				for i := range n {
					alike[feature(q, i)]++
				}
				for value := range alike {
					gains[n][value] -= 1 / float64(n)
				}
				gains[n][feature(q, q.Key())] += 1 / float64(alike[feature(q, q.Key())])
			}
			points := 0.0
			for _, gain := range gains {
				points += 100 * slices.Max(gain[:]) / float64(len(questions))
			}
			t.Logf("%s, %s: %.1f points", kind, name, points)
			if points > 10 {
				t.Errorf("%s: guessing by %s beats chance by %.1f points, want at most 10", kind, name, points)
			}
		}
	}
}

func TestWitnessesOfLegalStatesViolateNothing(t *testing.T) {
	for _, kind := range []notation.Kind{notation.Paxos, notation.Raft} {
		for _, q := range NewSeries(kind, 5).Take(testenv.Pick(2, 30)) {
			report := solve(t, q)
			if !slices.Contains(report.Witnesses, witness.Occurs) {
				continue
			}
			for _, name := range report.Witnesses {
				s, err := report.Witness(name)
				if err != nil {
					t.Fatal(err)
				}
				w, _ := s.World(presets.Protocols())
				player := script.NewPlayer(s, w)
				for event, more := player.Next(); more; event, more = player.Next() {
					if i := slices.IndexFunc(event.Point.Score, func(tally engine.Tally) bool { return tally.Broken != "" }); i >= 0 {
						t.Errorf("%sthe witness %s violates %s: %s", q.Problem.Format(), name,
							w.System().Properties()[i].ID, event.Point.Score[i].Broken)
						break
					}
				}
			}
		}
	}
}

// Moodle replaces these strings by icons, also inside a tag. See default_emoticons in its source.
func TestMoodleExportHasNoEmoticon(t *testing.T) {
	emoticon := regexp.MustCompile(`\((?:y|n|h|heart|grr|martin| )\)|:\(|:\)|:o\)|[:;8B^]-[()\[./IXPpDo]|P-\||V-\.|\|-\.|xx-P|\}-\]`)
	for _, kind := range notation.Kinds() {
		if got := emoticon.FindString(exportMoodle(NewSeries(kind, 1), testenv.Pick(4, 24))); got != "" {
			t.Errorf("%s: the export contains %q", kind, got)
		}
	}
}

func TestSeedDecidesTheProblems(t *testing.T) {
	export := func(seed uint64) string { return exportMarkdown(NewSeries(notation.Raft, seed), 2) }
	if first := export(5); export(5) != first {
		t.Error("got two exports for one seed, want the same")
	}
	if _, other, _ := strings.Cut(export(6), "\n"); strings.HasSuffix(export(5), other) {
		t.Error("got the same problems for two seeds, want others")
	}
}

// The elements and values are those of https://docs.moodle.org/en/Moodle_XML_format.
func TestMoodleExportHasTheDocumentedForm(t *testing.T) {
	var quiz struct {
		XMLName   xml.Name `xml:"quiz"`
		Questions []struct {
			Type     string `xml:"type,attr"`
			Category string `xml:"category>text"`
			Name     string `xml:"name>text"`
			Text     string `xml:"questiontext>text"`
			File     struct {
				Name    string `xml:"name,attr"`
				Content string `xml:",chardata"`
			} `xml:"questiontext>file"`
			Single  string `xml:"single"`
			Answers []struct {
				Fraction int    `xml:"fraction,attr"`
				Text     string `xml:"text"`
				Feedback string `xml:"feedback>text"`
			} `xml:"answer"`
		} `xml:"question"`
	}
	text := exportMoodle(NewSeries(notation.Clocks, 3), 3)
	if err := xml.Unmarshal([]byte(text), &quiz); err != nil || !strings.HasPrefix(text, "<?xml") || len(quiz.Questions) != 4 {
		t.Fatalf("got %d questions and %v, want a category and 3 questions", len(quiz.Questions), err)
	}
	if got := quiz.Questions[0]; got.Type != "category" || got.Category != "$course$/Logical clocks" {
		t.Errorf("got %+v, want the category first", got)
	}
	for i, want := range NewSeries(notation.Clocks, 3).Take(3) {
		got := quiz.Questions[i+1]
		svg, err := base64.StdEncoding.DecodeString(got.File.Content)
		if err != nil || xml.Unmarshal(svg, new(struct{})) != nil || !strings.Contains(got.Text, `src="@@PLUGINFILE@@/`+got.File.Name+`"`) {
			t.Errorf("got the text %q and the file %q, want a link to a well-formed SVG", got.Text, got.File.Name)
		}
		if got.Type != "multichoice" || got.Single != "true" || got.Name == "" || len(got.Answers) != len(want.Options) {
			t.Fatalf("got %+v, want a named single-choice question with %d answers", got, len(want.Options))
		}
		for n, a := range got.Answers {
			if (a.Fraction == 100) != want.Options[n].IsRight || a.Text != "<p>"+want.Options[n].Text+"</p>" || a.Feedback == "" {
				t.Errorf("got the answer %+v, want %+v", a, want.Options[n])
			}
		}
	}
}

func TestLaTeXExportMarksEachKey(t *testing.T) {
	for _, kind := range notation.Kinds() {
		text := exportLaTeX(NewSeries(kind, 2), 3)
		for _, q := range NewSeries(kind, 2).Take(3) {
			if want := fmt.Sprintf("\\CorrectChoice %s\n", escapeLaTeX(q.Options[q.Key()].Text)); !strings.Contains(text, want) {
				t.Errorf("%s: got no line %q", kind, want)
			}
		}
		if i := strings.IndexFunc(text, func(r rune) bool { return r > '~' }); i >= 0 || strings.Contains(text, "%!") ||
			strings.Count(text, "{") != strings.Count(text, "}") || strings.Count(text, `\CorrectChoice`) != 3 {
			t.Errorf("%s: got\n%s\nwant ASCII with balanced braces and 3 keys", kind, text)
		}
	}
}

// A generator that aims for an outcome that it cannot draw would make Next run for ever.
func TestEveryVariantIsDrawnSoon(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for _, kind := range notation.Kinds() {
		for i, generate := range generatorsFor(kind) {
			for variant := range testenv.Pick(2, 12) {
				for draws := 1; generate(r, variant) == nil; draws++ {
					if draws == 100_000 {
						t.Fatalf("%s, generator %d, variant %d: got no question in %d draws", kind, i, variant, draws)
					}
				}
			}
		}
	}
}
