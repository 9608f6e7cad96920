package raster

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/adrg/xdg"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"synod/internal/prose"
)

// Fonts supplies the characters that the embedded fonts lack, such as Chinese ones. The zero value
// searches the installed fonts, and a nil *Fonts has no characters. It is safe for concurrent use.
type Fonts struct {
	mu        sync.Mutex
	loaded    []*sfnt.Font
	installed []string // the font files, best first; nil until they are needed
	missing   []rune
	unshaped  []string // the scripts that have been drawn without the shaping that they need
}

// NewFonts returns fonts that try a TrueType or OpenType file, unless path is "", and then the installed ones.
// FILE#FACE selects the face of a collection whose name contains FACE.
func NewFonts(path string) (*Fonts, error) {
	if path == "" {
		return &Fonts{}, nil
	}
	face := ""
	if _, err := os.Stat(path); err != nil && strings.Contains(path, "#") {
		i := strings.LastIndex(path, "#")
		path, face = path[:i], path[i+1:]
	}
	loaded, err := loadFont(path, face)
	return &Fonts{loaded: []*sfnt.Font{loaded}}, err
}

// loadFont reads a font, or the named face of a collection. Without a name, that is the face for the
// user's region or else the first.
func loadFont(path, name string) (*sfnt.Font, error) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return nil, fmt.Errorf("there is no file '%s'; expected a .ttf, .otf or .ttc file", path)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var first *sfnt.Font
	var names []string
	for i := range maxFaces {
		face, err := sfnt.Parse(extractFont(data, i))
		if err != nil {
			break
		}
		own, _ := face.Name(nil, sfnt.NameIDFull) // a face may have none
		if strings.Contains(strings.ToUpper(own), strings.ToUpper(cmp.Or(name, " "+cjkRegion()))) {
			return face, nil
		}
		first, names = cmp.Or(first, face), append(names, own)
	}
	switch {
	case first == nil:
		return nil, fmt.Errorf("'%s' is not a font that synod can read; expected a .ttf, .otf or .ttc file with outlines", path)
	case name != "":
		return nil, fmt.Errorf("'%s' has no face '%s'; expected a part of one of these names: %s", path, name, strings.Join(names, ", "))
	}
	return first, nil
}

// maxFaces limits the faces of a collection that are examined.
const maxFaces = 100

// extractFont returns font i of a file with its tables aligned, or nil if it is missing or damaged.
// Package sfnt insists on that alignment, which widely installed fonts such as WenQuanYi lack.
func extractFont(file []byte, i int) []byte {
	const headerSize, recordSize, alignment = 12, 16, 4
	slice := func(from, length uint32) []byte {
		return file[min(uint64(from), uint64(len(file))):min(uint64(from)+uint64(length), uint64(len(file)))]
	}
	start := uint32(0)
	if bytes.HasPrefix(file, []byte("ttcf")) && len(file) >= headerSize+4*(i+1) && uint32(i) < binary.BigEndian.Uint32(file[8:]) {
		start = binary.BigEndian.Uint32(file[headerSize+4*i:])
	} else if i > 0 {
		return nil
	}
	header := slice(start, headerSize)
	if len(header) < headerSize {
		return nil
	}
	directory := slice(start, headerSize+recordSize*uint32(binary.BigEndian.Uint16(header[4:])))
	font := slices.Clone(directory)
	for at := headerSize; at+recordSize <= len(directory) && len(font) <= 2*len(file); at += recordSize {
		offset, length := binary.BigEndian.Uint32(directory[at+8:]), binary.BigEndian.Uint32(directory[at+12:])
		font = append(font, make([]byte, -len(font)&(alignment-1))...)
		binary.BigEndian.PutUint32(font[at+8:], uint32(len(font)))
		font = append(font, slice(offset, length)...)
	}
	return font
}

// Warning names the characters that no font had or that need shaping, and the remedy. It is "" if there were none.
func (f *Fonts) Warning() string {
	if f == nil {
		return ""
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	var warnings []string
	if f.unshaped != nil {
		warnings = append(warnings, "the picture does not order or join "+prose.List(f.unshaped)+" letters correctly; export HTML, which does")
	}
	if f.missing != nil {
		warnings = append(warnings, f.describeMissing())
	}
	return strings.Join(warnings, "; ")
}

func (f *Fonts) describeMissing() string {
	const mostNamed = 6
	named := string(f.missing[:min(mostNamed, len(f.missing))])
	if len(f.missing) > mostNamed {
		named += "…"
	}
	return "no font has " + named +
		", so the picture shows boxes; install an outline font that does (for Chinese, Japanese and Korean: Noto Sans CJK), name one with synod export --font FILE, or export HTML"
}

// find returns a font that has r, or nil.
func (f *Fonts) find(r rune) *sfnt.Font {
	if f == nil {
		return nil
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if i := slices.IndexFunc(f.loaded, func(face *sfnt.Font) bool { return hasOutline(face, r) }); i >= 0 {
		return f.loaded[i]
	}
	if slices.Contains(f.missing, r) {
		return nil
	}
	if f.installed == nil {
		f.installed = listInstalledFonts()
	}
	for _, path := range f.installed {
		if !mayHaveOutline(path, r) {
			continue
		}
		if face, err := loadFont(path, ""); err == nil && hasOutline(face, r) {
			f.loaded = append(f.loaded, face)
			return face
		}
	}
	f.missing = append(f.missing, r)
	return nil
}

// hasOutline reports whether a font can draw r. One with bitmaps, as for coloured emoji, cannot.
func hasOutline(face *sfnt.Font, r rune) bool {
	var buffer sfnt.Buffer
	index, err := face.GlyphIndex(&buffer, r)
	if err != nil || index == 0 {
		return false
	}
	segments, err := face.LoadGlyph(&buffer, index, fixed.I(outlineEm), nil)
	return err == nil && (len(segments) > 0 || unicode.IsSpace(r))
}

// mayHaveOutline is hasOutline for a font file, of which it reads only a few tables. It also reports
// true for a file that only loadFont can read.
func mayHaveOutline(path string, r rune) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	collection, err := sfnt.ParseCollectionReaderAt(file)
	if err != nil {
		return true
	}
	face, err := collection.Font(0)
	return err != nil || hasOutline(face, r)
}

var (
	fontFile = regexp.MustCompile(`(?i)\.(ttf|otf|ttc|otc)$`)
	// preferredFont matches the regular weights of the sans-serif CJK fonts of common systems.
	preferredFont = regexp.MustCompile(`(?i)^((NotoSans(CJK)?|SourceHanSans)\w*-Regular|wqy-|msyh\.|malgun\.|PingFang|Hiragino Sans|AppleSDGothic)`)
	// placeholderFont matches the font that has a box for every character.
	placeholderFont = regexp.MustCompile(`(?i)^LastResort`)
)

// listInstalledFonts returns the font files of the user and the system, the preferred ones first.
func listInstalledFonts() []string {
	preferred, others := []string{}, []string{}
	for _, dir := range xdg.FontDirs {
		_ = filepath.WalkDir(dir+string(filepath.Separator), func(path string, _ fs.DirEntry, _ error) error { // a folder may be missing
			switch name := filepath.Base(path); {
			case !fontFile.MatchString(name) || placeholderFont.MatchString(name):
			case preferredFont.MatchString(name) && strings.Contains(strings.ToUpper(name), cjkRegion()+"-"):
				preferred = slices.Insert(preferred, 0, path)
			case preferredFont.MatchString(name):
				preferred = append(preferred, path)
			default:
				others = append(others, path)
			}
			return nil
		})
	}
	return append(preferred, others...)
}
