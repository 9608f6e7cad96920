// Package form is the short form that configures a cluster: its protocol, its size, and N, R and W.
// The start screen and the run screen both show it.
package form

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/widget"
	"synod/ui/show"
)

// Form is a row of fields whose values are changed with the arrow keys or the mouse.
type Form struct {
	protocols []*engine.Protocol // to choose from; nil if the protocol is fixed
	protocol  *engine.Protocol
	numbers   []number
	focus     int // counts the protocol's field too, if there is one
}

// number is a field for an integer parameter.
type number struct {
	*engine.Param
	value, initial int
}

// Target is the click target of a field's arrow or value.
type Target struct{ field, by int }

// quorumParams are the parameters that the form has besides the size of the cluster.
var quorumParams = []string{"n", "r", "w"}

// New returns the form for a system's configuration. Unless protocols is nil, it also has a field
// for choosing one of them, after which the caller must call Load.
func New(sys *engine.System, protocols []*engine.Protocol) *Form {
	f := &Form{protocols: protocols}
	f.Load(sys)
	return f
}

// Load replaces the numbers with those of a system.
func (f *Form) Load(sys *engine.System) {
	f.protocol, f.numbers = sys.Protocol(), nil
	size := sizeParam(f.protocol)
	for i := range f.protocol.Params {
		if p := &f.protocol.Params[i]; p.Kind == engine.Int && (p.Name == size || slices.Contains(quorumParams, p.Name)) {
			value := sys.Config().Int(p.Name)
			f.numbers = append(f.numbers, number{p, value, value})
		}
	}
}

// sizeParam returns the parameter that counts the nodes in the middle of the picture, or else the
// first integer parameter.
func sizeParam(p *engine.Protocol) (name string) {
	for _, param := range slices.Backward(p.Params) {
		if param.Kind != engine.Int {
			continue
		}
		name = param.Name
		for i := range p.Roles {
			if p.Roles[i].Hub && strings.EqualFold(p.Roles[i].Plural, name) {
				return name
			}
		}
	}
	return name
}

// Protocol returns the name of the chosen protocol.
func (f *Form) Protocol() string { return f.protocol.Name }

// Overrides returns the numbers that the user has changed, as NAME=VALUE words.
func (f *Form) Overrides() string {
	var words []string
	for _, n := range f.numbers {
		if n.value != n.initial {
			words = append(words, n.Name+"="+strconv.Itoa(n.value))
		}
	}
	return strings.Join(words, " ")
}

// Fields returns the number of fields.
func (f *Form) Fields() int { return f.firstNumber() + len(f.numbers) }

func (f *Form) firstNumber() int { return min(1, len(f.protocols)) }

// MoveFocus moves to another field, wrapping around.
func (f *Form) MoveFocus(by int) {
	if n := f.Fields(); n > 0 {
		f.focus = ((f.focus+by)%n + n) % n
	}
}

// Click moves the focus to the field that was clicked and changes it.
func (f *Form) Click(t Target) {
	f.focus = t.field
	f.Change(t.by)
}

// Change steps the focused field to its next or previous value.
func (f *Form) Change(by int) {
	if f.focus < f.firstNumber() {
		n := len(f.protocols)
		at := slices.IndexFunc(f.protocols, func(p *engine.Protocol) bool { return p.Name == f.protocol.Name })
		f.protocol, f.numbers = f.protocols[((at+by)%n+n)%n], nil
		return
	}
	if f.Fields() == 0 {
		return
	}
	changed := &f.numbers[f.focus-f.firstNumber()]
	changed.value = max(changed.Min, min(changed.Max, changed.value+by))
	for range 2 { // a change of R, W or the size may pass through N
		f.keepOrdered("r", "n", by)
		f.keepOrdered("w", "n", by)
		f.keepOrdered("n", f.numbers[0].Name, by)
	}
}

// keepOrdered makes the number low at most the number high. After an increase it raises high, and
// after a decrease it lowers low.
func (f *Form) keepOrdered(low, high string, by int) {
	switch l, h := f.find(low), f.find(high); {
	case l == nil || h == nil || l.value <= h.value:
	case by > 0:
		h.value = l.value
	default:
		l.value = h.value
	}
}

func (f *Form) find(name string) *number {
	if i := slices.IndexFunc(f.numbers, func(n number) bool { return n.Name == name }); i >= 0 {
		return &f.numbers[i]
	}
	return nil
}

// field returns the label and the value of a field.
func (f *Form) field(i int) (label, value string) {
	if i < f.firstNumber() {
		return "", show.Clean(f.protocol.Title)
	}
	n := f.numbers[i-f.firstNumber()]
	label = n.Name
	if slices.Contains(quorumParams, label) {
		label = strings.ToUpper(label)
	}
	return label + " ", strconv.Itoa(n.value)
}

// String returns the fields as text, for a screen reader.
func (f *Form) String() string {
	var fields []string
	for i := range f.Fields() {
		label, value := f.field(i)
		fields = append(fields, label+value)
	}
	return strings.Join(fields, ", ")
}

// layOut returns where the fields go in w columns. N, R and W stay on one row if they can.
func (f *Form) layOut(w int) []canvas.Rect {
	var widths []int
	for i := range f.Fields() {
		label, value := f.field(i)
		widths = append(widths, canvas.Width(label+value)+4)
	}
	rects := widget.Flow(widths, 0, 0, 2, w)
	if i := slices.IndexFunc(f.numbers, func(n number) bool { return slices.Contains(quorumParams, n.Name) }); i > 0 {
		i += f.firstNumber()
		if rects[i].X > 0 && rects[i].Y < rects[len(rects)-1].Y {
			y := rects[i].Y + 1
			for j, r := range widget.Flow(widths[i:], 0, 0, 2, w) {
				r.Y += y
				rects[i+j] = r
			}
		}
	}
	return rects
}

// Rows returns how many rows the form takes in w columns.
func (f *Form) Rows(w int) int {
	if rects := f.layOut(w); len(rects) > 0 {
		return rects[len(rects)-1].Y + 1
	}
	return 1
}

// Draw draws the fields. The focus is marked only if the form is active.
func (f *Form) Draw(c *canvas.Canvas, active bool) {
	w, _ := c.Size()
	for i, r := range f.layOut(w) {
		arrow, text := widget.Style(canvas.Muted), widget.Style(canvas.Plain.Bold())
		if active && i == f.focus {
			arrow = widget.Style(canvas.Select.Bold().Reverse())
			text = arrow
		}
		label, value := f.field(i)
		x := widget.DrawStyled(c.Aim(Target{i, 0}), r.X, r.Y, widget.Style(canvas.Plain).Render(label))
		x = widget.DrawStyled(c.Aim(Target{i, -1}), x, r.Y, arrow.Render("◂ "))
		widget.DrawStyled(c.Aim(Target{i, 1}), x, r.Y, text.Render(value)+arrow.Render(" ▸"))
	}
}
