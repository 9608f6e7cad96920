package practice

import (
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"html"
	"strings"

	"synod/ui/internal/feature/solver/picture"
)

// Format is a file format for questions.
type Format struct {
	Name      string
	Extension string
	// Export returns a file with the next count questions of a series, their keys and explanations.
	Export func(s *Series, count int) string
}

// Formats returns the export formats.
func Formats() []Format {
	return []Format{{"moodle", ".xml", exportMoodle}, {"latex", ".tex", exportLaTeX}, {"markdown", ".md", exportMarkdown}}
}

func (s *Series) title() string { return fmt.Sprintf("%s, seed %d", Topic(s.Kind), s.Seed) }

// pitfalls returns a sentence for each option that a known misconception leads to.
func (q *Question) pitfalls() (sentences []string) {
	for i, o := range q.Options {
		if o.Misconception != "" {
			sentences = append(sentences, fmt.Sprintf("A student who picks %s may think that %s.", Letter(i), o.Misconception))
		}
	}
	return sentences
}

func exportMarkdown(s *Series, count int) string {
	escape := strings.NewReplacer("[", `\[`, "]", `\]`, "<", `\<`).Replace
	var problems, keys strings.Builder
	for n, q := range s.Take(count) {
		fmt.Fprintf(&problems, "\n## Problem %d\n\n```text\n%s\n```\n\n%s\n\n",
			n+1, strings.Join(picture.Of(q.Problem).Text(), "\n"), escape(q.Prompt))
		for i, o := range q.Options {
			fmt.Fprintf(&problems, "- **%s.** %s\n", Letter(i), escape(o.Text))
		}
		fmt.Fprintf(&keys, "\n## Answer %d\n\n**%s.** %s\n\n", n+1, Letter(q.Key()), escape(q.Options[q.Key()].Text))
		fmt.Fprintf(&keys, "%s\n\n%s\n", escape(strings.Join(q.Explanation, "\n\n")), strings.Join(q.pitfalls(), " "))
		fmt.Fprintf(&keys, "\nFor `synod solve`:\n\n```text\n%s```\n", q.Problem.Format())
	}
	return "# " + s.title() + "\n" + problems.String() + "\n# Answer key\n" + keys.String()
}

// escapeLaTeX converts the characters that generated text contains. Brackets get braces, so that
// they are not taken for the optional argument of \choice.
var escapeLaTeX = strings.NewReplacer(`\`, `\textbackslash{}`, "{", `\{`, "}", `\}`, "$", `\$`, "&", `\&`, "#", `\#`, "%", `\%`, "_", `\_`,
	"<", `$<$`, ">", `$>$`, "≤", `$\le$`, "§", `\S{}`, "[", "{[}", "]", "{]}").Replace

func exportLaTeX(s *Series, count int) string {
	var b strings.Builder
	b.WriteString("% Remove the option \"answers\" for the students' copy.\n\\documentclass[answers]{exam}\n\\usepackage{tikz}\n" +
		picture.TikZColours())
	fmt.Fprintf(&b, "\\begin{document}\n\\section*{%s}\n\\begin{questions}\n", escapeLaTeX(s.title()))
	for _, q := range s.Take(count) {
		fmt.Fprintf(&b, "\n\\question\n\\begin{minipage}[t]{\\linewidth}\n%s\n\\begin{center}\n%s\\end{center}\n\\begin{choices}\n",
			escapeLaTeX(q.Prompt), picture.Of(q.Problem).TikZ(escapeLaTeX))
		for _, o := range q.Options {
			command := `\choice`
			if o.IsRight {
				command = `\CorrectChoice`
			}
			fmt.Fprintf(&b, "%s %s\n", command, escapeLaTeX(o.Text))
		}
		fmt.Fprintf(&b, "\\end{choices}\n\\end{minipage}\n\\begin{solution}\n%s\n\n%s\n\\end{solution}\n",
			escapeLaTeX(strings.Join(q.Explanation, "\n\n")), escapeLaTeX(strings.Join(q.pitfalls(), " ")))
	}
	return b.String() + "\n\\end{questions}\n\\end{document}\n"
}

// The elements of Moodle's XML format for questions.
type (
	moodleQuiz struct {
		XMLName   xml.Name         `xml:"quiz"`
		Questions []moodleQuestion `xml:"question"`
	}
	moodleQuestion struct {
		Type      string         `xml:"type,attr"`
		Category  *moodleText    `xml:"category"`
		Name      *moodleText    `xml:"name"`
		Text      *moodleText    `xml:"questiontext"`
		Feedback  *moodleText    `xml:"generalfeedback"`
		Grade     string         `xml:"defaultgrade,omitempty"`
		Single    string         `xml:"single,omitempty"`
		Shuffle   string         `xml:"shuffleanswers,omitempty"`
		Numbering string         `xml:"answernumbering,omitempty"`
		Answers   []moodleAnswer `xml:"answer"`
	}
	moodleAnswer struct {
		Fraction int `xml:"fraction,attr"`
		moodleText
		Feedback *moodleText `xml:"feedback"`
	}
	moodleText struct {
		Format string `xml:"format,attr,omitempty"`
		Text   struct {
			Content string `xml:",cdata"`
		} `xml:"text"`
		File *moodleFile `xml:"file"`
	}
	moodleFile struct {
		Name     string `xml:"name,attr"`
		Path     string `xml:"path,attr"`
		Encoding string `xml:"encoding,attr"`
		Content  string `xml:",chardata"`
	}
)

func moodlePlain(s string) *moodleText {
	t := &moodleText{}
	t.Text.Content = s
	return t
}

func moodleHTML(paragraphs ...string) *moodleText {
	t := &moodleText{Format: "html"}
	for _, p := range paragraphs {
		t.Text.Content += "<p>" + html.EscapeString(p) + "</p>"
	}
	return t
}

func exportMoodle(s *Series, count int) string {
	quiz := moodleQuiz{Questions: []moodleQuestion{{Type: "category", Category: moodlePlain("$course$/" + Topic(s.Kind))}}}
	for n, q := range s.Take(count) {
		drawing, text := picture.Of(q.Problem), moodleHTML(q.Prompt)
		text.File = &moodleFile{
			fmt.Sprintf("%s-%d-%d.svg", s.Kind, s.Seed, n+1),
			"/",
			"base64",
			base64.StdEncoding.EncodeToString([]byte(drawing.SVG())),
		}
		text.Text.Content += fmt.Sprintf(`<p><img src="@@PLUGINFILE@@/%s" width="%d" height="%d" alt="%s"></p>`,
			text.File.Name, drawing.Width, drawing.Height, html.EscapeString(strings.ReplaceAll(strings.TrimSpace(q.Problem.Format()), "\n", "; ")))
		question := moodleQuestion{Type: "multichoice", Name: moodlePlain(fmt.Sprintf("%s, problem %d", s.title(), n+1)), Text: text,
			Feedback: moodleHTML(q.Explanation...), Grade: "1", Single: "true", Shuffle: "1", Numbering: "ABCD"}
		for _, o := range q.Options {
			a := moodleAnswer{moodleText: *moodleHTML(o.Text), Feedback: moodleHTML(o.Feedback())}
			if o.IsRight {
				a.Fraction = 100
			}
			question.Answers = append(question.Answers, a)
		}
		quiz.Questions = append(quiz.Questions, question)
	}
	out, _ := xml.MarshalIndent(quiz, "", "  ") // these types always marshal
	return xml.Header + string(out) + "\n"
}
