module lab // the files of a student, and not to be built here

go 1.27
