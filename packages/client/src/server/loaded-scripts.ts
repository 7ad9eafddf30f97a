import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { definedScriptOf, definedSourceOf } from '../ioredis/scripts.js'

/** A program that builds a new script for each call must not fill the heap, or make every connection slow to open. */
const MAX_LOADED = 1000
const MAX_EVALUATED = 100
const MAX_EVALUATED_LENGTH = 65_536
/** Applies to each of the two lists. */
const MAX_BYTES = 8 * 1024 * 1024

const SHA_LENGTH = 40

const shaOf = (source: string): string => createHash('sha1').update(source).digest('hex')

/** Scripts by their SHA-1. Beyond the limits, the one that has been unused for longest is forgotten. */
class RecentScripts {
  readonly #maxCount: number
  /** By SHA-1, the least recently used first. */
  readonly #sources = new Map<string, string>()
  /** By source, in the order of loading. It spares a repeated EVAL the hashing. */
  readonly #shas = new Map<string, string>()
  #bytes = 0

  constructor(maxCount: number) {
    this.#maxCount = maxCount
  }

  get sources(): Iterable<string> {
    return this.#shas.keys()
  }

  get(sha: string): string | undefined {
    return this.#sources.get(sha)
  }

  add(source: string): void {
    const known = this.#shas.get(source)
    if (known === undefined) this.#insert(source)
    else this.use(known)
  }

  use(sha: string): void {
    const source = this.#sources.get(sha)
    if (source === undefined) return
    this.#sources.delete(sha)
    this.#sources.set(sha, source)
  }

  clear(): void {
    this.#sources.clear()
    this.#shas.clear()
    this.#bytes = 0
  }

  #insert(source: string): void {
    const bytes = Buffer.byteLength(source)
    if (bytes > MAX_BYTES) return
    const sha = shaOf(source)
    this.#sources.set(sha, source)
    this.#shas.set(source, sha)
    this.#bytes += bytes
    for (const [oldestSha, oldest] of this.#sources) {
      if (this.#sources.size <= this.#maxCount && this.#bytes <= MAX_BYTES) return
      this.#sources.delete(oldestSha)
      this.#shas.delete(oldest)
      this.#bytes -= Buffer.byteLength(oldest)
    }
  }
}

/**
 * The scripts in the master's cache, which is not replicated. Each new connection loads them, so that EVALSHA finds them
 * on whichever node is master. Those of SCRIPT LOAD have a list of their own, so that EVAL cannot displace them.
 */
export class LoadedScripts {
  readonly #loaded = new RecentScripts(MAX_LOADED)
  readonly #evaluated = new RecentScripts(MAX_EVALUATED)
  /** The script that is the most recent one already, in whichever list has it. */
  #lastUsed: unknown

  /** The master has run this command, which may have changed its cache. */
  executed(command: Sendable): void {
    const { name } = specOf(command)
    if (name === 'script') this.called(command.args)
    else if (name === 'eval' || name === 'eval_ro') this.evaluated(String(command.args[0]))
  }

  /** SCRIPT has succeeded with these arguments. */
  called([subcommand, source]: readonly unknown[]): void {
    const name = String(subcommand).toLowerCase()
    this.#lastUsed = undefined
    if (name === 'load') this.#loaded.add(String(source))
    if (name !== 'flush') return
    this.#loaded.clear()
    this.#evaluated.clear()
  }

  /** EVAL has run this script. */
  evaluated(source: string): void {
    this.#lastUsed = undefined
    if (source.length <= MAX_EVALUATED_LENGTH) this.#evaluated.add(source)
  }

  /** A command with this first argument runs a script. If the argument is a SHA-1, its script is forgotten last. */
  used(script: unknown): void {
    if (typeof script !== 'string' || script.length !== SHA_LENGTH || script === this.#lastUsed) return
    this.#lastUsed = script
    const sha = script.toLowerCase()
    this.#loaded.use(sha)
    this.#evaluated.use(sha)
  }

  /** The script that EVALSHA means by `sha`, if it is one of these. */
  sourceOf(sha: string): string | undefined {
    const wanted = sha.toLowerCase()
    return this.#loaded.get(wanted) ?? this.#evaluated.get(wanted)
  }

  /** The commands that load them again. */
  get commands(): string[][] {
    const sources = new Set([...this.#loaded.sources, ...this.#evaluated.sources])
    return [...sources].map((source) => ['SCRIPT', 'LOAD', source])
  }
}

export type ScriptSources = Pick<LoadedScripts, 'sourceOf'>

/**
 * Adds the sources of unsettled commands to the loaded scripts, which get a source only when its command settles. An EVALSHA
 * can have its reply before that.
 */
export class PendingScripts implements ScriptSources {
  readonly #loaded: ScriptSources
  readonly #sources = new Map<string, string>()
  /** Hashing waits until a source is missing, which is rare. */
  readonly #unhashed = new Set<string>()

  constructor(loaded: ScriptSources) {
    this.#loaded = loaded
  }

  add(command: Sendable): void {
    const source = textOf(sourceLoadedBy(command))
    if (source !== undefined) this.#unhashed.add(source)
  }

  sourceOf(sha: string): string | undefined {
    const loaded = this.#loaded.sourceOf(sha)
    if (loaded !== undefined) return loaded
    for (const source of this.#unhashed) this.#sources.set(shaOf(source), source)
    this.#unhashed.clear()
    return this.#sources.get(sha.toLowerCase())
  }
}

/** Whether the application has called EVAL itself, and not through `defineCommand`. */
export const isEval = (command: Sendable): boolean => specOf(command).name === 'eval' && !definedScriptOf(command)

/** The source that a command puts into the server's script cache. */
export const sourceLoadedBy = (command: Sendable): unknown => {
  const [first, second] = command.args
  if (isEval(command)) return first
  return specOf(command).name === 'script' && /^load$/i.test(String(first)) ? second : undefined
}

export const loadsScript = (command: Sendable): boolean => sourceLoadedBy(command) !== undefined

const textOf = (source: unknown): string | undefined =>
  typeof source === 'string' ? source : Buffer.isBuffer(source) && isUtf8(source) ? String(source) : undefined

/** The source of the script that EVAL, EVALSHA or a read-only variant runs, if this process knows it. */
export const sourceOf = (command: Sendable, scripts: ScriptSources): string | undefined => {
  const defined = definedSourceOf(command)
  const script = textOf(defined ? defined.lua : command.args[0])
  const { name } = specOf(command)
  if (defined || name === 'eval' || name === 'eval_ro') return script
  return script !== undefined && name.startsWith('evalsha') ? scripts.sourceOf(script) : undefined
}
