import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildPreload } from '../preload.js'
import { RESOLVER_SOURCE } from './resolver-source.js'

/** The name of a loopback address. It begins with the address, so a place treats it as a loopback host. */
export const hostNameOf = (address: string): string => `${address}.test`

/** How the look-ups of a name behave. */
export interface LookupRule {
  readonly delayMs: number
  readonly fails: boolean
}

/** A resolver for child processes that knows only the names of {@link hostNameOf}, and blocks their real look-up threads. */
export class Resolver implements AsyncDisposable {
  /** The variables of a process whose look-ups are always answered at once. */
  readonly serverEnv: Readonly<Record<string, string>>
  /** The variables of a process whose look-ups follow the rules. */
  readonly clientEnv: Readonly<Record<string, string>>
  readonly #folder: string

  private constructor(folder: string) {
    this.#folder = folder
    this.serverEnv = { LD_PRELOAD: join(folder, 'resolver.so') }
    this.clientEnv = { ...this.serverEnv, E2E_RESOLVER_RULES: join(folder, 'rules') }
  }

  /** Compiles the resolver. Rejects unless each of the programs loads it, because its names would otherwise go to DNS. */
  static async open(programs: readonly string[]): Promise<Resolver> {
    const resolver = new Resolver(await mkdtemp(join(tmpdir(), 'switchmaster-resolver-')))
    try {
      await mkdir(join(resolver.#folder, 'rules'))
      const library = join(resolver.#folder, 'resolver.so')
      await buildPreload({ purpose: 'host names', source: RESOLVER_SOURCE }, library, programs)
      return resolver
    } catch (error) {
      await resolver[Symbol.asyncDispose]()
      throw error
    }
  }

  /** Applies to the look-ups that begin from now on. */
  async set(names: readonly string[], { delayMs, fails }: LookupRule): Promise<void> {
    for (const name of names) {
      const path = join(this.#folder, 'rules', name)
      // A look-up must not read half a rule.
      await writeFile(`${path}.new`, `${delayMs} ${Number(fails)}`)
      await rename(`${path}.new`, path)
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return rm(this.#folder, { recursive: true, force: true })
  }
}
