package narrate

import (
	"cmp"
	"strconv"
	"strings"

	"synod/engine"
)

// DescribeAlterations names the rules of a system that are switched off, mutated or uncorrected, as in "rule off:
// persist-promise". It returns "" if the protocol runs as published.
func DescribeAlterations(sys *engine.System) string {
	cfg := sys.Config()
	var parts, mutated []string
	switch len(cfg.Off) {
	case 0:
	case 1:
		parts = append(parts, "rule off: "+cfg.Off[0])
	default:
		parts = append(parts, "rules off: "+strings.Join(cfg.Off, ", "))
	}
	for _, m := range cfg.Mutations {
		mutated = append(mutated, m.Name)
	}
	if mutated != nil {
		parts = append(parts, "mutated: "+strings.Join(mutated, ", "))
	}
	if missing := MissingCorrection(sys); missing != "" {
		parts = append(parts, missing)
	}
	return Clean(strings.Join(parts, "; "))
}

// MissingCorrection names the correction that a stored run is played without, as in "uncorrected: new-chain". It
// returns "" if the system has every correction.
func MissingCorrection(sys *engine.System) string {
	edition := sys.Config().Edition
	if edition.IsCurrent() {
		return ""
	}
	return "uncorrected: " + cmp.Or(edition.Missing, "edition "+strconv.Itoa(edition.Encoding))
}
