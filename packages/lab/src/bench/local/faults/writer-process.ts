import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientTarget, type History, startWriters, type Writers } from '@switchmaster/e2e'
import { abortable, inSharedTime, until } from '@switchmaster/e2e/internal'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { BOUND_MS } from '../../benchmark.js'
import { clientCalled } from '../setup/clients.js'
import { REST_MS, WRITES_PER_SECOND } from './scenarios.js'

const WARM_UP_WRITES = 200
/** Plain sentinels can fail two elections in this time, and win the third. */
const RESUME_TIMEOUT_MS = 60_000
const STEADY_MS = 1_000

export type WriterApi = {
  start(client: string, targets: readonly ClientTarget[], loop: 'open' | 'closed'): Promise<void>
  /** Resolves shortly after every master has acknowledged a new write, so after the backlog of an open loop. */
  untilResumed(): Promise<void>
  /** There is one history for each target. Its times are on the clock that all processes share. */
  stop(): Promise<{ readonly histories: readonly History[]; readonly unhandledRejections: number }>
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
  async start(client, targets, loop) {
    const clients = targets.map((target) => clientCalled(client).open(target))
    await abortable(Promise.all(clients.map((traffic) => traffic.ready())), AbortSignal.timeout(BOUND_MS))
    const pace = loop === 'open' ? { perSecond: WRITES_PER_SECOND / targets.length } : { restMs: REST_MS }
    writers = clients.map((traffic) => startWriters({ write: (id) => traffic.write(id), ...pace }))
    await (loop === 'open' ? untilWriting() : Promise.all(writers.map((one) => one.acknowledge(WARM_UP_WRITES))))
  },
  async untilResumed() {
    // A client that writes no more is reported as not recovered.
    await untilWriting().catch(() => {})
    await sleep(STEADY_MS)
  },
  async stop() {
    const histories = await Promise.all(writers.map(async (one) => inSharedTime(await one.stop())))
    return { histories, unhandledRejections }
  },
} satisfies WriterApi)
