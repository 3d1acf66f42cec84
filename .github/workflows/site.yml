# Puts the app for phones on GitHub Pages when a release is published. It has never run, and does nothing until a
# publisher has set it up. A page from `main` would be ahead of every released node.
#
# 1. Create an organisation and its repository NAME.github.io, as in docs/guide/phone.md. Require two-factor sign-in
#    of all who may write there or publish a release.
# 2. Give that repository a deploy key that may write. In this repository, store its private half as the secret
#    SITE_DEPLOY_KEY of an environment `site`, with a required reviewer. Set the variable SITE_REPOSITORY to
#    NAME/NAME.github.io.
# 3. Make the address the default of `web.app_url`. Ask the operator of the public relays before many people use them.
name: site

on:
  release:
    types: [released]

permissions:
  contents: read

concurrency: site

env:
  # `rust-version` of Cargo.toml.
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  build:
    if: vars.SITE_REPOSITORY != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends clang llvm
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --target wasm32-unknown-unknown
      - run: cargo xtask site site
      - uses: actions/upload-artifact@v4
        with:
          name: site
          path: site

  # A job of its own, so that no build script of a dependency sees the key.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: site
    steps:
      - uses: actions/checkout@v4
        with:
          repository: ${{ vars.SITE_REPOSITORY }}
          ssh-key: ${{ secrets.SITE_DEPLOY_KEY }}
      - run: git rm -r --quiet --ignore-unmatch . ':!CNAME'
      - uses: actions/download-artifact@v4
        with:
          name: site
      - run: |
          touch .nojekyll
          git add --all
          git -c user.name=kukuri -c user.email=kukuri@users.noreply.github.com \
            commit --allow-empty --message "Publish $GITHUB_REF_NAME"
          git push
