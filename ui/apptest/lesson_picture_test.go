package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
)

var narratedSymbol = regexp.MustCompile(`[●○]+|[★♥♛▸▶◆▼✂⊘]|\w+ \w+ ← \w+`)

// expectSymbolsDrawn checks that each symbol in the card's narration is also in its picture.
func (p *program) expectSymbolsDrawn() {
	p.t.Helper()
	text, screen := p.reader().Card().Text, oneLine(p.cardText())
	for _, s := range narratedSymbol.FindAllString(text, -1) {
		if strings.Count(screen, s) <= strings.Count(text, s) {
			p.t.Errorf("the picture has no %q for: %s", s, text)
		}
	}
}

func TestHelpExplainsTheSymbolsOfATable(t *testing.T) {
	p := openCard(t, "L12", "The read quorum of the get").press("?", "?")
	p.expect("a version vector", "members of a quorum").expectNot("a message in flight")
}

func TestQuestionsOnQuorumsShowNoCounter(t *testing.T) {
	testenv.NeedLong(t, "it plays several lessons card by card")

	openCard(t, "L24", "When may S1 tell c1").expectNot("○")
	openCard(t, "L26", "What does it take to commit").expectNot("○")
}

func TestLesson17ShowsTheWriteThatItAsksAbout(t *testing.T) {
	p := openCard(t, "L17", "An old message").expect("write pear, token 1 ▶")
	p.press("enter").expect("1-3 answer", "write pear, token 1 ▶")
}

func TestLockExerciseKeepsTheNewHoldersTokenInItsRow(t *testing.T) {
	openCard(t, "L17", "Destroy c2's work").press("1").expect("c2  seize(door) → token-2").expectNot("+2 fields")
}
