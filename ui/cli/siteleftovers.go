package cli

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/site"
)

// This file deals with what an earlier site has left in a folder. A web server would go on publishing it.

// answerKeyPage is the handout with answers, which earlier releases wrote into every lecture's site.
const answerKeyPage = "handout-answers.html"

// removeAnswerKey removes the answer key from the folder dir if synod site has written it, and warns of any other.
func (a *app) removeAnswerKey(dir string) error {
	key := filepath.Join(dir, answerKeyPage)
	text, err := os.ReadFile(key)
	if err != nil {
		return nil
	}

	kind := generated.Site()
	if !kind.IsSigner(text) || kind.Own(text) != "" {
		a.warnf("kept '%s', because you have written or changed it; delete it unless its answers are to be public", key)
		return nil
	}
	if err := os.Remove(key); err != nil {
		return usageErrorf("cannot remove the answers of an earlier site: %w", err)
	}
	a.warnf("removed '%s', in which an earlier site had published the answers", key)
	return nil
}

// warnOfLeftoverPages names the pages in the folder dir that an earlier site has written, and that are not among current.
func (a *app) warnOfLeftoverPages(dir string, current []site.File) {
	if pages := findLeftoverPages(os.DirFS(dir), current); pages != nil {
		a.warnf("'%s' still has %s of an earlier site; delete what is not to be public: %s",
			dir, prose.Count(len(pages), "page", "pages"), strings.Join(pages, ", "))
	}
}

// findLeftoverPages looks where a site has pages: in its folder, and in those directly below.
func findLeftoverPages(folder fs.FS, current []site.File) (pages []string) {
	top, _ := fs.Glob(folder, "*.html") // the patterns are valid
	below, _ := fs.Glob(folder, "*/*")

	for _, name := range slices.Concat(top, below) {
		isCurrent := slices.ContainsFunc(current, func(f site.File) bool { return f.Name == name })
		if !isCurrent && name != answerKeyPage && isSitePage(folder, name) {
			pages = append(pages, name)
		}
	}
	return pages
}

// slideFile matches the name of a lecture's slide. Those of earlier releases have no signature.
var slideFile = regexp.MustCompile(`^slides/\d\d+-.*-\d\d+\.png$`)

// isSitePage reports whether a site has written a page, a slide or an exercise. The user may have changed it since.
func isSitePage(folder fs.FS, name string) bool {
	var kind *generated.Kind
	switch dir := path.Dir(name); {
	case slideFile.MatchString(name):
		return true
	case dir != "." && site.IsFolder(folder, dir):
		return false // it belongs to a site of its own
	case dir == "exercises" && path.Ext(name) == ".synod":
		kind = generated.Exercise()
	case path.Ext(name) == ".html":
		kind = generated.Site()
	default:
		return false
	}

	text, err := fs.ReadFile(folder, name)
	return err == nil && kind.IsSigner(text)
}
