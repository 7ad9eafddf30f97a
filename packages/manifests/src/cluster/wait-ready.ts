import type { CoreV1Event } from '@kubernetes/client-node'
import { ManifestsError, messageOf } from '../errors.js'
import type { Connection } from './connection.js'
import { dataProgress } from './data-progress.js'
import { diagnose, findVerdict } from './diagnose.js'
import { look, type Subject } from './look.js'
import { type Check, poll } from './poll.js'
import type { Progress } from './progress.js'
import { judgeReadiness, type Readiness } from './readiness.js'

const EVERY_MS = 1_000
const DIAGNOSIS_TIMEOUT_MS = 10_000

/** How long, and who is told. */
export interface Waiting {
  readonly timeoutMs: number
  /** Whether the timeout starts again whenever a load or a resync advances. */
  readonly isExtensible: boolean
  /** The refusals that there were before the objects were applied: they are no news. */
  readonly before: readonly CoreV1Event[]
  readonly signal: AbortSignal
  readonly onProgress: (progress: Progress) => void
}

type Ready = Extract<Readiness, { type: 'ready' }>

const notReady = async (connection: Connection, subject: Subject, timeoutMs: number, last: readonly string[]) => {
  const signal = AbortSignal.timeout(DIAGNOSIS_TIMEOUT_MS)
  const details = await diagnose(connection, subject, signal).catch((error) => [messageOf(error)])
  const head = `Not ready within ${timeoutMs / 1000} s: ${last.join('; ')}.`
  return new ManifestsError('NOT_READY', [head, ...details].join('\n'))
}

/** Looks until Redis is ready, Kubernetes has refused something for good, or the time is up. */
export const waitReady = async (
  connection: Connection,
  subject: Subject,
  { timeoutMs, isExtensible, before, signal, onProgress }: Waiting,
): Promise<Ready> => {
  const check = async (): Promise<Check<Ready>> => {
    const readiness = judgeReadiness(await look(connection, subject, signal))
    if (readiness.type === 'ready') return { result: readiness }
    const verdict = await findVerdict(connection, subject, before, signal)
    if (verdict.type === 'open') return { missing: [...readiness.for, ...verdict.hints] }
    throw new ManifestsError('REFUSED', `Kubernetes cannot start the pods. ${verdict.reason}`)
  }
  const onWaiting = (missing: readonly string[]) => onProgress({ type: 'waiting', for: missing })
  const { clock } = connection
  const work = dataProgress(connection, subject, signal)
  const outcome = await poll(check, { clock, timeoutMs, isExtensible, work, everyMs: EVERY_MS, signal, onWaiting })
  if ('missing' in outcome) throw await notReady(connection, subject, timeoutMs, outcome.missing)
  onProgress(outcome.result)
  return outcome.result
}
