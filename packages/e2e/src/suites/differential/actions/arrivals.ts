import * as fc from 'fast-check'
import type { Redis } from 'ioredis'
import type { Moment } from '../moments.js'
import type { Program, Step } from '../program.js'
import type { Side } from '../side.js'
import { luaOf, sha1 } from './calls.js'

type RequestKind = 'read' | 'write' | 'transaction' | 'reading transaction' | 'new script' | 'careless script'

/** Each has a reply that no fault may change or lose. */
const REQUESTS: Readonly<Record<RequestKind, (redis: Redis, key: string, index: number) => Promise<unknown>>> = {
  read: (redis, key) => redis.get(`${key}:absent`),
  write: (redis, key) => redis.incr(key),
  transaction: (redis, key) => redis.multi().eval(luaOf('credit', key), 1, key, 1).exec(),
  'reading transaction': (redis, key) => redis.multi().eval(luaOf('peek', key), 1, `${key}:absent`, 1).exec(),
  'new script': (redis, key, index) => {
    const lua = luaOf('credit', key + index)
    return Promise.all([redis.eval(lua, 1, key, 1), redis.evalsha(sha1(lua), 1, key, 1)])
  },
  'careless script': (redis, key) => redis.eval(luaOf('careless', key), 1, key, 1),
}

/** Requests that arrive in turn on a connection of their own, whether or not the earlier ones have their replies. */
export interface Arrivals {
  readonly kinds: readonly RequestKind[]
  readonly from: Moment
  readonly everyMs: number
}

const COUNT = 30

const anyKind = fc.constantFrom(...(Object.keys(REQUESTS) as RequestKind[]))

export const anyArrivals: fc.Arbitrary<Arrivals> = fc.record(
  {
    kinds: fc.oneof(fc.tuple(anyKind), fc.tuple(fc.oneof(fc.constant('write'), anyKind), fc.constant('read'))),
    from: fc.constantFrom('start', 'start', 'requested', 'stopping', 'promoted', 'released'),
    everyMs: fc.constantFrom(3, 10, 15),
  },
  { noNullPrototype: true },
)

/** Starts the requests in the background. Returns the step that collects their replies, which no barrier awaits. */
export const addArrivals = (program: Program, { kinds, from, everyMs }: Arrivals): Step => {
  const name = program.unique('arrivals')
  // A fault waits until the clients are idle.
  const moment = program.fault && from === 'start' ? 'requested' : from
  const results = new WeakMap<Side, Promise<unknown>>()
  const send = async (side: Side): Promise<unknown> => {
    await (moment === 'start' ? side.waiting.promise : side.progress.until(moment))
    const replies: Promise<unknown[]>[] = []
    for (let index = 0; index < COUNT; index++) {
      const request = REQUESTS[kinds[index % kinds.length] as RequestKind]
      replies.push(Promise.allSettled([request(side.connection(name), program.namespace + name, index)]))
      await side.sleep(everyMs)
    }
    return (await Promise.all(replies)).flat()
  }
  program.open(name)
  program.add({ text: `await ${name}.ping()`, awaits: 'itself', run: (side) => side.roundTrip(name) })
  program.add({
    text: `from switch.${moment}, ${COUNT} requests on ${name}, ${everyMs} ms apart: ${kinds.join(', ')}`,
    run: (side) => void results.set(side, send(side)),
  })
  return { text: `the requests on ${name}`, run: (side) => results.get(side) }
}
