import { ManifestsError } from '../errors.js'
import { inPod, type LiveCluster, redisPod, runningPods } from './live-cluster.js'
import { masterOf } from './status.js'
import { withFullNames } from './status-report.js'
import type { Steps } from './steps.js'

const ANSWER_MS = 5_000

/** A sentinel that can be asked: for minutes after its node is gone a pod is still said to run. */
const answering = async (cluster: LiveCluster): Promise<string> => {
  for (const pod of await runningPods(cluster, 'sentinel')) {
    const isThere = await inPod(cluster, pod, 'true', ANSWER_MS).then(
      () => true,
      () => false,
    )
    if (isThere) return pod
  }
  cluster.signal.throwIfAborted()
  throw new ManifestsError('NOT_READY', 'No sentinel is reachable, and a switchover needs one. Run status to see why.')
}

/** Moves the master to a pod, or to the best replica, without losing a write. */
export const switchOver = async (cluster: LiveCluster, steps: Steps, to?: string): Promise<void> => {
  const target = to === undefined ? '' : redisPod(cluster, to)
  const master = await masterOf(cluster)
  if (master === target) {
    steps.say(`${target} is already the master`)
    return
  }
  const sentinel = await answering(cluster)
  await steps.change(`switch over from ${master} to ${target || 'the best replica'}`, async () => {
    steps.say(
      withFullNames(await inPod(cluster, sentinel, `sh /scripts/switchmaster.sh switchover ${target}`), cluster.prefix),
    )
  })
}
