package cli

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"synod/internal/prose"
	"synod/ui/internal/feature/lab/gomod"
	"synod/ui/internal/storage/userdata"
	"synod/ui/site"
)

// This file writes the folder of synod new or synod lab. The user goes on to edit its files, so even --force replaces
// only the copy of synod's source.

func addUpdateFlag(cmd *cobra.Command, force *bool) {
	cmd.Flags().BoolVar(force, "force", false,
		"update an existing folder: replace its copy of synod and add missing files, but keep your files")
}

// folderPlan is what will be done to a folder.
type folderPlan struct {
	dir            string
	added, updated [][2]string // pairs of name and content
	kept           []string
}

// planFolder decides which of files, which are pairs of name and content, are written to dir. It changes nothing.
func planFolder(dir string, files [][2]string, force bool) (*folderPlan, error) {
	plan := &folderPlan{dir: dir}
	for _, f := range files {
		name, path := f[0], filepath.Join(dir, f[0])
		switch _, err := os.Lstat(path); {
		case err != nil:
			plan.added = append(plan.added, f)
		case !force:
			return nil, usageErrorf("'%s' already exists; --force keeps it, and adds the missing files", path)
		case name == "go.mod" || name == "go.sum":
			merged, err := mergeModuleFile(path, f[1])
			if err != nil {
				return nil, usageErrorf("nothing was changed: %w", err)
			}
			plan.updated = append(plan.updated, [2]string{name, merged})
		default:
			plan.kept = append(plan.kept, name)
		}
	}
	return plan, nil
}

// mergeModuleFile returns the content of the user's go.mod or go.sum, with what the generated one adds to it.
func mergeModuleFile(path, generated string) (string, error) {
	if err := (&userdata.Target{Path: path, Force: true}).Check(); err != nil {
		return "", err
	}
	users, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}

	if filepath.Base(path) == "go.sum" {
		return gomod.MergeSum(string(users), generated), nil
	}
	return gomod.MergeMod(path, string(users), generated)
}

// write writes the added and the updated files. A new script is made executable.
func (p *folderPlan) write() error {
	for _, f := range p.added {
		path := filepath.Join(p.dir, f[0])
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return usageErrorf("cannot create the folder '%s': %w", filepath.Dir(path), err)
		}

		err := (&userdata.Target{Path: path}).Write(context.Background(), userdata.Text(f[1]))
		if err == nil && strings.HasPrefix(f[1], "#!") {
			err = os.Chmod(path, 0o755)
		}
		if err != nil {
			return err
		}
	}

	for _, f := range p.updated {
		if err := userdata.Replace(filepath.Join(p.dir, f[0]), userdata.Text(f[1])); err != nil {
			return err
		}
	}
	return nil
}

// isNew reports whether the folder had none of the files.
func (p *folderPlan) isNew() bool { return p.updated == nil && p.kept == nil }

// describe returns a line each for the updated, the added and the kept files.
func (p *folderPlan) describe() (lines []string) {
	nameOf := func(f [2]string) string { return f[0] }
	if p.updated != nil {
		lines = append(lines, "Updated "+prose.List(prose.FormatEach(p.updated, nameOf))+", and kept your requirements.")
	}
	if p.added != nil {
		lines = append(lines, "Added "+prose.List(prose.FormatEach(p.added, nameOf))+".")
	}
	if p.kept != nil {
		lines = append(lines, "Kept your "+prose.List(p.kept)+".")
	}
	return lines
}

// checkSourceReplaceable returns an error if dir exists, unless it is a copy of synod's source and force is set.
func checkSourceReplaceable(dir string, force bool) error {
	if _, err := os.Lstat(dir); err != nil {
		return nil
	}

	switch _, err := os.Lstat(filepath.Join(dir, ".git")); {
	case err == nil:
		return usageErrorf("'%s' is a Git checkout, and was not replaced; move it away, or name another folder", dir)
	case !site.IsSource(dir):
		return usageErrorf("'%s' already exists, and is not a copy of synod's source; move it away, or name another folder", dir)
	case !force:
		return usageErrorf("'%s' already exists; --force replaces the copy of synod's source, and keeps your files", dir)
	}
	return nil
}

// replaceSource puts a copy of source at dir. The old copy stays until the new one is complete, since it may be that source.
func replaceSource(dir string, source fs.FS) (err error) {
	temp, err := os.MkdirTemp(filepath.Dir(dir), ".synod-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	fresh := filepath.Join(temp, "new")
	if err := site.CopySource(fresh, source); err != nil {
		return err
	}
	if err := os.Rename(dir, filepath.Join(temp, "old")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(fresh, dir)
}
