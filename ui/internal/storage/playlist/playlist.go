// Package playlist reads and writes the text files that list the scenes of a lecture. An entry is a line that names a run,
// or a slide of text:
//
//	# The title of the lecture
//	== Why must nodes agree?       # a speaker's note
//	== The slide's first paragraph.
//	one-round
//
// This package divides a file into its entries. What a name stands for is up to the caller.
package playlist

import (
	"regexp"
	"strings"
	"unicode"

	"synod/internal/usertext"
)

// Entry is a line that names a run, or the lines of a slide.
type Entry struct {
	Line  int    // the number of its first line, from 1
	Text  string // the line as written, with its comment; empty for a slide
	Slide *Slide // nil for a run
	Note  string // for the speaker: the entry's comments, and those on the lines before it
}

// Split returns the entries in the decoded lines of a playlist.
func Split(lines []string) (entries []Entry) {
	var notes []string // the comments so far, which belong to the next line with an entry
	isInSlide := false
	for i, line := range lines {
		code, note := StripComment(line), cutNote(line)
		if note != "" {
			notes = append(notes, note)
		}
		if code == "" {
			isInSlide = isInSlide && strings.Contains(line, "#") // only a blank line ends a slide
			continue
		}

		words, isSlide := cutSlideMark(code)
		switch {
		case !isSlide:
			entries = append(entries, Entry{Line: i + 1, Text: line})
		case !isInSlide:
			entries = append(entries, Entry{Line: i + 1, Slide: &Slide{}})
		}

		entry := &entries[len(entries)-1]
		entry.Note = strings.TrimSpace(entry.Note + "\n" + strings.Join(notes, "\n"))
		if isSlide {
			entry.Slide.add(words)
		}
		notes, isInSlide = nil, isSlide
	}
	return entries
}

// cutNote returns the speaker's note after the # in a line.
func cutNote(line string) string {
	line = strings.TrimFunc(line, usertext.Unseen)
	_, note, _ := strings.Cut(line[len(StripComment(line)):], "#")
	return strings.TrimSpace(note)
}

// commentSign matches the # that starts a comment: at the start of a line, or after a space.
var commentSign = regexp.MustCompile(`(?:^|[\s\p{Z}\p{Cf}])#`)

// StripComment removes the comment of a line, and trims the rest. A link without a site starts with # too, and a slide
// may have one in its text.
func StripComment(line string) string {
	line = strings.TrimFunc(line, usertext.Unseen)
	_, isSlide := cutSlideMark(line)
	for _, sign := range commentSign.FindAllStringIndex(line, -1) {
		rest := line[sign[1]:]
		isText := isSlide && isSignOfSlide(line[:sign[1]-1], rest)
		if !isText && !bareLink.MatchString(rest) {
			return strings.TrimFunc(line[:sign[0]], usertext.Unseen)
		}
	}
	return line
}

// isSignOfSlide reports whether the # between two parts of a slide's line belongs to its text, as in "Lecture #3" and
// "the # of replicas". A speaker's note must never reach the audience, so any doubt makes it a note.
func isSignOfSlide(before, after string) bool {
	if strings.IndexFunc(after, unicode.IsDigit) == 0 {
		return !duration.MatchString(after)
	}
	meansNumber := midSentence.MatchString(before) && strings.HasPrefix(after, " of ") && !strings.HasPrefix(after, " of course")
	return meansNumber || (unfinished.MatchString(before) && loneNoun.MatchString(after))
}

var (
	// midSentence matches a text that ends with one space, and not with the end of a sentence.
	midSentence = regexp.MustCompile(`[^\s.!?…] $`)

	// unfinished matches a text that ends with one space after a word or a sign that needs something to follow.
	unfinished = regexp.MustCompile(` ([Tt]he|[=≠<>≤≥+×]) $`)

	// loneNoun matches the rest of "W = # acks" and of "the # key", with any note that follows. Any other word may be an answer.
	loneNoun = regexp.MustCompile(`^ ((ack|acceptor|client|failure|fault|message|node|read|replica|response|server|vote|write)s|` +
		`copies|replies|key|sign)[.?!]?($|\s+#)`)
)

// bareLink matches the start of the run in a link.
var bareLink = regexp.MustCompile(`^run\d+=`)

// duration matches a text that starts like "10 minutes", "2-3 min", "1.5h" or "1h30".
var duration = regexp.MustCompile(`^\d+([-–.,:]\d+)?(h\d|[\s\p{Z}]*([hms]|(?i:mins?|minut\pL*|secs?|seconds|hrs?|hours?))($|[^\pL\pN]))`)
