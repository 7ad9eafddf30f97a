/** A program that builds a new script for each call must not make every connection slow to open. */
const MAX_EVALUATED = 100
const MAX_EVALUATED_LENGTH = 65_536

/**
 * The scripts in the master's cache, which is not replicated. Each new connection loads them, so that EVALSHA finds them
 * on whichever node is master: all that SCRIPT LOAD has loaded, and the latest that EVAL has run.
 */
export class LoadedScripts {
  readonly #loaded = new Set<string>()
  readonly #evaluated = new Set<string>()

  /** SCRIPT has succeeded with these arguments. */
  called([subcommand, source]: readonly unknown[]): void {
    const name = String(subcommand).toLowerCase()
    if (name === 'load') this.#loaded.add(String(source))
    if (name !== 'flush') return
    this.#loaded.clear()
    this.#evaluated.clear()
  }

  /** EVAL has run this script. */
  evaluated(source: string): void {
    if (source.length > MAX_EVALUATED_LENGTH || this.#evaluated.has(source)) return
    this.#evaluated.add(source)
    const [oldest = ''] = this.#evaluated
    if (this.#evaluated.size > MAX_EVALUATED) this.#evaluated.delete(oldest)
  }

  /** The commands that load them again. */
  get commands(): string[][] {
    return [...new Set([...this.#loaded, ...this.#evaluated])].map((source) => ['SCRIPT', 'LOAD', source])
  }
}
