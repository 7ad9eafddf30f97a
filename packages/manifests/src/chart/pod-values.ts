import { type ChartValue, OBJECT_NAME } from './chart-value.js'

const OBJECTS = { items: { type: 'object' } }
const NAMED = { items: { type: 'object', required: ['name'] } }
const COUNT_OR_PERCENT: Pick<ChartValue, 'initially' | 'allows' | 'form'> = {
  initially: '',
  allows: { type: ['integer', 'string'] },
  form: { pattern: '^([0-9]*|[0-9]{1,2}%|100%)$', otherwise: 'write a number of pods or a percentage up to 100%' },
}

/** Returns the values that the Redis pods and the sentinel pods both have. `set` is the name of their StatefulSet. */
export const podValues = (group: string, set: string): ChartValue[] => {
  const at = (path: string): string[] => [`StatefulSet/${set}/spec/template/spec/${path}`]
  const memory =
    set === 'redis'
      ? ' The memory limit must be at least 64Mi. maxmemory, which covers the data and the replication backlog, defaults to 65% of it, or less below 171Mi.'
      : ''
  const others = set === 'redis' ? ' The backup, HAProxy, role-labels and test pods use them too.' : ''
  const values: ChartValue[] = [
    {
      path: 'resources',
      description: `Requests and limits.${memory} Avoid a CPU limit: throttling causes false failovers.`,
      at: at(`containers/${set}/resources`),
    },
    { path: 'podLabels', description: 'Labels for the pods.', initially: {}, map: 'labels', templated: true },
    {
      path: 'podAnnotations',
      description: 'Annotations for the pods.',
      initially: {},
      map: 'annotations',
      templated: true,
    },
    {
      path: 'nodeSelector',
      description: 'Labels that a node must have.',
      at: at('nodeSelector'),
      initially: {},
      map: 'labels',
      templated: true,
    },
    {
      path: 'tolerations',
      description: `Node taints that the pods tolerate.${others}`,
      at: at('tolerations'),
      initially: [],
      allows: OBJECTS,
      templated: true,
    },
    {
      path: 'affinity',
      description:
        'Affinity rules. A podAntiAffinity here replaces the one of podAntiAffinityPreset if it selects these pods.',
      initially: {},
      allows: { propertyNames: { enum: ['nodeAffinity', 'podAffinity', 'podAntiAffinity'] } },
      templated: true,
    },
    {
      path: 'topologySpreadConstraints',
      description:
        'Constraints that select these pods replace the default for zones. One for kubernetes.io/hostname also replaces the default for nodes.',
      initially: [],
      allows: OBJECTS,
      templated: true,
    },
    {
      path: 'priorityClassName',
      description: 'An existing PriorityClass.',
      at: at('priorityClassName'),
      initially: '',
    },
    {
      path: 'schedulerName',
      description: 'A scheduler other than the default.',
      at: at('schedulerName'),
      initially: '',
    },
    {
      path: 'hostAliases',
      description: "Entries for the pods' /etc/hosts.",
      at: at('hostAliases'),
      initially: [],
      allows: OBJECTS,
      templated: true,
    },
    {
      path: 'extraEnvVars',
      description: `More environment variables for the ${set} container.`,
      initially: [],
      allows: NAMED,
      templated: true,
    },
    {
      path: 'extraEnvVarsCM',
      description: 'A ConfigMap with more environment variables.',
      initially: '',
      form: OBJECT_NAME,
      templated: true,
    },
    {
      path: 'extraEnvVarsSecret',
      description: 'A Secret with more environment variables.',
      initially: '',
      form: OBJECT_NAME,
      templated: true,
    },
    { path: 'extraVolumes', description: 'More volumes for the pods.', initially: [], allows: NAMED, templated: true },
    {
      path: 'extraVolumeMounts',
      description: `More volume mounts for the ${set} container.`,
      initially: [],
      allows: { items: { type: 'object', required: ['name', 'mountPath'] } },
      templated: true,
    },
    { path: 'initContainers', description: 'More init containers.', initially: [], allows: NAMED, templated: true },
    {
      path: 'sidecars',
      description: 'More containers. Their outgoing traffic needs networkPolicy.extraEgress.',
      initially: [],
      allows: NAMED,
      templated: true,
    },
    {
      path: 'pdb.create',
      description: 'Creates a PodDisruptionBudget. By default it allows one pod to be evicted at a time.',
      initially: true,
    },
    {
      path: 'pdb.minAvailable',
      description: 'The number or percentage of pods that must stay available.',
      ...COUNT_OR_PERCENT,
    },
    {
      path: 'pdb.maxUnavailable',
      description: 'The number or percentage of pods that may be unavailable.',
      ...COUNT_OR_PERCENT,
    },
  ]
  return values.map((value) => ({ ...value, path: `${group}.${value.path}` }))
}
