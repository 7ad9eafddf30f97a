import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { HarnessError, messageOf } from '../../../errors.js'
import { LOADED, RESOLVER_SOURCE } from './resolver-source.js'

const run = promisify(execFile)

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
      await resolver.#compile()
      for (const program of programs) await resolver.#requireLoadedBy(program)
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

  async #compile(): Promise<void> {
    await mkdir(join(this.#folder, 'rules'))
    await writeFile(join(this.#folder, 'resolver.c'), RESOLVER_SOURCE)
    await run('cc', ['-shared', '-fPIC', '-o', 'resolver.so', 'resolver.c', '-ldl'], { cwd: this.#folder }).catch(
      (error) => {
        const what = `Host names need a C compiler as cc on the PATH. Install gcc. (${messageOf(error)})`
        throw new HarnessError('NETWORK_UNAVAILABLE', what, error)
      },
    )
  }

  async #requireLoadedBy(program: string): Promise<void> {
    const env = { ...process.env, ...this.serverEnv, E2E_RESOLVER_PROBE: '1' }
    const { stderr } = await run(program, ['--version'], { env })
    if (stderr.includes(LOADED)) return
    const what = `${program} ignores LD_PRELOAD, which host names need. Use a dynamically linked build on Linux.`
    throw new HarnessError('NETWORK_UNAVAILABLE', what)
  }
}
