import { type ClientTarget, type History, startWriters, type Writers } from '@switchmaster/e2e'
import { inSharedTime } from '@switchmaster/e2e/internal'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { clientCalled } from '../setup/clients.js'
import { REST_MS } from './scenarios.js'

const WARM_UP_WRITES = 200

export type WriterApi = {
  start(client: string, target: ClientTarget): Promise<void>
  /** The history's times are on the clock that all processes share. */
  stop(): Promise<{ readonly history: History; readonly unhandledRejections: number }>
}

let writers: Writers
let unhandledRejections = 0
process.on('unhandledRejection', () => unhandledRejections++)

serveRpc({
  async start(client, target) {
    const traffic = clientCalled(client).open(target)
    await traffic.ready()
    writers = startWriters({ write: (id) => traffic.write(id), restMs: REST_MS })
    await writers.acknowledge(WARM_UP_WRITES)
  },
  stop: async () => ({ history: inSharedTime(await writers.stop()), unhandledRejections }),
} satisfies WriterApi)
