package export_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/text/textwidth"
)

var update = flag.Bool("update", false, "write the golden files")

// everyStepScript has each kind of step once.
const everyStepScript = `synod: 1
title: Everything <at> "once" & more
protocol: lock
off: [one-holder]
---
> Two *clients* want | the lock.
call c1 lock
dup c1>K
deliver c1>K
deliver c1>K
drop K>c1
crash K
restart K
cut c1>K
cut c2 K
heal
partition c1 | K c2
call c2 lock
deliver c2>K ask
deliver K>c2
clock K +2
wait 1
crash c2
? Who has it?
+ c2
- c1
`

func playScript(t *testing.T, src string) *transcript.PlayedRun {
	t.Helper()
	s, err := script.Parse("test.synod", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	r, err := transcript.Play(s, append(presets.Protocols(), enginetest.Lock()))
	if err != nil {
		t.Fatal(err)
	}
	if r.Err != nil {
		t.Fatal(r.Err)
	}
	return r
}

func renderDiagram(t *testing.T, r *transcript.PlayedRun, from, to int) string {
	t.Helper()
	var out bytes.Buffer
	if err := (export.Picture{Title: r.Script.Head.Title, Line: r.Line(), From: from, To: to}).SVG(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func renderMarkdown(t *testing.T, r *transcript.PlayedRun, from, to int) string {
	t.Helper()
	var out bytes.Buffer
	if err := (export.Page{Run: r, From: from, To: to}).Markdown(&out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("%s differs (-want +got; -update regenerates it):\n%s", name, diff)
	}
}

// svgText returns the character data of an SVG document, and fails the test unless it is
// well-formed XML.
func svgText(t *testing.T, picture string) string {
	t.Helper()
	var out strings.Builder
	for d := xml.NewDecoder(strings.NewReader(picture)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return out.String()
		}
		if err != nil {
			t.Fatal(err)
		}
		if c, ok := token.(xml.CharData); ok {
			out.Write(c)
		}
	}
}

func TestPictureShowsEveryKindOfStep(t *testing.T) {
	picture := renderDiagram(t, playScript(t, everyStepScript), 1, 100)
	checkGolden(t, "everything.svg", picture)
	content := svgText(t, picture)
	for _, want := range []string{
		`Everything <at> "once" & more`, "lock", "ask duplicated", "grant lost", "crash", "restart", "granted to c1",
		"The link from c1 to K is cut", "All links are healed", "The network is partitioned into c1 | K c2",
		"one holder: the lock was granted", "→ c2's lock() returns locked", "clock +2",
	} {
		if !strings.Contains(content, want) {
			t.Errorf("the diagram lacks %q", want)
		}
	}
}

func TestPictureShowsOnlyItsRange(t *testing.T) {
	r := playScript(t, everyStepScript)
	content := svgText(t, renderDiagram(t, r, 4, 7))
	if strings.Contains(content, "copied") || !strings.Contains(content, "grant lost") || strings.Contains(content, "partitioned") {
		t.Errorf("steps 4 to 7 = %q, want the lost grant but not the copy or the partition", content)
	}
}

// A diagram shows every node even if only the network changes.
func TestPictureWithoutMessagesShowsNodes(t *testing.T) {
	r := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\nwait 1\npartition c1 | K c2\n")
	if content := svgText(t, renderDiagram(t, r, 1, 2)); !strings.Contains(content, "c1") || !strings.Contains(content, "partitioned") {
		t.Errorf("diagram = %q, want c1 and the partition", content)
	}
	if content := svgText(t,
		renderDiagram(t, playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\n> nothing yet\n"),
			1, 0)); !strings.Contains(content, "K") {
		t.Errorf("empty diagram = %q, want node K", content)
	}
}

func TestMarkdownShowsEveryKindOfStep(t *testing.T) {
	checkGolden(t, "everything.md", renderMarkdown(t, playScript(t, everyStepScript), 1, 100))
}

func TestMarkdownKeepsAnEndingsStateOutOfTheNextChapter(t *testing.T) {
	const src = "synod: 1\ntitle: T\nprotocol: lock\n---\n== First\ncall c1 lock\n== Second\nback 1\n" +
		"call c2 lock\n== Moral\n> Either may ask.\n"
	var got []string
	for line := range strings.Lines(renderMarkdown(t, playScript(t, src), 1, 100)) {
		if heading, ok := strings.CutPrefix(line, "## "); ok {
			got = append(got, strings.TrimSpace(heading))
		}
	}

	want := []string{"First", "State after step 1 (ending 1)", "Second", "Moral", "State after step 1 (ending 2)"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("headings (-want +got):\n%s", diff)
	}
}

func TestPictureIsDeterministic(t *testing.T) {
	first, again := renderDiagram(t, playScript(t, everyStepScript), 1, 100), renderDiagram(t, playScript(t, everyStepScript), 1, 100)
	if first != again {
		t.Error("two pictures of one run differ")
	}
}

func TestEveryPresetCanBeExported(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 40) {
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		svgText(t, renderDiagram(t, r, 1, 1000))
		page := renderMarkdown(t, r, 1, 1000)
		if want := r.End.Choice.Line(); !strings.Contains(page, want) {
			t.Errorf("%s: the page lacks %q", p.Name, want)
		}
		prose, _, _ := strings.Cut(page, "```synod")
		for line := range strings.Lines(prose) {
			line = strings.TrimSuffix(line, "\n")
			if textwidth.Cells(line) > 78 && line[0] != '|' && line[0] != '#' && strings.Contains(strings.TrimSpace(line), " ") {
				t.Errorf("%s: wider than 78 columns: %s", p.Name, line)
			}
		}
	}
}

func TestNoControlCharacterIsWritten(t *testing.T) {
	r := playScript(t, everyStepScript)
	r.Script.Head.Title = "a\x1b[31m\u202eb\u009b"
	for i := range r.Script.Entries {
		r.Script.Entries[i].Text += "\x1b]0;x\a"
	}
	more := renderWith(t, writeMermaid, r, export.Whole(r)) + renderWith(t, export.ShiViz, r,
		export.Whole(r)) + renderWith(t, export.ITF, r, export.Whole(r))
	for _, c := range renderDiagram(t, r, 1, 100) + renderMarkdown(t, r, 1, 100) + more {
		if (c < ' ' && c != '\n') || (c >= 0x7f && c < 0xa0) || c == 0x202e {
			t.Fatalf("an export contains the control character %q", c)
		}
	}
}

// Wrapping must not change the meaning of a line: a continuation never starts a list, a quotation
// or a heading.
func TestMarkdownWrapsSafely(t *testing.T) {
	for _, sign := range []string{"-", "+", "===", "2.", "12)"} {
		broken := false
		for n := range 75 {
			r := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\n> "+strings.Repeat("x",
				n+1)+" "+sign+" and more of it, so that the line is too long to be one\ncall c1 lock\n")
			for line := range strings.Lines(renderMarkdown(t, r, 1, 1)) {
				rest, quoted := strings.CutPrefix(line, "> ")
				if quoted && strings.HasPrefix(rest, sign) {
					t.Fatalf("a line begins with %s: %s", sign, line)
				}
				broken = broken || (quoted && strings.HasPrefix(strings.ReplaceAll(rest, `\`, ""), sign))
			}
		}
		if !broken {
			t.Errorf("no line was broken before %s", sign)
		}
	}
}

// Markdown renders as the text was written: URLs become intact links, nothing else is read as
// markup, and lines break only at spaces.
func TestMarkdownEscapesUserText(t *testing.T) {
	long := "https://ex.org/" + strings.Repeat("a_long-way/", 12) + "?x=1&y=2#step_3"
	chinese := strings.Repeat("三台機器必須就一個值達成一致。", 8)
	for _, c := range []struct{ written, want string }{
		{"See https://ex.org/log_of_db-2#step_3 for it.", "See <https://ex.org/log_of_db-2#step_3> for it."},
		{"(https://ex.org/a_(b)).", "(<https://ex.org/a_(b)>)."},
		{"看https://ex.org/共識，好", "看<https://ex.org/共識>，好"},
		{"www.ex.org, and www.ex.org/a_b", `www.ex.org, and [www.ex.org/a\_b](<http://www.ex.org/a_b>)`},
		{"https://ex.org/?a&lt;b", `[https://ex.org/?a&amp;lt;b](<https://ex.org/?a&amp;lt;b>)`},
		{"See " + long + " for more", "See\n> <" + long + ">\n> for more"},
		{chinese, chinese},
		{chinese + " " + chinese, chinese + " " + chinese},
		{"R&D & <x> &lt; 1 < 2 > 1 | C#", "R&amp;D & &lt;x> &amp;lt; 1 < 2 > 1 | C#"},
		{`a\b *c* _d_ ~~e~~ [f](g) ![h](i) ` + "`j`", `a\\b \*c\* \_d\_ \~\~e\~\~ \[f](g) !\[h](i) ` + "\\`j\\`"},
		{"$5 and $6", "$5 and $6"}, {"$x$", "&#36;x&#36;"},
		{"- no list", `\- no list`}, {"12. no list", `12\. no list`}, {"# no title", `\# no title`},
		{"> no quotation", "&gt; no quotation"}, {"1.P1 is a ballot", "1.P1 is a ballot"},
	} {
		r := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\n> x\ncall c1 lock\n")
		r.Events[0].Entry.Text = c.written
		if page := renderMarkdown(t, r, 1, 1); !strings.Contains(page, "\n\n> "+c.want+"\n\n") {
			t.Errorf("%q is not written as\n%s\nin\n%s", c.written, c.want, page)
		}
		var handout strings.Builder
		if err := (export.Handout{Runs: []*transcript.PlayedRun{r}}).Write(&handout); err != nil {
			t.Fatal(err)
		}
		if want := strings.ReplaceAll(c.want, "\n> ", "\n"); !strings.Contains(handout.String(), "\n\n"+want+"\n\n") {
			t.Errorf("%q is not written as\n%s\nin\n%s", c.written, want, &handout)
		}
	}
}

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)
