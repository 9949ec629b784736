name: release

# A tag `v1.2.3` becomes a release with the command for three systems, the page for any host, and the npm package.
on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  # Pinned, so that a new Rust release cannot break the build. Keep it in step with `rust-version` in Cargo.toml.
  RUST_VERSION: 1.95.0
  # The manual's installation commands name this address.
  NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    # GitHub requires the permissions of every job in that workflow, although a tag skips the one that publishes the site.
    permissions:
      contents: read
      pages: write
      id-token: write

  page:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --target wasm32-unknown-unknown
          rustup default "$RUST_VERSION"
      - name: The tag is the version
        run: |
          version=$(cargo metadata --no-deps --format-version 1 | jq -r '.packages[] | select(.name == "netsplit-cli").version')
          test "$GITHUB_REF_NAME" = "v$version" || { echo "the tag is $GITHUB_REF_NAME, the version is $version"; exit 1; }
      - run: cargo xtask build --api
      - name: Archives
        run: |
          mkdir release
          npm pack ./dist/api --pack-destination release
          tar --exclude=./api -czf "release/netsplit-$GITHUB_REF_NAME-page.tar.gz" -C dist .
      - uses: actions/upload-artifact@v4
        with:
          name: page
          path: release
          if-no-files-found: error

  command:
    needs: [test, page]
    strategy:
      matrix:
        include:
          # The oldest there is: the command runs with its C library and every later one.
          - { runner: ubuntu-22.04, target: x86_64-unknown-linux-gnu }
          - { runner: macos-latest, target: aarch64-apple-darwin }
          - { runner: macos-latest, target: x86_64-apple-darwin }
          - { runner: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: page
          path: release
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --target "$TARGET"
          rustup default "$RUST_VERSION"
      - name: Build the command with the embedded web app
        env:
          # These binaries are built once and downloaded often, so a small gain is worth a long build.
          CARGO_PROFILE_RELEASE_LTO: fat
          NETSPLIT_DIST: ${{ github.workspace }}/dist
          # If Cargo's own download failed, it would only warn, and leave out the JavaScript interpreter.
          NETSPLIT_QUICKJS: ${{ github.workspace }}/crates/quickjs/npm/node_modules/quickjs-wasi/quickjs.wasm
        run: |
          (cd crates/quickjs/npm && npm ci --ignore-scripts)
          mkdir dist
          tar -xzf "release/netsplit-$GITHUB_REF_NAME-page.tar.gz" -C dist
          cargo build --release --locked -p netsplit-cli --features page,jit --target "$TARGET"
      - name: Archive
        run: |
          name="netsplit-$GITHUB_REF_NAME-$TARGET"
          mkdir "$name" out
          cp README.md LICENSE-MIT LICENSE-APACHE "$name"
          if [ "$RUNNER_OS" = Windows ]; then
            cp "target/$TARGET/release/netsplit.exe" "$name"
            7z a "out/$name.zip" "$name"
          else
            cp "target/$TARGET/release/netsplit" "$name"
            tar -czf "out/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@v4
        with:
          name: command-${{ matrix.target }}
          path: out
          if-no-files-found: error

  publish:
    needs: [page, command]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          path: release
          pattern: '{page,command-*}'
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
