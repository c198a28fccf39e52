# Builds the program and the Python wheel for each platform. A tag such as v0.2.0 publishes them as a release.
name: release
on:
  push: { tags: ["v*"] }
  workflow_dispatch:
permissions: { contents: read }
jobs:
  describe:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - if: github.ref_type == 'tag'
        run: bash .ci/describe-release "$GITHUB_REF_NAME"
  full:
    needs: describe
    uses: ./.github/workflows/full.yml
  build:
    needs: describe
    strategy:
      fail-fast: false
      matrix:
        # The program may need the C library that it was built with. The container keeps that older than the runner's.
        include:
          - { os: ubuntu-24.04, container: "rust:1.95-bookworm" }
          - { os: ubuntu-24.04-arm, container: "rust:1.95-bookworm" }
          - { os: macos-15-intel }
          - { os: macos-15 }
          - { os: windows-2025 }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 180
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v5
      - if: matrix.container
        run: apt-get update && apt-get install -y python-is-python3 python3-venv
      - if: ${{ !matrix.container }}
        uses: actions/setup-python@v6
        with: { python-version: "3.12" }
      - run: rustup toolchain install 1.95 --profile minimal --component llvm-tools && rustup default 1.95
      - run: bash .ci/package
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.os }}", path: target/packages/*, if-no-files-found: error }
  publish:
    if: github.ref_type == 'tag'
    needs: [full, build]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions: { contents: write }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with: { path: target/packages, merge-multiple: true }
      - run: bash .ci/describe-release "$GITHUB_REF_NAME"
      - run: cd target/packages && sha256sum swarm* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md target/packages/*
        env: { GH_TOKEN: "${{ github.token }}" }
