package cli

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/presets"
	"synod/presets/maelstrom"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/storage/userdata"
)

// outputFile is the destination that a flag such as -o or --trace names.
type outputFile struct {
	path   string
	option string // the flag, for messages
	force  bool
}

// addFlags adds -o and --force to cmd.
func (o *outputFile) addFlags(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&o.path, "output", "o", "", "the file to write; by default, or with -, standard output")
	o.option = "-o"
	o.addForceFlag(cmd)
}

func (o *outputFile) addForceFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&o.force, "force", false, "replace an existing file, even if synod did not write it")
}

// isFile reports whether a file was named. For -o, "-" means standard output.
func (o *outputFile) isFile() bool { return o.path != "" && (o.path != "-" || o.option != "-o") }

// goesToStandardOutput reports whether o names no file, or the one that standard output already writes, as /dev/stdout
// does. Replacing that file would lose the rest of the command's output, and what >> was to keep.
func (a *app) goesToStandardOutput(o *outputFile) bool {
	out := fileOf(a.out)
	if !o.isFile() || out == nil {
		return !o.isFile()
	}

	named, err := os.Stat(o.path)
	opened, openedErr := out.Stat()
	if err != nil || openedErr != nil {
		return false
	}
	isNamed := func(info fs.FileInfo) bool { return os.SameFile(info, named) }
	return isNamed(opened) && !slices.ContainsFunc(a.inputFiles, isNamed)
}

// protectInput remembers stream, if it is a regular file, so that no output overwrites it.
func (a *app) protectInput(stream any) {
	if info := statRegularFile(stream); info != nil {
		a.inputFiles = append(a.inputFiles, info)
	}
}

// statRegularFile describes the regular file behind a stream. It returns nil for any other stream, such as a pipe or a terminal.
func statRegularFile(stream any) fs.FileInfo {
	if f := fileOf(stream); f != nil {
		if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
			return info
		}
	}
	return nil
}

// storeTarget returns the userdata.Target for o. If kind is not nil, an existing file of that kind may
// be replaced.
func (a *app) storeTarget(o *outputFile, kind *generated.Kind) *userdata.Target {
	t := &userdata.Target{Path: o.path, Option: o.option, Reads: a.inputFiles, Force: o.force}
	if kind != nil {
		t.Own = kind.Own
	}
	return t
}

// checkWritable returns the error that writeOutput would give for o, so that a command can fail
// before it does any work.
func (a *app) checkWritable(o *outputFile, kind *generated.Kind) error {
	switch {
	case o.force && !o.isFile():
		return usageErrorf("--force replaces a file, but none is named; name one with %s", o.option)
	case a.goesToStandardOutput(o):
		return nil
	}
	return refusalAsUsageError(a.storeTarget(o, kind).Check())
}

// writeOutput calls write for o's file or standard output, until it returns or ctx is cancelled. If
// kind is not nil, a file is marked as generated, even if the shell has opened it with >.
func (a *app) writeOutput(ctx context.Context, o *outputFile, kind *generated.Kind, write func(io.Writer) error) error {
	isStandardOutput := a.goesToStandardOutput(o)
	whole := write
	if kind != nil && (!isStandardOutput || statRegularFile(a.out) != nil) {
		whole = func(out io.Writer) error { return kind.Write(out, write) }
	}

	if isStandardOutput {
		return userdata.Until(ctx, func() error { return whole(a.out) })
	}
	return refusalAsUsageError(a.storeTarget(o, kind).Write(ctx, whole))
}

// writeScript writes s to a new file or to standard output.
func (a *app) writeScript(o *outputFile, s *script.Script) error {
	if err := a.checkScriptWritable(o); err != nil {
		return err
	}
	if err := a.writeOutput(context.Background(), o, nil, userdata.Text(s.Print())); err != nil {
		return usageErrorf("%w", err)
	}
	return nil
}

// checkScriptWritable is checkWritable for writeScript. All its errors are usage errors.
func (a *app) checkScriptWritable(o *outputFile) error {
	err := a.checkWritable(o, nil)
	switch refused := (*userdata.Refused)(nil); {
	case errors.As(err, &refused):
		return usageErrorf("cannot write: %w", err)
	case err != nil:
		return usageErrorf("%w", err)
	}
	return nil
}

// refusalAsUsageError turns a refusal to overwrite a file into a usage error, since another name or
// --force would fix it.
func refusalAsUsageError(err error) error {
	if refused := (*userdata.Refused)(nil); errors.As(err, &refused) {
		return usageError{refused}
	}
	return err
}

// writeTrace writes s to the --trace file, if one was given, and reports whether it did. by is the
// command's name.
func (a *app) writeTrace(sf *searchFlags, by string, s *script.Script) (written bool, err error) {
	if !sf.trace.isFile() {
		return false, nil
	}
	if s.Head.Protocol == maelstrom.Name { // record the programs' replies, so that the trace replays without them
		start, err := s.World(presets.Protocols())
		if err != nil {
			return false, err
		}
		whole := *s
		s = whole.Hear(start)
	}
	if err := a.writeOutput(context.Background(), &sf.trace, generated.Trace(by), userdata.Text(s.Print())); err != nil {
		return false, usageErrorf("%w", err)
	}
	return true, nil
}
