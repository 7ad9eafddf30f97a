import { type KindCluster, startKind } from '@switchmaster/e2e/kind'
import { until } from '../../harness.js'
import type { KindSettings } from '../../harness-on-kind.js'
import type { Sample } from '../benchmark.js'
import { inWords } from '../show-value.js'
import { measure } from './measure.js'
import { CLUSTER_ON_KIND, type Kind } from './metrics.js'

/** What is to be done, and where. */
export interface Plan {
  readonly settings: Pick<KindSettings, 'kubeconfig' | 'name'>
  readonly runs: number
  readonly kinds: readonly Kind[]
}

/** kind deletes volumes seconds after their pods, by the one provisioner that the next start is waiting for. */
const volumesGone = ({ namespace: { api, name } }: KindCluster): Promise<unknown> =>
  until(
    async () => {
      const { items } = await api.core.listPersistentVolume()
      return items.every(({ spec }) => spec?.claimRef?.namespace !== name) || undefined
    },
    { timeoutMs: 120_000, everyMs: 500, what: `the volumes of ${name} to be gone` },
  )

/**
 * Measures everything, run by run, so that whatever the machine does beside hits all alike. Cold starts and scale-downs
 * are each of a cluster of their own; all else happens to one cluster, whose pods are spread over the nodes.
 */
export const measureAll = async (
  { settings, runs, kinds }: Plan,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  const quiet = { kubeconfig: settings.kubeconfig, kindCluster: settings.name, progress: () => {} }
  const coldStart = async (): Promise<readonly Sample[]> => {
    const since = performance.now()
    const cluster = await startKind({ ...quiet, hint: 'bench-cold' })
    const value = performance.now() - since
    await cluster.close()
    await volumesGone(cluster)
    return [{ metric: 'cold-start', value }]
  }
  // Five pods do not fit on three nodes if each needs a node of its own.
  const scaleDown = async (): Promise<readonly Sample[]> => {
    await using cluster = await startKind({ ...quiet, hint: 'bench-scaled' })
    return await measure('scaled', cluster, signal)
  }
  let standing: KindCluster | undefined
  const later = kinds.filter((kind): kind is Exclude<Kind, 'cold-start'> => kind !== 'cold-start')
  try {
    for (let run = 1; run <= runs; run++) {
      const add = (found: readonly Sample[]): void => {
        samples.push(...found)
        say(`${run}/${runs}  ${inWords(found, CLUSTER_ON_KIND.metrics)}`)
      }
      signal.throwIfAborted()
      if (later.length < kinds.length) add(await coldStart())
      for (const kind of later) {
        signal.throwIfAborted()
        if (kind === 'scaled') add(await scaleDown())
        else {
          standing ??= await startKind({ ...quiet, hint: 'bench', overlays: ['ha-zones'] })
          add(await measure(kind, standing, signal))
        }
      }
    }
  } finally {
    await standing?.close()
  }
  return samples
}
