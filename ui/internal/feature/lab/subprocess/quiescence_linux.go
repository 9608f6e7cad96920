package subprocess

import (
	"bytes"
	"fmt"
	"syscall"
	"time"
	"unsafe"
)

// A step lasts until the process is quiescent. Limits on a running process are in CPU time, and
// limits in real time apply only while it sleeps, so that a busy machine changes no result.
const (
	spinThreshold   = 200 * time.Millisecond // replaces computeLimit once the program is known to busy-wait
	respinThreshold = 5 * time.Millisecond   // the same, if it was busy-waiting in the previous step
	maxStepCPU      = 3 * time.Second        // further CPU time after which a step ends, even if output continues
	wakeTimeout     = 100 * time.Millisecond // how long a thread may sleep through its deadline
	inputTimeout    = time.Second            // how long a process on the real clock may sleep with unread input
	stallTimeout    = time.Minute            // ends the step of a process that is stopped or stuck in the kernel
	minPause        = 30 * time.Microsecond  // the first pause between two inspections
	maxPause        = 2 * time.Millisecond
	napTimeout      = 5 * time.Millisecond   // how long a thread in nanosleep keeps a careful step open
	quietPeriod     = 100 * time.Microsecond // the time between the two inspections of a careful step
)

// maxSlowdown is how many times longer than its CPU time a step may take on a busy machine.
const maxSlowdown = 100

// computeLimit is the CPU time without output after which a program is taken to busy-wait.
var computeLimit = 5 * time.Second

// awaitQuiescence waits until the process has read all input, its threads are asleep, and none of
// their deadlines has passed. It also returns if the process exits or busy-waits.
func (p *process) awaitQuiescence() {
	threshold := p.silenceLimit()
	p.idle, p.spinning = false, false
	began, horizon := time.Now(), p.page.elapsed()+maxSilence
	atStart := p.threads.cpuTime()
	atOutput, asleepSince := atStart, time.Time{}
	for pause := minPause; p.ended == "" && !p.launcher.interrupted.Load(); pause = min(2*pause, maxPause) {
		p.pollOutput(pause)
		asleep := p.threads.areAsleep()
		read := p.drainOutput()
		if asleep && read < minPipeCapacity { // otherwise it may have been blocked in a write
			if asleepSince.IsZero() {
				asleepSince = time.Now()
			}
			if asleepFor := time.Since(asleepSince); !p.wakeIfPending(asleepFor, horizon) && p.staysAsleep(asleepFor) {
				p.idle = true
				return
			}
			continue
		}
		asleepSince = time.Time{}
		spent := p.threads.cpuTime()
		if read > 0 {
			atOutput, pause = spent, minPause/2
		}
		isSilent := spent-atOutput > threshold && !p.hasUnreadInput()
		if isSilent && (p.started || p.hasOutputLine()) { // before that, it may be a compiler
			p.launcher.busyWaits.Store(true)
		}
		isStalled := time.Since(began) > stallTimeout+maxSlowdown*(spent-atStart)
		if isSilent || isStalled || spent-atStart > threshold+maxStepCPU {
			p.spinning = true
			return
		}
	}
}

// silenceLimit returns the CPU time that the process may use without output before its step ends. A
// long computation cannot be told from busy-waiting, so a program gets computeLimit until it has used
// that up once.
func (p *process) silenceLimit() time.Duration {
	switch {
	case !p.launcher.busyWaits.Load():
		return computeLimit
	case p.spinning:
		return respinThreshold
	}
	return spinThreshold
}

// busyWaitWarning returns a warning if the program has used up computeLimit, or "".
func (l *launcher) busyWaitWarning() string {
	if !l.busyWaits.Load() {
		return ""
	}
	return fmt.Sprintf(
		"this program was still computing after %v of CPU time without output; from now on its steps are cut short, and runs may not repeat",
		computeLimit)
}

// minPipeCapacity is the least that a full pipe holds.
const minPipeCapacity = 2048

// wakeIfPending reports whether a sleeping process still has something to do, and prompts it to do
// so. It advances the clock up to horizon for a process that polls its input.
func (p *process) wakeIfPending(asleepFor, horizon time.Duration) bool {
	if p.realClockAdvice != "" {
		return p.hasUnreadInput() && asleepFor < inputTimeout
	}
	if p.wakeDueThreads(asleepFor > wakeTimeout) {
		return true
	}
	next, waits := p.page.nextDeadline()
	if waits && next <= horizon && p.hasUnreadInput() {
		p.advanceClock(next)
		return true
	}
	return false
}

// staysAsleep confirms that a process is idle. That is needed where a runtime hands work over
// through short real sleeps, and to notice child processes.
func (p *process) staysAsleep(asleepFor time.Duration) bool {
	if p.fast && p.started && p.realClockAdvice == "" && !p.page.hasOldGoShim() {
		return true
	}
	// In Go, a goroutine that is ready may wait for the monitor thread to take the processor from one
	// that blocks in a read. That thread naps in between, and a busy machine wakes it late.
	if asleepFor < napTimeout && p.threads.isNapping() {
		return false
	}
	before := p.threads.cpuTime()
	time.Sleep(quietPeriod)
	return !p.threads.refreshIfForked() && p.threads.areAsleep() && p.threads.cpuTime() == before && p.drainOutput() == 0
}

// pollOutput waits until the process has written something, for at most the given time.
func (p *process) pollOutput(timeout time.Duration) {
	const pollIn = 1
	fds := [...]struct {
		fd              int32
		events, revents int16
	}{{fd: int32(p.stdout), events: pollIn}}
	t := syscall.NsecToTimespec(int64(timeout))
	// A raw call spares the Go scheduler two thread switches. Any signal ends it early.
	_, _, _ = syscall.RawSyscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&fds)), uintptr(len(fds)), uintptr(unsafe.Pointer(&t)), 0, 0, 0)
}

// hasUnreadInput reports whether the process's input pipe is not empty.
func (p *process) hasUnreadInput() bool {
	const fionread = 0x541B
	var n int32
	_, _, _ = syscall.RawSyscall(syscall.SYS_IOCTL, uintptr(p.stdin), fionread, uintptr(unsafe.Pointer(&n)))
	return n > 0
}

// maxOutput limits the bytes that a program may write in one step.
const maxOutput = 16 << 20

// drainOutput buffers the process's pending output, returns its length, and detects its exit.
func (p *process) drainOutput() int {
	before := p.outBuf.Len() + p.errBuf.Len()
	closed := readAvailable(p.stdout, &p.outBuf)
	readAvailable(p.stderr, &p.errBuf)
	switch {
	case p.ended != "":
	case p.outBuf.Len() > maxOutput || p.errBuf.Len() > maxOutput:
		p.ended = "it wrote more than 16 MB in one step"
		p.signal(syscall.SIGKILL)
	case closed:
		p.ended = p.awaitExit()
		readAvailable(p.stderr, &p.errBuf)
	}
	return p.outBuf.Len() + p.errBuf.Len() - before
}

// readAvailable appends to buf what can be read from fd without blocking, and reports whether the
// other end is closed.
func readAvailable(fd int, buf *bytes.Buffer) (closed bool) {
	for buf.Len() <= maxOutput {
		buf.Grow(4096)
		free := buf.AvailableBuffer()
		n, err := syscall.Read(fd, free[:cap(free)])
		if n <= 0 && err != syscall.EINTR {
			return err == nil
		}
		buf.Write(free[:max(n, 0)])
	}
	return false
}

// awaitExit describes how a process that has closed its output ended.
func (p *process) awaitExit() string {
	var status syscall.WaitStatus
	atStart := p.threads.cpuTime()
	for asleep := 0; asleep < 200 && p.threads.cpuTime()-atStart < maxStepCPU && !p.launcher.interrupted.Load(); {
		pid, err := syscall.Wait4(p.pid, &status, syscall.WNOHANG, nil)
		switch {
		case err == syscall.EINTR:
		case err != nil:
			return "it exited"
		case pid != 0 && status.Signaled():
			return "signal " + status.Signal().String()
		case pid != 0:
			return fmt.Sprintf("exit status %d", status.ExitStatus())
		case p.threads.areAsleep():
			asleep++
		}
		time.Sleep(time.Millisecond)
	}
	return "it closed its standard output"
}
