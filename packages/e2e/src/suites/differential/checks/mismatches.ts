import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../actions/calls.js'
import { FAULTS } from '../faults.js'
import type { Outcome, Program, Signal, Trace } from '../program.js'
import { commandOf, effectOf, effectOfScript, keysOf, sourceOf, touches } from './effects.js'
import { isTransaction, type Request, replyOf, requestsOf, resultOf, sharesStep } from './requests.js'
import { failureIn } from './unavoidable.js'

/** A request whose connection was lost while it was outstanding, and whose result is not that of the reference. */
export interface Mismatch {
  readonly request: Request
  readonly actual: unknown
  readonly expected: unknown
  /** The requests that were issued behind it on its connection, and in its database, before it was answered. */
  readonly later: () => Iterable<Request>
}

/** The result that the reference gives for a read if it runs right after a write. */
export type Reread = (read: Request, write: Request) => unknown

/** The client replicates about 512 bytes of shown data per write. It counts their encoding too, so this is a little less. */
const MAX_REPLICATED_BYTES = 400
const MAX_STORED_BYTES = 2 ** 20
const MAX_SCRIPTED_BYTES = 4 * 2 ** 20

/** The reads among the drawn ones that the client does not run in a script. */
const UNSCRIPTED_READS = ['xinfo', 'lcs']

/** Finds the results that the rules of this file may excuse. A planned failover has none. */
export const mismatchesOf = (program: Program, subject: Trace, reference: Trace): readonly Mismatch[] => {
  const requests = program.fault ? requestsOf(program) : []
  return requests.flatMap((request, position) => {
    const [outcome, wanted] = [subject.outcomes.get(request.step), reference.outcomes.get(request.step)]
    if (!(outcome?.wasInterrupted && wanted)) return []
    const [actual, expected] = [resultOf(request, outcome.value), resultOf(request, wanted.value)]
    if (actual === undefined || expected === undefined || isDeepStrictEqual(actual, expected)) return []
    const { lastIssued } = outcome
    function* later(): Iterable<Request> {
      for (let at = position + 1; at < requests.length; at++) {
        const next = requests[at] as Request
        if (next.connection !== request.connection) continue
        if (next.line > lastIssued || next.calls.some((call) => commandOf(call)[0] === 'select')) return
        yield next
      }
    }
    return [{ request, actual, expected, later }]
  })
}

const showsData = (call: Call): boolean => effectOf(call) === 'shows'

/** The later writes that a repeated read may see: those of its keys, up to the first that may overwrite or remove one. */
export function* additionsBehind({ request, later }: Mismatch): Iterable<Request> {
  if (!request.calls.every(showsData)) return
  const keys = request.calls.flatMap(keysOf)
  for (const next of later()) {
    const effects = next.calls.filter((call) => touches(call, keys)).map(effectOf)
    if (effects.includes('destroys')) return
    if (effects.includes('adds')) yield next
  }
}

const hasSeenAddition = (mismatch: Mismatch, reread: Reread): boolean => {
  for (const write of additionsBehind(mismatch)) {
    if (isDeepStrictEqual(mismatch.actual, reread(mismatch.request, write))) return true
  }
  return false
}

/** The later writes that may have overwritten or removed what a request saw. The client cannot tell every script's keys. */
const threatsTo = ({ request, later }: Mismatch): readonly Request[] => {
  const keys = request.calls.flatMap(keysOf)
  const isThreat = (call: Call): boolean => {
    const [[name], source] = [commandOf(call), sourceOf(call)]
    if (name === 'fcall' || (name === 'evalsha' && call.loss)) return true
    return source === undefined
      ? effectOf(call) === 'destroys' && touches(call, keys)
      : effectOfScript(source) === 'destroys'
  }
  return [...later()].filter(({ calls }) => calls.some(isThreat))
}

const bytesOf = (value: unknown): number => {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return Buffer.byteLength(value)
  if (typeof value !== 'object' || value === null) return 1
  const parts: unknown[] = Array.isArray(value) ? value : Object.entries(value).flat()
  return parts.reduce<number>((sum, part) => sum + 1 + bytesOf(part), 0)
}

/** Whether the reply was not stored, and a write keeps the client from running the request again. */
const isUnrepeatable = ({ options, version, steps }: Program, mismatch: Mismatch): boolean => {
  const { request, expected } = mismatch
  const { calls, line } = request
  const isRead = calls.every(showsData)
  if (calls.some((call) => UNSCRIPTED_READS.includes(commandOf(call)[0])))
    return !isRead || threatsTo(mismatch).length > 0
  if (isRead && options.cache && version < 7.2) return threatsTo(mismatch).length > 0
  const [call] = calls
  // A script that has failed may have done so before its first write.
  const hasFailed = !isTransaction(request) && call && sourceOf(call) !== undefined && failureIn(expected)?.error
  if (!(isRead || hasFailed)) return false
  // The steps between two that await something are issued in one tick, and so before any of them is sent.
  return threatsTo(mismatch).some((threat) => steps.slice(line, threat.line).some(({ awaits }) => awaits))
}

/** Whether a reply shows more data than the client replicates, and the master that kept it has been replaced. */
const wasOnlyOnMaster = ({ fault }: Program, mismatch: Mismatch): boolean => {
  const { request, expected } = mismatch
  if (!(fault && FAULTS[fault].replacesMaster)) return false
  const reply = replyOf(request, expected)
  const replies = isTransaction(request) && Array.isArray(reply) ? reply : [reply]
  const isShown = (call: Call): boolean =>
    showsData(call) || (sourceOf(call) !== undefined && effectOf(call) === 'adds')
  const shown = request.calls.flatMap((call, index) => (isShown(call) ? bytesOf(replies[index]) : []))
  const writes = request.calls.filter((call) => !showsData(call)).length
  const total = shown.reduce((sum, bytes) => sum + bytes, 0)
  const isLarge = shown.some((bytes) => bytes > MAX_REPLICATED_BYTES) || total > MAX_REPLICATED_BYTES * (writes || 1)
  return isLarge && (writes > 0 || threatsTo(mismatch).length > 0)
}

/** Whether the arguments of a write, or a reply that had to be stored, are too large for the client's script. */
const isOversized = (mismatch: Mismatch): boolean => {
  const { request, expected } = mismatch
  const { calls } = request
  const isRead = calls.every(showsData)
  if (bytesOf(replyOf(request, expected)) > MAX_STORED_BYTES) return !isRead || threatsTo(mismatch).length > 0
  const commands = calls.map(commandOf)
  const isPlainSet = !isTransaction(request) && commands.every((words) => words[0] === 'set' && words.length === 3)
  return !isRead && !isPlainSet && bytesOf(commands) > MAX_SCRIPTED_BYTES
}

/** The documented difference that a mismatch is; `undefined` if it is none. */
export const signalOf = (program: Program, mismatch: Mismatch, reread: Reread): Signal | undefined => {
  const failure = failureIn(mismatch.actual)
  if (failure?.code !== 'REPLY_LOST') return hasSeenAddition(mismatch, reread) ? 'addition' : undefined
  const isDocumented = isUnrepeatable(program, mismatch) || wasOnlyOnMaster(program, mismatch) || isOversized(mismatch)
  // Only of a read may the client leave open whether it ran.
  const isTrue =
    failure.outcome === 'executed' || (failure.outcome === 'unknown' && mismatch.request.calls.every(showsData))
  return isDocumented && isTrue ? 'reply' : undefined
}

/** The reference's trace, with the client's result in place of its own for each of these mismatches. */
export const accepting = (reference: Trace, mismatches: readonly Mismatch[]): Trace => {
  const outcomes = new Map(reference.outcomes)
  for (const { request, actual } of mismatches) {
    const outcome = outcomes.get(request.step) as Outcome
    const value = sharesStep(request) ? (outcome.value as unknown[]).with(request.index, actual) : actual
    outcomes.set(request.step, { ...outcome, value })
  }
  return { ...reference, outcomes }
}
