import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicNow } from '../../base/clock.js'
import { isReplyTimeout, Link } from '../link.js'
import type { LocalCluster } from './cluster.js'
import type { ServerProcess } from './server-process.js'

/** A data node has answered reads but held back writes from `since` until `at`. It is recorded only with the scripts. */
export interface PauseReport {
  readonly kind: 'paused'
  readonly node: string
  readonly since: number
  readonly at: number
}

const EVERY_MS = 250

/** `CLIENT PAUSE WRITE` blocks PFCOUNT, which writes nothing for a missing key. A frozen server would not answer PING. */
export const isPaused = async ({ linkOptions }: ServerProcess): Promise<boolean> => {
  const link = new Link(linkOptions)
  try {
    await link.ask('PING')
    return await link.ask('PFCOUNT', 'switchmaster:no-such-key').then(() => false, isReplyTimeout)
  } catch {
    return false
  } finally {
    link.drop()
  }
}

/** Reports each second for which a data node holds back writes. */
export const watchPauses = async (
  cluster: LocalCluster,
  tell: (report: PauseReport) => void,
  signal: AbortSignal,
): Promise<void> => {
  const watch = async (node: ServerProcess): Promise<void> => {
    while (!signal.aborted) {
      const since = monotonicNow()
      while (!signal.aborted && node.state === 'running' && (await isPaused(node))) {
        tell({ kind: 'paused', node: node.name, since, at: monotonicNow() })
      }
      await sleep(EVERY_MS, undefined, { signal }).catch(() => {})
    }
  }
  await Promise.all((cluster.nodes as readonly ServerProcess[]).map(watch))
}
