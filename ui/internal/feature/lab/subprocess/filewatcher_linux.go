package subprocess

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
)

// fileWatcher reports, by inotify, what happens to the files in which a program may keep its state: those below its
// working directory, and below the folders of the files that its command names.
//
// Other programs use the temporary folder and the home folder too. There it watches only what is named after a node, such
// as n0.json, and the working directory's own files.
type fileWatcher struct {
	fd        int // -1 if it is closed
	workDir   string
	shared    []string // the temporary folder and the home folder
	inCommand []string // the files that the command names
	folders   map[int32]string
	buffer    []byte
}

const (
	watchedEvents = syscall.IN_ACCESS | syscall.IN_CLOSE_NOWRITE | syscall.IN_MODIFY | syscall.IN_CREATE | syscall.IN_MOVED_TO | syscall.IN_ONLYDIR

	// maxWatchedFolders leaves most of a user's inotify watches to other programs.
	maxWatchedFolders = 1000
)

// toolFolders hold no state of a program.
var toolFolders = []string{".git", "__pycache__", "node_modules"}

// nodeName matches a name with the ID of a node in it.
var nodeName = regexp.MustCompile(`(^|[^\pL\pN])n\d+($|[^\pL\pN])`)

// newFileWatcher starts watching for a command that runs in dir. After an error, the watcher reports no events.
func newFileWatcher(command []string, dir string) (*fileWatcher, error) {
	w := &fileWatcher{workDir: realPath(dir), folders: map[int32]string{}, buffer: make([]byte, 64<<10)}
	var err error
	if w.fd, err = syscall.InotifyInit1(syscall.IN_NONBLOCK | syscall.IN_CLOEXEC); err != nil {
		w.fd = -1
		return w, err
	}

	w.shared = []string{realPath(os.TempDir())}
	if home, err := os.UserHomeDir(); err == nil {
		w.shared = append(w.shared, realPath(home))
	}

	roots := []string{w.workDir}
	for _, word := range command {
		if !filepath.IsAbs(word) {
			word = filepath.Join(w.workDir, word)
		}
		if info, err := os.Stat(word); err == nil && info.Mode().IsRegular() {
			w.inCommand = append(w.inCommand, realPath(word))
			roots = append(roots, realPath(filepath.Dir(word)))
		}
	}
	w.watchTrees(append(roots, w.shared...))
	return w, nil
}

// realPath returns a path as an absolute one without links, as far as that is possible.
func realPath(path string) string {
	path, _ = filepath.Abs(path)
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}

// watchTrees watches some folders and those below them, the nearest first. It returns the files in them.
func (w *fileWatcher) watchTrees(queue []string) (files []string) {
	for ; len(queue) > 0 && len(w.folders) < maxWatchedFolders; queue = queue[1:] {
		dir := queue[0]
		id, err := syscall.InotifyAddWatch(w.fd, dir, watchedEvents)
		if err != nil || w.folders[int32(id)] == dir {
			continue
		}
		w.folders[int32(id)] = dir

		entries, _ := os.ReadDir(dir) // it may be gone already
		for _, e := range entries {
			switch path := filepath.Join(dir, e.Name()); {
			case !w.mayHoldState(dir, e.Name(), e.IsDir()):
			case e.IsDir():
				queue = append(queue, path)
			default:
				files = append(files, path)
			}
		}
	}
	return files
}

// mayHoldState reports whether an entry of a watched folder is of interest.
func (w *fileWatcher) mayHoldState(dir, name string, isFolder bool) bool {
	switch {
	case isFolder && (slices.Contains(toolFolders, name) || strings.HasPrefix(name, tempDirPrefix)):
		return false
	case slices.Contains(w.shared, dir):
		return nodeName.MatchString(name) || (dir == w.workDir && !isFolder)
	}
	return true
}

// takeEvents returns the events since its last call.
func (w *fileWatcher) takeEvents() (events []fileEvent) {
	for w.fd >= 0 {
		n, err := syscall.Read(w.fd, w.buffer)
		if err != nil || n <= 0 {
			break
		}

		// Each record is a struct inotify_event: watch, mask, cookie and length, and then a padded name.
		for rest := w.buffer[:n]; len(rest) >= syscall.SizeofInotifyEvent; {
			id, mask := int32(binary.NativeEndian.Uint32(rest)), binary.NativeEndian.Uint32(rest[4:])
			end := syscall.SizeofInotifyEvent + int(binary.NativeEndian.Uint32(rest[12:]))
			name := string(bytes.TrimRight(rest[syscall.SizeofInotifyEvent:end], "\x00"))
			events = append(events, w.translate(id, mask, name)...)
			rest = rest[end:]
		}
	}
	return events
}

// translate returns what a record of inotify means.
func (w *fileWatcher) translate(id int32, mask uint32, name string) (events []fileEvent) {
	if mask&syscall.IN_IGNORED != 0 { // the folder is gone
		delete(w.folders, id)
	}
	dir, isFolder, isNew := w.folders[id], mask&syscall.IN_ISDIR != 0, mask&(syscall.IN_CREATE|syscall.IN_MOVED_TO) != 0
	if dir == "" || name == "" || !w.mayHoldState(dir, name, isFolder) {
		return nil
	}

	switch path := filepath.Join(dir, name); {
	case isFolder && isNew:
		for _, file := range w.watchTrees([]string{path}) {
			events = append(events, fileEvent{file, fileCreated})
		}
	case isFolder:
	case isNew:
		events = []fileEvent{{path, fileCreated}}
	case mask&syscall.IN_MODIFY != 0:
		events = []fileEvent{{path, fileChanged}}
	default:
		events = []fileEvent{{path, fileRead}}
	}
	return events
}

func (w *fileWatcher) isInCommand(path string) bool { return slices.Contains(w.inCommand, path) }

// shorten returns a path relative to the working directory, if it is below that.
func (w *fileWatcher) shorten(path string) string { return strings.TrimPrefix(path, w.workDir+"/") }

func (w *fileWatcher) close() {
	if w.fd >= 0 {
		syscall.Close(w.fd)
	}
	w.fd = -1
}
