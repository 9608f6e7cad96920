package quiz_test

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/session/rehearsal"
)

// question is a written question as a student sees it.
type question struct {
	source, title string
	entry         *script.Entry
	options       []script.Answer
}

// A rule rates option i of a question. A guesser picks at random among the options with the best rating.
type rule func(q *question, i int) int

var (
	saysNo     = regexp.MustCompile(`(?i)^(no($|[.,:;])|not\b)`)
	saysYes    = regexp.MustCompile(`(?i)^yes\b`)
	isAbsolute = regexp.MustCompile(`(?i)\b(always|never|all|only|every|everyone|nothing|nobody|none|any|anything|must|forever)\b`)
	hasReason  = regexp.MustCompile(`[.,:;] \S|\b(because|since)\b`)
	word       = regexp.MustCompile(`[\pL\pN_]+(?:\.[\pL\pN_]+)?`)
	fillers    = strings.Fields("a an the is are it its of to in and or for that has have was will be what which does do with on at by as")
)

var rules = map[string]rule{
	"No":                  func(q *question, i int) int { return one(saysNo.MatchString(q.options[i].Text)) },
	"Yes":                 func(q *question, i int) int { return one(saysYes.MatchString(q.options[i].Text)) },
	"shortest":            func(q *question, i int) int { return -q.length(i) },
	"longest":             (*question).length,
	"middle length":       func(q *question, i int) int { return one(q.hasMiddleLength(i)) },
	"sole without reason": func(q *question, i int) int { return one(q.isSole(i, false)) },
	"sole with reason":    func(q *question, i int) int { return one(q.isSole(i, true)) },
	"first":               func(_ *question, i int) int { return one(i == 0) },
	"second":              func(_ *question, i int) int { return one(i == 1) },
	"last":                func(q *question, i int) int { return one(i == len(q.options)-1) },
	"words of question":   func(q *question, i int) int { return countSharedStems(q.options[i].Text, q.entry.Text) },
	"words of title":      func(q *question, i int) int { return countSharedStems(q.options[i].Text, q.title) },
	"no absolutes":        func(q *question, i int) int { return one(!isAbsolute.MatchString(q.options[i].Text)) },
}

func one(holds bool) int {
	if holds {
		return 1
	}
	return 0
}

func (q *question) length(i int) int { return utf8.RuneCountInString(q.options[i].Text) }

func (q *question) hasMiddleLength(i int) bool {
	hasShorter, hasLonger := false, false
	for other := range q.options {
		hasShorter = hasShorter || q.length(other) < q.length(i)
		hasLonger = hasLonger || q.length(other) > q.length(i)
	}
	return hasShorter && hasLonger
}

// isSole reports whether option i is the only one that has a reason, or the only one that has none.
func (q *question) isSole(i int, withReason bool) bool {
	for other, option := range q.options {
		if (hasReason.MatchString(option.Text) == withReason) != (other == i) {
			return false
		}
	}
	return true
}

// stemsOf returns the first four letters of each word of text, apart from the fillers.
func stemsOf(text string) map[string]bool {
	stems := map[string]bool{}
	for _, w := range word.FindAllString(strings.ToLower(text), -1) {
		if letters := []rune(w); !slices.Contains(fillers, w) {
			stems[string(letters[:min(4, len(letters))])] = true
		}
	}
	return stems
}

func countSharedStems(a, b string) (n int) {
	inB := stemsOf(b)
	for stem := range stemsOf(a) {
		n += one(inB[stem])
	}
	return n
}

// gain returns by how much a rule raises the chance of a right answer, and whether it excludes any option.
func (q *question) gain(rate rule) (gain float64, narrows bool) {
	ratings := make([]int, len(q.options))
	for i := range ratings {
		ratings[i] = rate(q, i)
	}

	right, left, rightLeft := 0, 0, 0
	for i, option := range q.options {
		isLeft := ratings[i] == slices.Max(ratings)
		right += one(option.Right)
		left += one(isLeft)
		rightLeft += one(isLeft && option.Right)
	}
	return float64(rightLeft)/float64(left) - float64(right)/float64(len(ratings)), left < len(ratings)
}

func questionsOf(source, title string, s *script.Script) (questions []question) {
	for i := range s.Entries {
		if e := &s.Entries[i]; e.Kind == script.Ask {
			questions = append(questions, question{source, title, e, quiz.Options(e)})
		}
	}
	return questions
}

// scenarioQuestions has the questions of the written and the guided scenarios.
var scenarioQuestions = sync.OnceValue(func() (questions []question) {
	for _, p := range presets.All() {
		questions = append(questions, questionsOf(p.Name, p.Script.Head.Title, p.Script)...)
	}
	for _, listing := range playbook.Listings() {
		for _, g := range playbook.ListGuided(listing.Protocol) {
			questions = append(questions, questionsOf(g.Name, g.Title(), rehearsal.FindScript(g.Name))...)
		}
	}
	return questions
})

// listScenarioQuestions returns the questions of the scenarios that the two classes show, or those of the others.
func listScenarioQuestions(inClass bool) []question {
	var shown []string
	for _, p := range presets.Playlists() {
		if strings.HasSuffix(p.Name, "-class") {
			for line := range strings.Lines(string(p.Text)) {
				name, _, _ := strings.Cut(strings.TrimSpace(line), " ")
				shown = append(shown, strings.TrimSuffix(name, playbook.NoContrastSuffix))
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(scenarioQuestions()), func(q question) bool { return slices.Contains(shown, q.source) != inClass })
}

// listLessonQuestions returns the questions of the core lessons, or those of the others.
func listLessonQuestions(inCore bool) (questions []question) {
	core := strings.Fields("L01 L02 L03 L04 L05 L12 L14 L27")
	for _, lesson := range presets.Course() {
		for _, scene := range lesson.Scenes {
			if slices.Contains(core, scene.Name[:len("L01")]) == inCore {
				questions = append(questions, questionsOf(scene.Name, lesson.Title(), scene.Script)...)
			}
		}
	}
	return questions
}

// Among the questions in which a rule excludes an option, it may beat chance by two questions plus a tenth.
func TestGuesserDoesLittleBetterThanChance(t *testing.T) {
	testenv.NeedLong(t, "it plays every guided scenario")
	for _, group := range []struct {
		name      string
		questions []question
		exempt    []string
	}{
		// A lesson shuffles its options for each student.
		{"core lessons", listLessonQuestions(true), []string{"first", "second", "last"}},
		{"other lessons", listLessonQuestions(false), []string{"first", "second", "last"}},

		// A scenario's options keep their truth, because pipes and JSON refer to them by number.
		{"classes", listScenarioQuestions(true), []string{"No"}},
		{"scenarios", listScenarioQuestions(false), []string{"No"}},
	} {
		if len(group.questions) < 10 {
			t.Errorf("%s: got %d questions, want at least 10", group.name, len(group.questions))
		}
		for name, rate := range rules {
			total, narrowed := 0.0, 0
			for _, q := range group.questions {
				gain, narrows := q.gain(rate)
				total += gain
				narrowed += one(narrows)
			}
			if allowed := 2 + float64(narrowed)/10; total > allowed+1e-9 && !slices.Contains(group.exempt, name) {
				t.Errorf("%s: the rule %q beats chance by %.1f of %d questions, want at most %.1f", group.name, name, total, narrowed, allowed)
			}
		}
	}
}

func TestEveryScenarioQuestionIsShuffled(t *testing.T) {
	testenv.NeedLong(t, "it plays every guided scenario")
	for _, q := range scenarioQuestions() {
		rank := func(i int) int {
			text := strings.ToLower(q.entry.Answers[i].Text)
			return one(strings.HasPrefix(text, "both") || strings.HasPrefix(text, "neither"))
		}
		want := narrate.ShuffleAnswers("", q.entry)
		slices.SortStableFunc(want, func(a, b int) int { return rank(a) - rank(b) })
		if got := quiz.Order(q.entry); !slices.Equal(got, want) {
			t.Errorf("%s: %q has the order %v, want %v", q.source, q.entry.Text, got, want)
		}
	}
}

func TestOwnQuestionKeepsItsOrder(t *testing.T) {
	p, _ := presets.Find("duelling-proposers")
	questions := questionsOf(p.Name, "", p.Script)
	q := *questions[len(questions)-1].entry
	if got := quiz.Order(&q); slices.IsSorted(got) {
		t.Errorf("the built-in question has the order %v, want it shuffled", got)
	}

	q.Text += " Why?"
	if got, want := quiz.Order(&q), []int{0, 1, 2}; !slices.Equal(got, want) {
		t.Errorf("the edited question has the order %v, want %v", got, want)
	}
}

func TestOptionThatRefersToTheOthersIsNotShownFirst(t *testing.T) {
	p, _ := presets.Find("gfs-master-does-not-wait")
	for i := range p.Script.Entries {
		if options := quiz.Options(&p.Script.Entries[i]); options != nil && strings.HasPrefix(options[0].Text, "Both") {
			t.Errorf("got %q first, want it after what it refers to", options[0].Text)
		}
	}
}
