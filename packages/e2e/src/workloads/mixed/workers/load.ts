import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicNow } from '../../../base/clock.js'
import { type FaultOf, type Load, QUIET_MS } from '../../../faults/fault.js'
import type { SwitchmasterWorkerContext } from '../context.js'
import type { Result } from '../ledger.js'

const WRITES_PER_TURN = 100
const WRITES_BEHIND_SCRIPT = 500

const SLOW_PUSH = `
local function now() local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000 end
local from = now()
while now() - from < tonumber(ARGV[1]) do end
return redis.call('RPUSH', KEYS[1], ARGV[2])`

/** Blocks the event loop. */
export const compute = (ms: number): void => {
  const until = monotonicNow() + ms
  while (monotonicNow() < until);
}

const push = ({ redis, ledger }: SwitchmasterWorkerContext, length: number): Promise<unknown> =>
  Promise.all(Array.from({ length }, () => ledger.write('burst', 'burst', (value) => redis.rpush('burst', value))))

const turns = (context: SwitchmasterWorkerContext, [ms, ...rest]: readonly number[]): Promise<unknown> =>
  new Promise((resolve) => {
    if (ms === undefined) return resolve(undefined)
    setImmediate(() => {
      // The next turn is scheduled first, so that it runs ahead of what the client schedules in this one.
      const later = turns(context, rest)
      compute(ms)
      resolve(Promise.all([push(context, WRITES_PER_TURN), later]))
    })
  })

/** The steady traffic is paused, so that the plan decides in which turn the client begins to fall behind. */
const busy = async (context: SwitchmasterWorkerContext, { turnsMs }: FaultOf<'busy'>): Promise<void> => {
  const pause = {}
  context.pauses.add(pause)
  await sleep(QUIET_MS)
  await turns(context, turnsMs)
  context.pauses.delete(pause)
}

const slowScript = (context: SwitchmasterWorkerContext, forMs: number): Promise<unknown> =>
  Promise.all([
    context.ledger.write('eval', 'slow', (value) => context.redis.eval(SLOW_PUSH, 1, 'slow', forMs, value)),
    push(context, WRITES_BEHIND_SCRIPT),
  ])

const batch = (context: SwitchmasterWorkerContext, { writes, as }: FaultOf<'batch'>): Promise<unknown> => {
  if (as === 'commands') return push(context, writes)
  const traffic = as === 'pipeline' ? 'pipeline' : 'multi'
  return context.ledger.writeTogether(traffic, traffic, writes, async (values) => {
    const commands = traffic === 'pipeline' ? context.redis.pipeline() : context.redis.multi()
    for (const value of values) commands.rpush(traffic, value)
    return (await commands.exec()) as readonly Result[] | null
  })
}

/** Issues the load, and resolves when all of its writes have settled. */
export const runLoad = (context: SwitchmasterWorkerContext, load: Load): Promise<unknown> => {
  if (load.kind === 'busy') return busy(context, load)
  return load.kind === 'batch' ? batch(context, load) : slowScript(context, load.forMs)
}
