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
        description: --all, or the name of a campaign
        default: --all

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
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Test
        env:
          WHAT: ${{ github.event_name == 'schedule' && '--all' || inputs.what }}
        run: .ci/run ${WHAT:+"$WHAT"}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports"
