package command

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/usertext/settingname"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/text/shellword"
)

// This file recognizes a line that tries to change a parameter, a rule or the network of the running cluster.

// settingSeparator matches what users write between the names and values of settings.
var settingSeparator = regexp.MustCompile(`\s*[=:]+\s*|\s+to\s+|\s*,\s+|\s+and\s+|\s+`)

// simulationSetting matches a setting that has a command of its own, with a value of its type.
var simulationSetting = regexp.MustCompile(`(?i)^(?:(clients)(?: ?= ?| to | )(on|off)|(latency|loss|speed)(?: ?= ?| to | )([\d.]+ ?(?:%|m?s|x)?))$`)

// findSimulationCommand returns the command for a text such as "latency=2", or "".
func findSimulationCommand(text string) string {
	if m := simulationSetting.FindStringSubmatch(text); m != nil {
		return strings.ToLower(m[1]+m[3]) + " " + m[2] + m[4]
	}
	return ""
}

// readOtherSetting reads a line that names a setting as another system does, such as "set allow_mult=false". The line may
// also be a request, as "write quorum 3" is.
func (r reader) readOtherSetting(typed string, equivalent settingname.Advice) ParsedLine {
	reading := ParsedLine{Problem: equivalent.Text, isAdvice: true}
	switch {
	case equivalent.Overrides == "", r.entrance == Requests, CheckSetting(equivalent.Overrides, r.sys) != nil:
	case r.entrance == Plain:
		reading.Problem = "to change the setting, start synod with --with " + shellword.Quote(equivalent.Overrides)
	default:
		reading.Suggestions = []string{"set " + equivalent.Overrides}
		reading.Problem = "to change the setting, write " + reading.Suggestions[0]
		reading.Remedy = reading.Suggestions
	}

	other := r.readForSession(typed)
	if call, spec := r.parseCall(other.Line); spec != nil && r.isPossible(other.Line) {
		args, _ := engine.SplitVia(call.Args())
		request := spec.Name + " " + strings.Join(args, " ")
		reading.Problem += "; for the key " + quote(firstWord(call.Key)) + ", write " + request
		reading.Suggestions, reading.Remedy = append(reading.Suggestions, request), nil
	}
	return reading
}

var (
	// countWords are what real systems accept in place of the size of a quorum.
	countWords = []string{"one", "two", "three", "quorum", "majority", "all"}

	// missingSettings are what users expect to set, with what there is instead.
	missingSettings = map[string]string{
		"seed":    "the flag --seed sets the seed",
		"delay":   "latency SECONDS sets the delay of messages",
		"timeout": "there is no setting 'timeout'",
	}
)

// findOtherSetting returns the equivalent of a line that consists of another name for a setting, and at most one value.
func (r reader) findOtherSetting(typed string) (equivalent settingname.Advice, ok bool) {
	word, rest := cutWord(typed)
	if word != "set" {
		rest = strings.TrimSpace(typed)
	}
	if _, isOwn := r.findSetting(strings.ToLower(rest), true); isOwn {
		return equivalent, false
	}

	protocol := r.sys.Protocol().Name
	if equivalent, ok := settingname.Find(protocol, rest, ""); ok {
		return equivalent, true
	}

	words := settingSeparator.Split(rest, -1)
	name, value := strings.ToLower(strings.Join(words[:len(words)-1], " ")), words[len(words)-1]
	switch p, backoff := r.findParam(name), r.findParam("backoff"); {
	case p != nil && p.Kind == engine.Int && slices.Contains(countWords, strings.ToLower(value)):
		return settingname.Advice{Text: "the setting " + name + " takes a number"}, true
	case p == nil && word == "set" && name == "timeout" && backoff != nil && slices.Contains(backoff.Choices, "aimd"):
		return settingname.Advice{Text: missingSettings[name] + "; with set backoff=aimd, a proposer waits longer after each failure"}, true
	case p == nil && word == "set" && missingSettings[name] != "":
		return settingname.Advice{Text: missingSettings[name]}, true
	}
	return settingname.Find(protocol, name, value)
}

// suggestCommand returns the refusal that offers a command in place of a setting, or says what is wrong with it.
func (r reader) suggestCommand(line string) ParsedLine {
	if refusal, ok := r.suggest(firstWord(line)+" is a command", [][]string{{line}}); ok {
		return refusal
	}
	return ParsedLine{Problem: r.read(line).Problem}
}

// findSetting returns a text such as "R=1 W=1" or "r 1" as overrides for script.Changed, and reports whether it is
// one. If the text could also be a write, each value must have the type of its parameter.
func (r reader) findSetting(text string, mayBeWrite bool) (overrides string, ok bool) {
	for _, s := range playbook.Of(r.sys.Protocol().Name).Switches {
		text = strings.ReplaceAll(text, s.Name, strings.ReplaceAll(s.Name, " ", "-"))
	}

	words := settingSeparator.Split(strings.TrimSpace(text), -1)
	var settings []string
	for len(words) >= 2 {
		name, end := strings.ToLower(words[0]), 2
		for p := r.findParam(name); p != nil && p.Kind == engine.Words && end < len(words) && r.findParam(words[end]) == nil; {
			end++
		}

		setting, hasType := r.formatSetting(name, strings.Join(words[1:end], ","))
		if setting == "" || (!hasType && (mayBeWrite || !strings.Contains(text, "="))) {
			return "", false
		}
		settings, words = append(settings, setting), words[end:]
	}
	return strings.Join(settings, " "), len(words) == 0
}

func (r reader) findParam(name string) *engine.Param {
	params := r.sys.Protocol().Params
	if i := slices.IndexFunc(params, func(p engine.Param) bool { return strings.EqualFold(p.Name, name) }); i >= 0 {
		return &params[i]
	}
	return nil
}

// ruleSigns maps the values of a switch to the signs of its overrides.
var ruleSigns = map[string]string{"on": "+", "true": "+", "off": "-", "false": "-"}

// formatSetting returns the override that gives name a value, or "" if there is no such setting. hasType reports
// whether the value has the setting's type, or is that of a switch.
func (r reader) formatSetting(name, value string) (override string, hasType bool) {
	lower := strings.ToLower(value)
	sign := ruleSigns[lower]

	p := r.findParam(name)
	switch {
	case name == "network":
		_, err := script.ParseNetwork(lower)
		return name + "=" + lower, err == nil
	case p == nil && sign != "" && slices.Contains(r.sys.Protocol().Switches(), name):
		return sign + name, true
	case p == nil && sign != "":
		return r.formatNamedSwitch(name, sign == "+")
	case p == nil:
		return "", false
	}

	switch _, err := strconv.ParseFloat(value, 64); p.Kind {
	case engine.Int, engine.Float:
		hasType = err == nil
	case engine.Bool:
		if sign != "" {
			value = strconv.FormatBool(sign == "+")
		}
	default:
		hasType = len(p.Choices) == 0 || slices.Contains(p.Choices, lower)
	}
	return p.Name + "=" + value, hasType || sign != ""
}

// formatNamedSwitch is formatSetting for a switch of the setup form. name may leave out its last words, as "sloppy"
// does for "sloppy quorum".
func (r reader) formatNamedSwitch(name string, isOn bool) (override string, ok bool) {
	asWords := strings.NewReplacer("-", " ", "_", " ")
	for _, s := range playbook.Of(r.sys.Protocol().Name).Switches {
		switch {
		case !strings.HasPrefix(asWords.Replace(s.Name)+" ", asWords.Replace(name)+" "):
		case isOn:
			return s.Param + "=" + s.On, true
		default:
			return s.Param + "=" + s.Off, true
		}
	}
	return "", false
}

// readSetting returns the reading of some overrides. Plain mode cannot start another run, so it names the flag.
func (r reader) readSetting(overrides string) ParsedLine {
	if r.entrance != Plain {
		return ParsedLine{Setting: overrides}
	}
	if err := CheckSetting(overrides, r.sys); err != nil {
		return ParsedLine{Problem: "a setting needs a new run, and this one is not possible: " + err.Error()}
	}
	return r.advise(advice{plain: "a setting needs a new run; start synod with --with " + shellword.Quote(overrides)})
}

// CheckSetting returns an error if no cluster can start with a system's settings and some overrides.
func CheckSetting(overrides string, sys *engine.System) error {
	config, err := playbook.FindQuorums(sys, "").Change(overrides)
	if err == nil {
		_, err = engine.New(sys.Protocol(), config)
	}
	return err
}
