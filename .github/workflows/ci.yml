name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]

permissions:
  contents: read

jobs:
  full:
    name: All checks
    runs-on: ubuntu-latest
    container: golang:1.27-bookworm # Debian, because Ubuntu's Chromium is a snap
    timeout-minutes: 240 # a tag runs both scripts
    env:
      SYNOD_NO_SKIP: "1" # a step that cannot run fails the job
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the API is compared with released commits
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install micromamba, which installs Node.js 26, the Python linters and GoReleaser
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
      - run: .ci/release
        if: startsWith(github.ref, 'refs/tags/v')

  test:
    name: go test on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          check-latest: true
      - run: go test ./...

  release:
    name: Release
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [full, test]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for the changelog
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          check-latest: true
      - uses: goreleaser/goreleaser-action@v7
        with:
          version: "~> v2"
          args: release --config .ci/goreleaser.yaml --clean
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
