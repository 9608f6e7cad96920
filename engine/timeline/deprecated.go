package timeline

// Marks is an older wording of MarkSyntax.
//
// Deprecated: Use MarkSyntax.
const Marks = "a letter and then at most 23 letters, digits, _ or -, and not a branch with a number such as a7"
