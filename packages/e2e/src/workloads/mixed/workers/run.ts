import { setTimeout as sleep } from 'node:timers/promises'
import type { Traffic } from '../../../recording/format.js'
import type { SwitchmasterWorkerContext, Worker, WorkerContext } from '../context.js'
import { burst, durable, multi, pipeline, script, watch } from './lists.js'
import { blpop, brpoplpush, producers } from './queues.js'
import { messages, xadd, xreadgroup } from './streams.js'
import { forgotten, incr, ownWrites, set } from './strings.js'

const WORKERS: readonly Worker<SwitchmasterWorkerContext>[] = [
  set,
  incr,
  ownWrites,
  forgotten,
  burst,
  pipeline,
  multi,
  watch,
  script,
  durable,
  producers,
  blpop,
  brpoplpush,
  xadd,
  xreadgroup,
  messages,
]

/** What has to be acknowledged once before the faults begin. */
export const ALL_TRAFFIC: readonly Traffic[] = [
  'set',
  'overwrite',
  'read',
  'incr',
  'burst',
  'pipeline',
  'multi',
  'watch',
  'eval',
  'queue',
  'blpop',
  'brpoplpush',
  'xadd',
  'xreadgroup',
  'publish',
  'durable',
]

const keepOn = async (
  round: () => Promise<unknown>,
  restMs: number,
  { pauses }: WorkerContext,
  stop: AbortSignal,
): Promise<void> => {
  while (!stop.aborted) {
    if (pauses.size === 0) await round()
    // With no rest at all, a client that rejects at once would leave the event loop no turn.
    await sleep(Math.max(restMs, 1))
  }
}

/** Keeps these workers going until `stop`, and resolves when what was issued by then is settled. */
export const runWorkers = async <Needs extends WorkerContext>(
  workers: readonly Worker<Needs>[],
  context: Needs,
  stop: AbortSignal,
): Promise<void> => {
  const rounds = workers.flatMap(({ restMs, count, begin }) =>
    Array.from({ length: count }, (_, worker) => keepOn(begin(context, worker), restMs, context, stop)),
  )
  await Promise.all(rounds)
}

/** Runs all kinds of traffic. */
export const runAllWorkers = (context: SwitchmasterWorkerContext, stop: AbortSignal): Promise<void> =>
  runWorkers(WORKERS, context, stop)
