import * as fc from 'fast-check'
import { type Action, action } from '../actions/action.js'
import { anyCall, anyWrite, type Call, invoke, showCall, styled } from '../actions/calls.js'
import { batch, issue, stepOf } from '../actions/client.js'
import type { Program } from '../program.js'
import { type Side, Subject } from '../side.js'

const keyOf = (program: Program, name: string): string => `${program.namespace}redis:${name}`

const count = (program: Program, name: string): Call => styled('method', 'incr', keyOf(program, name))

/** Appends a write, and waits for it. */
export const awaitWrite = (program: Program): void => {
  const step = stepOf(count(program, 'writes'))
  program.add({ ...step, text: `await ${step.text}`, awaits: 'itself' })
}

const WRITE_EVERY_MS = 50

export const writeSteadily = (program: Program, forMs: number): void => {
  const [call, times] = [count(program, 'writes'), forMs / WRITE_EVERY_MS]
  program.add({
    text: `${times} times, ${WRITE_EVERY_MS} ms apart: await redis${showCall(call)}`,
    awaits: 'itself',
    run: async (side) => {
      const replies: unknown[] = []
      while (replies.length < times) {
        replies.push(await invoke(side.redis, call))
        await side.sleep(WRITE_EVERY_MS)
      }
      return replies
    },
  })
}

/** Most of these stalls outlast the default write lease. */
const anyStallMs = fc.constantFrom(100, 300, 400, 400, 600, 1000)

type StallStart = 'acknowledged' | 'in flight' | 'later'

/** Blocks the event loop after a write. The next step runs in the same tick, before any timer or reply. */
const stalling = (...starts: StallStart[]): fc.Arbitrary<Action> =>
  action(
    { ms: anyStallMs, start: fc.constantFrom(...starts), laterMs: fc.integer({ min: 1, max: 300 }) },
    (program, { ms, start, laterMs }) => {
      if (start === 'in flight') issue(program, count(program, 'writes'))
      else awaitWrite(program)
      if (start === 'later') program.sleep(laterMs)
      program.add({ text: `stall(${ms})`, run: (side) => side.stall(ms) })
    },
  )

const anyStall = stalling('acknowledged', 'in flight', 'later')
const stallAfterReply = stalling('acknowledged')

const write = action({ draw: anyWrite }, (program, { draw }) => issue(program, program.call(draw)))

const busy = action(
  { ms: anyStallMs, draws: fc.array(anyCall, { minLength: 4, maxLength: 4 }) },
  (program, { ms, draws }) => {
    const [counter, calls] = [count(program, 'writes'), draws.map((draw) => program.call(draw))]
    program.add({
      text: `with stall(${ms}) in every turn, await each behind an INCR: ${calls.map(showCall).join('')}`,
      awaits: 'all',
      run: async (side) => {
        const work = (): void => {
          side.stall(ms)
          next = setImmediate(work)
        }
        let next = setImmediate(work)
        try {
          const replies: unknown[] = []
          for (const call of calls)
            replies.push(await Promise.allSettled([counter, call].map((each) => invoke(side.redis, each))))
          return replies
        } finally {
          clearImmediate(next)
        }
      },
    })
  },
)

const anyForm = fc.constantFrom('command', 'command', 'pipeline', 'multi')

const send = async ({ redis }: Side, form: 'command' | 'pipeline' | 'multi', call: Call): Promise<unknown> =>
  form === 'command' ? invoke(redis, call) : batch(redis, form, [call])

/** A connected ioredis copies a Buffer during the call, or during `exec()`, so a program may fill it again. */
const refill = action(
  { form: anyForm, bytes: fc.constantFrom(1, 16, 2000, 70_000), name: fc.constantFrom('append', 'rpush', 'getset') },
  (program, { form, bytes, name }) => {
    const key = keyOf(program, program.unique('chunks'))
    program.add({
      text: `for each of a, b, c, d, one ${form}: redis.${name}('${key}', bufferOf${bytes}.fill(letter))`,
      run: (side) => {
        const chunk = Buffer.alloc(bytes)
        return Promise.allSettled(
          [...'abcd'].map((letter) => send(side, form, styled('method', name, key, chunk.fill(letter)))),
        )
      },
    })
  },
)

/** Each of these reads depends on the write before it, whose key it does not name. */
const indirectReads = action({ style: fc.constantFrom('method', 'buffer', 'CALL') }, (program, { style }) => {
  const list = keyOf(program, 'ids')
  const field = program.unique(':field')
  const fullName = `${program.options.keyPrefix}${list}:1${field}`
  const readOnly = program.version < 7 ? '' : '_ro'
  for (const call of [
    styled(style, 'set', `${list}:1${field}`, 'new'),
    styled(style, `eval${readOnly}`, "return redis.call('get', KEYS[1] .. ARGV[1])", 1, list, `:1${field}`),
    styled(style, `eval${readOnly}`, "return redis.call('get', ARGV[1])", 0, fullName),
    styled(style, `sort${readOnly}`, list, 'GET', `${list}:*${field}`),
    styled(style, 'keys', fullName),
  ])
    issue(program, call)
})

/** Fills the list that {@link indirectReads} sorts. A write of it in their tick would keep them in order by its name. */
const listIds = action({}, (program) => issue(program, styled('method', 'rpush', keyOf(program, 'ids'), 1)))

const disconnect = action({ form: anyForm }, (program, { form }) => {
  const call = count(program, 'last')
  program.add({
    text: `one ${form}: redis${showCall(call)}; redis.disconnect()`,
    run: (side) => {
      const reply = send(side, form, call)
      side.release('redis')
      return reply
    },
  })
})

const exit = action({ form: anyForm }, (program, { form }) => {
  const call = count(program, 'last')
  program.add({
    text: `one ${form}: redis${showCall(call)}; process.exit()`,
    run: (side) => side.exitAfter(() => send(side, form, call)),
  })
})

const quit = action({ form: anyForm }, (program, { form }) => {
  const call = count(program, 'last')
  program.add({
    text: `one ${form}: redis${showCall(call)}; redis.quit()`,
    run: (side) => Promise.all([send(side, form, call), side.redis.quit()]),
  })
})

const SLOW_MS = 600

/** The client takes a reply for overdue before this time. */
const OVERDUE_MS = 300

/** It ends at a time of day, so that the scripts of a round do not add up. A user without TIME counts instead. */
const SLOW_SCRIPT = `for _ = 1, 1e7 do
  local time = redis.pcall('time')
  if time.err then for _ = 1, ARGV[2] * 1e5 do end break end
  if time[1] * 1000 + time[2] / 1000 >= ARGV[1] + ARGV[2] then break end
end
return redis.call('incr', KEYS[1])`

/** Leaves the client with a write whose reply is overdue, because this connection runs a slow script. */
const slowScript = (connection: 'redis' | 'other'): fc.Arbitrary<Action> =>
  action({}, (program) => {
    const key = keyOf(program, 'scripts')
    program.add({
      text: `await ${connection}.ping()`,
      awaits: 'all',
      run: async (side) => {
        if (connection === 'other') await side.open(connection)
        await side.roundTrip(connection)
      },
    })
    // Neither reply is compared, because a program that exits must not wait for them. The data shows that both have run.
    program.add({
      text: `${connection}.eval(scriptOf${SLOW_MS}Ms); await sleep(20); redis.incr('${key}')`,
      awaits: 'itself',
      run: async (side) => {
        const isSlow = side instanceof Subject
        const script = side.connection(connection).eval(SLOW_SCRIPT, 1, key, Date.now(), isSlow ? SLOW_MS : 0)
        await side.sleep(20)
        const both = Promise.allSettled([script, side.redis.incr(key)])
        if (!isSlow) await both
      },
    })
    program.sleep(OVERDUE_MS)
  })

const block = action({}, (program) => {
  issue(program, styled('method', 'blpop', keyOf(program, 'empty'), SLOW_MS / 1000))
  program.sleep(OVERDUE_MS)
})

/** The services' `failover.maxHeldCommands`, which must not apply while the master is healthy. */
export const MAX_HELD_COMMANDS = 1000

const bigPipeline = action({}, (program) => {
  const calls = Array<Call>(2 * MAX_HELD_COMMANDS).fill(count(program, 'bulk'))
  program.add({
    text: `one pipeline of ${calls.length} INCR`,
    run: ({ redis }) => batch(redis, 'pipeline', calls),
  })
})

/** Something that a healthy service does, and that does no harm with ioredis. */
export interface Habit {
  readonly name: string
  /** These actions follow each other in the middle of the program, and those at its end. */
  readonly middle?: readonly fc.Arbitrary<Action>[]
  readonly end?: readonly fc.Arbitrary<Action>[]
}

export const HABITS: readonly Habit[] = [
  // A difference without any stall is due to the layout or the grant.
  { name: 'no-stall', middle: [listIds, refill, indirectReads] },
  { name: 'stall', middle: [stallAfterReply, write, anyStall, write, anyStall] },
  { name: 'busy', middle: [busy] },
  { name: 'buffer', middle: [stallAfterReply, refill, anyStall, refill] },
  { name: 'indirect-read', middle: [listIds, stallAfterReply, indirectReads, anyStall, indirectReads] },
  { name: 'disconnect', end: [stalling('acknowledged', 'acknowledged', 'in flight', 'later'), disconnect] },
  // An exit with an unread reply resets the connection, after which the server need not run the last write of any client.
  { name: 'exit', end: [stalling('acknowledged', 'acknowledged', 'later'), exit] },
  {
    name: 'slow-script',
    middle: [listIds, slowScript('redis'), refill, indirectReads, slowScript('other'), write, bigPipeline, anyStall],
  },
  { name: 'blocked', middle: [listIds, block, refill, indirectReads], end: [block, quit] },
  { name: 'overdue-disconnect', end: [fc.oneof(slowScript('redis'), slowScript('other')), disconnect] },
  { name: 'overdue-exit', end: [slowScript('other'), exit] },
]
