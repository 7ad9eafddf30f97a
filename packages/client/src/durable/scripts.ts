import type { CommandTable } from '../commands/command-table.js'
import { callsOf, mayPublish, withoutComments } from '../commands/scripts.js'
import { type Call, EFFECTS, type Effect, specOf } from '../commands/spec.js'
import { type Lua, sha1, wrap } from './lua.js'

/** What the source of one of the application's scripts shows. */
export interface AppScript extends Lua {
  readonly isLua: boolean
  /** Its own wrapper, which is quicker than a shared one, but takes room on the server for good. */
  readonly wrapped: () => Lua
  /** The wrapper that takes the source as an argument. It also works if that does not compile. */
  readonly sharedWrapper: () => Lua
  /** Whether a server has compiled `wrapped`; `undefined` if none has been asked to. */
  compiles: boolean | undefined
  /** How often it has been sent. */
  uses: number
  /** Whether its calls in a transaction can run as one, because none leaves a state behind for the next. */
  readonly isStateless: boolean
  /** Whether several calls can run as one without any client being able to tell. */
  readonly isBatchable: boolean
  readonly calls: ReturnType<typeof callsOf>
  readonly declaresNoWrites: boolean
  readonly readsStream: boolean
  readonly namesPublish: boolean
  readonly namesSelect: boolean
  /** The most that it can do to existing data. */
  readonly effect: Effect
  /** How many more calls have to write and return little before the server stops checking whether they wrote. */
  checksLeft: number
}

/** A program can build a new script for each call, so every table of scripts starts over at this many scripts or characters. */
export const MAX_SCRIPTS = 500

const MAX_TOTAL_LENGTH = 2 * 1024 * 1024

/** The check of whether a script wrote costs the server about as much as a short script, so it ends where it finds nothing. */
export const CHECKED_CALLS = 32

/** A program can generate a script for each call, so only one with this many calls gets a wrapper of its own. */
export const FREQUENT_USES = 8

/** A script with one of these can leave a state behind for the next call, or see the arguments of the others. */
const STATEFUL = /^#!|\b(?:random|randomseed|setresp|set_repl|_G|getfenv|loadstring)\b/

/** A script with one of these can take long, or read a clock. */
const SLOW = /\b(?:for|while|repeat|function|os|rep)\b/

/** By their hashes, so that a connection knows which it has loaded. */
const sharedWrappers = new Map<string, Lua>()

const shared = (wrapper: Lua): Lua => {
  if (!sharedWrappers.has(wrapper.sha)) sharedWrappers.set(wrapper.sha, wrapper)
  return sharedWrappers.get(wrapper.sha) as Lua
}

const scripts = new Map<string, AppScript>()
let totalLength = 0

const effectOfCalls = ({ names, isComplete }: AppScript['calls']): Effect => {
  const effects = names.map((name) => specOf({ name })).flatMap((spec) => (spec.changedKeys === 0 ? [] : spec.effect))
  return isComplete ? (EFFECTS.findLast((effect) => effects.includes(effect)) ?? 'none') : 'removes'
}

const describe = (source: string): AppScript => {
  const sha = sha1(source)
  const declaresNoWrites = /^#![^\n]*\bno-writes\b/.test(source)
  const isLua = !source.startsWith('#!') || /^#!lua\b[^\n]*\n/.test(source)
  const code = withoutComments(source)
  const calls = callsOf(code)
  const isFast = (name: string): boolean => ['fast', 'timed'].includes(specOf({ name }).batching ?? '')
  const isStateless = !STATEFUL.test(code)
  let [wrapped, sharedWrapper]: Array<Lua | undefined> = []
  return {
    source,
    sha,
    isLua,
    wrapped: () => (wrapped ??= wrap(source, sha)),
    sharedWrapper: () => (sharedWrapper ??= shared(wrap(source))),
    compiles: undefined,
    uses: 0,
    isStateless,
    isBatchable: calls.isComplete && calls.names.every(isFast) && isStateless && !SLOW.test(code),
    calls,
    declaresNoWrites,
    readsStream: calls.names.some((name) => specOf({ name }).readsStream),
    namesPublish: mayPublish({ name: 'eval', args: [] }, source),
    effect: effectOfCalls(calls),
    checksLeft: CHECKED_CALLS,
    namesSelect: /['"[]select['"\]]/i.test(source),
  }
}

export const scriptOf = (source: string): AppScript => {
  let script = scripts.get(source)
  if (script === undefined) {
    if (scripts.size >= MAX_SCRIPTS || totalLength > MAX_TOTAL_LENGTH) {
      scripts.clear()
      sharedWrappers.clear()
      totalLength = 0
    }
    totalLength += source.length
    script = describe(source)
    scripts.set(source, script)
  }
  return script
}

export const hasOwnWrapper = ({ uses, compiles }: AppScript): boolean => uses >= FREQUENT_USES && compiles !== false

/** Whether a call of a script may publish. It may if its source is unknown. */
export const publishes = (call: Call, script: AppScript | undefined): boolean =>
  script === undefined || script.namesPublish || (!script.calls.isComplete && mayPublish(call, ''))

/** Whether a call of a script may change the database that the rest of the script uses. */
export const selects = ({ args }: Call, { namesSelect, calls }: AppScript): boolean =>
  namesSelect || (!calls.isComplete && args.some((arg) => /^select$/i.test(String(arg))))

/** Whether a script names a command that changes data. */
export const namesWrite = ({ calls }: AppScript, table: CommandTable): boolean =>
  calls.names.some((name) => !name.endsWith('publish') && table.kindOf(name) === 'write')

/** Whether the calls of a script show that it neither writes nor publishes. */
export const callsOnlyReads = ({ calls }: AppScript, table: CommandTable): boolean =>
  calls.isComplete && calls.names.every((name) => name === 'time' || table.kindOf(name) === 'read')

/** Whether a script certainly neither writes nor publishes. */
export const onlyReads = (source: string | undefined, table: CommandTable): boolean =>
  source !== undefined && (scriptOf(source).declaresNoWrites || callsOnlyReads(scriptOf(source), table))
