import { type Call, specOf } from '../commands/spec.js'
import { sha1 } from './lua.js'

/** A full server lets a script move an element only after another write. The expiry matters only if the move fails. */
const PUT_BACK = `redis.call('pexpire', KEYS[1], ARGV[2])
redis.call('lmove', KEYS[1], KEYS[2], ARGV[1], ARGV[1])`

/**
 * No script can wait, so a pop waits as a move into a list beside the marker, which keeps its turn among the blocked clients.
 * The element stays on the server until a batch has stored it as the reply.
 */
export interface HoldingList {
  /** Waits for an element, and moves it into the list. */
  readonly move: Call
  /** Takes it out, as a command of a batch. */
  readonly pop: Call
  /** Returns it to its own list if that batch has not run. It can be sent any number of times. */
  readonly putBack: Call
}

/** Redis has no blocking move from several lists, or from a sorted set. */
export const popsOneList = (call: Call): boolean => /^b[lr]pop$/.test(specOf(call).name) && call.args.length === 2

export const holdingListFor = (
  call: Call,
  marker: { readonly longKey: string; readonly ttlMs: number },
): HoldingList => {
  const [key, timeout] = call.args as [string | Buffer, unknown]
  const name = specOf(call).name.slice(1)
  const side = name === 'lpop' ? 'left' : 'right'
  // A lost connection can still wait for another key, whose elements must not get into the same list.
  const list = `${marker.longKey}:${sha1(key)}`
  return {
    move: { name: 'blmove', args: [key, list, side, side, timeout] },
    pop: { name, args: [list] },
    putBack: { name: 'eval', args: [PUT_BACK, 2, list, key, side, marker.ttlMs] },
  }
}
