package generated

import (
	"bytes"
	"io"
)

// Kind is a type of file that the program generates.
type Kind struct {
	command   string                 // the command that writes it
	noun      string                 // its name in messages
	signer    signer                 // nil if the format has no place for a signature
	recognize func(text []byte) bool // takes the place of signer
}

// signer is a way to put the signature into a format.
type signer interface {
	// writeSigned writes the output of write with a signature that names the command by.
	writeSigned(out io.Writer, by string, write func(io.Writer) error) error
	// verify reports whether a file has a signature, and whether its checksum matches.
	verify(file []byte) (signed, intact bool)
}

// Trace returns the kind of the traces that the command by, check or walk, writes.
func Trace(by string) *Kind { return &Kind{command: by, noun: "trace", signer: hashComment} }

// Export returns the kind of an export format, or nil if the format is unknown.
func Export(format string) *Kind {
	if exports[format] == nil {
		return nil
	}
	return &Kind{command: "export", noun: format + " export", signer: exports[format]}
}

// Handout returns the kind of a handout in the given export format, which must be known.
func Handout(format string) *Kind {
	k := Export(format)
	k.command, k.noun = "handout", "handout"
	return k
}

// Exercise returns the kind of the exercise files that handout writes.
func Exercise() *Kind { return &Kind{command: "handout", noun: "exercise", signer: hashComment} }

// Syntax returns the kind of the named editor support file, or nil if the name is unknown.
func Syntax(name string) *Kind {
	if syntaxFiles[name] == nil {
		return nil
	}
	return &Kind{command: "syntax", noun: "syntax file", signer: syntaxFiles[name]}
}

// Site returns the kind of the index page that site writes.
func Site() *Kind { return &Kind{command: "site", noun: "site", signer: htmlComment} }

// Beside returns the kind of the scripts and style sheets that site writes.
func Beside() *Kind {
	return &Kind{command: "site", noun: "part of a page", signer: signatureStyle{before: "/*", after: " */"}}
}

// Known returns a kind without a signature, whose files hold nothing that a user could write, such as a font. form
// recognizes them. by is the command that writes them, and what is their name in messages.
func Known(by, what string, form func(text []byte) bool) *Kind {
	return &Kind{command: by, noun: what, recognize: form}
}

var (
	hashComment = signatureStyle{before: "#"}
	htmlComment = signatureStyle{before: "<!--", after: " -->"}
	jsonComment = signatureStyle{before: "comment", jsonMember: true}

	exports = map[string]signer{
		"md":      htmlComment,
		"svg":     htmlComment,
		"html":    htmlComment,
		"mermaid": signatureStyle{before: "%%"},
		"txt":     signatureStyle{before: "--"},
		"shiviz":  hashComment,
		"json":    jsonComment,
		"itf":     itfMeta,
		"cast":    castEnv,
		"cast3":   castEnv,
		"png":     pngText,
		"gif":     gifComment,
	}
	syntaxFiles = map[string]signer{
		"vim":    signatureStyle{before: `"`},
		"vscode": jsonComment,
		"schema": signatureStyle{before: "$comment", jsonMember: true},
	}
)

// Write writes the output of write to out, and adds a signature if the kind has one.
func (k *Kind) Write(out io.Writer, write func(io.Writer) error) error {
	if k.signer == nil {
		return write(out)
	}
	return k.signer.writeSigned(out, k.command, write)
}

// IsSigner reports whether text has a signature of the kind's command, even one whose checksum no longer matches.
func (k *Kind) IsSigner(text []byte) bool {
	all := anySignature.FindAll(text, -1)
	return all != nil && bytes.HasPrefix(all[len(all)-1], []byte(signaturePrefix+k.command+","))
}

// Own returns "" if text is an unmodified generated file, and otherwise the reason not to overwrite
// it.
func (k *Kind) Own(text []byte) (why string) {
	var signed, intact bool
	if k.signer == nil {
		intact = k.recognize(text)
	} else {
		signed, intact = k.signer.verify(text)
	}

	switch {
	case intact:
		return ""
	case signed:
		return "it was changed after synod wrote it"
	}
	return "nothing shows that it is synod's own " + k.noun
}
