import { blocks, withoutBlocking } from '../commands/blocking.js'
import { namedKeys } from '../commands/keys.js'
import { type Call, specOf } from '../commands/spec.js'
import type { Data } from '../ioredis/stage.js'
import type { Abilities } from '../server/description.js'
import { encodeWord } from '../server/exchange.js'
import { transactionOf } from '../session/transactions.js'
import { withHalves } from './bitfield.js'
import type { Entry } from './entry.js'
import { MAX_READ_BYTES, MAX_RETURNED_BYTES, MODES, NEXT_TRANSACTION, STORAGE } from './lua.js'
import { encodeAscii } from './marker.js'
import type { SizeGuards } from './size-guards.js'
import type { Wire } from './wire.js'

const NO_KEYS = encodeWord('0')

/** Consecutive commands of a batch that differ only in the values of their arguments. */
export interface Run {
  readonly form: Call
  readonly mode: number
  readonly storage: Entry['storage']
  readonly calls: Array<Entry | Call>
  /** Whether it begins a transaction that shares the batch with an earlier one. */
  readonly isNextTransaction?: boolean
}

/** Inside a script, SORT puts the members of a set in order although BY says not to. With STORE it always does. */
const mayBeUnsorted = ({ args }: Call): boolean => {
  const words = args.slice(1).map((arg) => String(arg).toLowerCase())
  return !words.includes('store') && words.some((word, at) => words[at - 1] === 'by' && !word.includes('*'))
}

/** The command that a script runs in place of this one; `undefined` if there is none. */
export const formOf = (command: Call): (Call & { readonly isPerKey?: boolean }) | undefined => {
  const { name, mayBlock } = specOf(command)
  if (mayBlock && blocks(command)) return withoutBlocking(command)
  if (name.startsWith('bitfield')) return withHalves(command)
  return name.startsWith('sort') && mayBeUnsorted(command) ? undefined : command
}

/** Whether this is FLUSHDB or FLUSHALL, and its caller waits until the memory is free. */
const isSyncFlush = ({ name, args }: Call): boolean =>
  /^flush(?:db|all)$/i.test(name) && (args.length === 0 || (args.length === 1 && /^sync$/i.test(String(args[0]))))

/** A write whose reply is not stored, such as SORT without STORE, gains as little from a script as a read does. */
const guardFor = ({ command, kind, storage }: Entry): Call => ({
  name: `${kind === 'read' || storage === 'nowhere' ? MAX_READ_BYTES : MAX_RETURNED_BYTES}`,
  args: namedKeys(command),
})

/** Whether a script runs this flush with ASYNC. It would otherwise stop a server that stops only the caller of a plain one. */
export const flushesLazily = ({ kind, call }: Entry, { flushesInBackground }: Abilities): boolean =>
  kind === 'write' && specOf(call).replacesDatabase && flushesInBackground && isSyncFlush(call)

const digitsOf = (count: number): number => (count < 10 ? 1 : `${count}`.length)

/** The encoded arguments of a command, without `skipped`, which is the encoded first one. */
const argumentsOf = ({ call: { name, args }, data }: Entry, skipped = ''): Data => {
  const start = digitsOf(args.length + 1) + digitsOf(name.length) + name.length + '*\r\n$\r\n\r\n'.length
  return typeof data === 'string'
    ? data.slice(start + skipped.length)
    : data.subarray(start + Buffer.byteLength(skipped))
}

/** The encoded arguments of EVAL or EVALSHA from the number of keys on. */
export const afterScript = (entry: Entry): Data => argumentsOf(entry, encodeWord(String(entry.call.args[0])))

const modeOf = (form: Call & { readonly isPerKey?: boolean }, protocol: number | undefined): number => {
  const { scriptReply } = specOf(form)
  const isResp3 = scriptReply === 'typed' && protocol === 3
  if (form.isPerKey) return isResp3 ? MODES.perKeyResp3 : MODES.perKey
  if (scriptReply === 'counter' || scriptReply === 'increment' || scriptReply === 'status') return MODES[scriptReply]
  return isResp3 ? MODES.resp3 : MODES.plain
}

/** The plan by which the script of a batch runs these commands. */
export const runsOf = (
  entries: readonly Entry[],
  protocol: number | undefined,
  abilities: Abilities,
  guards: SizeGuards,
): Run[] => {
  const runs: Run[] = []
  let run = runs[0]
  let transaction = transactionOf((entries[0] as Entry).command)
  for (const entry of entries) {
    const { command, call, storage } = entry
    const form = flushesLazily(entry, abilities) ? { name: call.name, args: ['async'] } : (formOf(call) as Call)
    const mayBeLarge = guards.appliesTo(entry)
    const mode = mayBeLarge && specOf(call).name === 'get' ? MODES.value : modeOf(form, protocol)
    const isNextTransaction = transactionOf(command) !== transaction
    transaction = transactionOf(command)
    const guard = mayBeLarge && mode !== MODES.value ? guardFor(entry) : undefined
    if (guard || form.name !== call.name) {
      run = { form: guard ?? call, mode: guard ? MODES.guard : MODES.checked, storage, calls: [guard ?? entry] }
      runs.push(run)
    }
    const isAlike = run?.form.name === form.name && run.form.args.length === form.args.length
    if (!run || !isAlike || run.mode !== mode || run.storage !== storage || isNextTransaction) {
      run = { form, mode, storage, calls: [], isNextTransaction }
      runs.push(run)
    }
    run.calls.push(form === call ? entry : form)
  }
  return runs
}

/** How many words {@link addRuns} adds. */
export const wordsIn = (runs: readonly Run[]): number =>
  runs.reduce((sum, { form, calls }) => sum + 1 + form.args.length * calls.length, 2)

/** Adds the arguments of the script, from the number of keys up to those about the marker. */
export const addRuns = (wire: Wire, runs: readonly Run[]): void => {
  let plan = ''
  for (const { mode, form, calls, storage, isNextTransaction } of runs) {
    const flags = STORAGE[storage] + (isNextTransaction ? NEXT_TRANSACTION : 0)
    plan += `${plan ? ',' : '['}${mode},${form.args.length},${calls.length},${flags}`
  }
  wire.add(NO_KEYS + encodeAscii(`${plan}]`))
  for (const { form, calls } of runs) {
    wire.add(encodeWord(form.name))
    for (const call of calls) {
      if ('data' in call) wire.add(argumentsOf(call))
      else wire.addWords(call.args)
    }
  }
}
