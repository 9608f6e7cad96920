package cli

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/internal/usertext"
	"synod/presets"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/narrate"
	"synod/ui/internal/storage/config"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/runname"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// linkFormat is the --format value that exports a run as a URL.
const linkFormat = clip.LinkFormat

// siteSetting is the URL of the web app that opens exported links.
var siteSetting = config.Setting{Name: "site", Check: checkSite}

func checkSite(address string) error {
	if u, err := url.Parse(address); err == nil && (u.Scheme == "http" || u.Scheme == "https" || u.Scheme == "file") && u.Host+u.Path != "" {
		return nil
	}
	return fmt.Errorf("site cannot be '%s'; expected the address of a page, such as https://example.org/synod/", address)
}

// resolveSiteURL returns the site setting, without any fragment, from the flag, the environment or
// the configuration file.
func resolveSiteURL(e *exportFlags) (string, error) {
	flags := map[string]string{}
	if e.given("site") {
		if err := checkSite(e.site); err != nil {
			return "", usageError{err}
		}
		flags["site"] = e.site
	}
	f, _, err := loadConfigFile()
	if f == nil {
		return "", usageError{err}
	}
	values, err := f.Resolve([]config.Setting{siteSetting}, flags, os.Getenv)
	if err != nil {
		return "", usageError{err}
	}
	page, _, _ := strings.Cut(values[0].Value, "#")
	return page, nil
}

// exportLink writes the URL that opens a run in the web app.
func (a *app) exportLink(arg string, e *exportFlags) error {
	reason := "a link contains the whole run; synod trim cuts it"
	inapplicable := []string{"steps", "size", "layout", "theme", "speed", "no-hold", "font", "play", "bare", "view", "messages"}
	if err := e.rejectFlags(reason, inapplicable...); err != nil {
		return err
	}
	page, err := resolveSiteURL(e)
	if err != nil {
		return err
	}
	s, name, err := a.loadLabelled(arg)
	if err != nil {
		return err
	}
	r, err := a.playToExport(s)
	if err != nil {
		return err
	}
	e.subject = e.describeRun(name, r)
	contents, err := a.linkContents(s, e.beside)
	if err != nil {
		return err
	}
	to, omitted := name, ""
	if !isUnchangedPreset(name, s) || contents.Beside != "" {
		to, omitted, err = clip.Link(r, contents)
	}
	if omitted != "" && !isUnchangedPreset(name, s) {
		a.warnf("%s", omitted)
	}
	switch {
	case errors.Is(err, link.ErrLong):
		return fmt.Errorf("%w of %d characters; send the file instead, which the web app also opens", err, link.Most)
	case err != nil:
		return err
	case page == "":
		a.warnf("append this to the URL of a site made by synod site; --site URL or the site setting does that for you")
	}
	return a.writeOutput(context.Background(), &e.to, clip.LinkKind(name), userdata.Text(page+"#"+to+"\n"))
}

// linkContents returns s with the run that it is compared with, if any. It checks that the two can be
// compared.
func (a *app) linkContents(s *script.Script, beside string) (link.Contents, error) {
	c := link.Contents{Run: s}
	if err := a.loadBeside(beside); err != nil || a.screen.beside == nil {
		return c, err
	}
	b := a.screen.beside
	c.Beside = b.Words
	if b.Open != nil { // also a built-in scenario, since the program of the card pages has none
		c.Beside, c.Second = scriptBaseName(b.Words), b.Open // the recipient need not see the path
	}
	if err := checkComparison(s, c.Beside, c.Second); err != nil {
		return c, usageErrorf("--beside %s: %w", b.Words, err)
	}
	return c, nil
}

// isUnchangedPreset reports whether s is the built-in scenario called name.
func isUnchangedPreset(name string, s *script.Script) bool {
	p, ok := presets.Find(name)
	return ok && p.Script.Print() == s.Print()
}

// isLink reports whether arg is a link to a run or to a built-in scenario, and not the name of a file.
func isLink(arg string) bool { return runname.Find(arg, "").IsLink }

// opensAtItsBeginning reports whether name is a link whose only point, such as @0, repeats where its run begins. An
// exported link has that suffix.
func opensAtItsBeginning(name, point string) bool {
	t := runname.Find(name, "")
	if t.Kind != runname.Encoded || t.Point != "" {
		return false
	}

	s, err := link.Read(t.Name)
	return err == nil && point == strconv.Itoa(s.Head.Begin)
}

// followLink returns what src links to if its text is only a link, as in the file that an export writes. Otherwise it
// returns src.
func (a *app) followLink(src source) (source, error) {
	if len(src.text) > maxPlaylistLine {
		return src, nil
	}
	content, _ := usertext.Read(src.text) // what is not text is reported later
	if t := runname.Find(strings.TrimFunc(content, usertext.Unseen), ""); t.IsLink {
		return a.readTarget(t)
	}
	return src, nil
}

// linkedRunName names a run that is known only from its link.
const linkedRunName = "the run in the link"

// readLink returns the run in a link.
func readLink(t runname.Target) (source, error) {
	c, err := link.Decode(t.Name)
	if err != nil {
		return source{}, usageErrorf("%w", err)
	}
	src := source{name: linkedRunName, text: []byte(c.Run.Print()), isLink: true, at: t.Point, linked: c.Run}
	if c.Beside != "" {
		src.beside = &tui.Beside{Words: narrate.Clean(c.Beside), Open: c.Second}
	}
	return src, nil
}
