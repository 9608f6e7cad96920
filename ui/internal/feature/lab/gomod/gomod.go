// Package gomod updates the go.mod and go.sum of a user's module for another copy of synod's source.
package gomod

import (
	"go/version"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/semver"
)

// MergeMod returns the user's go.mod with what the generated one needs: its Go version, its requirements and its
// replacements. A higher version and a replacement of the user's stay. path names the user's file in errors.
func MergeMod(path, users, generated string) (string, error) {
	mod, err := modfile.Parse(path, []byte(users), nil)
	if err != nil {
		return "", err
	}
	needs, err := modfile.Parse("synod/go.mod", []byte(generated), nil)
	if err != nil {
		return "", err
	}

	if needs.Go != nil && (mod.Go == nil || version.Compare("go"+mod.Go.Version, "go"+needs.Go.Version) < 0) {
		if err := mod.AddGoStmt(needs.Go.Version); err != nil {
			return "", err
		}
		if mod.Toolchain != nil && version.Compare(mod.Toolchain.Name, "go"+needs.Go.Version) <= 0 {
			mod.DropToolchainStmt() // it cannot build the module any more
		}
	}

	for _, need := range needs.Require {
		i := slices.IndexFunc(mod.Require, func(r *modfile.Require) bool { return r.Mod.Path == need.Mod.Path })
		switch {
		case i < 0:
			mod.AddNewRequire(need.Mod.Path, need.Mod.Version, need.Indirect)
		case semver.Compare(mod.Require[i].Mod.Version, need.Mod.Version) < 0:
			if err := mod.AddRequire(need.Mod.Path, need.Mod.Version); err != nil {
				return "", err
			}
		}
	}

	for _, need := range needs.Replace {
		if slices.ContainsFunc(mod.Replace, func(r *modfile.Replace) bool { return r.Old.Path == need.Old.Path }) {
			continue
		}
		if err := mod.AddReplace(need.Old.Path, need.Old.Version, need.New.Path, need.New.Version); err != nil {
			return "", err
		}
	}

	mod.SortBlocks()
	mod.Cleanup()
	text, err := mod.Format()
	return string(text), err
}

// MergeSum returns the lines of two go.sum files, each once.
func MergeSum(users, generated string) string {
	lines := strings.FieldsFunc(users+"\n"+generated, func(r rune) bool { return r == '\n' || r == '\r' })
	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "\n") + "\n"
}
