import type { Call } from '../actions/calls.js'
import type { Outcome, Program, Sending, Step, Trace, Unavoidable } from '../program.js'
import { type Side, Subject } from '../side.js'

/** The client's own error, as a trace records it. */
export interface Failure {
  readonly error?: string
  readonly code?: string
  readonly outcome?: string
}

/** Adds a documented difference to those that a step may show. */
export const allowing = (step: Step, difference: Unavoidable): Step => ({
  ...step,
  unavoidable: [...(step.unavoidable ?? []), difference],
})

/** The error of a rejected step, or of an element of a pipeline's result. */
export const failureIn = (value: unknown): Failure | undefined =>
  Array.isArray(value) ? value[0] : (value as { reason?: Failure } | null | undefined)?.reason

const isSignal = (failure: Failure | undefined, loss: Call['loss']): boolean =>
  (loss !== undefined && failure?.code === 'REPLY_LOST' && failure.outcome === 'executed') ||
  (loss === 'uncertain' && failure?.code === 'UNCERTAIN_WRITE')

const hasLostConnection = (outcome: Outcome | undefined): outcome is Outcome =>
  outcome !== undefined && outcome.after.closes > outcome.before.closes

/** The loss of a transaction that contains these calls. */
export const lossOfTransaction = (calls: readonly Call[]): Call['loss'] =>
  calls.some(({ loss }) => loss) ? 'executed' : undefined

/** Runs a step on the reference, and takes an error as its result. */
const settled = async (step: Step, side: Side): Promise<unknown> => {
  try {
    return await step.run(side)
  } catch (reason) {
    return { status: 'rejected', reason }
  }
}

/**
 * Lets a step lose a reply that the server cannot keep. The reference runs the step all the same, so an `uncertain`
 * command must be one that has run or changes no data.
 */
export const mayLoseReply = (program: Program, step: Step, loss: Call['loss']): Step => {
  if (!(program.fault && loss)) return step
  return allowing(step, {
    signal: 'reply',
    isSignalled: ({ outcomes }, self) => {
      const outcome = outcomes.get(self)
      return hasLostConnection(outcome) && !Array.isArray(outcome.value) && isSignal(failureIn(outcome.value), loss)
    },
    follow: (side, { outcomes }, self) => settled(step, side).then(() => outcomes.get(self)?.value),
  })
}

/** Like {@link mayLoseReply}, for each command of a pipeline. The other replies are still compared. */
export const mayLoseReplies = (program: Program, step: Step, losses: readonly Call['loss'][]): Step => {
  if (!(program.fault && losses.some(Boolean))) return step
  const lostIn = (outcome: Outcome | undefined): ReadonlyMap<number, unknown> => {
    const replies: unknown[] = hasLostConnection(outcome) && Array.isArray(outcome.value) ? outcome.value : []
    return new Map([...replies.entries()].filter(([index, reply]) => isSignal(failureIn(reply), losses[index])))
  }
  return allowing(step, {
    signal: 'reply',
    isSignalled: ({ outcomes }, self) => lostIn(outcomes.get(self)).size > 0,
    follow: async (side, { outcomes }, self) => {
      const lost = lostIn(outcomes.get(self))
      return ((await step.run(side)) as unknown[]).map((reply, index) => lost.get(index) ?? reply)
    },
  })
}

/**
 * Lets a step end in an error after which it ran once or not at all. The reference runs it if the client's final data
 * shows that it ran, unless the error denies that. A second run, or a false denial, then shows as a difference in the data.
 */
const onceOrNever = (
  step: Step,
  signal: Unavoidable['signal'],
  isError: (outcome: Outcome) => boolean,
  hasRun: (data: Trace['data']) => boolean,
): Step =>
  allowing(step, {
    signal,
    isSignalled: ({ outcomes }, self) => {
      const outcome = outcomes.get(self)
      return outcome !== undefined && isError(outcome)
    },
    follow: async (side, { outcomes, data }, self) => {
      const value = outcomes.get(self)?.value
      const outcome = failureIn(value)?.outcome
      if (outcome === 'executed' || (outcome !== 'not-executed' && hasRun(data))) await settled(step, side)
      return value
    },
  })

/** Lets an administrative command, or an EVALSHA of an unknown script, end uncertain although it changes data. */
export const mayBeUncertain = (step: Step, hasRun: (data: Trace['data']) => boolean): Step =>
  onceOrNever(
    step,
    'reply',
    (outcome) => hasLostConnection(outcome) && isSignal(failureIn(outcome.value), 'uncertain'),
    hasRun,
  )

/** Lets a blocking command that had to wait for the element 'a' lose its reply, unless it only reads or pops one list. */
export const mayLoseElement = (program: Program, step: Step, { method, args }: Call): Step => {
  if (!program.fault || ['xread', 'blpop', 'brpop'].includes(method)) return step
  // The client judges a move or a group by keys that nothing else changes, so it is in doubt only if the command has run.
  if (!method.startsWith('bzpop')) return mayLoseReply(program, step, 'uncertain')
  const isLeft = ([key, members]: [string, unknown]): boolean =>
    key.endsWith(String(args[0])) && (members as Buffer[]).map(String).includes('a')
  return mayBeUncertain(step, (data) => !Object.entries(data).some(isLeft))
}

/** Lets the application's own timeout or abort signal reject a step. */
export const mayGiveUp = (step: Step, by: 'timeout' | 'abort', hasRun: (data: Trace['data']) => boolean): Step =>
  onceOrNever(
    step,
    'gave up',
    ({ value }) =>
      by === 'abort' ? failureIn(value)?.code === 'ABORTED' : failureIn(value)?.error === 'Error: Command timed out',
    hasRun,
  )

/** The reference gives a command's own errors too. It never times out, loses a connection or is refused. */
const asFailure = (reason: Error & Failure, isEnding: boolean): Failure => {
  if (/^(?:WRONGTYPE|ERR) /.test(reason.message)) throw reason
  // A program without an offline queue has no cuts, and the client holds its commands through a demotion.
  if (reason.message.includes('enableOfflineQueue') && !isEnding) throw reason
  const { outcome = reason.name === 'ReplyError' ? 'not-executed' : 'unknown' } = reason
  // The error itself is not kept, because its stack can keep the client's objects alive.
  return { error: reason.message, outcome }
}

/**
 * Lets a step fail, if the replica agrees with the error's outcome about its tagged write. The reference runs that write
 * if the replica has it. A durable one must be there when it resolves, except for the pop of a client that is closing.
 */
export const mayFail = ({ options }: Program, step: Step): Step => {
  const [{ method, args }] = (step.sends as Sending).calls as [Call]
  const tag = Number(/#(\d+)#/.exec(args.join())?.[1])
  const failureOf = ({ outcomes }: Trace, self: Step) => outcomes.get(self)?.value as Failure | null | undefined
  const run = (side: Side): unknown => {
    if (!(side instanceof Subject && side.relay)) return step.run(side)
    const { executed, violations } = side.relay
    return (step.run(side) as Promise<unknown>).then(
      (reply) => {
        const isDurable = options.durable && tag > 0 && !(method === 'blpop' && side.isEnding)
        if (isDurable && !executed.includes(tag)) violations.push(`#${tag}# has resolved before the replica had it`)
        return reply
      },
      (reason) => asFailure(reason, side.isEnding),
    )
  }
  const isSignalled = (trace: Trace, self: Step): boolean => {
    const outcome = failureOf(trace, self)?.outcome
    if (trace.executed?.includes(tag)) return outcome === 'executed' || outcome === 'unknown'
    // An EVALSHA can have got NOSCRIPT inside a transaction that was executed.
    return outcome !== undefined && (outcome !== 'executed' || !tag || method === 'evalsha')
  }
  const follow = async (side: Side, trace: Trace, self: Step): Promise<unknown> => {
    const failure = failureOf(trace, self)
    if (method === 'select' ? failure?.outcome !== 'not-executed' : trace.executed?.includes(tag))
      await settled(step, side)
    return failure
  }
  return allowing({ ...step, run }, { signal: 'failure', isSignalled, follow })
}
