name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  # Pinned, so that a new Rust release cannot break the build. Keep it in step with `rust-version` in Cargo.toml.
  RUST_VERSION: 1.95.0

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --component rustfmt,clippy --target wasm32-unknown-unknown
          rustup default "$RUST_VERSION"
      - uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      # The test run checks the Trunk build only where Trunk is installed: here it is.
      - uses: taiki-e/install-action@v2
        with:
          tool: trunk@0.21.14
      - run: cargo xtask test
      - name: What the browser tests saw
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: shots
          path: tests/browser/shots
          if-no-files-found: ignore
      - if: github.ref == 'refs/heads/main' && github.event_name == 'push'
        id: pages
        uses: actions/configure-pages@v5
      # Previews of links need the address at which the page will be.
      - if: github.ref == 'refs/heads/main' && github.event_name == 'push'
        run: cargo xtask build --api --url "$ADDRESS"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - if: github.ref == 'refs/heads/main' && github.event_name == 'push'
        uses: actions/upload-pages-artifact@v3
        with:
          path: dist

  publish:
    if: github.ref == 'refs/heads/main' && github.event_name == 'push'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
