package cli

import (
	"context"
	"path/filepath"
	"strings"

	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/storage/userdata"
)

// writeVSCodeExtension writes a VS Code extension to the folder that to names.
func (a *app) writeVSCodeExtension(to *outputFile) error {
	var files []*outputFile
	for _, f := range extensionFiles {
		files = append(files, &outputFile{path: filepath.Join(to.path, filepath.FromSlash(f.name)), option: to.option, force: to.force})
	}
	if err := makeParentFolder(files[0].path); err != nil {
		return err
	}
	kind := generated.Syntax("vscode")
	for _, f := range files {
		if err := a.checkWritable(f, kind); err != nil {
			return err
		}
	}
	for i, f := range files {
		text, err := marshalDocument(extensionFiles[i].content())
		if err != nil {
			return err
		}
		if err := a.writeOutput(context.Background(), f, kind, userdata.Text(string(text))); err != nil {
			return err
		}
	}
	return nil
}

const grammarFile = "syntaxes/synod.tmLanguage.json"

// extensionFiles are the files of the extension; see
// https://code.visualstudio.com/api/references/extension-manifest
var extensionFiles = []struct {
	name    string
	content func() any
}{
	{grammarFile, textMateGrammar},
	{"package.json", func() any {
		return jsonObject{
			"name":        "synod",
			"displayName": "synod",
			"description": "Runs of Paxos and quorum replication: .synod files",
			"version":     "1.0.0",
			"publisher":   "synod",
			"license":     "MIT",
			"engines":     jsonObject{"vscode": "^1.50.0"},
			"categories":  []string{"Programming Languages"},
			"contributes": jsonObject{
				"languages": []jsonObject{{
					"id":            "synod",
					"aliases":       []string{"synod"},
					"extensions":    []string{".synod"},
					"configuration": "./language-configuration.json",
				}},
				"grammars": []jsonObject{{"language": "synod", "scopeName": "source.synod", "path": "./" + grammarFile}},
			},
		}
	}},
	{"language-configuration.json", func() any {
		pairs := [][]string{{"[", "]"}, {"{", "}"}, {"(", ")"}}
		// Continue narration on the next line.
		enter := jsonObject{"beforeText": `^\s*>\s+\S.*$`, "action": jsonObject{"indent": "none", "appendText": "> "}}
		return jsonObject{
			"comments":         jsonObject{"lineComment": "#"},
			"brackets":         pairs,
			"autoClosingPairs": append(pairs, []string{`"`, `"`}),
			"surroundingPairs": append(pairs, []string{`"`, `"`}),
			"wordPattern":      `[\w.-]+`,
			"onEnterRules":     []jsonObject{enter},
		}
	}},
}

// jsonObject is a JSON object in a grammar, manifest or schema.
type jsonObject map[string]any

// textMateGrammar returns the TextMate grammar: a YAML header up to ---, then one entry per line.
func textMateGrammar() any {
	t := collectKeywords()
	line := func(name, match string) jsonObject { return jsonObject{"name": name, "match": match} }
	quoted := line("string.quoted.double.synod", `["“„][^"“”]*["“”]`)
	any := func(words []string) string { return `\b(` + strings.Join(words, "|") + `)\b` }
	const lineStart = `^\s*(?:(?:you|scripted|\|)\s*)?` // with an author, or the sign of a what-if's step
	return jsonObject{
		"name": "synod", "scopeName": "source.synod", "fileTypes": []string{"synod"},
		"patterns": []jsonObject{
			{"begin": `\A(-{3,}\s*$)?`, "end": `^(-{3,}|[—–-]*[—–][—–-]*)\s*$`, "patterns": []jsonObject{
				line("comment.line.number-sign.synod", `^\s*#.*$`),
				line("keyword.other.head.synod", `^(`+strings.Join(t.HeadKeys, "|")+`)(?=:)`),
				line("entity.name.tag.synod", `^\s+(- )?[\w-]+(?=:)`),
				quoted,
			}},
			line("comment.line.number-sign.synod", `^\s*(#|//|--).*$`),
			line("markup.heading.synod", `^\s*==.*$`),
			line("string.unquoted.narration.synod", `^\s*>.*$`),
			line("comment.line.note.synod", `^\s*[!@].*$`),
			line("markup.bold.question.synod", `^\s*\?.*$`),
			line("markup.inserted.answer.synod", `^\s*\+.*$`),
			line("markup.deleted.answer.synod", `^\s*[-–—•](?!-).*$`),
			{"name": "meta.claim.synod", "begin": `^\s*:`, "end": `$`, "patterns": []jsonObject{
				line("keyword.operator.claim.synod", any(t.Claims)),
				line("support.function.synod", any(t.Functions)+`(?=\()`),
				quoted,
			}},
			line("string.unquoted.because.synod", `^\s*=(?!=).*$`),
			line("keyword.control.choice.synod", lineStart+any(t.Verbs)),
			line("keyword.operator.arrow.synod", `[▸◂→←▼]|(?<=\w)>(?=\w)`),
			line("keyword.other.entry.synod", lineStart+any(t.Words)),
			line("support.function.synod", any(t.Functions)+`(?=\()`),
			line("constant.numeric.fingerprint.synod", `#[0-9a-f]{16}\b`),
			line("comment.line.trailing.synod", `\s(#|//) ([^()]|\([^()]*\))*$`),
			quoted,
		},
	}
}
