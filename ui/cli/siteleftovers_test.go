package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/storage/userdata"
	"synod/ui/site"
)

// signedPage returns a file as its kind writes it.
func signedPage(t *testing.T, kind *generated.Kind) string {
	var page strings.Builder
	if err := kind.Write(&page, userdata.Text("<p>The answer is pear.</p>\n")); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

func TestSiteRemovesOnlyTheAnswersThatASiteWrote(t *testing.T) {
	bySite := signedPage(t, generated.Site())
	for text, wantRemoved := range map[string]bool{
		bySite:                                   true,
		"<p>Edited.</p>\n" + bySite:              false,
		signedPage(t, generated.Handout("html")): false,
		"<p>My own page.</p>\n":                  false,
	} {
		dir, errs := t.TempDir(), &strings.Builder{}
		writeFiles(t, dir, map[string]string{answerKeyPage: text})

		err := (&app{errs: errs}).removeAnswerKey(dir)
		if isRemoved := textOf(dir, answerKeyPage) == ""; err != nil || isRemoved != wantRemoved || !strings.Contains(errs.String(), answerKeyPage) {
			t.Errorf("%q: got removed = %v, the error %v and %q, want %v and a line that names it", text, isRemoved, err, errs, wantRemoved)
		}
	}
}

func TestSiteNamesThePagesOfAnEarlierOne(t *testing.T) {
	dir, page := t.TempDir(), signedPage(t, generated.Site())
	writeFiles(t, dir, map[string]string{
		"index.html": page, "lecture.html": page, "scenario/exam.html": "edited " + page, "slides/01-exam-03.png": "",
		"exercises/exam.synod": signedPage(t, generated.Exercise()),
		"mine.html":            "my page", "export.html": signedPage(t, generated.Export("html")), "slides/photo.png": "",
		"other/synod.bin": "", "other/index.html": page,
	})

	got := findLeftoverPages(os.DirFS(dir), []site.File{{Name: "index.html"}})
	if want := []string{"lecture.html", "exercises/exam.synod", "scenario/exam.html", "slides/01-exam-03.png"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
