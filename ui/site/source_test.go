//go:build !js

package site

import (
	"archive/zip"
	"bytes"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"synod/internal/testenv"
)

func TestCopyOfTheSourceHasNoBuildProducts(t *testing.T) {
	want := []string{
		"LICENSE", "docs/code.md", "engine/node.go", "go.mod", "go.sum", "main.go", "main_js.go",
		"paxos/rules.txt", "presets/a.synod", "quorum/read.go", "ui/site/load.js",
	}
	strays := []string{
		"ui/apptest/apptest.test", "ui/apptest/apptest.test.exe", "engine/cpu.prof", "paxos/cover.out", "ui/site/course/course",
		"ui/site/_released/wasm_exec.js", "ui/.cache/notes.txt", "paxos/paxos_test.go", "paxos/testdata/basic.txt",
		"ui/apptest/readback/readback.go",
	}
	checkout := fstest.MapFS{}
	for _, name := range slices.Concat(want, strays) {
		checkout[name] = &fstest.MapFile{}
	}

	dir := filepath.Join(t.TempDir(), "synod")
	if err := CopySource(dir, checkout); err != nil {
		t.Fatal(err)
	}
	if got := listFiles(t, os.DirFS(dir)); !slices.Equal(got, want) {
		t.Errorf("got the files %v, want %v", got, want)
	}

	var packed bytes.Buffer
	if err := archiveSource(&packed, checkout); err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	if err != nil {
		t.Fatal(err)
	}
	if got := listFiles(t, archive); !slices.Equal(got, want) {
		t.Errorf("got an archive of %v, want %v", got, want)
	}
}

func TestCopyOfTheSourceHasEveryFileThatAPackageEmbeds(t *testing.T) {
	testenv.NeedLong(t, "it lists all packages")
	const format = `{{if ne .Name "main"}}{{range .EmbedFiles}}{{$.ImportPath}}/{{.}} {{end}}{{end}}`
	listed, err := exec.Command("go", "list", "-find", "-f", format, "../../...").Output()
	names := strings.Fields(string(listed))
	if err != nil || len(names) == 0 {
		t.Fatalf("go list: got %d files and the error %v, want some files", len(names), err)
	}

	for _, name := range names {
		if !isSourceFile(name) {
			t.Errorf("%s is not copied: add its extension to sourceExtensions", name)
		}
	}
}

func TestReleaseEmbedsTheWebAppOnce(t *testing.T) {
	release := build.Default
	release.BuildTags = []string{"page"}
	pkg, err := release.ImportDir(".", 0)
	if err != nil {
		t.Fatal(err)
	}

	for _, pattern := range pkg.EmbedPatterns {
		if strings.Contains(pattern, ".wasm") && !strings.HasPrefix(pattern, "_") {
			t.Errorf("got the web app in %s, want a folder that starts with _, which package main does not embed", pattern)
		}
	}
}
