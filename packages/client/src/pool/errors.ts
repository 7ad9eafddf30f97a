import { SwitchmasterError } from '../base/errors.js'
import type { PoolStats } from './events.js'

type Load = Pick<PoolStats, 'max' | 'borrowed' | 'waiting'>

const load = ({ max, borrowed, waiting }: Load): string =>
  `${borrowed} of ${max} connections are in use, and ${waiting} ${waiting === 1 ? 'caller is waiting' : 'callers are waiting'}`

/** `problem` is why no connection can be opened, where that is so. */
export const poolTimeout = (waitedMs: number, now: Load, problem: unknown): SwitchmasterError => {
  const isBusy = now.borrowed >= now.max
  const advice = isBusy
    ? 'release connections sooner, or raise pool.max or pool.acquireTimeoutMs'
    : `no connection could be opened (${problem instanceof Error ? problem.message : 'none was ready in time'})`
  return new SwitchmasterError(
    'POOL_TIMEOUT',
    `timed out after ${waitedMs} ms waiting for a pool connection: ${load(now)}: ${advice}`,
    {
      cause: isBusy ? undefined : problem,
    },
  )
}

export const poolExhausted = (maxWaiting: number, now: Load): SwitchmasterError =>
  new SwitchmasterError(
    'POOL_EXHAUSTED',
    `the pool's wait queue is full (pool.maxWaiting is ${maxWaiting}): ${load(now)}: reduce the load, or raise ` +
      'pool.max',
  )

export const poolClosed = (): SwitchmasterError =>
  new SwitchmasterError('POOL_CLOSED', 'the pool is closed: create a new one with createPool()')
