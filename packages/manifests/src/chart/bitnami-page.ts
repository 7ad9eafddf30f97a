import type { Json } from '../kustomize/json.js'
import { toYaml } from '../yaml.js'
import { ANY, REFUSED, RENAMED } from './bitnami-values.js'
import type { ChartValue } from './chart-value.js'

/** Values of this chart that bitnami's does not have. Every other value has the same name and meaning in both. */
export const OWN_VALUES: RegExp =
  /^(allowUnsafeSettings|awaitSeconds|backup|cache|externalAccess|haproxy|join|persistence|podAntiAffinityPreset|roleLabels|userAssigned)\b|^networkPolicy\.(externalFrom|joinFrom)$|^auth\.(sentinelPassword|existingSecretSentinelPasswordKey|users)$|^sentinel\.(replicaCount|failoverHook|pod|nodeSelector|tolerations|affinity|topology|priority|scheduler|hostAliases|initContainers|sidecars|pdb)/

const code = (text: string): string => `\`${text}\``

const listed = (label: string, settings: readonly Json[] | undefined): string => {
  const texts = settings?.map((one) => (one === ANY ? ANY : toYaml(one, { flow: true }).replace(/\s+/g, ' ').trim()))
  return texts ? ` (${label}: ${texts.map(code).join(', ')})` : ''
}

const INTRODUCTION = `# Values of bitnami's redis chart

This table covers every value of bitnami's \`redis\` chart 23.1.1, and a few that other charts use.

- **same**: the value has the same name here. Defaults can differ; see values.yaml.
- **renamed**: the chart accepts the value and applies it to the one shown. Setting both differently is refused, but a value under
  \`master\` that has this chart's default gives way.
- **refused**: the chart fails with the reason shown, unless the value is empty or has a setting that is listed.
  - An **accepted** setting is what the chart does anyway.
  - A **noted** setting is not applied, and the notes of the release say so. \`${ANY}\` is any setting.
  - Any part of a listed mapping counts, and a feature that is off may have any other settings.
  - Nothing under \`tls\` or \`metrics\` is refused while that feature is off.
  - \`enabled: false\` is noted if the chart has no parent, because only a parent's \`condition\` reads it.

\`{a,b}.c\` means \`a.c\` and \`b.c\`. A row for a group covers the values in it that have no row. Sentinels run in separate
pods here, so \`replica.*\` does not apply to them: set the same keys under \`sentinel\`.

| Value | Here | Details |
|---|---|---|
`

/** Returns the text of BITNAMI.md, from the same tables that the chart's checks read. */
export const bitnamiPage = (values: readonly ChartValue[]): string => {
  const same = Map.groupBy(
    values.map(({ path }) => path).filter((path) => !OWN_VALUES.test(path)),
    (path) => (path.includes('.') ? path.slice(0, path.lastIndexOf('.') + 1) : ''),
  )
  const rows = [
    ...[...same.values()].map((paths) => [paths.map(code).join(', '), 'same', '']),
    ...[...RENAMED].map(([path, to]) => [code(path), 'renamed', to.map(code).join(' and ')]),
    ...REFUSED.map(([paths, { reason, accepts, acceptsWith = {}, notes }]) => [
      code(paths),
      'refused',
      reason +
        listed('accepted', accepts) +
        Object.entries(acceptsWith)
          .map(([path, one]) => listed(`accepted with ${code(path)}`, [one]))
          .join('') +
        listed('noted', notes),
    ]),
  ]
  return INTRODUCTION + rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('')
}
