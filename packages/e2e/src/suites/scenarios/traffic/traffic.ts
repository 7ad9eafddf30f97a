import { HarnessError } from '../../../base/errors.js'
import type { ClientProgram } from '../../../clients/program/client-program.js'
import type { Hello } from '../../../clients/program/protocol.js'
import type { Cluster } from '../../../clusters/cluster.js'
import type { ClientState, History } from '../../../workloads/writers/history.js'
import { startWriters, type Writers } from '../../../workloads/writers/writers.js'
import type { Writes } from '../scenario.js'
import type { LatestMaster } from './latest-master.js'
import { publishUntil } from './publisher.js'
import { queueUntil } from './queue.js'
import { readUntil } from './reader.js'

/** Acknowledgements before a fault: enough for each writer to be among them, several times. */
const PLENTY = 500

/** A client that takes longer to write so much is not judged. */
const WARM_UP_MS = 30_000

/** A client's writers; and one reader, one subscriber and one worker, if it can. */
export class ClientTraffic {
  readonly #writers: Writers
  readonly #over = new AbortController()
  readonly #beside: Promise<Pick<History, 'reads' | 'messages' | 'jobs'>>
  readonly #states: ClientState[] = []
  /** What comes before is the client's start, which no fault is to blame for. */
  #steadyAt: number | undefined
  #history: Promise<History> | undefined

  constructor(
    program: ClientProgram,
    cluster: Cluster,
    master: LatestMaster,
    { can = ['write'] }: Hello,
    count: number,
    writes: Writes = 'plain',
  ) {
    const { signal } = this.#over
    program.watchState((state) => this.#states.push({ at: performance.now(), state }))
    if (writes === 'durable' && !can.includes('durable')) {
      throw new HarnessError(
        'CLIENT_FAILED',
        'This scenario needs durable writes, but the client program does not list "durable" in "can".',
      )
    }
    const write = (id: string) => (writes === 'durable' ? program.durable(id) : program.write(id))
    this.#writers = startWriters({ write, count })
    this.#beside = Promise.all([
      can.includes('read') ? readUntil(() => program.read(), signal) : undefined,
      can.includes('subscribe') ? publishUntil(cluster, master, program, signal) : undefined,
      can.includes('take') ? queueUntil(cluster, master, () => program.take(), signal) : undefined,
    ]).then(([reads, messages, jobs]) => ({
      ...(reads ? { reads } : {}),
      ...(messages ? { messages } : {}),
      ...(jobs ? { jobs } : {}),
    }))
  }

  /** Resolves with whether the client writes as it should, within a time. */
  async isSteady(withinMs: number = WARM_UP_MS): Promise<boolean> {
    return this.#writers.acknowledge(PLENTY, { timeoutMs: withinMs }).then(
      () => {
        this.#steadyAt ??= performance.now()
        return true
      },
      () => false,
    )
  }

  /** Ends it. May be called more than once: the first call counts. */
  stop(): Promise<History> {
    this.#history ??= this.#end()
    return this.#history
  }

  async #end(): Promise<History> {
    const writing = this.#writers.stop()
    this.#over.abort()
    const history = await writing
    const startedAt = this.#steadyAt ?? history.startedAt
    return { ...history, startedAt, ...(await this.#beside), states: this.#states }
  }
}
