# The exporter beside a server, of either kind: redis.yaml and sentinel.yaml say which one it asks.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: any
spec:
  template:
    metadata:
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9121"
    spec:
      initContainers:
        - name: exporter-password
          image: redis:8.0
          imagePullPolicy: IfNotPresent
          env: [{ name: RUN_DIR, value: /run/exporter }]
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 64Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: exporter, mountPath: /run/exporter }
            - { name: scripts, mountPath: /scripts, readOnly: true }
      containers:
        - name: exporter
          image: oliver006/redis_exporter:v1.99.0
          imagePullPolicy: IfNotPresent
          # Variables and not flags, because an older exporter would refuse to start with a flag that it does not know.
          env:
            - { name: REDIS_USER, value: exporter }
            - { name: REDIS_PASSWORD_FILE, value: /run/exporter/passwords.json }
            # /scrape would connect to any address, and read any keys, that a request names.
            - { name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT, value: "true" }
            # The user may not run these commands (scripts/users.txt), so each attempt would go into the ACL LOG.
            - { name: REDIS_EXPORTER_CONFIG_COMMAND, value: "-" }
            - { name: REDIS_EXPORTER_EXCLUDE_SLOWLOG_METRICS, value: "true" }
            - { name: REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS, value: "true" }
            # Redis 6.2 has no LATENCY HISTOGRAM. Later versions also report percentiles in INFO.
            - { name: REDIS_EXPORTER_EXCLUDE_LATENCY_HISTOGRAM_METRICS, value: "true" }
          ports: [{ name: metrics, containerPort: 9121 }]
          # No readiness: nobody must be kept from the server because its exporter is ill.
          livenessProbe:
            httpGet: { path: /health, port: metrics }
            periodSeconds: 20
            timeoutSeconds: 5
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 64Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: exporter, mountPath: /run/exporter, readOnly: true }]
      volumes:
        - { name: exporter, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
