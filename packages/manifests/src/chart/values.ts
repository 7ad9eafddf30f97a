import type { ImageParts } from '../kustomize/images.js'
import type { Json, JsonObject } from '../kustomize/json.js'
import { DIGEST, MASTER_NAME, QUANTITY } from '../options/checks.js'
import { SERVICE } from '../options/kubernetes-names.js'

/** A value of the chart. */
export interface ChartValue {
  /** `replica.replicaCount`. */
  readonly path: string
  /** A sentence for whoever sets it. */
  readonly says: string
  /** The places in the manifests that it fills. What stands in the first of them is its default. */
  readonly at?: readonly string[]
  /** The default where the manifests have none. */
  readonly initially?: Json
  /** What it may be beside what its default's type says, in the words of JSON schema. */
  readonly allows?: JsonObject
  /** What its text has to be like, and a sentence for one that is not: a schema would show the pattern alone. */
  readonly form?: { readonly pattern: string; readonly otherwise: string }
}

const POD = 'spec/template/spec'
const PASSWORD = { pattern: '^[ -~]{0,512}$', otherwise: 'it may have up to 512 printable ASCII characters' }

const ofPods = (group: string, set: string): ChartValue[] => [
  {
    path: `${group}.resources`,
    says: 'Requests and limits. Redis takes 65 % of the memory limit for data; a limit of CPU makes sentinels take living masters for dead.',
    at: [`StatefulSet/${set}/${POD}/containers/${set}/resources`],
  },
  {
    path: `${group}.nodeSelector`,
    says: 'Labels that a node has to have.',
    at: [`StatefulSet/${set}/${POD}/nodeSelector`],
    initially: {},
  },
  {
    path: `${group}.tolerations`,
    says: 'Taints of nodes that are tolerated.',
    at: [`StatefulSet/${set}/${POD}/tolerations`],
    initially: [],
  },
  {
    path: `${group}.priorityClassName`,
    says: 'A PriorityClass that is there.',
    at: [`StatefulSet/${set}/${POD}/priorityClassName`],
    initially: '',
  },
]

/** Every value of the chart. Those that bitnami's chart has as well have its names. `image` is that of the manifests. */
export const valuesOf = (image: ImageParts): readonly ChartValue[] => [
  {
    path: 'replica.replicaCount',
    says: 'Redis pods, the master among them.',
    at: ['StatefulSet/redis/spec/replicas', 'ConfigMap/redis-config/data/replicas'],
    allows: { minimum: 1, maximum: 10 },
  },
  ...ofPods('replica', 'redis'),
  {
    path: 'sentinel.replicaCount',
    says: 'Sentinel pods. Decided once: each sentinel counts the others that it knows.',
    at: ['StatefulSet/sentinel/spec/replicas', 'ConfigMap/redis-config/data/sentinels'],
    allows: { enum: [3, 5, 7, 9] },
  },
  {
    path: 'sentinel.quorum',
    says: 'Always the majority of the sentinels, so that it may be left out (0). Another number is refused.',
    initially: 0,
    allows: { minimum: 0 },
  },
  {
    path: 'sentinel.masterSet',
    says: 'What the sentinels call the master, and clients ask for.',
    at: ['ConfigMap/redis-config/data/master-name'],
    form: { pattern: MASTER_NAME.source, otherwise: 'use up to 63 letters, digits, dots, dashes and underscores' },
  },
  {
    path: 'sentinel.downAfterMilliseconds',
    says: 'How long a master may be silent before a sentinel calls it down.',
    at: ['ConfigMap/redis-config/data/down-after-ms'],
    allows: { type: 'integer', minimum: 500, maximum: 300_000 },
  },
  {
    path: 'sentinel.failoverTimeout',
    says: 'In milliseconds; a vote that was split is taken again after twice this time.',
    at: ['ConfigMap/redis-config/data/failover-timeout-ms'],
    allows: { type: 'integer', minimum: 1_000, maximum: 3_600_000 },
  },
  ...ofPods('sentinel', 'sentinel'),
  {
    path: 'persistence.size',
    says: "Of each redis pod's volume. Kubernetes lets nobody change it in a StatefulSet that is there.",
    at: [`StatefulSet/redis/spec/volumeClaimTemplates/data/spec/resources/requests/storage`],
    allows: { type: ['string', 'number'] },
    form: { pattern: QUANTITY.source, otherwise: 'write a quantity with its unit, like 10Gi' },
  },
  {
    path: 'persistence.storageClass',
    says: 'The StorageClass of every volume. Empty: that of the Kubernetes cluster.',
    at: [
      ...['redis', 'sentinel'].map((set) => `StatefulSet/${set}/spec/volumeClaimTemplates/data/spec/storageClassName`),
      'PersistentVolumeClaim/redis-backup/spec/storageClassName',
    ],
    initially: '',
  },
  {
    path: 'commonConfiguration',
    says: 'Lines for redis.conf of every redis pod. They win over those of the chart; what would break the cluster is refused by the pods.',
    at: ['ConfigMap/redis-config/data/redis.conf'],
    initially: '',
  },
  {
    path: 'join',
    says: 'A sentinel of the cluster that programs move over from, like shop-redis:26379. Afterwards empty again.',
    at: ['ConfigMap/redis-config/data/join'],
    initially: '',
    form: { pattern: '^$|:[0-9]+$', otherwise: 'write the address of a sentinel with its port, like shop-redis:26379' },
  },
  {
    path: 'auth.enabled',
    says: 'Whether there are passwords: existingSecret or password says them. False: whoever reaches the pods gets in.',
    initially: true,
  },
  {
    path: 'auth.password',
    says: 'The password of Redis.',
    initially: '',
    form: PASSWORD,
  },
  {
    path: 'auth.sentinelPassword',
    says: 'The password of the sentinels. Empty: that of Redis.',
    initially: '',
    form: PASSWORD,
  },
  {
    path: 'auth.existingSecret',
    says: 'A Secret that is there already, with the keys password and sentinel-password.',
    initially: '',
  },
  { path: 'tls.enabled', says: 'TLS for everything; clients need the certificate authority alone.', initially: false },
  {
    path: 'tls.existingSecret',
    says: 'With the keys ca.crt, tls.crt and tls.key, as cert-manager writes it.',
    initially: 'redis-tls',
    allows: { minLength: 1 },
  },
  {
    path: 'metrics.enabled',
    says: 'An exporter beside each server on port 9121, for pods with the label redis-monitoring: "true", and alerts.',
    initially: false,
  },
  {
    path: 'metrics.serviceMonitor.enabled',
    says: "A ServiceMonitor for Prometheus' operator. Needs metrics.enabled.",
    initially: false,
  },
  {
    path: 'metrics.serviceMonitor.additionalLabels',
    says: 'Labels by which Prometheus finds the ServiceMonitor.',
    initially: {},
  },
  {
    path: 'metrics.prometheusRule.enabled',
    says: "The alerts as a PrometheusRule for Prometheus' operator. Needs metrics.enabled.",
    initially: false,
  },
  {
    path: 'metrics.prometheusRule.additionalLabels',
    says: 'Labels by which Prometheus finds the PrometheusRule.',
    initially: {},
  },
  {
    path: 'podAntiAffinityPreset',
    says: 'hard: no two redis pods and no two sentinels on one node; a pod without such a node stays Pending. soft: where it can be.',
    initially: 'soft',
    allows: { enum: ['soft', 'hard'] },
  },
  { path: 'useHostnames', says: 'Pods announce the names of their Services, not the addresses.', initially: false },
  {
    path: 'haproxy.enabled',
    says: 'The Service redis-haproxy, which is always the master, for programs that know no Sentinel. Not with tls.',
    initially: false,
  },
  {
    path: 'roleLabels.enabled',
    says: 'The Services redis-rw and redis-ro, by a label on the pods, which takes permission to set it. Not with tls.',
    initially: false,
  },
  {
    path: 'userAssigned.enabled',
    says: "For namespaces that assign the user of every pod, as OpenShift's restricted-v2 does.",
    initially: false,
  },
  {
    path: 'cache.enabled',
    says: "For data that can be had again: evicts when full, on the node's own disk, writes without any replica.",
    initially: false,
  },
  {
    path: 'backup.enabled',
    says: 'Copies a replica each night to a volume of its own, which stays when the release goes.',
    initially: false,
  },
  { path: 'backup.schedule', says: 'When, as a CronJob has it.', at: ['CronJob/redis-backup/spec/schedule'] },
  {
    path: 'backup.size',
    says: 'Of the volume for backups.',
    at: ['PersistentVolumeClaim/redis-backup/spec/resources/requests/storage'],
    allows: { type: ['string', 'number'] },
    form: { pattern: QUANTITY.source, otherwise: 'write a quantity with its unit, like 10Gi' },
  },
  { path: 'backup.s3.enabled', says: 'Copies each backup into an S3 bucket as well.', initially: false },
  {
    path: 'backup.s3.existingSecret',
    says: 'Says which bucket, in the variables of rclone.',
    initially: 'redis-backup-s3',
  },
  {
    path: 'image.repository',
    says: 'The image of redis and sentinel. valkey/valkey is one, too.',
    initially: image.name,
  },
  {
    path: 'image.tag',
    says: 'With a version in it, or pods of one cluster may run different ones.',
    initially: image.tag,
    form: {
      pattern: '^$|[0-9]',
      otherwise: 'that is another image from time to time: write one with a version, like 8.0',
    },
  },
  {
    path: 'image.digest',
    says: 'sha256:... of the image.',
    initially: '',
    form: { pattern: `^$|${DIGEST.source}`, otherwise: 'write sha256: and 64 hexadecimal digits' },
  },
  {
    path: 'global.imageRegistry',
    says: 'In front of every image, for a mirror: mirror.example.com/docker.',
    initially: '',
  },
  {
    path: 'global.imagePullSecrets',
    says: 'Secrets with which images are pulled: - name: mine',
    initially: [],
    allows: { items: { type: 'object', required: ['name'] } },
  },
  { path: 'commonLabels', says: 'Labels for every object and pod.', initially: {} },
  {
    path: 'fullnameOverride',
    says: 'In front of every name, in the place of the name of the release.',
    initially: '',
    form: { pattern: `^$|${SERVICE.source}`, otherwise: 'use lower-case letters, digits and dashes, a letter first' },
  },
]
