import { isDeepStrictEqual } from 'node:util'

export const RATE_LIMITER: string =
  "local count = redis.call('INCR', KEYS[1]) redis.call('EXPIRE', KEYS[1], 600) return count"

export const KEY_PREFIX = 'app:'

/** The calls of the workloads in the API of one library. Each returns the library's own promise, and adds none. */
export interface Driver {
  get(key: string): Promise<unknown>
  set(key: string, value: string | Buffer): Promise<unknown>
  incr(key: string): Promise<unknown>
  hgetall(key: string): Promise<unknown>
  /** Runs {@link RATE_LIMITER} by its digest. */
  script(key: string): Promise<unknown>
  /** A pipeline with a `GET` for each key. */
  pipeline(keys: readonly string[]): Promise<unknown>
  /** A transaction that increments the counter, renews its expiry and reads the key. */
  multi(counter: string, key: string): Promise<unknown>
}

/** What the callers of a throughput row do. `n` counts the calls, and selects the key. */
export interface Workload {
  readonly title: string
  /** The commands in one call, without `MULTI` and `EXEC`. */
  readonly commands: number
  readonly call: (driver: Driver, n: number) => Promise<unknown>
  /** Makes the call, and returns what it found beside what a correct client finds. */
  readonly probe: (driver: Driver, n: number) => Promise<readonly [found: unknown, expected: unknown]>
  /** The number of keys. Calls with an `n` below it do not affect each other. */
  readonly keys: number
  /** The arguments of the call, where the raw socket can make it. */
  readonly raw?: { readonly args: (n: number) => readonly string[]; readonly reply: string }
}

const KEYS = 1000
const SMALL = { bytes: 64, keys: KEYS } as const
const MEDIUM = { bytes: 16 * 1024, keys: 64 } as const
const LARGE = { bytes: 1024 * 1024, keys: 4 } as const
type Size = typeof SMALL | typeof MEDIUM | typeof LARGE

/** The keys are made in advance, so that a call spends no time on them. */
const keysOf = (prefix: string, length = KEYS): ((n: number) => string) => {
  const keys = Array.from({ length }, (_, n) => [prefix, String(n).padStart(3, '0')].join(':'))
  return (n) => keys[n % length] ?? ''
}

const storedKeys = ({ bytes, keys }: Size): ((n: number) => string) => keysOf(`stored:${bytes}`, keys)
/** Each key has another value, so that a reply to the wrong command is noticed. */
const storedValue = ({ bytes, keys }: Size, n: number): string => String(n % keys).padEnd(bytes, 'x')
const fieldsOf = (n: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: 10 }, (_, field) => [`field:${field}`, `${n}:${field}`.padEnd(16, 'x')]))

const [storedKey, hashKey, counterKey] = [storedKeys(SMALL), keysOf('hash'), keysOf('counter')]
const tenFrom = (n: number): number[] => Array.from({ length: 10 }, (_, offset) => n + offset)
const PIPELINES = Array.from({ length: KEYS }, (_, n) => tenFrom(n).map(storedKey))

export const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`

/** ioredis wraps each reply of a pipeline or transaction in `[error, reply]`. */
const repliesOf = (replies: unknown): unknown[] =>
  (replies as unknown[]).map((reply) => (Array.isArray(reply) ? (reply[0] ?? reply[1]) : reply))

/** GLIDE returns a hash as a list of fields and values. */
const hashOf = (reply: unknown): object =>
  Array.isArray(reply) ? Object.fromEntries(reply.map(({ field, value }) => [field, value])) : { ...(reply as object) }

const reading = (title: string, size: Size): Workload => {
  const key = storedKeys(size)
  return {
    title,
    commands: 1,
    keys: size.keys,
    call: (driver, n) => driver.get(key(n)),
    async probe(driver, n) {
      return [await this.call(driver, n), storedValue(size, n)]
    },
    ...(size === SMALL && { raw: { args: (n) => ['GET', key(n)], reply: bulk(storedValue(size, 0)) } }),
  }
}

const writing = (title: string, size: Size, type: 'text' | 'binary' = 'text'): Workload => {
  const key = keysOf(`written:${size.bytes}`, size.keys)
  const make = (): Buffer => Buffer.alloc(size.bytes, 'x')
  let made: string | Buffer | undefined
  // The value is made on first use, so that it does not count in the memory of a process that never sends it.
  const value = (): string | Buffer => (made ??= type === 'text' ? make().toString() : make())
  return {
    title,
    commands: 1,
    keys: size.keys,
    call: (driver, n) => driver.set(key(n), value()),
    async probe(driver, n) {
      await driver.set(key(n), 'stale')
      return [
        [await this.call(driver, n), await driver.get(key(n))],
        ['OK', String(value())],
      ]
    },
    ...(size === SMALL &&
      type === 'text' && { raw: { args: (n) => ['SET', key(n), String(value())], reply: '+OK\r\n' } }),
  }
}

const counting = (title: string, call: Workload['call']): Workload => ({
  title,
  commands: 1,
  keys: KEYS,
  call,
  async probe(driver, n) {
    await driver.set(counterKey(n), String(n))
    return [
      [await call(driver, n), await driver.get(counterKey(n))],
      [n + 1, String(n + 1)],
    ]
  },
})

export type WorkloadName =
  | `${'get' | 'set'}${'' | '-16kb' | '-1mb'}`
  | `set-buffer${'' | '-16kb'}`
  | ('incr' | 'hgetall' | 'script' | 'pipeline' | 'multi')

export interface Load {
  readonly workload: WorkloadName
  /** As many callers, each of which waits for its reply before it issues the next command. */
  readonly inFlight: number
  readonly durationMs: number
}

export const WORKLOADS: Readonly<Record<WorkloadName, Workload>> = {
  get: reading('GET', SMALL),
  set: writing('SET', SMALL),
  incr: counting('INCR', (driver, n) => driver.incr(counterKey(n))),
  script: counting('Script', (driver, n) => driver.script(counterKey(n))),
  hgetall: {
    title: 'HGETALL',
    commands: 1,
    keys: KEYS,
    call: (driver, n) => driver.hgetall(hashKey(n)),
    async probe(driver, n) {
      return [hashOf(await this.call(driver, n)), fieldsOf(n)]
    },
  },
  pipeline: {
    title: 'Pipeline',
    commands: 10,
    keys: KEYS,
    call: (driver, n) => driver.pipeline(PIPELINES[n % KEYS] ?? []),
    async probe(driver, n) {
      return [repliesOf(await this.call(driver, n)), tenFrom(n).map((one) => storedValue(SMALL, one))]
    },
  },
  multi: {
    title: 'MULTI',
    commands: 3,
    keys: KEYS,
    call: (driver, n) => driver.multi(counterKey(n), storedKey(n)),
    async probe(driver, n) {
      await driver.set(counterKey(n), String(n))
      const [count, renewed, value] = repliesOf(await this.call(driver, n))
      // GLIDE converts the reply of EXPIRE to a boolean.
      return [
        [count, Number(renewed), value],
        [n + 1, 1, storedValue(SMALL, n)],
      ]
    },
  },
  'get-16kb': reading('GET 16 kB', MEDIUM),
  'set-16kb': writing('SET 16 kB', MEDIUM),
  'set-buffer': writing('SET Buffer', SMALL, 'binary'),
  'set-buffer-16kb': writing('SET Buffer 16 kB', MEDIUM, 'binary'),
  'get-1mb': reading('GET 1 MB', LARGE),
  'set-1mb': writing('SET 1 MB', LARGE),
}

/** This key holds the prefix under which it is stored, and so shows whether a client applies its prefix. */
const PREFIX_KEY = 'prefix'

/** The commands that store what the workloads read. */
export const dataCommands = (): string[][] => [
  ['MSET', PREFIX_KEY, '', KEY_PREFIX + PREFIX_KEY, KEY_PREFIX],
  ...[SMALL, MEDIUM, LARGE].map((size) => {
    const key = storedKeys(size)
    return ['MSET', ...Array.from({ length: size.keys }, (_, n) => [key(n), storedValue(size, n)]).flat()]
  }),
  ...Array.from({ length: KEYS }, (_, n) => ['HSET', hashKey(n), ...Object.entries(fieldsOf(n)).flat()]),
]

/** Throws unless the client applies its prefix, and gets the right replies to this many concurrent calls. */
export const verify = async (driver: Driver, name: WorkloadName, inFlight: number, prefix = ''): Promise<void> => {
  const workload = WORKLOADS[name]
  const probes = Array.from({ length: Math.min(inFlight, workload.keys) }, (_, n) => workload.probe(driver, n))
  for (const [found, expected] of [...(await Promise.all(probes)), [await driver.get(PREFIX_KEY), prefix]]) {
    if (isDeepStrictEqual(found, expected)) continue
    const [got, wanted] = [found, expected].map((reply) => JSON.stringify(reply)?.slice(0, 200))
    throw new Error(`Wrong reply in the workload ${name}: expected ${wanted}, got ${got}.`)
  }
}
