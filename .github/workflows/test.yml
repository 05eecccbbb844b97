name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 45
    steps:
      - run: apt-get update -q && apt-get install -q -y git make
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: .build
          key: build-${{ hashFiles('Package.swift') }}-${{ github.sha }}
          restore-keys: build-${{ hashFiles('Package.swift') }}-
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run
  integration:
    runs-on: ubuntu-24.04
    container:
      # Debian has Chromium as an ordinary package. Some tests create namespaces and mounts.
      image: swift:6.3-bookworm
      options: --privileged
    timeout-minutes: 90
    steps:
      - run: apt-get update -q && apt-get install -q -y git make curl ca-certificates bzip2
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: .build
          key: integration-${{ hashFiles('Package.swift') }}-${{ github.sha }}
          restore-keys: integration-${{ hashFiles('Package.swift') }}-
      - run: git config --global --add safe.directory "$PWD"
      - run: make integration
