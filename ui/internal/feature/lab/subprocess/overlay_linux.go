package subprocess

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// runtimePatches make the Go runtime use the virtual clock, because it bypasses libc. A patched
// program behaves normally unless SYNOD_CLOCK is set.
var runtimePatches = []struct{ file, old, new string }{
	{
		"runtime/time_nofake.go",
		"	return nanotime1()\n",
		"	if synodClock != nil {\n		return synodSince + int64(synodClock.Load())\n	}\n	return nanotime1()\n",
	},
	{"runtime/time_nofake.go", "import \"unsafe\"\n", runtimeClockSource},
	{"runtime/netpoll_epoll.go", "	var waitms int32\n", "	var waitms int32\n	if synodClock != nil {\n		delay = synodWait(delay)\n	}\n"},
	{"runtime/rand.go", "	globalRand.state.Init(*seed)\n", "	synodSeed(seed)\n	globalRand.state.Init(*seed)\n"},
	// Random numbers and the order of a select must not depend on the thread that runs a goroutine.
	{"runtime/rand.go", "	c := &mp.chacha8\n", "	c := &mp.chacha8\n	if synodClock != nil && mp.curg == getg() {\n		c = &synodRand\n	}\n"},
	{"runtime/select.go", "		j := cheaprandn(uint32(norder + 1))\n", "		j := randn(uint32(norder + 1))\n"},
	{"runtime/vgetrandom_linux.go", vgetrandomSignature, vgetrandomSignature + "	if synodClock != nil {\n		return synodRandom(p), true\n	}\n"},
	{
		"runtime/time.go",
		"	return time_now()\n",
		"	if synodClock != nil {\n		n := synodClock.Load()\n		return 1600000000 + n/1e9, int32(n % 1e9), synodSince + n\n	}\n	return time_now()\n",
	},
}

// vgetrandomSignature starts the function behind crypto/rand.
const vgetrandomSignature = "func vgetrandom(p []byte, flags uint32) (ret int, supported bool) {\n"

const runtimeClockSource = `import (
	"internal/chacha8rand"
	"internal/runtime/atomic"
	"unsafe"
)

var (
	synodClock *atomic.Int64
	synodSince int64
	synodRand  chacha8rand.State
)

func init() {
	name := gogetenv("SYNOD_CLOCK")
	if name == "" {
		return
	}
	path := append([]byte(name), 0)
	fd := open(&path[0], 2, 0)
	if fd < 0 {
		return
	}
	p, err := mmap(nil, 4096, _PROT_READ|_PROT_WRITE, 1, fd, 0)
	closefd(fd)
	if err == 0 {
		synodSince = nanotime1()
		synodClock = (*atomic.Int64)(p)
		(*atomic.Int32)(add(p, 12)).Store(2 | 4)
		// A goroutine that blocks in a read keeps the others waiting while all threads sleep.
		// Package os uses the poller instead if standard input is non-blocking.
		const getFlags, setFlags = 3, 4
		flags, _ := fcntl(0, getFlags, 0)
		fcntl(0, setFlags, flags|_O_NONBLOCK)
	}
}

// synodWait publishes the poller's virtual deadline and returns the real time to block.
func synodWait(delay int64) int64 {
	until := (*atomic.Int64)(add(unsafe.Pointer(synodClock), 16))
	if delay < 0 {
		until.Store(0)
	} else if delay > 0 {
		(*atomic.Int32)(add(unsafe.Pointer(synodClock), 16+64*8)).Store(int32(getg().m.procid))
		until.Store(synodClock.Load() + delay)
		return 10e9 // a signal interrupts the wait
	}
	return delay
}

// synodRandom fills p from the runtime's generator, which synodSeed has seeded.
func synodRandom(p []byte) int {
	for i := range p {
		p[i] = byte(rand())
	}
	return len(p)
}

func synodSeed(seed *[32]byte) {
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		s := gostringnocopy(argv_index(argv, i))
		if len(s) > 11 && s[:11] == "SYNOD_SEED=" {
			clear(seed[:])
			copy(seed[:], s[11:])
		}
	}
	synodRand.Init(*seed)
}
`

// Overlay writes a file for go build -overlay that makes Go programs use the virtual clock, and
// returns its path. It fails if the patches do not apply to the installed Go.
func Overlay() (string, error) {
	root, err := findGoRoot()
	if err != nil {
		return "", err
	}
	version, err := os.ReadFile(filepath.Join(root, "VERSION"))
	if err != nil {
		return "", err
	}
	name, _, _ := strings.Cut(string(version), "\n")
	dir := filepath.Join(cacheDir(), strings.TrimSpace(name))
	file := filepath.Join(dir, "overlay.json")
	if strings.ContainsAny(file, " '\"") {
		return "", fmt.Errorf("%s has a space or a quote in its name, which GOFLAGS cannot hold", file)
	}
	texts := map[string]string{}
	for _, c := range runtimePatches {
		source := filepath.Join(root, "src", filepath.FromSlash(c.file))
		if texts[source] == "" {
			b, err := os.ReadFile(source)
			if err != nil {
				return "", err
			}
			texts[source] = string(b)
		}
		if strings.Count(texts[source], c.old) != 1 {
			return "", fmt.Errorf("%s is not supported: the patch for %s does not apply", name, c.file)
		}
		texts[source] = strings.Replace(texts[source], c.old, c.new, 1)
	}
	return file, writeOverlay(dir, file, texts)
}

// findGoRoot asks the go command for its installation, since the one in PATH may be the shim of a
// version manager.
func findGoRoot() (string, error) {
	cmd := exec.Command("go", "env", "GOROOT")
	cmd.Env = append(os.Environ(), "GOTOOLCHAIN=local") // never download one
	root, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go env GOROOT: %w", err)
	}
	return strings.TrimSpace(string(root)), nil
}

// writeOverlay writes the patched sources to dir and the overlay's index to file.
func writeOverlay(dir, file string, texts map[string]string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	replacements := map[string]string{}
	for source, text := range texts {
		replacements[source] = filepath.Join(dir, filepath.Base(source))
		if err := writeIfChanged(replacements[source], []byte(text)); err != nil {
			return err
		}
	}
	b, err := json.Marshal(map[string]any{"Replace": replacements})
	if err != nil {
		return err
	}
	return writeIfChanged(file, b)
}

// writeIfChanged replaces a file atomically, since other processes may be reading it. It leaves an
// identical file alone, to avoid a rebuild.
func writeIfChanged(file string, text []byte) error {
	if old, err := os.ReadFile(file); err == nil && string(old) == string(text) {
		return nil
	}
	part := fmt.Sprintf("%s.%d", file, os.Getpid())
	if err := os.WriteFile(part, text, 0o644); err != nil {
		return err
	}
	return os.Rename(part, file)
}
