package prose

import "strings"

// Strings converts names of a string type, such as node IDs, to strings.
func Strings[S ~string](names []S) []string {
	return FormatEach(names, func(name S) string { return string(name) })
}

// FormatEach returns the text of each item, or nil if there are none.
func FormatEach[T any](items []T, format func(T) string) []string {
	if len(items) == 0 {
		return nil
	}
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = format(item)
	}
	return texts
}

// Join is like strings.Join for any string type.
func Join[S ~string](names []S, sep string) string { return strings.Join(Strings(names), sep) }

// JoinFunc joins the text of each item with sep.
func JoinFunc[T any](items []T, sep string, format func(T) string) string {
	return strings.Join(FormatEach(items, format), sep)
}

// List joins words as in "a", "a and b" and "a, b and c".
func List[S ~string](words []S) string { return ListWith(words, "and") }

// ListWith is like List with another conjunction, such as "or".
func ListWith[S ~string](words []S, conjunction string) string {
	last := len(words) - 1
	if last < 1 {
		return Join(words, "")
	}
	return Join(words[:last], ", ") + " " + conjunction + " " + string(words[last])
}
