name: test-languages
description: Installs the languages in which the tests' other clients are written, where the runner's are older.
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version-file: testing/checks/ecosystem/programs/go/go.mod
        cache: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    # The programs are in C23, which the runner's default GCC does not know by that name.
    - run: sudo apt-get update -qq && sudo apt-get install -y -qq gcc-14 && sudo ln --symbolic /usr/bin/gcc-14 /usr/local/bin/gcc
      shell: bash
