package cli

import (
	"bytes"
	"context"
	_ "embed" // for go:embed
	"os"
	"path/filepath"
	"strings"
	"text/template"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/internal/usertext"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/storage/userdata"
)

// editorGrammars are the files that synod syntax can write. They are generated from the parser's
// own tables, so they stay up to date.
var editorGrammars = []struct {
	name string
	text func() ([]byte, error)
}{
	{"vim", vimSyntax},
	{"vscode", func() ([]byte, error) { return marshalDocument(textMateGrammar()) }},
	{"schema", func() ([]byte, error) { return marshalDocument(headerSchema()) }},
}

func (a *app) syntaxCommand() *cobra.Command {
	var names []string
	for _, g := range editorGrammars {
		names = append(names, g.name)
	}
	var to outputFile
	cmd := newCommand("syntax "+strings.Join(names, "|")+" [-o OUT]", cobra.ExactArgs(1), func(args []string) error {
		if args[0] == "vscode" && to.isFile() && !strings.HasSuffix(to.path, ".json") {
			return a.writeVSCodeExtension(&to)
		}
		for _, g := range editorGrammars {
			if g.name == args[0] {
				text, err := g.text()
				if err == nil && to.isFile() {
					err = makeParentFolder(to.path)
				}
				if err == nil {
					err = a.checkWritable(&to, generated.Syntax(g.name))
				}
				if err != nil {
					return err
				}
				return a.writeOutput(context.Background(), &to, generated.Syntax(g.name), userdata.Text(string(text)))
			}
		}
		return usageErrorf("there is no syntax file for '%s'; expected %s", args[0], usertext.Nearest(args[0], names))
	})
	to.addFlags(cmd)
	return cmd
}

func makeParentFolder(path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return usageErrorf("cannot create the folder '%s': %w", filepath.Dir(path), err)
	}
	return nil
}

func marshalDocument(v any) ([]byte, error) {
	var out bytes.Buffer
	err := transcript.JSON(&out, v)
	return out.Bytes(), err
}

// languageKeywords lists the keywords of the script language.
type languageKeywords struct{ HeadKeys, Verbs, Words, Functions, Claims []string }

func collectKeywords() languageKeywords {
	t := languageKeywords{HeadKeys: script.HeadKeys(), Verbs: script.Verbs(), Claims: script.ClaimWords()}
	t.Words = script.Words()[len(t.Verbs):]
	for _, f := range script.Functions() {
		name, _, _ := strings.Cut(f, "(")
		t.Functions = append(t.Functions, name)
	}
	return t
}

//go:embed syntax/synod.vim
var vimTemplate string

func vimSyntax() ([]byte, error) {
	t, err := template.New("vim").Funcs(template.FuncMap{"join": strings.Join}).Parse(vimTemplate)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = t.Execute(&out, collectKeywords())
	return out.Bytes(), err
}
