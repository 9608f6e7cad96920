package runscreen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/widget/keymap"
	"synod/ui/pane"
	"synod/ui/show"
)

// statusItem is a part of the status line.
type statusItem struct {
	long, short network.Line // short is nil if the item can only be left out
	rank        int          // items of a higher rank are shortened and left out first
	yields      bool         // it is shortened to leave room for the position
	action      string       // what a click on it does, or ""
}

// The ranks of status items.
const (
	rankAlarm = iota
	rankCondition
	rankPosition
	rankCluster
	rankInvariant // from here on, an item never takes room from the title
	rankDetail
	rankTrivia
)

const statusSeparator = " · "

// minTitleWidth is the room that a truncated title needs.
const minTitleWidth = 14

// maxRuleListWidth is the width beyond which the rules that are off would crowd out a real system's state.
const maxRuleListWidth = 32

// positionWidth is the room for a separator and "step 100 of 100".
const positionWidth = 18

func textItem(text string, style network.Style, rank int) statusItem {
	return statusItem{long: network.Line{{Text: text, Style: style}}, rank: rank}
}

// drawStatusLine draws the title and the state of playback, and at the right as much about the
// cluster and the run as fits.
func (f *frame) drawStatusLine(c *canvas.Canvas) {
	w, _ := c.Size()
	cluster := f.clusterStatus()
	badge, style := f.playbackBadge(cluster)
	room := w - 4 - canvas.Width(badge) - min(1, len(badge)) // without the margins and the gaps
	title, items := f.fitTitle(f.statusItems(cluster), room)

	x := c.TextMax(1, 0, room-statusWidth(items), title, canvas.Plain.Bold())
	c.Aim(f.buttonFor("play")).Text(x+1, 0, badge, style)

	x = w - 1 - statusWidth(items)
	for i, item := range items {
		if i > 0 {
			x = c.Text(x, 0, statusSeparator, canvas.Frame)
		}
		x = terminal.DrawLine(c.Aim(f.buttonFor(item.action)), x, 0, item.long)
	}
}

// fitTitle returns the fullest title that leaves room for the important items, and the items that fit beside it.
func (f *frame) fitTitle(all []statusItem, room int) (title string, items []statusItem) {
	short, least := f.shortTitle()
	system := f.Run.Network().SystemName()
	prefix := ""
	wordings := [][]statusItem{all}
	if system != "" {
		prefix = system + statusSeparator
		least = max(least, canvas.Width(system))
		wordings = append(wordings, shortenConditions(all)) // to make up for the prefix
	}

	full := prefix + f.Run.View.Title
	for _, title = range []string{full, prefix + short} {
		for _, wording := range wordings {
			items = fitStatusItems(wording, room-least, room-canvas.Width(title))
			if canvas.Width(title) <= room-statusWidth(items) {
				return title, items
			}
		}
	}

	// Neither fits. The caller truncates the title, but a system's name is not followed by a mere fragment.
	switch {
	case system == "":
		return short, items
	case f.Run.Scenario == "" && room-statusWidth(items) >= canvas.Width(prefix)+minTitleWidth:
		return full, items
	}
	return system, items
}

// shortenConditions returns the items with each standing condition in its short form, such as "1 rule off".
func shortenConditions(items []statusItem) []statusItem {
	items = slices.Clone(items)
	for i, item := range items {
		if item.rank == rankCondition && item.short != nil {
			items[i].long = item.short
		}
	}
	return items
}

// shortTitle returns what replaces a title that does not fit, and the room that the status must leave for
// it. That is the name of a built-in scenario or of the protocol. Any other title is truncated.
func (f *frame) shortTitle() (short string, least int) {
	p := f.Run.View.World.System().Protocol()
	title, _, _ := strings.Cut(f.Run.View.Title, script.OverridesInTitle)
	if name := f.Run.Scenario; name != "" {
		return name, min(len(name), canvas.Width(f.Run.View.Title))
	}
	if title != p.Title {
		return f.Run.View.Title, min(canvas.Width(f.Run.View.Title), minTitleWidth)
	}
	short = p.Name
	for word := range strings.FieldsSeq(title) {
		word = strings.Trim(word, "()")
		if strings.EqualFold(word, p.Name) {
			short = word
		}
	}
	return short, min(canvas.Width(short), minTitleWidth)
}

// buttonFor returns the click target that presses an action's key, or nil.
func (f *frame) buttonFor(action string) canvas.Target {
	if b := f.keys.Find(action); b != nil && len(b.Keys()) > 0 {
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
// fit in the spare cells beside the whole title; only those above invariants may take up to most.
func fitStatusItems(items []statusItem, most, spare int) []statusItem {
	fitted, used := make([]statusItem, len(items)), -canvas.Width(statusSeparator)
	isTight := statusWidth(slices.DeleteFunc(slices.Clone(items), func(item statusItem) bool { return item.rank > rankInvariant })) > spare
	for rank := rankAlarm; rank <= rankTrivia; rank++ {
		for i, item := range items {
			if item.rank != rank {
				continue
			}
			start, limit := used+canvas.Width(statusSeparator), spare
			if rank < rankInvariant {
				limit = most
			}
			if width := start + item.long.Width(); item.short != nil && (width > limit || ((width > spare || isTight) && rank > rankCondition) || (item.yields && width+positionWidth > limit)) {
				item.long = item.short
			}
			if end := start + item.long.Width(); end <= limit {
				fitted[i], used = item, end
			}
		}
	}
	return slices.DeleteFunc(fitted, func(item statusItem) bool { return item.long == nil })
}

// playbackBadge returns the label that shows whether the run is moving, and else why not; "" for a
// script at rest.
func (f *frame) playbackBadge(cluster []network.StatusItem) (string, canvas.Style) {
	r, speed := f.Run, ""
	if r.View.Speed != 1 {
		speed = formatSpeed(r.View.Speed) + " "
	}
	switch step := f.plan.viewed; {
	case step != nil && step.Action != "" && f.plan.form != frameForm: // the network has a row for it
		return " " + step.Action + " ", canvas.Danger.Bold().Reverse()
	case f.isExport:
		return "", canvas.Plain
	case !f.isMoving && (r.Timed() || f.isPlaying):
		return " ‖ paused ", canvas.Select.Bold().Reverse()
	case !f.isMoving:
		return "", canvas.Plain
	case !r.Timed():
		return " ▶ playing " + speed, canvas.Good.Bold().Reverse()
	case r.IsReplaying() && !r.IsInWhatIf():
		return " ▶ replaying " + speed, canvas.Good.Bold().Reverse()
	case len(cluster) > 0 && cluster[0].Condition == network.Blocked:
		return " ■ blocked " + speed, canvas.Danger.Bold().Reverse()
	case r.Idle():
		return " ○ idle " + speed, canvas.Plain.Bold().Reverse()
	}
	return " ▶ running " + speed, canvas.Good.Bold().Reverse()
}

// statusItems returns all parts of the status line, from left to right.
func (f *frame) statusItems(cluster []network.StatusItem) (items []statusItem) {
	system := f.Run.Network().SystemName()

	// A script opens with its title, unless a system's name and a warning leave no room for the quorum sizes.
	isCrowded := system != "" && len(cluster) > 0 && cluster[0].Condition != network.NoCondition
	opensWithTitle := f.Run.View.Point.Parent == nil && !f.Run.Timed() && !isCrowded

	var contradicted []string
	for _, c := range cluster {
		item := statusItem{long: c.Long, short: c.Short, rank: rankCluster}
		switch {
		case c.Condition == network.RuleOff:
			item.rank, item.action = rankCondition, "rule"
			if system != "" && c.Long.Width() > maxRuleListWidth {
				item.long = c.Short
			}
			item.yields = f.plan.form != frameForm || f.isFollower // the step is in this line too
		case c.Condition != network.Mutated && (f.plan.local || (f.plan.form != frameForm && !f.Run.Timed() && f.plan.outcome() == nil)):
			continue // no node knows it, and a comparison has it for each run
		case c.Condition != network.NoCondition:
			item.rank = rankCondition
		case f.plan.form != frameForm && f.plan.outcome() == nil:
			continue
		case c.Short == nil, opensWithTitle:
			item.rank = rankDetail
		case c.IsRoutine && system != "": // its name has already taken room from the title
			item.rank = rankInvariant
		}
		items = append(items, item)
		contradicted = append(contradicted, c.Property)
	}
	invariant, ok := invariantItem(&f.Run.View, contradicted)
	if ok && f.plan.form == frameForm && !f.plan.local {
		items = append(items, invariant)
	}
	return slices.Concat(items, f.budgetItems(), f.settingItems(), f.positionItems())
}

// settingItems returns the settings of the simulation that differ from their defaults.
func (f *frame) settingItems() (items []statusItem) {
	r := f.Run
	add := func(differs bool, name, action string) {
		if differs {
			item := textItem(strings.TrimSpace(name+" "+switchValues(r)[name]), network.Plain, rankCluster) // so it never displaces the quorum sizes
			item.action = action
			items = append(items, item)
		}
	}
	if !r.Timed() {
		return nil
	}
	add(r.View.Speed != 1 && !f.isMoving, "speed", "faster") // else the badge has it
	add(r.Sim.Latency != sim.DefaultLatency, "latency", "latency")
	if !r.IsReplaying() {
		add(r.Sim.Loss > 0 && !f.Run.HasFIFOLinks(), "loss", "loss")
		add(!r.Sim.Clients && f.isMoving && r.Challenge().Challenge == nil, "clients", "clients")
		if r.Sim.Slow != nil {
			add(true, r.Sim.Slow.Name, "change")
		}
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
	i := append(show.Violations(at), -1)[0]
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
func (f *frame) budgetItems() (items []statusItem) {
	if f.Run.Free || f.Run.Timed() || f.Run.IsInWhatIf() {
		return nil
	}
	crashes, drops, _, _ := f.Run.View.World.FaultsLeft()
	if crashes > 0 {
		items = append(items, textItem("crashes left "+strconv.Itoa(crashes), network.Muted, rankDetail))
	}
	if drops > 0 {
		items = append(items, textItem("drops left "+strconv.Itoa(drops), network.Muted, rankDetail))
	}
	return items
}

// positionItems returns the step and the branch, and whether the run is shared or recorded.
func (f *frame) positionItems() (items []statusItem) {
	r, v := f.Run, &f.Run.View
	add := func(text string, rank int) {
		if text != "" {
			items = append(items, textItem(text, network.Plain, rank))
		}
	}
	add(f.lecture, rankAlarm)
	if f.plan.form != frameForm || f.isFollower { // there it is beside the timeline, but it also says how far behind a follower is
		add(describePosition(v.Point.Step, r.End(), r.Timed()), rankPosition)
	}
	if len(r.Time.Branches()) > 1 && !r.FollowsScenario() { // that narrates its own branches
		add("branch "+r.Time.CurrentBranch().Name, rankCluster)
		items[len(items)-1].action = "tree"
	}
	if !f.plan.inFog && !v.Held && v.Covered&pane.CoverSentence == 0 {
		add(v.Point.Name, rankDetail)
	}
	switch {
	case r.IsInWhatIf():
		items = append(items, textItem("what-if", network.Select|network.Bold, rankAlarm))
	case r.Timed():
	case r.Free:
		add("free play", rankCluster)
	case v.Detour:
		add("off the script", rankCluster)
	}
	add(f.position, rankCluster)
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
