name: Nightly
on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    uses: ./.github/workflows/run.yml
    with:
      arguments: all
  explore:
    uses: ./.github/workflows/run.yml
    with:
      arguments: explore 60
