import type { Resolved } from '../options/resolved.js'
import type { Flags } from './flags.js'
import { settle } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'
import { table } from './table.js'

const envAsText = ({ provenance }: Resolved): string =>
  table([['SETTING', 'VALUE', 'FROM'], ...provenance.map(({ setting, value, source }) => [setting, value, source])])

const envAsJson = ({ kind, provenance }: Resolved): string =>
  `${JSON.stringify({ kind, settings: provenance }, null, 2)}\n`

/** `switchmaster env` */
export const env = (flags: Flags, surroundings: Surroundings): ExitCode => {
  const resolved = settle(flags, surroundings)
  surroundings.stdout(flags.json ? envAsJson(resolved) : envAsText(resolved))
  for (const warning of resolved.warnings ?? []) surroundings.stderr(`switchmaster: warning: ${warning}\n`)
  return 0
}
