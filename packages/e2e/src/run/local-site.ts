import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '../drivers/local/cluster.js'
import { startLocal } from '../drivers/local/start.js'
import { HarnessError } from '../errors.js'
import { inflictOnCluster, played } from '../explore/faults/inflict.js'
import type { ClusterStage } from '../explore/faults/stage.js'
import { concernsClient, concernsLinks } from '../explore/plan/fault.js'
import { heal, mend } from '../explore/run/mend.js'
import { Passwords, USER, USER_LINE } from '../explore/run/passwords.js'
import { playSteps } from '../explore/run/play-steps.js'
import type { ClientCommand } from '../program/command.js'
import { QUEUE } from '../program/protocol.js'
import { DOWN_AFTER_MS, FAILOVER_TIMEOUT_MS, PING_PERIOD_MS } from '../scenarios/budgets.js'
import { describeOwnFault, isOwn, type ScenarioFault } from '../scenarios/fault.js'
import type { Scenario } from '../scenarios/scenario.js'
import { inflictOwn } from './own-faults.js'
import type { Playable, Playing, Site } from './site.js'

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

const play = async (
  scenario: Scenario,
  cluster: LocalCluster,
  { place, passwords }: Pick<ClusterStage, 'place' | 'passwords'>,
  { program, traffic, tell, signal }: Playing,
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
  // What is mended afterwards is no part of it.
  over.signal.addEventListener('abort', () => void traffic.stop())
  const stage = { cluster, client: program, place, passwords, over: over.signal }
  const inflict = async (fault: ScenarioFault): Promise<void> =>
    tell(
      isOwn(fault)
        ? await played(describeOwnFault(fault), () => inflictOwn(cluster, fault, over.signal))
        : await inflictOnCluster(stage, fault),
    )
  await playSteps(scenario, inflict, over, signal)
}

const openSite = async (scenario: Scenario, { command }: ClientCommand): Promise<Site> => {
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
    play: (playing) => play(scenario, cluster, { place, passwords }, playing),
    heal: async (signal) => {
      await mend(cluster)
      return heal(cluster, signal)
    },
    [Symbol.asyncDispose]: () => cluster.close(),
  }
}

/** A scenario on processes of this machine. */
export const onProcesses = (scenario: Scenario): Playable => ({
  name: scenario.name,
  title: scenario.title,
  driver: 'local',
  open: (client) => openSite(scenario, client),
})
