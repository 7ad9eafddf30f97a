import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { mayLoseElement, mayLoseReply } from '../checks/unavoidable.js'
import type { Program, Step, Trace, Unavoidable } from '../program.js'
import type { Side } from '../side.js'
import { type Action, action, anyGap } from './action.js'
import { type Argument, anyCall, anyWrite, invoke, showCall, styled } from './calls.js'
import { issue, stepOf, targetOf } from './client.js'

const anyNodes = fc.constantFrom('replica', 'replicaPreferred', 'nearest', 'masterPreferred')
const method = (name: string, ...args: readonly Argument[]) => styled('method', name, ...args)

/** The key that holds its database's number, on every node, before a program starts. */
export const fixedKey = (namespace: string): string => `${namespace}fixed`

const durable = action({ draw: anyWrite }, (program, { draw }) => {
  const call = program.call(draw, 'durable')
  program.add({ text: `redis.durable({ replicas: 1 })${showCall(call)}`, run: (side) => invoke(side.durable(), call) })
})

const readFixed = action({ nodes: fc.option(anyNodes, { freq: 3 }) }, (program, { nodes }) => {
  const get = method('get', fixedKey(program.namespace))
  if (nodes === null) issue(program, get)
  else program.add(stepOf(get, 'redis', [`redis.from('${nodes}')`, (side) => side.from('redis', nodes)]))
})

// Each of these keys is written once: a replica could otherwise answer with a later write.
const readAfter = action({ nodes: anyNodes, isDurable: fc.boolean() }, (program, { nodes, isDurable }) => {
  const key = program.unique(`${program.namespace}once`)
  const [set, get] = [method('set', key, 'new'), method('get', key)]
  const writer = isDurable ? 'redis.durable({ replicas: 1 })' : 'redis'
  program.add({
    text: `redis.from('${nodes}', { after: ${writer}${showCall(set)} })${showCall(get)}`,
    run: (side) => {
      const after = invoke(isDurable ? side.durable() : side.redis, set) as Promise<unknown>
      return Promise.allSettled([after, invoke(side.from('redis', nodes, { after }), get)])
    },
  })
})

const readStale = action({ nodes: anyNodes }, (program, { nodes }) => {
  const key = program.unique(`${program.namespace}once`)
  const get = method('get', key)
  issue(program, method('set', key, 'new'))
  program.add({
    text: `redis.from('${nodes}')${showCall(get)}`,
    run: (side) => invoke(side.from('redis', nodes), get),
    unavoidable: [
      {
        signal: 'stale',
        isSignalled: ({ outcomes }, step) => outcomes.get(step)?.value === null,
        follow: () => null,
      },
    ],
  })
})

const onDuplicate = action({ draw: anyCall }, (program, { draw }) => {
  program.open('second')
  const call = program.call(draw, 'second')
  program.add(mayLoseReply(program, stepOf(call, 'second', targetOf(program, 'second', call.isRead)), call.loss))
})

const pooled = action(
  {
    draws: fc.array(anyWrite, { minLength: 1, maxLength: 3 }),
    leaves: fc.constantFrom('', 'select', 'watch', 'multi'),
  },
  (program, { draws, leaves }) => {
    const owner = program.unique('pool')
    const calls = draws.map((draw) => program.call(draw, owner))
    // The next borrower must not notice what this one leaves behind.
    if (leaves === 'select') calls.push(method('select', 2))
    if (leaves === 'watch') calls.push(method('watch', `${program.namespace}redis:num0`))
    if (leaves === 'multi') calls.push(styled('call', 'multi'))
    program.add({
      text: `pool.use((c) => all(${calls.map((call) => `c${showCall(call)}`).join(', ')}))`,
      run: (side) => side.borrow((redis) => Promise.allSettled(calls.map((call) => invoke(redis, call)))),
    })
  },
)

const blocked = action(
  { command: fc.constantFrom('blpop', 'blmove', 'bzpopmin', 'xread'), gap: anyGap },
  (program, { command, gap }) => {
    const name = program.unique('blocked')
    const key = `${program.namespace}${name}`
    const [waits, feeds] = {
      blpop: [method('blpop', key, 0), method('rpush', key, 'a', 'b')] as const,
      blmove: [method('blmove', key, `${key}:done`, 'LEFT', 'LEFT', 0), method('rpush', key, 'a', 'b')] as const,
      bzpopmin: [method('bzpopmin', key, 0), method('zadd', key, 1, 'a', 2, 'b')] as const,
      xread: [method('xread', 'BLOCK', 0, 'STREAMS', key, 0), method('xadd', key, '1-1', 'field', 'a')] as const,
    }[command]
    program.open(name)
    for (const call of [method('select', program.db), waits]) {
      const step: Step = { text: name + showCall(call), run: (side) => invoke(side.connection(name), call) }
      program.add(call === waits ? mayLoseElement(program, step, call) : step)
    }
    program.advanceBy(gap)
    issue(program, feeds)
  },
)

/** A message may miss a subscriber that moves. PUBLISH then reports that nobody received it. */
const isMissed = (publish: Step | undefined, { outcomes, hasSubscriberMoved }: Trace): boolean => {
  const outcome = publish && outcomes.get(publish)
  // With `stringNumbers`, the count is a string.
  const isZero = outcome?.value === 0 || outcome?.value === '0'
  return hasSubscriberMoved && isZero && outcome.issuedBeforeEnd && outcome.settledAfterBegin
}

const publish = action({ how: fc.constantFrom('subscribe', 'psubscribe') }, (program, { how }) => {
  const channel = `${program.namespace}news`
  if (program.open('subscriber')) {
    const run = (side: Side): unknown => side.connection('subscriber')[how](channel)
    program.add({ text: `await subscriber.${how}('${channel}')`, awaits: 'itself', run })
  }
  const message = program.unique('message')
  const run = (side: Side): Promise<number> => side.redis.publish(channel, message)
  const step: Step = program.add({
    text: `redis.publish('${channel}', '${message}')`,
    run,
    unavoidable: [
      {
        signal: 'publish',
        isSignalled: (subject) => isMissed(step, subject),
        follow: (side) => run(side).then(() => (program.options.stringNumbers ? '0' : 0)),
      },
    ],
  })
  program.published.set(message, step)
})

/** A message that is published around a fault may be missed or arrive twice, if a connection was lost. */
const aroundFault = ({ published }: Program, receive: (side: Side) => Promise<string[]>): Unavoidable => {
  const isSafe = (message: string, { outcomes }: Trace): boolean => {
    const outcome = outcomes.get(published.get(message) as Step)
    return !(outcome?.issuedBeforeEnd && outcome.settledAfterBegin)
  }
  return {
    signal: 'message',
    isSignalled: (subject, step) => {
      const received = subject.outcomes.get(step)?.value
      if (!Array.isArray(received)) return false
      const counts = [...published.keys()].map((message) => received.filter((each) => each === message).length)
      const hasMoved = subject.hasSubscriberMoved || subject.hasPublisherMoved
      return hasMoved && counts.some((count) => count !== 1) && counts.every((count) => count <= 2)
    },
    follow: async (side, subject, step) => {
      const [actual, expected] = [subject.outcomes.get(step)?.value as string[], await receive(side)]
      // A message that has arrived exactly once is one of the others, and has to keep its place among them.
      const isOther = (message: string): boolean =>
        isSafe(message, subject) || actual.filter((each) => each === message).length === 1
      return isDeepStrictEqual(actual.filter(isOther), expected.filter(isOther)) ? actual : expected
    },
  }
}

/** Appends the step that compares what the subscriber has received, if the program has one. */
export const collectMessages = (program: Program): void => {
  if (program.published.size === 0) return
  // The reply to PING comes after every message that was published before it.
  const run = (side: Side): Promise<string[]> =>
    side
      .connection('subscriber')
      .ping()
      .then(() => [...side.messages])
  const lostIn = (subject: Trace): readonly string[] => {
    const received = subject.outcomes.get(step)?.value
    return [...program.published.keys()].filter(
      (message) =>
        Array.isArray(received) && !received.includes(message) && isMissed(program.published.get(message), subject),
    )
  }
  const missed: Unavoidable = {
    signal: 'publish',
    isSignalled: (subject) => lostIn(subject).length > 0,
    follow: async (side, subject) => (await run(side)).filter((message) => !lostIn(subject).includes(message)),
  }
  const step: Step = program.add({
    text: 'the messages that subscriber has received',
    awaits: 'all',
    run,
    unavoidable: [program.fault ? aroundFault(program, run) : missed],
  })
}

/** The actions on other connections that need no replica. */
export const MASTER_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: onDuplicate, weight: 6 },
  { arbitrary: pooled, weight: 3 },
  { arbitrary: blocked, weight: 2 },
  { arbitrary: publish, weight: 5 },
]

/** What a program does on other connections than its client's own, with the weight of each. */
export const CONNECTION_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: durable, weight: 6 },
  { arbitrary: readFixed, weight: 6 },
  { arbitrary: readAfter, weight: 4 },
  { arbitrary: readStale, weight: 2 },
  ...MASTER_ACTIONS,
]
