package terminal

import (
	"strings"
	"testing"

	"synod/ui/internal/picture/canvas"
)

func TestEnvironmentChoosesSymbols(t *testing.T) {
	for environment, want := range map[string]Symbols{
		"":                                       Unicode,
		"LANG=C":                                 Unicode,
		"LANG=de_DE@euro":                        Unicode,
		"LANG=C.utf8":                            Unicode,
		"LC_CTYPE=UTF-8":                         Unicode,
		"LANG=sr_RS.UTF-8@latin":                 Unicode,
		"LANG=de_DE.ISO-8859-1":                  ASCII,
		"LANG=de_DE.ISO-8859-1 LC_ALL=C":         Unicode,
		"LANG=en_US.UTF-8 LC_CTYPE=ja_JP.eucJP":  ASCII,
		"LANG=ja_JP.UTF-8 RUNEWIDTH_EASTASIAN=1": ASCIIAndWide,
		"LANG=ja_JP.UTF-8 RUNEWIDTH_EASTASIAN=0": Unicode,
		"LANG=ja_JP.eucJP RUNEWIDTH_EASTASIAN=1": ASCII,
		"TERM=linux RUNEWIDTH_EASTASIAN=1":       ASCII,
	} {
		for setting := range strings.FieldsSeq("TERM= LC_ALL= LC_CTYPE= LANG= RUNEWIDTH_EASTASIAN= " + environment) {
			name, value, _ := strings.Cut(setting, "=")
			t.Setenv(name, value)
		}
		if got := SymbolsFromEnvironment(); got != want {
			t.Errorf("with %q got %d, want %d", environment, got, want)
		}
	}
}

func TestRestrictKeepsColoursAndWidths(t *testing.T) {
	const line = "\x1b[1m─·\x1b[m苹果 e\u0301→\n"
	for symbols, want := range map[Symbols]string{Unicode: line, ASCIIAndWide: "\x1b[1m-.\x1b[m苹果 ?>\n", ASCII: "\x1b[1m-.\x1b[m???? ?>\n"} {
		if got := symbols.Restrict(line); got != want {
			t.Errorf("symbols %d: got %q, want %q", symbols, got, want)
		}
	}
}

func TestWriterJoinsSplitCharacters(t *testing.T) {
	var out strings.Builder
	w := ASCIIAndWide.Writer(&out)
	for _, b := range []byte("─苹果\n") {
		_, _ = w.Write([]byte{b})
	}
	if got, want := out.String(), "-苹果\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzRestrictedFrameEqualsASCIICanvas(f *testing.F) {
	f.Add("╭─ P1 · 苹果 e\u0301 1\ufe0f\u20e3 ★")
	f.Add("≠ 2 ≤ 2 ≠ 3")
	f.Fuzz(func(t *testing.T, text string) {
		draw := func(ascii bool) string {
			c := canvas.New(40, 1, canvas.Dark(), ascii)
			c.SetASCIIOperators(true)
			c.Text(0, 0, text, canvas.Select)
			return c.Encode()
		}
		got := ASCII.Restrict(draw(false))
		if strings.ContainsFunc(got, func(r rune) bool { return r > '~' }) {
			t.Errorf("got %q, want ASCII", got)
		}

		// Without an invisible character between them, two others may form one cluster.
		if want := draw(true); strings.Contains(draw(false), text) && got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
