import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicNow } from '../../../base/clock.js'
import { HarnessError } from '../../../base/errors.js'
import { recordFault } from '../../../faults/inject.js'
import { waitUntilInSync } from '../../../faults/recovery.js'
import { observedIn, TESTED } from '../checks/check.js'
import { excessOf, levelOf, quietLevelOf } from '../checks/resources.js'
import { resyncsIn } from '../checks/resyncs.js'
import { stuckIn } from '../checks/served.js'
import type { EventName } from '../plan.js'
import { ROLES, type Round } from '../record.js'
import { type FieldContext, observeUntil } from './context.js'
import { EVENTS } from './events.js'

/** How long the application may take to recover once the cluster is healthy. The quiet part then begins in any case. */
const RECOVERY_MS = 30_000

/** The first look-up of a name often misses every cache. */
const COLD_LOOKUP = { delayMs: 600, fails: false }

/** The processes write their observations every 100 ms. */
const FLUSH_MS = 200

const isWorking = ({ apps }: FieldContext, from: number): boolean =>
  ROLES.every((role) => stuckIn(apps[role].observations, { from, until: Infinity }).length === 0)

const isBackAtLevel = ({ apps }: FieldContext, start: Round, from: number): boolean =>
  TESTED.every((role) => {
    const { observations } = apps[role]
    const latest = observedIn(observations, 'resources', { from, until: Infinity }).slice(-1)
    return latest.length > 0 && excessOf(levelOf(latest), quietLevelOf(observations, [start])).length === 0
  })

const countResyncs = async ({ cluster }: FieldContext): Promise<number> =>
  (await Promise.all(cluster.nodes.map((node) => node.log()))).flatMap(resyncsIn).length

const stayQuiet = async (
  { apps, signal }: FieldContext,
  quietMs: number,
): Promise<Pick<Round, 'quietFrom' | 'until'>> => {
  const quietFrom = monotonicNow()
  await sleep(quietMs, undefined, { signal })
  await Promise.all(Object.values(apps).map((app) => app.read()))
  return { quietFrom, until: monotonicNow() - FLUSH_MS }
}

/** Plays the first round, in which the processes that have just been spawned connect while the resolver is slow. */
export const runStart = async (context: FieldContext, quietMs: number): Promise<Round> => {
  const { cluster, resolver, network, apps, signal } = context
  const from = monotonicNow()
  const names = [...cluster.nodes, ...cluster.sentinels].map(({ host }) => host)
  await resolver.set(names, COLD_LOOKUP)
  await Promise.all(ROLES.map((role) => apps[role].waitFor('started', RECOVERY_MS, 1, signal)))
  await sleep(2 * COLD_LOOKUP.delayMs, undefined, { signal })
  await resolver.set(names, { delayMs: network.lookupMs, fails: false })
  await observeUntil(context, () => isWorking(context, from), RECOVERY_MS)
  for (const role of TESTED) apps[role].send({ type: 'measure' })
  return { name: 'start', fault: 'none', from, ...(await stayQuiet(context, quietMs)) }
}

/** Plays an event, waits until the cluster and the application have recovered, and then leaves them alone. */
export const runRound = async (
  context: FieldContext,
  name: EventName,
  earlier: readonly Round[],
  quietMs: number,
): Promise<Round> => {
  const { cluster, log, signal } = context
  const { fault, run } = EVENTS[name]
  const from = earlier.at(-1)?.until ?? monotonicNow()
  const resyncsBefore = await countResyncs(context)
  const outcome = await run(context)
  const settled = await recordFault('wait until the cluster has settled', () =>
    waitUntilInSync({ cluster, over: signal }),
  )
  log.add({ ...settled, type: 'settle' })
  signal.throwIfAborted()
  if (settled.on.length === 0) throw new HarnessError('TIMED_OUT', `After the event ${name}: ${settled.detail}`)
  const hasRecovered = (): boolean =>
    isWorking(context, settled.until) && isBackAtLevel(context, earlier[0] as Round, settled.until)
  await observeUntil(context, hasRecovered, RECOVERY_MS)
  const fullResyncs = (await countResyncs(context)) - resyncsBefore
  return { name, fault, from, fullResyncs, ...outcome, ...(await stayQuiet(context, quietMs)) }
}
