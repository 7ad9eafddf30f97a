import type { Json } from '../kustomize/json.js'

/** Why a value of another chart is refused. */
export interface Refusal {
  /** The reason, and what to do instead. */
  readonly reason: string
  /**
   * Settings that describe what this chart does anyway, and so are accepted. A mapping matches any part of itself, and one
   * that turns a feature off matches whatever else the feature is given.
   */
  readonly accepts?: readonly Json[]
  /** Settings, mostly bitnami's defaults, that the chart can leave out without harm. The notes list them as not applied. */
  readonly notes?: readonly Json[]
  /** By switch, a setting that describes what the chart does while that switch is on. */
  readonly acceptsWith?: Readonly<Record<string, Json>>
  /** The switch without which the value has no effect in either chart. */
  readonly onlyWith?: string
}

/** Stands for every setting. */
export const ANY = '*'

/** Marks a setting for {@link Refusal.notes}. */
class Noted {
  readonly setting: Json
  constructor(setting: Json) {
    this.setting = setting
  }
}

const noted = (setting: Json): Noted => new Noted(setting)

/** Marks the settings for {@link Refusal.acceptsWith}. */
class Switched {
  readonly settings: Readonly<Record<string, Json>>
  constructor(path: string, setting: Json) {
    this.settings = { [path]: setting }
  }
}

type Row = readonly [paths: string, reason: string, ...settings: (Json | Noted | Switched)[]]

/** Expands `{a,b}.c` to `a.c` and `b.c`. */
export const expand = (pattern: string): string[] => {
  const [, before, choices, after] = /^(.*?)\{([^{}]*)\}(.*)$/.exec(pattern) ?? []
  return choices === undefined ? [pattern] : choices.split(',').flatMap((one) => expand(`${before}${one}${after}`))
}

const POD_KEYS = expand(
  '{podLabels,podAnnotations,nodeSelector,tolerations,affinity,topologySpreadConstraints,priorityClassName,schedulerName,hostAliases,extraEnvVars,extraEnvVarsCM,extraEnvVarsSecret,extraVolumes,extraVolumeMounts,initContainers,sidecars}',
)
const PDB_KEYS = expand('pdb.{create,minAvailable,maxUnavailable}')

const moved = (from: string, to: string, keys: readonly string[]): [string, string[]][] =>
  expand(from).flatMap((group) => keys.map((key): [string, string[]] => [group + key, expand(to + key)]))

/**
 * Values of bitnami's redis chart, and a few of other charts, that this chart accepts under another name: each path with
 * the values that it sets. Values with the same name in both charts need no entry.
 */
export const RENAMED: ReadonlyMap<string, readonly string[]> = new Map([
  ['global.redis.password', ['auth.password']],
  ['tls.certificatesSecret', ['tls.existingSecret']],
  ['metrics.serviceMonitor.relabellings', ['metrics.serviceMonitor.relabelings']],
  ['imagePullSecrets', ['image.pullSecrets']],
  ['resources', ['replica.resources']],
  ...moved('master.', 'replica.', [...POD_KEYS, ...PDB_KEYS, 'resources', 'configuration']),
  ...moved('', '{replica,sentinel}.', [...POD_KEYS, ...PDB_KEYS]),
  ...moved('{master,replica}.', '', ['podAntiAffinityPreset', 'persistence.size', 'persistence.storageClass']),
  ...moved(
    '{master,replica,sentinel}.',
    '',
    expand('serviceAccount.{create,name,annotations,automountServiceAccountToken}'),
  ),
  ...moved('{master,replica}.', 'serviceAccount.', ['automountServiceAccountToken']),
  ...moved(
    'sentinel.',
    '',
    expand(
      'externalAccess.{enabled,service.type,service.annotations,service.loadBalancerClass,service.loadBalancerSourceRanges}',
    ),
  ),
])

const OFF = { enabled: false }

const FIXED_PROBES = 'the probes are fixed, so that they never restart a server that is loading or resyncing'
const FIXED_SERVICES =
  'pods announce the addresses of these Services, so they are fixed; add another Service with extraDeploy'
const RESTRICTED =
  'pods always meet the restricted Pod Security Standard; if the namespace assigns user IDs, set userAssigned.enabled instead'
const ONE_IMAGE = 'sentinels run the image of Redis; set image'
const ONE_AT_A_TIME = 'pods are replaced one at a time, so that the master can hand over'
const ONE_ENDPOINT = 'the ServiceMonitor has one plain HTTP endpoint; add another with extraDeploy'

/** The row of a probe, with bitnami's default timing. */
const probe = (
  paths: string,
  enabled: boolean | typeof ANY,
  delay: number,
  period: number,
  timeout: number,
  failures: number,
): Row => [
  paths,
  FIXED_PROBES,
  noted({
    enabled,
    initialDelaySeconds: delay,
    periodSeconds: period,
    timeoutSeconds: timeout,
    successThreshold: 1,
    failureThreshold: failures,
  }),
]

const USER = {
  enabled: true,
  runAsNonRoot: true,
  runAsUser: 999,
  runAsGroup: 999,
  seccompProfile: { type: 'RuntimeDefault' },
}
const POD_CONTEXT = { ...USER, fsGroup: 999, fsGroupChangePolicy: 'OnRootMismatch' }
const CONTAINER_CONTEXT = {
  ...USER,
  privileged: false,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
}
const BITNAMI_USER = { runAsUser: 1001, runAsGroup: 1001 }
/** bitnami's chart leaves the IDs to the namespace if they are null, or if the context is disabled. */
const NO_USER = { enabled: ANY, runAsUser: null, runAsGroup: null }

/** An entry for a group covers all values in it that have no entry. */
const ROWS: readonly Row[] = [
  [
    'enabled',
    "the chart was rendered although it is disabled; add `condition: ALIAS.enabled` to the dependency in the parent's Chart.yaml",
    true,
  ],
  [
    'architecture',
    'there are always replicas and sentinels; for clients without Sentinel support, set haproxy.enabled',
    'replication',
  ],
  [
    '{sentinel.enabled,sentinel.redisShutdownWaitFailover}',
    'sentinels always run, and a master always hands over before it stops',
    true,
  ],
  ['master.count', 'there is one master, chosen among replica.replicaCount pods', 1],
  ['global.security.allowInsecureImages', 'the chart does not restrict images', true, false],
  ['kubeVersion', "no template depends on the Kubernetes version; use Helm's --kube-version"],
  ['clusterDomain', 'pods read the cluster domain from their resolv.conf', 'cluster.local', noted(ANY)],
  [
    '{nameResolutionThreshold,nameResolutionTimeout}',
    'pods announce stable Services and do not wait for DNS',
    noted(ANY),
  ],
  ['configmapChecksumAnnotations', 'a changed configuration always restarts the pods', true],
  ['secretChecksumAnnotations', 'pods pick up a changed password without a restart', false, noted(true)],
  ['diagnosticMode', 'use `kubectl switchmaster fence redis-0` to keep a pod running without Redis', OFF],
  ['{image,sentinel.image}.debug', 'set loglevel in commonConfiguration', false],
  ['sentinel.image', ONE_IMAGE],
  ['sentinel.image.repository', ONE_IMAGE, noted('bitnami/redis-sentinel'), noted('bitnamilegacy/redis-sentinel')],
  ['sentinel.image.{registry,tag,pullPolicy}', ONE_IMAGE, noted(ANY)],
  ['auth.{usePasswordFiles,usePasswordFileFromSecret}', 'passwords are always mounted as files', true, noted(false)],
  [
    'auth.acl',
    'declare the users in auth.users, with their passwords in the keys NAME-password of auth.existingSecret',
    OFF,
  ],
  ['{existingConfigmap,configmap,redis}', 'write the lines of redis.conf in commonConfiguration'],
  ['{master,replica}.extraFlags', 'write these settings as lines in commonConfiguration'],
  [
    '{master,replica}.disableCommands',
    'no command is disabled by default; use ACL users or `rename-command` in commonConfiguration (restoring over existing data needs FLUSHALL)',
  ],
  [
    'sentinel.configuration',
    'pods write sentinel.conf themselves; set sentinel.downAfterMilliseconds and sentinel.failoverTimeout',
  ],
  [
    'sentinel.parallelSyncs',
    'all replicas follow a new master at once, so that one that is gone delays no other',
    10,
    noted(ANY),
  ],
  ['sentinel.getMasterTimeout', 'the pod scripts wait for a master for as long as it takes', noted(ANY)],
  [
    'sentinel.{automateClusterRecovery,replicaSyncCheck}',
    'the pod scripts always repair the cluster and check replication',
    true,
    noted(false),
  ],
  [
    '{master,replica,sentinel}.{command,args,preExecCmds,lifecycleHooks}',
    'the start and stop scripts perform the failover; use initContainers or sidecars',
  ],
  ['{master,replica,sentinel,metrics}.{customStartupProbe,customLivenessProbe,customReadinessProbe}', FIXED_PROBES],
  probe('master.startupProbe', false, 20, 5, 5, 5),
  probe('replica.startupProbe', ANY, 10, 10, 5, 22),
  probe('sentinel.startupProbe', true, 10, 10, 5, 22),
  probe('metrics.startupProbe', false, 10, 10, 5, 5),
  probe('{master,replica}.livenessProbe', true, 20, 5, 5, 5),
  probe('sentinel.livenessProbe', true, 20, 10, 5, 6),
  probe('metrics.livenessProbe', true, 10, 10, 5, 5),
  probe('{master,replica}.readinessProbe', true, 20, 5, 1, 5),
  probe('sentinel.readinessProbe', true, 20, 5, 1, 6),
  probe('metrics.readinessProbe', true, 5, 10, 1, 3),
  ['{master,replica,sentinel,metrics}.resourcesPreset', 'set resources instead of a preset', 'none', noted('nano')],
  [
    '{master,replica,sentinel}.podSecurityContext',
    RESTRICTED,
    POD_CONTEXT,
    new Switched('userAssigned.enabled', { ...POD_CONTEXT, ...NO_USER, fsGroup: null }),
    noted({ ...POD_CONTEXT, ...BITNAMI_USER, fsGroup: 1001, fsGroupChangePolicy: ANY }),
  ],
  [
    '{master,replica,sentinel,metrics}.containerSecurityContext',
    RESTRICTED,
    CONTAINER_CONTEXT,
    new Switched('userAssigned.enabled', { ...CONTAINER_CONTEXT, ...NO_USER }),
    noted({ ...CONTAINER_CONTEXT, ...BITNAMI_USER, readOnlyRootFilesystem: ANY }),
  ],
  [
    '{master,replica,sentinel}.terminationGracePeriodSeconds',
    'a master needs up to 60 seconds to hand over and save',
    60,
    noted(30),
  ],
  ['{master,replica,sentinel}.enableServiceLinks', 'pods find each other through Service variables', true],
  ['{master,replica}.kind', 'pods need the stable names of a StatefulSet', 'StatefulSet'],
  [
    '{master,replica}.updateStrategy',
    ONE_AT_A_TIME,
    { type: 'RollingUpdate' },
    noted({ type: 'RollingUpdate', rollingUpdate: ANY }),
  ],
  ['replica.podManagementPolicy', 'after an outage all pods must start at once', 'Parallel'],
  ['{master,replica}.minReadySeconds', 'the sentinels need 15 seconds to discover a restarted pod', 15, noted(0)],
  ['{master,replica}.revisionHistoryLimit', "the StatefulSets keep Kubernetes' default", 10],
  ['{master,replica}.shareProcessNamespace', 'the start script must be process 1 of its container', false],
  ['{master,replica}.dnsPolicy', "pods need the cluster's DNS", 'ClusterFirst'],
  ['{master,replica}.dnsConfig', 'the chart sets short DNS timeouts, because a slow lookup blocks a sentinel'],
  ['{master,replica}.podAffinityPreset', 'write the rule in replica.affinity and sentinel.affinity'],
  ['{master,replica}.nodeAffinityPreset', 'write the rule in replica.affinity and sentinel.affinity', { type: '' }],
  ['{master,replica,sentinel}.extraPodSpec', 'the chart cannot check arbitrary fields; use a post-renderer'],
  ['{master,replica,sentinel}.annotations', 'set commonAnnotations'],
  ['replica.autoscaling', 'scaling down can remove the master; set replica.replicaCount', OFF],
  ['{replica,sentinel}.externalMaster', 'set join to replicate from another cluster during a migration', OFF],
  [
    '{persistence,master.persistence,replica.persistence}.enabled',
    'Redis pods have volumes unless cache.enabled is true',
    true,
    new Switched('cache.enabled', false),
  ],
  ['sentinel.persistence.enabled', 'sentinels always keep their state on a volume', true, noted(false)],
  [
    '{master,replica,sentinel}.persistence.accessModes',
    'each pod has a separate ReadWriteOnce volume',
    ['ReadWriteOnce'],
  ],
  ['{master,replica,sentinel}.persistence.accessMode', 'each pod has a separate ReadWriteOnce volume', 'ReadWriteOnce'],
  ['{master,replica}.persistence.path', 'data is always in /data', '/data'],
  [
    '{master,replica,sentinel}.persistence',
    'only the size and the StorageClass of volumes can be set; use join or a backup to bring in existing data',
  ],
  [
    '{master,replica,sentinel}.persistentVolumeClaimRetentionPolicy',
    'volumes are always retained',
    OFF,
    { enabled: true, whenScaled: 'Retain', whenDeleted: 'Retain' },
  ],
  [
    '{master,replica,sentinel,metrics}.service.type',
    'set externalAccess.enabled for clients outside Kubernetes',
    'ClusterIP',
  ],
  [
    '{master.containerPorts,replica.containerPorts,master.service.ports,replica.service.ports,sentinel.service.ports}.redis',
    'the port of Redis is fixed',
    6379,
  ],
  [
    'sentinel.{containerPorts.sentinel,service.ports.sentinel,externalAccess.service.sentinelPort}',
    'the port of Sentinel is fixed',
    26379,
  ],
  ['sentinel.externalAccess.service.redisPort', 'the port of Redis is fixed', 6379],
  ['metrics.{containerPorts,service.ports}.http', 'the port of the exporter is fixed', 9121],
  ['{master,replica,sentinel,metrics}.service', FIXED_SERVICES],
  [
    '{master,replica,sentinel,metrics}.service.{externalTrafficPolicy,internalTrafficPolicy}',
    FIXED_SERVICES,
    'Cluster',
  ],
  ['{master,replica,sentinel}.service.sessionAffinity', FIXED_SERVICES, 'None'],
  ['{master,replica,sentinel}.service.nodePorts.{redis,sentinel}', 'set externalAccess.service.type to NodePort'],
  ['sentinel.service.headless.{annotations,extraPorts}', FIXED_SERVICES],
  ['master.service.portNames.redis', FIXED_SERVICES, 'redis', noted('tcp-redis')],
  ['metrics.service.enabled', 'the exporters have a Service if metrics.serviceMonitor.enabled is true', noted(ANY)],
  [
    'sentinel.service.createMaster',
    'set haproxy.enabled or roleLabels.enabled for a Service that leads to the master',
    false,
  ],
  ['sentinel.masterService', 'set haproxy.enabled or roleLabels.enabled for a Service that leads to the master', OFF],
  [
    'sentinel.externalAccess.service.{loadBalancerIP,loadBalancerIPAnnotaion}',
    'Redis and Sentinel have separate Services; put the addresses that they get in externalAccess.addresses',
  ],
  ['useExternalDNS', 'put DNS names in externalAccess.addresses and set useHostnames', OFF],
  ['serviceBindings', 'create the binding Secret with extraDeploy', OFF],
  ['podSecurityPolicy', 'Kubernetes 1.25 removed PodSecurityPolicy', OFF, { create: false }],
  ['rbac', 'Redis and sentinel pods need no permissions; add a Role for sidecars with extraDeploy', { create: false }],
  ['kubectl', 'no pod runs kubectl; roleLabels.enabled labels the master', noted(ANY)],
  ['volumePermissions', 'no container runs as root; fsGroup makes the volumes writable', OFF],
  ['sysctl', 'no container is privileged; set kernel parameters on the nodes', OFF],
  ['tls.authClients', 'clients authenticate with a password, not with a certificate', false],
  ['tls.autoGenerated', 'let cert-manager write the Secret named in tls.existingSecret', false],
  ['tls.dhParamsFilename', 'the servers use ECDHE, which needs no DH parameters'],
  [
    'metrics.{command,extraArgs,extraVolumes,extraVolumeMounts}',
    'configure the exporter with REDIS_EXPORTER_* variables in metrics.extraEnvVars',
  ],
  ['metrics.redisTargetHost', 'each exporter reads the server in its pod', 'localhost'],
  ['metrics.podLabels', 'the exporter runs in the Redis and sentinel pods; set podLabels under replica and sentinel'],
  [
    'metrics.podAnnotations',
    'the exporter runs in the Redis and sentinel pods; set podAnnotations under replica and sentinel',
    { 'prometheus.io/scrape': 'true', 'prometheus.io/port': '9121' },
  ],
  ['metrics.podMonitor', 'set metrics.serviceMonitor', OFF],
  ['metrics.serviceMonitor.port', ONE_ENDPOINT, 'metrics', noted('http-metrics')],
  ['metrics.serviceMonitor.{tlsConfig,podTargetLabels,additionalEndpoints}', ONE_ENDPOINT],
  ['metrics.serviceMonitor.{sampleLimit,targetLimit}', 'set these limits in Prometheus', false],
  ['replicas', 'set replica.replicaCount'],
  ['persistentVolume', 'set persistence.size and persistence.storageClass'],
  ['existingSecret', 'set auth.existingSecret'],
  ['redisPassword', 'set auth.password'],
  ['hardAntiAffinity', 'set podAntiAffinityPreset to hard', false],
]

const refusalOf = ([, reason, ...settings]: Row): Refusal => {
  const accepts = settings.filter((one): one is Json => !(one instanceof Noted || one instanceof Switched))
  const notes = settings.filter((one) => one instanceof Noted).map(({ setting }) => setting)
  const acceptsWith = settings.find((one) => one instanceof Switched)?.settings
  return {
    reason,
    ...(accepts.length > 0 && { accepts }),
    ...(acceptsWith && { acceptsWith }),
    ...(notes.length > 0 && { notes }),
  }
}

/** Values that this chart refuses unless they are empty, as patterns for {@link expand}. */
export const REFUSED: readonly (readonly [paths: string, refusal: Refusal])[] = ROWS.map((row) => [
  row[0],
  refusalOf(row),
])

/** {@link REFUSED} by single path. */
export const refusedByPath = (): Record<string, Refusal> =>
  Object.fromEntries(
    REFUSED.flatMap(([paths, refusal]) =>
      expand(paths).map((path) => {
        const group = /^(tls|metrics)(?=\.)|^auth(?=\.usePassword)/.exec(path)?.[0]
        return [path, group ? { ...refusal, onlyWith: `${group}.enabled` } : refusal]
      }),
    ),
  )
