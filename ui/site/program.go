package site

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
)

// Program is synod compiled for browsers.
type Program struct {
	Wasm   []byte // gzipped
	Runner string // Go's wasm_exec.js
	Course []byte // the gzipped program for card pages and play; nil until AddCourse builds it
}

// ErrNone is returned when no WebAssembly program is embedded and none can be built.
var ErrNone = errors.New("this build does not include the web app, and building it needs Go and the source; use a release build, or run go run . site -o FOLDER in a checkout")

// runnerFile is the script with which Go's WebAssembly programs run.
const runnerFile = "wasm_exec.js"

// Progress is told which share of a program has been built. It is called only if the program has to be compiled.
type Progress func(share float64)

// Built returns the WebAssembly program: the embedded one in a release, or else one compiled from
// this program's source. An executable compiles it only once, and keeps it in the user's cache folder.
func Built(ctx context.Context, progress Progress) (*Program, error) {
	if released != nil {
		return released, nil
	}
	wasm, err := userCache().load(wasmFile, func() ([]byte, error) { return compileWasm(ctx, progress, terminalPackage) })
	if err != nil {
		return nil, err
	}
	runner, err := userCache().load(runnerFile, func() ([]byte, error) { return readRunner(ctx) })
	if err != nil {
		return nil, err
	}
	return &Program{Wasm: wasm, Runner: string(runner)}, nil
}

// AddCourse sets p.Course, in the way of Built.
func (p *Program) AddCourse(ctx context.Context, progress Progress) (err error) {
	if p.Course == nil {
		compile := func() ([]byte, error) { return compileWasm(ctx, progress, coursePackage) }
		p.Course, err = userCache().load("course.bin", compile)
	}
	return err
}

// WriteReleased writes the files that a release embeds to dir. It builds them from the working directory, which is the
// root of a checkout.
func WriteReleased(ctx context.Context, dir string) error {
	quiet := func(float64) {}
	files := map[string]func() ([]byte, error){
		"synod.wasm.gz":  func() ([]byte, error) { return compileWasm(ctx, quiet, terminalPackage) },
		"course.wasm.gz": func() ([]byte, error) { return compileWasm(ctx, quiet, coursePackage) },
		runnerFile:       func() ([]byte, error) { return readRunner(ctx) },
		"source.zip": func() ([]byte, error) {
			var archive bytes.Buffer
			err := archiveSource(&archive, os.DirFS("."))
			return archive.Bytes(), err
		},
	}

	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for name, build := range files {
		content, err := build()
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// mainSourceDir returns the source directory of the running program's main package.
func mainSourceDir(ctx context.Context) (string, error) {
	main := mainPackage()
	if main == "synod" {
		return Source()
	}
	dir, err := toolchain{ctx: ctx}.output("list", "-f", "{{.Dir}}", main)
	if err != nil {
		return "", fmt.Errorf("%w, in the folder of %s", ErrNone, main)
	}
	return dir, nil
}

// Source returns a directory with synod's source: the one that this program was built from, or else
// the one that the module in the working directory uses.
func Source() (string, error) {
	_, file, _, _ := runtime.Caller(0)
	used, _ := toolchain{ctx: context.Background()}.output("list", "-m", "-f", "{{.Dir}}", "synod")
	for _, root := range []string{filepath.Dir(filepath.Dir(filepath.Dir(file))), used} {
		if filepath.IsAbs(root) && IsSource(root) { // -trimpath removes the build directory
			return root, nil
		}
	}
	return "", ErrNone
}

// IsSource reports whether dir is the root of synod's source.
func IsSource(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	return err == nil && strings.HasPrefix(string(text), "module synod\n")
}

// mainPackage returns the import path of the running program: synod, or a user's program built on
// it.
func mainPackage() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Path == "" || strings.HasPrefix(info.Path, "synod/") || info.Path == "command-line-arguments" {
		return "synod" // a test binary, or go run with a list of files
	}
	return info.Path
}
