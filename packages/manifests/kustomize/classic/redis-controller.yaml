# Three redis pods, each a replica of the master that the standing query names.
apiVersion: v1
kind: ReplicationController
metadata:
  name: redis
  labels:
    app.kubernetes.io/name: switchmaster
    app.kubernetes.io/component: redis
spec:
  replicas: 3
  selector:
    name: redis
  template:
    metadata:
      labels:
        name: redis
        app.kubernetes.io/name: switchmaster
        app.kubernetes.io/component: redis
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: redis
          image: redis:8.0
          imagePullPolicy: IfNotPresent
          command: [sh, /scripts/redis.sh]
          env:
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
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: scripts, mountPath: /scripts, readOnly: true }
      volumes:
        - name: data
          emptyDir: {}
        - name: scripts
          configMap: { name: redis-scripts }
