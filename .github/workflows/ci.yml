name: ci

on:
  push:
    branches: [main]
  pull_request:
  # A release runs these checks first.
  workflow_call:

permissions:
  contents: read

env:
  # Pinned, so that a new Rust release cannot break the build. Keep it in step with `rust-version` in Cargo.toml.
  RUST_VERSION: 1.100.1
  # The manual's installation commands name this address.
  NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

jobs:
  test:
    name: test ${{ matrix.flags }}
    strategy:
      fail-fast: false
      matrix:
        # The groups of `cargo xtask test --all`. Then the native tests with debug assertions, and the browser tests
        # on the default check's faster build of the page.
        flags:
          - --all --only lints
          - --all --only native
          - --all --only browser
          - --all --only wasmtime
          - --all --only extras
          - --all --only trunk
          - --quick --only native
          - --only browser
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
      pages: read
    env:
      # The job that has tested the optimized page also prepares it for publishing.
      PUBLISH: ${{ matrix.flags == '--all --only browser' && github.ref == 'refs/heads/main' && github.event_name == 'push' }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
          rustup default "$RUST_VERSION"
      - uses: Swatinem/rust-cache@v2
        with:
          key: job-${{ strategy.job-index }}
          cache-on-failure: true
      - if: endsWith(matrix.flags, 'trunk')
        uses: taiki-e/install-action@v2
        with:
          tool: trunk@0.21.14
      # Without root, the check cannot install WebKit itself, and would skip it.
      - if: matrix.flags == '--all --only browser'
        # The driver's package has another name from Ubuntu 26.04 on.
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb ||
            sudo apt-get install -y --no-install-recommends webkitgtk-webdriver xvfb
      - run: cargo xtask test ${{ matrix.flags }}
      - name: Screenshots from the browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots-${{ strategy.job-index }}
          path: tests/browser/shots
          if-no-files-found: ignore
      - if: env.PUBLISH == 'true'
        id: pages
        uses: actions/configure-pages@v6
      # Previews of links need the address at which the page will be.
      - if: env.PUBLISH == 'true'
        run: cargo xtask build --api --url "$ADDRESS"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - if: env.PUBLISH == 'true'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # The tests run only on Linux, but a release also includes binaries for these platforms.
  command:
    name: check the command on ${{ matrix.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-26, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal
          rustup default "$RUST_VERSION"
      - uses: Swatinem/rust-cache@v2
      - name: Compile the command with a release's features
        env:
          # Any folder with an index.html exercises the embedding, which saves building the page here.
          NETSPLIT_DIST: ${{ github.workspace }}/web
        run: cargo check --locked -p netsplit-cli --features page,jit

  publish:
    if: github.ref == 'refs/heads/main' && github.event_name == 'push'
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
