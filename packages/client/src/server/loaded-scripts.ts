import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { specOf } from '../commands/spec.js'
import { definedSourceOf, type Sendable } from '../ioredis/command.js'

/** A program that builds a new script for each call must not make every connection slow to open. */
const MAX_EVALUATED = 100
const MAX_EVALUATED_LENGTH = 65_536

/**
 * The scripts in the master's cache, which is not replicated. Each new connection loads them, so that EVALSHA finds them
 * on whichever node is master: all that SCRIPT LOAD has loaded, and the latest that EVAL has run.
 */
export class LoadedScripts {
  /** Each source, with its SHA-1 once that has been needed. */
  readonly #loaded = new Map<string, string | undefined>()
  readonly #evaluated = new Map<string, string | undefined>()

  /** SCRIPT has succeeded with these arguments. */
  called([subcommand, source]: readonly unknown[]): void {
    const name = String(subcommand).toLowerCase()
    if (name === 'load') this.#loaded.set(String(source), undefined)
    if (name !== 'flush') return
    this.#loaded.clear()
    this.#evaluated.clear()
  }

  /** EVAL has run this script. */
  evaluated(source: string): void {
    if (source.length > MAX_EVALUATED_LENGTH || this.#evaluated.has(source)) return
    this.#evaluated.set(source, undefined)
    const [oldest = ''] = this.#evaluated.keys()
    if (this.#evaluated.size > MAX_EVALUATED) this.#evaluated.delete(oldest)
  }

  /** The script that EVALSHA means by `sha`, if it is one of these. */
  sourceOf(sha: string): string | undefined {
    const wanted = sha.toLowerCase()
    for (const scripts of [this.#loaded, this.#evaluated]) {
      for (const [source, known] of scripts) {
        if (known === undefined) scripts.set(source, createHash('sha1').update(source).digest('hex'))
        if (scripts.get(source) === wanted) return source
      }
    }
    return undefined
  }

  /** The commands that load them again. */
  get commands(): string[][] {
    return [...new Set([...this.#loaded.keys(), ...this.#evaluated.keys()])].map((source) => ['SCRIPT', 'LOAD', source])
  }
}

const textOf = (source: unknown): string | undefined =>
  typeof source === 'string' ? source : Buffer.isBuffer(source) && isUtf8(source) ? String(source) : undefined

/** The source of the script that EVAL, EVALSHA or a read-only variant runs, if this process knows it. */
export const sourceOf = (command: Sendable, scripts: LoadedScripts): string | undefined => {
  const defined = definedSourceOf(command)
  const script = textOf(defined ? defined.lua : command.args[0])
  const { name } = specOf(command)
  if (defined || name === 'eval' || name === 'eval_ro') return script
  return script !== undefined && name.startsWith('evalsha') ? scripts.sourceOf(script) : undefined
}
