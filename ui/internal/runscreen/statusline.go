package runscreen

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/keymap"
	"synod/ui/internal/network"
	"synod/ui/internal/network/terminal"
	"synod/ui/pane"
)

// statusItem is a part of the status line.
type statusItem struct {
	long, short network.Line // short is nil if the item can only be left out
	rank        int          // items of a higher rank are shortened and left out first
	action      string       // what a click on it does, or ""
}

// The ranks of status items.
const (
	rankAlarm = iota
	rankPosition
	rankCluster
	rankInvariant
	rankDetail
	rankTrivia
)

const statusSeparator = " · "

func textItem(text string, style network.Style, rank int) statusItem {
	return statusItem{long: network.Line{{Text: text, Style: style}}, rank: rank}
}

// drawStatusLine draws the title and the state of playback, and at the right as much about the
// cluster and the run as fits.
func (s *Screen) drawStatusLine(c *canvas.Canvas) {
	const minTitleWidth = 14
	w, _ := c.Size()
	title := s.run.View.Title
	badge, style := s.playbackBadge()
	room := w - 4 - canvas.Width(badge) - min(1, len(badge))
	items := fitStatusItems(s.statusItems(), room-min(canvas.Width(title), minTitleWidth), room-canvas.Width(title))
	x := c.TextMax(1, 0, room-statusWidth(items), title, canvas.Plain.Bold())
	c.Aim(s.buttonFor("play")).Text(x+1, 0, badge, style)
	x = w - 1 - statusWidth(items)
	for i, item := range items {
		if i > 0 {
			x = c.Text(x, 0, statusSeparator, canvas.Frame)
		}
		x = terminal.DrawLine(c.Aim(s.buttonFor(item.action)), x, 0, item.long)
	}
}

// buttonFor returns the click target that presses an action's key, or nil.
func (s *Screen) buttonFor(action string) canvas.Target {
	if b := s.Keys().Find(action); b != nil && len(b.Keys()) > 0 {
		return keymap.Button(b.FirstKey())
	}
	return nil
}

func statusWidth(items []statusItem) int {
	width := max(0, len(items)-1) * canvas.Width(statusSeparator)
	for _, item := range items {
		width += item.long.Width()
	}
	return width
}

// fitStatusItems returns the items that fit, chosen by rank, each in its long or short form. They must
// fit in the spare cells beside the whole title; only those above details may take up to most.
func fitStatusItems(items []statusItem, most, spare int) []statusItem {
	fitted, used := make([]statusItem, len(items)), -canvas.Width(statusSeparator)
	for rank := rankAlarm; rank <= rankTrivia; rank++ {
		for i, item := range items {
			if item.rank != rank {
				continue
			}
			start, limit := used+canvas.Width(statusSeparator), spare
			if rank < rankDetail {
				limit = most
			}
			if width := start + item.long.Width(); item.short != nil && (width > limit || width > spare && rank != rankAlarm) {
				item.long = item.short
			}
			if end := start + item.long.Width(); end <= limit {
				fitted[i], used = item, end
			}
		}
	}
	return slices.DeleteFunc(fitted, func(item statusItem) bool { return item.long == nil })
}

// playbackBadge returns the label that shows whether the run is moving; "" for a script at rest.
func (s *Screen) playbackBadge() (string, canvas.Style) {
	r, speed := s.run, ""
	if r.View.Speed != 1 {
		speed = formatSpeed(r.View.Speed) + " "
	}
	switch {
	case s.playing && r.Timed() && !r.IsReplaying():
		return " ▶ running " + speed, canvas.Good.Bold().Reverse()
	case s.playing && r.Timed():
		return " ▶ replaying " + speed, canvas.Good.Bold().Reverse()
	case s.playing:
		return " ▶ playing " + speed, canvas.Good.Bold().Reverse()
	case r.Timed():
		return " ‖ paused ", canvas.Select.Bold().Reverse()
	}
	return "", canvas.Plain
}

// statusItems returns all parts of the status line, from left to right.
func (s *Screen) statusItems() (items []statusItem) {
	r, v := s.run, &s.run.View
	if off := v.World.System().Config().Off; len(off) > 0 {
		item := textItem("OFF: "+strings.Join(off, ", "), network.Danger, rankCluster)
		item.short, item.action = network.Line{{Text: "rules OFF: " + strconv.Itoa(len(off)), Style: network.Danger}}, "rule"
		items = append(items, item)
	}
	if mutations := v.World.System().Config().Mutations; len(mutations) > 0 {
		items = append(items, mutationsItem(mutations))
	}
	if s.showsNetworkLayout() { // the other layouts have panes for this
		items = append(items, s.clusterItems()...)
	}
	items = append(items, s.budgetItems()...)
	if r.Timed() && !r.IsReplaying() && (!r.Running || !s.showsNetworkLayout()) {
		item := textItem(s.describeClients(), network.Muted, rankDetail)
		item.action = "clients"
		items = append(items, item)
	}
	return append(items, s.positionItems()...)
}

// mutationsItem warns that the servers do not run the protocol as it is published.
func mutationsItem(mutations []engine.Mutation) statusItem {
	var names []string
	for _, m := range mutations {
		names = append(names, m.Name)
	}
	item := textItem("MUTATED: "+strings.Join(names, ", "), network.Danger, rankCluster)
	item.short = network.Line{{Text: "MUTATED", Style: network.Danger}}
	return item
}

// clusterItems returns the protocol's summary of the cluster, and one invariant.
func (s *Screen) clusterItems() (items []statusItem) {
	var contradicted []string
	for _, item := range s.run.Network().Status(s.run.NetworkView(&s.run.View)) {
		rank := rankCluster
		if item.Short == nil {
			rank = rankDetail
		}
		items, contradicted = append(items, statusItem{long: item.Long, short: item.Short, rank: rank}), append(contradicted, item.Property)
	}
	if item, ok := invariantItem(&s.run.View, contradicted); ok {
		items = append(items, item)
	}
	return items
}

// invariantItem returns the first invariant that is violated, or else the one that the run is about.
// It returns false rather than show a check mark that the rest of the line contradicts.
func invariantItem(v *pane.View, contradicted []string) (statusItem, bool) {
	at, sys := v.Point, v.World.System()
	if v.Held && at.Parent != nil {
		at = at.Parent
	}
	properties := sys.Properties()
	i := slices.IndexFunc(at.Score, func(t engine.Tally) bool { return t.State() == engine.Broken })
	if i < 0 {
		i = slices.IndexFunc(properties, func(p engine.Property) bool { return p.ID == sys.Config().About && !p.Sometimes })
	}
	if i < 0 {
		i = slices.IndexFunc(properties, func(p engine.Property) bool { return !p.Sometimes })
	}
	if i < 0 || v.Covered&pane.CoverProperties != 0 {
		return statusItem{}, false
	}
	p, state := &properties[i], at.Score[i].State()
	item := statusItem{rank: rankInvariant, action: "pane"}
	switch {
	case state == engine.Broken:
		name := p.Name
		if strings.Contains(name, " ") { // a phrase would run into the next word
			name = "‘" + name + "’"
		}
		item.rank, item.long = rankAlarm, network.Line{{Text: " ✗ " + cmp.Or(p.Breach, name+" violated") + " ", Style: network.Danger | network.Bold | network.Filled}}
		item.short = network.Line{{Text: " ✗ violation ", Style: item.long[0].Style}}
	case state == engine.Unjudged && p.Off == "":
		item.long = network.Line{{Text: p.Name + " not judged", Style: network.Select}}
	case state == engine.Held && !slices.Contains(contradicted, p.ID):
		item.long = network.Line{{Text: p.Name + " ", Style: network.Muted}, {Text: "✓", Style: network.Good | network.Bold}}
	}
	return item, item.long != nil
}

// budgetItems returns the faults that are left, where their number is limited.
func (s *Screen) budgetItems() (items []statusItem) {
	if s.run.Free || s.run.Timed() {
		return nil
	}
	crashes, drops, _, _ := s.run.View.World.FaultsLeft()
	if crashes > 0 {
		items = append(items, textItem("crashes left "+strconv.Itoa(crashes), network.Muted, rankDetail))
	}
	if drops > 0 {
		items = append(items, textItem("drops left "+strconv.Itoa(drops), network.Muted, rankDetail))
	}
	return items
}

// positionItems returns the step and the branch, and whether the run is shared or recorded.
func (s *Screen) positionItems() (items []statusItem) {
	r, v := s.run, &s.run.View
	add := func(text string, rank int) {
		if text != "" {
			items = append(items, textItem(text, network.Plain, rank))
		}
	}
	add(cmp.Or(s.config.Follower.SyncStatus(), s.config.Lecture.AudienceStatus()), rankAlarm)
	if end := r.End(); r.Timed() && end == v.Point.Step {
		add("step "+strconv.Itoa(end), rankPosition)
	} else {
		add(fmt.Sprintf("step %d of %d", v.Point.Step, end), rankPosition)
	}
	if len(r.Time.Branches()) > 1 {
		add("branch "+v.Point.Branch.Name, rankCluster)
		items[len(items)-1].action = "tree"
	}
	if !s.inFog() && !v.Held && v.Covered&pane.CoverSentence == 0 {
		add(v.Point.Name, rankDetail)
	}
	switch {
	case r.Timed():
	case r.Free:
		add("free play", rankCluster)
	case v.Detour:
		add("off the script", rankCluster)
	}
	add(s.playlist.Position(), rankCluster)
	if r.Score.All > 0 {
		add(r.Score.String(), rankCluster)
	}
	switch {
	case r.Record.Wrong != nil:
		items = append(items, textItem("✗ not recorded", network.Danger, rankAlarm))
	case v.Record != "":
		items = append(items, textItem("● rec", network.Muted, rankTrivia))
	}
	return items
}
