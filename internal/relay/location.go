package relay

import (
	"fmt"
	"path"
	"runtime"
	"strings"
)

// Panicked describes a value returned by recover, with the source location of the panic. Call it
// from the deferred function that recovered.
func Panicked(recovered any) string { return fmt.Sprintf("a panic%s: %v", panicLocation(), recovered) }

// panicLocation returns " at file:line" for the code that is panicking, or "".
func panicLocation() string {
	var at [48]uintptr
	frames := runtime.CallersFrames(at[:runtime.Callers(2, at[:])])
	for more, afterPanic := true, false; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case f.Function == "runtime.gopanic":
			afterPanic = true
		case strings.HasSuffix(f.Function, "/engine.AppendState"): // blame its caller
		case afterPanic && !strings.HasPrefix(f.Function, "runtime."):
			return fmt.Sprintf(" at %s:%d", path.Base(f.File), f.Line)
		}
	}
	return ""
}
