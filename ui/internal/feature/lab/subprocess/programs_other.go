//go:build !linux

package subprocess

import (
	"errors"
	"sync/atomic"

	"synod/presets/maelstrom"
)

var errNotLinux = errors.New("running programs requires Linux; their recordings replay on any system")

type launcher struct{}

func newLauncher([]string, string, *atomic.Bool) (*launcher, error) { return nil, errNotLinux }

func (*launcher) close() {}

func (*launcher) busyWaitWarning() string { return "" }

func (*launcher) newProcess(uint64, bool) (*process, error) { return nil, errNotLinux }

type process struct{ realClockAdvice string }

func (*process) destroy() {}

func (*process) guessRandomSource() string { return "" }

func (*process) deliver(*maelstrom.Place) (a maelstrom.Answer, err error) { return a, errNotLinux }

type fileWatcher struct{}

func newFileWatcher([]string, string) (*fileWatcher, error) { return &fileWatcher{}, errNotLinux }

func (*fileWatcher) takeEvents() []fileEvent { return nil }

func (*fileWatcher) isInCommand(string) bool { return false }

func (*fileWatcher) shorten(path string) string { return path }

func (*fileWatcher) close() {}

// Overlay returns an error: programs can be stepped only on Linux.
func Overlay() (string, error) { return "", errNotLinux }
