# Values of the Switchmaster chart. BITNAMI.md maps the values of bitnami's redis chart to these.
# PREFIX is the prefix of all object names, by default the release name.
# Values marked (tpl) may contain Helm templates. A string is evaluated only if its template uses Helm's context, as in
# "{{ .Release.Name }}-auth", so templates for other tools (Vault, Prometheus) pass through unchanged.
# As a subchart, the chart also accepts `enabled`, for the dependency's `condition`.

# The namespace of all objects, instead of the release's. Fixed at install. (tpl)
namespaceOverride: ""

# Makes the prefix of all names RELEASE-nameOverride. A subchart uses its alias by default. Fixed at install. (tpl)
nameOverride: ""

# The prefix of all names, instead of the release name. Fixed at install. (tpl)
fullnameOverride: ""

# Labels for all objects and pods. They stay out of selectors and volume claim templates. (tpl)
commonLabels: {}

# Annotations for all objects and pods. (tpl)
commonAnnotations: {}

# Annotations for the Secret that holds auth.password. (tpl)
secretAnnotations: {}

# More objects to deploy with the release, each as a mapping or as a string of YAML. (tpl)
extraDeploy: []

global:
  # A registry for all images, such as mirror.example.com/docker. Overrides image.registry.
  imageRegistry: ""
  # Pull secrets for all pods, as [regcred] or [{name: regcred}]. (tpl)
  imagePullSecrets: []
  # The StorageClass of all volumes if persistence.storageClass is empty.
  storageClass: ""
  # The StorageClass of all volumes if global.storageClass is empty too.
  defaultStorageClass: ""
  compatibility:
    openshift:
      # force sets userAssigned.enabled; auto does so on OpenShift.
      adaptSecurityContext: disabled

image:
  # The image's registry. Empty means Docker Hub.
  registry: ""
  # The image of Redis and Sentinel. valkey/valkey works too.
  repository: redis
  # A tag with a version, so that all pods run the same one. Quote it.
  tag: "8.0"
  # Pins the image by digest (sha256:...).
  digest: ""
  # Always, IfNotPresent or Never.
  pullPolicy: IfNotPresent
  # Pull secrets in addition to global.imagePullSecrets. (tpl)
  pullSecrets: []

auth:
  # Requires passwords, from auth.existingSecret or auth.password. If false, any pod that reaches Redis has full access.
  enabled: true
  # If false, the sentinels have no password, which joining a cluster may need. An existing Secret then has an empty sentinel-password.
  sentinel: true
  # The administrator's password for Redis. Make it long and random, because the applications' passwords are derived from it.
  password: ""
  # The administrator's password for the sentinels. Empty means auth.password.
  sentinelPassword: ""
  # An existing Secret with the keys password and sentinel-password for the administrators, and program-password and listener-password for applications. (tpl)
  existingSecret: ""
  # The key of the Redis password in that Secret. Empty means password; bitnami's chart uses redis-password. (tpl)
  existingSecretPasswordKey: ""
  # The key of the Sentinel password. Empty means auth.existingSecretPasswordKey if that is set, else sentinel-password. (tpl)
  existingSecretSentinelPasswordKey: ""
  # Further ACL users, or more rules for shipped ones, as in billing: { redis: "~billing:*", sentinel: "" }. The password is in the key NAME-password of auth.existingSecret, or else in the field password.
  users: {}

tls:
  # Uses TLS for all connections. Clients need only the CA certificate.
  enabled: false
  # The Secret with the certificate, as cert-manager writes it. (tpl)
  existingSecret: redis-tls
  # The key of the certificate in that Secret. Empty means tls.crt.
  certFilename: ""
  # The key of the private key. Empty means tls.key.
  certKeyFilename: ""
  # The key of the CA certificate. Empty means ca.crt.
  certCAFilename: ""

# Lines for redis.conf. They override the chart's defaults; settings that would break failover are refused. (tpl)
commonConfiguration: ""

# Only warns of sizes and lines of redis.conf with which Redis would be OOMKilled or fail to start. For a release that already runs with them under Argo CD, or a server that is newer than the chart.
allowUnsafeSettings: false

# After so many seconds, the pods that are present start without the absent ones, which can lose data. Empty means that they wait for the pods that may have the newest data, or for `kubectl switchmaster recover`.
awaitSeconds: ""

persistence:
  # The size of each Redis pod's volume. Kubernetes cannot change it in an existing StatefulSet.
  size: 8Gi
  # The StorageClass of all volumes. Empty means the default class; "-" disables dynamic provisioning. Fixed at install.
  storageClass: ""

# With soft, two Redis pods or two sentinels share a node only if no other is schedulable. With hard they never do, and a pod stays Pending instead.
podAntiAffinityPreset: soft

replica:
  # The number of Redis pods, including the master.
  replicaCount: 3
  # More lines for redis.conf, after commonConfiguration. (tpl)
  configuration: ""
  # Requests and limits. The memory limit must be at least 64Mi. maxmemory, which covers the data and the replication backlog, defaults to 65% of it, or less below 171Mi. Avoid a CPU limit: throttling causes false failovers.
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi
  # Labels for the pods. (tpl)
  podLabels: {}
  # Annotations for the pods. (tpl)
  podAnnotations: {}
  # Labels that a node must have. (tpl)
  nodeSelector: {}
  # Node taints that the pods tolerate. The backup, HAProxy, role-labels and test pods use them too. (tpl)
  tolerations: []
  # Affinity rules. A podAntiAffinity here replaces the one of podAntiAffinityPreset if it selects these pods. (tpl)
  affinity: {}
  # Constraints that select these pods replace the default for zones. One for kubernetes.io/hostname also replaces the default for nodes. (tpl)
  topologySpreadConstraints: []
  # An existing PriorityClass.
  priorityClassName: ""
  # A scheduler other than the default.
  schedulerName: ""
  # Entries for the pods' /etc/hosts. (tpl)
  hostAliases: []
  # More environment variables for the redis container. (tpl)
  extraEnvVars: []
  # A ConfigMap with more environment variables. (tpl)
  extraEnvVarsCM: ""
  # A Secret with more environment variables. (tpl)
  extraEnvVarsSecret: ""
  # More volumes for the pods. (tpl)
  extraVolumes: []
  # More volume mounts for the redis container. (tpl)
  extraVolumeMounts: []
  # More init containers. (tpl)
  initContainers: []
  # More containers. Their outgoing traffic needs networkPolicy.extraEgress. (tpl)
  sidecars: []
  pdb:
    # Creates a PodDisruptionBudget. By default it allows one pod to be evicted at a time.
    create: true
    # The number or percentage of pods that must stay available.
    minAvailable: ""
    # The number or percentage of pods that may be unavailable.
    maxUnavailable: ""

sentinel:
  # The number of sentinel pods. Fixed at install, because each sentinel remembers the others.
  replicaCount: 3
  # Always the majority of the sentinels. 0 computes it; any other number is refused.
  quorum: 0
  # The master name that clients ask the sentinels for.
  masterSet: mymaster
  # How long the master may fail to reply before a sentinel considers it down.
  downAfterMilliseconds: 2500
  # The failover timeout in milliseconds. A split vote is repeated after twice this time.
  failoverTimeout: 10000
  # Runs the failover hook, which pauses the old master and repoints the replicas after a promotion.
  failoverHook: true
  persistence:
    # The size of each sentinel's volume. Raise it if your StorageClass has a minimum. Fixed at install.
    size: 64Mi
    # The StorageClass of the sentinels' volumes. Empty means persistence.storageClass.
    storageClass: ""
  # Requests and limits. Avoid a CPU limit: throttling causes false failovers.
  resources:
    requests:
      cpu: 50m
      memory: 64Mi
    limits:
      memory: 64Mi
  # Labels for the pods. (tpl)
  podLabels: {}
  # Annotations for the pods. (tpl)
  podAnnotations: {}
  # Labels that a node must have. (tpl)
  nodeSelector: {}
  # Node taints that the pods tolerate. (tpl)
  tolerations: []
  # Affinity rules. A podAntiAffinity here replaces the one of podAntiAffinityPreset if it selects these pods. (tpl)
  affinity: {}
  # Constraints that select these pods replace the default for zones. One for kubernetes.io/hostname also replaces the default for nodes. (tpl)
  topologySpreadConstraints: []
  # An existing PriorityClass.
  priorityClassName: ""
  # A scheduler other than the default.
  schedulerName: ""
  # Entries for the pods' /etc/hosts. (tpl)
  hostAliases: []
  # More environment variables for the sentinel container. (tpl)
  extraEnvVars: []
  # A ConfigMap with more environment variables. (tpl)
  extraEnvVarsCM: ""
  # A Secret with more environment variables. (tpl)
  extraEnvVarsSecret: ""
  # More volumes for the pods. (tpl)
  extraVolumes: []
  # More volume mounts for the sentinel container. (tpl)
  extraVolumeMounts: []
  # More init containers. (tpl)
  initContainers: []
  # More containers. Their outgoing traffic needs networkPolicy.extraEgress. (tpl)
  sidecars: []
  pdb:
    # Creates a PodDisruptionBudget. By default it allows one pod to be evicted at a time.
    create: true
    # The number or percentage of pods that must stay available.
    minAvailable: ""
    # The number or percentage of pods that may be unavailable.
    maxUnavailable: ""

serviceAccount:
  # Creates a ServiceAccount for the Redis, sentinel and backup pods.
  create: false
  # The ServiceAccount's name. Empty means PREFIX-redis if the chart creates it, else the namespace's default. (tpl)
  name: ""
  # Annotations for the ServiceAccount that the chart creates. (tpl)
  annotations: {}
  # Mounts the API token into the Redis and sentinel pods. Only sidecars can need it.
  automountServiceAccountToken: false

networkPolicy:
  # Creates NetworkPolicies. By default they admit only pods of this namespace with the label redis-client: "true".
  enabled: true
  # Admits clients from anywhere, without the label.
  allowExternal: false
  # Lets the Redis and sentinel pods connect to any address.
  allowExternalEgress: false
  # Admits clients from namespaces with these labels. (tpl)
  ingressNSMatchLabels: {}
  # Admits client pods with these labels: from the namespaces above, or from all if none is given. (tpl)
  ingressNSPodMatchLabels: {}
  # Required with externalAccess: its sources as the pods see them, often the nodes, such as [{ipBlock: {cidr: 10.0.0.0/16}}].
  externalFrom: []
  # Required with join: the old cluster's servers and their clients. [{podSelector: {}}] admits all pods of this namespace.
  joinFrom: []
  # More ingress rules for the Redis and sentinel pods. (tpl)
  extraIngress: []
  # More egress rules for the Redis and sentinel pods. (tpl)
  extraEgress: []
  metrics:
    # Lets any pod scrape the exporters. By default only pods with the label redis-monitoring: "true" may, from any namespace.
    allowExternal: false
    # Admits Prometheus from namespaces with these labels. (tpl)
    ingressNSMatchLabels: {}
    # Admits Prometheus pods with these labels. (tpl)
    ingressNSPodMatchLabels: {}

# Makes pods announce the DNS names of their Services instead of the IP addresses. TLS always does.
useHostnames: false

externalAccess:
  # Creates a Service per pod for clients outside Kubernetes. Needs networkPolicy.externalFrom.
  enabled: false
  # The address that each pod announces, such as {redis-0: "203.0.113.10:6379", sentinel-0: ...}. Set all or none.
  addresses: {}
  service:
    # LoadBalancer or NodePort.
    type: LoadBalancer
    # Annotations for these Services. (tpl)
    annotations: {}
    # The class of the load balancers.
    loadBalancerClass: ""
    # Required for load balancers: the clients', nodes' and pods' networks (CIDR). 0.0.0.0/0 admits everybody.
    loadBalancerSourceRanges: []

haproxy:
  # Adds the Service PREFIX-redis-haproxy, which leads to the master, for clients without Sentinel support. Not with TLS.
  enabled: false

roleLabels:
  # Adds the Services PREFIX-redis-rw and -ro, which select pods by a role label. Needs permission to patch pods. Not with TLS.
  enabled: false

metrics:
  # Runs an exporter beside each server on port 9121, and adds alerts and a Grafana dashboard.
  enabled: false
  image:
    # The image's registry. Empty means Docker Hub.
    registry: ""
    # The image of the exporter.
    repository: oliver006/redis_exporter
    # A tag with a version, so that all pods run the same one. Quote it.
    tag: v1.99.0
    # Pins the image by digest (sha256:...).
    digest: ""
    # Always, IfNotPresent or Never.
    pullPolicy: IfNotPresent
    # Pull secrets in addition to global.imagePullSecrets. (tpl)
    pullSecrets: []
  # Requests and limits of the exporter.
  resources:
    requests:
      cpu: 10m
      memory: 32Mi
    limits:
      memory: 64Mi
  # More environment variables for the exporter. They replace the chart's own of the same name. (tpl)
  extraEnvVars: []
  serviceMonitor:
    # Creates a ServiceMonitor for the Prometheus Operator. Needs metrics.enabled.
    enabled: false
    # The ServiceMonitor's namespace. Empty means that of the pods. (tpl)
    namespace: ""
    # Labels by which Prometheus selects the ServiceMonitor. (tpl)
    additionalLabels: {}
    # The scrape interval. Empty means Prometheus' default.
    interval: ""
    # The scrape timeout. Empty means Prometheus' default.
    scrapeTimeout: ""
    # Prefers the exporter's labels to the target's.
    honorLabels: false
    # More relabeling rules for the targets.
    relabelings: []
    # Relabeling rules for the samples.
    metricRelabelings: []
  prometheusRule:
    # Creates the alerts as a PrometheusRule. Needs metrics.enabled.
    enabled: false
    # The PrometheusRule's namespace. Empty means that of the pods. (tpl)
    namespace: ""
    # Labels by which Prometheus selects the PrometheusRule. (tpl)
    additionalLabels: {}
    # Rules in addition to the chart's alerts. (tpl)
    rules: []

backup:
  # Backs up a replica on a schedule, to a volume that outlives the release.
  enabled: false
  # The schedule in cron format.
  schedule: 17 3 * * *
  # The size of the backup volume.
  size: 16Gi
  # Requests and limits of the restore Job, which loads the whole data set into memory.
  restoreResources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi
  s3:
    # Also copies each backup to an S3 bucket. Implies backup.enabled.
    enabled: false
    # A Secret with BUCKET and rclone's RCLONE_CONFIG_S3_* variables. (tpl)
    existingSecret: redis-backup-s3

cache:
  # For data that can be rebuilt: evicts keys when full, uses emptyDir, and accepts writes without a replica. Fixed at install.
  enabled: false

userAssigned:
  # Leaves user and group IDs to the namespace, as OpenShift's restricted-v2 requires.
  enabled: false

# A sentinel of the cluster to migrate from, such as shop-redis:26379. Empty it after the migration.
join: ""
