package cli

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
)

func TestCommandsThatLessonsRecommendRun(t *testing.T) {
	testenv.NeedLong(t, "it runs a command for each recommendation")
	useEmptyHome(t)

	command := regexp.MustCompile(`\bsynod ([a-z ]+)`)
	for _, l := range presets.Course() {
		for _, scene := range l.Scenes {
			texts := []string{scene.Script.Head.Lesson.Recap}
			for _, e := range scene.Script.Entries {
				texts = append(texts, e.Text)
			}
			for _, match := range command.FindAllStringSubmatch(strings.Join(texts, ". "), -1) {
				if status, output := runMain(strings.Fields(match[1])...); status != 0 {
					t.Errorf("%s: %s exits with status %d, want 0: %s", scene.Name, match[0], status, output)
				}
			}
		}
	}
}
