import { inspect, isDeepStrictEqual } from 'node:util'
import type { SwitchmasterError } from '@switchmaster/client'
import { clientLibrary } from '../../../base/client-library.js'
import { isReplyTimeout } from '../../../clusters/link.js'
import type { Drop } from '../moments.js'
import type { Program, Step, Trace } from '../program.js'

/** A reply or an error as plain data, without stack traces. */
export const plain = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value
  if (Array.isArray(value)) return value.map(plain)
  if (value instanceof Error) {
    const previous: unknown = Reflect.get(value, 'previousErrors')
    // The client also adds an outcome to some errors of the server, which are equal to those of ioredis all the same.
    const { code, outcome } = value as Partial<SwitchmasterError>
    const isOwn = value instanceof clientLibrary().SwitchmasterError || isReplyTimeout(value)
    return {
      error: `${value.name}: ${value.message}`,
      ...(isOwn && { code, outcome }),
      ...(previous !== undefined && { previous: plain(previous) }),
    }
  }
  if (value instanceof Map || value instanceof Set) return { [value.constructor.name]: plain([...value]) }
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, plain(each)]))
}

/** All that a program has observed and left behind on one side. */
export interface Result {
  readonly trace: Trace
  readonly errorEvents: readonly string[]
  /** The closed connections that no fault or failover explains. */
  readonly drops?: readonly Drop[]
  /** The signs that the client has held commands although the master was healthy. */
  readonly holds?: readonly string[]
  /** What the relay has seen the client do wrong. */
  readonly violations?: readonly string[]
}

/** The first place where the two sides disagree. */
export interface Difference {
  /** Absent where the replies are equal, and the final data or the events differ. */
  readonly step?: Step
  readonly where: string
  readonly actual: string
  readonly expected: string
}

export const show = (value: unknown): string =>
  inspect(value, {
    depth: 5,
    breakLength: Number.POSITIVE_INFINITY,
    compact: true,
    maxArrayLength: 8,
    maxStringLength: 300,
  })

const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Buffer.isBuffer(value)

/** Descends into long replies, so that the report shows the element that differs. */
const differenceOf = (where: string, actual: unknown, expected: unknown, descend = false): Difference | undefined => {
  if (isDeepStrictEqual(actual, expected)) return undefined
  const isAlike = Array.isArray(actual) && Array.isArray(expected) && actual.length === expected.length
  if (isContainer(actual) && isContainer(expected) && (descend || isAlike)) {
    for (const name of new Set([...Object.keys(expected), ...Object.keys(actual)])) {
      const inner = differenceOf(`${where}[${name}]`, actual[name], expected[name])
      if (inner) return inner
    }
  }
  return { where, actual: show(actual), expected: show(expected) }
}

/** Looks at the violations, then every reply and error in program order, the final data, the `error` and `close` events and the holds. */
export const firstDifference = (program: Program, subject: Result, reference: Result): Difference | undefined => {
  if (subject.violations?.length) return differenceOf('violations', subject.violations, [])
  for (const step of program.steps) {
    const [actual, expected] = [subject.trace.outcomes.get(step), reference.trace.outcomes.get(step)]
    if (!(actual && expected)) {
      const told = (outcome: typeof actual): string => (outcome ? show(outcome.value) : 'no reply')
      return { step, where: 'reply', actual: told(actual), expected: told(expected) }
    }
    const difference = differenceOf('reply', actual.value, expected.value)
    if (difference) return { step, ...difference }
  }
  return (
    differenceOf('data', subject.trace.data, reference.trace.data, true) ??
    differenceOf('error events', subject.errorEvents, reference.errorEvents) ??
    differenceOf('close events', subject.drops ?? [], []) ??
    differenceOf('holds', subject.holds ?? [], [])
  )
}
