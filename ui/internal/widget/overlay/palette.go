package overlay

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"synod/ui/canvas"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
)

// palette finds a command by fuzzy search and runs it.
type palette struct{ Picker[keymap.Command] }

// NewPalette returns the command palette.
func NewPalette(commands []keymap.Command) Paster {
	return &palette{NewPicker(commands, FilterCommands)}
}

func (p *palette) HandleKey(h Host, msg tea.KeyPressMsg) tea.Cmd {
	switch msg.String() {
	case "esc", "ctrl+p":
		return h.CloseOverlay()
	case "enter":
		return p.closeAndRun(h, p.Selected)
	}
	p.TypeKey(h, msg)
	return nil
}

func (p *palette) Click(h Host, target canvas.Target) tea.Cmd {
	if row, ok := target.(RowTarget); ok {
		return p.closeAndRun(h, int(row))
	}
	return h.CloseOverlay()
}

func (p *palette) closeAndRun(h Host, row int) tea.Cmd {
	h.CloseOverlay()
	if row >= len(p.Matches) {
		return nil
	}
	h.SetStatus("")
	return p.Matches[row].Run()
}

func (p *palette) Draw(h Host, c *canvas.Canvas) {
	const keyWidth, nameWidth = 7, 27
	w, rows := c.Size()
	inside, box := widget.CenterBox(c, "commands · type to search · enter runs · esc closes", min(w-4, 84), min(rows-4, 24))
	w, rows = inside.Size()
	p.DrawList(h, inside, box, rows-2, func(row *canvas.Canvas, cmd *keymap.Command, style canvas.Style) {
		row.TextMax(2, 0, keyWidth-1, cmd.Key, canvas.Select.Bold())
		row.TextMax(2+keyWidth, 0, nameWidth-1, cmd.Title(), style)
		row.TextMax(2+keyWidth+nameWidth, 0, w-3-keyWidth-nameWidth, cmd.Help, canvas.Plain)
	})
	inside.Text(1, rows-1, fmt.Sprintf("%d of %d · up and down select", len(p.Matches), len(p.All)), canvas.Frame)
}

// Base costs of the ways in which a typed word can match a command. A match at the start of a word
// of the name has none. The position of the match is added.
const (
	costSynonym     = 50
	costInsideWord  = 100
	costSubsequence = 200
	costHelp        = 1000
)

// FilterCommands returns the commands that match every typed word, best first.
func FilterCommands(all []keymap.Command, typed string) []keymap.Command {
	words := textsearch.Fields(typed)
	if len(words) == 0 {
		return all
	}
	type match struct {
		command keymap.Command
		cost    int
	}
	var matches []match
	for _, c := range all {
		if cost, ok := commandCost(c, words); ok {
			matches = append(matches, match{c, cost})
		}
	}
	slices.SortStableFunc(matches, func(a, b match) int { return a.cost - b.cost })
	commands := make([]keymap.Command, len(matches))
	for i, m := range matches {
		commands[i] = m.command
	}
	return commands
}

// commandCost sums the cost of finding each word in the command's name, title, synonyms or help.
func commandCost(c keymap.Command, words []string) (total int, ok bool) {
	name, help := strings.ToLower(c.Name), strings.ToLower(c.Help)
	for _, word := range words {
		cost, ok := nameCost(name, word)
		if title, found := nameCost(strings.ToLower(c.Title()), word); found && (!ok || title < cost) {
			cost, ok = title, true
		}
		if (!ok || cost >= costInsideWord) && strings.Contains(" "+keymap.Synonyms[name], " "+word) {
			cost, ok = costSynonym, true
		}
		if !ok {
			at := strings.Index(help, word)
			if at < 0 {
				return 0, false
			}
			cost = costHelp + at
		}
		total += cost
	}
	return total, true
}

// nameCost returns the cost of finding a word in a name. It reports false if the word's letters
// do not occur there in order.
func nameCost(name, word string) (int, bool) {
	if at := strings.Index(name, word); at >= 0 {
		if at > 0 && !unicode.IsPunct(rune(name[at-1])) && name[at-1] != ' ' {
			return costInsideWord + at, true
		}
		return at, true
	}
	cost, at := costSubsequence, 0
	for _, r := range word {
		i := strings.IndexRune(name[at:], r)
		if i < 0 {
			return 0, false
		}
		cost += i
		at += i + len(string(r))
	}
	return cost, true
}
