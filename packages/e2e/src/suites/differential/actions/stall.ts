import * as fc from 'fast-check'
import type { Redis } from 'ioredis'
import type { Moment } from '../moments.js'
import type { Program } from '../program.js'
import { Subject } from '../side.js'

/** The steps by which a connection moves to the next master. */
const CONNECTION_STEPS = {
  'half-close': (redis: Redis, listener: () => void): unknown => redis.stream?.once('finish', listener),
  close: (redis: Redis, listener: () => void): unknown => redis.once('close', listener),
  connect: (redis: Redis, listener: () => void): unknown => redis.once('connect', listener),
  ready: (redis: Redis, listener: () => void): unknown => redis.once('ready', listener),
}

type ConnectionStep = keyof typeof CONNECTION_STEPS

/** The client's process blocks once: at a moment of the switch, or when the first of its connections takes a step. */
export interface Stall {
  readonly at: Moment | ConnectionStep
  readonly ms: number
}

// Few connections are half-closed, so that step is drawn more often.
export const anyStall: fc.Arbitrary<Stall> = fc.record(
  {
    at: fc.oneof(
      fc.constantFrom('requested', 'stopping', 'promoted', 'released'),
      fc.constantFrom('close', 'connect', 'ready'),
      fc.constant('half-close'),
    ),
    ms: fc.constantFrom(60, 300, 600),
  },
  { noNullPrototype: true },
)

const isConnectionStep = (at: Stall['at']): at is ConnectionStep => at in CONNECTION_STEPS

const reached = async (subject: Subject, at: Stall['at']): Promise<void> => {
  if (!isConnectionStep(at)) return subject.progress.until(at)
  await subject.progress.until('stopping')
  await new Promise<void>((resolve) => {
    for (const redis of subject.clients) CONNECTION_STEPS[at](redis, resolve)
  })
}

const block = (ms: number): void => {
  for (const end = performance.now() + ms; performance.now() < end;);
}

/** After a stall in an immediate, overdue timers fire before the sockets are read. */
export const addStall = (program: Program, { at, ms }: Stall): void => {
  program.add({
    text: `at ${at}: stall(${ms})`,
    run: (side) => {
      if (side instanceof Subject) void reached(side, at).then(() => setImmediate(block, ms))
    },
  })
}
