import type { ImageParts } from '../kustomize/images.js'
import { MASTER_NAME } from '../options/checks.js'
import { LABEL, SERVICE } from '../options/kubernetes-names.js'
import { type ChartValue, imageValues, OBJECT_NAME, SIZE } from './chart-value.js'
import { featureValues } from './feature-values.js'
import { podValues } from './pod-values.js'
import { SECRETS } from './secret-values.js'

const NAME_FORM = { pattern: `^$|${LABEL.source}`, otherwise: 'use lower-case letters, digits and dashes' }

const claimSize = (set: string): string =>
  `StatefulSet/${set}/spec/volumeClaimTemplates/data/spec/resources/requests/storage`

// The names come first, because templates in later values may use them.
const NAMES: readonly ChartValue[] = [
  {
    path: 'namespaceOverride',
    description: "The namespace of all objects, instead of the release's. Fixed at install.",
    initially: '',
    form: NAME_FORM,
    templated: true,
  },
  {
    path: 'nameOverride',
    description:
      'Makes the prefix of all names RELEASE-nameOverride. A subchart uses its alias by default. Fixed at install.',
    initially: '',
    form: NAME_FORM,
    templated: true,
  },
  {
    path: 'fullnameOverride',
    description: 'The prefix of all names, instead of the release name. Fixed at install.',
    initially: '',
    form: {
      pattern: `^$|${SERVICE.source}`,
      otherwise: 'use lower-case letters, digits and dashes, and start with a letter',
    },
    templated: true,
  },
  {
    path: 'commonLabels',
    description: 'Labels for all objects and pods. They stay out of selectors and volume claim templates.',
    initially: {},
    map: 'labels',
    templated: true,
  },
  {
    path: 'commonAnnotations',
    description: 'Annotations for all objects and pods.',
    initially: {},
    map: 'annotations',
    templated: true,
  },
  {
    path: 'secretAnnotations',
    description: 'Annotations for the Secret that holds auth.password.',
    initially: {},
    map: 'annotations',
    templated: true,
  },
  {
    path: 'extraDeploy',
    description: 'More objects to deploy with the release, each as a mapping or as a string of YAML.',
    initially: [],
    allows: { items: { type: ['object', 'string'] } },
    templated: true,
  },
  {
    path: 'global.imageRegistry',
    description: 'A registry for all images, such as mirror.example.com/docker. Overrides image.registry.',
    initially: '',
  },
  {
    path: 'global.imagePullSecrets',
    description: 'Pull secrets for all pods, as [regcred] or [{name: regcred}].',
    initially: [],
    allows: { items: { type: ['object', 'string'], required: ['name'] } },
    templated: true,
  },
  {
    path: 'global.storageClass',
    description: 'The StorageClass of all volumes if persistence.storageClass is empty.',
    initially: '',
  },
  {
    path: 'global.defaultStorageClass',
    description: 'The StorageClass of all volumes if global.storageClass is empty too.',
    initially: '',
  },
  {
    path: 'global.compatibility.openshift.adaptSecurityContext',
    description: 'force sets userAssigned.enabled; auto does so on OpenShift.',
    initially: 'disabled',
    allows: { enum: ['auto', 'force', 'disabled', ''] },
  },
]

const SERVERS: readonly ChartValue[] = [
  {
    path: 'commonConfiguration',
    description:
      "Lines for redis.conf. They override the chart's defaults; settings that would break failover are refused.",
    initially: '',
    templated: true,
  },
  {
    path: 'allowUnsafeSettings',
    description:
      'Only warns of sizes and lines of redis.conf with which Redis would be OOMKilled or fail to start. For a release that already runs with them under Argo CD, or a server that is newer than the chart.',
    initially: false,
  },
  {
    path: 'awaitSeconds',
    description:
      'After so many seconds, the pods that are present start without the absent ones, which can lose data. Empty means that they wait for the pods that may have the newest data, or for `kubectl switchmaster recover`.',
    initially: '',
    allows: { type: ['integer', 'string', 'null'], minimum: 0, pattern: '^(0|[1-9][0-9]*)?$' },
  },
  {
    path: 'persistence.size',
    description: "The size of each Redis pod's volume. Kubernetes cannot change it in an existing StatefulSet.",
    at: [claimSize('redis')],
    ...SIZE,
  },
  {
    path: 'persistence.storageClass',
    description:
      'The StorageClass of all volumes. Empty means the default class; "-" disables dynamic provisioning. Fixed at install.',
    initially: '',
  },
  {
    path: 'podAntiAffinityPreset',
    description:
      'With soft, two Redis pods or two sentinels share a node only if no other is schedulable. With hard they never do, and a pod stays Pending instead.',
    initially: 'soft',
    allows: { enum: ['soft', 'hard'] },
  },
  {
    path: 'replica.replicaCount',
    description: 'The number of Redis pods, including the master.',
    at: ['StatefulSet/redis/spec/replicas'],
    allows: { minimum: 1, maximum: 10 },
  },
  {
    path: 'replica.configuration',
    description: 'More lines for redis.conf, after commonConfiguration.',
    initially: '',
    templated: true,
  },
  ...podValues('replica', 'redis'),
  {
    path: 'sentinel.replicaCount',
    description: 'The number of sentinel pods. Fixed at install, because each sentinel remembers the others.',
    at: ['StatefulSet/sentinel/spec/replicas', 'ConfigMap/redis-config/data/sentinels'],
    allows: { enum: [3, 5, 7, 9] },
  },
  {
    path: 'sentinel.quorum',
    description: 'Always the majority of the sentinels. 0 computes it; any other number is refused.',
    initially: 0,
    allows: { minimum: 0 },
  },
  {
    path: 'sentinel.masterSet',
    description: 'The master name that clients ask the sentinels for.',
    at: ['ConfigMap/redis-config/data/master-name'],
    form: { pattern: MASTER_NAME.source, otherwise: 'use up to 63 letters, digits, dots, dashes and underscores' },
  },
  {
    path: 'sentinel.downAfterMilliseconds',
    description: 'How long the master may fail to reply before a sentinel considers it down.',
    at: ['ConfigMap/redis-config/data/down-after-ms'],
    allows: { type: 'integer', minimum: 500, maximum: 300_000 },
  },
  {
    path: 'sentinel.failoverTimeout',
    description: 'The failover timeout in milliseconds. A split vote is repeated after twice this time.',
    at: ['ConfigMap/redis-config/data/failover-timeout-ms'],
    allows: { type: 'integer', minimum: 1_000, maximum: 3_600_000 },
  },
  {
    path: 'sentinel.failoverHook',
    description: 'Runs the failover hook, which pauses the old master and repoints the replicas after a promotion.',
    at: ['ConfigMap/redis-config/data/failover-hook'],
    allows: { type: 'boolean' },
  },
  {
    path: 'sentinel.persistence.size',
    description: "The size of each sentinel's volume. Raise it if your StorageClass has a minimum. Fixed at install.",
    at: [claimSize('sentinel')],
    ...SIZE,
  },
  {
    path: 'sentinel.persistence.storageClass',
    description: "The StorageClass of the sentinels' volumes. Empty means persistence.storageClass.",
    initially: '',
  },
  ...podValues('sentinel', 'sentinel'),
  {
    path: 'serviceAccount.create',
    description: 'Creates a ServiceAccount for the Redis, sentinel and backup pods.',
    initially: false,
  },
  {
    path: 'serviceAccount.name',
    description:
      "The ServiceAccount's name. Empty means PREFIX-redis if the chart creates it, else the namespace's default.",
    initially: '',
    form: OBJECT_NAME,
    templated: true,
  },
  {
    path: 'serviceAccount.annotations',
    description: 'Annotations for the ServiceAccount that the chart creates.',
    initially: {},
    map: 'annotations',
    templated: true,
  },
  {
    path: 'serviceAccount.automountServiceAccountToken',
    description: 'Mounts the API token into the Redis and sentinel pods. Only sidecars can need it.',
    initially: false,
  },
]

/** Returns every value of the chart, in the order of values.yaml. The images are those of the manifests. */
export const valuesOf = (server: ImageParts, exporter: ImageParts = server): readonly ChartValue[] => [
  ...NAMES,
  ...imageValues('image', server, 'The image of Redis and Sentinel. valkey/valkey works too.'),
  ...SECRETS,
  ...SERVERS,
  ...featureValues(exporter),
]
