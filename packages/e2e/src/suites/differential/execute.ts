import { plain } from './checks/compare.js'
import type { Outcome, Program, Step, Trace } from './program.js'
import { type Side, Subject } from './side.js'

/** Runs one step of a program. `run` does what the step does by itself. */
export type Perform = (step: Step, side: Side, run: () => unknown) => unknown

/**
 * Runs a program on one side until it has all its replies or `deadline` resolves. The reference is given the trace of
 * the client under test, and follows it wherever that client has given a documented signal.
 */
export const execute = async (
  program: Program,
  side: Side,
  deadline: Promise<void>,
  subject?: Trace,
  perform: Perform = (_step, _side, run) => run(),
): Promise<Omit<Trace, 'data'>> => {
  const outcomes = new Map<Step, Outcome>()
  const tested = side instanceof Subject ? side : undefined
  const pending: Promise<void>[] = []
  let isAbandoned = false
  let lastIssued = -1

  const start = async (step: Step): Promise<void> => {
    const issued = { issuedBeforeEnd: tested?.progress.isOver === false, issuedBeforeMove: !tested?.hasMoved('redis') }
    const before = side.mishaps
    const closes = (): number => (step.sends ? side.closesOf(step.sends.connection) : 0)
    const closesBefore = closes()
    lastIssued++
    let value: unknown
    try {
      const signalled = subject && step.unavoidable?.find(({ isSignalled }) => isSignalled(subject, step))
      value = await perform(step, side, () =>
        subject && signalled ? signalled.follow(side, subject, step) : step.run(side),
      )
    } catch (reason) {
      value = { status: 'rejected', reason }
    }
    const settledAfterBegin = tested?.progress.hasBegun === true
    const settled = { settledAfterBegin, after: side.mishaps, wasInterrupted: closes() > closesBefore, lastIssued }
    outcomes.set(step, { ...issued, ...settled, value: plain(value), before })
  }

  const runAll = async (): Promise<void> => {
    for (const step of program.steps) {
      if (step.awaits === 'all') await Promise.all(pending)
      if (isAbandoned) return
      const done = start(step)
      pending.push(done)
      if (step.awaits) await done
    }
    await Promise.all(pending)
  }

  await Promise.race([runAll(), deadline])
  isAbandoned = true
  return {
    outcomes: new Map(outcomes),
    hasSubscriberMoved: tested?.hasMoved('subscriber') === true,
    hasPublisherMoved: tested?.hasMoved('redis') === true,
  }
}
