# The quick tier on three systems, and .ci/run on Debian.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      # The cache is for dependencies; incremental data would double its size.
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v7
        with:
          path: path with spaces
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.15
          cache: npm
          cache-dependency-path: path with spaces/package-lock.json
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            path with spaces/target/debug
            path with spaces/target/bindgen
            path with spaces/target/wasm-quick
            path with spaces/target/wasm32-unknown-unknown
          key: quick-${{ runner.os }}-${{ hashFiles('*/Cargo.lock', '*/Cargo.toml', '*/rust-toolchain.toml') }}
      - run: npm test
        working-directory: path with spaces
  all:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    # docs/contributing/testing.md has the duration. A run that times out saves no cache.
    timeout-minutes: 120
    env:
      CARGO_HOME: /cache/cargo
      CARGO_TARGET_DIR: /cache/target
      RUSTUP_HOME: /cache/rustup
      npm_config_cache: /cache/npm
    steps:
      - uses: actions/checkout@v7
        with:
          # The guard of the Rust API compares with a released commit.
          fetch-depth: 0
      - uses: actions/cache@v6
        with:
          path: /cache
          key: ci-${{ hashFiles('**/Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml', 'package-lock.json', 'tools/provision/cargotools.mjs') }}
      - run: HOME=/root git config --global --add safe.directory "$PWD"
      # Firefox and rustup refuse a home folder that belongs to another user.
      - run: HOME=/root bash .ci/run
