import type { ImageParts } from '../kustomize/images.js'
import { type ChartValue, imageValues, OBJECT_NAME, SIZE } from './chart-value.js'

const OBJECTS = { items: { type: 'object' } }
const LABELS = { initially: {}, map: 'labels', templated: true } as const
const DURATION = { pattern: '^([0-9]+(ms|[smhdwy]))*$', otherwise: 'write a duration, like 30s' }

const SELECTOR = {
  type: 'object',
  additionalProperties: false,
  properties: { matchLabels: { additionalProperties: { type: 'string' } }, matchExpressions: { type: 'array' } },
}

/** The `from` of a NetworkPolicy. Kubernetes would drop a misspelled key, and a selector without it matches every pod. */
const PEERS = {
  items: {
    type: 'object',
    minProperties: 1,
    additionalProperties: false,
    properties: { podSelector: SELECTOR, namespaceSelector: SELECTOR, ipBlock: { type: 'object', required: ['cidr'] } },
  },
}

const external = (field: string): string[] =>
  ['redis', 'sentinel'].map((set) => `Service/${set}-0-external/spec/${field}`)

const NETWORK: readonly ChartValue[] = [
  {
    path: 'networkPolicy.enabled',
    description:
      'Creates NetworkPolicies. By default they admit only pods of this namespace with the label redis-client: "true".',
    initially: true,
  },
  {
    path: 'networkPolicy.allowExternal',
    description: 'Admits clients from anywhere, without the label.',
    initially: false,
  },
  {
    path: 'networkPolicy.allowExternalEgress',
    description: 'Lets the Redis and sentinel pods connect to any address.',
    initially: false,
  },
  {
    path: 'networkPolicy.ingressNSMatchLabels',
    description: 'Admits clients from namespaces with these labels.',
    ...LABELS,
  },
  {
    path: 'networkPolicy.ingressNSPodMatchLabels',
    description: 'Admits client pods with these labels: from the namespaces above, or from all if none is given.',
    ...LABELS,
  },
  {
    path: 'networkPolicy.externalFrom',
    description:
      'Required with externalAccess: its sources as the pods see them, often the nodes, such as [{ipBlock: {cidr: 10.0.0.0/16}}].',
    initially: [],
    allows: PEERS,
  },
  {
    path: 'networkPolicy.joinFrom',
    description:
      "Required with join: the old cluster's servers and their clients. [{podSelector: {}}] admits all pods of this namespace.",
    initially: [],
    allows: PEERS,
  },
  {
    path: 'networkPolicy.extraIngress',
    description: 'More ingress rules for the Redis and sentinel pods.',
    initially: [],
    allows: OBJECTS,
    templated: true,
  },
  {
    path: 'networkPolicy.extraEgress',
    description: 'More egress rules for the Redis and sentinel pods.',
    initially: [],
    allows: OBJECTS,
    templated: true,
  },
  {
    path: 'networkPolicy.metrics.allowExternal',
    description:
      'Lets any pod scrape the exporters. By default only pods with the label redis-monitoring: "true" may, from any namespace.',
    initially: false,
  },
  {
    path: 'networkPolicy.metrics.ingressNSMatchLabels',
    description: 'Admits Prometheus from namespaces with these labels.',
    ...LABELS,
  },
  {
    path: 'networkPolicy.metrics.ingressNSPodMatchLabels',
    description: 'Admits Prometheus pods with these labels.',
    ...LABELS,
  },
  {
    path: 'useHostnames',
    description: 'Makes pods announce the DNS names of their Services instead of the IP addresses. TLS always does.',
    initially: false,
  },
  {
    path: 'externalAccess.enabled',
    description: 'Creates a Service per pod for clients outside Kubernetes. Needs networkPolicy.externalFrom.',
    initially: false,
  },
  {
    path: 'externalAccess.addresses',
    description:
      'The address that each pod announces, such as {redis-0: "203.0.113.10:6379", sentinel-0: ...}. Set all or none.',
    initially: {},
    allows: { additionalProperties: { type: 'string' } },
  },
  {
    path: 'externalAccess.service.type',
    description: 'LoadBalancer or NodePort.',
    at: external('type'),
    initially: 'LoadBalancer',
    allows: { enum: ['LoadBalancer', 'NodePort'] },
  },
  {
    path: 'externalAccess.service.annotations',
    description: 'Annotations for these Services.',
    initially: {},
    map: 'annotations',
    templated: true,
  },
  {
    path: 'externalAccess.service.loadBalancerClass',
    description: 'The class of the load balancers.',
    at: external('loadBalancerClass'),
    initially: '',
  },
  {
    path: 'externalAccess.service.loadBalancerSourceRanges',
    description:
      "Required for load balancers: the clients', nodes' and pods' networks (CIDR). 0.0.0.0/0 admits everybody.",
    at: external('loadBalancerSourceRanges'),
    initially: [],
    allows: { items: { type: 'string' } },
  },
  {
    path: 'haproxy.enabled',
    description:
      'Adds the Service PREFIX-redis-haproxy, which leads to the master, for clients without Sentinel support. Not with TLS.',
    initially: false,
  },
  {
    path: 'roleLabels.enabled',
    description:
      'Adds the Services PREFIX-redis-rw and -ro, which select pods by a role label. Needs permission to patch pods. Not with TLS.',
    initially: false,
  },
]

const metrics = (exporter: ImageParts): ChartValue[] => [
  {
    path: 'metrics.enabled',
    description: 'Runs an exporter beside each server on port 9121, and adds alerts and a Grafana dashboard.',
    initially: false,
  },
  ...imageValues('metrics.image', exporter, 'The image of the exporter.'),
  {
    path: 'metrics.resources',
    description: 'Requests and limits of the exporter.',
    at: ['redis', 'sentinel'].map((set) => `StatefulSet/${set}/spec/template/spec/containers/exporter/resources`),
  },
  {
    path: 'metrics.extraEnvVars',
    description: "More environment variables for the exporter. They replace the chart's own of the same name.",
    initially: [],
    allows: { items: { type: 'object', required: ['name'] } },
    templated: true,
  },
  {
    path: 'metrics.serviceMonitor.enabled',
    description: 'Creates a ServiceMonitor for the Prometheus Operator. Needs metrics.enabled.',
    initially: false,
  },
  {
    path: 'metrics.serviceMonitor.namespace',
    description: "The ServiceMonitor's namespace. Empty means that of the pods.",
    initially: '',
    templated: true,
  },
  {
    path: 'metrics.serviceMonitor.additionalLabels',
    description: 'Labels by which Prometheus selects the ServiceMonitor.',
    ...LABELS,
  },
  {
    path: 'metrics.serviceMonitor.interval',
    description: "The scrape interval. Empty means Prometheus' default.",
    initially: '',
    form: DURATION,
  },
  {
    path: 'metrics.serviceMonitor.scrapeTimeout',
    description: "The scrape timeout. Empty means Prometheus' default.",
    initially: '',
    form: DURATION,
  },
  {
    path: 'metrics.serviceMonitor.honorLabels',
    description: "Prefers the exporter's labels to the target's.",
    initially: false,
  },
  {
    path: 'metrics.serviceMonitor.relabelings',
    description: 'More relabeling rules for the targets.',
    initially: [],
    allows: OBJECTS,
  },
  {
    path: 'metrics.serviceMonitor.metricRelabelings',
    description: 'Relabeling rules for the samples.',
    initially: [],
    allows: OBJECTS,
  },
  {
    path: 'metrics.prometheusRule.enabled',
    description: 'Creates the alerts as a PrometheusRule. Needs metrics.enabled.',
    initially: false,
  },
  {
    path: 'metrics.prometheusRule.namespace',
    description: "The PrometheusRule's namespace. Empty means that of the pods.",
    initially: '',
    templated: true,
  },
  {
    path: 'metrics.prometheusRule.additionalLabels',
    description: 'Labels by which Prometheus selects the PrometheusRule.',
    ...LABELS,
  },
  {
    path: 'metrics.prometheusRule.rules',
    description: "Rules in addition to the chart's alerts.",
    initially: [],
    allows: OBJECTS,
    templated: true,
  },
]

const OPERATION: readonly ChartValue[] = [
  {
    path: 'backup.enabled',
    description: 'Backs up a replica on a schedule, to a volume that outlives the release.',
    initially: false,
  },
  {
    path: 'backup.schedule',
    description: 'The schedule in cron format.',
    at: ['CronJob/redis-backup/spec/schedule'],
    form: {
      pattern: '^@[a-z]+( [0-9a-z]+)?$|^([-*?,/0-9A-Za-z]+ +){4}[-*?,/0-9A-Za-z]+$',
      otherwise: 'write five cron fields, like "17 3 * * *"',
    },
  },
  {
    path: 'backup.size',
    description: 'The size of the backup volume.',
    at: ['PersistentVolumeClaim/redis-backup/spec/resources/requests/storage'],
    ...SIZE,
  },
  {
    path: 'backup.restoreResources',
    description: 'Requests and limits of the restore Job, which loads the whole data set into memory.',
    at: ['CronJob/redis-restore/spec/jobTemplate/spec/template/spec/containers/restore/resources'],
  },
  {
    path: 'backup.s3.enabled',
    description: 'Also copies each backup to an S3 bucket. Implies backup.enabled.',
    initially: false,
  },
  {
    path: 'backup.s3.existingSecret',
    description: "A Secret with BUCKET and rclone's RCLONE_CONFIG_S3_* variables.",
    initially: 'redis-backup-s3',
    form: OBJECT_NAME,
    templated: true,
  },
  {
    path: 'cache.enabled',
    description:
      'For data that can be rebuilt: evicts keys when full, uses emptyDir, and accepts writes without a replica. Fixed at install.',
    initially: false,
  },
  {
    path: 'userAssigned.enabled',
    description: "Leaves user and group IDs to the namespace, as OpenShift's restricted-v2 requires.",
    initially: false,
  },
  {
    path: 'join',
    description: 'A sentinel of the cluster to migrate from, such as shop-redis:26379. Empty it after the migration.',
    at: ['ConfigMap/redis-config/data/join'],
    initially: '',
    form: {
      pattern: '^$|^\\S+:[0-9]+$',
      otherwise: 'write the address of a sentinel with its port, like shop-redis:26379',
    },
  },
]

/** Returns the values for networking, monitoring, backups and the other optional features. */
export const featureValues = (exporter: ImageParts): ChartValue[] => [...NETWORK, ...metrics(exporter), ...OPERATION]
