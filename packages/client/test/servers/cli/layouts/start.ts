import { until } from '../../../../../e2e/src/base/wait.js'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { rulesOf } from '../../credentials/acl-page.js'
import { formatAddress, MASTER_NAME, type Servers, START_TIMEOUT_MS } from '../servers.js'
import { FAILOVER_TIMEOUT_MS, type Layout, type NodePlan, type SentinelPlan } from './layout.js'

export const PASSWORD = 'secret'
export const SENTINEL_PASSWORD = 'sentinel-secret'

/** The test has its own user, so that it keeps its access whatever happens to the other users. */
const TESTER = { username: 'tester', password: 'tester-secret' }

/** These are the rules that Redis' documentation gives for the two users. */
const SENTINEL_RULES =
  '&* +multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill'
const REPLICATION_RULES = '+psync +replconf +ping'

export const applicationLogin = ({ auth }: Layout): { username?: string; password?: string } =>
  ({ none: {}, password: { password: PASSWORD }, acl: { username: 'app', password: PASSWORD } })[auth]

const nodeConfig = ({ auth }: Layout, { config }: NodePlan, source: ServerProcess | undefined): string =>
  [
    'protected-mode no',
    'appendonly yes',
    'save 3600 1',
    'repl-diskless-sync-delay 0',
    `user ${TESTER.username} on >${TESTER.password} ~* &* +@all`,
    ...(auth === 'none' ? [] : [`requirepass ${PASSWORD}`, `masterauth ${PASSWORD}`]),
    ...(auth === 'acl'
      ? [
          `user app ${rulesOf('program').join(' ')}`,
          `user sentinel on >${PASSWORD} ${SENTINEL_RULES}`,
          `user replication on >${PASSWORD} ${REPLICATION_RULES}`,
          'masteruser replication',
        ]
      : []),
    ...(source ? [`replicaof ${source.host} ${source.port}`] : []),
    ...Object.entries(config).map(([name, value]) => `${name} ${value}`),
  ].join('\n')

const sentinelConfig = (layout: Layout, plan: SentinelPlan, master: ServerProcess): string =>
  [
    'protected-mode no',
    // A quorum that is too high is set later, because the cluster would not count as formed.
    `sentinel monitor ${MASTER_NAME} ${master.host} ${master.port} 1`,
    `sentinel down-after-milliseconds ${MASTER_NAME} ${plan.downAfterMs}`,
    `sentinel failover-timeout ${MASTER_NAME} ${FAILOVER_TIMEOUT_MS}`,
    `sentinel parallel-syncs ${MASTER_NAME} ${layout.parallelSyncs}`,
    ...(layout.auth === 'none'
      ? []
      : [`sentinel auth-pass ${MASTER_NAME} ${PASSWORD}`, `requirepass ${SENTINEL_PASSWORD}`]),
    ...(layout.auth === 'acl' ? [`sentinel auth-user ${MASTER_NAME} sentinel`] : []),
  ].join('\n')

/** Waits until a replica receives writes, which begins up to a second after its first resync. */
const receiving = async (master: ServerProcess, replica: ServerProcess): Promise<void> => {
  const offsetOf = async (node: ServerProcess): Promise<number> =>
    Number(/master_repl_offset:(\d+)/.exec(String(await node.ask('INFO', 'replication')))?.[1])
  const timing = { timeoutMs: START_TIMEOUT_MS, everyMs: 100, what: `${replica.name} to receive writes` }
  await until(async () => String(await replica.ask('ROLE')).includes('connected') || undefined, timing)
  await master.ask('PUBLISH', 'formed', '')
  const offset = await offsetOf(master)
  await until(async () => (await offsetOf(replica)) >= offset || undefined, timing)
}

/** Starts the servers of a layout, lets them form a cluster, and then makes the layout's changes. */
export const startLayout = async (servers: Servers, layout: Layout): Promise<void> => {
  const sentinels: string[] = []
  for (const { name, host } of layout.sentinels) sentinels.push(formatAddress(await servers.reserve(name, host)))
  const env = {
    REDIS_SENTINELS: sentinels.join(),
    REDIS_SENTINEL_MASTER_NAME: MASTER_NAME,
    REDIS_SENTINEL_PASSWORD: layout.auth === 'none' ? '' : SENTINEL_PASSWORD,
    REDIS_USERNAME: TESTER.username,
    REDIS_PASSWORD: TESTER.password,
  }
  const startNode = (plan: NodePlan, source?: ServerProcess): Promise<ServerProcess> =>
    servers.start({
      ...plan,
      kind: 'redis',
      login: TESTER,
      config: nodeConfig(layout, plan, source),
      // A supervisor would make a chained replica follow the master.
      supervisorEnv: layout.isSupervised && !plan.source ? env : undefined,
    })
  const [first, ...replicas] = layout.nodes as [NodePlan, ...NodePlan[]]
  const master = await startNode(first)
  for (const plan of replicas) if (!plan.source) await startNode(plan, master)
  for (const plan of layout.sentinels) {
    const login = layout.auth === 'none' ? {} : { password: SENTINEL_PASSWORD }
    await servers.start({ ...plan, kind: 'sentinel', login, config: sentinelConfig(layout, plan, master) })
  }
  await servers.formed()
  for (const { name, quorum } of layout.sentinels) {
    await servers.named(name).ask('SENTINEL', 'SET', MASTER_NAME, 'quorum', quorum)
  }
  for (const plan of replicas) if (plan.source) await startNode(plan, servers.named(plan.source))
  for (const { name } of replicas) await receiving(master, servers.named(name))
  for (const change of layout.changes) await change(servers)
}
