name: Set up
description: Provides what .ci/run needs in a Debian container. The scripts install the rest.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: mamba-org/setup-micromamba@v2
    - shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
