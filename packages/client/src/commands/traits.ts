/** What sets a command apart, besides what the server's own COMMAND table says of it. */
export type Trait =
  /** Belongs to a transaction that is made of single commands. */
  | 'transaction'
  /** Begins or ends the part that is executed as a whole. */
  | 'bounds'
  /** Runs a script, which can return any error text. */
  | 'runs-script'
  /** Runs a script that the server keeps from writing. */
  | 'reads-by-script'
  /** Takes and returns a cursor that is valid on one server process only. */
  | 'scans'
  /** Sends a message to subscribers; a replica accepts it, too. */
  | 'publishes'
  /** Its answer counts for the connection that asked: on another one it would be about nothing. */
  | 'answers-here'
  /** ioredis sends it by itself when it is ready, to be again what it was before its connection was lost. */
  | 'restored'
  /** Subscribes the connection that sends it. */
  | 'subscribes'
  /** Leaves a connection as the next borrower must not find it. */
  | 'alters'
  /** Changes data, though no flag tells: Redis 7 keeps `may_replicate` to itself, and Redis 6.0 has no such flag. */
  | 'writes'
  /** Is about no key, whatever its arguments. */
  | 'keyless'
  /** Has the flag `readonly`, but holds, changes or reports the state of one server: cursors, access times, settings. */
  | 'one-server'
  /** Known not to write where the server's table is not known. */
  | 'harmless'
  /** What a connection to a replica sends besides the client's reads. */
  | 'reader'
  /** Would block the connection of `durable()` for all, or change it for all, or belongs to more than one command. */
  | 'not-durable'

/**
 * By name, in lower case. What takes more than a word stands beside this: how long a command blocks (blocking.ts), and what may
 * be executed twice (idempotent.ts).
 */
const COMMANDS = {
  '_ft.config': ['one-server'],
  '_ft.debug': ['one-server'],
  auth: ['alters', 'harmless', 'reader', 'not-durable'],
  'bf.scandump': ['one-server'],
  blmove: ['not-durable'],
  blmovem: ['not-durable'],
  blmpop: ['not-durable'],
  blpop: ['not-durable'],
  brpop: ['not-durable'],
  brpoplpush: ['not-durable'],
  bzmove: ['not-durable'],
  bzmpop: ['not-durable'],
  bzpopmax: ['not-durable'],
  bzpopmin: ['not-durable'],
  'cf.compact': ['one-server'],
  'cf.scandump': ['one-server'],
  client: ['harmless', 'reader', 'not-durable'],
  clusterscan: ['one-server'],
  command: ['harmless'],
  discard: ['transaction', 'bounds', 'answers-here', 'not-durable'],
  echo: ['harmless'],
  eval: ['writes', 'runs-script'],
  eval_ro: ['reads-by-script'],
  evalsha: ['writes', 'runs-script'],
  evalsha_ro: ['reads-by-script'],
  exec: ['transaction', 'bounds', 'answers-here', 'not-durable'],
  failover: ['not-durable'],
  fcall: ['writes', 'runs-script'],
  fcall_ro: ['reads-by-script'],
  'ft.config': ['one-server'],
  'ft.cursor': ['one-server'],
  'ft.debug': ['one-server'],
  'ft.dictadd': ['one-server'],
  'ft.dictdel': ['one-server'],
  function: ['keyless'],
  'graph.config': ['one-server'],
  'graph.slowlog': ['one-server'],
  hello: ['alters', 'harmless', 'reader', 'not-durable'],
  hscan: ['one-server', 'scans'],
  info: ['harmless', 'reader'],
  memory: ['one-server'],
  monitor: ['alters', 'not-durable'],
  multi: ['transaction', 'bounds', 'answers-here', 'not-durable'],
  object: ['one-server'],
  pfcount: ['one-server'],
  ping: ['harmless'],
  psubscribe: ['subscribes', 'restored', 'not-durable'],
  psync: ['alters', 'not-durable'],
  publish: ['writes', 'keyless', 'publishes'],
  punsubscribe: ['not-durable'],
  quit: ['alters', 'harmless', 'reader', 'not-durable'],
  readonly: ['alters', 'reader', 'not-durable'],
  readwrite: ['alters', 'not-durable'],
  replicaof: ['not-durable'],
  reset: ['alters', 'not-durable'],
  role: ['harmless'],
  scan: ['one-server', 'scans'],
  script: ['keyless'],
  select: ['restored', 'alters', 'reader', 'not-durable'],
  shutdown: ['not-durable'],
  slaveof: ['not-durable'],
  spublish: ['writes', 'keyless', 'publishes'],
  sscan: ['one-server', 'scans'],
  ssubscribe: ['subscribes', 'restored', 'not-durable'],
  subscribe: ['subscribes', 'restored', 'harmless', 'not-durable'],
  sunsubscribe: ['not-durable'],
  sync: ['alters', 'not-durable'],
  touch: ['one-server'],
  unsubscribe: ['not-durable'],
  unwatch: ['transaction', 'answers-here', 'not-durable'],
  wait: ['answers-here', 'not-durable'],
  waitaof: ['answers-here', 'not-durable'],
  watch: ['transaction', 'answers-here', 'not-durable'],
  xread: ['not-durable'],
  xreadgroup: ['not-durable'],
  zscan: ['one-server', 'scans'],
} as const

type Known = typeof COMMANDS

/** The names with a trait, as a type. */
export type CommandThat<T extends Trait> = {
  [Name in keyof Known]: T extends Known[Name][number] ? Name : never
}[keyof Known]

/** The names with a trait. */
export const commandsThat = <T extends Trait>(trait: T): ReadonlyArray<CommandThat<T>> =>
  (Object.keys(COMMANDS) as Array<keyof Known>).filter((name): name is CommandThat<T> => {
    const traits: readonly Trait[] = COMMANDS[name]
    return traits.includes(trait)
  })

/** Whether a command has a trait; its name may be in any case. */
export const commandIs = (trait: Trait): ((name: string) => boolean) => {
  const names: ReadonlySet<string> = new Set(commandsThat(trait))
  return (name) => names.has(name.toLowerCase())
}
