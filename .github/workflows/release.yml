# Makes the release of a tag, and keeps its folder as an artifact of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  release:
    # This image has an older Maven, Helm and a running Docker engine.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        run: .ci/find-maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Make the release
        env:
          ORDINAL_BASE: debian:12-slim
        run: packaging/scripts/release "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v4
        with:
          name: ordinal-${{ github.ref_name }}
          path: ${{ runner.temp }}/release
          if-no-files-found: error
          compression-level: 0
