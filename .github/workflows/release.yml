name: release

# A tag `v1.2.3` becomes a release with the command for three systems, the page for any host, and the npm package.
on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  # Pinned, so that a new Rust release cannot break the build. Keep it in step with `rust-version` in Cargo.toml.
  RUST_VERSION: 1.100.1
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
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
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
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: release
          if-no-files-found: error

  command:
    needs: [test, page]
    strategy:
      matrix:
        include:
          # The container is Ubuntu 22.04 with a C compiler. The command runs with its C library and every later one.
          - { runner: ubuntu-24.04, container: 'buildpack-deps:jammy', target: x86_64-unknown-linux-gnu }
          - { runner: macos-26, target: aarch64-apple-darwin }
          - { runner: macos-26, target: x86_64-apple-darwin }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: release
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install rustup in the container
        if: matrix.container
        run: |
          curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      - name: Rust
        run: |
          rustup toolchain install "$RUST_VERSION" --profile minimal --target "$TARGET"
          rustup default "$RUST_VERSION"
      - name: Build the command with the embedded web app
        env:
          # These binaries are built once and downloaded often, so a small gain is worth a long build.
          CARGO_PROFILE_RELEASE_LTO: fat
        run: |
          export NETSPLIT_DIST="$GITHUB_WORKSPACE/dist"
          # If Cargo's own download failed, it would only warn, and leave out the JavaScript interpreter.
          export NETSPLIT_QUICKJS="$GITHUB_WORKSPACE/crates/quickjs/npm/node_modules/quickjs-wasi/quickjs.wasm"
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
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.target }}
          path: out
          if-no-files-found: error

  publish:
    needs: [page, command]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: release
          pattern: '{page,command-*}'
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
