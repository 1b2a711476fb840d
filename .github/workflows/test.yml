name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    # At 02:17 in China.
    - cron: "17 18 * * *"

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  # The README's two commands, with nothing installed but what it names.
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Build
        run: ./hub --version
      - name: The demo answers over HTTP and HTTPS
        run: |
          ./hub run --demo --listen 0.0.0.0 --data "$RUNNER_TEMP/演示 data" &
          trap 'kill $!' EXIT
          curl --fail --retry 60 --retry-delay 3 --retry-all-errors http://127.0.0.1:5080/health/ready
          curl --fail --insecure https://127.0.0.1:5080/health/ready
      - name: Test
        # Under CI=true it would be the gate, which needs Debian's packages.
        run: CI=false ./hub test

  gate:
    runs-on: ubuntu-latest
    container:
      image: node:22-bookworm
      options: --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          # The gate compares with the commits in .ci/passed.txt.
          fetch-depth: 0
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global --add safe.directory "$PWD"
      - if: github.event_name != 'schedule'
        run: .ci/run
      - if: github.event_name == 'schedule'
        run: ./hub test --all
