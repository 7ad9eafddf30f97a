# Three sentinels. It adopts the bootstrap pod, whose labels its selector matches, and adds two.
apiVersion: v1
kind: ReplicationController
metadata:
  name: redis-sentinel
  labels:
    app.kubernetes.io/name: switchmaster
    app.kubernetes.io/component: sentinel
spec:
  replicas: 3
  selector:
    redis-sentinel: "true"
  template:
    metadata:
      labels:
        name: redis-sentinel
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
        - name: sentinel
          image: redis:8.0
          imagePullPolicy: IfNotPresent
          command: [sh, /scripts/sentinel.sh]
          env:
            # How many there are to be: replicas, said once more, since a pod can't read it.
            - name: SENTINELS
              value: "3"
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: sentinel, containerPort: 26379 }
          # A sentinel may wait for the others as long as it takes: liveness counts from the moment it has started.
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
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: state, mountPath: /data }
            - { name: scripts, mountPath: /scripts, readOnly: true }
      volumes:
        - name: state
          emptyDir: {}
        - name: scripts
          configMap: { name: redis-scripts }
