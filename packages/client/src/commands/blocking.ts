import { type Call, specOf } from './spec.js'

interface Place {
  readonly index: number
  readonly unitMs: number
}

/** Where a blocking command says how long it waits, and in what unit; 0 stands for ever. */
const timeoutAt = (call: Call): Place | undefined => {
  const { name, mayBlock } = specOf(call)
  if (!mayBlock) return undefined
  switch (name) {
    case 'bzmove':
      return { index: 3, unitMs: 1000 }
    case 'blmovem':
      return { index: 4, unitMs: 1000 }
    case 'bzmpop':
    case 'blmpop':
      return { index: 0, unitMs: 1000 }
    case 'xread':
    case 'xreadgroup':
      return blockOption(call.args)
    default:
      return { index: call.args.length - 1, unitMs: 1000 }
  }
}

/** The argument of BLOCK. Streams, groups and consumers may have that name as well. */
const blockOption = (args: readonly unknown[]): Place | undefined => {
  for (let index = 0; index < args.length; index++) {
    switch (String(args[index]).toLowerCase()) {
      case 'block':
        return { index: index + 1, unitMs: 1 }
      case 'group':
        index += 2
        break
      case 'streams':
        return undefined
    }
  }
  return undefined
}

/** How long a command may block its connection: 0 for one that does not block, `Infinity` for one without a timeout. */
export const blockingMs = (command: Call): number => {
  const place = specOf(command).waitsForReplicas ? { index: command.args.length - 1, unitMs: 1 } : timeoutAt(command)
  const ms = place ? Number(command.args[place.index]) * place.unitMs : Number.NaN
  // The server rejects any other timeout at once.
  return ms >= 0 ? ms || Number.POSITIVE_INFINITY : 0
}

/** Whether a command can block with these arguments: XREAD and XREADGROUP do so only with BLOCK. */
export const blocks = (call: Call): boolean => timeoutAt(call) !== undefined

/** The streams that a blocking XREAD reads from `$`, each with the index of that argument. */
export const latestEntryIds = (call: Call): ReadonlyArray<{ readonly key: unknown; readonly index: number }> => {
  const { args } = call
  if (specOf(call).name !== 'xread' || !blocks(call)) return []
  const firstKey = args.findIndex((arg) => String(arg).toLowerCase() === 'streams') + 1
  const count = (args.length - firstKey) / 2
  const streams = args.slice(firstKey, firstKey + count).map((key, i) => ({ key, index: firstKey + count + i }))
  return streams.filter(({ index }) => String(args[index]) === '$')
}

const setTimeoutOf = (command: Call, { index, unitMs }: Place, ms: number): void => {
  // Redis 6.2 rounds a timeout of 0.001 seconds down to 0, which means no limit.
  const rounded = Math.max(unitMs === 1 ? 1 : 2, Math.round(ms))
  ;(command.args as unknown[])[index] = String(rounded / unitMs)
}

/** Takes what a blocking command has waited already off its timeout: sent again, it ends when it would have ended. */
export const shorten = (command: Call, waitedMs: number): void => {
  const place = timeoutAt(command)
  if (place === undefined) return
  const timeoutMs = Number(command.args[place.index]) * place.unitMs
  if (timeoutMs > 0) setTimeoutOf(command, place, timeoutMs - waitedMs)
}

/** Gives a timeout to a blocking command that would wait for ever. */
export const limitWait = (command: Call, ms: number): void => {
  const place = timeoutAt(command)
  if (place && /^0+(?:\.0*)?$/.test(String(command.args[place.index]))) setTimeoutOf(command, place, ms)
}

/** The form of a blocking command that does not wait. With `isPerKey`, each argument is a key that has to be tried in turn. */
export const withoutBlocking = (call: Call): (Call & { readonly isPerKey: boolean }) | undefined => {
  const { name } = specOf(call)
  const place = timeoutAt(call)
  // The server has to judge any unusual timeout.
  const usual = place?.unitMs === 1 ? /^\d{1,9}$/ : /^\d{1,9}(?:\.\d+)?$/
  if (place === undefined || !usual.test(String(call.args[place.index]))) return undefined
  if (place.unitMs === 1) return { name, args: call.args.toSpliced(place.index - 1, 2), isPerKey: false }
  return {
    name: name.slice(1),
    args: call.args.toSpliced(place.index, 1),
    isPerKey: /^b[lrz]pop(?:min|max)?$/.test(name),
  }
}

/**
 * Whether every server rejects the timeout of a blocking command: it is negative, or no number at all. A server rounds
 * a negative fraction of a millisecond to 0.
 */
export const hasInvalidTimeout = (call: Call): boolean => {
  const place = timeoutAt(call)
  return place !== undefined && /^-[1-9](?!.*e-)|^\D*$/i.test(String(call.args[place.index]))
}
