package repotest

import (
	"bytes"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

// listFolderFinders returns the packages that find the user's folders for recordings, settings or caches.
func listFolderFinders(t *testing.T) []string {
	finders := []string{"github.com/adrg/xdg"}
	for _, s := range sources(t) {
		if bytes.Contains(s.text, []byte("os.UserCacheDir(")) || bytes.Contains(s.text, []byte("os.UserConfigDir(")) {
			finders = append(finders, module+"/"+s.pkg)
		}
	}
	return finders
}

func TestTestsStayOutOfTheUsersFolders(t *testing.T) {
	isIsolated := map[string]bool{}
	walk(t, func(name string, text []byte) {
		if strings.HasSuffix(name, "_test.go") && bytes.Contains(text, []byte("userdirs.Isolate(m)")) {
			isIsolated[path.Dir(name)] = true
		}
	})

	out, err := exec.Command("go", "list", "-test", "-f", `{{.ImportPath}} {{join .Deps " "}}`, "./...").Output()
	if err != nil {
		t.Fatal(err)
	}

	finders := listFolderFinders(t)
	for line := range strings.Lines(string(out)) {
		words := strings.Fields(line)
		pkg, isTest := strings.CutSuffix(strings.TrimPrefix(words[0], module+"/"), ".test")
		reachesFolders := slices.ContainsFunc(words, func(dependency string) bool { return slices.Contains(finders, dependency) })
		if isTest && reachesFolders && !isIsolated[pkg] {
			t.Errorf("the tests of %s can reach the user's folders; add func TestMain(m *testing.M) { userdirs.Isolate(m).Run() }", pkg)
		}
	}
}
