name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  # A wrong tag fails here, instead of after the tests and the build.
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v4
      - run: scripts/release-notes "$GITHUB_REF_NAME"
  test:
    needs: version
    uses: ./.github/workflows/test.yml
  build:
    needs: test
    strategy:
      matrix:
        architecture: [amd64, arm64]
    uses: ./.github/workflows/make.yml
    with:
      target: release
      architecture: ${{ matrix.architecture }}
      minutes: 120
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: release-*
          path: parts
      - run: scripts/merge-release files parts/*
      - run: scripts/release-notes "$GITHUB_REF_NAME" >notes.md
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md files/*
        env:
          GH_TOKEN: ${{ github.token }}
