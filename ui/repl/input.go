package repl

import (
	"bufio"
	"errors"
	"io"
	"strings"
	"syscall"
	"time"

	"synod/internal/usertext"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/userdata"
)

// input is a line or, if end is set, the end of the input with any error.
type input struct {
	line string
	end  bool
	err  error
}

// readLines reads lines in a goroutine, so that waiting for one can be interrupted.
func readLines(in io.Reader) <-chan input {
	all := make(chan input)
	go func() {
		lines := bufio.NewReader(usertext.NewReader(in))
		for {
			line, err := nextLine(lines)
			if err == io.EOF {
				err = nil
			} else if err == nil {
				all <- input{line: line}
				continue
			}
			all <- input{end: true, err: err}
			return
		}
	}()
	return all
}

// maxLineLen is the maximum length of an input line, in bytes.
const maxLineLen = 1 << 16

// nextLine reads a line. An overlong line is truncated to slightly more than maxLineLen. The error
// is io.EOF after the last line.
func nextLine(in *bufio.Reader) (string, error) {
	var line []byte
	for {
		part, more, err := in.ReadLine()
		if err == io.EOF && len(line) > 0 {
			return string(line), nil
		}
		if len(line) <= maxLineLen {
			line = append(line, part...)
		}
		if err != nil || !more {
			return string(line), err
		}
	}
}

// readEvalLoop executes lines until the input ends, the user quits, or ended delivers an error.
func (r *repl) readEvalLoop(lines <-chan input, ended <-chan error, prompt bool) error {
	for {
		if prompt {
			r.out.WriteString("> ")
		}
		if err := r.out.Flush(); err != nil {
			return detectHangup(err, ended)
		}
		var next input
		select {
		case next = <-lines:
		case by := <-ended:
			return by
		}
		if next.end && prompt {
			return detectHangup(next.err, ended)
		} else if next.end {
			return next.err
		}
		r.lineNumber++
		if len(next.line) > maxLineLen {
			r.refuse("the line is longer than %d bytes and is ignored.", maxLineLen)
			continue
		}
		if usertext.IndexUndecoded(next.line) >= 0 {
			r.refuse("line %d is not valid UTF-8, and is ignored.", r.lineNumber)
			continue
		}
		r.session.Journal.Retry()
		at, logged := r.session.Timeline.Cursor(), r.session.Journal.Len()
		r.execInput(strings.TrimSpace(narrate.Clean(next.line)))
		if j := r.session.Journal; j.Path() != "" && (r.session.Timeline.Cursor() != at || j.Len() != logged) {
			userdata.Action{Recording: j.Path(), Source: r.opts.Origin}.Save()
		}
		if r.hasQuit {
			r.printf("Left at step %d.", r.session.Timeline.Cursor().Step)
			return r.out.Flush()
		}
		if news := r.session.Journal.TakeSaveNotice(); news != "" {
			r.printf("%s", news)
		}
	}
}

// ErrHungUp is returned by Run if the terminal has been closed.
var ErrHungUp = errors.New("the terminal is gone")

// detectHangup distinguishes a closed terminal from the normal end of the input. It waits briefly,
// because the end can arrive before the signal.
func detectHangup(err error, ended <-chan error) error {
	if errors.Is(err, syscall.EIO) {
		return ErrHungUp
	}
	if err == nil {
		select {
		case err = <-ended:
		case <-time.After(50 * time.Millisecond):
		}
	}
	return err
}
