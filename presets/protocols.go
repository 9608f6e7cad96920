package presets

import (
	"synod/engine"
	"synod/engine/script"
)

// Protocols returns the protocols that scenario files can name, extended with the properties of
// client histories. Each is a shallow copy.
func Protocols() script.Registry {
	out := make(script.Registry, len(protocols))
	for i, p := range protocols {
		clone := *p // so that a caller's changes affect no other caller
		out[i] = &clone
	}
	return out
}

// The protocols are built once, because parsing the rule catalogues is slow.
var (
	builtIn   = builtinProtocols()
	protocols = builtIn // and those of Add
)

// withProperties changes p to check more properties, and returns it.
func withProperties(p *engine.Protocol, more ...engine.Property) *engine.Protocol {
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := build(cfg)
		setup.Properties = append(setup.Properties, more...)
		return setup, err
	}
	return p
}
