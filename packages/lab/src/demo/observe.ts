import { setTimeout as sleep } from 'node:timers/promises'
import { isPromotion, type Op } from '@switchmaster/e2e'
import { duration } from '@switchmaster/e2e/internal'
import type { Contender } from './contender.js'
import type { Fault } from './faults.js'
import type { Feed } from './feed.js'
import { type NameOf, narrateSentinel } from './narrate.js'
import type { RoundOptions } from './options.js'

/** How long to go on after all clients have come back. */
const EPILOGUE_MS = 400
/** Without an acknowledgement for this long a client is as good as silent. */
const SILENT_MS = 500
const REPORT_TIMEOUT_MS = 10_000

/** Describes a client that has not reached a new master. `replaced` is false if no new master was announced either. */
export const whereItIs = (ops: readonly Op[], master: string, replaced: boolean, now: number): string => {
  const last = ops.findLast(({ outcome }) => outcome === 'ok')
  const silent = last === undefined || now - last.tDone > SILENT_MS
  if (silent) return 'no writes are acknowledged'
  return `still writes to ${master}, which has ${replaced ? 'been replaced' : 'not been replaced yet'}`
}

/** Injects a fault and tells what comes of it, until all clients write to the new master or the time is up. */
export const observe = async (
  fault: Fault,
  {
    options,
    contenders,
    feed,
    nameOf,
  }: { options: RoundOptions; contenders: readonly Contender[]; feed: Feed; nameOf: NameOf },
): Promise<void> => {
  const { cluster, signal, observeAtMostMs } = options
  const { master, events } = cluster
  const observeMs = Math.min(fault.observeMs, observeAtMostMs)
  const faultAt = performance.now()
  feed.begin(faultAt, `${fault.action} (${master.name} is the master)`)
  const unlisten = events.listen((event) => {
    const text = narrateSentinel(event, nameOf)
    if (text) feed.sayOnce(event.at, 'sentinels', text)
  })
  using _listening = { [Symbol.dispose]: unlisten }
  for (const contender of contenders) {
    contender.onMove = (at) => {
      const announcement = events.first(isPromotion, faultAt)
      const when = announcement ? `${duration(at - announcement.at)} after the announcement` : 'before the announcement'
      feed.say(at, contender.label, `writes to the new master, ${when}`)
    }
  }
  await fault.inject(cluster, master, signal)
  if (fault.partitionMs) feed.say(performance.now(), 'fault', 'the network is restored')
  const bound = AbortSignal.any([signal, AbortSignal.timeout(observeMs)])
  await Promise.all(contenders.map((contender) => contender.settled(bound))).catch(() => signal.throwIfAborted())
  // Switchmaster's writes resume only on the new master, so --quick does not cut that short.
  if (fault.partitionMs) {
    const limit = AbortSignal.any([signal, AbortSignal.timeout(REPORT_TIMEOUT_MS)])
    const ours = contenders.filter(({ label }) => label !== 'ioredis')
    await Promise.all(ours.map((contender) => contender.settled(limit))).catch(() => signal.throwIfAborted())
  }
  const now = performance.now()
  for (const contender of contenders) {
    if (contender.hasMoved) continue
    const where = whereItIs(contender.ops, master.name, events.first(isPromotion, faultAt) !== undefined, now)
    feed.say(now, contender.label, `after ${duration(now - faultAt)}: ${where}`)
  }
  await sleep(EPILOGUE_MS, undefined, { signal })
}
