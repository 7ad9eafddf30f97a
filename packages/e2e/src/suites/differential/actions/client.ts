import * as fc from 'fast-check'
import type { ChainableCommander, Redis } from 'ioredis'
import { allowing, lossOfTransaction, mayLoseReplies, mayLoseReply } from '../checks/unavoidable.js'
import type { Program, Sending, Step } from '../program.js'
import type { Side } from '../side.js'
import { type Action, action, anyGap } from './action.js'
import { anyCall, anyLoadAndCall, anyWrite, type Call, invoke, showCall, styled } from './calls.js'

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
  // Another retry policy is a request to lose replies in a fault.
  return resend && !program.fault
    ? [`redis.with({ resend: '${resend}' })`, (side) => side.with(resend)]
    : [name, (side) => side.connection(name)]
}

const sending = (form: Sending['form'], calls: readonly Call[]): Sending => ({ connection: 'redis', form, calls })

/** A step that makes one call on a connection, or on a view of it. */
export const stepOf = (
  call: Call,
  connection = 'redis',
  [text, target]: ReturnType<typeof targetOf> = [connection, (side) => side.connection(connection)],
): Step => ({
  text: text + showCall(call),
  run: (side) => invoke(target(side), call),
  sends: { connection, form: 'single', calls: [call] },
})

/** Appends one call on the program's client. */
export const issue = (program: Program, call: Call): Step => program.add(mayLoseReply(program, stepOf(call), call.loss))

/** Like {@link issue}, but a read goes to the master. */
export const issueExactly = (program: Program, call: Call, resend?: Resend): void => {
  program.add(mayLoseReply(program, stepOf(call, 'redis', targetOf(program, 'redis', call.isRead, resend)), call.loss))
}

/** Sends calls in one pipeline or transaction. */
export const batch = (target: object, kind: 'pipeline' | 'multi', calls: readonly Call[]): Promise<unknown> => {
  const chain: ChainableCommander = kind === 'multi' ? (target as Redis).multi() : (target as Redis).pipeline()
  for (const call of calls) invoke(chain, call)
  return chain.exec()
}

const lossesOf = (calls: readonly Call[]): readonly Call['loss'][] => calls.map(({ loss }) => loss)

/** Appends a pipeline or a transaction on the program's client. */
export const chain = (program: Program, kind: 'pipeline' | 'multi', calls: readonly Call[], resend?: Resend): void => {
  const onlyReads = kind === 'pipeline' && calls.every(({ isRead }) => isRead)
  const [text, target] = targetOf(program, 'redis', onlyReads, resend)
  const step: Step = {
    text: `${text}.${kind}()${calls.map(showCall).join('')}.exec()`,
    run: (side) => batch(target(side), kind, calls),
    sends: sending(kind, calls),
  }
  program.add(
    kind === 'multi'
      ? mayLoseReply(program, step, lossOfTransaction(calls))
      : mayLoseReplies(program, step, lossesOf(calls)),
  )
}

const single = action({ draw: anyCall, resend: anyResend }, (program, { draw, resend }) =>
  issueExactly(program, program.call(draw), resend),
)

const chained = action(
  { kind: fc.constantFrom('pipeline', 'multi'), draws: someCalls, resend: anyResend },
  (program, { kind, draws, resend }) =>
    chain(
      program,
      kind,
      draws.map((draw) => program.call(draw)),
      resend,
    ),
)

/** A call inside a transaction, whose reply is only QUEUED. */
const queued = ({ loss: _, ...call }: Call): Call => call

const multiInPipeline = action({ before: anyCall, draws: someCalls, after: anyCall }, (program, drawn) => {
  const before = program.call(drawn.before)
  const members = drawn.draws.map((draw) => program.call(draw))
  const loss = lossOfTransaction(members)
  const exec = { ...styled('method', 'exec'), ...(loss && { loss }) }
  chain(program, 'pipeline', [
    before,
    styled('method', 'multi'),
    ...members.map(queued),
    exec,
    program.call(drawn.after),
  ])
})

/**
 * EXEC may return null if the client has moved, lost its connection or been refused since WATCH. The reference then drops
 * the transaction.
 */
const watchedExec = ({ fault }: Program, watch: Step, exec: Step, drop: 'unwatch' | 'discard'): Step =>
  allowing(exec, {
    signal: 'watch',
    isSignalled: ({ outcomes }, self) => {
      const [watched, executed] = [outcomes.get(watch), outcomes.get(self)]
      if (!watched || executed?.value !== null) return false
      if (!fault) return watched.issuedBeforeEnd && watched.issuedBeforeMove && executed.settledAfterBegin
      return executed.after.closes > watched.before.closes || executed.after.refusals > watched.before.refusals
    },
    follow: (side) => side.redis[drop]().then(() => null),
  })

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
    const finish = (exec: Step, drop: 'unwatch' | 'discard'): void => {
      const step = watching && watch === 'untouched' ? watchedExec(program, watching, exec, drop) : exec
      program.add(mayLoseReply(program, step, lossOfTransaction(calls)))
    }
    if (form === 'chain') {
      pause()
      const text = `redis.multi()${calls.map(showCall).join('')}.exec()`
      finish({ text, run: (side) => batch(side.redis, 'multi', calls), sends: sending('multi', calls) }, 'unwatch')
      return
    }
    if (style !== 'method') issue(program, styled(style, 'multi'))
    else
      program.add({
        text: 'redis.multi({ pipeline: false })',
        run: (side) => side.redis.multi({ pipeline: false }),
        sends: sending('single', [styled(style, 'multi')]),
      })
    for (const [index, call] of calls.entries()) {
      issue(program, queued(call))
      if (index === 0) pause()
    }
    const exec = styled(style, 'exec')
    if (end === 'discard') issue(program, styled(style, 'discard'))
    else finish(stepOf(exec), 'discard')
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
  (program, { kind, size: drawnSize, draw }) => {
    // A larger batch tests the processor and the kernel's buffers, and the simulation has neither.
    const size = program.circumstances ? Math.min(drawnSize, 100) : drawnSize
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
      sends: sending(kind === 'commands' ? 'settled' : kind, calls),
    })
  },
)

/** Steady traffic, so that some command is on its way in whichever millisecond the switch takes its next step. */
const steady = action({ times: fc.constantFrom(5, 20, 40) }, (program, { times }) => {
  const key = `${program.namespace}redis:steady`
  const [text, reader] = targetOf(program, 'redis', true)
  const round = [styled('method', 'incr', key), styled('method', 'get', key)]
  program.bulk += times
  program.add({
    text: `${times} times, 3 ms apart: redis.incr('${key}'); ${text}.get('${key}')`,
    awaits: 'itself',
    run: async (side) => {
      const replies: Promise<unknown[]>[] = []
      for (let index = 0; index < times; index++) {
        replies.push(Promise.allSettled([side.redis.incr(key), (reader(side) as Redis).get(key)]))
        await side.sleep(3)
      }
      return (await Promise.all(replies)).flat()
    },
    sends: sending('settled', Array.from({ length: times }, () => round).flat()),
  })
})

const wait = action({ ms: fc.constantFrom(undefined, 1, 5, 30) }, (program, { ms }) => {
  if (ms === undefined) program.barrier()
  else program.sleep(ms)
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
