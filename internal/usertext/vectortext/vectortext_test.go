package vectortext_test

import (
	"fmt"
	"slices"
	"testing"

	"synod/internal/usertext/vectortext"
)

func format(counters []vectortext.Counter) (text string) {
	for _, c := range counters {
		if c.Name != "" {
			text += c.Name + ":"
		}
		text += fmt.Sprint(c.Count, map[bool]string{true: "* ", false: " "}[c.IsStarred])
	}
	return text
}

func TestParseReadsCommonNotations(t *testing.T) {
	for text, want := range map[string]string{
		"[2 1* 0]": "2 1* 0 ", "(2,1,0)": "2 1 0 ", "<2; 1>": "2 1 ", "{}": "", "[1 0 B':1]": "1 0 B':1 ",
		"{A:2, B:1}": "A:2 B:1 ", "[A = 2]": "A:2 ", "{A -> 2}": "A:2 ", "([Sx,2],[Sy,1])": "Sx:2 Sy:1 ",
	} {
		if got, ok := vectortext.Parse(text); !ok || format(got) != want {
			t.Errorf("%s: got %q, %v, want %q", text, format(got), ok, want)
		}
	}
	for _, text := range []string{"[1 A:2]", "[1 B':1 A:2]", "[1 B':1 2]", "[1,,2]", "[1,2,]", "[-1 0]", "[1.5 0]", "{A}", "[1 0] [0 1]", "[1x]", "soup"} {
		if got, ok := vectortext.Parse(text); ok {
			t.Errorf("%s: got %v, want a refusal", text, got)
		}
	}
}

func TestCutDotSplitsAVersionWithAGap(t *testing.T) {
	for text, want := range map[string]string{"[1 0]+A:4": "[1 0] A:4 ", "{} + B':2 and": "{} and B':2 ", "a+b [1 0]": "a+b [1 0] 0 "} {
		rest, dot := vectortext.CutDot(text)
		if got := rest + " " + format([]vectortext.Counter{dot}); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("[2 1* 0]")
	f.Add("([Sx,2],[Sy,1])")
	f.Fuzz(func(t *testing.T, text string) {
		text, _ = vectortext.CutDot(text)
		want, _ := vectortext.Parse(text)
		if got, ok := vectortext.Parse(format(want)); !ok || !slices.Equal(got, want) {
			t.Errorf("got %v after formatting, want %v", got, want)
		}
	})
}
