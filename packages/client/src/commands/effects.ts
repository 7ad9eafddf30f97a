import { type Call, type Effect, specOf } from './spec.js'

/** A key whose TTL is at least this long is expected to outlast the retry of a read. */
const MIN_RENEWAL_MS = 60_000

const hasOption = ({ args }: Call, from: number, option: RegExp): boolean =>
  args.some((arg, index) => index >= from && option.test(String(arg)))

const effectOfExpiry = (ms: number): Effect => (ms >= MIN_RENEWAL_MS ? 'none' : 'overwrites')

/** What a write does with these arguments, which can be less than its name allows. */
export const effectOf = (call: Call): Effect => {
  const { name, effect } = specOf(call)
  const { args } = call
  switch (name) {
    case 'expire':
    case 'hexpire':
      return effectOfExpiry(Number(args[1]) * 1000)
    case 'pexpire':
    case 'hpexpire':
      return effectOfExpiry(Number(args[1]))
    case 'getex':
    case 'hgetex': {
      const option = String(args[1]).toLowerCase()
      if (option === 'ex' || option === 'px') return effectOfExpiry(Number(args[2]) * (option === 'ex' ? 1000 : 1))
      return option.endsWith('at') ? effect : 'none'
    }
    case 'set':
      return hasOption(call, 2, /^nx$/i) ? 'adds' : effect
    case 'zadd':
      return /^nx$/i.test(String(args[1])) ? 'adds' : effect
    case 'xadd':
      return /^[*\d]/.test(String(args[1])) ? 'adds' : effect
    case 'sort':
    case 'georadius':
    case 'georadiusbymember':
      return hasOption(call, 1, /^store/i) ? effect : 'none'
    default:
      return effect
  }
}

/** Whether a write can take away what an earlier read has seen. */
export const isDestructive = (effect: Effect): boolean => effect === 'overwrites' || effect === 'removes'

/** Whether the reply of a write shows data that stays where it is, as the reply of a read does. */
export const showsData = (call: Call): boolean => {
  const { returnsData, name } = specOf(call)
  const { args } = call
  switch (name) {
    case 'lmove':
    case 'blmove':
    case 'rpoplpush':
    case 'brpoplpush':
      return args[0] === args[1]
    case 'set':
      return args.length > 3 && hasOption(call, 2, /^nx$/i) && hasOption(call, 2, /^get$/i)
    // Each new entry is delivered once, whereas pending ones can be read again and again.
    case 'xreadgroup':
      return !hasOption(call, 0, /^>$/)
    default:
      return returnsData || name === 'xclaim' || name === 'xautoclaim'
  }
}

/** For a write that returns data and at most sets its TTL: the call that returns the same and changes nothing. */
export const withoutExpiry = (call: Call): Call | undefined => {
  const { name, returnsData } = specOf(call)
  if (!returnsData) return undefined
  const [key, ...rest] = call.args
  if (name === 'getex') return { name: 'get', args: [key] }
  if (name !== 'hgetex') return effectOf(call) === 'none' ? call : undefined
  return { name: 'hmget', args: [key, ...rest.slice(rest.findIndex((arg) => /^fields$/i.test(String(arg))) + 2)] }
}

/** Whether the reply to a pop or a stream read has brought anything. */
export const hasData = (reply: unknown): boolean =>
  Array.isArray(reply) ? reply.length > 0 : reply !== null && !(reply instanceof Error)
