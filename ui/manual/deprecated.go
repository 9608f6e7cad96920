package manual

// PagesWithOutput is Pages. The pages include the output of commands, so it ignores the function that supplies it.
//
// Deprecated: Use Pages.
func PagesWithOutput(scenes []string, _ func(args ...string) string) []Page { return Pages(scenes) }
