//go:build unix

package ui

import (
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/sys/unix"
)

// handleSuspend makes a program restore the terminal before SIGTSTP stops it. It must be called before
// the program runs.
//
// Bubble Tea suspends by restoring the terminal and then raising SIGTSTP itself. Go cannot return a
// caught SIGTSTP to its default action, so that second signal is answered with SIGSTOP.
func handleSuspend(p *tea.Program) (stop func()) {
	var suspending atomic.Bool
	canResume := hasJobControl()
	tea.WithFilter(func(_ tea.Model, msg tea.Msg) tea.Msg {
		if _, ok := msg.(tea.SuspendMsg); ok {
			if !canResume {
				return nil
			}
			suspending.Store(true)
		}
		return msg
	})(p)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTSTP)
	go func() {
		for range signals {
			if suspending.Swap(false) {
				_ = syscall.Kill(syscall.Getpid(), syscall.SIGSTOP)
			} else {
				p.Send(tea.Suspend())
			}
		}
	}()
	return func() {
		signal.Stop(signals)
		close(signals)
	}
}

// hasJobControl reports whether a shell could resume this process. Such a shell gives each job a
// process group apart from the session leader's.
func hasJobControl() bool {
	session, _ := unix.Getsid(0)
	group, _ := unix.Getpgid(0)
	return group != session && !signal.Ignored(syscall.SIGTSTP)
}
