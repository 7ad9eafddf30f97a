import { checkOption, variableOf } from './known-options.js'
import { fillIn, type Merged, placeOf } from './layers.js'
import { type Environment, lookUp, unquote } from './text.js'

const VARIABLE = variableOf('standalone')

/** The end of every error that `standalone` would prevent, without a final period. */
export const STANDALONE_HINT: string = `to develop or test on one Redis without replicas, set ${VARIABLE}=true or the option standalone`

/** Every client reads this variable without `optionsFromEnv()`, because its purpose is to run a program unchanged. */
export const withStandaloneVariable = (merged: Merged, env: Environment): Merged => {
  const text = unquote(lookUp(env, VARIABLE) ?? '')
  if (text === '' || (merged.values.standalone ?? undefined) !== undefined) return merged
  return fillIn(merged, { source: VARIABLE, values: { standalone: checkOption('standalone', text, VARIABLE) } })
}

/** Throws `CONFIG_INVALID` if the setting is not a boolean. */
export const asksForStandalone = ({ values, sources }: Merged): boolean =>
  checkOption('standalone', values.standalone, sources.get('standalone')) === true

/** The setting is harmless beside sentinels, but would hide a later mistake in the address. */
export const standaloneWarnings = (merged: Merged): string[] =>
  asksForStandalone(merged) && merged.values.sentinels
    ? [
        `This client has sentinels, so it ignores ${placeOf('standalone', merged.sources.get('standalone') ?? 'options')} ` +
          'and keeps all its guarantees. Set standalone only for development and tests.',
      ]
    : []
