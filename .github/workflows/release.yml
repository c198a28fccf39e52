# Builds the program and the Python wheel for each platform. A tag such as v0.2.0 publishes them as a release.
name: release
on:
  push: { tags: ["v*"] }
  workflow_dispatch:
permissions: { contents: read }
jobs:
  describe:
    runs-on: ubuntu-latest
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
        # The oldest Ubuntu, because the program needs the C library that it was built with, or a newer one.
        os: [ubuntu-22.04, ubuntu-22.04-arm, macos-15-intel, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with: { python-version: "3.12" }
      - run: rustup toolchain install 1.95 --profile minimal --component llvm-tools && rustup default 1.95
      - run: bash .ci/package
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.os }}", path: target/packages/*, if-no-files-found: error }
  publish:
    if: github.ref_type == 'tag'
    needs: [full, build]
    runs-on: ubuntu-latest
    permissions: { contents: write }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with: { path: target/packages, merge-multiple: true }
      - run: bash .ci/describe-release "$GITHUB_REF_NAME"
      - run: cd target/packages && sha256sum swarm* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md target/packages/*
        env: { GH_TOKEN: "${{ github.token }}" }
