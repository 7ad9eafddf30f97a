import { until } from '@switchmaster/e2e/internal'
import type { KindSettings } from '@switchmaster/e2e/internal/kind'
import { type KindCluster, startKind } from '@switchmaster/e2e/kind'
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

/** These scenarios start a new Redis cluster for each run. Five pods do not fit on the shared one, which needs a node for each. */
const needsOwnCluster = (kind: Kind): boolean => kind === 'cold-start' || kind === 'scaled'

/**
 * Measures with one Redis cluster at a time, because a second one takes the processors from the first. The scenarios
 * alternate run by run, so that noise affects all alike.
 */
export const measureAll = async (
  { settings, runs, kinds }: Plan,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  const quiet = { kubeconfig: settings.kubeconfig, kindCluster: settings.name, progress: () => {} }
  const repeat = async <Some extends Kind>(
    some: readonly Some[],
    measureOnce: (kind: Some) => Promise<readonly Sample[]>,
  ): Promise<void> => {
    for (let run = 1; run <= runs; run++) {
      for (const kind of some) {
        signal.throwIfAborted()
        const found = await measureOnce(kind)
        samples.push(...found)
        say(`${run}/${runs}  ${inWords(found, CLUSTER_ON_KIND.metrics)}`)
      }
    }
  }

  await repeat(kinds.filter(needsOwnCluster), async (kind) => {
    const since = performance.now()
    await using cluster = await startKind({ ...quiet, hint: `bench-${kind}` })
    const found =
      kind === 'cold-start'
        ? [{ metric: kind, value: performance.now() - since }]
        : await measure(kind, cluster, signal)
    await cluster.close()
    await volumesGone(cluster)
    return found
  })

  const shared = kinds.filter((kind): kind is Exclude<Kind, 'cold-start'> => !needsOwnCluster(kind))
  if (shared.length === 0) return samples
  await using cluster = await startKind({ ...quiet, hint: 'bench', overlays: ['ha-zones'] })
  await repeat(shared, (kind) => measure(kind, cluster, signal))
  return samples
}
