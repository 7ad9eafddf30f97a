apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
spec:
  replicas: 3
  serviceName: sentinel-headless
  # All at once: after an outage the master may be any of them, and must not wait for the others.
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate }
  # Until the sentinels know this pod, and their connections to it were closed once (scripts/sentinel-links.sh).
  minReadySeconds: 15
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
  template:
    metadata:
      labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # A name that nobody answers for holds a server up for two seconds and not for ten.
      dnsConfig:
        options: [{ name: ndots, value: "2" }, { name: timeout, value: "1" }, { name: attempts, value: "2" }]
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
        # A node gets a second pod only when every other has one. Without Honor, a tainted node such as the control plane would
        # count as one that has none, and a cluster with fewer workers than pods would not schedule.
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel }
      containers:
        - name: sentinel
          image: redis:8.0
          imagePullPolicy: IfNotPresent
          command: [sh, /scripts/sentinel-start.sh]
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } }
            # clusterip: the address of the pod's own Service. hostnames: that Service's name.
            - { name: ANNOUNCE, value: clusterip }
            - name: MEMORY_LIMIT_BYTES
              # 0 is what Kubernetes stores for no divisor. Without it and apiVersion above, two field managers would conflict.
              valueFrom: { resourceFieldRef: { containerName: sentinel, resource: limits.memory, divisor: "0" } }
            - { name: SWITCHMASTER_NODE_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } } }
            - name: SWITCHMASTER_CPU_MILLICORES
              valueFrom: { resourceFieldRef: { containerName: sentinel, resource: limits.cpu, divisor: 1m } }
          ports: [{ name: sentinel, containerPort: 26379 }]
          lifecycle:
            preStop: { exec: { command: [sh, /scripts/sentinel-prestop.sh] } }
          # Tells what a sentinel waits for, and costs nothing once it serves. An hour long, for a restart would not help it.
          startupProbe:
            exec: { command: [sh, /scripts/probe.sh, ready] }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1800
          livenessProbe:
            exec: { command: [sh, /scripts/probe.sh, alive] }
            initialDelaySeconds: 10
            periodSeconds: 20
            # On a node that is short of CPU, the probe's own processes take seconds, and a restart would add to the load.
            timeoutSeconds: 18
            failureThreshold: 3
          # A sentinel listens once it knows a master. Not CKQUORUM: all of them would leave the Service at once, just
          # when clients need them.
          readinessProbe:
            tcpSocket: { port: sentinel }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          # No limit of CPU: a sentinel that is throttled takes living masters for dead.
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 64Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: run, mountPath: /run/switchmaster }
            - { name: run, mountPath: /tmp }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
      volumes:
        # In memory, as passwords and keys are in there.
        - { name: run, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
        # Sentinel executes a notification-script directly. 365 is 0555.
        - name: scripts
          projected:
            defaultMode: 365
            sources: [{ configMap: { name: redis-core-scripts } }, { configMap: { name: redis-scripts } }]
        - name: config
          projected:
            sources: [{ configMap: { name: redis-config } }, { configMap: { name: redis-switches, optional: true } }]
        # Optional, so that a pod without it can say what is missing. 288 is 0440, for readers of YAML that know no octal.
        - { name: auth, secret: { secretName: redis-auth, optional: true, defaultMode: 288 } }
  # With everything that Kubernetes would add to it, or `kubectl apply` found something to change each time.
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 64Mi } }
        volumeMode: Filesystem
      status: { phase: Pending }
