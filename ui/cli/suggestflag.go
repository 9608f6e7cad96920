package cli

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
	"synod/internal/usertext"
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

// expectedValues describes the values of the flag types whose own errors quote Go's parsers.
var expectedValues = map[string]string{
	"bool": "true or false", "int": "a whole number", "int64": "a whole number",
	"uint": "a whole number from 0", "uint64": "a whole number from 0",
	"float64": "a number, such as 2 or 0.5", "duration": "a time with its unit, such as 2s or 500ms",
}

// recordingAdvice answers a request to record a run.
const recordingAdvice = "every run is recorded, and synod replay lists them"

// negation begins a flag that switches something off.
const negation = "no-"

// suggestFlag turns the error about an unknown flag into a usage error with advice, such as the flag that the user
// may have meant. params are the parameters of the command's protocol.
func suggestFlag(cmd *cobra.Command, err error, params []engine.Param) error {
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if expected := expectedValues[invalid.GetFlag().Value.Type()]; expected != "" && findParam(params, invalid.GetFlag().Name) == nil {
			return usageErrorf("--%s cannot be '%s'; expected %s", invalid.GetFlag().Name, invalid.GetValue(), expected)
		}
	}

	flags := suggestibleFlags(cmd, params)
	name := unknownFlag(err)
	isOnByDefault := slices.Contains(flags, negation+name) // only --no-NAME exists

	switch meant := findMeantFlag(name, flags); {
	case isOnByDefault && name == "record":
		return usageErrorf("%s; %s", err, recordingAdvice)
	case isOnByDefault:
		return usageErrorf("%s; that is the default, so leave it out", err)
	case cmd.Name() == "export" && slices.Contains(outputExtensions, name): // such as --gif
		return usageErrorf("%s; write -o FILE.%s", err, name)
	case strings.HasSuffix(name, "paused") && slices.Contains(flags, "no-clients"): // --pause is a retry delay
		return usageErrorf("%s; space pauses a cluster, and with --no-clients it waits for your requests", err)
	case meant != "":
		return usageErrorf("%s; expected '--%s'? (see %s --help)", err, meant, cmd.CommandPath())
	case slices.Contains([]string{"kill", "crash", "drop", "partition"}, name):
		return usageErrorf("%s; to inject a fault, pipe it into a cluster, as in: echo crash A1 | synod paxos --plain", err)
	}
	return usageErrorf("%s (%s --help lists the flags)", err, cmd.CommandPath())
}

// suggestOverride returns a usage error with advice if an unknown flag switches a rule off or names a parameter, as
// another command would allow. Otherwise it returns nil.
func (a *app) suggestOverride(cmd *cobra.Command, err error) error {
	name := unknownFlag(err)
	value := ""
	if m := regexp.MustCompile(`--` + regexp.QuoteMeta(name) + `[ =](\w\S*)`).FindStringSubmatch(strings.Join(a.args, " ")); m != nil {
		value = m[1]
	}

	switch hasWith := cmd.Flag("with") != nil; {
	case name == "off" && hasWith:
		return usageErrorf("%s; to switch the rule off, write --with -%s", err, cmp.Or(value, "RULE"))
	case name == "off" && cmd.Flag("beside") != nil:
		return usageErrorf("%s; to compare with a run without the rule, write --beside -%s", err, cmp.Or(value, "RULE"))
	case name == "" || !hasWith:
		return nil
	}

	for _, i := range findPositionalArgs(cmd, a.args) {
		p := resolveArgument(a.args[i]).playedProtocol()
		if p == nil {
			continue
		}
		if param := findParam(p.Params, strings.ToLower(name)); param != nil && param.Kind == engine.Bool && value != "false" {
			return usageErrorf("%s; write --with %s=true", err, param.Name)
		} else if param != nil || countsNodes(name) {
			return usageErrorf("%s; write --with %s=%s", err, name, cmp.Or(value, "VALUE"))
		}
	}
	return nil
}

// suggestibleFlags returns the names of a command's visible flags and protocol parameters, except single letters.
func suggestibleFlags(cmd *cobra.Command, params []engine.Param) (names []string) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		isParameter := findParam(params, f.Name) != nil // the help hides these, but they are meant to be used
		if len(f.Name) > 1 && (!f.Hidden || isParameter) {
			names = append(names, f.Name)
		}
	})
	return names
}

// findMeantFlag guesses which of flags the user meant by an unknown name. It returns "" if there is no good guess.
func findMeantFlag(name string, flags []string) string {
	if len(name) < 2 {
		return ""
	}

	// --record is close to --no-record in spelling, but means the opposite.
	isOpposite := func(flag string) bool { return strings.HasPrefix(flag, "no") != strings.HasPrefix(name, "no") }
	flags = slices.DeleteFunc(slices.Clone(flags), isOpposite)

	return cmp.Or(findSynonymousFlag(name, flags), findAbbreviatedFlag(name, flags), findMisspeltFlag(name, flags))
}

// findSynonymousFlag returns the first flag that is a word of the hyphenated name, or a synonym of such a word.
// For example, "max-depth" finds "depth". It returns "" if there is none.
func findSynonymousFlag(name string, flags []string) string {
	for _, flag := range flags {
		for word := range strings.SplitSeq(name, "-") {
			if word == flag || slices.Contains(flagSynonyms[flag], word) {
				return flag
			}
		}
	}
	return ""
}

// findAbbreviatedFlag returns the flag that starts with name or has it as its last word. For example, "states"
// finds "max-states". It returns "" unless exactly one flag matches.
func findAbbreviatedFlag(name string, flags []string) string {
	var matches []string
	for _, flag := range flags {
		if strings.HasPrefix(flag, name) || strings.HasSuffix(flag, "-"+name) {
			matches = append(matches, flag)
		}
	}
	if len(matches) != 1 {
		return ""
	}
	return matches[0]
}

// findMisspeltFlag returns the flag with the same first letter and nearly the same spelling as name, or "".
func findMisspeltFlag(name string, flags []string) string {
	sameInitial := slices.DeleteFunc(slices.Clone(flags), func(flag string) bool { return flag[0] != name[0] })
	if closest := usertext.Closest(name, sameInitial); closest != nil {
		return closest[0]
	}
	return ""
}
