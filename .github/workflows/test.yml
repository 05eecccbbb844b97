name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        architecture: [amd64, arm64]
    uses: ./.github/workflows/make.yml
    with:
      target: test
      architecture: ${{ matrix.architecture }}
      minutes: 45
      cache: true
  # Only on amd64, because the server versions in .ci/servers were chosen from conda-forge's builds for it.
  integration:
    uses: ./.github/workflows/make.yml
    with:
      target: integration
      minutes: 90
      tools: true
      cache: true
