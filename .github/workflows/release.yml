name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    # Debian 12 has the oldest C library that the package supports.
    container: swift:6.3-bookworm
    timeout-minutes: 120
    steps:
      - run: apt-get update -q && apt-get install -q -y git make binutils patchelf gh
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run
      - run: make release
      - run: gh release create "$GITHUB_REF_NAME" --title "$GITHUB_REF_NAME" --notes-file .build/dist/notes.md .build/dist/files/*
        env:
          GH_TOKEN: ${{ github.token }}
