import fc from 'fast-check'
import type { ChainableCommander, Redis } from 'ioredis'
import { type Action, action, anyGap } from './action.js'
import { anyCall, anyLoadAndCall, anyWrite, type Call, invoke, showCall, styled } from './calls.js'
import type { Program, Step, Trace } from './program.js'
import type { Side } from './side.js'

/** The databases that programs use. */
export const DATABASES = [0, 1, 2] as const

const anyStyle = fc.constantFrom('method', 'method', 'call', 'CALL', 'CaLl')
const someCalls = fc.array(anyCall, { minLength: 1, maxLength: 5 })
const anyResend = fc.constantFrom(undefined, undefined, undefined, 'safe', 'all', 'none')

type Resend = 'safe' | 'all' | 'none' | undefined

/** Where calls are made. Under `readFrom`, reads of changing keys name the master, so that their replies are exact. */
export const targetOf = (
  program: Program,
  name: string,
  onlyReads: boolean,
  resend?: Resend,
): readonly [text: string, of: (side: Side) => object] => {
  if (onlyReads && program.options.readFrom !== 'master') {
    return [`${name}.from('master')`, (side) => side.from(name, 'master')]
  }
  return resend
    ? [`redis.with({ resend: '${resend}' })`, (side) => side.with(resend)]
    : [name, (side) => side.connection(name)]
}

/** Appends one call on the program's client. */
export const issue = (program: Program, call: Call): Step =>
  program.add({ text: `redis${showCall(call)}`, run: (side) => invoke(side.redis, call) })

const batch = (target: object, kind: 'pipeline' | 'multi', calls: readonly Call[]): Promise<unknown> => {
  const chain: ChainableCommander = kind === 'multi' ? (target as Redis).multi() : (target as Redis).pipeline()
  for (const call of calls) invoke(chain, call)
  return chain.exec()
}

const single = action({ draw: anyCall, resend: anyResend }, (program, { draw, resend }) => {
  const call = program.call(draw)
  const [text, target] = targetOf(program, 'redis', call.isRead, resend)
  program.add({ text: text + showCall(call), run: (side) => invoke(target(side), call) })
})

const chained = action(
  { kind: fc.constantFrom('pipeline', 'multi'), draws: someCalls, resend: anyResend },
  (program, { kind, draws, resend }) => {
    const calls = draws.map((draw) => program.call(draw))
    const onlyReads = kind === 'pipeline' && calls.every(({ isRead }) => isRead)
    const [text, target] = targetOf(program, 'redis', onlyReads, resend)
    program.add({
      text: `${text}.${kind}()${calls.map(showCall).join('')}.exec()`,
      run: (side) => batch(target(side), kind, calls),
    })
  },
)

const multiInPipeline = action({ before: anyCall, draws: someCalls, after: anyCall }, (program, drawn) => {
  const calls = [
    program.call(drawn.before),
    styled('method', 'multi'),
    ...drawn.draws.map((draw) => program.call(draw)),
    styled('method', 'exec'),
    program.call(drawn.after),
  ]
  program.add({
    text: `redis.pipeline()${calls.map(showCall).join('')}.exec()`,
    run: (side) => batch(side.redis, 'pipeline', calls),
  })
})

/** EXEC may return null if its WATCH was issued before the client moved. The reference then drops the transaction. */
const watchedExec = (watch: Step, exec: Step, drop: 'unwatch' | 'discard'): Step => {
  const isSignalled = ({ outcomes }: Trace): boolean => {
    const [watched, executed] = [outcomes.get(watch), outcomes.get(step)]
    const isAcross = watched?.issuedBeforeEnd && watched.issuedBeforeMove && executed?.settledAfterBegin
    return isAcross === true && executed?.value === null
  }
  const follow = (side: Side): unknown => side.redis[drop]().then(() => null)
  const step: Step = { ...exec, unavoidable: { signal: 'watch', isSignalled, follow } }
  return step
}

const transaction = action(
  {
    form: fc.constantFrom('commands', 'chain'),
    watch: fc.constantFrom('no', 'no', 'untouched', 'touched'),
    end: fc.constantFrom('exec', 'exec', 'exec', 'discard', 'syntax error'),
    style: anyStyle,
    draws: someCalls,
    isAwaited: fc.boolean(),
    gap: anyGap,
  },
  (program, { form, watch, end, style, draws, isAwaited, gap }) => {
    const key = `${program.namespace}redis:watched`
    const calls = draws.map((draw) => program.call(draw, 'redis', watch !== 'no' || end !== 'exec'))
    if (end === 'syntax error' && watch === 'no') calls.push(styled('method', 'hset', key))
    const watching = watch === 'no' ? undefined : issue(program, styled(style, 'watch', key))
    if (watch === 'touched') issue(program, styled(style, 'incr', key))
    const pause = (): void => {
      if (isAwaited) program.barrier()
      program.advanceBy(gap)
    }
    const finish = (exec: Step, drop: 'unwatch' | 'discard'): Step =>
      program.add(watching && watch === 'untouched' ? watchedExec(watching, exec, drop) : exec)
    if (form === 'chain') {
      pause()
      const text = `redis.multi()${calls.map(showCall).join('')}.exec()`
      finish({ text, run: (side) => batch(side.redis, 'multi', calls) }, 'unwatch')
      return
    }
    if (style !== 'method') issue(program, styled(style, 'multi'))
    else program.add({ text: 'redis.multi({ pipeline: false })', run: (side) => side.redis.multi({ pipeline: false }) })
    for (const [index, call] of calls.entries()) {
      issue(program, call)
      if (index === 0) pause()
    }
    const exec = styled(style, 'exec')
    if (end === 'discard') issue(program, styled(style, 'discard'))
    else finish({ text: `redis${showCall(exec)}`, run: (side) => invoke(side.redis, exec) }, 'discard')
  },
)

const loadAndCall = action({ draws: anyLoadAndCall, gap: anyGap }, (program, { draws, gap }) => {
  for (const [index, draw] of draws.entries()) {
    if (index > 0) program.advanceBy(gap)
    issue(program, program.call(draw))
  }
})

const select = action({ db: fc.constantFrom(...DATABASES), style: anyStyle }, (program, { db, style }) => {
  program.db = db
  issue(program, styled(style, 'select', db))
})

const bulk = action(
  {
    kind: fc.constantFrom('commands', 'pipeline', 'multi'),
    size: fc.constantFrom(2, 10, 10, 10, 100, 100, 100, 100, 300, 300, 1000, 10_000),
    draw: anyWrite,
  },
  (program, { kind, size, draw }) => {
    const key = `${program.namespace}redis:bulk`
    const read = styled('method', 'get', key)
    const round = [styled('method', 'incr', key), program.call(draw)]
    if (kind !== 'commands' || program.options.readFrom === 'master') round.push(read)
    const calls = Array.from({ length: size }, (_, index) => round[index % round.length] as Call)
    program.bulk += size
    program.add({
      text: `${size} ${kind === 'commands' ? 'single commands' : `commands in one ${kind}()`}: ${round.map(showCall).join('')}…`,
      run: (side) =>
        kind === 'commands'
          ? Promise.allSettled(calls.map((call) => invoke(side.redis, call)))
          : batch(side.redis, kind, calls),
    })
  },
)

/** Steady traffic, so that some command is on its way in whichever millisecond the switch takes its next step. */
const steady = action({ times: fc.constantFrom(5, 20, 40) }, (program, { times }) => {
  const key = `${program.namespace}redis:steady`
  const [text, reader] = targetOf(program, 'redis', true)
  program.bulk += times
  program.add({
    text: `${times} times, 3 ms apart: redis.incr('${key}'); ${text}.get('${key}')`,
    awaits: 'itself',
    run: async (side) => {
      const replies: Promise<unknown>[] = []
      for (let index = 0; index < times; index++) {
        replies.push(Promise.allSettled([side.redis.incr(key), (reader(side) as Redis).get(key)]))
        await side.sleep(3)
      }
      return Promise.all(replies)
    },
  })
})

const wait = action({ ms: fc.constantFrom(undefined, 1, 5, 30) }, (program, { ms }) => {
  if (ms === undefined) program.barrier()
  else program.add({ text: `await sleep(${ms})`, awaits: 'itself', run: (side) => side.sleep(ms) })
})

/** Ends the program with `quit()` or `close()`, while earlier commands are still unanswered. */
export const closing: fc.Arbitrary<Action> = action(
  { how: fc.constantFrom('quit', 'close') },
  (program, { how }) => {
    program.isClosed = true
    program.add({ text: `redis.${how}()`, run: (side) => (how === 'quit' ? side.redis.quit() : side.close()) })
  },
  fc.constantFrom('requested', 'stopping', 'stopping', 'promoted', 'released', 'healthy'),
)

/** What a program does on its client's own connection, with the weight of each. */
export const CLIENT_ACTIONS: readonly fc.WeightedArbitrary<Action>[] = [
  { arbitrary: single, weight: 60 },
  { arbitrary: chained, weight: 24 },
  { arbitrary: multiInPipeline, weight: 4 },
  { arbitrary: transaction, weight: 10 },
  { arbitrary: loadAndCall, weight: 3 },
  { arbitrary: select, weight: 8 },
  { arbitrary: bulk, weight: 2 },
  { arbitrary: steady, weight: 1 },
  { arbitrary: wait, weight: 5 },
]
