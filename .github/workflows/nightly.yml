name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test-full:
    strategy:
      fail-fast: false
      matrix:
        # All of make test-full but `containers`, which needs cgroup v1.
        target: [variants, clients, applications, deployments, captures, scale, faults, repairs, watched, histories, chaos,
          procedures, hosts, fuzz, sanitizers, try-deb]
    runs-on: ubuntu-24.04
    container:
      # Debian has Chromium as an ordinary package. Some tests create namespaces and mounts.
      image: swift:6.3-bookworm
      options: --privileged
    timeout-minutes: 240
    steps:
      - run: apt-get update -q && apt-get install -q -y git make curl ca-certificates bzip2
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: make ${{ matrix.target }}
