# Runs `mvn verify` with the linters, and each suite, in a job of its own. The other workflows call it.
name: Suites
on:
  workflow_call:
    inputs:
      all:
        description: Use new seeds, and ignore kept results
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  names:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - id: list
        shell: bash
        run: .ci/run --names | jq -Rrn '"names=\([inputs])"' >> "$GITHUB_OUTPUT"
  suite:
    name: ${{ matrix.name }}
    needs: names
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # Suites install Debian's packages, create network namespaces and mount small disks.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.names.outputs.names) }}
    steps:
      - uses: actions/checkout@v6
        with:
          # The rolling upgrades build earlier releases from the history.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - uses: actions/cache@v5
        with:
          path: ~/.m2/repository
          key: maven/${{ hashFiles('**/pom.xml') }}
          restore-keys: maven/
      - uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/skep/results
            .git/failed-seeds
          key: results/${{ matrix.name }}/${{ github.run_id }}
          restore-keys: results/${{ matrix.name }}/
      - run: .ci/run ${{ inputs.all && 'all' || '' }} "$NAME"
        env:
          NAME: ${{ matrix.name }}
      # Also after a failure, whose seed the next run repeats.
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: |
            ~/.cache/skep/results
            .git/failed-seeds
          key: results/${{ matrix.name }}/${{ github.run_id }}-${{ github.run_attempt }}
