# Publishes the page to GitHub Pages: choose "GitHub Actions" as the source in the repository's settings.
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency:
  group: pages
jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.15
          cache: npm
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target/debug
            target/bindgen
            target/modules
            target/wasm32-unknown-unknown
          key: pages-${{ hashFiles('Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml') }}
      - uses: actions/configure-pages@v6
        id: pages
      - run: >-
          npm run build -- --url "${{ steps.pages.outputs.base_url }}/"
          --repository "${{ github.server_url }}/${{ github.repository }}"
      # Only the site's tests, so that an edit to a fork's manual cannot stop its publication.
      # Nothing is rebuilt: they run against the files that are uploaded below.
      - run: npm test -- quick e2e
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - uses: actions/deploy-pages@v5
        id: deployment
