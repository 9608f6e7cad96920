package subprocess

import (
	"iter"
	"regexp"
	"slices"
	"strings"

	"synod/presets/maelstrom"
)

// maxLogLines is how many of the last lines of standard error are kept per step.
const maxLogLines = 20

func lastLogLines(lines []string) (all []string) {
	for _, l := range lines[max(0, len(lines)-maxLogLines):] {
		l = maelstrom.Log(l)
		if l != "" {
			all = append(all, l)
		}
	}
	return all
}

// crashHeadline matches the line that explains a crash, in languages that print a stack trace after
// it.
var crashHeadline = regexp.MustCompile(strings.Join([]string{
	`^(panic|fatal error): `,       // Go
	`^thread '.*panicked at`,       // Rust
	`^Exception in thread "`,       // Java
	`^\w*Error( \[\w+\])?: `,       // Node.js
	`^\S+:\d+:in .*\(\w[\w:]*\)$`,  // Ruby
	`^\S+\.go:\d+:\d+: `,           // the Go compiler
	`^error(\[E\d+\]): `,           // the Rust compiler
	`^Unhandled exception\. \S+: `, // .NET
}, "|"))

var (
	// stackFrame matches a frame of Python, or one of Go, Node.js or Java. Its groups are the file's base name and the line.
	stackFrame = regexp.MustCompile(`^\s+(?:File "(?:.*/)?([^<"]+)", line (\d+)|(?:.*[\s/(])?([^\s/(]+\.(?:go|[cm]?js|java)):(\d+))`)
	// libraryFrame matches a frame in code that the user has not written.
	libraryFrame = regexp.MustCompile(`/lib/python|/go[^/]*/src/|/pkg/mod/|^\s+runtime/|/node_modules/|java\.base/`)
)

// locateCrash returns the first frame of the user's code in lines, as in " (node.py:60)", or "". It omits the
// folder, which would end up in recordings.
func locateCrash(lines iter.Seq2[int, string]) string {
	for _, line := range lines {
		if m := stackFrame.FindStringSubmatch(line); m != nil && !libraryFrame.MatchString(line) {
			return " (" + m[1] + m[3] + ":" + m[2] + m[4] + ")"
		}
	}
	return ""
}

// explainCrash returns the line of a program's standard error that best explains why it exited, with the innermost
// frame of its stack trace. That line is the trace's headline, or else the last line, which is where Python puts it.
func explainCrash(lines []string) string {
	for i, line := range lines {
		// A syntax error has no title.
		isPython := strings.HasPrefix(line, "Traceback (most recent call last)") || strings.HasPrefix(line, `  File "`)
		if isPython {
			return maelstrom.Log(lastLogLine(lines) + locateCrash(slices.Backward(lines[i:])))
		}
		if crashHeadline.MatchString(line) {
			if strings.HasSuffix(line, ":") && i+1 < len(lines) { // Rust continues on the next line
				line += " " + lines[i+1]
			}
			return maelstrom.Log(line + locateCrash(slices.All(lines[i:])))
		}
	}
	return lastLogLine(lines)
}

func lastLogLine(lines []string) string {
	if last := lastLogLines(lines); len(last) > 0 {
		return last[len(last)-1]
	}
	return ""
}
