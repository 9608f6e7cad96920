//go:build !unix

package ui

import tea "charm.land/bubbletea/v2"

// runSuspendable only runs the program: this system cannot suspend one.
func runSuspendable(p *tea.Program, _ <-chan struct{}) error {
	_, err := p.Run()
	return err
}
