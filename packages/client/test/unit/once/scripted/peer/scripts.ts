import { BATCH, MARKER_ARGS, MODES, RECALL, RECORDS, STORAGE, sha1 } from '../../../../../src/once/lua.js'
import { Violation } from '../violation.js'
import type { MarkerModel } from './marker.js'
import type { Reply, Words } from './resp.js'

/** The scripts of the programs. The source of `idle` looks like a write, but it only reads. */
export const SCRIPTS = {
  write: "return redis.call('getset', KEYS[1], ARGV[1])",
  read: "return redis.call('hget', KEYS[1], ARGV[1])",
  idle: "if ARGV[2] then redis.call('del', KEYS[1]) end return redis.call('hget', KEYS[1], ARGV[1]) or 0",
} as const

export const DEFINED = {
  definedWrite: `${SCRIPTS.write} -- defined`,
  definedRead: `${SCRIPTS.read} -- defined`,
} as const

export interface ScriptContext {
  readonly marker: MarkerModel
  /** Like `redis.pcall`. */
  call(words: Words): Reply
  /** Whether the replies so far count as too large to go on. */
  isFull(): boolean
}

/** One command of a batch, or one call of a wrapped script. */
interface Step {
  readonly storage: number
  readonly isUnchanged?: boolean
  run(context: ScriptContext): Reply
}

const raised = (reply: Reply, source: string): Reply =>
  reply instanceof Error ? new Error(`${reply.message} script: ${sha1(source)}, on @user_script:1.`) : reply

/** Reads the arguments of {@link BATCH}, and throws unless its plan accounts for every word. */
export const stepsOfBatch = (args: Words): Step[] => {
  const plan: number[] = JSON.parse(String(args[0]))
  const steps: Step[] = []
  let at = 1
  for (let run = 0; run < plan.length; run += 4) {
    const [mode, size = Number.NaN, times = 0, storage = Number.NaN] = plan.slice(run, run + 4)
    const name = String(args[at++]).toLowerCase()
    for (let time = 0; time < times; time++, at += size) {
      const words = [name, ...args.slice(at, at + size)]
      const pop = ({ call }: ScriptContext): Reply => {
        const reply = call(words)
        return typeof reply === 'string' ? [String(words[1]), reply] : reply
      }
      if (mode !== MODES.checked) steps.push({ storage, run: mode === MODES.perKey ? pop : ({ call }) => call(words) })
    }
  }
  if (at === args.length - MARKER_ARGS) return steps
  throw new Violation('bytes parse', `the plan ${args[0]} has ${at} words, and its batch ${args.length - MARKER_ARGS}`)
}

const runOwnScript = (source: string, key: unknown, tag: unknown, { call }: ScriptContext): Reply =>
  raised(call([source.includes(SCRIPTS.write) ? 'getset' : 'hget', String(key), String(tag)]), source)

const stepsOfWrapped = (source: string, keys: Words, args: Words, options: string): Step[] => {
  const calls = Number(/calls=(\d+)/.exec(options)?.[1] ?? 1)
  if (keys.length !== calls || args.length !== calls + MARKER_ARGS)
    throw new Violation('bytes parse', `${calls} calls of a script have the words ${[...keys, ...args]}`)
  const isUnchanged = options.includes('count') && !source.includes(SCRIPTS.write)
  const storage = isUnchanged && !options.includes('keep') ? STORAGE.nowhere : STORAGE.replicated
  return keys.map((key, at) => ({
    storage,
    isUnchanged,
    run: (context) => runOwnScript(source, key, args[at], context),
  }))
}

/** Follows the protocol that `once/lua.ts` describes. */
const runMarked = (steps: readonly Step[], args: Words, context: ScriptContext): Reply => {
  const [key = '', link = '', nextLink = '', done, score, options = ''] = args.slice(-MARKER_ARGS)
  const found = context.call(
    options.includes('probe') ? ['zadd', key, 'xx', 'incr', '0', 'link'] : ['zscore', key, 'link'],
  )
  if (found !== link && found !== nextLink) return found instanceof Error ? found : null
  if (options.includes('only')) return [0]
  const [replies, items]: [Reply[], Reply[]] = [[], []]
  for (const { run, storage, isUnchanged } of steps) {
    const reply = run(context)
    if (options.includes('pop') && (reply === null || reply instanceof Error)) return [0]
    const position = Number(score) - RECORDS - steps.length + replies.push(reply)
    if (storage !== STORAGE.nowhere) items.push([position, reply])
    if (isUnchanged) items.push([position])
    if (!options.includes('whole') && context.isFull()) break
  }
  const left = steps.length - replies.length
  const update = context.call(['zadd', key, 'gt', left > 0 ? link : nextLink, 'link', `${Number(done) - left}`, 'done'])
  if (update instanceof Error) return [...replies, update]
  const last = Number(score) - left - RECORDS
  context.marker.record(RECORDS + last, [[last - replies.length + 1, last, 'ran'], ...items])
  const drop = /drop=(\d+)/.exec(options)?.[1]
  if (drop) context.call(['zremrangebyscore', key, `${RECORDS}`, drop])
  return [...replies, steps.some(({ isUnchanged }) => isUnchanged) ? -1 : 1]
}

export const runScript = (source: string, keys: Words, args: Words, context: ScriptContext): Reply => {
  if (source === BATCH.source) return runMarked(stepsOfBatch(args), args, context)
  if (source === RECALL.source) {
    const [key = '', drop] = args
    return drop ? raised(context.call(['zremrangebyscore', key, `${RECORDS}`, drop]), source) : context.marker.recall()
  }
  if (source.includes('nextLink'))
    return runMarked(stepsOfWrapped(source, keys, args, String(args.at(-1))), args, context)
  return keys.length === 0 ? 0 : runOwnScript(source, keys[0], args[0], context)
}
