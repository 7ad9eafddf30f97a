import type { Clock } from '../../../../../src/base/clock.js'
import { sha1 } from '../../../../../src/once/lua.js'
import type { Random } from '../../../simulation/world/random.js'
import { MarkerModel } from './marker.js'
import { OK, type Reply, type Words } from './resp.js'
import { DEFINED, runScript } from './scripts.js'

export const REPLICA = { host: '127.0.0.1', port: 2 } as const

export const REFUSALS = {
  NOREPLICAS: 'NOREPLICAS Not enough good replicas to write.',
  READONLY: "READONLY You can't write against a read only replica.",
  OOM: "OOM command not allowed when used memory > 'maxmemory'.",
  BUSY: 'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
} as const

/** `lag` is a replica that does not acknowledge. */
export type Condition = keyof typeof REFUSALS | 'lag'

/** No script of the client can run the commands of the module `mod`. */
const GROWING = ['set', 'getset', 'incrby', 'rpush', 'mod.write', 'zadd']
const WRITES = [...GROWING, 'lpop', 'blpop', 'getex', 'del', 'pexpire', 'zremrangebyscore']
const READS = ['get', 'hget', 'hmget', 'xrange', 'mod.read', 'zscore']
const OTHERS = 'eval evalsha script publish multi exec discard watch unwatch select quit ping wait info role client'

const COMMAND_TABLE: Reply = [
  ...WRITES.map((name) => [name, -1, ['write']]),
  ...READS.map((name) => [name, -1, ['readonly']]),
  ...OTHERS.split(' ').map((name) => [name, -1, []]),
]

/** A write of the program that the server has executed. */
export interface Execution {
  readonly id: number
  readonly tag: string
  readonly database: number
  readonly offset: number
}

/** Each command of a program has a word that starts with its number between two `#`. */
export const idOf = (word: string): number => Number(/^#(\d+)#/.exec(word)?.[1])

/** The state that all connections share. It keeps no data: it logs each write, and answers each command with its tag. */
export class Server {
  readonly executions: Execution[] = []
  offset = 0
  acknowledged = 0
  readonly #clock: Clock
  readonly #random: Random
  readonly #stopChance: () => number
  readonly #markers = new Map<number, MarkerModel>()
  readonly #versions = new Map<string, number>()
  readonly #scripts = new Map<string, string>()
  #condition: { readonly name: Condition; readonly until: number } | undefined

  constructor(clock: Clock, random: Random, stopChance: () => number) {
    this.#clock = clock
    this.#random = random
    this.#stopChance = stopChance
    this.flushScripts()
  }

  get condition(): Condition | undefined {
    return this.#condition && this.#clock.now() < this.#condition.until ? this.#condition.name : undefined
  }

  enter(name: Condition, ms: number): void {
    this.#condition = { name, until: this.#clock.now() + ms }
  }

  flushScripts(): void {
    this.#scripts.clear()
    // After NOSCRIPT, ioredis would issue this read again, behind later commands or inside a later transaction.
    this.#load(DEFINED.definedRead)
  }

  versionOf(key: string, database: number): number {
    return isMarker(key) ? this.#markerOf(database).version : (this.#versions.get(key) ?? 0)
  }

  touch(key: string): void {
    this.#versions.set(key, (this.#versions.get(key) ?? 0) + 1)
  }

  /** The error with which the current condition refuses a command. */
  refusalOf(name: string): Error | undefined {
    const { condition } = this
    if (condition === undefined || condition === 'lag') return undefined
    const isRefused = condition === 'BUSY' || (condition === 'OOM' ? GROWING : WRITES).includes(name)
    return isRefused ? new Error(REFUSALS[condition]) : undefined
  }

  /** Executes a command without blocking. A pop finds an element by chance, or if it `isServed`. */
  execute(words: Words, database: number, isServed = false): Reply {
    const [name = '', key = ''] = words
    if (name === 'eval' || name === 'evalsha') return this.#evaluate(words, database)
    if (!isMarker(key)) return this.#executeTagged(words, database, isServed) ?? this.#describe(words)
    const marker = this.#markerOf(database)
    const { version } = marker
    const reply = marker.execute(words)
    if (marker.version > version) this.offset++
    return reply
  }

  #executeTagged(words: Words, database: number, isServed: boolean): Reply | undefined {
    const [name = '', key = ''] = words
    const tag = words.find((word) => idOf(word) >= 0)
    if (tag === undefined) return undefined
    const id = idOf(tag)
    // The reply shows how many writes the command has come after.
    const text = `#${id}#@${this.executions.length} \xc3\xa9\r\n`
    if (tag.endsWith('wrong')) return new Error(`WRONGTYPE #${id}#`)
    if (name.endsWith('pop') && !isServed && this.#random.chance(0.5)) return undefined
    if (WRITES.includes(name) && name !== 'getex') {
      this.executions.push({ id, tag, database, offset: ++this.offset })
      this.touch(key)
    }
    if (name === 'incrby' || name === 'rpush' || name === 'publish') return id
    if (name === 'xrange') return [['1-1', ['field', text]]]
    return name === 'set' ? OK : name === 'blpop' ? [key, text] : name === 'hmget' ? [text] : text
  }

  #describe([name = '', first = '', second = '']: Words): Reply {
    const isMaster = this.condition !== 'READONLY'
    if (name.endsWith('pop')) return null
    if (name === 'command') return COMMAND_TABLE
    if (name === 'hello') return ['role', 'master']
    if (name === 'acl') return new Error('NOPERM this user may not call ACL')
    if (name === 'ping') return { status: 'PONG' }
    if (name === 'script') return this.#load(second)
    if (name === 'role')
      return isMaster ? ['master', this.offset, [[REPLICA.host, `${REPLICA.port}`, `${this.acknowledged}`]]] : ['slave']
    if (name !== 'info') throw new Error(`the peer does not know ${name} ${first}`)
    const role = `role:${isMaster ? 'master' : 'slave'}\r\nmaster_replid:history\r\nmaster_repl_offset:${this.offset}`
    return `redis_version:7.4.0\r\nrun_id:master\r\nloading:0\r\n${role}\r\n`
  }

  #load(source: string): string {
    const sha = sha1(source)
    this.#scripts.set(sha, source)
    return sha
  }

  #evaluate([name, script = '', count, ...words]: Words, database: number): Reply {
    const source = this.#scripts.get(name === 'eval' ? this.#load(script) : script)
    if (source === undefined) return new Error('NOSCRIPT No matching script. Please use EVAL.')
    let hasWritten = false
    return runScript(source, words.slice(0, Number(count)), words.slice(Number(count)), {
      marker: this.#markerOf(database),
      isFull: () => this.#random.chance(this.#stopChance()),
      call: (words) => {
        const [name = ''] = words
        const refusal = hasWritten ? undefined : this.refusalOf(name)
        hasWritten ||= !refusal && WRITES.includes(name)
        return refusal ?? this.execute(words, database)
      },
    })
  }

  #markerOf(database: number): MarkerModel {
    const marker = this.#markers.get(database) ?? new MarkerModel()
    this.#markers.set(database, marker)
    return marker
  }
}

const isMarker = (key: string): boolean => key.startsWith('switchmaster:once:')
