import { placeOf } from '#library/options/layers.js'
import type { Provenance } from '#library/options/resolved.js'
import { show } from '#library/options/show.js'
import { readVariables, type Variables, WHERE_THEY_APPLY } from '#library/options/variables.js'
import type { Flags } from './flags.js'
import { settle } from './settings.js'
import type { ExitCode, Surroundings } from './surroundings.js'
import { table } from './table.js'

const rowsOf = ({ set, log }: Variables): Provenance[] => [
  ...set.map(({ name, option, value }) => ({ setting: option, value: show(value), source: name })),
  ...(log === 'info' ? [] : [{ setting: 'log', value: show(log), source: 'SWITCHMASTER_LOG' }]),
]

const asText = (settings: readonly Provenance[], { set }: Variables): string => {
  const rows = settings.map(({ setting, value, source }) => [setting, value, source])
  return table([['SETTING', 'VALUE', 'FROM'], ...rows]) + (set.length > 0 ? `\n${WHERE_THEY_APPLY}\n` : '')
}

/** The variables whose option also has another value from elsewhere. */
const conflicts = (provenance: readonly Provenance[], { set }: Variables): string[] =>
  set.flatMap(({ name, option, value }) => {
    const row = provenance.find(({ setting, source }) => setting === option && source !== 'default')
    if (!row || row.value === show(value) || row.value === String(value)) return []
    return [`${name} overrides ${placeOf(option, row.source)}, but only where it applies. Remove one of them.`]
  })

/** `switchmaster env` */
export const env = (flags: Flags, surroundings: Surroundings): ExitCode => {
  const variables = readVariables(surroundings.env)
  const ofVariables = rowsOf(variables)
  const print = (settings: readonly Provenance[], warnings: readonly string[], kind?: string): void => {
    const json = `${JSON.stringify({ kind, settings, ...(warnings.length > 0 && { warnings }) }, null, 2)}\n`
    surroundings.stdout(flags.json ? json : asText(settings, variables))
    for (const warning of warnings) surroundings.stderr(`switchmaster: warning: ${warning}\n`)
  }
  let resolved: ReturnType<typeof settle>
  try {
    resolved = settle(flags, surroundings)
  } catch (error) {
    // Under `register` the sentinels are in the application's own settings, and the variables are all that there is to see.
    if (ofVariables.length > 0) print(ofVariables, variables.warnings)
    throw error
  }
  const isReplaced = ({ setting, source }: Provenance): boolean =>
    source === 'default' && ofVariables.some((row) => row.setting === setting)
  const warnings = [...(resolved.warnings ?? []), ...conflicts(resolved.provenance, variables), ...variables.warnings]
  print([...resolved.provenance.filter((row) => !isReplaced(row)), ...ofVariables], warnings, resolved.kind)
  return 0
}
