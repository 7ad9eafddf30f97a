# The bootstrap pod: the first master and the first sentinel, in one network namespace.
# It carries the label of the sentinels and not that of the redis pods, since one controller alone can adopt it.
apiVersion: v1
kind: Pod
metadata:
  name: redis-master
  labels:
    name: redis-master
    redis-sentinel: "true"
    app.kubernetes.io/name: switchmaster
    app.kubernetes.io/component: sentinel
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 999
    runAsGroup: 999
    fsGroup: 999
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: master
      image: redis:8.0
      imagePullPolicy: IfNotPresent
      command: [sh, /scripts/redis.sh]
      env:
        - name: MASTER
          value: "true"
        # What `hostname -i` prints.
        - name: POD_IP
          valueFrom: { fieldRef: { fieldPath: status.podIP } }
      ports:
        - { name: redis, containerPort: 6379 }
      # A pod may wait for its master as long as it takes: liveness counts from the moment it has started.
      startupProbe:
        tcpSocket: { port: redis }
        periodSeconds: 1
        failureThreshold: 86400
      readinessProbe:
        exec: { command: [sh, /scripts/redis-ready.sh] }
        periodSeconds: 5
        timeoutSeconds: 3
      livenessProbe:
        exec: { command: [sh, /scripts/alive.sh, "6379"] }
        periodSeconds: 20
        timeoutSeconds: 18
        failureThreshold: 3
      resources: &resources
        requests: { cpu: 50m, memory: 64Mi }
        limits: { memory: 256Mi }
      securityContext: &container
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: scripts, mountPath: /scripts, readOnly: true }
    - name: sentinel
      image: redis:8.0
      imagePullPolicy: IfNotPresent
      command: [sh, /scripts/sentinel.sh]
      env:
        - name: MASTER
          value: "true"
        - name: SENTINELS
          value: "3"
        - name: POD_IP
          valueFrom: { fieldRef: { fieldPath: status.podIP } }
      ports:
        - { name: sentinel, containerPort: 26379 }
      startupProbe:
        tcpSocket: { port: sentinel }
        periodSeconds: 1
        failureThreshold: 86400
      readinessProbe:
        exec: { command: [sh, /scripts/sentinel-ready.sh] }
        periodSeconds: 5
        timeoutSeconds: 10
      livenessProbe:
        exec: { command: [sh, /scripts/alive.sh, "26379"] }
        periodSeconds: 20
        timeoutSeconds: 18
        failureThreshold: 3
      resources: *resources
      securityContext: *container
      volumeMounts:
        - { name: state, mountPath: /data }
        - { name: scripts, mountPath: /scripts, readOnly: true }
  volumes:
    - name: data
      emptyDir: {}
    - name: state
      emptyDir: {}
    - name: scripts
      configMap: { name: redis-scripts }
