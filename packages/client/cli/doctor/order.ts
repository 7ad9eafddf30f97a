import type { Finding, Severity } from './check.js'

const SEVERITIES: readonly Severity[] = ['critical', 'warning', 'note']

const MISSING_REPLICAS = ['replica-gone', 'replica-unlinked']

/** The findings that can be the cause of each finding. */
const CAUSES: Readonly<Record<string, readonly string[]>> = {
  'durable-lacks-replicas': MISSING_REPLICAS,
  'failure-stops-writes': ['replica-gone', 'sentinel-gone', 'sentinel-cannot-reach'],
  'no-replica': ['sentinel-cannot-reach'],
  'no-spare-sentinel': ['sentinel-gone'],
  'protection-reduced': MISSING_REPLICAS,
  'quorum-too-high': ['sentinel-gone'],
  'replica-unlinked': ['masterauth-missing', 'masterauth-rejected'],
}

const causesOf = ({ code, found }: Finding): readonly string[] =>
  code === 'writes-refused' && found.includes('NOREPLICAS') ? MISSING_REPLICAS : (CAUSES[code] ?? [])

/** Sentinels that the master has never accepted know no other server, so these findings would give wrong advice. */
const UNDISCOVERED = ['no-replica', 'majority-missing', 'quorum-too-high', 'sentinel-cannot-reach']

/** Puts the most severe findings first, each behind its causes. */
export const causesFirst = (findings: readonly Finding[]): Finding[] => {
  const withCode = (wanted: string): Finding[] => findings.filter(({ code }) => code === wanted)
  const withCauses = (finding: Finding): Finding[] => [
    ...causesOf(finding).flatMap(withCode).flatMap(withCauses),
    finding,
  ]
  const sorted = SEVERITIES.flatMap((severity) => findings.filter((finding) => finding.severity === severity))
  const isUndiscovered = withCode('sentinel-auth-fails').length > 0 && withCode('no-replica').length > 0
  return [...new Set(sorted.flatMap(withCauses))].filter(({ code }) => !(isUndiscovered && UNDISCOVERED.includes(code)))
}
