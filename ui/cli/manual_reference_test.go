package cli

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/session/command"
)

// This file generates the references in the manual's pages, which TestTheManualShowsThisProgram compares or writes.

// outputBlock matches the output of a command between its two comments.
var outputBlock = regexp.MustCompile(`(?s)(<!-- output of synod ([^\n]*) -->\n).*?(<!-- end of output -->\n)`)

// withCurrentOutput returns a page with what today's program prints between those comments.
func withCurrentOutput(t *testing.T, page string) string {
	if strings.Count(page, "\n<!-- output of synod ") != strings.Count(page, "\n<!-- end of output -->") {
		t.Errorf("a comment 'output of synod' lacks its 'end of output', in:\n%.80s", page)
	}

	return outputBlock.ReplaceAllStringFunc(page, func(block string) string {
		found := outputBlock.FindStringSubmatch(block)
		return found[1] + "\n" + formatReference(t, found[2]) + "\n" + found[3]
	})
}

// formatReference returns the output of a command as Markdown.
func formatReference(t *testing.T, args string) string {
	output := func() string { return mustRun(t, strings.Fields(args)...) }
	switch args {
	case "protocol, for the switches":
		return formatSwitchTables()
	case "paxos --plain, for help":
		return formatTypedCommands(t)
	case "help all":
		return formatCommandTable()
	case "help keys":
		return formatKeyTables(t, output())
	}
	return "```text\n" + strings.TrimRight(output(), "\n") + "\n```\n"
}

var markdownEscaper = strings.NewReplacer("<", "&lt;", "*", `\*`, "[", `\[`, "_", `\_`, "\n", " ")

// formatCode returns text, if there is any, as a code span.
func formatCode(text string) string {
	switch {
	case text == "":
		return ""
	case strings.Contains(text, "`"):
		return "`` " + text + " ``"
	}
	return "`" + text + "`"
}

func formatRow(cells ...string) string {
	for i, cell := range cells {
		cells[i] = strings.ReplaceAll(cell, "|", `\|`)
	}
	return "| " + strings.Join(cells, " | ") + " |\n"
}

func formatHeading(cells ...string) string {
	return formatRow(cells...) + strings.Repeat("|---", len(cells)) + "|\n"
}

// formatCommandTable returns a table of the commands.
func formatCommandTable() string {
	root := (&app{}).rootCommand()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()

	var out strings.Builder
	out.WriteString(formatHeading("command", "what it does", "arguments"))
	for _, cmd := range root.Commands() {
		if cmd.IsAdditionalHelpTopicCommand() {
			continue
		}

		_, arguments, _ := strings.Cut(cmd.Use, " ")
		out.WriteString(formatRow(formatCode(cmd.Name()), markdownEscaper.Replace(cmd.Short), formatCode(arguments)))
	}
	return out.String()
}

// formatSwitchTables returns a table of switches for each protocol that has no page of its own.
func formatSwitchTables() string {
	var out strings.Builder
	for _, p := range presets.Protocols() {
		if len(p.Switches()) == 0 || slices.Contains([]string{"paxos", "quorum", "raft"}, p.Name) {
			continue
		}

		fmt.Fprintf(&out, "\n### %s\n\n%s", p.Name, formatHeading("switch", "if it is off", "what goes wrong"))
		for _, id := range p.Switches() {
			out.WriteString(formatRow(formatCode(id), markdownEscaper.Replace(p.Rule(id).Off), markdownEscaper.Replace(p.Rule(id).Breaks)))
		}
	}
	return strings.TrimPrefix(out.String(), "\n")
}

// formatTypedCommands returns plain mode's help as a list. It fails the test if that omits a command of either prompt.
func formatTypedCommands(t *testing.T) string {
	help, err := os.ReadFile("../repl/help.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, word := range slices.Concat(command.ListCommands(command.Plain), command.ListCommands(command.Screen)) {
		if !regexp.MustCompile(`(?m)(^|[.,] |and )` + regexp.QuoteMeta(word) + `[ :,]`).Match(help) {
			t.Errorf("plain mode's help does not describe the command %q", word)
		}
	}

	var out strings.Builder
	for line := range strings.Lines(string(help)) {
		out.WriteString("- " + markdownEscaper.Replace(strings.TrimSpace(line)) + "\n")
	}
	return out.String()
}

// keyRow matches a line of synod help keys: the keys, the label and the action. Either the keys or the action may be missing.
var keyRow = regexp.MustCompile(`^  (\S.*?)? {2,}(\S.*?)(?: {2,}(\S.*))?$`)

// formatKeyTables returns the output of synod help keys as one table for each screen.
func formatKeyTables(t *testing.T, output string) string {
	var out strings.Builder
	for section := range strings.SplitSeq(strings.TrimSpace(output), "\n\n") {
		lines := strings.Split(section, "\n")
		fmt.Fprintf(&out, "\n### %s%s\n\n%s", lines[0][:1], strings.ToLower(lines[0][1:]), formatHeading("keys", "what they do", "action"))

		for _, line := range lines[1:] {
			row := keyRow.FindStringSubmatch(line)
			switch {
			case !strings.HasPrefix(line, " "):
				out.WriteString(formatRow("**"+line+"**", "", ""))
			case row == nil:
				t.Errorf("got the line %q, want keys, a label and an action", line)
			default:
				out.WriteString(formatRow(formatKeys(row[1]), markdownEscaper.Replace(row[2]), formatCode(row[3])))
			}
		}
	}
	return strings.TrimPrefix(out.String(), "\n")
}

func formatKeys(keys string) string {
	if keys == "" {
		return "in the menu"
	}

	spans := strings.Fields(keys)
	for i, key := range spans {
		spans[i] = formatCode(key)
	}
	return strings.Join(spans, " ")
}
