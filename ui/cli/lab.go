package cli

import (
	"archive/zip"
	"bytes"
	"embed"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"synod/internal/usertext"
)

// labFiles holds a template for each role that a student can implement, the scenarios that grade
// them, and programLabArchive.
//
//go:embed lab
var labFiles embed.FS

// programLabArchive is examples/lab, which cannot be embedded in place because it contains Go modules.
// "go test ./ui/cli -run LabArchive -update" regenerates it.
const programLabArchive = "lab/programs.zip"

var labParts = []string{"acceptor", "proposer", "learner"}

// labCommand returns synod lab, which creates a module with one Paxos role left to implement, or the
// lab for students' own programs.
func (a *app) labCommand() *cobra.Command {
	var from, part string
	var force bool
	var cmd *cobra.Command
	cmd = newCommand("lab paxos|programs DIR [--part PART] [--source DIR] [--force]", cobra.ExactArgs(2), func(args []string) error {
		switch {
		case args[0] == "programs" && (cmd.Flags().Changed("part") || from != ""):
			return usageErrorf("--part and --source apply only to synod lab paxos; remove them")
		case args[0] == "programs":
			return a.writeProgramLab(args[1], force)
		case args[0] != "paxos":
			return usageErrorf("there is no lab for '%s'; expected paxos or programs", args[0])
		case !slices.Contains(labParts, part):
			return usageErrorf("there is no part '%s'; expected %s", part, usertext.Nearest(part, labParts))
		}

		// Each part declares the protocol, so a module has room for one.
		switch present := findLabPart(args[1]); {
		case present == "":
		case !cmd.Flags().Changed("part"):
			part = present
		case present != part:
			return usageErrorf("'%s' already has the lab for the %s; name another folder for the %s", args[1], present, part)
		}
		return a.createModule(args[1], from, force, func(name string, source fs.FS) ([][2]string, error) {
			return labModuleFiles(name, source, part)
		}, "implement "+part+".go, then go run . grade")
	})
	cmd.Flags().StringVar(&part, "part", labParts[0], "the role to implement: acceptor, proposer or learner")
	addSourceFlag(cmd, &from)
	addUpdateFlag(cmd, &force)
	return cmd
}

// findLabPart returns the part whose file is in dir, or "".
func findLabPart(dir string) string {
	for _, part := range labParts {
		if _, err := os.Lstat(filepath.Join(dir, part+".go")); err == nil {
			return part
		}
	}
	return ""
}

// writeProgramLab writes a copy of examples/lab to dir.
func (a *app) writeProgramLab(dir string, force bool) error {
	files, err := programLabFiles()
	if err != nil {
		return err
	}
	plan, err := planFolder(dir, files, force)
	if err != nil {
		return err
	}

	if err := plan.write(); err != nil {
		return err
	}
	if !plan.isNew() {
		return a.printLines(a.wrap(plan.describe()...)...)
	}
	return a.printLines("Created a lab in " + dir +
		"; its README.md describes it. Next, in its folder python or go: synod own -- ./run broadcast")
}

// programLabFiles returns the files of programLabArchive, as pairs of name and content.
func programLabFiles() (files [][2]string, err error) {
	packed, err := labFiles.ReadFile(programLabArchive)
	if err != nil {
		return nil, err
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, err
	}
	for _, f := range archive.File {
		text, err := fs.ReadFile(archive, f.Name)
		if err != nil {
			return nil, err
		}
		files = append(files, [2]string{f.Name, string(text)})
	}
	return files, nil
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
