name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
    inputs:
      what:
        description: the arguments of .ci/run
        default: --for 100m

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # .ci/run installs Debian's packages. It starts its own container engine, which needs privileges,
    # loop devices, and a folder that is no overlay.
    container:
      image: debian:12
      options: --privileged --init --cgroupns host --shm-size 1g --volume /dev:/dev --volume /tmp
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v5
        with:
          # The linter compares with the commit of its last pass.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Weekly runs hand their ledger on, so that each takes other turns and seeds.
      - uses: actions/cache@v4
        if: github.event_name == 'schedule'
        with:
          path: .ci/ledger
          key: ledger-${{ hashFiles('.ci/ledger') }}-${{ github.run_id }}
          restore-keys: ledger-${{ hashFiles('.ci/ledger') }}-
      - name: Test
        env:
          WHAT: ${{ github.event_name == 'schedule' && '--for 100m' || inputs.what }}
        shell: bash
        run: |
          git config --global --add safe.directory "$PWD"
          read -ra arguments <<<"$WHAT"
          .ci/run "${arguments[@]}"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports"
