import type { Json } from '../kustomize/json.js'

/** Why a value of another chart is refused. */
export interface Refusal {
  /** The reason, and what to do instead. */
  readonly reason: string
  /** Settings that describe what this chart does anyway, and so are accepted. A mapping matches by the keys that it has. */
  readonly accepts?: readonly Json[]
}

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

/** Values that this chart refuses unless they are empty. An entry for a group covers all values in it that have no entry. */
export const REFUSED: readonly (readonly [paths: string, reason: string, ...accepts: Json[]])[] = [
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
  ['clusterDomain', 'pods read the cluster domain from their resolv.conf', 'cluster.local'],
  ['{nameResolutionThreshold,nameResolutionTimeout}', 'pods announce stable Services and do not wait for DNS'],
  ['configmapChecksumAnnotations', 'a changed configuration always restarts the pods', true],
  ['secretChecksumAnnotations', 'pods pick up a changed password without a restart', false],
  ['diagnosticMode', 'use `kubectl switchmaster fence redis-0` to keep a pod running without Redis', OFF],
  ['{image,sentinel.image}.debug', 'set loglevel in commonConfiguration', false],
  ['sentinel.image', 'sentinels run the image of Redis; set image'],
  [
    'auth.sentinel',
    'sentinels require a password whenever Redis does; auth.sentinelPassword sets a separate one',
    true,
  ],
  ['auth.{usePasswordFiles,usePasswordFileFromSecret}', 'passwords are always mounted as files', true],
  ['auth.acl', 'write `user` lines in commonConfiguration', OFF],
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
  ['sentinel.parallelSyncs', 'replicas resync one at a time', 1],
  [
    'sentinel.{getMasterTimeout,automateClusterRecovery,replicaSyncCheck}',
    'the pod scripts always wait for a master, repair the cluster and check replication',
  ],
  [
    '{master,replica,sentinel}.{command,args,preExecCmds,lifecycleHooks}',
    'the start and stop scripts perform the failover; use initContainers or sidecars',
  ],
  [
    '{master,replica,sentinel,metrics}.{startupProbe,livenessProbe,readinessProbe,customStartupProbe,customLivenessProbe,customReadinessProbe}',
    'the probes are fixed, so that they never restart a server that is loading or resyncing',
  ],
  ['{master,replica,sentinel,metrics}.resourcesPreset', 'set resources instead of a preset', 'none'],
  [
    '{master.podSecurityContext,replica.podSecurityContext,master.containerSecurityContext,replica.containerSecurityContext,sentinel.containerSecurityContext,metrics.containerSecurityContext}',
    'pods always meet the restricted Pod Security Standard; set userAssigned.enabled if the namespace assigns user IDs',
  ],
  [
    '{master,replica,sentinel}.terminationGracePeriodSeconds',
    'a master needs up to 60 seconds to hand over and save',
    60,
  ],
  ['{master,replica,sentinel}.enableServiceLinks', 'pods find each other through Service variables', true],
  ['{master,replica}.kind', 'pods need the stable names of a StatefulSet', 'StatefulSet'],
  [
    '{master,replica}.updateStrategy',
    'pods are replaced one at a time, so that the master can hand over',
    { type: 'RollingUpdate' },
  ],
  ['replica.podManagementPolicy', 'after an outage all pods must start at once', 'Parallel'],
  ['{master,replica}.minReadySeconds', 'the sentinels need 15 seconds to discover a restarted pod', 15],
  ['{master,replica}.revisionHistoryLimit', "the StatefulSets keep Kubernetes' default", 10],
  ['{master,replica}.shareProcessNamespace', 'the start script must be process 1 of its container', false],
  [
    '{master,replica}.{dnsPolicy,dnsConfig}',
    'the chart sets short DNS timeouts, because a slow lookup blocks a sentinel',
  ],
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
  ],
  ['sentinel.persistence.enabled', 'sentinels always keep their state on a volume', true],
  [
    '{master,replica,sentinel}.persistence.accessModes',
    'each pod has a separate ReadWriteOnce volume',
    ['ReadWriteOnce'],
  ],
  ['{master,replica}.persistence.path', 'data is always in /data', '/data'],
  [
    '{master,replica,sentinel}.persistence',
    'only the size and the StorageClass of volumes can be set; use join or a backup to bring in existing data',
  ],
  [
    '{master,replica,sentinel}.persistentVolumeClaimRetentionPolicy',
    'volumes are always retained',
    OFF,
    { whenScaled: 'Retain', whenDeleted: 'Retain' },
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
  [
    '{master,replica,sentinel,metrics}.service',
    'pods announce the addresses of these Services, so they are fixed; add another Service with extraDeploy',
  ],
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
  ['kubectl', 'no pod runs kubectl; roleLabels.enabled labels the master'],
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
  [
    'metrics.{podLabels,podAnnotations}',
    'the exporter runs in the Redis and sentinel pods; set podLabels or podAnnotations under replica and sentinel',
  ],
  ['metrics.podMonitor', 'set metrics.serviceMonitor', OFF],
  [
    'metrics.serviceMonitor.{port,tlsConfig,podTargetLabels,additionalEndpoints}',
    'the ServiceMonitor has one plain HTTP endpoint; add another with extraDeploy',
  ],
  ['metrics.serviceMonitor.{sampleLimit,targetLimit}', 'set these limits in Prometheus', false],
  ['replicas', 'set replica.replicaCount'],
  ['persistentVolume', 'set persistence.size and persistence.storageClass'],
  ['existingSecret', 'set auth.existingSecret'],
  ['redisPassword', 'set auth.password'],
  ['hardAntiAffinity', 'set podAntiAffinityPreset to hard', false],
]

/** {@link REFUSED} by single path. */
export const refusedByPath = (): Record<string, Refusal> =>
  Object.fromEntries(
    REFUSED.flatMap(([paths, reason, ...accepts]) =>
      expand(paths).map((path) => [path, accepts.length === 0 ? { reason } : { reason, accepts }]),
    ),
  )
