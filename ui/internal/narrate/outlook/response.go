package outlook

import "synod/engine"

// WithCardResponse returns a copy of op with the response that its client's card shows. A write usually returns just "ok".
func WithCardResponse(w *engine.World, op *engine.Op) *engine.Op {
	shown := *op
	if op.Outcome == engine.OK && op.Value != "" {
		shown.Value = DeclaredRequest(w, op.Client).Response(op)
	}
	return &shown
}

// DeclaredRequest returns how a client's card shows its responses.
func DeclaredRequest(w *engine.World, client engine.NodeID) (request engine.Request) {
	defer func() { _ = recover() }() // a Card that panics declares nothing
	card, _ := w.Card(client)
	return card.Request()
}
