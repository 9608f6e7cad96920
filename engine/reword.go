package engine

import (
	"slices"

	"synod/engine/panel"
	"synod/engine/variant"
	"synod/engine/vocabulary"
)

// Reword is like [vocabulary.Reword], but leaves the keys and values of the run up to w as they are.
func (w *World) Reword(text string, words []vocabulary.OwnWord) string {
	return vocabulary.NewReplacer(words).Except(w.isInUserWord).Replace(text)
}

// rewordTexts applies the replacements to the protocol's rules, facts, limits, terms and help
// texts.
func (p *Protocol) rewordTexts(own []vocabulary.OwnWord) {
	if len(own) == 0 {
		return
	}
	words := vocabulary.NewReplacer(own)
	p.Rules, p.Facts, p.Limits = slices.Clone(p.Rules), slices.Clone(p.Facts), slices.Clone(p.Limits)
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, text := range []*string{&r.Name, &r.Did, &r.Why, &r.Off, &r.Breaks,
			&r.Decision, &r.Refusal, &r.Headline, &r.Reason, &r.Mark} {
			*text = words.Replace(*text)
		}
		r.Instead = r.Instead.FilterCopy(func(in *variant.Instead) bool {
			if in.Field != "holds" && in.Field != "stays" {
				in.Text = words.Replace(in.Text)
			}
			return true
		})
	}
	for i := range p.Facts {
		k := &p.Facts[i]
		for _, text := range []*string{&k.Says, &k.Predicate, &k.Headline, &k.Reason, &k.Mark} {
			*text = words.Replace(*text)
		}
	}
	for i := range p.Limits {
		p.Limits[i].Help = words.Replace(p.Limits[i].Help)
	}
	p.Terms = slices.Clone(p.Terms)
	for i := range p.Terms {
		p.Terms[i].Says = words.Replace(p.Terms[i].Says)
	}
	for i := range p.Roles {
		p.Roles[i].rewordHelp(words)
	}
}

func (r *Role) rewordHelp(words *vocabulary.Replacer) {
	r.Calls, r.Timers = slices.Clone(r.Calls), slices.Clone(r.Timers)
	for i := range r.Calls {
		r.Calls[i].Help = words.Replace(r.Calls[i].Help)
	}
	for i := range r.Timers {
		r.Timers[i].Help = words.Replace(r.Timers[i].Help)
	}
}

// withLabelWords returns a copy of the setup whose texts use the terminology of one paper or system, and cite
// its sources. The label set lists both.
func (s Setup) withLabelWords(set vocabulary.LabelSet) Setup {
	if len(set.Words) == 0 && len(set.Cites) == 0 {
		return s
	}
	words := vocabulary.NewReplacer(set.Words)

	s.Properties = slices.Clone(s.Properties)
	for i := range s.Properties {
		p := &s.Properties[i]
		p.replacers = []*vocabulary.Replacer{words}
		p.Name = words.Replace(p.Name)
		p.Short = words.Replace(p.Short)
		p.Statement = words.Replace(p.Statement)

		// A property such as linearizability comes from another paper altogether, and keeps that citation.
		if citations := keepCited(&set, p.Source); citations != "" {
			p.Source = citations
		}
	}

	s.Status = rewordStatus(s.Status, words)
	s.Needs = rewordNeeds(s.Needs, words)
	s.Notes = rewordAll(s.Notes, words)
	s.Panels = rewordPanels(s.Panels, words, false)
	return s
}

// rewordStatus wraps a status function so that the words in its texts are replaced. A nil function stays nil.
func rewordStatus(status func(*World) []Status, words *vocabulary.Replacer) func(*World) []Status {
	if status == nil {
		return nil
	}
	return func(w *World) []Status {
		items := slices.Clone(status(w))
		inState := words.Except(w.isInUserWord)
		for i := range items {
			items[i].Text = inState.Replace(items[i].Text)
			items[i].Short = inState.Replace(items[i].Short)
		}
		return items
	}
}

func rewordNeeds(needs []Need, words *vocabulary.Replacer) []Need {
	needs = slices.Clone(needs)
	for i := range needs {
		n, missing := &needs[i], needs[i].Missing
		n.Statement = words.Replace(n.Statement)
		n.Missing = func(w *World) []string { return rewordAll(missing(w), words.Except(w.isInUserWord)) }
	}
	return needs
}

func rewordAll(texts []string, words *vocabulary.Replacer) []string {
	texts = slices.Clone(texts)
	for i := range texts {
		texts[i] = words.Replace(texts[i])
	}
	return texts
}

// rewordPanels returns panels that apply the replacements to their titles, headers and paragraphs.
// Cells hold values, and are reworded only if includeValues is set.
func rewordPanels(panels []Panel, words *vocabulary.Replacer, includeValues bool) []Panel {
	panels = slices.Clone(panels)
	for i := range panels {
		p, draw := &panels[i], panels[i].Draw
		p.Title = words.Replace(p.Title)
		p.Draw = func(w *World, selected NodeID) panel.Doc {
			doc, inState := slices.Clone(draw(w, selected)), words.Except(w.isInUserWord)
			for i := range doc {
				doc[i] = rewordHeadings(doc[i], inState)
				if includeValues {
					doc[i] = rewordValues(doc[i], inState)
				}
			}
			return doc
		}
	}
	return panels
}

// rewordHeadings applies the replacements to a block's headers, and to paragraph spans that name no
// node.
func rewordHeadings(b panel.Block, words *vocabulary.Replacer) panel.Block {
	switch b := b.(type) {
	case panel.Text:
		b = slices.Clone(b)
		for i := range b {
			if b[i].Node == "" {
				b[i].Text = words.Replace(b[i].Text)
			}
		}
		return b
	case panel.Table:
		b.Head = rewordAll(b.Head, words)
		return b
	case panel.Grid:
		b.Columns = rewordAll(b.Columns, words)
		return b
	}
	return b
}

// rewordValues applies the replacements to a block's spans, cells and labels.
func rewordValues(b panel.Block, words *vocabulary.Replacer) panel.Block {
	switch b := b.(type) {
	case panel.Text:
		return panel.Text(rewordSpans(b, words))
	case panel.Table:
		b.Rows = slices.Clone(b.Rows)
		for i := range b.Rows {
			b.Rows[i] = rewordSpans(b.Rows[i], words)
		}
		return b
	case panel.Grid:
		b.Rows = slices.Clone(b.Rows)
		for i := range b.Rows {
			r := &b.Rows[i]
			r.Label.Text, r.Cells = words.Replace(r.Label.Text), rewordSpans(r.Cells, words)
		}
		return b
	case panel.Tree:
		return rewordTree(b, words)
	case panel.Plot:
		b.Title, b.From, b.To = words.Replace(b.Title), words.Replace(b.From), words.Replace(b.To)
		return b
	case panel.Bars:
		b.Title, b.Bars = words.Replace(b.Title), slices.Clone(b.Bars)
		for i := range b.Bars {
			b.Bars[i].Label.Text = words.Replace(b.Bars[i].Label.Text)
		}
		return b
	}
	return b
}

func rewordSpans(spans []panel.Span, words *vocabulary.Replacer) []panel.Span {
	spans = slices.Clone(spans)
	for i := range spans {
		spans[i].Text = words.Replace(spans[i].Text)
	}
	return spans
}

func rewordTree(t panel.Tree, words *vocabulary.Replacer) panel.Tree {
	t.Label.Text, t.Below = words.Replace(t.Label.Text), slices.Clone(t.Below)
	for i := range t.Below {
		t.Below[i] = rewordTree(t.Below[i], words)
	}
	return t
}
