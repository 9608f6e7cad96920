package subprocess

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv/userdirs"
	"synod/presets/maelstrom"
	"synod/presets/maelstrom/maelstromtest"
)

// The test binary doubles as the programs under test.
func TestMain(m *testing.M) {
	if len(os.Args) < 3 || os.Args[1] != "program" {
		os.Exit(userdirs.Isolate(m).Run())
	}
	switch os.Args[2] {
	case "sleeps":
		time.Sleep(time.Hour)
	case "mute":
		_, _ = io.Copy(io.Discard, os.Stdin)
	case "leaves":
		startSleeper()
		os.Exit(maelstromtest.Main("echo"))
	case "daemonizes": // the sleeper's parent exits at once
		parent := exec.Command(os.Args[0], "program", "orphans")
		parent.Stderr = os.Stderr
		if err := parent.Run(); err != nil {
			panic(err)
		}
		os.Exit(maelstromtest.Main("echo"))
	case "orphans":
		startSleeper()
		os.Exit(0)
	case "hosts":
		hostDaemon()
	case "computes":
		computeAndEcho(os.Args[3])
	case "random":
		answerRandomly()
	}
	os.Exit(maelstromtest.Main(os.Args[2]))
}

// startSleeper starts a child outside this process's group, and logs the child's PID.
func startSleeper() {
	child := exec.Command(os.Args[0], "program", "sleeps")
	child.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := child.Start(); err != nil {
		panic(err)
	}
	fmt.Fprintf(os.Stderr, "synod {\"child\":%d}\n", child.Process.Pid)
}

// hostDaemon acts as synod: it starts a node that has a daemon, prints the daemon's PID, and waits.
func hostDaemon() {
	p, err := New([]string{os.Args[0], "program", "daemonizes"}, "", func(string) {})
	if err != nil {
		panic(err)
	}
	w, err := engine.New(maelstrom.Protocol(p.With), engine.Config{Settings: enginetest.Settings("nodes=1 workload=echo")})
	if err != nil {
		panic(err)
	}
	fmt.Println(fieldText(w, "n0", "child"))
	time.Sleep(time.Hour)
}

// answerRandomly answers init, and then each request with a number from /dev/urandom.
func answerRandomly() {
	if page, err := os.OpenFile(os.Getenv("SYNOD_CLOCK"), os.O_RDWR, 0); err == nil { // it has no use for a clock
		_, _ = page.WriteAt([]byte{goShim}, int64(unsafe.Offsetof(clockState{}.shims)))
	}
	source, err := os.Open("/dev/urandom")
	if err != nil {
		panic(err)
	}
	in := bufio.NewScanner(os.Stdin)
	for kind := "init_ok"; in.Scan(); kind = "generate_ok" {
		var id [16]byte
		if kind != "init_ok" {
			_, _ = source.Read(id[:])
		}
		fmt.Printf(`{"dest":"c0","body":{"type":%q,"id":"%x"}}`+"\n", kind, id)
	}
	os.Exit(0)
}

// computeAndEcho answers init, and then each echo request after using the given CPU time.
func computeAndEcho(duration string) {
	if page, err := os.OpenFile(os.Getenv("SYNOD_CLOCK"), os.O_RDWR, 0); err == nil { // it has no use for a clock
		_, _ = page.WriteAt([]byte{goShim}, int64(unsafe.Offsetof(clockState{}.shims)))
	}
	work, _ := time.ParseDuration(duration)
	for in := json.NewDecoder(os.Stdin); ; {
		var m struct {
			Src  string
			Body map[string]any
		}
		if in.Decode(&m) != nil {
			os.Exit(0)
		}
		for usage := new(syscall.Rusage); m.Src != "c0" && time.Duration(usage.Utime.Nano()+usage.Stime.Nano()) < work; {
			_ = syscall.Getrusage(syscall.RUSAGE_SELF, usage)
		}
		reply := map[string]any{"type": fmt.Sprint(m.Body["type"], "_ok"), "in_reply_to": m.Body["msg_id"], "echo": m.Body["echo"]}
		_ = json.NewEncoder(os.Stdout).Encode(map[string]any{"dest": m.Src, "body": reply})
	}
}

// A program that computes gets time to answer, and one that never finishes is not said to have no reply.
func TestComputingIsNotSilence(t *testing.T) {
	defer func(limit time.Duration) { computeLimit = limit }(computeLimit)
	computeLimit = 3 * spinThreshold
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("PATH", t.TempDir())
	outcomes := map[time.Duration]error{
		2 * spinThreshold: nil,
		time.Hour:         maelstrom.Undecided("n0 was still computing when its time ran out"),
	}
	durations := slices.Sorted(maps.Keys(outcomes))
	for _, work := range durations {
		want := outcomes[work]
		warning := ""
		p, err := New([]string{os.Args[0], "program", "computes", work.String()}, "", func(line string) { warning = line })
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close()
		trial := maelstrom.Trials("echo")[0]
		w, err := engine.New(maelstrom.Protocol(p.With), trial.Config)
		if err != nil {
			t.Fatal(err)
		}
		if _, _, why, err := trial.Play(w); why != "" || err != want {
			t.Errorf("computing for %v: got the failure %q and the error %v, want none and %v", work, why, err, want)
		}
		if got := strings.Contains(warning, "still computing"); got != (want != nil) {
			t.Errorf("computing for %v: got the warning %q", work, warning)
		}
	}
}

func startWorld(t *testing.T, program, settings string) (*Programs, *engine.World, error) {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("PATH", t.TempDir()) // these programs need no compiler
	p, err := New([]string{os.Args[0], "program", program}, "", func(line string) { t.Error(line) })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	w, err := engine.New(maelstrom.Protocol(p.With), engine.Config{Settings: enginetest.Settings(settings)})
	return p, w, err
}

func takeSteps(t *testing.T, w *engine.World, lines ...string) *engine.World {
	t.Helper()
	for _, line := range lines {
		c, err := engine.ParseChoice(line)
		if err != nil {
			t.Fatal(err)
		}
		if w, _, err = w.Take(c); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

func fieldText(w *engine.World, node engine.NodeID, id string) string {
	for _, f := range w.Node(node).Fields() {
		if f.ID == id {
			return f.Text
		}
	}
	return ""
}

// After stepping back and taking another branch, a program knows only that branch's inputs.
func TestBranchesHaveSeparateProgramState(t *testing.T) {
	p, w, err := startWorld(t, "once", "nodes=2 workload=broadcast")
	if err != nil {
		t.Fatal(err)
	}
	one := takeSteps(t, w, "call c1 broadcast 1", "deliver c1>n0", "deliver n0>n1")
	other := takeSteps(t, w, "call c2 broadcast 2", "deliver c2>n1", "deliver n1>n0")
	more := takeSteps(t, one, "call c2 broadcast 3", "deliver c2>n1")
	if got, want := fieldText(one, "n1", "holds")+fieldText(other, "n0", "holds")+fieldText(more, "n1", "holds"), "[1][2][1,3]"; got != want {
		t.Errorf("the three branches hold %s, want %s", got, want)
	}
	p.clearCache() // running the inputs again gives the same responses
	if again := takeSteps(t, w, "call c1 broadcast 1", "deliver c1>n0", "deliver n0>n1"); again.Fingerprint() != one.Fingerprint() || fieldText(again, "n1", "holds") != "[1]" {
		t.Error("running the same inputs again gave a different state")
	}
	ahead, _ := engine.ParseChoice("crash n1")
	if _, err := one.Foresee(ahead); err != nil {
		t.Error(err)
	}
	back := takeSteps(t, one, "crash n1", "restart n1")
	if got := fieldText(back, "n1", "holds"); got != "[]" {
		t.Errorf("after a crash n1 holds %s, want []", got)
	}
	ahead, _ = engine.ParseChoice("deliver n0>c1")
	if _, err := back.Foresee(ahead); err != nil {
		t.Error(err)
	}
	before := len(p.pool)
	next := takeSteps(t, w, "call c1 broadcast 9")
	ahead, _ = engine.ParseChoice("deliver c1>n0")
	if _, err := next.Foresee(ahead); err == nil || len(p.pool) != before {
		t.Error("Foresee ran the program, want an error and no new process")
	}
}

// A program's timer fires only when its clock is advanced.
func TestTimerFiresWhenClockAdvances(t *testing.T) {
	_, w, err := startWorld(t, "again", "nodes=2 workload=broadcast")
	if err != nil {
		t.Fatal(err)
	}
	w = takeSteps(t, w, "call c1 broadcast 1", "deliver c1>n0", "drop n0>n1", "fire n0 time", "deliver n0>n1", "deliver n1>n0 heard")
	if got := fieldText(w, "n1", "holds") + fieldText(w, "n0", "clock"); got != "[1]0.1s" {
		t.Errorf("n1's values and n0's clock = %s, want [1]0.1s", got)
	}
	if len(w.Timers("n0")) > 0 {
		t.Errorf("timers of n0 = %v, want none", w.Timers("n0"))
	}
}

// A Go program that blocks in a read can look idle before it has replied, which would make every test
// of these programs depend on the machine's load.
func TestSampleProgramsDoNotBlockInRead(t *testing.T) {
	p, w, err := startWorld(t, "echo", "nodes=1 workload=echo")
	if err != nil {
		t.Fatal(err)
	}
	takeSteps(t, w, "call c1 echo x", "deliver c1>n0", "deliver n0>c1 echo_ok")
	info, err := os.ReadFile(fmt.Sprintf("/proc/%d/fdinfo/0", p.pool[0].proc.pid))
	if err != nil {
		t.Fatal(err)
	}
	var position, flags int
	if _, err := fmt.Sscanf(string(info), "pos: %d\nflags: %o", &position, &flags); err != nil {
		t.Fatal(err)
	}
	if flags&syscall.O_NONBLOCK == 0 {
		t.Errorf("flags of standard input = %#o, want O_NONBLOCK among them", flags)
	}
}

// Close kills all descendants, including those that left the process group.
func TestCloseKillsDescendants(t *testing.T) {
	p, w, err := startWorld(t, "leaves", "nodes=2 workload=echo")
	if err != nil {
		t.Fatal(err)
	}
	var children []int
	for _, id := range []engine.NodeID{"n0", "n1"} {
		pid, err := strconv.Atoi(fieldText(w, id, "child"))
		if err != nil || syscall.Kill(pid, 0) != nil {
			t.Fatalf("%s has no child: %v", id, err)
		}
		children = append(children, pid)
	}
	p.Close()
	for _, pid := range children {
		if err := syscall.Kill(pid, 0); err != syscall.ESRCH {
			t.Errorf("process %d is still there", pid)
		}
	}
	c, _ := engine.ParseChoice("call c1 echo x")
	if w, _, err = w.Take(c); err != nil {
		t.Fatal(err)
	}
	c, _ = engine.ParseChoice("deliver c1>n0")
	if _, _, err = w.Take(c); err == nil || !strings.Contains(err.Error(), "have ended") {
		t.Errorf("step after Close: error = %v, want that the programs have ended", err)
	}
}

// After kill -9 of synod, the guard ends even a daemon, and removes the temporary directory.
func TestNothingSurvivesSIGKILL(t *testing.T) {
	temp := t.TempDir()
	host := exec.Command(os.Args[0], "program", "hosts")
	host.Env = append(os.Environ(), "TMPDIR="+temp, "XDG_CACHE_HOME="+t.TempDir(), "PATH="+t.TempDir())
	out, _ := host.StdoutPipe() // Start reports a failure
	if err := host.Start(); err != nil {
		t.Fatal(err)
	}
	var daemon int
	_, err := fmt.Fscan(out, &daemon)
	_ = host.Process.Kill()
	_ = host.Wait()
	if err != nil {
		t.Fatal(err)
	}
	for began := time.Now(); ; time.Sleep(10 * time.Millisecond) {
		files, _ := os.ReadDir(temp)
		isAlive := readStrings(fmt.Sprintf("/proc/%d/cmdline", daemon)) != nil // a zombie has none
		if !isAlive && len(files) == 0 {
			return
		}
		if time.Since(began) > time.Minute {
			_ = syscall.Kill(daemon, syscall.SIGKILL)
			t.Fatalf("got a live daemon: %v, and the files %v; want neither", isAlive, files)
		}
	}
}

func TestUncontrolledRandomnessIsNamed(t *testing.T) {
	p, w, err := startWorld(t, "random", "nodes=1 workload=unique-ids")
	if err != nil {
		t.Fatal(err)
	}
	warning := ""
	p.shared.warn = func(line string) { warning = line }
	first := takeSteps(t, w, "call c1 generate", "deliver c1>n0")
	p.clearPool() // the next input replays the first
	takeSteps(t, first, "call c2 generate", "deliver c2>n0")
	for _, want := range []string{"in generate_ok to c0, id is", "it reads /dev/urandom"} {
		if !strings.Contains(warning, want) {
			t.Errorf("got the warning %q, want %q in it", warning, want)
		}
	}
}

func TestCrashIsExplainedByItsHeadline(t *testing.T) {
	for want, stderr := range map[string]string{
		"panic: no leader (main.go:5)":          "starting\npanic: no leader\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:5 +0x385",
		"panic: unlocked (log.go:9)":            "panic: unlocked\nsync.fatal()\n\t/usr/lib/go-1.26/src/runtime/panic.go:1 +0x1\nmain.f()\n\t/my lab/log.go:9\nmain.main()\n\t/my lab/main.go:5",
		"KeyError: 'term' (raft.py:3)":          "Traceback (most recent call last):\n  File \"/lab/node.py\", line 80\n  File \"raft.py\", line 3\nKeyError: 'term'",
		"ValueError: x (raft.py:7)":             "Traceback (most recent call last):\n  File \"/lab/raft.py\", line 7\n  File \"/usr/lib/python3/json.py\", line 9\n  File \"<string>\", line 1\nValueError: x",
		"SyntaxError: expected ':' (raft.py:2)": "  File \"/lab/raft.py\", line 2\n    if x\n        ^\nSyntaxError: expected ':'",
		"giving up":                             "starting\ngiving up",
		"TypeError: no node (node.js:3)":        "/src/node.js:3\nTypeError: no node\n    at main (/src/node.js:3:1)\n\nNode.js v22.1.0",
	} {
		if got := explainCrash(strings.Split(stderr, "\n")); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestDifferenceNamesTheField(t *testing.T) {
	answer := func(term int) maelstrom.Answer {
		return maelstrom.Answer{Out: []string{fmt.Sprintf(`{"dest":"n1","body":{"type":"append","entries":[{"term":1},{"term":%d}]}}`, term)}}
	}
	if got, want := diffAnswers(answer(2), answer(3)), "in append to n1, entries[1].term is 3 instead of 2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFaultyProgramsAreReported(t *testing.T) {
	before := idleTimeout
	idleTimeout = 100 * time.Millisecond
	_, _, err := startWorld(t, "mute", "nodes=1")
	idleTimeout = before // the other programs may start slowly
	if err == nil || !strings.Contains(err.Error(), "flush") {
		t.Errorf("silent program: error = %v, want advice to flush", err)
	}
	_, w, err := startWorld(t, "ends", "nodes=1 workload=echo")
	if err != nil {
		t.Fatal(err)
	}
	w = takeSteps(t, w, "call c1 echo x", "deliver c1>n0")
	if got := fieldText(w, "n0", "log"); got != "exited: exit status 3: no such thing" {
		t.Errorf("log = %q, want the exit status and the last line of standard error", got)
	}
	for _, command := range [][]string{{}, {"no-such-program"}, {os.DevNull}} {
		if _, err := New(command, "", nil); err == nil {
			t.Errorf("New(%q) succeeded, want an error", command)
		}
	}
}

// The runtime patches apply to the installed Go, also behind the shim of a version manager.
func TestOverlayAppliesToInstalledGo(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	tool, err := exec.LookPath("go")
	if err != nil {
		t.Skip("go is not installed")
	}
	shims := t.TempDir()
	if err := os.WriteFile(shims+"/go", fmt.Appendf(nil, "#!/bin/sh\nexec '%s' \"$@\"\n", tool), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", shims+":"+os.Getenv("PATH"))
	file, err := Overlay()
	if err != nil {
		t.Fatal(err)
	}
	if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "netpoll_epoll.go") {
		t.Errorf("overlay = %s, %v; want it to replace netpoll_epoll.go", text, err)
	}
}

// A side query uses up a process, which must not cost a replay of the whole run at each step.
func TestLongRunShowsValuesWithoutRestarts(t *testing.T) {
	p, w, err := startWorld(t, "once", "nodes=1 revision=2")
	if err != nil {
		t.Fatal(err)
	}
	late := map[*process]bool{}
	for n := 1; n <= exactDepth+10; n++ {
		w = takeSteps(t, w, fmt.Sprint("call c1 broadcast ", n), "deliver c1>n0", "deliver n0>c1")
		if n < exactDepth {
			continue
		}
		if got := fieldText(w, "n0", "holds"); !strings.HasSuffix(got, fmt.Sprintf(",%d]", n)) {
			t.Fatalf("n0 holds %s, want the values up to %d", got, n)
		}
		for _, s := range p.pool {
			late[s.proc] = true
		}
		for _, s := range p.probes {
			late[s.proc] = true
		}
	}
	if len(late) > 2 {
		t.Errorf("processes in the last ten steps = %d, want at most 2", len(late))
	}
}
