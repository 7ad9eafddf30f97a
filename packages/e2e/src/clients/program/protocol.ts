import type { Outcome } from '../../workloads/writers/history.js'

/** The version of the protocol by which a client program is driven. */
export const PROTOCOL = 1

/** The list that the ids are pushed on, the channel that is subscribed to, and the queue that jobs are taken from. */
export const LIST = 'ids'
export const CHANNEL = 'news'
export const QUEUE = 'jobs'

/** What a program can be asked for, beside ending. Each request has a number of its own, `n`, which the answer repeats. */
export type Request =
  /** RPUSH ids `id` */
  | { readonly n: number; readonly do: 'write'; readonly id: string }
  /** The same, and then WAIT 1 1000 on the same connection: acknowledged once a replica holds it. */
  | { readonly n: number; readonly do: 'durable'; readonly id: string }
  /** LLEN ids, to be answered as `value` */
  | { readonly n: number; readonly do: 'read' }
  /** SUBSCRIBE news; each message is then told as {@link Heard} */
  | { readonly n: number; readonly do: 'subscribe' }
  /** BLPOP jobs 0, to be answered as `value` once there is one */
  | { readonly n: number; readonly do: 'take' }

export type Action = Request['do']

/** What a program says first: its name, its version, and what it can do. */
export interface Hello {
  readonly hello: string
  readonly version?: string
  readonly protocol: number
  /** By default it writes and does nothing else. */
  readonly can?: readonly Action[]
}

export interface Answer {
  readonly n: number
  readonly outcome: Outcome
  /** What was read or taken. */
  readonly value?: number
  /** `host:port` of the server that answered, where the client tells. */
  readonly server?: string
  readonly error?: string
}

/** A message of a channel that the program has subscribed to. */
export interface Heard {
  readonly heard: string
}

/** What the client is doing from now on, in its own words. */
export interface Told {
  readonly state: string
}

/** A line of a program, read; `nonsense` is why it cannot be one. */
export type Line =
  | { readonly kind: 'hello'; readonly hello: Hello }
  | { readonly kind: 'answer'; readonly answer: Answer }
  | { readonly kind: 'heard'; readonly message: string }
  | { readonly kind: 'told'; readonly state: string }
  | { readonly kind: 'nonsense'; readonly why: string }

export const ACTIONS: readonly Action[] = ['write', 'durable', 'read', 'subscribe', 'take']
/** Those whose answer is a number. */
export const VALUED: readonly Action[] = ['read', 'take']

const OUTCOMES: readonly unknown[] = ['ok', 'fail', 'unknown'] satisfies readonly Outcome[]

const nonsense = (why: string): Line => ({ kind: 'nonsense', why })

const parse = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

const readHello = (message: {
  readonly hello?: unknown
  readonly protocol?: unknown
  readonly can?: unknown
}): Line => {
  const { hello, protocol, can } = message
  if (typeof hello !== 'string' || hello === '') return nonsense('"hello" must be the name of the client')
  if (protocol !== PROTOCOL) return nonsense(`"protocol" must be ${PROTOCOL}`)
  const isKnown = (action: unknown): boolean => ACTIONS.some((known) => known === action)
  if (can !== undefined && !(Array.isArray(can) && can.every(isKnown))) {
    return nonsense(`"can" must be a list of ${ACTIONS.join(', ')}`)
  }
  return { kind: 'hello', hello: message as Hello }
}

/** Reads a line that a program has written on its standard output. */
export const readLine = (text: string): Line => {
  const message = parse(text)
  if (typeof message !== 'object' || message === null) return nonsense('it is not a JSON object')
  if ('hello' in message) return readHello(message)
  if ('heard' in message) return { kind: 'heard', message: String(message.heard) }
  if ('state' in message) return { kind: 'told', state: String(message.state) }
  if (!('n' in message) || !Number.isInteger(message.n))
    return nonsense('it has none of "hello", "heard", "state" and "n"')
  if (!('outcome' in message) || !OUTCOMES.includes(message.outcome)) {
    return nonsense(`"outcome" must be one of ${OUTCOMES.join(', ')}`)
  }
  return { kind: 'answer', answer: message as Answer }
}
