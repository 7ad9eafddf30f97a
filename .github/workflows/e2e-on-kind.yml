# For other repositories: see docs/harness.md#github-actions.
name: e2e on kind

on:
  workflow_call:
    inputs:
      prepare:
        description: Commands that build the images and render the manifests.
        type: string
        default: ""
      scenarios:
        type: string
        default: core
      manifests:
        type: string
        default: ""
      images:
        type: string
        default: ""
      clients:
        type: string
        default: ""
      client-image:
        type: string
        default: ""
    secrets:
      redis-password:
        required: false
      redis-sentinel-password:
        required: false

permissions:
  contents: read

jobs:
  e2e:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/checkout@v4
        with:
          repository: ${{ job.workflow_repository }}
          ref: ${{ job.workflow_sha }}
          path: .switchmaster
      - run: ${{ inputs.prepare }}
        if: inputs.prepare != ''
      - uses: ./.switchmaster
        env:
          REDIS_PASSWORD: ${{ secrets.redis-password }}
          REDIS_SENTINEL_PASSWORD: ${{ secrets.redis-sentinel-password }}
        with:
          scenarios: ${{ inputs.scenarios }}
          manifests: ${{ inputs.manifests }}
          images: ${{ inputs.images }}
          clients: ${{ inputs.clients }}
          client-image: ${{ inputs.client-image }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: e2e-report
          path: e2e-report
          if-no-files-found: ignore
