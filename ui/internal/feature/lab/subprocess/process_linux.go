package subprocess

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"synod/presets/maelstrom"
)

// process is one running instance of the program, with its pipes.
type process struct {
	launcher *launcher
	page     *clockPage
	seed     uint64
	fast     bool // see Programs.Fork

	cmd                   *exec.Cmd
	pid                   int // 0 if it is not running
	threads               threadWatcher
	stdin, stdout, stderr int // our non-blocking ends of the pipes
	outBuf, errBuf        bytes.Buffer
	messages              int    // how many it has received
	ended                 string // why it exited; empty while it runs
	started               bool   // it has answered init
	suspended             bool
	idle                  bool   // it is blocked until a message or a deadline
	spinning              bool   // it was still running when its step ended
	realClockAdvice       string // if it ignores the virtual clock, how the user can fix that
}

// start executes cmd in place of the current process, if there is one.
func (p *process) start(cmd *exec.Cmd) error {
	p.kill()
	p.page.reset()
	cmd.Env = append(cmd.Env, clockVariable+p.page.file, fmt.Sprint("SYNOD_SEED=", p.seed))
	pipes, err := spawn(cmd)
	if err != nil {
		return fmt.Errorf("'%s' does not start: %w", p.launcher.command[0], err)
	}
	*p = process{
		launcher: p.launcher, page: p.page, seed: p.seed, fast: p.fast, threads: p.threads,
		cmd: cmd, pid: cmd.Process.Pid, stdin: pipes[0], stdout: pipes[1], stderr: pipes[2],
	}
	p.threads.watch(p.pid)
	return nil
}

// kill kills the process and all of its descendants.
func (p *process) kill() {
	if p.pid == 0 {
		return
	}
	descendants := processTree(p.pid)[1:]
	p.signal(syscall.SIGKILL)
	for _, pid := range descendants { // some may have left the process group
		_ = syscall.Kill(pid, syscall.SIGKILL)
	}
	_ = p.cmd.Wait()
	for _, pid := range descendants { // synod has inherited them
		_, _ = syscall.Wait4(pid, nil, 0, nil)
	}
	p.threads.close()
	closeAll([]int{p.stdin, p.stdout, p.stderr})
	p.cmd, p.pid = nil, 0
}

// destroy kills the process and releases its clock page.
func (p *process) destroy() {
	p.kill()
	p.page.unmap()
}

// signal sends a signal to the process group.
func (p *process) signal(s syscall.Signal) {
	if p.pid != 0 {
		_ = syscall.Kill(-p.pid, s) // it may have exited
	}
}

// deliver gives the process the last input of a history and returns its response.
func (p *process) deliver(to *maelstrom.Place) (a maelstrom.Answer, err error) {
	switch lines, begins := to.Begins(); {
	case to.Input == maelstrom.Crash:
		p.kill()
		return a, nil
	case begins:
		a.Out, err = p.launch(lines)
	case p.pid == 0 || p.ended != "":
		return maelstrom.Answer{Ended: p.ended}, nil
	default:
		p.step(to.Input)
	}
	if p.launcher.interrupted.Load() {
		return a, ErrEnded
	}
	if err != nil {
		return a, err
	}
	if p.ended != "" {
		p.kill()
	}
	p.suspended = !p.fast || !p.idle || p.realClockAdvice != ""
	if p.suspended {
		p.signal(syscall.SIGSTOP)
	}
	p.collectResponse(&a)
	silent := to.Input == maelstrom.Time && len(a.Out) == 0
	_, hasDeadline := p.page.nextDeadline()
	a.Waits = a.Ended == "" && !silent && (p.realClockAdvice != "" || !p.idle || hasDeadline)
	a.Computing = a.Ended == "" && p.spinning
	return a, nil
}

// step lets the process handle a message or the passing of time.
func (p *process) step(input string) {
	if p.suspended {
		p.signal(syscall.SIGCONT)
	}
	if input == maelstrom.Time {
		p.advanceUntilOutput()
		return
	}
	p.page.tick()
	p.writeMessage(input)
	p.awaitQuiescence()
}

// collectResponse moves the buffered output to a.
func (p *process) collectResponse(a *maelstrom.Answer) {
	a.Out = append(a.Out, takeLines(&p.outBuf)...)
	for i := range a.Out {
		a.Out[i] = maelstrom.Line(a.Out[i])
	}
	slices.Sort(a.Out)
	if p.ended != "" {
		p.errBuf.WriteByte('\n') // complete its last line
	}
	log := takeLines(&p.errBuf)
	a.Log, a.Clock = lastLogLines(log), p.page.elapsed().Milliseconds()
	if p.ended != "" {
		a.Ended = strings.TrimSuffix(p.ended+": "+explainCrash(log), ": ")
	}
}

// launch starts the program, sends it the initial messages, and returns its replies.
func (p *process) launch(messages []string) (replies []string, err error) {
	p.seed++ // a restarted program gets other random numbers
	l := p.launcher
	if cmd := l.shortcut.command(); cmd != nil && p.fast {
		if replies, err = p.initialize(cmd, messages); err == nil && p.ended == "" {
			return replies, nil
		}
		l.shortcut.disable()
	}
	if replies, err = p.initialize(l.fullCommand(), messages); err == nil && p.ended == "" {
		l.shortcut.learn(p.pid, p.stdin, p.stdout)
	}
	return replies, err
}

func (p *process) initialize(cmd *exec.Cmd, messages []string) (replies []string, err error) {
	if err := p.start(cmd); err != nil {
		return nil, err
	}
	for _, m := range messages {
		p.writeMessage(m)
		p.awaitFirstOutput()
		switch {
		case p.ended != "" || p.hasOutputLine():
		case p.spinning:
			return nil, fmt.Errorf(
				"the program was still computing, and had not answered '%.40s'. If it has written the answer, it must flush its output",
				maelstrom.Words(m))
		default:
			return nil, fmt.Errorf("the program does not answer '%.40s'. It must write each message as one line and flush its output",
				maelstrom.Words(m))
		}
		replies = append(replies, takeLines(&p.outBuf)...)
	}
	p.started = true
	if p.ended == "" {
		last := p.threads.processes[len(p.threads.processes)-1] // earlier ones may be shells
		p.realClockAdvice = p.launcher.realClockAdvice(last.pid, p.page.attachedShims())
	}
	return replies, nil
}

// guessRandomSource returns a clause that names what may make the process nondeterministic.
func (p *process) guessRandomSource() string {
	for _, watched := range p.threads.processes {
		dir := fmt.Sprintf("/proc/%d/fd/", watched.pid)
		for _, fd := range listNumbers(dir) {
			if file, _ := os.Readlink(fmt.Sprint(dir, fd)); file == "/dev/urandom" || file == "/dev/random" {
				return "it reads " + file + ", which synod does not control"
			}
		}
	}
	return "synod does not control /dev/urandom, process IDs, files or races between threads"
}

func (p *process) hasOutputLine() bool { return bytes.IndexByte(p.outBuf.Bytes(), '\n') >= 0 }

// isDone reports whether there is no point in waiting for a line of output any longer.
func (p *process) isDone() bool {
	return p.ended != "" || p.hasOutputLine() || p.launcher.interrupted.Load()
}

// startupTimeout is how long a program may work before its first output. It may be compiling
// itself.
const startupTimeout = 10 * time.Minute

// idleTimeout is how long a program may sleep before its first output.
var idleTimeout = 10 * time.Second

// awaitFirstOutput waits until a starting process writes a line, exits or times out.
func (p *process) awaitFirstOutput() {
	worked, spins := p.threads.cpuTime(), time.Duration(0)
	for began, active := time.Now(), time.Now(); time.Since(began) < startupTimeout && time.Since(active) < idleTimeout; {
		before := p.threads.cpuTime()
		p.spinning = false // it may be a compiler, and the program is yet to start
		p.awaitQuiescence()
		if p.isDone() {
			return
		}
		now := p.threads.cpuTime()
		if !p.idle && !p.hasUnreadInput() {
			spins += now - before
		}
		if spins > idleTimeout {
			return
		}
		if !p.idle || (now-worked).Abs() > 100*time.Millisecond { // the total drops when a compiler exits
			worked, active = now, time.Now()
		}
		if next, waits := p.page.nextDeadline(); waits && p.idle { // it sleeps during startup
			p.advanceClock(next)
		}
		p.pollOutput(maxPause)
	}
}

// maxSilence is how much virtual time passes in one step if the process writes nothing.
const maxSilence = 10 * time.Second

// advanceUntilOutput lets time pass until the process writes a line: at most maxSilence, or one real
// second if it uses the real clock.
func (p *process) advanceUntilOutput() {
	if p.realClockAdvice != "" {
		for began := time.Now(); time.Since(began) < time.Second && !p.isDone(); {
			p.pollOutput(maxPause)
			p.awaitQuiescence()
		}
		return
	}
	const exactSteps, minStep = 10, 50 * time.Millisecond
	for n, began := 0, p.page.elapsed(); p.page.elapsed() < began+maxSilence && !p.isDone(); n++ {
		to := p.page.elapsed() + max(minStep, (p.page.elapsed()-began)/4)
		if p.idle {
			next, waits := p.page.nextDeadline()
			if !waits {
				return // it is waiting only for a message
			}
			if next > to || n < exactSteps { // a program that polls gets growing steps
				to = next
			}
		}
		p.advanceClock(to)
		p.awaitQuiescence()
	}
}

// writeMessage sends a message to the process. Like Maelstrom, it adds an ID to the envelope.
func (p *process) writeMessage(line string) {
	p.messages++
	b := fmt.Appendf(nil, "{\"id\":%d,%s\n", p.messages, line[1:])
	for began := time.Now(); len(b) > 0; {
		n, err := syscall.Write(p.stdin, b)
		switch {
		case err == syscall.EAGAIN && time.Since(began) < stallTimeout && !p.launcher.interrupted.Load():
			p.drainOutput()
			time.Sleep(time.Millisecond)
		case err != nil:
			return // it has exited, which awaitQuiescence detects
		default:
			b = b[n:]
		}
	}
}

// takeLines removes the complete lines from buf and returns them.
func takeLines(buf *bytes.Buffer) (all []string) {
	complete := buf.Next(bytes.LastIndexByte(buf.Bytes(), '\n') + 1)
	for line := range strings.Lines(string(complete)) {
		all = append(all, strings.TrimRight(line, "\r\n"))
	}
	return all
}
