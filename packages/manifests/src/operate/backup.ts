import { randomBytes } from 'node:crypto'
import type { V1Container, V1CronJob, V1Job, V1Pod } from '@kubernetes/client-node'
import { create, orMissing, request } from '../cluster/connection.js'
import { ManifestsError, refuse } from '../errors.js'
import type { LiveCluster } from './live-cluster.js'
import type { Steps } from './steps.js'

type Variables = Readonly<Record<string, string>>

const withVariables = (containers: readonly V1Container[] | undefined, variables: Variables): V1Container[] =>
  (containers ?? []).map((container) => ({
    ...container,
    env: [
      ...(container.env ?? []).filter(({ name }) => variables[name] === undefined),
      ...Object.entries(variables).map(([name, value]) => ({ name, value })),
    ],
  }))

/** The Job that a CronJob would start, with variables of its own. */
const jobOf = (cronJob: V1CronJob, name: string, variables: Variables) => {
  const { metadata, spec } = structuredClone(cronJob.spec?.jobTemplate ?? {})
  const pod = spec?.template.spec
  if (pod) {
    pod.containers = withVariables(pod.containers, variables)
    if (pod.initContainers) pod.initContainers = withVariables(pod.initContainers, variables)
  }
  const { name: owner = '', uid = '', namespace = '' } = cronJob.metadata ?? {}
  // So that it goes with the CronJob, and is counted among the old ones that are removed.
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'CronJob', name: owner, uid, controller: true }]
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...metadata, name, namespace, ownerReferences },
    spec,
  }
}

/** What a container said last that has failed, though its pod may go on trying. */
export const failureIn = ({ status }: V1Pod): string | undefined => {
  const [failed] = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].flatMap(
    ({ name, state, lastState }) => {
      const ended = state?.terminated ?? lastState?.terminated
      return ended && ended.exitCode !== 0 ? [`${name}: ${ended.message?.trim() || `exit code ${ended.exitCode}`}`] : []
    },
  )
  return failed
}

const podOf = async ({ connection, namespace, signal }: LiveCluster, job: string): Promise<V1Pod | undefined> => {
  const list = () => connection.core.listNamespacedPod({ namespace, labelSelector: `job-name=${job}` })
  const { items } = await request(connection, `the pods of Job ${job}`, list, signal)
  return items.at(-1)
}

/** What all containers of a pod have said, in the order in which they ran. */
const logsOf = async ({ connection, namespace, signal }: LiveCluster, pod: V1Pod | undefined): Promise<string> => {
  const { initContainers = [], containers = [] } = pod?.spec ?? {}
  const name = pod?.metadata?.name ?? ''
  const logs: string[] = []
  for (const { name: container } of [...initContainers, ...containers]) {
    const read = () => connection.core.readNamespacedPodLog({ namespace, name, container })
    logs.push((await request(connection, `the log of ${name}`, read, signal)).trim())
  }
  return logs.join('\n')
}

/** Starts the Job of one of the CronJobs of the overlay `backup`, and says what it has said when it is over. */
const runJob = async (
  cluster: LiveCluster,
  { say, change, until }: Steps,
  which: 'backup' | 'restore',
  variables: Variables = {},
): Promise<void> => {
  const { connection, namespace, prefix, signal } = cluster
  const at = (kind: string, name: string) => ({ apiVersion: 'batch/v1', kind, metadata: { name, namespace } })
  const cron = `${prefix}redis-${which}`
  const look = () => connection.objects.read<V1CronJob>(at('CronJob', cron))
  const cronJob = await orMissing(request(connection, `a read of CronJob ${cron}`, look, signal))
  if (cronJob === undefined)
    throw refuse(
      `There is no CronJob ${cron}: enable backups with the backup overlay, or backup.enabled=true with Helm.`,
    )
  const name = `${cron}-${randomBytes(3).toString('hex')}`
  const job = jobOf({ ...cronJob, metadata: { ...cronJob.metadata, namespace } }, name, variables)
  const start = () => connection.objects.create(job as Parameters<typeof connection.objects.create>[0])
  await change(`start Job ${name}`, () => create(connection, `Job ${name}`, start, signal))
  // A Job that has failed may have taken its pod along.
  let failure = 'it left no message'
  await until(`Job ${name} has finished`, async () => {
    const read = () => connection.objects.read<V1Job>(at('Job', name))
    const { status } = await request(connection, `a read of Job ${name}`, read, signal)
    // After the Job: where its pod stays, that has ended by the time that the Job has failed.
    const pod = await podOf(cluster, name)
    const failed = pod && failureIn(pod)
    if (failed) failure = failed
    const has = (type: string) => status?.conditions?.some((it) => it.type === type && it.status === 'True')
    if (has('Failed')) throw new ManifestsError('NOT_DONE', `Job ${name} failed: ${failure}`)
    if (!has('Complete')) return failed ? `it is retrying after ${failed}` : 'it is running'
    say(await logsOf(cluster, pod))
    return undefined
  })
}

/** Copies a replica to the volume of the backups. */
export const backup = (cluster: LiveCluster, steps: Steps): Promise<void> => runJob(cluster, steps, 'backup')

/** Restores a backup, or the last one, into a cluster without data. */
export const restore = (cluster: LiveCluster, steps: Steps, [file = '']: readonly string[]): Promise<void> =>
  runJob(cluster, steps, 'restore', { BACKUP: file })

/** Puts a backup in the place of what the cluster has, which is backed up first. */
export const replace = (cluster: LiveCluster, steps: Steps, [file = '']: readonly string[]): Promise<void> =>
  runJob(cluster, steps, 'restore', { BACKUP: file, REPLACE: 'yes' })
