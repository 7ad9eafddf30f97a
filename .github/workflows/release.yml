name: release

# A push to main gathers what .changeset/ holds into a pull request with the new versions and changelogs; merging that
# publishes them, each with the provenance that npm shows.
on:
  push:
    branches: [main]

permissions:
  contents: write
  pull-requests: write
  id-token: write
  packages: write

concurrency: release

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm run build
      - uses: changesets/action@v1
        id: packages
        with:
          version: npm run release:version
          publish: npm run release
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
      # The variable CHART_REGISTRY of the repository says where the Helm chart goes: oci://HOST/OWNER/charts.
      - if: steps.packages.outputs.published == 'true'
        env:
          CHART_REGISTRY: ${{ vars.CHART_REGISTRY }}
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          host=${CHART_REGISTRY#oci://}
          [ -z "$host" ] || echo "$GITHUB_TOKEN" | helm registry login "${host%%/*}" --username "$GITHUB_ACTOR" --password-stdin
          npm run release:chart
