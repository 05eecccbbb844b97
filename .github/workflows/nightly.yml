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
        target: [variants, clients, applications, deployments, captures, scale, faults, repairs, advice, watched, histories,
          chaos, procedures, hosts, restarts, fuzz, sanitizers, try-swiftpm, try-deb]
    uses: ./.github/workflows/make.yml
    with:
      target: ${{ matrix.target }}
      minutes: 240
      tools: true
