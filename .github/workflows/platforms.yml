# Builds with plain Maven on macOS, Windows and arm64, runs the tests that suit the platform, and starts a broker with its launcher.
name: Platforms
on:
  workflow_call:
permissions:
  contents: read
jobs:
  build:
    name: ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest, ubuntu-24.04-arm]
    env:
      SKIP_TRAINING: 1
      LAUNCHER: ${{ startsWith(matrix.runner, 'windows') && 'bin/skep.cmd' || 'bin/skep' }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Build the jar and the libraries
        run: mvn -B -ntp install -DskipTests -pl clients/camunda7-test -am
      - name: Test a process with the test kit
        run: mvn -B -ntp -f examples/process-test/pom.xml test
      - name: Run a process on a broker
        shell: bash
        run: |
          "$LAUNCHER" broker --zeebe.broker.network.host=127.0.0.1 > broker.log 2>&1 &
          trap 'cat broker.log' EXIT
          curl -sf --retry 60 --retry-delay 1 --retry-all-errors http://127.0.0.1:9600/ready
          curl -sf --retry 10 --retry-all-errors http://127.0.0.1:8080/ | grep console/assets/
          "$LAUNCHER" deploy examples/order.bpmn
          "$LAUNCHER" start order
          "$LAUNCHER" instance list | grep -w order
          kill $!
      # The tests of the scripts need the GNU tools of Linux.
      - name: Run the unit tests of the engine and its storage
        if: runner.os != 'Linux'
        run: mvn -B -ntp test -pl domain,libs/disk,libs/state-store,adapters/documents,adapters/history -am
      - name: Run all unit tests and the tour
        if: runner.os == 'Linux'
        run: bin/test -B -ntp
