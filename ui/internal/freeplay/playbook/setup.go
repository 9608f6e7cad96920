package playbook

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/expr-lang/expr"

	"synod/engine"
)

// Switch names two values of a parameter in the terms of a textbook.
type Switch struct {
	Name, Help string
	Param      string
	On, Off    string
	// Raises maps integer parameters to the least value at which the switch has an effect, as an
	// expression over the parameters. Switching it on raises those that the user has not chosen.
	Raises map[string]string
}

// Slowdown is a switch of the network, not of the protocol. While it is on, the scheduler puts off
// the steps in Delay, as for Challenge.Delay.
type Slowdown struct {
	Name, Help string
	Delay      []string
}

// Consequence says what follows from a configuration. When is an expression over the parameters,
// with _ for a hyphen in a name, and so is each part of Say in braces.
type Consequence struct {
	When, Say string
	Warn      bool
}

var inBraces = regexp.MustCompile(`\{[^{}]+\}`)

// Consequence returns the first consequence that applies to a system, with its numbers filled in, or
// false if none does.
func (b *Playbook) Consequence(sys *engine.System) (Consequence, bool) {
	for _, c := range b.Consequences {
		if evaluate(c.When, sys) == true {
			c.Say = inBraces.ReplaceAllStringFunc(c.Say, func(part string) string {
				return fmt.Sprint(evaluate(part[1:len(part)-1], sys))
			})
			return c, true
		}
	}
	return Consequence{}, false
}

// Least returns the value to which switching on raises an integer parameter of a system, or 0.
func (s *Switch) Least(param string, sys *engine.System) int {
	if s.Raises[param] == "" {
		return 0
	}
	least, _ := evaluate(s.Raises[param], sys).(int)
	return least
}

// evaluate returns the value of an expression over a system's parameters. The files are tested, so an
// error is a panic.
func evaluate(expression string, sys *engine.System) any {
	config := sys.Config()
	variables := map[string]any{"majority": func(n int) int { return n/2 + 1 }}
	for _, p := range sys.Protocol().Params {
		name := strings.ReplaceAll(p.Name, "-", "_")
		if p.Kind == engine.Int {
			variables[name] = config.Int(p.Name)
		} else {
			variables[name] = strings.Join(config.Words(p.Name), " ")
		}
	}
	value, err := expr.Eval(expression, variables)
	if err != nil {
		panic(fmt.Sprintf("playbook %s: %v", sys.Protocol().Name, err))
	}
	return value
}
