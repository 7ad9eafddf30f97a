import { afterAll, beforeAll } from 'vitest'
import { onNode } from '../../../../e2e/src/clusters/kind/kubernetes-node.js'
import { closeKind, openKind } from '../../../../e2e/src/clusters/kind/lifecycle.js'
import { printed } from '../../../../e2e/src/clusters/kind/progress.js'
import { ClusterReaper } from '../../../../e2e/src/clusters/kind/reaper.js'
import { type KindSettings, resolveKindSettings } from '../../../../e2e/src/clusters/kind/settings.js'
import type { Place } from '../../../../e2e/test/kind/kind.js'

/**
 * A kind cluster beside that of the run, for all tests of a file or a `describe`: of one node, and as kind's own
 * configuration says.
 */
export const ownKind = (suffix: string, config: NonNullable<KindSettings['config']>): Place => {
  const { name } = resolveKindSettings(process.env)
  const env = { ...process.env, KIND_CLUSTER: `${name}-${suffix}`, KEEP_CLUSTER: '' }
  const settings: KindSettings = { ...resolveKindSettings(env), workers: 0, config }
  let reaper: ClusterReaper | undefined
  beforeAll(async () => {
    reaper = new ClusterReaper(settings, true)
    await openKind(settings, printed)
    // All pods are on its one node. Who looks for one that is gone does not look for it outside of this machine.
    await onNode(`${settings.name}-control-plane`, 'ip6tables -I FORWARD -o eth0 -j REJECT')
  })
  afterAll(async () => {
    await closeKind(settings, { wasThere: false }, printed)
    await reaper?.close()
  })
  return { kubeconfig: settings.kubeconfig, kindCluster: settings.name }
}
