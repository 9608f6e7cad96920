package userdata

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
)

// Source is what a recording is a run of. The recording's name cannot tell that, because files in different folders share theirs.
// The zero value is the source of a recording that an earlier release has made.
type Source struct {
	File    string // the real path of the script's file, or "" if the script has none, like a built-in scenario
	IsKnown bool
}

// SourceAt returns the source of a run whose script was read from path. A run that goes on from an automatic recording has the
// source of that recording.
func SourceAt(path string) Source {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return Source{IsKnown: true}
	}

	file := RealPath(path)
	if IsSameFile(filepath.Dir(file), Folder()) {
		return ReadSources().Of(file)
	}
	return Source{File: file, IsKnown: true}
}

// sourcesFile returns the file with a line for each recording: its file name, a tab, and the quoted File of its source. It is
// only appended to, so that several programs can write it at once.
func sourcesFile() string { return filepath.Join(filepath.Dir(Folder()), "sources") }

// Keep saves s as the source of a recording. On failure, that source is unknown.
func (s Source) Keep(recording string) {
	hasUserFiles := runtime.GOOS != "js"
	if !s.IsKnown || !hasUserFiles || filepath.Dir(recording) != Folder() {
		return
	}

	if f, err := os.OpenFile(sourcesFile(), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600); err == nil {
		_, _ = fmt.Fprintf(f, "%s\t%q\n", filepath.Base(recording), s.File)
		_ = f.Close()
	}
}

// Sources has the source of each recording, by its file name.
type Sources map[string]Source

// ReadSources returns what Source.Keep has saved. It skips damaged lines.
func ReadSources() Sources {
	text, _ := os.ReadFile(sourcesFile()) // without the file, no source is known
	sources := Sources{}
	for line := range strings.SplitSeq(string(text), "\n") {
		recording, quoted, _ := strings.Cut(line, "\t")
		if file, err := strconv.Unquote(quoted); err == nil {
			sources[recording] = Source{File: file, IsKnown: true}
		}
	}
	return sources
}

// Of returns the source of the recording at a path.
func (s Sources) Of(recording string) Source { return s[filepath.Base(recording)] }

// RealPath returns the absolute path of a file, without symbolic links.
func RealPath(path string) string {
	full := path
	if dir, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		full = dir + string(filepath.Separator) + path // filepath.Join would resolve ".." before the links
	}
	if resolved, err := filepath.EvalSymlinks(full); err == nil {
		return resolved
	}

	absolute, _ := filepath.Abs(path) // fails only without a working directory
	return absolute
}

// IsSameFile reports whether two paths lead to one existing file or folder.
func IsSameFile(a, b string) bool {
	x, _ := os.Stat(a) // SameFile is false for nil
	y, _ := os.Stat(b)
	return os.SameFile(x, y)
}
