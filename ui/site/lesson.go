package site

import (
	"fmt"
	"html"
	"io"
	"net/url"
	"slices"
	"strings"

	"synod/presets"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/narrate"
)

// siteLessons returns the lessons that get their own pages, with only their list metadata loaded. A
// live lecture gets none, because the pages contain the answers. A site with selected scenes gets
// only the lessons among them.
func siteLessons(s Settings) []presets.Lesson {
	if s.Live != "" {
		return nil
	}
	all := presets.CourseCards()
	if len(s.Scenes) == 0 {
		return all
	}
	return slices.DeleteFunc(all, func(l presets.Lesson) bool {
		return !slices.ContainsFunc(s.Scenes, func(o Scene) bool { return o.Name == l.ID })
	})
}

// lessonFiles returns the lesson pages and their index.
func (b *builder) lessonFiles() []File {
	if len(b.lessons) == 0 {
		return nil
	}
	files := []File{{lessonIndexPage, generated.Site(), b.writeLessonIndex}}
	for i, l := range b.lessons {
		files = append(files, File{"lesson/" + l.ID + ".html", generated.Site(), func(out io.Writer) error { return b.writeLesson(out, i) }})
	}
	return files
}

// lessonHeading returns a heading such as "L12 · N, R and W".
func lessonHeading(l *presets.Lesson) string { return l.ID + " · " + narrate.Clean(l.Title()) }

// formatMarks returns a mark for each lesson in the track of the given one, as HTML. Its own stands out.
func formatMarks(id string) string {
	track, ok := tracks.Of(id)
	if !ok {
		return ""
	}

	at := slices.Index(track.Lessons, id)
	marks := strings.Repeat("<i></i>", at) + `<i class="here"></i>` + strings.Repeat("<i></i>", len(track.Lessons)-at-1)
	return fmt.Sprintf(`<span id="marks" role="img" aria-label="%s" title="%s">%s</span>`, tracks.Place(id), track.Title, marks)
}

func (b *builder) writeLessonIndex(out io.Writer) error {
	var list strings.Builder
	for _, track := range tracks.All() {
		lessons := b.lessonsIn(track)
		if len(lessons) == 0 {
			continue
		}
		fmt.Fprintf(&list, "<h2>%s</h2>\n<ul class=\"list\">\n", html.EscapeString(track.Title))
		for _, l := range lessons {
			fmt.Fprintf(&list, "<li><a href=\"lesson/%s.html\" data-lesson=\"%[1]s\"><b>%s</b><small>%s</small></a></li>\n",
				l.ID, html.EscapeString(lessonHeading(&l)), html.EscapeString(narrate.Clean(l.Scenes[0].Script.Head.Summary)))
			if role := b.findRoundAfter(l.ID); role != nil {
				fmt.Fprintf(&list, "<li><a href=\"all.html?then=%s#%s\" data-round=\"%[2]s\"><b>Decide: %s</b><small>%s</small></a></li>\n",
					tracks.After(l.ID), role.Address(), role.Title, role.Summary)
			}
		}
		list.WriteString("</ul>\n")
	}
	return b.writePage(out, page{
		title:   "Lessons",
		body:    "lessons.html",
		scripts: []string{"storage.js", "start.js", "search.js"},
		parts:   map[string]string{"lessons": list.String(), "sequels": b.listSequels()},
	})
}

// lessonsIn returns the site's lessons that are in a track.
func (b *builder) lessonsIn(track tracks.Track) []presets.Lesson {
	return slices.DeleteFunc(slices.Clone(b.lessons), func(l presets.Lesson) bool { return !slices.Contains(track.Lessons, l.ID) })
}

// findSequel returns the site's next lesson in the track of the given one, or nil.
func (b *builder) findSequel(id string) *presets.Lesson {
	track, _ := tracks.Of(id)
	lessons := b.lessonsIn(track)
	if next := 1 + slices.IndexFunc(lessons, func(o presets.Lesson) bool { return o.ID == id }); next < len(lessons) {
		return &lessons[next]
	}
	return nil
}

// findRoundAfter returns the role of the round of Decide that the site lists after a lesson, or nil.
func (b *builder) findRoundAfter(id string) *roleplay.Role {
	if len(b.settings.Scenes) > 0 {
		return nil
	}
	return roleplay.Find(tracks.CoreRoleAfter(id))
}

// listSequels returns what follows each lesson and round, as an HTML attribute in the form of a query, such as
// "L2=L3&amp;L3=be-acceptor&amp;be-acceptor=L4".
func (b *builder) listSequels() string {
	sequels := url.Values{}
	for _, l := range b.lessons {
		stop := l.ID
		if role := b.findRoundAfter(l.ID); role != nil {
			stop = role.Address()
			sequels.Set(l.ID, stop)
		}
		if next := b.findSequel(l.ID); next != nil {
			sequels.Set(stop, next.ID)
		}
	}
	return html.EscapeString(sequels.Encode())
}

// writeLesson writes the page of b.lessons[i], which embeds the whole lesson.
func (b *builder) writeLesson(out io.Writer, i int) error {
	l, _ := presets.FindLesson(b.lessons[i].ID)
	t, err := cards.Tell(l)
	if err != nil {
		return err
	}
	t.Next, t.Then = "../"+lessonIndexPage, "All lessons"
	if next := b.findSequel(l.ID); next != nil {
		t.Next, t.Then = next.ID+".html", lessonHeading(next)
	}
	return b.writePage(out, page{
		title:   lessonHeading(&l),
		root:    "../",
		body:    "lesson.html",
		scripts: []string{"storage.js", "program.js", "lesson.js"},
		data:    t,
		parts:   firstCardParts(t),
	})
}

// firstCardParts returns the template parts that show the first card without JavaScript.
func firstCardParts(t *cards.Lesson) map[string]string {
	first := &t.Cards[0]
	return map[string]string{
		"picture": staticPicture(cards.Drawing{Picture: first.Picture, Wide: first.Wide, High: first.High}, t.Shapes, first.Description),
		"text":    html.EscapeString(first.Text), "at": html.EscapeString(first.At), "cards": fmt.Sprint(len(t.Cards)),
		"role": tracks.RoleAfter(t.ID), "core role": tracks.CoreRoleAfter(t.ID), "marks": formatMarks(t.ID),
	}
}
