apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redis-backup
  labels:
    app.kubernetes.io/name: switchmaster
    app.kubernetes.io/component: backup
    # Lets `kubectl delete -k` leave out this claim alone (docs/maintenance.md#uninstalling).
    switchmaster.dev/backups: "true"
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 16Gi } }
