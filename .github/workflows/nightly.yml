name: nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    env:
      KIND_REPORT: ${{ github.workspace }}/kind-report
    steps:
      - uses: actions/checkout@v4
        # The stored-data tests install earlier commits.
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # For the tests of the dashboard, the alerts and the proxy.
      - run: sudo apt-get update -q && sudo apt-get install -y -q haproxy prometheus prometheus-redis-exporter
      # For those of backups: the one that the manifests use. Debian's cannot play an S3 server.
      - run: sudo docker cp "$(docker create rclone/rclone:1.75)":/usr/local/bin/rclone /usr/local/bin/rclone
      - run: npm run test:all
        env:
          FAILOVERS: "20"
          ROUNDS: all
          SEEDS: "1-50000"
      - run: npm run test:kind
        env:
          ROUNDS: all
          IMAGES: redis:7.0 redis:7.4-alpine redis:8.0-alpine valkey/valkey:8.1 valkey/valkey:8.1-alpine
          UPGRADES: redis:7.0>redis:7.4>redis:8.0>redis:7.4 redis:7.2>valkey/valkey:8.1 valkey/valkey:8.1>valkey/valkey:9.0
          MINUTES: 60
      - run: npm run checkers
      - run: npm run ioredis -- 6 latest
      - run: npm run matrix
      - run: npm run bench:kind -- --runs 3
      - run: npm run bench -- --runs 3 --only planned
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: kind-report
          path: ${{ env.KIND_REPORT }}
          if-no-files-found: ignore

  servers:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run test:servers
        env:
          ROUNDS: all

  release-check:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        suite: [explorer, differential, field-near, field-distant, neighbours, simulation, slow-data]
        client: [nondurable, default]
        servers: [plain, scripts]
    env:
      PART: ${{ matrix.suite }}-${{ matrix.client }}-${{ matrix.servers }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm run release:check -- "$PART" --scale 5
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: ${{ env.PART }}
          path: release-report
          if-no-files-found: ignore

  scenarios:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm run test:all -- packages/e2e/test/local/explore
        env:
          ROUNDS: all
      - run: npm run e2e -- run all --report explore-report/scenarios
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: explore-report
          path: explore-report
          if-no-files-found: ignore

  # A slow leak shows only in a longer run than those of the release check.
  field-hour:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        server: [redis, valkey]
        flags: ["", --hooks]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run e2e -- field --minutes 60 --server ${{ matrix.server }} ${{ matrix.flags }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: field-report-${{ matrix.server }}${{ matrix.flags }}
          path: field-report
          if-no-files-found: ignore
