package subprocess

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// processTree returns pid and its descendants, breadth first.
func processTree(pid int) []int {
	all := []int{pid}
	for i := 0; i < len(all); i++ {
		all = append(all, childrenOf(all[i])...)
	}
	return all
}

func childrenOf(pid int) (children []int) {
	for _, tid := range threadsOf(pid) {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", pid, tid)) // empty if it has just exited
		children = append(children, parseNumbers(strings.Fields(string(text)))...)
	}
	return children
}

func threadsOf(pid int) []int { return listNumbers(fmt.Sprintf("/proc/%d/task", pid)) }

// listNumbers returns the entries of a directory whose names are numbers.
func listNumbers(dir string) []int {
	d, err := os.Open(dir)
	if err != nil {
		return nil
	}
	defer d.Close()
	names, _ := d.Readdirnames(-1) // empty if it has just exited
	return parseNumbers(names)
}

func parseNumbers(words []string) (numbers []int) {
	for _, word := range words {
		if n, err := strconv.Atoi(word); err == nil {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// threadWatcher observes the threads of a process tree. It keeps their files in /proc open, because
// opening them costs more than a program's step.
type threadWatcher struct {
	root      int
	processes []watchedProcess
	groups    []int              // the process groups in the tree
	onGroups  func(groups []int) // is called when they change
}

type watchedProcess struct {
	pid   int
	tids  []int
	stats []int // the open stat file of each thread
}

// watch starts to observe the tree of root, which leads its own process group.
func (w *threadWatcher) watch(root int) {
	w.root = root
	w.setGroups([]int{root})
	w.refresh()
}

// close stops observing.
func (w *threadWatcher) close() {
	w.closeFiles()
	w.setGroups(nil)
}

func (w *threadWatcher) closeFiles() {
	for _, p := range w.processes {
		closeAll(p.stats)
	}
	w.processes = nil
}

func (w *threadWatcher) setGroups(groups []int) {
	if !slices.Equal(groups, w.groups) {
		w.groups = groups
		w.onGroups(groups)
	}
}

// refresh lists the processes and threads again.
func (w *threadWatcher) refresh() {
	w.closeFiles()
	groups := []int{w.root}
	for _, pid := range processTree(w.root) {
		p := watchedProcess{pid: pid}
		for _, tid := range threadsOf(pid) {
			if fd, err := syscall.Open(fmt.Sprintf("/proc/%d/task/%d/stat", pid, tid), syscall.O_RDONLY|syscall.O_CLOEXEC, 0); err == nil {
				p.tids, p.stats = append(p.tids, tid), append(p.stats, fd)
			}
		}
		w.processes = append(w.processes, p)
		if group, err := syscall.Getpgid(pid); err == nil && group != syscall.Getpgrp() && !slices.Contains(groups, group) {
			groups = append(groups, group)
		}
	}
	w.setGroups(groups)
}

// refreshIfForked calls refresh if the tree has other processes than before, and reports whether it
// did.
func (w *threadWatcher) refreshIfForked() bool {
	same := slices.EqualFunc(processTree(w.root), w.processes, func(pid int, p watchedProcess) bool { return pid == p.pid })
	if !same {
		w.refresh()
	}
	return !same
}

// cpuTime returns the CPU time that the observed processes have used.
func (w *threadWatcher) cpuTime() (total time.Duration) {
	for _, p := range w.processes {
		const scheduledTime = 2 // see clock_getcpuclockid(3)
		var t syscall.Timespec
		// The time stays 0 if the process has exited.
		_, _, _ = syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, uintptr(^p.pid<<3|scheduledTime), uintptr(unsafe.Pointer(&t)), 0)
		total += time.Duration(t.Nano())
	}
	return total
}

// areAsleep reports whether all threads sleep, and none of them ran while they were inspected.
func (w *threadWatcher) areAsleep() bool {
	before := w.cpuTime()
	var buf [512]byte
	for _, p := range w.processes {
		for i, fd := range p.stats {
			n, _ := syscall.Pread(fd, buf[:], 0)
			stat := buf[:max(n, 0)]
			fields := bytes.TrimSpace(stat[bytes.LastIndexByte(stat, ')')+1:]) // they follow the command's name
			switch {
			case len(fields) == 0 || (i == 0 && threadCount(fields) != len(p.stats)):
				w.refresh()
				return false
			case fields[0] != 'S' && fields[0] != 'Z':
				return false
			}
		}
	}
	return w.cpuTime() == before
}

// isNapping reports whether a thread is in the system call nanosleep. Go's runtime makes that call;
// the C library's sleep functions use clock_nanosleep.
func (w *threadWatcher) isNapping() bool {
	prefix := fmt.Append(nil, syscall.SYS_NANOSLEEP, " ")
	for _, p := range w.processes {
		for _, tid := range p.tids {
			call, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/syscall", p.pid, tid)) // empty if it has just exited
			if bytes.HasPrefix(call, prefix) {
				return true
			}
		}
	}
	return false
}

// threadCount returns num_threads, given the fields of a stat file from the state on; see proc(5).
func threadCount(fields []byte) int {
	for range 17 {
		_, fields, _ = bytes.Cut(fields, []byte{' '})
	}
	word, _, _ := bytes.Cut(fields, []byte{' '})
	n, _ := strconv.Atoi(string(word))
	return n
}

// interrupt sends SIGURG to a thread, or to all threads if tid is 0, to end their system calls. It
// reports whether there is such a thread.
func (w *threadWatcher) interrupt(tid int) (found bool) {
	for _, p := range w.processes {
		for _, t := range p.tids {
			if tid == 0 || t == tid {
				_, _, _ = syscall.RawSyscall(syscall.SYS_TGKILL, uintptr(p.pid), uintptr(t), uintptr(syscall.SIGURG))
				found = true
			}
		}
	}
	return found
}
