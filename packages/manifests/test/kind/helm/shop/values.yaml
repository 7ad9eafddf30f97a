# Values as a team brings them along from bitnami's redis chart.
global:
  defaultStorageClass: standard
  imagePullSecrets: [regcred]
  security: { allowInsecureImages: true }
  stage: test

cache:
  enabled: true
  architecture: replication
  auth:
    enabled: true
    sentinel: true
    existingSecret: "{{ .Release.Name }}-redis"
    existingSecretPasswordKey: redis-password
  commonLabels: { cost-center: 1234, pci: "no" }
  commonAnnotations: { owner: 'Team "Checkout"' }
  commonConfiguration: |-
    maxmemory-policy volatile-lru
  master:
    persistence: { enabled: true, size: 1Gi }
  replica:
    replicaCount: 3
    resources:
      requests: { cpu: 20m }
      limits: { memory: 256Mi }
    podAnnotations: { stage: "{{ .Values.global.stage }}" }
    podLabels: { tier: data }
    extraEnvVars: [{ name: TZ, value: UTC }]
    pdb: { create: true, minAvailable: 2 }
  sentinel:
    enabled: true
    quorum: 2
    downAfterMilliseconds: 10000
    resources:
      requests: { cpu: 10m }
  serviceAccount: { create: true, annotations: { example.com/role: backups } }
  networkPolicy:
    enabled: true
    allowExternal: false
    ingressNSMatchLabels: { team: checkout }
    metrics: { ingressNSMatchLabels: { kubernetes.io/metadata.name: monitoring } }
  metrics:
    enabled: true
    resources: { limits: { memory: 48Mi } }
  volumePermissions: { enabled: false }

queue:
  enabled: true
  auth: { password: queue-password }
  image: { pullPolicy: IfNotPresent }
  backup: { enabled: true, size: 1Gi }
  replica:
    persistence: { size: 2Gi }
    resources:
      requests: { cpu: 20m }
      limits: { memory: 256Mi }
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: In, values: [linux] }] }]
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: { matchLabels: { app.kubernetes.io/instance: "{{ .Release.Name }}-queue" } }
    extraVolumes: [{ name: notes, configMap: { name: "{{ .Release.Name }}-notes" } }]
    extraVolumeMounts: [{ name: notes, mountPath: /notes }]
    initContainers:
      - name: prepare
        image: redis:8.0
        command: ["true"]
        securityContext: &restricted { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    sidecars:
      - name: shipper
        image: redis:8.0
        command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
        securityContext: *restricted
  sentinel:
    downAfterMilliseconds: 10000
    persistence: { enabled: true, size: 100Mi }
    resources:
      requests: { cpu: 10m }
  extraDeploy:
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: "{{ .Release.Name }}-notes" }
      data: { migrated: "yes" }
