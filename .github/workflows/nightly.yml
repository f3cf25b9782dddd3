name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: TEST_SEED of a run to repeat
  workflow_call:
    inputs:
      require-all-tests:
        description: Fail if a tool is missing, instead of skipping its tests
        type: boolean

permissions:
  contents: read

jobs:
  shards:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=$(awk '!/^#/ { print $1 }' .ci/shards | jq --raw-input --null-input --compact-output '[inputs]')" >> "$GITHUB_OUTPUT"

  long:
    name: ${{ matrix.shard }}
    needs: shards
    runs-on: ubuntu-24.04
    # The simulator needs over 90 minutes of CPU time, and a runner may have only two cores.
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.shards.outputs.names) }}
    steps:
      # The upgrade tests and the benchmark build earlier releases from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: ./.github/actions/test-languages
      # For the tools that Ubuntu lacks, such as SeaweedFS and the API server of Kubernetes.
      - uses: mamba-org/setup-micromamba@v3
      # As root, because tests cut networks and mount small disks.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/nightly ${{ matrix.shard }}
        env:
          # The number stays when a job is repeated, so that a repeat cannot pass by drawing another seed.
          TEST_SEED: ${{ inputs.seed || format('{0}00000', github.run_number) }}
          REQUIRE_ALL_TESTS: ${{ inputs.require-all-tests }}

  kind:
    uses: ./.github/workflows/kind.yml

  mutants:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - run: .ci/mutants

  node:
    name: Node ${{ matrix.node }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [22, 24]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          package-manager-cache: false
      # The tools stay on the pinned Node; the tests run on this one.
      - run: npm test
        env:
          TEST_NODE: host

  platforms:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      # The other tests need Linux.
      - run: npm run test:long -- platforms
        shell: bash
