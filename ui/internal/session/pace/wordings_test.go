package pace

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/presets"
)

var update = flag.Bool("update", false, "add today's wordings to wordings.txt")

// addWordings returns the text of wordings.txt with the wordings of some scenarios. It never forgets one.
func addWordings(text string, scenarios []presets.Preset) string {
	digests, hashes := map[string][]string{}, map[string][]string{}
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		digests[fields[0]], hashes[fields[0]] = strings.Split(fields[1], ","), fields[2:]
	}
	for _, p := range scenarios {
		digests[p.Name] = append(digests[p.Name], p.Digest()[:digestDigits])
		for paragraph := range Paragraphs(p.Script) {
			hashes[p.Name] = append(hashes[p.Name], hashParagraph(paragraph))
		}
	}

	var b strings.Builder
	sorted := func(words []string) []string { return slices.Compact(slices.Sorted(slices.Values(words))) }
	for _, name := range slices.Sorted(maps.Keys(digests)) {
		fmt.Fprintln(&b, strings.Join(append([]string{name, strings.Join(sorted(digests[name]), ",")}, sorted(hashes[name])...), " "))
	}
	return b.String()
}

func TestEveryScenariosWordingIsListed(t *testing.T) {
	switch text := addWordings(wordings, presets.All()); {
	case text == wordings:
	case !*update:
		t.Error("a scenario has changed; run go test ./ui/internal/session/pace -run WordingIsListed -update")
	default:
		if err := os.WriteFile("wordings.txt", []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func TestWordingOfEveryStoredRecordingIsListed(t *testing.T) {
	files, _ := filepath.Glob("../../../../presets/testdata/recordings/*/*.synod")
	origin := regexp.MustCompile(`(?m)^from: "?(\S+) ([0-9a-f]{16})`)
	checked := 0
	for _, file := range files {
		text, _ := os.ReadFile(file)
		m := origin.FindStringSubmatch(string(text))
		if m == nil || !strings.Contains(wordings, "\n"+m[1]+" ") { // a lesson, or a guided scenario
			continue
		}

		checked++
		if _, isListed := findWording(m[1], m[2]); !isListed {
			t.Errorf("%s: the wording %s of %s is not listed", file, m[2], m[1])
		}
	}
	if checked == 0 {
		t.Error("got no recording of a scenario")
	}
}
