import { afterAll, afterEach, test as base, beforeAll, inject } from 'vitest'
import { messageOf } from '../../src/base/errors.js'
import { printed } from '../../src/clusters/kind/progress.js'
import { type ReportSubject, report } from '../../src/clusters/kind/report.js'
import { type KindCluster, type KindOptions, startKind } from '../../src/kind.js'

/** Where a cluster is. */
export type Place = Pick<KindOptions, 'kubeconfig' | 'kindCluster'>

/** What a test says of the cluster that it wants: all else is the run's. */
export type ClusterWish = Omit<KindOptions, keyof Place | 'onStartFailed'> & Partial<Place>

/** Starts a cluster in a namespace of its own. */
export type Start = (wish?: ClusterWish) => Promise<KindCluster>

/** Writes a report. One that fails must neither hide the test that did, nor keep what comes after it from being done. */
const tell = async (subject: ReportSubject): Promise<void> => {
  await report(subject, printed).catch((error) => printed(`no report on "${subject.title}": ${messageOf(error)}`))
}

const start = (title: string, wish: ClusterWish): Promise<KindCluster> => {
  const { kubeconfig = inject('kubeconfig'), kindCluster = inject('kindCluster') } = wish
  const onStartFailed: KindOptions['onStartFailed'] = (namespace, events) =>
    tell({ title, namespace, kindCluster, events })
  return startKind({ ...wish, kubeconfig, kindCluster, onStartFailed })
}

const tellOf = (
  { namespace, events }: KindCluster,
  title: string,
  { kindCluster = inject('kindCluster') }: ClusterWish,
): Promise<void> => tell({ title, namespace, kindCluster, events })

/**
 * `test` with clusters on kind: `start` makes one in a namespace of its own. When the test is over, and had failed, what
 * is known of the cluster is written into a report; then it is closed. So a test needs no `await using` for it.
 *
 * @example
 * ```ts
 * test('the pod of the master is deleted', async ({ start }) => {
 *   const cluster = await start({ hint: 'deleted', replicas: 3 })
 *   const writers = await (await cluster.client()).write({ count: 20 })
 *   await cluster.faults.deletePods(cluster.master, { graceSeconds: 0 })
 * })
 * ```
 */
export const test = base.extend<{ start: Start }>({
  start: async ({ task }, use) => {
    const opened = new Map<KindCluster, ClusterWish>()
    await use(async (wish = {}) => {
      const cluster = await start(task.name, wish)
      opened.set(cluster, wish)
      return cluster
    })
    if (task.result?.state === 'fail') for (const [cluster, wish] of opened) await tellOf(cluster, task.name, wish)
    const closed = await Promise.allSettled([...opened.keys()].map((cluster) => cluster.close()))
    for (const one of closed) if (one.status === 'rejected') throw one.reason
  },
})

/**
 * One cluster for all tests of a file or a `describe`: started before them, closed after them, reported on whenever one
 * of them has failed.
 */
export const sharedCluster = (title: string, wish: ClusterWish = {}): (() => KindCluster) => {
  let cluster: KindCluster | undefined
  beforeAll(async () => {
    cluster = await start(title, wish)
  })
  afterEach(async ({ task }) => {
    if (cluster && task.result?.state === 'fail') await tellOf(cluster, task.name, wish)
    // What one test left broken is not the next one's affair.
    await cluster?.faults.restore()
  })
  afterAll(() => cluster?.close())
  return () => {
    if (cluster) return cluster
    throw new Error('The cluster has not been started yet.')
  }
}
