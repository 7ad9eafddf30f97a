import { misplaced } from '../options/names.js'
import { type PoolSettings, resolvePool } from '../options/pool.js'
import type { Options } from '../options/types.js'
import { warnOfUnappliedVariables } from '../options/variables.js'
import { emitWarnings } from '../options/warnings.js'

/** The options of `new Redis()`, plus the pool settings. */
export type PoolOptions = Options & { readonly pool?: Partial<PoolSettings> | false | undefined }

/** As for `new Redis()`: options, or a URL and options. */
export type PoolArguments = [options?: PoolOptions] | [url: string, options?: PoolOptions]

/** Takes the pool's own options out of what is passed on to the constructor of the connections. */
export const splitPoolArguments = (args: readonly unknown[]): { settings: PoolSettings; rest: unknown[] } => {
  let pool: unknown
  const rest = args.map((arg) => {
    if (typeof arg !== 'object' || arg === null) return arg
    emitWarnings(['min', 'max'].filter((name) => name in arg).map((name) => misplaced(name, [`pool.${name}`])))
    if (!('pool' in arg)) return arg
    const { pool: own, ...others } = arg
    pool ??= own
    return others
  })
  warnOfUnappliedVariables({ pool }, 'pool')
  return { settings: resolvePool(pool), rest }
}
