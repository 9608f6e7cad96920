package cli

import (
	"embed"
	"io/fs"
	"path"
	"slices"

	"github.com/spf13/cobra"

	"synod/engine"
)

// labFiles holds a template for each role that a student can implement, and the scenarios that
// grade them.
//
//go:embed lab
var labFiles embed.FS

var labParts = []string{"acceptor", "proposer", "learner"}

// labCommand returns synod lab, which creates a module with one Paxos role left to implement.
func (a *app) labCommand() *cobra.Command {
	var from, part string
	var force outputFile
	cmd := newCommand("lab paxos DIR [--part PART] [--source DIR] [--force]", cobra.ExactArgs(2), func(args []string) error {
		switch {
		case args[0] != "paxos":
			return usageErrorf("there is no lab for '%s'; expected paxos", args[0])
		case !slices.Contains(labParts, part):
			return usageErrorf("there is no part '%s'; expected %s", part, engine.Nearest(part, labParts))
		}
		return a.createModule(args[1], from, force.force, func(name string, source fs.FS) ([][2]string, error) {
			return labModuleFiles(name, source, part)
		}, "implement "+part+".go, then go run . grade")
	})
	cmd.Flags().StringVar(&part, "part", labParts[0], "the role to implement: acceptor, proposer or learner")
	addSourceFlag(cmd, &from)
	force.addForceFlag(cmd)
	return cmd
}

// labModuleFiles returns the files of a lab module, as pairs of name and content.
func labModuleFiles(name string, source fs.FS, part string) ([][2]string, error) {
	code, err := labFiles.ReadFile("lab/" + part + ".txt")
	if err != nil {
		return nil, err
	}
	more := [][2]string{{part + ".go", string(code)}}
	entries, err := labFiles.ReadDir("lab")
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if path.Ext(e.Name()) == ".synod" {
			text, err := labFiles.ReadFile("lab/" + e.Name())
			if err != nil {
				return nil, err
			}
			more = append(more, [2]string{e.Name(), string(text)})
		}
	}
	return moduleFiles(name, source, "Lab", "", more...)
}
