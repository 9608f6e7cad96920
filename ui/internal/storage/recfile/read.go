// Package recfile reads recordings as the recorder leaves them. A recording is append-only, so its
// last line may be truncated, the user's edits follow the steps that they apply to, and a long one
// continues in further files. This package turns that into one ordinary script, and [Upgrade] translates what earlier
// releases wrote.
package recfile

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/presets"
)

// Load returns the script in the text of a file, parsed and resolved. The warnings name the lines that have no effect.
func Load(name string, src []byte) (s *script.Script, warnings []string, err error) {
	s, _, err = Parse(name, src)
	if err != nil {
		return nil, nil, err
	}
	return Resolve(s)
}

// Read is Load for the file at path.
func Read(path string) (s *script.Script, warnings []string, err error) {
	s, err = parseFile(path)
	if err != nil {
		return nil, nil, err
	}
	return Resolve(s)
}

func parseFile(path string) (*script.Script, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	src, err := io.ReadAll(io.LimitReader(f, script.MaxFileSize+1))
	if err != nil {
		return nil, err
	}
	s, _, err := Parse(path, src)
	return s, err
}

// Parse is script.Parse for a file that may be a recording whose writer was killed. It reports
// whether it has dropped a truncated last line.
func Parse(name string, src []byte) (s *script.Script, truncated bool, err error) {
	if len(src) <= script.MaxFileSize && !bytes.HasSuffix(src, []byte("\n")) {
		intact := script.Salvage(src)
		if len(intact) < len(src) {
			s, err = script.Parse(name, intact)
			if err == nil && s.Head.Encoding > 0 {
				return s, true, nil
			}
		}
	}
	s, err = script.Parse(name, src)
	if err != nil && webPageStart.Match(src) {
		err = &script.Error{File: name, Problem: "this is a web page, not a run file; open it in a browser, or open the .synod file that it was exported from"}
	}
	return s, false, err
}

var webPageStart = regexp.MustCompile(`(?i)^\s*<(?:!doctype )?html`)

// Resolve returns s with the entries of the files that it continues, which it reads from the folder of s.File, with its
// edition chosen, upgraded, and with its edits applied. Every file that is opened passes through it. It may modify s. For
// the originals, see Upgrade.
func Resolve(s *script.Script, originals ...*script.Script) (_ *script.Script, warnings []string, _ error) {
	seen := map[string]bool{}
	for name := s.Head.Continues; name != ""; name = s.Head.Continues {
		if seen[name] || filepath.Base(name) != name {
			return nil, nil, &script.Error{File: s.File, Problem: fmt.Sprintf("it cannot continue '%s'; expected an earlier recording in the same folder", name)}
		}
		seen[name] = true
		earlier, err := parseFile(filepath.Join(filepath.Dir(s.File), name))
		if err != nil {
			return nil, nil, &script.Error{File: s.File, Problem: fmt.Sprintf("its earlier steps are in '%s', which cannot be read: %s", name, err)}
		}
		s.Entries = append(earlier.Entries, s.Entries...)
		s.Head.Config.Heard = append(earlier.Head.Config.Heard, s.Head.Config.Heard...)
		s.Head.Continues = earlier.Head.Continues
	}

	s.ChooseEdition(presets.Protocols())
	s, warnings = Upgrade(s, nil, originals...)
	warnings = append(warnings, ApplyEdits(s)...)
	for _, problem := range CheckStaging(&s.Head, s.Entries...) {
		warnings = append(warnings, formatWarning(s, problem.Line, "%s", problem.Problem))
	}
	return s, warnings, nil
}

// formatWarning returns a warning about a line of a script, or about all of it if line is 0.
func formatWarning(s *script.Script, line int, format string, args ...any) string {
	problem := &script.Error{File: s.File, Line: line, Problem: fmt.Sprintf(format, args...)}
	return problem.Error()
}

// ContinuationHeader returns the header, with its separator line, of the file that continues the
// recording at path. header is that of the recording's first file.
func ContinuationHeader(header []byte, path string) []byte {
	const separator = "---\n"
	key := "continues: " + strconv.Quote(filepath.Base(path)) + "\n"
	return slices.Concat(bytes.TrimSuffix(header, []byte(separator)), []byte(key+separator))
}
