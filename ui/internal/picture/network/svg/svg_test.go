package svg_test

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/svg"
)

// parse returns the attributes of each element of a document, and its text.
func parse(t *testing.T, document string) (elements []map[string]string, text string) {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(document))
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return elements, text
		} else if err != nil {
			t.Fatalf("%v in\n%s", err, document)
		}
		switch token := token.(type) {
		case xml.StartElement:
			attributes := map[string]string{"": token.Name.Local}
			for _, a := range token.Attr {
				attributes[a.Name.Local] = a.Value
			}
			elements = append(elements, attributes)
		case xml.CharData:
			text += string(token)
		}
	}
}

func TestGroupNamesItsParts(t *testing.T) {
	w, err := engine.New(presets.Protocols().Find("paxos"), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	p, err := timeline.New(w).Take(engine.Choice{Verb: engine.CallOp, From: "P1", Kind: "propose", Key: "pear"})
	if err != nil {
		t.Fatal(err)
	}
	elements, text := parse(t, svg.Group(network.New(w).Layout(&network.View{At: p}, 120, 26), svg.Light))
	hosts, chips := 0, 0
	for _, e := range elements {
		if e["data-host"] != "" {
			hosts++
		}
		if e["data-choice"] == "" {
			continue
		}
		c, err := engine.ParseChoice(e["data-choice"])
		chips++
		if err != nil || p.World.Legal(c) != nil || !strings.HasPrefix(e["data-path"], "M") || e["data-to"] != string(c.To) {
			t.Errorf("got chip %v, want a legal choice and its route", e)
		}
	}
	if want := len(w.System().Hosts()); hosts != want || chips != 3 || !strings.Contains(text, "Prepare 1.P1") {
		t.Errorf("got %d cards, %d chips and the text %q; want %d cards and 3 chips labelled Prepare 1.P1", hosts, chips, text, want)
	}
}

func TestUserTextStaysText(t *testing.T) {
	const hostile = `"><script>&`
	text := network.Text{Line: network.Line{{Text: hostile}}}
	pic := &network.Picture{W: 20, H: 5, Marks: []network.Mark{{Text: text}}, Cards: []network.Card{{
		Host: hostile, Texts: []network.Text{text},
		Footer: network.Mark{Text: text, Target: network.Target{Choice: engine.Choice{Verb: engine.CrashHost, From: hostile}}},
	}}}
	elements, got := parse(t, svg.Group(pic, svg.Dark))
	for _, e := range elements {
		if e[""] == "script" {
			t.Error("got a script element, want text")
		}
	}
	if strings.Count(got, hostile) != 3 {
		t.Errorf("got the text %q, want %q three times", got, hostile)
	}
}

func TestClosedPathKeepsItsShape(t *testing.T) {
	loop := network.Path{{X: 2, Y: 0}, {X: 4, Y: 2}, {X: 2, Y: 4}, {X: 0, Y: 2}, {X: 2, Y: 0}}
	pic := &network.Picture{Links: []network.Link{{Path: loop, Weight: network.Idle}}}
	if got, want := svg.Group(pic, svg.Light), "M9 0L18 9L9 18L0 9L9 0"; !strings.Contains(got, want) {
		t.Errorf("got %s, want the path %s", got, want)
	}
}
