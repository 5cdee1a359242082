# Runs .ci/run in a Debian container. The other workflows call it.
name: Run
on:
  workflow_call:
    inputs:
      arguments:
        description: The arguments of .ci/run
        type: string
        default: ''
      base:
        description: The commit whose differences select further suites
        type: string
        default: HEAD
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # Suites install Debian's packages, create network namespaces and mount small disks.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          # The linters and the rolling upgrades need earlier releases from the history.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - uses: actions/cache@v5
        with:
          path: ~/.m2/repository
          key: maven/${{ hashFiles('**/pom.xml') }}
          restore-keys: maven/
      - run: xargs .ci/run <<< "$ARGUMENTS"
        shell: bash
        env:
          ARGUMENTS: ${{ inputs.arguments }}
          BASE: ${{ inputs.base }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: results ${{ inputs.arguments }}
          path: ~/.cache/skep/runs
