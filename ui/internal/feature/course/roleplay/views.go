package roleplay

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
)

// States returns the states up to the door, for measuring the network.
func (d *Decision) States() (states []*engine.World) {
	for _, p := range d.Door.Line() {
		states = append(states, p.State())
	}
	return states
}

// NetworkView returns the user's local view with the message at the door or, after a decision, the whole
// cluster at the cursor.
func (d *Decision) NetworkView() *network.View {
	v := &network.View{At: d.Run.Timeline.Cursor(), NoStatus: true}
	if d.Outcome == Open {
		v.At, v.World = nil, d.Door.World // without the marks of the last step
		v.LocalView = &diagram.LocalView{Node: d.You, Sight: timeline.NewEye(d.You).At(d.Door)}
		v.Next, v.NextOnly = d.Delivery, true
	} else if d.given.refuses { // the marks would show a lost message
		v.UnmarkSteps()
	}
	return v
}

// HasHistory reports whether the history can show the decision. It would draw a refusal as a lost message.
func (d *Decision) HasHistory() bool { return d.Outcome != Open && !d.given.refuses }

// History returns the history at the cursor, which marks the user's decision. It has no text below it, because
// Verdict quotes that.
func (d *Decision) History() *history.Picture {
	picture := d.historyAt(d.Run.Timeline.Cursor())
	picture.Chart().Verdict, picture.Chart().Notes = nil, nil
	return picture
}

func (d *Decision) historyAt(at *timeline.Point) *history.Picture {
	return history.Of(history.View{At: at, Name: history.Names(at.World.System())[0], Player: d.You})
}
