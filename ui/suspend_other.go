//go:build !unix

package ui

import tea "charm.land/bubbletea/v2"

// handleSuspend does nothing: this system cannot suspend a program.
func handleSuspend(*tea.Program) (stop func()) { return func() {} }
