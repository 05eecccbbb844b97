# Runs one target of the Makefile. The other workflows build only through this one, so they all use one toolchain.
name: make
on:
  workflow_call:
    inputs:
      target:
        type: string
        required: true
      architecture:
        description: amd64 or arm64
        type: string
        default: amd64
      minutes:
        description: the time limit
        type: number
        required: true
      tools:
        description: whether the target needs micromamba, and the privileges to create namespaces and mounts
        type: boolean
        default: false
      cache:
        description: whether to start from the .build directory of an earlier run
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  make:
    name: ${{ inputs.target }} on ${{ inputs.architecture }}
    runs-on: ${{ inputs.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    container:
      # Debian 12 has the oldest C library that the package supports, and Chromium as an ordinary package.
      image: swift:6.3.1-bookworm
      # Without an init process, a daemon that a test has stopped would remain as a zombie.
      options: --init ${{ inputs.tools && '--privileged' || '' }}
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      - run: apt-get update -q && apt-get install -q -y git make curl ca-certificates bzip2 binutils patchelf
      - if: inputs.tools
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/checkout@v4
      - if: inputs.cache
        uses: actions/cache@v4
        env:
          # This file names the toolchain, so a new toolchain starts with an empty cache.
          PREFIX: ${{ inputs.target }}-${{ inputs.architecture }}-${{ hashFiles('Package.swift', '.github/workflows/make.yml') }}
        with:
          path: .build
          key: ${{ env.PREFIX }}-${{ github.sha }}
          restore-keys: ${{ env.PREFIX }}-
      - run: git config --global --add safe.directory "$PWD"
      - run: make ${{ inputs.target }}
      - if: inputs.target == 'release'
        uses: actions/upload-artifact@v4
        with:
          name: release-${{ inputs.architecture }}
          path: .build/dist/files
          include-hidden-files: true
          if-no-files-found: error
