package playlist

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/usertext"
)

func describe(entries []Entry) (all []string) {
	for _, e := range entries {
		what := StripComment(e.Text)
		if e.Slide != nil {
			what = fmt.Sprintf("%s %q", e.Slide.Title, e.Slide.Paragraphs)
		}
		all = append(all, fmt.Sprintf("%d: %s %q", e.Line, what, e.Note))
	}
	return all
}

func TestConsecutiveMarkedLinesAreOneSlide(t *testing.T) {
	const lines = `# Monday
== Sides # first
== A B | C --with r=1
# second
==
== \tissue#3

== Next
one-round # third
== Last
==Not a slide`
	want := []string{
		`2: Sides ["A B | C --with r=1" "issue#3"] "Monday\nfirst\nsecond"`,
		`8: Next [] ""`, `9: one-round "third"`, `10: Last [] ""`, `11: ==Not a slide ""`,
	}
	if got := describe(Split(strings.Split(strings.ReplaceAll(lines, `\t`, "\t"), "\n"))); !slices.Equal(got, want) {
		t.Errorf("got  %q,\nwant %q", got, want)
	}
}

func TestOnlyItsNameMakesAScriptASlide(t *testing.T) {
	carrier, err := Slide{Title: "Why?", Paragraphs: []string{"One.", "> Two: {three}"}}.Script()
	if err != nil {
		t.Fatal(err)
	}

	for name, want := range map[string]bool{carrier.File: true, "slide.synod": false, "slide/intro.synod": false} {
		s, err := script.Parse(name, []byte(carrier.Print()))
		if err != nil {
			t.Fatal(err)
		}
		slide, got := SlideOf(s)
		if got != want || (got && slide.Format() != "== Why?\n== One.\n== > Two: {three}") {
			t.Errorf("%s: got %q, %v; want a slide = %v, with its text", name, slide.Format(), got, want)
		}
	}
}

// A slide that loads keeps its paragraphs on the way to an audience, and in a playlist that hands it out.
func FuzzSplit(f *testing.F) {
	f.Add("== A: \"b\" # c\n== > d | e\n\none-round\n== ---\n== ? f\n== 水")
	f.Fuzz(func(t *testing.T, file string) {
		decoded, err := usertext.Read([]byte(file))
		if err != nil {
			return
		}

		for _, e := range Split(strings.Split(decoded, "\n")) {
			if e.Slide == nil {
				continue
			}
			carrier, err := e.Slide.Script()
			if err != nil {
				continue
			}

			if got, ok := SlideOf(carrier); !ok || len(got.Paragraphs) != len(e.Slide.Paragraphs) {
				t.Errorf("%q is shown as %q", e.Slide.Format(), got.Format())
			}
			if again := Split(strings.Split(e.Slide.Format(), "\n")); len(again) != 1 || again[0].Slide == nil {
				t.Errorf("%q is read again as %q", e.Slide.Format(), describe(again))
			}
		}
	})
}

func TestNumberSignOnASlideIsTextUnlessADurationFollows(t *testing.T) {
	for _, line := range []string{"== Lecture #3: Paxos", "== Ballot #2 beats #1.", "== #1 first, #2 second", "== Regel #2 hält", "== #2 minority"} {
		if got := StripComment(line + " # a note"); got != line {
			t.Errorf("got %q, want %q", got, line)
		}
	}
	for _, note := range []string{"10 minutes", "5min: ask", "2-3 Minuten", "1.5 h", "1h30", "30s", " 3 votes", "ask"} {
		if got := StripComment("== Part #1 #" + note); got != "== Part #1" {
			t.Errorf("got %q, want it without the note %q", got, note)
		}
	}
	for _, line := range []string{"== N is the # of replicas.", "== Latency against # of nodes", "== # of votes", "== W = # acks", "== Press the # key"} {
		if got := StripComment(line + " # a note"); got != line {
			t.Errorf("got %q, want %q", got, line)
		}
	}
	for _, line := range []string{"== Sides # a secret", "== Sides # of course not", "== Sides    # of the two, the left"} {
		if got := StripComment(line); got != "== Sides" {
			t.Errorf("%q: got %q, want it without its note", line, got)
		}
	}
	for slide, note := range map[string]string{"== 2 + 2 =": "four", "== What is R =": "hands up", "== Count the": "ask the class", "== Is R + W >": "yes"} {
		if got := StripComment(slide + " # " + note); got != slide {
			t.Errorf("got %q, want the open question %q without its note", got, slide)
		}
	}
	if got := StripComment("one-round #3 in the book"); got != "one-round" {
		t.Errorf("got the scene %q, want one-round", got)
	}
}
