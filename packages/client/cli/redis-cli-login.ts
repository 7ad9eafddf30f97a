import type { ConnectionOptions } from 'node:tls'
import { VARIABLES } from '#library/options/environment.js'
import { unquote } from '#library/options/text.js'
import type { Environment } from '#library/options/types.js'

/** The parts of a TLS configuration that redis-cli reads from files. */
export type TlsPart = 'ca' | 'cert' | 'key'

const FILE_FLAGS: Readonly<Record<TlsPart, string>> = { ca: '--cacert', cert: '--cert', key: '--key' }

/** The file that the environment names for a part, if it names one. */
export const tlsFileIn = (env: Environment, part: TlsPart): string | undefined =>
  unquote(env[`${VARIABLES[part]}_FILE`] ?? '') || undefined

/** A redis-cli flag, with its value if it has one. */
export type CliOption = readonly [flag: string, ...value: string[]]

/** The options that give redis-cli the client's TLS configuration. `fileOf` returns the path of a part. */
export const tlsOptions = (tls: ConnectionOptions | undefined, fileOf: (part: TlsPart) => string): CliOption[] => {
  if (!tls) return []
  const parts = (Object.keys(FILE_FLAGS) as TlsPart[]).filter((part) => tls[part])
  return [
    ['--tls'],
    ...parts.map((part): CliOption => [FILE_FLAGS[part], fileOf(part)]),
    ...(tls.servername ? [['--sni', tls.servername] as const] : []),
    ...(tls.rejectUnauthorized === false ? [['--insecure'] as const] : []),
  ]
}
