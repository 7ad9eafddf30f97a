import { type Call, specOf } from '../commands/spec.js'
import type { Adapter } from '../ioredis/adapter.js'
import { wantsText } from '../ioredis/command.js'
import { transactionOf } from '../session/transactions.js'
import { joinHalves } from './bitfield.js'
import type { Entry } from './entry.js'
import { popsOneList } from './holding-list.js'
import { isError } from './marker.js'

/** How deep the doubles are in the reply to a `decimal` command. */
const depthOf = (name: string): number => (name === 'zmscore' ? 1 : name === 'geopos' ? 2 : 3)

/** Whether {@link ScriptReplies.decode} takes the reply to this command as text, and its caller does too. */
export const acceptsText = ({ command, call, kind }: Entry): boolean => {
  const { scriptReply, name } = specOf(call)
  const isSimple =
    (scriptReply === 'plain' && !name.startsWith('bitfield')) || scriptReply === 'status' || scriptReply === 'counter'
  const end = transactionOf(command)?.end ?? command
  return isSimple && kind !== 'blocking' && wantsText(end)
}

/** Turns what a script has returned for a command into the server's own reply. */
export class ScriptReplies {
  readonly #redis: Adapter

  constructor(redis: Adapter) {
    this.#redis = redis
  }

  /** With `isText`, the strings of the reply have been decoded as text. */
  decode(command: Call, reply: unknown, isText = false): unknown {
    const { scriptReply, name, mayBlock } = specOf(command)
    // With `stringNumbers`, only numbers are decoded as text.
    const isNumber = typeof reply === (this.#redis.options.stringNumbers ? 'string' : 'number')
    if (scriptReply === 'status') return !isNumber ? reply : isText ? 'OK' : Buffer.from('OK')
    if ((scriptReply === 'plain' && !name.startsWith('bitfield')) || (isNumber && scriptReply === 'counter'))
      return reply
    if (scriptReply === 'counter' && typeof reply === 'string') return this.#integerOf(reply)
    // A holding list yields the bare element.
    if (mayBlock && Buffer.isBuffer(reply) && popsOneList(command))
      return [Buffer.from(command.args[0] as string), reply]
    if (scriptReply === 'decimal' && this.#redis.protocol === 3) return this.#doublesIn(reply, depthOf(name))
    if (name.startsWith('bitfield') && Array.isArray(reply))
      return joinHalves(command, reply, (digits) => this.#integerOf(digits))
    if ((scriptReply === 'counter' || scriptReply === 'wide') && Buffer.isBuffer(reply))
      return this.#integerOf(String(reply))
    if (scriptReply === 'increment' && Array.isArray(reply)) return this.#incrementIn(reply)
    if (scriptReply === 'boolean' && this.#redis.protocol === 3 && !isError(reply))
      return this.#decodesTypes ? Number(reply) === 1 : Number(reply)
    if ((scriptReply !== 'hash' && scriptReply !== 'pairs') || !Array.isArray(reply) || this.#redis.protocol !== 3)
      return reply
    const flat: unknown[] = scriptReply === 'pairs' ? reply.flat() : reply
    if (!this.#decodesTypes) return flat
    return Object.fromEntries(flat.flatMap((key, index) => (index % 2 === 0 ? [[String(key), flat[index + 1]]] : [])))
  }

  #incrementIn(reply: readonly unknown[]): unknown {
    if (!Array.isArray(reply[0])) return this.#redis.protocol === 3 ? this.#doublesIn(reply, 1) : reply
    const [after = 0n, before = 0n] = reply[0].map((digits) => BigInt(String(digits)))
    return [after, after - before].map((value) => this.#integerOf(`${value}`))
  }

  #doublesIn(value: unknown, depth: number): unknown {
    if (Array.isArray(value)) return value.map((each) => this.#doublesIn(each, depth - 1))
    if (depth !== 0 || !Buffer.isBuffer(value)) return value
    if (this.#redis.options.stringNumbers) return String(value)
    return this.#decodesTypes ? Number(String(value).replace('inf', 'Infinity')) : value
  }

  /** Whether ioredis decodes maps as objects, and doubles as numbers. */
  get #decodesTypes(): boolean {
    return this.#redis.protocol === 3 && this.#redis.options.replyMapping === 'resp3'
  }

  /** ioredis rounds after each digit, so its result can differ from the nearest number. */
  #integerOf(text: string): number | string {
    if (this.#redis.options.stringNumbers) return text
    const size = [...text.replace('-', '')].reduce((sum, digit) => sum * 10 + Number(digit), 0)
    return text.startsWith('-') ? -size : size
  }
}
