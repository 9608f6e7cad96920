package clip

import (
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"synod/internal/usertext"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate/explain"
)

// Format describes one format of synod export. It writes either the run itself (WriteRun) or
// its screens (WriteFilm). A format with both uses the screen when --steps names a single moment.
type Format struct {
	Name        string
	Extension   string // the file extension, if it differs from name
	WriteRun    func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error
	WriteFilm   func(f *export.Film, out io.Writer) error
	Still       bool // shows a single moment, by default the last
	Timed       bool // takes --speed
	Animated    bool // can have frames between steps
	Binary      bool
	ForPrograms bool    // is read by programs, which know the nodes by their IDs
	FullStates  bool    // writes the whole state at each step
	AllBranches bool    // also writes the undone and removed ones, as synod run does
	AnyEnding   bool    // lists the steps of a range on any ending, not only on the last
	SkipsAsides bool    // leaves out the what-ifs that a lecture skips
	Holds       Content // what it keeps of a run, besides the steps
	Cards       bool    // shows the cards of the site, unless a look of the screen is asked for
	MaxLength   int     // the most characters that its consumer accepts; 0 means no limit
}

// IsImage reports whether the format is a picture that does not move.
func (f *Format) IsImage() bool { return f.Name == "png" || f.Name == "svg" }

// IsMovingImage reports whether the format is an animation that its viewer can neither pause nor seek in.
func (f *Format) IsMovingImage() bool { return f.Animated && f.Binary }

// MovingImageW and MovingImageH are the usual size of a recording's GIF, in cells. It is legible in a chat or on a slide.
const MovingImageW, MovingImageH = 80, 24

// RunOptions are the flags that the formats of a run itself depend on.
type RunOptions struct{ ASCII, Messages bool }

// Formats lists the formats in the order of the help text.
var Formats = []Format{
	{Name: "md", Holds: Everything &^ Timing, AnyEnding: true, SkipsAsides: true,
		WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error {
			return export.Page{Run: r, From: s.From, To: s.To, ASCII: o.ASCII}.Markdown(out)
		}},
	{Name: "svg", WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error {
		line := r.Line()
		title := explain.TitleWithSystem(line[0].State().System(), r.Script.Head.Title)
		return export.Picture{Run: r, Title: title, Line: line, From: s.From, To: s.To, ASCII: o.ASCII, Messages: o.Messages}.SVG(out)
	}, WriteFilm: (*export.Film).SVG},
	{Name: "png", Still: true, Binary: true, WriteFilm: (*export.Film).PNG},
	{Name: "gif", Holds: Everything, Timed: true, Animated: true, Binary: true, WriteFilm: (*export.Film).GIF},
	{Name: "html", Holds: Everything, Cards: true, Timed: true, WriteFilm: (*export.Film).HTML},
	{Name: "txt", Holds: Notes | Chapters | Branches, WriteFilm: (*export.Film).Text},
	{Name: "cast", Holds: Everything, Timed: true, Animated: true,
		WriteFilm: func(f *export.Film, out io.Writer) error { return f.Cast(out, 2) }},
	{Name: "cast3", Holds: Everything, Extension: "cast", Timed: true, Animated: true,
		WriteFilm: func(f *export.Film, out io.Writer) error { return f.Cast(out, 3) }},
	{Name: "mermaid", Holds: Notes | Chapters, Extension: "mmd", MaxLength: export.MermaidMost,
		WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error {
			return export.Diagram{Run: r, Stretch: s, ASCII: o.ASCII}.Mermaid(out)
		}},
	{Name: "shiviz", Extension: "log", ForPrograms: true,
		WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, _ RunOptions) error {
			return export.ShiViz(out, r, s)
		}},
	{Name: "itf", Extension: "itf.json", ForPrograms: true, FullStates: true,
		WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error {
			return export.ITF(JSONWriter(out, o.ASCII), r, s)
		}},
	{Name: "json", ForPrograms: true, AllBranches: true, Holds: Notes | Chapters | Questions | Branches,
		WriteRun: func(out io.Writer, r *transcript.PlayedRun, s export.Stretch, o RunOptions) error {
			return export.JSON(JSONWriter(out, o.ASCII), r, s)
		}},
}

// FormatNames returns the names of the formats.
func FormatNames() (names []string) {
	for i := range Formats {
		names = append(names, Formats[i].Name)
	}
	return names
}

// FindFormat returns the format called name or, if name is empty, the first one with the given file
// extension.
func FindFormat(name, extension string) (*Format, error) {
	i := slices.IndexFunc(Formats, func(f Format) bool {
		if name != "" {
			return f.Name == name
		}
		return extension != "" && (f.Extension == extension || (f.Extension == "" && f.Name == extension))
	})
	all := strings.Join(FormatNames(), ", ")
	switch {
	case i >= 0:
		return &Formats[i], nil
	case name != "":
		return nil, fmt.Errorf("there is no format '%s'; expected %s", name, usertext.Nearest(name, FormatNames()))
	case extension != "":
		return nil, fmt.Errorf("no format has the extension '.%s'; pass --format with one of %s", extension, all)
	}
	return nil, fmt.Errorf("no format given; pass --format with one of %s, or -o with such an extension", all)
}

// Extension returns the extension of a file name in lower case, without the dot. It treats itf.json
// as one extension.
func Extension(name string) string {
	name = strings.ToLower(name)
	if strings.HasSuffix(name, ".itf.json") {
		return "itf.json"
	}
	return strings.TrimPrefix(filepath.Ext(name), ".")
}

// IsExportName reports whether a file name has the extension of an export.
func IsExportName(name string) bool {
	_, err := FindFormat("", Extension(name))
	return err == nil || Extension(name) == LinkFormat
}

// JSONWriter returns out, wrapped to escape non-ASCII characters if ascii is set.
func JSONWriter(out io.Writer, ascii bool) io.Writer {
	if ascii {
		return transcript.Escaped(out)
	}
	return out
}

// foreignExtension matches what a user means as the extension of another format, unlike the end of "v1.2".
var foreignExtension = regexp.MustCompile(`^[a-z][a-z0-9]{1,3}$`)

// WithExtension returns a file name with the given extension, unless it has one of its own.
func WithExtension(name, extension string) string {
	own := Extension(name)
	_, base := filepath.Split(name)
	if _, err := FindFormat("", own); err == nil || base == "" || own == extension || foreignExtension.MatchString(own) {
		return name
	}
	return strings.TrimSuffix(name, ".") + "." + extension
}
