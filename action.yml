name: Redis Sentinel failover test
description: Injects faults into a Redis Sentinel cluster on kind while a client writes, and reports data loss and downtime.

inputs:
  scenarios:
    description: Scenario names from `switchmaster-e2e list`, or the sets `core` and `all`.
    default: core
  manifests:
    description: A YAML file or a kustomization folder. Defaults to Switchmaster's manifests.
    default: ""
  images:
    description: Local images that the manifests need, to load into kind.
    default: ""
  clients:
    description: Client names, or command lines in the client image, one per line. Defaults to Switchmaster's client.
    default: ""
  client-image:
    description: The image that contains the client's command. It needs `sh` and `tail`.
    default: ""
  times:
    description: How many times to run each scenario with each client.
    default: "1"
  report:
    description: The folder for the reports, with one page per run.
    default: e2e-report

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 26
    - run: node "$GITHUB_ACTION_PATH/scripts/action/main.mjs"
      shell: bash
      env:
        SCENARIOS: ${{ inputs.scenarios }}
        MANIFESTS: ${{ inputs.manifests }}
        IMAGES: ${{ inputs.images }}
        CLIENTS: ${{ inputs.clients }}
        CLIENT_IMAGE: ${{ inputs.client-image }}
        TIMES: ${{ inputs.times }}
        REPORT: ${{ inputs.report }}
