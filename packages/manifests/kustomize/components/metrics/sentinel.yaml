apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
spec:
  template:
    metadata:
      annotations: { kubectl.kubernetes.io/default-container: sentinel }
    spec:
      initContainers:
        - name: exporter-password
          command: [sh, /scripts/exporter-password.sh, "127.0.0.1:26379"]
      containers:
        - name: exporter
          env: [{ name: REDIS_ADDR, value: "redis://127.0.0.1:26379" }]
        - name: sentinel
          volumeMounts: [{ name: exporter, mountPath: /run/exporter, readOnly: true }]
