package own

import (
	"regexp"
	"strings"

	"synod/engine/maelstrom"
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

// explainCrash returns the line of a program's standard error that best explains why it exited: the
// headline of a stack trace, or else the last line, which is where Python puts it.
func explainCrash(lines []string) string {
	for i, line := range lines {
		if strings.HasPrefix(line, "Traceback (most recent call last)") {
			break
		}
		if crashHeadline.MatchString(line) {
			if strings.HasSuffix(line, ":") && i+1 < len(lines) { // Rust continues on the next line
				line += " " + lines[i+1]
			}
			return maelstrom.Log(line)
		}
	}
	if last := lastLogLines(lines); len(last) > 0 {
		return last[len(last)-1]
	}
	return ""
}
