import { request } from '../cluster/connection.js'
import { inPod, type LiveCluster, redisPod, runningPods } from './live-cluster.js'
import { patchSwitches, readSwitches } from './patches.js'
import { untilReady } from './readiness.js'
import type { Steps } from './steps.js'

const listed = (text = ''): string[] => text.split(/[\s,]+/).filter(Boolean)

const lastLine = async ({ connection, namespace, signal }: LiveCluster, name: string): Promise<string> => {
  const read = () => connection.core.readNamespacedPodLog({ namespace, name, container: 'redis', tailLines: 1 })
  // A pod that is not there, or whose container has yet to start, has none.
  return request(connection, `the log of ${name}`, read, signal).catch(() => {
    signal.throwIfAborted()
    return ''
  })
}

/** Takes Redis out of pods and leaves the pods. A master hands over first. */
export const fence = async (cluster: LiveCluster, steps: Steps, names: readonly string[]): Promise<void> => {
  const pods = names.map((name) => redisPod(cluster, name))
  for (const pod of pods) {
    if ((await runningPods(cluster, 'redis')).includes(pod)) {
      await steps.change(`fence ${pod}`, () => inPod(cluster, pod, 'sh /scripts/switchmaster.sh fence'))
    } else {
      // In a container that does not run nothing can be switched; what it reads at its start can be.
      const { fenced } = await readSwitches(cluster)
      const all = [...new Set([...listed(fenced), pod])].join()
      await steps.change(`fence ${pod} at its next start`, () => patchSwitches(cluster, { fenced: all }))
    }
    await steps.until(`Redis has stopped in ${pod}`, async () =>
      (await lastLine(cluster, pod)).includes('FENCED') ? undefined : 'the pod has not logged FENCED yet',
    )
  }
}

/** Lets Redis into pods again, however they were fenced. */
export const unfence = async (cluster: LiveCluster, steps: Steps, names: readonly string[]): Promise<void> => {
  const pods = names.map((name) => redisPod(cluster, name))
  const fenced = listed((await readSwitches(cluster)).fenced)
  const rest = fenced.filter((name) => !pods.includes(name))
  if (rest.length < fenced.length)
    await steps.change(`remove ${pods.join(', ')} from the list of fenced pods`, () =>
      patchSwitches(cluster, { fenced: rest.join() }),
    )
  for (const pod of pods)
    await steps.change(`unfence ${pod}`, () => inPod(cluster, pod, 'sh /scripts/switchmaster.sh unfence'))
  await untilReady(cluster, steps)
}
