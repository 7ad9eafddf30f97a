import type { KindCluster } from '../../drivers/kind/cluster.js'
import { watchedBy } from '../../drivers/kind/watched-by.js'
import { until } from '../../until.js'

/**
 * Has the sentinels forget the pods that are gone, where one still knows more than there are: one after the other, since
 * each of them forgets the other sentinels as well.
 */
export const forgetRemoved = async (cluster: KindCluster): Promise<void> => {
  const replicas = cluster.nodes.length - 1
  const others = cluster.sentinels.length - 1
  for (const sentinel of cluster.sentinels) {
    const answers = () => watchedBy(cluster, sentinel).catch(() => undefined)
    const seen = await until(answers, { timeoutMs: 60_000, what: `${sentinel.name} to respond` })
    if (Number(seen['num-slaves']) <= replicas) continue
    await cluster.command(sentinel, 'SENTINEL', 'RESET', cluster.masterName)
    const knows = async () => {
      const now = await watchedBy(cluster, sentinel)
      return (now['num-slaves'] === `${replicas}` && now['num-other-sentinels'] === `${others}`) || undefined
    }
    await until(knows, { timeoutMs: 30_000, what: `${sentinel.name} to rediscover its peers` })
  }
}
