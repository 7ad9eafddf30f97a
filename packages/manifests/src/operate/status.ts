import { request } from '../cluster/connection.js'
import { diagnose } from '../cluster/diagnose.js'
import { ManifestsError, messageOf } from '../errors.js'
import { type LiveCluster, runInPod, runningPods } from './live-cluster.js'
import { factsIn, masterIn, problemsIn, problemsOfAll, type Report, withFullNames } from './status-report.js'

const TIMEOUT_MS = 45_000

/** The live ClusterIP of each pod's Service, as `redis-0=10.96.0.7 ...`. Empty if the user may not list Services. */
const serviceAddresses = async ({ connection, namespace, prefix, signal }: LiveCluster): Promise<string> => {
  const list = () => connection.core.listNamespacedService({ namespace })
  const services = await request(connection, `the list of Services in ${namespace}`, list, signal).catch(
    () => undefined,
  )
  const pairs = (services?.items ?? []).flatMap(({ metadata, spec }) => {
    const name = metadata?.name?.startsWith(prefix) ? metadata.name.slice(prefix.length) : ''
    return /^(redis|sentinel)-\d+$/.test(name) ? [`${name}=${spec?.clusterIP}`] : []
  })
  return pairs.join(' ')
}

/** Passes what the pods see late or never: their number after scaling, and the address of a recreated Service. */
const statusCommand = ({ configured }: LiveCluster, addresses: string): string =>
  `EXPECTED_REDIS_PODS=${configured.redis} SERVICE_ADDRESSES='${addresses}' sh /scripts/switchmaster.sh status`

const reportOf = (cluster: LiveCluster, pod: string, addresses = ''): Promise<Report> =>
  runInPod(cluster, pod, statusCommand(cluster, addresses), TIMEOUT_MS).then(
    ({ text, succeeded }) => ({ pod, text: withFullNames(text, cluster.prefix), succeeded }),
    (error: unknown) => ({ pod, failure: messageOf(error) }),
  )

const podsToAsk = async (cluster: LiveCluster): Promise<string[]> => {
  const pods = [...(await runningPods(cluster, 'sentinel')), ...(await runningPods(cluster, 'redis'))]
  if (pods.length === 0 && cluster.redis.spec?.replicas === 0)
    throw new ManifestsError('NOT_READY', 'The cluster is hibernating. Run wake to start it with its data.')
  return pods
}

const expectedPods = ({ redis, sentinel }: LiveCluster): string[] =>
  [sentinel, redis].flatMap(({ metadata, spec }) =>
    Array.from({ length: spec?.replicas ?? 0 }, (_, index) => `${metadata?.name}-${index}`),
  )

const notReady = async (cluster: LiveCluster, lines: readonly string[]): Promise<ManifestsError> => {
  const details = await diagnose(cluster.connection, cluster.subject, cluster.signal)
  return new ManifestsError('NOT_READY', [...lines, ...details].join('\n'))
}

/**
 * The state of a healthy cluster; rejects with the problems of any other. Every pod is asked, because a pod with the wrong
 * CA or password may look healthy to its peers and still be unable to reach them.
 */
export const statusOf = async (cluster: LiveCluster): Promise<string> => {
  const running = await podsToAsk(cluster)
  const addresses = await serviceAddresses(cluster)
  const reports: Report[] = []
  const confirmed = async (pod: string): Promise<Report> => {
    const report = await reportOf(cluster, pod, addresses)
    // A busy pod can miss the scripts' timeout once. That cannot change the verdict after another pod has confirmed a problem.
    const isFirstProblem = problemsIn(report).length > 0 && problemsOfAll(reports).length === 0
    return 'text' in report && isFirstProblem ? reportOf(cluster, pod, addresses) : report
  }
  // Each script queries all pods. Running them together overloads a busy node, and healthy peers then miss their timeouts.
  for (const pod of running) {
    cluster.signal.throwIfAborted()
    reports.push(await confirmed(pod))
  }
  const problems = [
    ...expectedPods(cluster).flatMap((pod) => (running.includes(pod) ? [] : [`${pod} is not running`])),
    ...problemsOfAll(reports),
  ]
  const texts = reports.flatMap((report) => ('text' in report ? [factsIn(report.text)] : []))
  const facts = texts.find((text) => masterIn(text) !== undefined) ?? texts[0] ?? ''
  if (problems.length === 0) return facts
  throw await notReady(cluster, ['The cluster is not healthy.', ...problems.map((it) => `PROBLEM: ${it}`), facts])
}

/** The pod that a majority of the sentinels names as master. This also works in a degraded cluster. */
export const masterOf = async (cluster: LiveCluster): Promise<string> => {
  const running = await podsToAsk(cluster)
  const reports: Report[] = []
  for (const pod of running) {
    const report = await reportOf(cluster, pod)
    const master = 'text' in report ? masterIn(report.text) : undefined
    if (master !== undefined) return master
    reports.push(report)
  }
  throw await notReady(cluster, ['No pod can name the master.', ...problemsOfAll(reports)])
}
