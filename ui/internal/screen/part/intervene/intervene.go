// Package intervene offers the faults and requests with which the user intervenes in a run: as the
// pickers of keys, and as context menus. It changes nothing. It reads a Situation, and returns an Action
// for the screen to perform.
package intervene

import (
	"synod/engine"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
)

// Situation is all that the offers depend on.
type Situation struct {
	Run        *runview.Run
	Keys       keymap.Table
	IsPlaying  bool
	InFog      bool // what only an observer knows is hidden
	NodeCursor bool // the user has selected a node
	ShowsCure  bool // a hint offers the run's cure
}

func (s Situation) firstKey(action string) string { return s.Keys.Find(action).FirstKey() }

// Action is a *Picker to open, or one of the types below.
type Action interface{ isAction() }

type (
	// Step is a fault, a repair or a delivery to take.
	Step engine.Choice
	// Delay is a delivery to keep back.
	Delay engine.Choice
	// Request is a client request, whose arguments the user has yet to type.
	Request session.Request
	// Refusal says why nothing can be done.
	Refusal string
)

func (*Picker) isAction() {}
func (Step) isAction()    {}
func (Delay) isAction()   {}
func (Request) isAction() {}
func (Refusal) isAction() {}

// Offer is an action as a picker or a menu shows it.
type Offer struct {
	Key    string // may be empty
	Text   string // such as "crash A1"
	Action Action
}

// The refusals. {action} stands for that action's key.
const (
	// HiddenByFog is the refusal of anything that needs the messages in flight, in a local view.
	HiddenByFog Refusal = "The local view hides the choices: {forward} continues, {fog} leaves it."

	nothingInFlight   Refusal = "No message is in flight."
	nothingCut        Refusal = "No link is cut."
	refusalAlreadyCut Refusal = "Its link is already cut."
	onlyOneSide       Refusal = "A partition needs nodes on both sides."
	needsTwoEnds      Refusal = "A link has two ends: mark exactly two nodes."
	onlyClients       Refusal = "There are only clients here, and they do not crash."
	noDisks           Refusal = "No node of this protocol can lose its disk."
	noClocks          Refusal = "No node of this cluster reads its clock."
	noTimers          Refusal = "No node is waiting for a timeout."
	noRequests        Refusal = "No client can send a request now."
)
