name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # This is a job of its own, so that a package over its size limit does not keep the tests from running.
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm run check

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    env:
      KIND_REPORT: ${{ github.workspace }}/kind-report
      # The tests on Kubernetes are the longest stage, and their pods bring their own Node.js.
      SWITCHMASTER_KIND: ${{ matrix.node == 24 && 'on' || 'off' }}
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
      - run: npm run site
        if: matrix.node == 24
      - run: npm run release -- --dry-run
      - run: npm run release:chart -- --dry-run
      # `npm run test:servers` installs its servers from conda-forge with it.
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/run
      - uses: actions/upload-artifact@v4
        if: failure() && matrix.node == 24
        with:
          name: kind-report
          path: ${{ env.KIND_REPORT }}
          if-no-files-found: ignore
