//go:build unix

package cli

import (
	"compress/gzip"
	"encoding/base64"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"synod/internal/testenv"
	"synod/ui/internal/storage/link"
	"synod/ui/site"
)

// markedRecording has a word that starts with "hush" in each private place. So have its folder and its playlist.
const markedRecording = `# hushheader
synod: 1
protocol: paxos
menu: {crashes: any}
encoding: 11
begin: 1
end: 3
---
> Hushbefore.
you call P1 propose public  # hushstep
# hushcomment
> Shown.
! hushspeaker
you call P2 propose hushundone
> Hushundonenote.
undo 1
you call P2 propose hushremoved
remove 1
deliver P1>A1
deliver P1>A2
> Last.
you call P2 propose hushlater
== Hushchapter
> Hushafter.
? Hushquestion?
- No
+ Yes
`

var (
	privateMarker  = regexp.MustCompile(`(?i)hush\w+`)
	compressedPart = regexp.MustCompile(`H4sI[A-Za-z0-9+/=]+`)
	linkPart       = regexp.MustCompile(`run\d=[\w-]+`)
)

// writeMarkedLecture returns the absolute paths of markedRecording and of a playlist with it.
func writeMarkedLecture(t *testing.T) (recording, list string) {
	folder := filepath.Join(t.TempDir(), "hushfolder")
	recording, list = filepath.Join(folder, "talk.synod"), filepath.Join(folder, "monday.txt")
	files := fstest.MapFS{
		"talk.synod": {Data: []byte(markedRecording)},
		"monday.txt": {Data: []byte("# Monday\n# hushplaylist\n" + recording + " # hushentry\n")},
	}
	if err := os.CopyFS(folder, files); err != nil {
		t.Fatal(err)
	}
	return recording, list
}

// decodeAll returns an output, followed by the text of its compressed parts and its links.
func decodeAll(output string) string {
	var text strings.Builder
	text.WriteString(output)
	for _, part := range compressedPart.FindAllString(output, -1) {
		if r, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(part))); err == nil {
			_, _ = io.Copy(&text, r) // the public word is missing then
		}
	}
	for _, part := range linkPart.FindAllString(text.String(), -1) {
		if s, err := link.Read(part); err == nil {
			text.WriteString(s.Print())
		}
	}
	return text.String()
}

func expectOnlyPublicText(t *testing.T, name, output, public string) {
	t.Helper()
	text := decodeAll(output)
	if found := privateMarker.FindAllString(text, 5); found != nil {
		t.Errorf("%s has %q, want nothing private", name, found)
	}
	if !strings.Contains(text, public) {
		t.Errorf("%s lacks %q, which is public", name, public)
	}
}

func TestExportsAndHandoutsHaveNothingPrivate(t *testing.T) {
	recording, list := writeMarkedLecture(t)
	t.Chdir(t.TempDir())
	withoutNotes := strings.Fields("svg mermaid shiviz itf txt")
	commands := [][]string{
		{"export", recording, "-f", "link", "--site", "https://example.org/"},
		{"export", list, "-f", "html"},
		{"handout", list},
	}
	for format := range strings.FieldsSeq(testenv.Pick("md", "md html svg mermaid shiviz itf txt cast")) {
		commands = append(commands, []string{"export", recording, "-f", format})
	}

	for _, args := range commands {
		var output, warnings strings.Builder
		if Main(args, strings.NewReader(""), &output, &warnings) != 0 {
			t.Fatalf("%q fails: %s", args, &warnings)
		}

		public := "Shown."
		if slices.Contains(withoutNotes, args[len(args)-1]) {
			public = "A2"
		}
		expectOnlyPublicText(t, strings.Join(args, " "), output.String(), public)
	}
}

func TestSiteHasNothingPrivate(t *testing.T) {
	testenv.NeedLong(t, "it builds the pages of a site")
	_, list := writeMarkedLecture(t)

	a, settings := &app{}, site.Settings{Theme: "auto", Layout: "study"}
	title, scenes, err := a.loadSiteScenes(&settings, []string{list})
	if err != nil {
		t.Fatal(err)
	}
	lecture, err := a.lectureFiles(title, scenes)
	if err != nil {
		t.Fatal(err)
	}

	var all strings.Builder
	for _, f := range append(site.Folder(&site.Program{}, settings), lecture...) {
		all.WriteString("\n" + f.Name + "\n")
		if err := f.Write(&all); err != nil {
			t.Fatal(err)
		}
	}
	expectOnlyPublicText(t, "the site", all.String(), "Shown.")
}

func TestLiveFeedHasNothingPrivate(t *testing.T) {
	_, list := writeMarkedLecture(t)
	c := newClassroom(t)

	p := c.start("Shown.", "present", list, "--live-file", filepath.Join(c.pages, "monday.live"))
	p.send("ll").readThrough("Last.")
	p.send("q")
	c.must(p.cmd.Wait())

	for _, name := range []string{"monday.live", "monday.live.card"} {
		expectOnlyPublicText(t, name, c.readPage(name), "Last.")
	}
}
