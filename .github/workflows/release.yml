# Tests a tag such as v0.5.0, and attaches its artifacts to a draft release. They are not signed.
name: Release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
jobs:
  suites:
    uses: ./.github/workflows/run.yml
    with:
      arguments: release
  release:
    needs: suites
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - run: packaging/release
      - name: Check that the tag names the version
        run: ls "target/release/skep-${GITHUB_REF_NAME#v}.jar"
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Skep ${GITHUB_REF_NAME#v}" target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
