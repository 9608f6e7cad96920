package manual

// Pages renders the manual without the references that commands print.
//
// Deprecated: Use PagesWithOutput.
func Pages(scenes []string) []Page { return PagesWithOutput(scenes, nil) }
