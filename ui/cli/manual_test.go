package cli

import (
	"bytes"
	"image/gif"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/adrg/xdg"

	"github.com/goccy/go-yaml"

	"synod/docs"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/feature/manual"
	"synod/ui/internal/storage/config"
)

const repoRoot = "../.."

// manualPage is a page of the manual, or README.md.
type manualPage struct{ file, text string }

func manualPages(t *testing.T) []manualPage {
	t.Helper()
	files, err := filepath.Glob(repoRoot + "/docs/*/*.md")
	if err != nil || len(files) == 0 {
		t.Fatalf("there is no manual: %v", err)
	}
	var out []manualPage
	for _, file := range append(files, repoRoot+"/docs/code.md", repoRoot+"/docs/README.md", repoRoot+"/README.md") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, manualPage{file, string(text)})
	}
	return out
}

func wholeManual(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, p := range manualPages(t) {
		all.WriteString(p.text)
	}
	return all.String()
}

// codeBlocks returns the page's fenced code blocks in the given language.
func (p manualPage) codeBlocks(language string) (out []string) {
	for _, block := range strings.Split(p.text, "\n```"+language+"\n")[1:] {
		text, _, _ := strings.Cut(block, "```")
		out = append(out, text)
	}
	return out
}

// generatedBlock matches a comment that names a command or file, and the code block or image after
// it.
var generatedBlock = regexp.MustCompile("(?s)<!-- (synod|file) ([^\n]*) -->\n(?:(```[a-z]+\n)(.*?)```\n|!\\[[^\n]*\\]\\(([^)\n]*)\\)\n)")

// The generated blocks and images in the manual match what the program produces. .ci/pictures
// regenerates them.
func TestTheManualShowsThisProgram(t *testing.T) {
	drawn := map[string]bool{} // the images, and the scenarios that they show
	for _, p := range manualPages(t) {
		now := generatedBlock.ReplaceAllStringFunc(withCurrentOutput(t, p.text), func(block string) string {
			found := generatedBlock.FindStringSubmatch(block)
			args, picture := strings.Fields(found[2]), found[5]
			if picture != "" {
				drawn[filepath.Base(picture)] = true
				if scenario, ok := strings.CutPrefix(args[1], "docs/pictures/"); ok {
					drawn[scenario] = true
				}
				if strings.HasSuffix(args[1], ".synod") {
					args[1] = filepath.Join(repoRoot, args[1])
				}
				checkPicture(t, filepath.Join(filepath.Dir(p.file), picture), args)
				return block
			}
			var text []byte
			if found[1] == "file" {
				var err error
				if text, err = os.ReadFile(filepath.Join(repoRoot, found[2])); err != nil {
					t.Error(err)
				}
			} else {
				text = []byte(mustRun(t, args...))
			}
			head, _, _ := strings.Cut(block, found[3])
			return head + found[3] + strings.TrimRight(string(text), "\n") + "\n```\n"
		})
		if now == p.text {
			continue
		}
		if !*update {
			t.Errorf("%s has outdated program output: run .ci/pictures", p.file)
		} else if err := os.WriteFile(p.file, []byte(now), 0o644); err != nil {
			t.Error(err)
		}
	}
	if there, err := os.ReadDir(repoRoot + "/docs/pictures"); err != nil || len(there) != len(drawn) {
		t.Errorf("the manual uses %d images and scenarios, but docs/pictures has %d (error: %v)", len(drawn), len(there), err)
	}
}

// checkPicture compares an image file with the output of its command. The command ends with -o and
// the image's path as the page has it.
func checkPicture(t *testing.T, file string, args []string) {
	t.Helper()
	last := len(args) - 1
	if !strings.HasSuffix(filepath.ToSlash(file), strings.TrimPrefix(args[last], "../")) {
		t.Errorf("the command for %s draws %s", file, args[last])
	}
	made := filepath.Join(t.TempDir(), filepath.Base(file))
	mustRun(t, append(slices.Clone(args[:last]), made)...)
	got, err := os.ReadFile(made)
	if err != nil {
		t.Fatal(err)
	}
	if want, err := os.ReadFile(file); err == nil && bytes.Equal(got, want) {
		return
	}
	if !*update {
		t.Errorf("%s is outdated: run .ci/pictures", file)
	} else if err := os.WriteFile(file, got, 0o644); err != nil {
		t.Error(err)
	}
}

func TestEveryGuidePageHasAPicture(t *testing.T) {
	for _, p := range manualPages(t) {
		if filepath.Base(filepath.Dir(p.file)) == "guide" && !strings.Contains(p.text, " -->\n![") {
			t.Errorf("%s has no generated picture", p.file)
		}
	}
}

func TestReadmesAnimationLastsAtMostThirtySeconds(t *testing.T) {
	file, err := os.ReadFile(repoRoot + "/docs/pictures/demo.gif")
	if err != nil {
		t.Fatal(err)
	}
	animation, err := gif.DecodeAll(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	var length time.Duration
	for _, delay := range animation.Delay {
		length += time.Duration(delay) * 10 * time.Millisecond
	}
	if length > 30*time.Second {
		t.Errorf("demo.gif lasts %v, want at most 30s", length)
	}
}

// The site's manual includes the references that the pages leave to commands.
func TestSitesManualIncludesCommandOutput(t *testing.T) {
	testenv.NeedLong(t, "it builds the pages of a site")
	want := map[string]string{
		"commands.html": "run a live cluster", "settings.html": "Step forward", "views.html": "STATE GRID",
		"scenarios.html": "a YAML header, a line ---", "differences.html": "Apache ZooKeeper (protocol: zab",
		"paxos-model.html": "The proposer skips Phase 1", "quorum-model.html": "A delete makes replicas forget",
	}
	for _, page := range manual.Pages(nil) {
		if !strings.Contains(page.HTML, want[page.Name]) {
			t.Errorf("%s lacks %q", page.Name, want[page.Name])
		}
	}
}

// Each script in the manual plays and is in canonical form.
func TestManualScriptsPlay(t *testing.T) {
	played := 0
	for _, p := range manualPages(t) {
		for _, src := range p.codeBlocks("synod") {
			played++
			for _, command := range []string{"run", "fmt"} {
				var out, errs bytes.Buffer
				if status := Main([]string{command, "-"}, strings.NewReader(src), &out, &errs); status != 0 {
					t.Errorf("%s: %s: status %d, %s", p.file, command, status, &errs)
				} else if command == "fmt" && out.String() != src {
					t.Errorf("%s: the canonical form is\n%s", p.file, &out)
				}
			}
		}
	}
	if played == 0 {
		t.Error("there is no script in the manual")
	}
}

func TestManualConfigExamplesAreValid(t *testing.T) {
	checked := 0
	for _, p := range manualPages(t) {
		for _, text := range p.codeBlocks("yaml") {
			if !strings.Contains(text, "theme") {
				continue
			}
			t.Setenv("XDG_CONFIG_HOME", t.TempDir())
			xdg.Reload()
			t.Cleanup(xdg.Reload)
			if err := os.MkdirAll(filepath.Dir(config.Path()), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(config.Path(), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
			mustRun(t, "config")
			checked++
		}
	}
	if checked == 0 {
		t.Error("the manual has no example configuration")
	}
}

// Each relative link points to an existing file and heading.
func TestManualLinksResolve(t *testing.T) {
	for _, p := range manualPages(t) {
		for _, link := range regexp.MustCompile(`\]\(([^):]+)\)`).FindAllStringSubmatch(p.text, -1) {
			name, heading, _ := strings.Cut(link[1], "#")
			file := filepath.Join(filepath.Dir(p.file), name)
			if name == "" {
				file = p.file
			}
			text, err := os.ReadFile(file)
			if err != nil || (heading != "" && !slices.Contains(headingAnchors(string(text)), heading)) {
				t.Errorf("%s: broken link %s", p.file, link[1])
			}
		}
	}
}

func TestContentsListPagesInOrder(t *testing.T) {
	guide := slices.DeleteFunc(slices.Clone(docs.Pages), func(page string) bool { return !strings.HasPrefix(page, "guide/") })
	entry := regexp.MustCompile(`(?m)^[|-] \[[^]]*\]\((?:docs/)?([a-z/-]+)\.md\)`)
	for file, want := range map[string][]string{"README.md": guide, "docs/README.md": docs.Pages} {
		text, err := os.ReadFile(filepath.Join(repoRoot, file))
		if err != nil {
			t.Fatal(err)
		}
		var listed []string
		for _, row := range entry.FindAllStringSubmatch(string(text), -1) {
			listed = append(listed, row[1])
		}
		if !slices.Equal(listed, want) {
			t.Errorf("%s lists %v, want %v", file, listed, want)
		}
	}
}

// headingAnchors returns the link anchors of a Markdown page's headings.
func headingAnchors(text string) (out []string) {
	for line := range strings.Lines(text) {
		if mark, title, found := strings.Cut(strings.TrimSpace(line), " "); found && mark != "" && strings.Trim(mark, "#") == "" {
			out = append(out, strings.Map(func(r rune) rune {
				switch {
				case r == ' ':
					return '-'
				case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
					return unicode.ToLower(r)
				}
				return -1
			}, title))
		}
	}
	return out
}

func TestManualMentionsEveryPublicName(t *testing.T) {
	text := wholeManual(t)
	mentions := func(what, name string) {
		if !strings.Contains(text, "`"+name+"`") && !strings.Contains(text, "synod "+name) {
			t.Errorf("the manual does not mention the %s %s", what, name)
		}
	}
	for _, p := range presets.Protocols() {
		mentions("protocol", p.Name)
		for _, l := range p.Labels {
			mentions("set of names", l.Name)
		}
	}
	help := mustRun(t, "help", "all") // the manual points to it
	for _, name := range allCommandNames() {
		if !strings.Contains(help, " "+name+" ") {
			mentions("command", name)
		}
	}
	for _, v := range []any{transcript.Document{}, scenarioListing{}} {
		for _, name := range jsonNames(reflect.TypeOf(v)) {
			mentions("JSON field", name)
		}
	}
}

func TestManualRecommendsExistingScenarios(t *testing.T) {
	_, advice, _ := strings.Cut(wholeManual(t), "## What to watch\n\n")
	advice, _, _ = strings.Cut(advice, "\n\n")
	parts := strings.Split(advice, "`")
	if len(parts) < 5 {
		t.Fatalf("got the advice %q, want several scenarios", advice)
	}
	for i, name := range parts {
		if _, ok := presets.Find(name); i%2 == 1 && !ok {
			t.Errorf("there is no scenario %s", name)
		}
	}
}

// synod protocol describes every parameter, rule switch and call of a protocol.
func TestProtocolReferenceIsComplete(t *testing.T) {
	for _, p := range presets.Protocols() {
		var out, errs bytes.Buffer
		if status := Main([]string{"protocol", p.Name, "--all"}, nil, &out, &errs); status != 0 {
			t.Fatalf("status %d, %s", status, &errs)
		}
		page := strings.Join(strings.Fields(out.String()), " ")
		says := func(what, name string, texts ...string) {
			for _, text := range texts {
				if text == "" || !strings.Contains(page, name) || !strings.Contains(page, text) {
					t.Errorf("%s: the description of %s %s lacks %q", p.Name, what, name, text)
				}
			}
		}
		says("protocol", p.Name, p.Title)
		for _, q := range p.Params {
			says("parameter", q.Name, append(q.Choices, q.Help)...)
		}
		for _, r := range p.Rules {
			if r.Switch {
				says("switch", r.ID, r.Off, r.Breaks)
			}
		}
		for _, r := range p.Roles {
			for _, c := range r.Calls {
				says("call", c.Name, c.Help)
			}
		}
	}
}

// jsonNames returns the JSON field names of t, recursively.
func jsonNames(t reflect.Type) []string {
	switch t.Kind() {
	case reflect.Slice, reflect.Pointer:
		return jsonNames(t.Elem())
	case reflect.Struct:
	default:
		return nil
	}
	var names []string
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		names = append(append(names, name), jsonNames(field.Type)...)
	}
	return names
}

// Nothing else reads the release configuration before a release.
func TestReleaseConfigIsValid(t *testing.T) {
	text, err := os.ReadFile(repoRoot + "/.ci/goreleaser.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var release struct{ Builds []struct{ Flags []string } }
	if err := yaml.Unmarshal(text, &release); err != nil || len(release.Builds) == 0 {
		t.Fatalf("got %d builds and error %v, want at least one build", len(release.Builds), err)
	}
	for _, flag := range release.Builds[0].Flags {
		if profile, ok := strings.CutPrefix(flag, "-pgo="); ok {
			if _, err := os.Stat(repoRoot + "/" + profile); err != nil {
				t.Error(err)
			}
		}
	}
}

var (
	// printedPlaylist matches a command that writes a playlist, and playlistEntry a line of one in the text.
	printedPlaylist = regexp.MustCompile(`printf '([^']*)' > \w+\.txt`)
	playlistEntry   = regexp.MustCompile("`([a-z-]+(?:@\\d+| --(?:with|beside) [^`]+))`")
)

func TestManualsPlaylistsPassTheirRehearsal(t *testing.T) {
	guide, _ := docs.Files.ReadFile("guide/lecture.md")
	reference, _ := docs.Files.ReadFile("reference/presenting.md")
	page := string(guide) + string(reference)

	var lists []string
	for _, pattern := range []*regexp.Regexp{printedPlaylist, playlistEntry} {
		for _, found := range pattern.FindAllStringSubmatch(page, -1) {
			lists = append(lists, strings.ReplaceAll(found[1], `\n`, "\n"))
		}
	}
	if len(lists) < 4 {
		t.Fatalf("found the playlists %q, want the whole example and the three kinds of line", lists)
	}
	rehearse := func(list string) (int, string) {
		file := filepath.Join(t.TempDir(), "monday.txt")
		if err := os.WriteFile(file, []byte(list), 0o644); err != nil {
			t.Fatal(err)
		}
		return runMain("run", file)
	}
	for _, list := range lists {
		if status, out := rehearse(list); status != 0 {
			t.Errorf("%q: got status %d, want 0\n%s", list, status, out)
		}
	}
	if status, out := rehearse("promise-lost --beside +nonsense"); status == 0 || !strings.Contains(out, "monday.txt:1:") {
		t.Errorf("a comparison that cannot be opened: got status %d and %q, want an error with its line", status, out)
	}
}
