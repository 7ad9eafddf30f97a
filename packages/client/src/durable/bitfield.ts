import type { Call } from '../commands/spec.js'

/** One operation of BITFIELD. `halves` are two more that read its field, if that is too wide for a Lua number. */
interface Operation {
  readonly name: string
  readonly words: readonly unknown[]
  readonly halves: readonly string[]
}

const WORDS: Readonly<Record<string, number>> = { get: 3, set: 4, incrby: 4 }

const halvesOf = (type: unknown, offset: unknown): string[] => {
  const [, sign, width] = /^([iu])(5[3-9]|6\d)$/i.exec(String(type)) ?? []
  const [, isIndex, at] = /^(#?)(\d{1,10})$/.exec(String(offset)) ?? []
  if (width === undefined || at === undefined) return []
  const [start, high] = [Number(at) * (isIndex ? Number(width) : 1), Number(width) - 32]
  return ['GET', `${sign}${high}`, `${start}`, 'GET', 'u32', `${start + high}`]
}

const operationsOf = (args: readonly unknown[]): Operation[] => {
  const operations: Operation[] = []
  for (let at = 1; at < args.length;) {
    const name = String(args[at]).toLowerCase()
    const words = args.slice(at, at + (Object.hasOwn(WORDS, name) ? (WORDS[name] as number) : 2))
    operations.push({ name, words, halves: words.length === WORDS[name] ? halvesOf(words[1], words[2]) : [] })
    at += words.length
  }
  return operations
}

/** The BITFIELD command that also reads each wide field in halves. SET returns the old value, so it is read before that. */
export const withHalves = ({ name, args }: Call): Call => ({
  name,
  args: [
    ...args.slice(0, 1),
    ...operationsOf(args).flatMap(({ name, words, halves }) =>
      name === 'set' ? [...halves, ...words] : [...words, ...halves],
    ),
  ],
})

/** Turns the reply to {@link withHalves} into that of the command itself. `integerOf` decodes the digits of a wide field. */
export const joinHalves = (
  call: Call,
  reply: readonly unknown[],
  integerOf: (digits: string) => unknown,
): unknown[] => {
  const values = [...reply]
  return operationsOf(call.args).flatMap(({ name, halves }) => {
    if (name === 'overflow') return []
    if (halves.length === 0) return values.splice(0, 1)
    const [first, second, third] = values.splice(0, 3)
    const [own, high, low] = name === 'set' ? [third, first, second] : [first, second, third]
    return [own === null ? null : integerOf(`${(BigInt(String(high)) << 32n) + BigInt(String(low))}`)]
  })
}
