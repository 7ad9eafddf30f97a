import type { Provenance } from '../options/resolved.js'
import { show } from '../options/show.js'
import { readVariables, type Variables, WHERE_THEY_APPLY } from '../options/variables.js'
import type { Flags } from './flags.js'
import { settle } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'
import { table } from './table.js'

const rowsOf = ({ set }: Variables): Provenance[] =>
  set.map(({ name, option, value }) => ({ setting: option, value: show(value), source: name }))

const asText = (settings: readonly Provenance[], { set }: Variables): string => {
  const rows = settings.map(({ setting, value, source }) => [setting, value, source])
  return table([['SETTING', 'VALUE', 'FROM'], ...rows]) + (set.length > 0 ? `\n${WHERE_THEY_APPLY}\n` : '')
}

/** `switchmaster env` */
export const env = (flags: Flags, surroundings: Surroundings): ExitCode => {
  const variables = readVariables(surroundings.env)
  const ofVariables = rowsOf(variables)
  let resolved: ReturnType<typeof settle>
  try {
    resolved = settle(flags, surroundings)
  } catch (error) {
    // Under `register` the sentinels are in the application's own settings, and the variables are all that there is to see.
    if (ofVariables.length > 0 && !flags.json) surroundings.stdout(asText(ofVariables, variables))
    throw error
  }
  const isReplaced = ({ setting, source }: Provenance): boolean =>
    source === 'default' && ofVariables.some((row) => row.setting === setting)
  const settings = [...resolved.provenance.filter((row) => !isReplaced(row)), ...ofVariables]
  const asJson = `${JSON.stringify({ kind: resolved.kind, settings }, null, 2)}\n`
  surroundings.stdout(flags.json ? asJson : asText(settings, variables))
  for (const warning of [...(resolved.warnings ?? []), ...variables.warnings])
    surroundings.stderr(`switchmaster: warning: ${warning}\n`)
  return 0
}
