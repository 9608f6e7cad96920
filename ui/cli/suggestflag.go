package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
)

// flagSynonyms maps a flag to the words that users try for it.
var flagSynonyms = map[string][]string{
	"loss":    {"drop", "drops", "lose", "lossy"},
	"drops":   {"loss"},
	"latency": {"delay", "lag"},
	"crashes": {"failures", "faults"},
	"cuts":    {"partition", "partitions"},
	"dups":    {"duplicates"},
	"output":  {"out", "file"},
}

// outputExtensions are the formats that the name of an output file selects.
var outputExtensions = []string{"gif", "png", "svg", "html", "cast"}

// negation begins a flag that switches something off.
const negation = "no-"

// suggestFlag returns a usage error for an unknown flag. It names another only if that is close in meaning.
func suggestFlag(cmd *cobra.Command, err error, params []engine.Param) error {
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		isParameter := findParam(params, f.Name) != nil // the help hides these, but they are meant to be used
		if len(f.Name) > 1 && (!f.Hidden || isParameter) {
			names = append(names, f.Name)
		}
	})

	name := unknownFlag(err)
	switch meant := findMeantFlag(name, names); {
	case name == "record" && slices.Contains(names, negation+name):
		return usageErrorf("%s; every run is recorded, and synod replay lists them", err)
	case slices.Contains(names, negation+name):
		return usageErrorf("%s; that is the default, so leave it out", err)
	case slices.Contains(outputExtensions, name) && cmd.Name() == "export":
		return usageErrorf("%s; write -o FILE.%s", err, name)
	case meant != "":
		return usageErrorf("%s; expected '--%s'? (see %s --help)", err, meant, cmd.CommandPath())
	}
	return usageErrorf("%s (%s --help lists the flags)", err, cmd.CommandPath())
}

// findMeantFlag returns the flag of which name is a synonym, a misspelling or the only abbreviation, or "".
func findMeantFlag(name string, flags []string) string {
	if len(name) < 2 {
		return ""
	}

	// --record is close to --no-record in spelling, but means the opposite.
	isOpposite := func(flag string) bool { return strings.HasPrefix(flag, "no") != strings.HasPrefix(name, "no") }
	flags = slices.DeleteFunc(slices.Clone(flags), isOpposite)

	var sameInitial, longer []string
	for _, flag := range flags {
		meansFlag := func(word string) bool { return word == flag || slices.Contains(flagSynonyms[flag], word) }
		if slices.ContainsFunc(strings.Split(name, "-"), meansFlag) {
			return flag
		}

		if flag[0] == name[0] {
			sameInitial = append(sameInitial, flag)
		}
		if strings.HasPrefix(flag, name) || strings.HasSuffix(flag, "-"+name) {
			longer = append(longer, flag)
		}
	}

	if len(longer) == 1 {
		return longer[0]
	}
	if closest := engine.Closest(name, sameInitial); closest != nil {
		return closest[0]
	}
	return ""
}
