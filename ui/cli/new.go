package cli

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"synod/internal/usertext"
	"synod/ui/internal/feature/lab/starter"
	"synod/ui/site"
)

// newModuleCommand returns synod new, which creates a module for a user's protocol.
func (a *app) newModuleCommand() *cobra.Command {
	var from string
	var force bool
	cmd := newCommand("new DIR [--source DIR] [--force]", cobra.ExactArgs(1), func(args []string) error {
		return a.createModule(args[0], from, force, starterModuleFiles, "go run .")
	})
	addSourceFlag(cmd, &from)
	addUpdateFlag(cmd, &force)
	return cmd
}

func addSourceFlag(cmd *cobra.Command, from *string) {
	cmd.Flags().StringVar(from, "source", "", "a checkout of synod to use instead of the embedded source")
}

// createModule writes the module that files returns, and a copy of synod's source, to dir. next
// tells the user what to do there.
func (a *app) createModule(dir, from string, force bool, files func(name string, source fs.FS) ([][2]string, error), next string) error {
	name := strings.ToLower(filepath.Base(filepath.Clean(dir)))
	if !usertext.IsWord(name) || name == "synod" {
		return usageErrorf("'%s' is not a valid module name; expected a folder name such as register", name)
	}
	source, err := findSynodSource(from)
	if err != nil {
		return err
	}
	all, err := files(name, source)
	if err != nil {
		return err
	}

	sourceDir := filepath.Join(dir, "synod")
	if err := checkSourceReplaceable(sourceDir, force); err != nil {
		return err
	}
	plan, err := planFolder(dir, all, force)
	if err != nil {
		return err
	}

	if err := plan.write(); err != nil {
		return err
	}
	if err := replaceSource(sourceDir, source); err != nil {
		return err
	}
	if plan.isNew() {
		return a.printLines("Created a self-contained module in " + dir + ". Next, in that folder: " + next)
	}
	return a.printLines(a.wrap(append([]string{"Copied synod's source to " + sourceDir + "."}, plan.describe()...)...)...)
}

// findSynodSource returns the source of synod to copy into a new module. from is the value of
// --source.
func findSynodSource(from string) (fs.FS, error) {
	source, err := site.SourceIn(from)
	switch {
	case err != nil && from != "":
		return nil, usageErrorf("'%s' does not contain synod's source; expected a checkout with its go.mod", from)
	case err != nil:
		return nil, usageErrorf("synod's source was not found; name a checkout with --source DIR")
	}
	return source, nil
}

// starterModuleFiles returns the files for synod new.
func starterModuleFiles(name string, source fs.FS) (files [][2]string, err error) {
	return moduleFiles(name, source, "Register", playByDefault, starter.Files()...)
}

// moduleFiles returns go.mod, go.sum, main.go and main_test.go, followed by more, as pairs of name
// and content. protocol names the function that returns the module's protocol, and
// prelude is code for the main function.
func moduleFiles(name string, source fs.FS, protocol, prelude string, more ...[2]string) (files [][2]string, err error) {
	mod, err := fs.ReadFile(source, "go.mod")
	if err != nil {
		return nil, err
	}
	sums, err := fs.ReadFile(source, "go.sum")
	if err != nil {
		return nil, err
	}
	_, needs, _ := strings.Cut(string(mod), "\n")
	return append([][2]string{
		{"go.mod", fmt.Sprintf("module %s\n%s\nrequire synod v0.0.0\n\nreplace synod => ./synod\n", name, needs)},
		{"go.sum", string(sums)},
		{"main.go", fmt.Sprintf(mainTemplate, protocol, prelude)},
		{"main_test.go", fmt.Sprintf(testTemplate, protocol)},
	}, more...), nil
}

const mainTemplate = `// This program is synod with an additional protocol. Start it with go run .
package main

import (
	"embed"
	"os"

	"synod/engine"
	"synod/ui/cli"
)

//go:embed *.synod
var files embed.FS

func main() {
	protocol := %s()
	args := os.Args[1:]
%s	p := cli.Program{Protocols: []*engine.Protocol{protocol}, Presets: files}
	os.Exit(p.Main(args, os.Stdin, os.Stdout, os.Stderr))
}
`

// playByDefault makes a program without arguments run a cluster of its own protocol.
const playByDefault = `	if len(args) == 0 {
		args = []string{"play", protocol.Name}
	}
`

const testTemplate = `package main

import (
	"testing"

	"synod/engine/enginetest"
)

func TestTheProtocol(t *testing.T) { enginetest.Check(t, %s()) }
`
