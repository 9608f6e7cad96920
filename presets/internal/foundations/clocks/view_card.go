package clocks

import (
	"strconv"

	"synod/engine"
)

// Card shows both clocks.
func (p process) Card() engine.Card {
	return engine.Card{Width: 18, Rows: []engine.Row{
		{Label: "Lamport", Field: "lamport", Text: strconv.Itoa(p.lamport)},
		{Label: "vector", Field: "vector", Text: p.vector.String()},
	}}
}

// Chip shows the timestamps that the message carries.
func (m message) Chip() engine.Chip {
	time := "time " + strconv.Itoa(m.lamport)
	return engine.Chip{Name: m.event, Payload: []string{time + " " + m.vector.String(), time}}
}
