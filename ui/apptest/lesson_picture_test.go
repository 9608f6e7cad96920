package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/session"
)

// A symbol in the narration is also in the picture.
func TestNarrationUsesOnlySymbolsThatAreDrawn(t *testing.T) {
	testenv.NeedLong(t, "it goes through every lesson")
	symbol := regexp.MustCompile(`[●○]+|[★♥♛▸▶◆▼✂⊘]|\w+ \w+ ← \w+`)
	for _, l := range allLessons() {
		t.Run(l.ID, func(t *testing.T) {
			for p := openLesson(t, 80, 24, l.ID, Options{NoRecord: true}); p.reader().Card().Kind != session.RecapCard; p.completeCard() {
				text, screen := p.reader().Card().Text, oneLine(p.cardText())
				for _, s := range symbol.FindAllString(text, -1) {
					if strings.Count(screen, s) <= strings.Count(text, s) {
						t.Errorf("the picture has no %q for: %s", s, text)
					}
				}
			}
		})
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
