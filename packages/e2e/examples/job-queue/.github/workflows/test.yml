name: test
on: [push, pull_request]
permissions:
  contents: read
jobs:
  failover:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # The harness starts its own servers, so it needs the program and not a service container.
      - run: sudo apt-get update && sudo apt-get install --yes redis-server
      - run: npm ci
      - run: npm test
