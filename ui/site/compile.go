package site

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// buildFlags are those of the programs. Without inlining, a program is a fifth smaller. Go's runtime keeps it, for the
// speed of its allocator and maps. The code that tries to keep each new slice on the stack would add a hundredth.
var buildFlags = []string{
	"-trimpath",
	"-gcflags=all=-l -d=variablemakethreshold=0",
	"-gcflags=runtime=",
	"-gcflags=internal/...=",
	"-ldflags=-s -w",
}

// searchFlags keep inlining in the packages where a search spends its time. Without it, the key w takes a seventh longer.
var searchFlags = []string{
	"-gcflags=synod/engine=",
	"-gcflags=synod/engine/explore=",
	"-gcflags=synod/paxos=",
	"-gcflags=synod/paxos/ballot=",
	"-gcflags=synod/quorum/sets=",
	"-gcflags=github.com/cespare/xxhash/v2=",
	"-gcflags=encoding/binary=",
	"-gcflags=math/bits=",
	"-gcflags=reflect=",
	"-gcflags=sync/...=",
}

// The programs, as the last arguments of go build.
var (
	terminalPackage = slices.Concat(searchFlags, []string{"."})
	coursePackage   = []string{"-tags=course", "synod/ui/site/course"}
)

// compileWasm builds a package of the running program's source, and returns the gzipped WebAssembly module. args are
// the last arguments of go build.
func compileWasm(ctx context.Context, progress Progress, args []string) (wasm []byte, err error) {
	const compiled, linked = 0.8, 0.9 // shares of the work
	progress(0)
	err = withToolchain(ctx, func(tc toolchain) error {
		stale, err := tc.output(slices.Concat([]string{"list", "-deps", "-f", "{{if .Stale}}x{{end}}"}, buildFlags, args)...)
		if err != nil {
			return err
		}

		total, done := max(1, strings.Count(stale, "x")), 0
		countPackages := writerFunc(func(text []byte) { // -v prints a line for each
			done += bytes.Count(text, []byte("\n"))
			progress(compiled * float64(min(done, total)) / float64(total))
		})
		file := filepath.Join(tc.temp, "synod.wasm")
		if _, err := tc.run(countPackages, slices.Concat([]string{"build", "-v", "-o", file}, buildFlags, args)...); err != nil {
			return err
		}
		wasm, err = os.ReadFile(file)
		return err
	})
	if err != nil {
		return nil, err
	}

	progress(linked)
	if wasm, err = joinDataSegments(wasm); err != nil {
		return nil, err
	}
	return compress(ctx, wasm)
}

// compress gzips a program, which takes seconds.
func compress(ctx context.Context, wasm []byte) ([]byte, error) {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // it fails only for an invalid level
	for part := range slices.Chunk(wasm, 1<<18) {
		if _, err := w.Write(part); err != nil || ctx.Err() != nil {
			return nil, errors.Join(err, ctx.Err())
		}
	}
	err := w.Close()
	return packed.Bytes(), err
}

// readRunner returns the runnerFile of the Go version that compiles the running program's source.
func readRunner(ctx context.Context) (runner []byte, err error) {
	err = withToolchain(ctx, func(tc toolchain) error {
		goroot, err := tc.output("env", "GOROOT")
		if err != nil {
			return err
		}
		runner, err = os.ReadFile(filepath.Join(goroot, "lib", "wasm", runnerFile))
		return err
	})
	return runner, err
}

// toolchain runs the go command for WebAssembly.
type toolchain struct {
	ctx  context.Context
	dir  string // the working directory
	temp string // for temporary files, which a go command that is killed leaves behind
}

// withToolchain calls do with a toolchain in the source of the running program. It prefers the embedded source, since
// a checkout may have changed.
func withToolchain(ctx context.Context, do func(toolchain) error) error {
	if _, err := exec.LookPath("go"); err != nil {
		return ErrNone
	}
	temp, err := os.MkdirTemp("", "synod-page")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	tc := toolchain{ctx: ctx, temp: temp}
	if Carried != nil && mainPackage() == "synod" {
		tc.dir = filepath.Join(temp, "synod")
		err = CopySource(tc.dir, Carried)
	} else {
		tc.dir, err = mainSourceDir(ctx)
	}
	if err != nil {
		return err
	}
	return do(tc)
}

// output runs the go command and returns its standard output, without surrounding space.
func (tc toolchain) output(args ...string) (string, error) { return tc.run(io.Discard, args...) }

// run is like output, and copies the command's standard error to log.
func (tc toolchain) run(log io.Writer, args ...string) (string, error) {
	cmd := exec.CommandContext(tc.ctx, "go", args...)
	cmd.Dir, cmd.Env = tc.dir, append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOTMPDIR="+tc.temp)
	var stderr strings.Builder
	cmd.Stderr = io.MultiWriter(&stderr, log)

	out, err := cmd.Output()
	if err != nil {
		return "", errors.New("cannot build the web app: " + describeFailure(stderr.String(), err))
	}
	return strings.TrimSpace(string(out)), nil
}

// describeFailure returns what the go command has printed, without the import paths that -v adds, or else err.
func describeFailure(stderr string, err error) string {
	isImportPath := func(line string) bool { return !strings.Contains(line, " ") }
	messages := slices.DeleteFunc(strings.Split(stderr, "\n"), isImportPath)
	if len(messages) == 0 {
		return err.Error()
	}
	return strings.Join(messages, "\n")
}

// writerFunc is a writer that never fails.
type writerFunc func(text []byte)

func (f writerFunc) Write(text []byte) (int, error) {
	f(text)
	return len(text), nil
}
