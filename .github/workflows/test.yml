# Runs README's test command on each platform. The slow tier and the other checks need Debian, and run in .ci/run.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: mvn -B verify
      - name: Save the test reports, which contain the stack traces
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.os }}
          path: "**/target/*-reports/"

  # Compiles with JDK 25, and runs the tests on a newer JDK.
  newer-jdk:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last version becomes the default.
          java-version: |
            27
            25
          cache: maven
      - run: mvn -B verify -Djvm="$JAVA_HOME_27_X64/bin/java"
      - name: Test the deadlock warning, which depends on how the JDK schedules virtual threads
        run: mvn -B test -pl :braid-core -am -Dtest=InitializerDeadlockTest -Djvm="$JAVA_HOME_27_X64/bin/java"
      - name: Save the test reports, which contain the stack traces
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-newer-jdk
          path: "**/target/*-reports/"
