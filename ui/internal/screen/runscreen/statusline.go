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

	const margins, gapBeforeItems = 2, 2
	room := w - margins - gapBeforeItems // for the title and the items
	if badge != "" {
		room -= 1 + canvas.Width(badge)
	}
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

// fitTitle divides room between the title and the items. It tries the full title and then the short one. A real
// system's name goes before the title, as in "etcd · TITLE", and conditions are shortened to make up for it.
func (f *frame) fitTitle(all []statusItem, room int) (title string, items []statusItem) {
	short, reservedForTitle := f.shortTitle()
	system := f.Run.Network().SystemName()
	prefix := ""
	itemLists := [][]statusItem{all}
	if system != "" {
		prefix = system + statusSeparator
		reservedForTitle = max(reservedForTitle, canvas.Width(system))
		itemLists = append(itemLists, shortenConditions(all))
	}

	// Important items may take all but the reserved cells, so a title does not always fit beside them.
	full := prefix + f.Run.View.Title
	for _, candidate := range []string{full, prefix + short} {
		besideTitle := room - canvas.Width(candidate)
		for _, list := range itemLists {
			items = fitStatusItems(list, room-reservedForTitle, besideTitle)
			if statusWidth(items) <= besideTitle {
				return candidate, items
			}
		}
	}

	// Neither title fits. The items of the last attempt stay, and the caller truncates the title.
	if system == "" {
		return short, items
	}
	isUsersRun := f.Run.Scenario == ""
	isReadableIfTruncated := room-statusWidth(items) >= canvas.Width(prefix)+minTitleWidth
	if isUsersRun && isReadableIfTruncated {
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

// shortTitle returns what replaces a title that does not fit, and the cells that the status must leave for it.
// A built-in scenario or a protocol is shown by name. The user's own title stays, and is truncated later.
func (f *frame) shortTitle() (short string, reserved int) {
	full := f.Run.View.Title
	if name := f.Run.Scenario; name != "" {
		return name, min(len(name), canvas.Width(full))
	}

	protocol := f.Run.View.World.System().Protocol()
	withoutSettings, _, _ := strings.Cut(full, script.OverridesInTitle)
	short = full
	if withoutSettings == protocol.Title {
		short = capitalizeAsIn(protocol.Title, protocol.Name)
	}
	return short, min(canvas.Width(short), minTitleWidth)
}

// capitalizeAsIn returns name as title writes it, such as "Raft" for "raft", or unchanged if title lacks it.
func capitalizeAsIn(title, name string) string {
	spelling := name
	for word := range strings.FieldsSeq(title) {
		word = strings.Trim(word, "()")
		if strings.EqualFold(word, name) {
			spelling = word
		}
	}
	return spelling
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
	// A viewer of a replay sees the recorded action here, except in the usual layout, which has a row for it.
	if step := f.plan.viewed; step != nil && step.Action != "" && f.plan.form != frameForm {
		return " " + step.Action + " ", canvas.Danger.Bold().Reverse()
	}

	r := f.Run
	speed := ""
	if r.View.Speed != 1 {
		speed = formatSpeed(r.View.Speed) + " "
	}
	runsByItself := r.Timed() || f.isPlaying // a playing script stops moving while a dialog is open

	switch {
	case f.isExport:
		return "", canvas.Plain
	case !f.isMoving && runsByItself:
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

	// At the start of a script, the title matters more than the cluster's state, such as the quorum sizes. But
	// beside a system's name and a warning, that state would then not be shown at all.
	isAtScriptStart := f.Run.View.Point.Parent == nil && !f.Run.Timed()
	hasWarning := len(cluster) > 0 && cluster[0].Condition != network.NoCondition
	isCrowded := system != "" && hasWarning
	favorsTitle := isAtScriptStart && !isCrowded

	var contradicted []string // the properties that must not get a check mark beside these items
	for _, c := range cluster {
		if f.showsClusterItem(c.Condition) {
			items = append(items, f.rankClusterItem(c, system != "", favorsTitle))
			contradicted = append(contradicted, c.Property)
		}
	}

	invariant, ok := invariantItem(&f.Run.View, contradicted)
	if ok && f.plan.form == frameForm && !f.plan.local {
		items = append(items, invariant)
	}
	return slices.Concat(items, f.budgetItems(), f.settingItems(), f.positionItems())
}

// showsClusterItem reports whether the status line has the items about the cluster with that condition.
func (f *frame) showsClusterItem(condition network.Condition) bool {
	if altersProtocol := condition == network.RuleOff || condition == network.Mutated; altersProtocol {
		return true
	}
	if f.plan.local { // no single node knows the state of the cluster
		return false
	}

	// The usual layout and the outcome of a what-if show every item. The others only warn about a running cluster.
	showsAll := f.plan.form == frameForm || f.plan.outcome() != nil
	isWarning := condition != network.NoCondition
	return showsAll || (isWarning && f.Run.Timed())
}

// rankClusterItem returns an item about the cluster with its rank, which decides what is left out of a short
// line. namesSystem says that the line starts with a real system's name, and so has less room.
func (f *frame) rankClusterItem(c network.StatusItem, namesSystem, favorsTitle bool) statusItem {
	item := statusItem{long: c.Long, short: c.Short}
	isOptional := c.Short == nil

	switch {
	case c.Condition == network.RuleOff:
		item.rank = rankCondition
		item.action = "rule"
		item.yields = f.hasStepInStatusLine() // the list of rules must not crowd the step out
		if namesSystem && c.Long.Width() > maxRuleListWidth {
			item.long = c.Short
		}
	case c.Condition != network.NoCondition:
		item.rank = rankCondition
	case isOptional || favorsTitle:
		item.rank = rankDetail
	case c.IsRoutine && namesSystem:
		item.rank = rankInvariant // the best rank that takes no room from the title
	default:
		item.rank = rankCluster
	}
	return item
}

// hasStepInStatusLine reports whether the status line says "step 3 of 9". The usual layout has that beside the
// timeline instead. A student who follows a lecture always gets it, to see how far the presenter is ahead.
func (f *frame) hasStepInStatusLine() bool {
	return f.plan.form != frameForm || f.isFollower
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

// positionItems returns where the user is: in a live lecture, in the run, in the playlist and in a quiz. Last
// comes whether the run is recorded.
func (f *frame) positionItems() (items []statusItem) {
	r, v := f.Run, &f.Run.View
	add := func(text string, style network.Style, rank int) {
		if text != "" {
			items = append(items, textItem(text, style, rank))
		}
	}

	add(f.lecture, network.Plain, rankAlarm)
	if f.hasStepInStatusLine() {
		add(describePosition(v.Point.Step, r.End(), r.Timed()), network.Plain, rankPosition)
	}

	// A built-in scenario explains its branches in its narration, and needs no names for them.
	if len(r.Time.Branches()) > 1 && !r.FollowsScenario() {
		branch := textItem("branch "+r.Time.CurrentBranch().Name, network.Plain, rankCluster)
		branch.action = "tree"
		items = append(items, branch)
	}

	// The name of a point, such as "chosen", could give away what the screen hides.
	hidesPartOfStep := f.plan.inFog || v.Held || v.Covered&pane.CoverSentence != 0
	if !hidesPartOfStep {
		add(v.Point.Name, network.Plain, rankDetail)
	}

	switch {
	case r.IsInWhatIf():
		add("what-if", network.Select|network.Bold, rankAlarm)
	case r.Timed(): // the playback badge already shows that the cluster runs by itself
	case r.Free:
		add("free play", network.Plain, rankCluster)
	case v.Detour:
		add("off the script", network.Plain, rankCluster)
	}

	add(f.placeInPlaylist, network.Plain, rankCluster)
	if r.Score.All > 0 {
		add(r.Score.String(), network.Plain, rankCluster)
	}

	switch {
	case r.Record.Wrong != nil:
		add("✗ not recorded", network.Danger, rankAlarm)
	case v.Record != "":
		add("● rec", network.Muted, rankTrivia)
	}
	return items
}
