import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientTarget, type History, startWriters, type Writers } from '@switchmaster/e2e'
import { inSharedTime, until } from '@switchmaster/e2e/internal'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { clientCalled } from '../setup/clients.js'

/** A client divides these among the masters. */
const WRITES_PER_SECOND = 200
/** Plain sentinels can fail two elections in this time, and win the third. */
const RESUME_TIMEOUT_MS = 60_000
const STEADY_MS = 1_000

export type WriterApi = {
  start(client: string, targets: readonly ClientTarget[]): Promise<void>
  /** Stops shortly after every master has acknowledged a new write. There is one history for each target. */
  stopWhenResumed(): Promise<{ readonly histories: readonly History[]; readonly unhandledRejections: number }>
}

let writers: readonly Writers[] = []
let unhandledRejections = 0
process.on('unhandledRejection', () => unhandledRejections++)

const untilWriting = (): Promise<unknown> => {
  const since = performance.now()
  const isWriting = ({ ops }: Writers): boolean =>
    ops.some(({ outcome, tInvoke }) => outcome === 'ok' && tInvoke > since)
  return until(() => writers.every(isWriting) || undefined, {
    timeoutMs: RESUME_TIMEOUT_MS,
    everyMs: 100,
    what: 'every master to acknowledge a write',
  })
}

serveRpc({
  async start(client, targets) {
    const clients = targets.map((target) => clientCalled(client).open(target))
    await Promise.all(clients.map((traffic) => traffic.ready()))
    const perSecond = WRITES_PER_SECOND / targets.length
    writers = clients.map((traffic) => startWriters({ write: (id) => traffic.write(id), perSecond }))
    await untilWriting()
  },
  async stopWhenResumed() {
    // A client that writes no more is reported as not recovered.
    await untilWriting().catch(() => {})
    await sleep(STEADY_MS)
    const histories = await Promise.all(writers.map(async (one) => inSharedTime(await one.stop())))
    return { histories, unhandledRejections }
  },
} satisfies WriterApi)
