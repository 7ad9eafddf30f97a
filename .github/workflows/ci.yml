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
          node-version: 26
      - run: npm run check

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    env:
      KIND_REPORT: ${{ github.workspace }}/kind-report
      SWITCHMASTER_KIND: "on"
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm run site
      - run: npm run release -- --dry-run
      - run: npm run release:chart -- --dry-run
      # `npm run test:servers` installs its servers from conda-forge with it.
      - uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: kind-report
          path: ${{ env.KIND_REPORT }}
          if-no-files-found: ignore
