package tracks

import "slices"

// roles maps a lesson to the node whose rule it teaches.
var roles = map[string]string{"L3": "acceptor", "L4": "proposer", "L6": "acceptor", "L14": "replica"}

// RoleAfter returns the role of the Decide round that practises a lesson, such as "acceptor", or "".
func RoleAfter(lesson string) string { return roles[lesson] }

// CoreRoleAfter is RoleAfter for the rounds that are part of the core. The others are optional.
func CoreRoleAfter(lesson string) string {
	if !slices.Contains(Core().Lessons, lesson) {
		return ""
	}
	return RoleAfter(lesson)
}
