package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

var (
	// continuedText matches the start of a further line of narration, of a question or of an explanation.
	continuedText = regexp.MustCompile(`\n[>?=] `)
	// namedKey matches a mention of a key, as in "press B" or "that p shows", and the rest of its clause.
	namedKey = regexp.MustCompile(`\b([Pp]ress(?:ing)? ([^\s.,]+)|([a-z]) (?:shows|opens|lists))\b ?([^\n]*?)(?:[.,:]\s|\.\)| to see |\n)`)
)

// panelTexts maps what narration calls a panel to a text that the panel shows.
var panelTexts = map[string]string{"the ring": "> Ring ─", "the trees": "> Merkle trees", "the arithmetic": "Q = n/k = "}

// keyMention is a place where a script names a key.
type keyMention struct {
	phrase      string // such as "press B"
	key         string
	instruction string // what follows, such as "and enter r=2"
}

func findKeyMentions(p presets.Preset) (mentions []keyMention) {
	text := continuedText.ReplaceAllString(string(p.Source), " ")
	for _, m := range namedKey.FindAllStringSubmatch(text, -1) {
		mentions = append(mentions, keyMention{m[1], m[2] + m[3], m[4]})
	}
	return mentions
}

// Each key that a scenario names works at the step where the reader sees it, and does what the scenario says.
func TestKeysNamedInScenariosWork(t *testing.T) {
	testenv.NeedLong(t, "it reads every scenario")

	pressed := 0
	for _, preset := range allPresets() {
		for _, mention := range findKeyMentions(preset) {
			pressed++
			t.Run(preset.Name, func(t *testing.T) {
				p := openPresetWith(t, 120, 60, preset.Name, Options{Layout: "network"})
				p.advanceToText(mention.phrase, p.advanceScript)
				p.expectKeyHasEffect(mention.key)
				p.followInstruction(mention)
			})
		}
	}
	if pressed < 5 {
		t.Errorf("found %d mentions of a key, want at least 5", pressed)
	}
}

// Each key that a lesson names works on the card that names it.
func TestKeysNamedInLessonsWork(t *testing.T) {
	for _, lesson := range allLessons() {
		var mentions []keyMention
		if lesson.ID == "L1" { // the card adds this one, for the line "try crash"
			mentions = append(mentions, keyMention{phrase: "x crash N1", key: "x"})
		}
		for _, scene := range lesson.Scenes {
			mentions = append(mentions, findKeyMentions(scene)...)
		}
		for _, mention := range mentions {
			t.Run(lesson.ID, func(t *testing.T) {
				p := openLesson(t, 80, 24, lesson.ID, Options{NoRecord: true})
				p.advanceToText(mention.phrase, func() {
					if p.reader().Card().Kind == session.RecapCard {
						t.Fatalf("no card says %q", mention.phrase)
					}
					p.completeCard()
				})
				p.expectKeyHasEffect(mention.key)
			})
		}
	}
}

// advanceScript answers the open question, or else takes the script's next step.
func (p *program) advanceScript() {
	if q := p.session().Lesson.Question(); q != nil && p.session().Lesson.Answers[q] == 0 {
		p.turnPages().press(p.answerKey())
		return
	}
	p.press("l")
}

// advanceToText calls advance until the screen has a text, which may be wrapped.
func (p *program) advanceToText(text string, advance func()) {
	p.t.Helper()
	squeeze := strings.NewReplacer(" ", "", "\n", "", "│", "").Replace
	for n := 0; n < 300 && !strings.Contains(squeeze(p.screenText()), squeeze(text)); n++ {
		advance()
	}
	p.expectWrapped(text)
}

// expectKeyHasEffect checks that a key is in the table in force, and that pressing it changes the screen.
func (p *program) expectKeyHasEffect(key string) {
	p.t.Helper()
	before := p.screenText()
	if p.keys().Lookup(key) == nil {
		p.t.Fatalf("the key %s is not bound on this screen:\n%s", key, before)
	}
	if p.press(key).screenText() == before {
		p.t.Fatalf("the key %s changes nothing on this screen:\n%s", key, before)
	}
}

// followInstruction does what narration asks for after its key, and checks the promised result.
func (p *program) followInstruction(m keyMention) {
	p.t.Helper()
	input, isTyped := strings.CutPrefix(m.instruction, "and enter ")
	instruction, isRepeated := strings.CutPrefix(m.instruction, "repeatedly ")
	panel, namesPanel := strings.CutPrefix(instruction, "for ")
	switch {
	case m.key == "B" && isTyped:
		p.press("ctrl+u").submit(input).expect("other run · ")
	case m.key == "W" && isTyped:
		p.press("esc").runCommands("back split").press("W", "ctrl+u").typeText(input).pressAndWait("enter").expect("No: it is false")
	case isTyped || (namesPanel && panelTexts[panel] == ""):
		p.t.Errorf("no test checks the result of: %s %s", m.phrase, m.instruction)
	case namesPanel && isRepeated:
		p.pressUntil(m.key, panelTexts[panel])
	case namesPanel:
		p.expect(panelTexts[panel])
	}
}
