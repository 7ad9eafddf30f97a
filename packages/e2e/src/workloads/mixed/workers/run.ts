import { Pace } from '../../../base/pace.js'
import type { WorkerName } from '../../../base/worker-names.js'
import type { Traffic } from '../../../recording/format.js'
import type { SwitchmasterWorkerContext, Worker, WorkerContext } from '../context.js'
import { arrivals, burst, durable, multi, pipeline, protectedScript, script, watch } from './lists.js'
import { blpop, brpoplpush, producers } from './queues.js'
import { messages, xadd, xreadgroup } from './streams.js'
import { forgotten, incr, ownWrites, reader, set } from './strings.js'

interface WorkerGroup {
  readonly workers: readonly Worker<SwitchmasterWorkerContext>[]
  /** What has to be acknowledged once before the faults begin. */
  readonly traffic: readonly Traffic[]
}

export const WORKERS: Readonly<Record<WorkerName, WorkerGroup>> = {
  set: { workers: [set], traffic: ['set'] },
  incr: { workers: [incr], traffic: ['incr'] },
  'own-writes': { workers: [ownWrites], traffic: ['overwrite', 'read'] },
  forgotten: { workers: [forgotten], traffic: [] },
  burst: { workers: [burst], traffic: ['burst'] },
  pipeline: { workers: [pipeline], traffic: ['pipeline'] },
  multi: { workers: [multi], traffic: ['multi'] },
  watch: { workers: [watch], traffic: ['watch'] },
  script: { workers: [script], traffic: ['eval'] },
  durable: { workers: [durable], traffic: ['durable'] },
  queues: { workers: [producers, blpop, brpoplpush], traffic: ['queue', 'blpop', 'brpoplpush'] },
  streams: { workers: [xadd, xreadgroup], traffic: ['xadd', 'xreadgroup'] },
  messages: { workers: [messages], traffic: ['publish'] },
  arrivals: { workers: [arrivals], traffic: ['burst'] },
  pcall: { workers: [protectedScript], traffic: ['eval'] },
  reader: { workers: [reader], traffic: ['read'] },
}

/** Keeps these workers going until `stop`, and resolves when what was issued by then is settled. */
export const runWorkers = async <Needs extends WorkerContext>(
  workers: readonly Worker<Needs>[],
  context: Needs,
  stop: AbortSignal,
  pace: Pace = new Pace(),
): Promise<void> => {
  const keepOn = async ({ begin, restMs, isOpenLoop }: Worker<Needs>, index: number): Promise<void> => {
    const round = begin(context, index)
    const pending: Promise<unknown>[] = []
    for (; !stop.aborted; await pace.rest(restMs)) {
      if (context.pauses.size > 0) continue
      if (isOpenLoop) pending.push(round())
      else await round()
    }
    await Promise.all(pending)
  }
  await Promise.all(
    workers.flatMap((worker) => Array.from({ length: worker.count }, (_, index) => keepOn(worker, index))),
  )
}
