apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  template:
    metadata:
      annotations: { kubectl.kubernetes.io/default-container: redis }
    spec:
      initContainers:
        - name: exporter-password
          command: [sh, /scripts/exporter-password.sh, "127.0.0.1:6379"]
      containers:
        - name: exporter
          env: [{ name: REDIS_ADDR, value: "redis://127.0.0.1:6379" }]
        - name: redis
          volumeMounts: [{ name: exporter, mountPath: /run/exporter, readOnly: true }]
