# Runs the checks that take too long for each change, each as a job of its own: every night, and before a release.
name: full
on:
  schedule: [{ cron: "17 2 * * *" }]
  workflow_call:
    inputs:
      repeatable-only:
        description: Leaves out the steps that depend on the date or on the kernel.
        type: boolean
        default: false
  workflow_dispatch:
permissions: { contents: read }
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs: { steps: "${{ steps.list.outputs.steps }}" }
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "steps=$(bash .ci/full "$OPTION" | jq --raw-input --null-input --compact-output '[inputs]')" >>"$GITHUB_OUTPUT"
        env: { OPTION: "${{ inputs.repeatable-only && '--list-repeatable' || '--list' }}" }
  check:
    name: ${{ matrix.step }}
    needs: list
    strategy:
      fail-fast: false
      matrix: { step: "${{ fromJSON(needs.list.outputs.steps) }}" }
    runs-on: ubuntu-latest
    # The instruction counts are those of this compiler, and .ci/full installs Debian's packages.
    container:
      image: rust:1.100-bookworm
      # The step `real-swarm` creates namespaces and cgroups.
      options: ${{ matrix.step == 'real-swarm' && '--privileged' || '--init' }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - if: matrix.step == 'workflows'
        uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: rustup component add clippy
      - run: apt-get update && apt-get install -y procps python3-venv
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The log of `new-storms` has the seeds that repeat a failure.
      - run: bash .ci/full "$STEP"
        env: { STEP: "${{ matrix.step }}", SWARM_SIM_ALLOW_REAL_ENGINE: "1" }
