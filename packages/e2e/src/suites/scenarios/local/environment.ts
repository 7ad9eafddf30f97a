import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { HarnessError } from '../../../base/errors.js'
import type { ClientCommand } from '../../../clients/program/command.js'
import { QUEUE } from '../../../clients/program/protocol.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { startLocal } from '../../../clusters/local/start.js'
import type { FaultContext } from '../../../faults/context.js'
import { concernsClient, concernsLinks } from '../../../faults/fault.js'
import { injectClusterFault, recordFault } from '../../../faults/inject.js'
import { Passwords, USER, USER_LINE } from '../../../faults/passwords.js'
import { restoreServers, waitForRecovery } from '../../../faults/recovery.js'
import { runSchedule } from '../../../faults/schedule.js'
import { DOWN_AFTER_MS, FAILOVER_TIMEOUT_MS, PING_PERIOD_MS } from '../catalogue/budgets.js'
import type { RunnableScenario, ScenarioContext, ScenarioEnvironment } from '../environment.js'
import type { Scenario } from '../scenario.js'
import { describeOwnFault, injectOwnFault, isOwn, type ScenarioFault } from './faults.js'

const hasPasswords = ({ steps }: Scenario): boolean => steps.some(({ fault }) => fault.kind === 'rotate-password')

/**
 * Gives the client a user of its own, with a password that can change. All others go on without one; so would a client
 * that takes no notice of its password, if it could still write.
 */
const givePassword = async (cluster: LocalCluster): Promise<Passwords> => {
  const passwords = new Passwords(join(cluster.folder, 'password'))
  await passwords.write()
  const others = ['resetkeys', '%R~*', `~${QUEUE}`]
  await Promise.all(cluster.nodes.map((node) => cluster.command(node, 'ACL', 'SETUSER', 'default', ...others)))
  return passwords
}

const startCluster = (scenario: Scenario): Promise<LocalCluster> => {
  const { steps, config = {}, tls = false } = scenario
  return startLocal({
    downAfterMs: DOWN_AFTER_MS,
    failoverTimeoutMs: FAILOVER_TIMEOUT_MS,
    network: steps.some(({ fault }) => !isOwn(fault) && concernsLinks(fault)) ? 'proxied' : 'direct',
    tls,
    // For DEBUG DIGEST.
    config: {
      'enable-debug-command': 'local',
      ...(hasPasswords(scenario) ? Object.fromEntries([USER_LINE]) : {}),
      ...config,
    },
  })
}

const injectFaults = async (
  scenario: Scenario,
  cluster: LocalCluster,
  { place, passwords }: Pick<FaultContext, 'place' | 'passwords'>,
  { program, traffic, tell, signal }: ScenarioContext,
): Promise<void> => {
  if (place && cluster.dialled(place, cluster.master) === 0) {
    throw new HarnessError(
      'CLIENT_FAILED',
      "This scenario partitions the client's network, which works only with Node.js clients.",
    )
  }
  // A sentinel tries a lost link again only when it is a ping period old: links as young as these would delay it.
  await sleep(PING_PERIOD_MS, undefined, { signal })
  const over = new AbortController()
  // What is healed afterwards is no part of it.
  over.signal.addEventListener('abort', () => void traffic.stop())
  const context = { cluster, client: program, place, passwords, over: over.signal }
  const inject = async (fault: ScenarioFault): Promise<void> =>
    tell(
      isOwn(fault)
        ? await recordFault(describeOwnFault(fault), () => injectOwnFault(cluster, fault, over.signal))
        : await injectClusterFault(context, fault),
    )
  await runSchedule(scenario, inject, over, signal)
}

const openEnvironment = async (scenario: Scenario, { command }: ClientCommand): Promise<ScenarioEnvironment> => {
  const cluster = await startCluster(scenario)
  const place = scenario.steps.some(({ fault }) => !isOwn(fault) && concernsClient(fault))
    ? await cluster.place('client')
    : undefined
  const passwords = hasPasswords(scenario) ? await givePassword(cluster) : undefined
  const env = {
    ...(place?.childEnv ?? cluster.env),
    REDIS_SENTINELS: cluster.sentinelList,
    ...(passwords ? { REDIS_USERNAME: USER, REDIS_PASSWORD_FILE: passwords.file } : {}),
  }
  return {
    cluster,
    program: { command, env },
    expected: scenario.expected,
    ...(scenario.writes && { writes: scenario.writes }),
    injectFaults: (scenarioContext) => injectFaults(scenario, cluster, { place, passwords }, scenarioContext),
    heal: async (signal) => {
      await restoreServers(cluster)
      return waitForRecovery(cluster, signal)
    },
    [Symbol.asyncDispose]: () => cluster.close(),
  }
}

/** A scenario on processes of this machine. */
export const onProcesses = (scenario: Scenario): RunnableScenario => ({
  name: scenario.name,
  title: scenario.title,
  driver: 'local',
  open: (client) => openEnvironment(scenario, client),
})
