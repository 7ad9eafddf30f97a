// The actions of the mode `relay`. Any command can fail there, so each write has a tag by which the replica shows whether it ran.
import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import { requireFromClient } from '../../../base/client-library.js'
import { mayFail } from '../checks/unavoidable.js'
import type { Program, Step } from '../program.js'
import { type Side, Subject } from '../side.js'
import { type Action, action } from './action.js'
import { type Argument, type Call, invoke, luaOf, sha1, showCall, styled } from './calls.js'
import { batch, stepOf } from './client.js'

const WRITE = "return redis.call('getset', KEYS[1], ARGV[1])"
const READ = "return {redis.call('get', KEYS[1])}"
/** This looks like a write, but only reads. */
const IDLE = `if ARGV[1] then redis.call('del', KEYS[1]) end ${READ}`
/** No script can call a function, so the client has to send these in a transaction. */
const LIBRARY = `#!lua name=tagged
redis.register_function('write', function(KEYS, ARGV) ${WRITE} end)
redis.register_function{function_name='read', flags={'no-writes'}, callback=function(KEYS) ${READ} end}`
/** The second element is for a pop that runs twice. */
const FEED = "for db = 0, 1 do redis.call('select', db) redis.call('lpush', ARGV[1], 2, 1) end"

/** The source of `peek`. A simulated program always has this namespace. */
export const DEFINED_READ: string = luaOf('peek', 'p1:redis:defined')

/** `k` names a key. A form that leaves out the tag changes no data. */
type Form = (k: (type: string) => string, tag: string | Buffer, id: string) => readonly [string, ...Argument[]]

const WRITES: readonly Form[] = [
  (k, tag) => ['append', k('str'), tag],
  (k, tag) => ['set', k('str'), tag],
  (k, tag) => ['getset', k('str'), tag],
  (k, _, id) => ['hincrby', k('hash'), id, 1],
  (k, tag) => ['rpush', k('list'), tag],
  (k, tag) => ['eval', WRITE, 1, k('str'), tag],
  (k, tag) => ['evalsha', sha1(WRITE), 1, k('str'), tag],
  (k, _, id) => ['credit', k(id), 1],
  // Only FCALL goes to the server as a transaction, so it gets a larger share.
  ...Array<Form>(3).fill((k, tag) => ['fcall', 'write', 1, k('str'), tag]),
]

const OTHERS: readonly Form[] = [
  (k) => ['get', k('str')],
  (k) => ['mget', k('str')],
  (k) => ['lrange', k('list'), 0, -1],
  (k) => ['xrange', k('stream'), '-', '+'],
  (k) => ['getex', k('str'), 'PERSIST'],
  (k) => ['publish', k('nobody'), 'message'],
  (k) => ['eval', READ, 1, k('str')],
  (k) => ['eval', IDLE, 1, k('str')],
  (k) => ['peek', k('str'), 1],
  (k) => ['fcall_ro', 'read', 1, k('str')],
  (k) => ['evalsha', sha1('unknown'), 1, k('str')],
  (k) => ['hincrby', k('hash'), 'field', 'no number'],
]

const FORMS = [...WRITES, ...OTHERS]

const formOf = (name: string): number => FORMS.findIndex((form) => form(String, '', '')[0] === name)

const anyDraw = fc.record({
  form: fc.nat(FORMS.length - 1),
  key: fc.constantFrom('', '', 'ключ'),
  suffix: fc.constantFrom<(string | Buffer)[]>('', '', 'é𝄞\r\n$1\r\n', Buffer.from([255, 0, 13, 10])),
})

type Draw = typeof anyDraw extends fc.Arbitrary<infer T> ? T : never

const callOf = (program: Program, { form, key, suffix }: Draw): Call => {
  const id = `${program.unique('#')}#`
  const tag = typeof suffix === 'string' ? id + suffix : Buffer.concat([Buffer.from(id), suffix])
  const [name, ...args] = (FORMS[form] as Form)((type) => `${program.namespace}redis:${type}${key}`, tag, id)
  const call = styled('method', name, ...args)
  return form >= WRITES.length ? { ...call, writesNothing: true } : call
}

const add = (program: Program, step: Step): Step => program.add(mayFail(program, step))

/** A step that the reference leaves out, because its results and data must not depend on it. */
const onSubject = (program: Program, text: string, run: (side: Subject) => unknown, awaits?: 'itself'): Step =>
  program.add({
    text,
    ...(awaits && { awaits }),
    run: async (side) => void (side instanceof Subject && (await run(side))),
  })

const atStart = fc.constant('start' as const)
const anyAbortMs = fc.oneof(
  { arbitrary: fc.constant(0), weight: 7 },
  { arbitrary: fc.constantFrom(1, 3, 10), weight: 1 },
)

const abortable = (step: Step, ms: number): Step =>
  ms === 0
    ? step
    : {
        ...step,
        text: `${step.text}, aborted after ${ms} ms`,
        run: (side) => side.abortable(step.run(side) as Promise<unknown>, ms),
      }

/** Runs of like commands fill a batch. */
const commands = action(
  { draw: anyDraw, times: fc.constantFrom(1, 1, 1, 2, 4), abortMs: anyAbortMs },
  (program, { draw, times, abortMs }) => {
    for (let left = times; left > 0; left--) add(program, abortable(stepOf(callOf(program, draw)), abortMs))
  },
  atStart,
)

/** Awaits MULTI and each command. After one that has failed, the next could run by itself. */
const oneByOne = async ({ redis }: Side, calls: readonly Call[]): Promise<unknown> => {
  try {
    await redis.multi({ pipeline: false })
    for (const call of calls) await invoke(redis, call)
  } catch (error) {
    await redis.discard().catch(() => {})
    throw error
  }
  return redis.exec()
}

const LOST_WATCH = Object.assign(new Error('EXEC has returned null.'), { outcome: 'not-executed' })

/** Each command of a pipeline or transaction is a step, so that the reference can leave out those that have failed. */
const chained = action(
  {
    form: fc.constantFrom('pipeline', 'pipeline', 'multi', 'multi', 'awaited multi'),
    isWatched: fc.constantFrom(false, false, true),
    draws: fc.array(anyDraw, { minLength: 1, maxLength: 4 }),
  },
  (program, { form, isWatched, draws }) => {
    if (isWatched) add(program, stepOf(styled('method', 'watch', `${program.namespace}redis:untouched`)))
    const calls = draws.map((draw) => callOf(program, draw))
    let results: Promise<unknown> | undefined
    for (const [index, call] of calls.entries()) {
      const run = async (side: Side): Promise<unknown> => {
        if (!(side instanceof Subject)) return invoke(side.redis, call)
        if (index === 0) results = form === 'awaited multi' ? oneByOne(side, calls) : batch(side.redis, form, calls)
        const awaited = results
        // The stack of an error among them would keep the client's entries alive.
        if (index === calls.length - 1) results = undefined
        const [error, reply] = ((await awaited) as unknown[][] | null)?.[index] ?? [LOST_WATCH]
        return error ? Promise.reject(error) : reply
      }
      const text = `${form}[${index}]${showCall(call)}`
      add(program, {
        ...stepOf(call),
        text,
        run,
        ...(form === 'awaited multi' && index === calls.length - 1 && { awaits: 'itself' }),
      })
    }
  },
  atStart,
)

/** Each pop has a list of its own, which another client fills a little later, or never. */
const pop = action(
  { lists: fc.constantFrom(1, 2), feedMs: fc.constantFrom(1, 1, 20, 100, undefined), abortMs: anyAbortMs },
  (program, { lists, feedMs, abortMs }) => {
    const key = `${program.namespace}redis:${feedMs ? `${program.unique('#')}#` : 'empty'}`
    const call = styled('method', 'blpop', ...[`${program.namespace}redis:none`, key].slice(-lists), feedMs ? 15 : 0.1)
    add(program, abortable(stepOf(call), abortMs))
    const run = (side: Side): Promise<void> => side.sleep(feedMs ?? 0).then(() => side.onMaster('EVAL', FEED, 0, key))
    if (feedMs) program.add({ text: `after ${feedMs} ms, another client fills ${key}`, run })
  },
  atStart,
)

/** Like a cache that leaves out what it has, this command encodes one word less than it has arguments. */
const shortened = action(
  { draw: anyDraw },
  (program, { draw }) => {
    const call = callOf(program, { ...draw, form: formOf(draw.form % 2 ? 'rpush' : 'mget') })
    const run = ({ redis }: Side): unknown => {
      const { Command } = requireFromClient('ioredis') as typeof import('ioredis')
      const command = new Command(call.method, [...call.args, 'left out'], { replyEncoding: 'utf8' })
      command.toWritable = (socket) => new Command(call.method, [...call.args]).toWritable(socket)
      return redis.sendCommand(command)
    }
    add(program, { ...stepOf(call), text: `shortened${showCall(call)}`, run })
  },
  atStart,
)

const select = action(
  { db: fc.constantFrom(0, 1) },
  // A SELECT that has timed out can still take effect, and nothing shows whether it has.
  (program, { db }) => void (program.options.commandTimeout ?? add(program, stepOf(styled('method', 'select', db)))),
  atStart,
)

const pause = action({ ms: fc.constantFrom(1, 2, 5, 20) }, (program, { ms }) => program.sleep(ms), atStart)

export const TAGGED_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: commands, weight: 50 },
  { arbitrary: pause, weight: 20 },
  { arbitrary: chained, weight: 20 },
  { arbitrary: pop, weight: 4 },
  { arbitrary: shortened, weight: 3 },
  { arbitrary: select, weight: 2 },
]

/** Gives the master the scripts and functions that the program calls by name. Only a lazy client starts unconnected. */
export const loadScripts = (program: Program): void => {
  const run = async (side: Side): Promise<void> => {
    await side.onMaster('FUNCTION', 'LOAD', LIBRARY)
    for (const source of [WRITE, DEFINED_READ]) await side.onMaster('SCRIPT', 'LOAD', source)
    if (!program.options.lazyConnect) await side.roundTrip('redis')
  }
  program.add({ text: 'await the scripts', awaits: 'itself', run })
}

/** Keeps the backlog from becoming empty, which would free everything, until the faults are over and some rounds beyond. */
const lookForLeaks = async ({ redis, relay }: Subject): Promise<void> => {
  const write = (): Promise<unknown> => redis.persist('absent').catch(() => {})
  const traffic = setInterval(write, 6)
  await relay?.stop()
  await write()
  await relay?.expectFreed(sleep(150))
  clearInterval(traffic)
}

/** How a program ends, while its last commands are still unanswered. */
export type Ending = 'quit' | 'disconnect' | 'leak check'

export const addEnding = (program: Program, ending: Ending | undefined): void => {
  if (ending === 'leak check') onSubject(program, 'await a check for leaks', lookForLeaks, 'itself')
  else if (ending) {
    program.isClosed = true
    onSubject(program, `redis.${ending}()`, (side) => side.end(ending))
    // A service that shuts down still has requests that issue commands.
    for (const form of ['append', 'get'].map(formOf))
      add(program, stepOf(callOf(program, { form, key: '', suffix: '' })))
  }
  program.barrier()
}
