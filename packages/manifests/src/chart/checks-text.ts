import { DATA_FORMATS, FIRST_OF_VALKEY, LAST_SHARED } from '../cluster/data-formats.js'
import { REFUSALS } from '../cluster/refusals.js'
import { OWN_LABELS } from '../options/label-checks.js'
import { EXCLUDE_EACH_OTHER } from '../options/overlays.js'
import { INSTANCE } from '../options/own-labels.js'
import { FOREIGN } from './foreign-values.js'
import { SWITCHES } from './switches.js'
import type { ChartValue } from './values.js'

const define = (name: string, text: string): string => `{{- define "switchmaster.${name}" -}}\n${text}\n{{- end }}\n`

const list = (items: readonly string[]): string => JSON.stringify(items, null, 2)

/** The sentences of the loader: with `include`, and a list of the words in them. */
const sentences = (): string[] =>
  Object.entries(REFUSALS).map(([name, say]) => {
    const words = Array.from({ length: say.length }, (_, index) => `{{ index . ${index} }}`)
    return define(`says.${name}`, say(...words))
  })

/** What the checks of the chart (`_checks.tpl` and those beside it) have to know of the manifests. */
export const checksText = (values: readonly ChartValue[]): string => {
  const exclusions = EXCLUDE_EACH_OTHER.map(({ names, why }) => {
    const conditions = names.map((name) => SWITCHES[name] ?? 'false')
    const [one, other] = conditions.map((condition) => condition.replace('.Values.', ''))
    return `{{- if and ${conditions.join(' ')} }}\n- ${one} and ${other} exclude each other: ${why}\n{{- end }}`
  })
  const forms = values.flatMap(({ path, form }) => {
    if (form === undefined) return []
    const value = `.Values.${path}`
    // Never the value of a password.
    const shown = path.startsWith('auth.') ? path : `${path} is {{ ${value} | quote }}`
    return [
      `{{- if not (regexMatch ${JSON.stringify(form.pattern)} (toString ${value})) }}\n- ${shown}: ${form.otherwise}\n{{- end }}`,
    ]
  })
  return [
    define('values.known', list(values.map(({ path }) => path))),
    define('values.foreign', JSON.stringify(FOREIGN, null, 2)),
    define('labels.own', list([...OWN_LABELS, INSTANCE])),
    define('exclusions', exclusions.join('\n')),
    define('forms', forms.join('\n')),
    define(
      'formats',
      JSON.stringify({ known: DATA_FORMATS, firstOfValkey: FIRST_OF_VALKEY, lastShared: LAST_SHARED }, null, 2),
    ),
    ...sentences(),
  ].join('\n')
}
