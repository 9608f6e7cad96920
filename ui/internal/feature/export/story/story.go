// Package story adds to the cards of an exported run what its reader needs, because the author is not there to tell it.
//
// A recording gets a line that says what it is, a timeline, and an overview: a first card with the final history, and a
// list of what happened. Each of its endings gets a closing card, with its outcome.
//
// A replay in a terminal, a GIF and a cast have no cards, but close on the same outcome; see [Closing].
//
// An entry of a playlist gets no overview, which would tell the ending in advance. Its page follows the presenter's
// clicker instead: it has the same stops, and closes with the same history and contrast.
//
// The other cards keep their order and their addresses, so links to steps stay valid.
package story

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// Options say how the cards of a run were made.
type Options struct {
	IsCompared bool // they show a second run beside it
	IsListed   bool // the run is an entry of a playlist

	// Demonstration is the guided scenario that a listed run plays, or nil. A recording may add what-ifs to it.
	Demonstration *playbook.Demonstration

	draw        func(i int) cards.Card // set if they have no pictures; it returns the card at an index with its picture
	lacksTiming bool                   // see recfile.OfLink
}

// The tones of remarks, which are classes of the page's style sheet.
const (
	toneGood    = "good"
	toneWarning = "warning"
	toneBad     = "bad"
	toneAction  = "action"
	toneNote    = "note"
	toneAside   = "aside"
)

// story is a run whose cards are being completed.
type story struct {
	Options
	session *session.Session
	tour    *rundoc.Tour // of every move
	page    *cardpage.RunCards
	visits  []*visit
}

// visit is the start of a script, or the result of one of its moves.
type visit struct {
	point  *timeline.Point
	next   *visit // nil for the last
	isJump bool   // the script has gone back to get here
	isOwn  bool   // the user has had a part in a step on the way here
	isCut  bool   // it comes before the first card of a clip

	outcome *Closing // at an ending with a closing card; otherwise nil

	cards   []cards.Card // none if a long run has skipped the step
	closing []cards.Card // the cards that this package adds after them
	end     int          // the number of given cards up to and including its own
	first   int          // the index on the page of the first card at or after the visit; see assemble
}

// Tell returns the page of a script whose cards are given. It modifies them.
func Tell(s *script.Script, illustrated *cards.Lesson, o Options) (*cardpage.RunCards, error) {
	page := &cardpage.RunCards{Lesson: illustrated}
	if (!isRecording(s) && !o.IsListed) || len(page.Cards) == 0 {
		return page, nil
	}

	st, err := open(s, page, o)
	if err != nil {
		return nil, err
	}
	hasQuiz := slices.ContainsFunc(page.Cards, func(c cards.Card) bool { return c.Kind == cards.Ask })
	if o.IsListed {
		st.followClicker()
	} else {
		st.introduce()
		st.closeEndings()
	}

	last := st.visits[len(st.visits)-1]
	if o.IsListed || hasQuiz || last.closing == nil { // an overview would answer the quiz, and a run without steps needs none
		st.assemble()
	} else {
		st.assemble(st.newOverview(last))
		page.Lines = st.listLines()
	}

	if isRecording(s) {
		recording := cardpage.Recording{About: describeRecording(last.point.State().System(), page.Title), HidesFuture: o.IsListed || hasQuiz}
		recording.Portrait, recording.Landscape = st.layOutTimelines()
		page.Recordings = []cardpage.Recording{recording}
	}
	return page, nil
}

// isRecording reports whether a user has added steps or notes to s. The screen exports even an untouched scenario as a
// recording, but that has its own beginning and end, as a lesson has.
func isRecording(s *script.Script) bool { return recfile.IsUsersRun(s) || len(pace.OwnNotes(s)) > 0 }

// open plays a script, and divides the page's cards among its visits.
func open(s *script.Script, page *cardpage.RunCards, o Options) (*story, error) {
	session, err := session.Open(s, presets.Protocols())
	if err != nil {
		return nil, err
	}

	st := &story{Options: o, session: session, page: page}
	session.Begin()
	isOwn := map[*timeline.Point]bool{}
	st.visits = []*visit{{point: session.Timeline.Cursor()}}
	for e := session.NextUnrevealedMove(); e != nil; e = session.NextUnrevealedMove() {
		before := session.Timeline.Cursor()
		session.FollowScript()
		if at := session.Timeline.Cursor(); at != before {
			isOwn[at] = isOwn[at.Parent] || session.Inputs.InvolvesUser(at)
			v := &visit{point: at, isJump: e.Kind == script.Back, isOwn: isOwn[at]}
			st.visits[len(st.visits)-1].next = v
			st.visits = append(st.visits, v)
		}
	}

	st.tour = session.History.Tour(rundoc.View{Verbatim: true})
	rest := page.Cards
	for _, v := range st.visits {
		n := 0
		for n < len(rest) && rest[n].At == page.ID+"@"+v.point.ID() {
			n++
		}
		v.cards, rest = rest[:n], rest[n:]
		v.end, v.isCut = len(page.Cards)-len(rest), len(rest) == len(page.Cards)
	}

	last := st.visits[len(st.visits)-1]
	last.cards = slices.Concat(last.cards, rest) // the text after an exercise
	last.end = len(page.Cards)
	return st, nil
}

// findBegin returns the step at which the page starts, which is also the index of its visit. It is 0 if the run has gone back
// before that, because no line of steps then has all that is left out.
func (st *story) findBegin() int {
	i := slices.IndexFunc(st.visits, func(v *visit) bool { return !v.isCut })
	if i < 0 || st.visits[i].point.Step != i {
		return 0
	}
	return i
}

// assemble puts the cards of all visits on the page, after the given ones.
func (st *story) assemble(opening ...cards.Card) {
	all := opening
	for _, v := range st.visits {
		v.first = len(all)
		all = append(append(all, v.cards...), v.closing...)
	}

	// A page that plays shows a closing card until it has been read, unless it stops there anyway.
	for i := range all {
		if c := &all[i]; c.Kind == cardpage.Closing && (i < len(all)-1 || st.IsListed) {
			c.Hold = readingTime(c.Title, c.Text, fmt.Sprint(c.Outcomes))
		}
	}
	st.page.Cards = all
}

// readingTime returns the milliseconds that it takes to read some texts.
func readingTime(texts ...string) int {
	return int(moments.ReadingTime(strings.Join(texts, " ")).Milliseconds())
}

// paintHistory makes a history the picture of a card.
func (st *story) paintHistory(c *cards.Card, picture *history.Picture) {
	paint := func(width int) cards.Drawing {
		d := exhibit.PaintHistory(picture, exhibit.PagePalette.Ink, width)
		st.page.Shapes = append(st.page.Shapes, d.Elements)
		return cards.Drawing{Picture: []int{len(st.page.Shapes) - 1}, Wide: d.W, High: d.H}
	}

	portrait, landscape := paint(exhibit.PortraitHistoryWidth), paint(exhibit.LandscapeHistoryWidth)
	c.Picture, c.Shapes, c.Wide, c.High, c.Landscape = portrait.Picture, nil, portrait.Wide, portrait.High, &landscape
	c.Description = strings.Join(picture.Sentences(), " ")
}

// drawHistory is paintHistory for the run up to end. If the history is that of one key among several, the status names the key.
func (st *story) drawHistory(c *cards.Card, picture *history.Picture, end *timeline.Point) {
	st.paintHistory(c, picture)
	if history.Of(history.View{At: end}).Chart().HasOtherKeys {
		c.Status = removeNodeLists(c.Status, end.State()) // they are about the latest key
		c.Status = slices.Insert(c.Status, 0, cards.Remark{Text: "key: " + narrate.Clean(picture.Chart().Key)})
	}
	if picture.Compared == nil && picture.At.Step < end.Step {
		c.Status = slices.Insert(c.Status, 0, cards.Remark{Text: "looking back at step " + narrate.FormatCount(picture.At.Step)})
	}
}

// listStatusItems returns the items with which the status of a card of w ends.
func listStatusItems(w *engine.World) []network.StatusItem {
	return network.New(w).StatusForExport(&network.View{World: w})
}

// removeNodeLists returns the status line of w without the items that list nodes, such as the replicas of a key.
func removeNodeLists(status []cards.Remark, w *engine.World) []cards.Remark {
	items := listStatusItems(w)
	first := len(status) - len(items)
	for i, item := range slices.Backward(items) {
		if item.ListsNodes && first >= 0 {
			status = slices.Delete(status, first+i, first+i+1)
		}
	}
	return status
}

// copyPicture returns a card with the picture of c, and no text. Joining runs renumbers the shapes of each card, so
// the two share no indexes.
func copyPicture(c cards.Card) cards.Card {
	out := cards.Card{Picture: slices.Clone(c.Picture), Shapes: c.Shapes, Wide: c.Wide, High: c.High, Description: c.Description}
	if d := c.Landscape; d != nil {
		out.Landscape = &cards.Drawing{Picture: slices.Clone(d.Picture), Shapes: d.Shapes, Wide: d.Wide, High: d.High}
	}
	return out
}
