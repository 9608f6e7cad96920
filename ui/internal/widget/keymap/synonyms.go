package keymap

import "cmp"

// titles are the usual terms for the actions whose released names are not.
var titles = map[string]string{
	"say it": "command", "find world": "find state", "every run": "liveness", "know": "knowledge", "client": "request",
	"told": "client history", "sandbox": "free play", "space-time": "sequence diagram", "words": "glossary",
	"beside": "compare", "begin": "start screen", "record": "save", "dup": "duplicate", "tidy": "reset panes",
	"nearer": "zoom in", "further": "zoom out", "turn": "rotate", "lower": "shorter", "edit": "trim and annotate",
}

// Title returns the command's name for display.
func (c *Command) Title() string { return cmp.Or(titles[c.Name], c.Name) }

// Synonyms maps action names to other words by which the command palette finds them.
var Synonyms = map[string]string{
	"forward":       "next step continue advance",
	"back":          "previous rewind",
	"take back":     "undo revert",
	"play":          "auto animate movie run",
	"slower":        "speed",
	"faster":        "speed",
	"start":         "rewind beginning",
	"take":          "deliver choose do select",
	"client":        "request propose write read get put",
	"say it":        "command prompt language type",
	"check":         "bug verify prove test model search wrong correct",
	"find world":    "search reach possible state",
	"every run":     "eventually liveness progress at last for ever loop livelock deadlock stuck termination",
	"drop":          "lose lost loss delete remove message packet bad network unreliable",
	"dup":           "duplicate copy twice resend repeat message bad network unreliable",
	"crash/restart": "kill stop fail failure die dead down reboot recover revive server machine node power off",
	"cut/heal":      "partition split disconnect unplug block link bad network netsplit",
	"isolate":       "partition unplug disconnect",
	"heal":          "partition reconnect repair join",
	"clients":       "traffic load workload automatic manual requests",
	"latency":       "delay slow network",
	"loss":          "lossy drop random unreliable network",
	"grid":          "state table ballots slots picture network",
	"rule":          "why explain source paper reason switch turn off",
	"change":        "edit settings configure more nodes servers acceptors parameters",
	"script":        "return story",
	"sandbox":       "free play everything explore run on live",
	"hint":          "help stuck solution",
	"lesson":        "aim goal task",
	"review":        "wrong answers again practise",
	"reset":         "restart again new begin over",
	"log":           "history events list of steps",
	"panels":        "table ballots votes",
	"zoom":          "bigger full screen maximise",
	"layout":        "lecture presenter projector",
	"predict":       "quiz guess practise",
	"names":         "terms vocabulary translate",
	"find":          "search text",
	"space-time":    "sequence diagram timeline arrows",
	"causes":        "why happened before",
	"beside":        "compare two runs",
	"tree":          "branches alternatives",
	"prune":         "delete remove",
	"fog":           "hide view local knowledge",
	"mark":          "bookmark name remember",
	"copy":          "screenshot clipboard share picture",
	"edit":          "trim cut shorten chapter annotate editor",
	"note":          "annotate comment narration caption",
	"export":        "gif html page cast link figure png svg share video animation",
	"record":        "save download keep file",
	"begin":         "tutorial tour introduction learn course everything start home play",
	"commands":      "menu palette",
	"help":          "keys shortcuts manual",
	"words":         "glossary dictionary definition meaning",
	"leave":         "quit exit close list menu",
	"quit":          "exit stop",
}
