package cli

import (
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/text/textwidth"
)

func TestHelpFitsTheTerminalAndKeepsItsWords(t *testing.T) {
	for _, name := range append(allCommandNames(), "all") {
		page := mustRun(t, "help", name)
		for _, width := range []int{60, 80} {
			wrapped := refill(page, width)
			if !slices.Equal(strings.Fields(wrapped), strings.Fields(page)) {
				t.Errorf("%s, %d columns: got other words than in a pipe:\n%s", name, width, wrapped)
			}

			for line := range strings.SplitSeq(wrapped, "\n") {
				isWholeExample := strings.HasPrefix(line, "  synod ") && strings.Contains(page, line+"\n")
				if textwidth.Cells(line) > width && (width == 80 || !isWholeExample) {
					t.Errorf("%s: got %q, want at most %d columns", name, line, width)
				}
			}
		}
	}
}

func TestWrappingKeepsParagraphsColumnsAndCommands(t *testing.T) {
	const command = "synod check basic-paxos --with losses=volatile,disk"
	for text, want := range map[string]string{
		"What does not fit one line moves down to the\nnext one.":     "What does not fit one line moves down to\nthe next one.",
		"md: a format with a long description in words\nsvg: another": "md: a format with a long description in\nwords\nsvg: another",
		"  --all   check all scenarios and all the lessons":           "  --all   check all scenarios and all\n          the lessons",
		"To see it: " + command:                                       "To see it:\n  " + command,
		"  " + command:                                                "  " + command,
	} {
		if got := refill(text, 40); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
		if got := refill(text, 0); got != text {
			t.Errorf("got %q for a pipe, want %q", got, text)
		}
	}
}

func TestDefinitionsFitANarrowTerminal(t *testing.T) {
	for _, line := range wholeGlossary(60) {
		if strings.HasPrefix(line, " ") && textwidth.Cells(line) > 60 {
			t.Fatalf("got %q, want at most 60 columns", line)
		}
	}
}
