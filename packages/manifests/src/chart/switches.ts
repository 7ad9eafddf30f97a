/**
 * The condition under which the chart applies each overlay or component of the manifests. The chart's objects are then
 * the same as kustomize's with that component.
 */
export const SWITCHES: Readonly<Record<string, string>> = {
  hostnames: 'or .Values.useHostnames .Values.tls.enabled',
  tls: '.Values.tls.enabled',
  metrics: '.Values.metrics.enabled',
  haproxy: '.Values.haproxy.enabled',
  'role-labels': '.Values.roleLabels.enabled',
  'ha-zones': 'eq .Values.podAntiAffinityPreset "hard"',
  cache: '.Values.cache.enabled',
  backup: 'or .Values.backup.enabled .Values.backup.s3.enabled',
  'backup-s3': '.Values.backup.s3.enabled',
  'user-assigned': '.Values.userAssigned.enabled',
  external: '.Values.externalAccess.enabled',
  join: '.Values.join',
}

/** A switch that is always on together with another one. The conditions above agree with this table. */
export const IMPLIES: Readonly<Record<string, string>> = { tls: 'hostnames', 'backup-s3': 'backup' }
