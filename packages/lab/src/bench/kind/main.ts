#!/usr/bin/env node
import { WRITERS } from '@switchmaster/e2e/internal'
import {
  closeKind,
  controlPlane,
  isThere,
  openApi,
  openKind,
  provideAgentImage,
  resolveKindSettings,
  withProgress,
} from '@switchmaster/e2e/internal/kind'
import type { CommonOptions } from '../common-options.js'
import { thisMachine } from '../machine.js'
import { type Results, runBenchmark } from '../run-benchmark.js'
import { measureAll } from './bench.js'
import { CLUSTER_ON_KIND, type Kind } from './metrics.js'
import { readOptions, USAGE } from './options.js'

const measure = async (
  { runs, kinds }: CommonOptions<Kind>,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<Results> => {
  const settings = resolveKindSettings(process.env)
  const wasThere = await isThere(settings.name)
  const machine = thisMachine()
  try {
    await withProgress(say, 'preparing the kind cluster', async () => {
      await openKind(settings, () => {})
      // Here, so that it is not taken for a part of the first cold start.
      await provideAgentImage(settings.name, [await controlPlane(openApi(settings.kubeconfig))], () => {})
    })
    const samples = await measureAll({ settings, runs, kinds }, say, signal)
    const { nodeInfo } = (await openApi(settings.kubeconfig).core.listNode()).items[0]?.status ?? {}
    const where = `Kubernetes ${nodeInfo?.kubeletVersion} on kind, ${settings.workers + 1} nodes, load ${machine.load.toFixed(2)} before, base settings, ${WRITERS} writers in a pod`
    return { where: [where], samples, details: { ...machine, kubernetes: nodeInfo?.kubeletVersion, where, samples } }
  } finally {
    await closeKind(settings, { wasThere }, say)
  }
}

await runBenchmark({ ...CLUSTER_ON_KIND, usage: USAGE, readOptions, measure })
