package cli

import (
	"slices"

	"github.com/spf13/cobra"
)

// commandGroups lists the sections of synod --help, each with its commands.
var commandGroups = []struct {
	title    string
	commands []string
}{
	{"Run and explore", []string{"play", "open", "replay", "run", "list", "protocol"}},
	{"Check properties", []string{"check", "walk", "shrink", "diff"}},
	{"Learn", []string{"learn", "course", "practice", "solve", "glossary"}},
	{"Teach and publish", []string{"present", "export", "site", "handout", "notes", "grade"}},
	{"Calculate", []string{"quorum", "staleness"}},
	{"Write scenarios and protocols", []string{"fmt", "trim", "syntax", "new", "lab", "own"}},
	{"Settings and help", []string{"config", "completion", "man", "licenses", "help"}},
}

// groupCommands assigns the commands of root to their sections. Cobra lists any other command, such
// as a tool that a user's program adds, under "Additional Commands".
func groupCommands(root *cobra.Command) {
	for _, group := range commandGroups {
		root.AddGroup(&cobra.Group{ID: group.title, Title: group.title + ":"})
		for _, cmd := range root.Commands() {
			if slices.Contains(group.commands, cmd.Name()) {
				cmd.GroupID = group.title
			}
		}
	}
}
