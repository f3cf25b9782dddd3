name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      require-all-tests:
        description: Fail if a tool is missing, instead of skipping its tests
        type: boolean

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      # The upgrade test builds the last release from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: ./.github/actions/test-languages
      # Turbo's results for earlier commits, so that only the changed layers and their dependents are checked.
      - uses: actions/cache@v5
        with:
          path: .turbo/cache
          key: turbo-${{ github.sha }}
          restore-keys: turbo-
      # As root, because tests cut networks and mount small disks.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run
        env:
          REQUIRE_ALL_TESTS: ${{ inputs.require-all-tests }}
