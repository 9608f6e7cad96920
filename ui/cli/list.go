package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine"
	"synod/presets"
	"synod/ui"
	"synod/ui/internal/course/catalog"
	"synod/ui/plain"
	"synod/ui/show"
)

func (a *app) listCommand() *cobra.Command {
	var asJSON, lectures bool
	cmd := newCommand("list [WORD...] [--json] [--playlists [NAME]]", cobra.ArbitraryArgs, func(args []string) error {
		if lectures {
			return a.listPlaylists(args, asJSON)
		}
		words := strings.Join(args, " ")
		if strings.TrimSpace(words) != "" {
			return a.listMatches(words, asJSON)
		}
		if asJSON {
			return a.printJSON(newScenarioListing(presets.All()))
		}
		return a.printList()
	})
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the result as JSON")
	cmd.Flags().BoolVar(&lectures, "playlists", false, "list the built-in playlists; with a NAME, print that playlist")
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
		values := freeText
		if lectures {
			values = completion{words: listBuiltinPlaylists}
		}
		return completionRequest{a, cmd, args}.complete(prefix, values)
	}
	return cmd
}

// listPlaylists lists the built-in playlists, or prints the source of the named one.
func (a *app) listPlaylists(args []string, asJSON bool) error {
	if len(args) > 1 {
		return usageErrorf("--playlists takes one name")
	}
	if len(args) > 0 {
		p, ok := presets.FindPlaylist(args[0])
		if !ok {
			var names []string
			for _, p := range presets.Playlists() {
				names = append(names, p.Name)
			}
			return usageErrorf("there is no playlist '%s'; expected %s", args[0], engine.Nearest(args[0], names))
		}
		_, err := a.out.Write(p.Text)
		return err
	}
	type listed struct {
		Name  string `json:"name"`
		Title string `json:"title"`
	}
	var rows [][]string
	all := []listed{}
	for _, p := range presets.Playlists() {
		rows, all = append(rows, []string{p.Name, p.Title}), append(all, listed{p.Name, p.Title})
	}
	if asJSON {
		return a.printJSON(struct {
			Synod     int      `json:"synod"`
			Playlists []listed `json:"playlists"`
		}{plain.FormatVersion, all})
	}
	return a.printLines(a.formatTable(nil, rows)...)
}

// listMatches prints the scenarios that match a query. Those that are about the query come before those that only
// mention it in their text.
func (a *app) listMatches(query string, asJSON bool) error {
	keywords := ui.Wanted(query)
	var relevant, incidental []presets.Preset
	for _, match := range buildScenarioIndex().findMatches(keywords) {
		if match.IsIncidental() {
			incidental = append(incidental, match.Preset)
		} else {
			relevant = append(relevant, match.Preset)
		}
	}

	switch {
	case len(relevant)+len(incidental) == 0:
		return a.listNearest(query, asJSON)
	case asJSON:
		return a.printJSON(newScenarioListing(slices.Concat(relevant, incidental)))
	}

	var lines []string
	if topic := uncoveredTopic(keywords); topic != "" {
		lines = []string{"There is no scenario about '" + topic + "' yet. The closest come first:", ""}
	}
	return a.printLines(append(lines, a.formatMatches(query, relevant, incidental)...)...)
}

// formatMatches lists the scenarios that are relevant to a query, and the matching lessons. If no scenario is
// relevant, it lists the best results of a looser search instead. Incidental mentions of the query come last.
func (a *app) formatMatches(query string, relevant, incidental []presets.Preset) (lines []string) {
	all := slices.Concat(relevant, incidental) // both lists get the same column width
	if len(relevant) > 0 {
		lines = append(a.formatByGroup(relevant, all), a.formatMatchingLessons(query)...)
	} else {
		lines = a.formatEntries("The best matches:", catalog.Search(query))
	}

	if len(incidental) > 0 {
		lines = append(lines, "", "Matches in the text:", "")
		lines = append(lines, a.formatByGroup(incidental, all)...)
	}
	return lines
}

// formatMatchingLessons returns a blank line and the lessons and things to try that match words closely, or nil.
func (a *app) formatMatchingLessons(words string) []string {
	matches := slices.DeleteFunc(catalog.Search(words), func(e catalog.Entry) bool {
		return e.Kind == catalog.ScenarioEntry || !e.IsClose
	})
	if len(matches) == 0 {
		return nil
	}
	return append([]string{""}, a.formatEntries("Lessons and things to try", matches)...)
}

// listNearest handles a search in which no scenario has all the words. It prints the partial matches, and
// always returns a usage error.
func (a *app) listNearest(words string, asJSON bool) error {
	nearest := catalog.Search(words)
	if len(nearest) == 0 {
		return usageErrorf("no scenario matches '%s'; synod list shows all scenarios", words)
	}

	if !asJSON {
		if err := a.printLines(a.formatEntries("The nearest:", nearest)...); err != nil {
			return err
		}
	}
	return usageErrorf("no scenario matches all of '%s'; the nearest is %s", words, nearest[0].Command())
}

// printList prints all scenarios.
func (a *app) printList() error {
	all := presets.All()
	return a.printLines(a.formatByGroup(all, all)...)
}

// formatByGroup formats the name, title and summary of the scenarios in shown under group headings.
// The name column is sized for all.
func (a *app) formatByGroup(shown, all []presets.Preset) (lines []string) {
	widest := 0
	for _, p := range all {
		widest = max(widest, len(p.Name))
	}
	for len(shown) > 0 {
		group, rows := shown[0].Script.Head.Group, [][]string{}
		for len(shown) > 0 && shown[0].Script.Head.Group == group {
			head := shown[0].Script.Head
			rows = append(rows, []string{fmt.Sprintf("  %-*s", widest, shown[0].Name), head.Title}, []string{"", "  " + head.Summary})
			shown = shown[1:]
		}
		if lines != nil {
			lines = append(lines, "")
		}
		lines = append(append(lines, a.sanitize(group)), a.formatTable(nil, rows)...)
	}
	return lines
}

type scenarioListing struct {
	Synod   int              `json:"synod"`
	Presets []listedScenario `json:"presets"`
}

type listedScenario struct {
	Name     string `json:"name"`
	Group    string `json:"group"`
	Title    string `json:"title"`
	Summary  string `json:"summary"`
	Protocol string `json:"protocol"`
	About    string `json:"about,omitempty"`
	Steps    int    `json:"steps"`
}

func newScenarioListing(all []presets.Preset) scenarioListing {
	l := scenarioListing{plain.FormatVersion, []listedScenario{}}
	for _, p := range all {
		h := p.Script.Head
		l.Presets = append(l.Presets, listedScenario{
			p.Name, show.Clean(h.Group), show.Clean(h.Title), show.Clean(h.Summary), h.Protocol, h.Config.About, p.Script.Choices(),
		})
	}
	return l
}
