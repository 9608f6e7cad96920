package session_test

import (
	"fmt"
	"log"

	"synod/presets"
	"synod/ui/internal/session"
)

// This example follows a built-in scenario for two steps, goes back, and takes a different step.
func ExampleOpen() {
	scenario, _ := presets.Find("basic-paxos")
	s, err := session.Open(scenario.Script, presets.Protocols())
	if err != nil {
		log.Fatal(err)
	}
	s.Begin()
	for range 2 {
		s.Forward()
		fmt.Println(s.Timeline.Cursor().Choice.Line())
	}

	s.Back()
	if _, problem := s.Execute("crash A1"); problem != "" {
		log.Fatal(problem)
	}
	fmt.Println(s.Timeline.Cursor().Choice.Line())
	fmt.Println("branches:", len(s.Timeline.Branches()))
	fmt.Println("left the script:", s.HasLeftScript())
	// Output:
	// call P1 propose pear
	// deliver P1>A1 prepare 1.P1
	// crash A1
	// branches: 2
	// left the script: true
}
