package layout

// usualNarrationRows is what the narration of a step takes without a script.
const usualNarrationRows = 3

// MaxReservedRows is how many rows are reserved for narration at most. Longer narration first
// borrows rows from the properties and the timeline, so that the picture need not move.
const MaxReservedRows = 7

// Reserve remembers how many rows the narration of a run has needed, so that the panes do not
// move when one step has less text than another.
type Reserve struct {
	key      ReserveKey
	rows     int // the most that narration has taken, or will take as the script continues
	limit    int // the most that are reserved
	required int // the most Request.RequiredRows in a small window
}

// ReserveKey is what a Reserve is valid for. When it changes, the Reserve starts again.
type ReserveKey struct {
	W, H    int
	Mode    Mode
	Offsets Offsets
	Grid    bool // the picture is the state grid
	Sandbox bool // the script does not continue
}

// Update records that the current step needs so many rows and returns how many to reserve, up to
// limit. scriptRows is called only when the key has changed, and returns the most that the script adds.
func (r *Reserve) Update(key ReserveKey, needed, limit int, scriptRows func() int) int {
	if r.key != key {
		*r = Reserve{key: key, rows: usualNarrationRows, limit: limit}
		if !key.Sandbox {
			r.rows += scriptRows()
		}
	}
	r.rows = max(r.rows, needed)
	return min(r.rows, r.limit)
}

// Arrange is like the function Arrange, but keeps the panes in place from step to step as far as
// the picture allows.
func (r *Reserve) Arrange(w, h int, req Request) Layout {
	switch {
	case req.OtherView || req.Zoomed || req.FullWidth:
		return Arrange(w, h, req)
	case FitsBoxes(w, h):
		return r.arrangeLarge(w, h, req)
	}
	return r.arrangeSmall(w, h, req)
}

// arrangeLarge gives up reserved rows, down to usualNarrationRows, if that lets the whole picture fit.
func (r *Reserve) arrangeLarge(w, h int, req Request) Layout {
	full, picture := Arrange(w, h, req), 2+req.PictureRows
	for full.Main.H < picture && req.ReservedRows > usualNarrationRows {
		req.ReservedRows--
		if l := Arrange(w, h, req); l.Main.H >= picture {
			r.limit = req.ReservedRows
			return l
		}
	}
	return full
}

// arrangeSmall lets the narration keep the rows that it had, unless that costs a row of the picture
// or of the current text.
func (r *Reserve) arrangeSmall(w, h int, req Request) Layout {
	r.required = max(r.required, req.RequiredRows)
	padded := req
	padded.RequiredRows = max(req.RequiredRows, min(r.required, h/4))
	padded.NarrationRows = max(req.NarrationRows, min(r.rows, h/5))
	tight, steady := Arrange(w, h, req), Arrange(w, h, padded)
	if steady.Narration.H < min(tight.Narration.H, 1+req.NarrationRows) || steady.Main.H < min(tight.Main.H, 1+req.PictureRows) {
		r.required = req.RequiredRows
		return tight
	}
	return steady
}
