package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"syscall"
	"time"

	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/tui"
)

// addressSpaceReserve is the address space to keep free. Go reserves it in 64 MB arenas, and
// threads need a little more.
const addressSpaceReserve = 72 << 20

// watchAddressSpace exits with a message before a ulimit -v limit would crash the runtime. It sends
// itself SIGTERM, so that recordings are saved and no partial files remain.
func (a *app) watchAddressSpace() {
	left, limit := modelcheck.Space()
	if limit == 0 {
		return
	}
	debug.SetMemoryLimit(int64(left - min(left, addressSpaceReserve)))
	go func() {
		for range time.Tick(2 * time.Millisecond) {
			if left, _ := modelcheck.Space(); left > addressSpaceReserve {
				continue
			}
			a.warnf("this needs more memory than the %s MB that ulimit -v allows; raise the limit or use a shorter run",
				narrate.FormatCount(int(limit>>20)))
			if self, err := os.FindProcess(os.Getpid()); err != nil || self.Signal(syscall.SIGTERM) != nil {
				os.Exit(exitFailure)
			}
			return
		}
	}()
}

// interruptibleContext returns a context that is cancelled by a termination signal, or after
// timeout unless that is 0, and a function that releases it.
func interruptibleContext(timeout time.Duration) (context.Context, func()) {
	ctx, cancel := context.WithCancelCause(context.Background())
	unregister := tui.OnSignal(func(by tui.Ended) { cancel(by) })
	stop := func() { unregister(); cancel(nil) }
	if timeout > 0 {
		timed, end := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("the time limit of %s", timeout))
		return timed, func() { end(); stop() }
	}
	return ctx, stop
}

// signalError returns the tui.Ended that cancelled ctx, or nil if no signal did.
func signalError(ctx context.Context) error {
	if by := (tui.Ended{}); errors.As(context.Cause(ctx), &by) {
		return by
	}
	return nil
}
