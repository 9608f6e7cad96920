// Package userdirs keeps tests out of the user's own folders for recordings, settings and caches. Each package that
// can reach those folders calls Isolate in its TestMain, which a test in repotest checks.
package userdirs

import (
	"cmp"
	"log"
	"os"
	"path/filepath"
	"testing"

	"github.com/adrg/xdg"
)

// Tests are a package's tests. The type suits testscript.Main.
type Tests struct{ m *testing.M }

// Isolate returns tests that run with empty temporary folders in place of the user's. The processes that they start
// inherit those folders.
func Isolate(m *testing.M) Tests { return Tests{m} }

// Run runs the tests, removes the folders, and returns the exit status.
func (t Tests) Run() int {
	home, err := os.MkdirTemp("", "synod-test-")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(home)

	// The go command finds its build cache and its settings through the same variables, and must keep them.
	if dir, err := os.UserCacheDir(); err == nil {
		setenv("GOCACHE", cmp.Or(os.Getenv("GOCACHE"), filepath.Join(dir, "go-build")))
	}
	if dir, err := os.UserConfigDir(); err == nil {
		setenv("GOENV", cmp.Or(os.Getenv("GOENV"), filepath.Join(dir, "go", "env")))
	}

	for _, name := range []string{"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CONFIG_DIRS", "XDG_CACHE_HOME"} {
		setenv(name, filepath.Join(home, name))
	}
	xdg.Reload()
	return t.m.Run()
}

func setenv(name, value string) {
	if err := os.Setenv(name, value); err != nil {
		log.Fatal(err)
	}
}
