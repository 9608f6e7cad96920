package cli

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"synod/internal/testenv"
	"synod/ui/site"
)

// A site may be written to an existing folder, but not over a user's file.
func TestSiteKeepsUserFiles(t *testing.T) {
	a, to := &app{}, &outputFile{path: t.TempDir(), option: "-o"}
	files := site.Folder(&site.Program{}, site.Settings{})
	if err := a.checkSiteWritable(to, files); err != nil {
		t.Error(err)
	}
	mine := filepath.Join(to.path, "manual", "check.html")
	if err := os.Mkdir(filepath.Dir(mine), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(mine, []byte("my own page\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := a.checkSiteWritable(to, files); err == nil || !strings.Contains(err.Error(), "check.html") {
		t.Errorf("error = %v, want one that names the user's check.html", err)
	}
}

// A playlist's page links to its scenarios, slides, homework and handout, but not to the answers.
func TestLecturePageLinksToItsMaterials(t *testing.T) {
	a := &app{}
	_, _, list, err := a.loadScriptOrPlaylist("paxos-lecture")
	if err != nil {
		t.Fatal(err)
	}
	files, err := a.lectureFiles(a.playlistTitle("paxos-lecture"), list[len(list)-1:])
	if err != nil {
		t.Fatal(err)
	}
	has := map[string]string{}
	for _, f := range files {
		if strings.HasSuffix(f.Name, ".png") && has["a slide"] != "" {
			continue
		} else if strings.HasSuffix(f.Name, ".png") {
			has["a slide"] = f.Name
		}
		var text strings.Builder
		if err := f.Write(&text); err != nil {
			t.Errorf("%s: %v", f.Name, err)
		}
		has[f.Name] = text.String()
	}
	for _, want := range []string{"Paxos in 90 minutes", `href="index.html#L03-promises-exercise"`, `href="handout.html"`, `href="exercises/L03-promises-exercise.synod"`, `src="` + has["a slide"] + `"`} {
		if !strings.Contains(has["lecture.html"], want) {
			t.Errorf("the page has no %s", want)
		}
	}
	if !strings.HasPrefix(has[has["a slide"]], "\x89PNG") {
		t.Error("the slide is not a PNG")
	}
	for name, text := range has {
		if strings.Contains(text, "The exercise, in 8 steps") {
			t.Errorf("%s has the solution", name)
		}
	}
}

// scanTags returns the names of a page's start and end tags in source order, and the start tags
// themselves. It reports duplicate attributes.
func scanTags(t *testing.T, name, page string) (all []string, attributes []html.Token) {
	t.Helper()
	void := strings.Fields("area base br col embed hr img input link meta source track wbr")
	for z := html.NewTokenizer(strings.NewReader(page)); ; {
		switch kind := z.Next(); kind {
		case html.ErrorToken:
			return all, attributes
		case html.StartTagToken, html.SelfClosingTagToken:
			tag := z.Token()
			attributes = append(attributes, tag)
			all = append(all, tag.Data)
			if kind == html.SelfClosingTagToken && !slices.Contains(void, tag.Data) {
				all = append(all, "/"+tag.Data)
			}
			var known []string
			for _, a := range tag.Attr {
				if slices.Contains(known, a.Key) {
					t.Errorf("%s: <%s> has %s twice", name, tag.Data, a.Key)
				}
				known = append(known, a.Key)
			}
		case html.EndTagToken:
			all = append(all, "/"+z.Token().Data)
		}
	}
}

// checkValidHTML checks that an HTML parser has nothing to repair in page and that IDs are unique.
// It returns the start tags.
func checkValidHTML(t *testing.T, name, page string) (attributes []html.Token) {
	t.Helper()
	written, attributes := scanTags(t, name, page)
	tree, err := html.Parse(strings.NewReader(page))
	var again strings.Builder
	if err == nil {
		err = html.Render(&again, tree)
	}
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	built, _ := scanTags(t, name, again.String())
	for i := range min(len(written), len(built)) {
		if !strings.EqualFold(written[i], built[i]) {
			t.Errorf("%s: after %v the parser has <%s>, want <%s>", name, written[max(0, i-6):i], built[i], written[i])
			break
		}
	}
	if len(written) != len(built) || !strings.HasPrefix(strings.ToLower(page), "<!doctype html>") {
		t.Errorf("%s: the parser has %d tags, want %d and a doctype", name, len(built), len(written))
	}
	ids := map[string]bool{}
	for _, tag := range attributes {
		for _, a := range tag.Attr {
			if a.Key == "id" && ids[a.Val] {
				t.Errorf("%s: duplicate id %s", name, a.Val)
			}
			ids[a.Val] = ids[a.Val] || a.Key == "id"
		}
	}
	return attributes
}

var cssURL = regexp.MustCompile(`url\(([^)]*)\)`)

// Every page of a site is valid HTML, loads nothing from other servers, has no broken links, and
// omits the speaker's notes.
func TestSitePagesAreValidAndSelfContained(t *testing.T) {
	testenv.NeedLong(t, "it builds three sites")
	file := filepath.Join(t.TempDir(), "mine.synod")
	mine := "# Not for them either.\nsynod: 1\ntitle: Mine\nprotocol: paxos\n---\n> Look.\n! Ask the third row.\ncall P1 propose pear\n"
	if err := os.WriteFile(file, []byte(mine), 0o600); err != nil {
		t.Fatal(err)
	}
	a := &app{}
	for _, args := range [][]string{{"L2", file}, {"lecture"}, {file}} {
		s := site.Settings{Theme: "auto", Layout: "study"}
		var more []site.File
		if args[0] == "lecture" {
			s.Live, s.Cards = "live", "cards"
		} else if _, _, err := a.loadSiteScenes(&s, args); err != nil {
			t.Fatal(err)
		}
		if len(args) == 1 && args[0] == file {
			_, _, list, err := a.loadScriptOrPlaylist("paxos-lecture")
			if err != nil {
				t.Fatal(err)
			}
			if more, err = a.lectureFiles("A lecture", list[len(list)-1:]); err != nil {
				t.Fatal(err)
			}
		}
		files := append(site.Folder(&site.Program{}, s), more...)
		names := map[string]bool{}
		for _, f := range files {
			names[f.Name] = true
		}
		for _, f := range files {
			if filepath.Ext(f.Name) == ".png" || filepath.Ext(f.Name) == ".ttf" {
				continue
			}
			var text strings.Builder
			if err := f.Write(&text); err != nil {
				t.Fatal(err)
			}
			page := text.String()
			if strings.Contains(page, "third row") || strings.Contains(page, "Not for them") {
				t.Errorf("%v: %s contains a speaker note or comment", args, f.Name)
			}
			if filepath.Ext(f.Name) != ".html" {
				continue
			}
			where := fmt.Sprint(args[0], ": ", f.Name)
			for _, tag := range checkValidHTML(t, where, page) {
				for _, at := range tag.Attr {
					loads := at.Key == "src" || (tag.Data == "link" && at.Key == "href")
					if !loads && at.Key != "href" {
						continue
					}
					to, err := url.Parse(at.Val)
					switch {
					case err != nil || (to.Host != "" && loads):
						t.Errorf("%s loads the external resource %s", where, at.Val)
					case to.Host == "" && to.Scheme == "" && to.Path != "" && !names[filepath.ToSlash(filepath.Join(filepath.Dir(f.Name), to.Path))]:
						t.Errorf("%s: broken link %s", where, at.Val)
					}
				}
			}
			for _, at := range cssURL.FindAllStringSubmatch(page, -1) {
				if strings.Contains(at[1], "//") {
					t.Errorf("%s loads the external resource %s", where, at[1])
				}
			}
		}
	}
}

func TestSitePagesHonourAPlaylistsComparisons(t *testing.T) {
	testenv.NeedLong(t, "it builds the pages of a site")
	list := filepath.Join(t.TempDir(), "monday.txt")
	if err := os.WriteFile(list, []byte("promise-lost\npromise-lost --beside +persist-promise\nraft-old-entry --beside paxos-old-entry\npromise-lost\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := site.Settings{Theme: "auto", Layout: "study"}
	_, scenes, err := new(app).loadSiteScenes(&s, []string{list})
	if err != nil {
		t.Fatal(err)
	}
	files := site.Folder(&site.Program{}, s)
	for i, want := range []string{"", "Other run: same steps, +persist-promise", "Other run: An old entry on a majority: Paxos", ""} {
		name := "scenario/" + scenes[i].Name + ".html"
		at := slices.IndexFunc(files, func(f site.File) bool { return f.Name == name })
		var page strings.Builder
		if at < 0 || files[at].Write(&page) != nil {
			t.Fatalf("line %d: the site has no %s", i+1, name)
		}
		if got := regexp.MustCompile(`Other run: [^.]*`).FindString(page.String()); got != want {
			t.Errorf("line %d: %s shows %q, want %q", i+1, name, got, want)
		}
	}
}

func TestSiteKeepsASlideAsText(t *testing.T) {
	list := filepath.Join(t.TempDir(), "monday.txt")
	if err := os.WriteFile(list, []byte("== Hello\n== One paragraph.\n\none-round\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	a, settings := &app{}, site.Settings{Theme: "auto", Layout: "presenter"}
	title, scenes, err := a.loadSiteScenes(&settings, []string{list})
	if err != nil {
		t.Fatal(err)
	}
	files, err := a.lectureFiles(title, scenes)
	if err != nil {
		t.Fatal(err)
	}

	var page strings.Builder
	if err := files[len(files)-1].Write(&page); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"<h2>Hello</h2>", "<p>One paragraph.</p>", `<h2>1. <a href="index.html#one-round">`} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page has no %s", want)
		}
	}
	for _, f := range files {
		if strings.HasSuffix(f.Name, ".png") && !strings.Contains(f.Name, "one-round") {
			t.Errorf("got the picture %s, want none of a slide", f.Name)
		}
	}
}
