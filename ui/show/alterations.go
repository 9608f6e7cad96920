package show

import (
	"strings"

	"synod/engine"
)

// Alterations names the rules of a system that are switched off or mutated, as in "rule off:
// persist-promise". It returns "" if the protocol runs as published.
func Alterations(sys *engine.System) string {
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
	return Clean(strings.Join(parts, "; "))
}
