package site

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
)

// writeFrontPage writes index.html. It also forwards addresses such as index.html#first-steps@7,
// before anything else loads.
func (b *builder) writeFrontPage(out io.Writer) error {
	routes := map[string]string{}
	for _, l := range b.lessons {
		routes[l.ID] = "lesson/" + l.ID + ".html"
	}
	for _, s := range b.scenarios {
		routes[s.name] = "scenario/" + s.address()
	}
	text, err := json.Marshal(routes)
	if err != nil {
		return err
	}
	ways := wayIn("play.html", "Play", "Run a cluster", "Pick a protocol, crash a node, drop messages and partition the network.")
	if n := len(b.lessons); n > 0 {
		ways += wayIn(lessonIndexPage, "Learn", prose.Count(n, "lesson", "lessons"), "One idea at a time, each with questions and an exercise.")
	}
	if n := len(b.scenarios); n > 0 {
		ways += wayIn(scenarioIndexPage, "Browse", prose.Count(n, "scenario", "scenarios"),
			"Narrated runs to step through: how protocols work, and how they fail.")
	}
	head := fmt.Sprintf("<script src=\"%sstart.js\" data-routes='%s'></script>\n",
		assetFolder, strings.NewReplacer("&", "&amp;", "'", "&#39;").Replace(string(text)))
	return b.writeClusterPage(out, page{
		title: "Paxos, Raft and quorums, one message at a time",
		body:  "front.html",
		head:  head,
		parts: map[string]string{"ways": ways, "sequels": b.listSequels()},
	})
}

// wayIn returns one of the front page's large links.
func wayIn(address, name, label, about string) string {
	return fmt.Sprintf("<a href=\"%s\" id=\"%s\"><b>%s</b> <span>%s</span> <small>%s</small></a>\n",
		address, strings.ToLower(name), name, label, about)
}

func (b *builder) writePlayPage(out io.Writer) error {
	aliases := map[string]string{}
	for _, l := range playbook.Listings() {
		aliases[l.Protocol] = strings.Join(l.Aliases, " ")
	}

	var options strings.Builder
	addOption := func(name, title string, p *engine.Protocol) {
		hasLeader := slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Leads != nil })
		fmt.Fprintf(&options, "<option value=\"%s\" data-aliases=\"%s\" data-leader=\"%t\">%s</option>\n",
			html.EscapeString(name), aliases[name], hasLeader, html.EscapeString(narrate.Clean(title)))
	}
	for _, p := range presets.Protocols() {
		if !p.Outside {
			addOption(p.Name, p.Title, p)
		}
	}
	for _, system := range playbook.Systems() {
		addOption(system.Name, system.Title, presets.Protocols().Find(system.Protocol))
	}
	return b.writeClusterPage(out, page{title: "Play", body: "play.html", parts: map[string]string{"protocols": options.String()}})
}

// writeClusterPage writes a page that plays the demo until the program has loaded.
func (b *builder) writeClusterPage(out io.Writer, p page) error {
	demo, err := b.demo()
	if err != nil {
		return err
	}
	first := &demo.Portrait[0]
	p.data, p.scripts = demo, []string{"storage.js", "program.js", "play.js"}
	p.parts["picture"] = staticPicture(first.Drawing, demo.Shapes, first.Description)
	return b.writePage(out, p)
}
