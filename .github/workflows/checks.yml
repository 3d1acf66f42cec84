# Lint and the README's tests on three systems, and the slow tests on Linux.
# A tag `v*` also makes the packages, and attaches them to a draft release.
name: checks

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

env:
  # `rust-version` of Cargo.toml.
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 180
    # A system blocks the release only once its tests have passed here.
    continue-on-error: ${{ matrix.os != 'ubuntu-24.04' }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # Without WebKitGTK, the checks would leave the desktop app out.
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends age build-essential faketime jq nginx-light python3 pkg-config libwebkit2gtk-4.1-dev
      - if: runner.os != 'Linux'
        uses: actions/setup-python@v5
        with:
          python-version: "3.12"
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --component clippy,rustfmt
      # A named group fails if it lacks a prerequisite. `slow` needs faketime, which the tests use only on Linux.
      - if: runner.os == 'Linux'
        run: cargo xtask test --full lint ordinary slow
      - if: runner.os != 'Linux'
        run: cargo xtask test --full lint ordinary

  image:
    if: github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    continue-on-error: ${{ matrix.os != 'ubuntu-24.04' }}
    steps:
      - uses: actions/checkout@v4
      - run: docker build --file deploy/Dockerfile --tag kukuri .
      - run: docker run --rm kukuri kukuri --version

  packages:
    if: github.ref_type == 'tag'
    strategy:
      matrix:
        group: [bundle, windows-bundle, arm-bundle]
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # Packages need a system as new as the one that built them. Their trial needs namespaces.
    container:
      image: rust:1.100-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: cargo xtask release-check ${{ matrix.group }}
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.group }}
          path: target/bundle/*/*

  release:
    needs: [test, image, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          path: packages
      - run: find packages -type f -exec gh release create "$GITHUB_REF_NAME" --draft --verify-tag {} +
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
