apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  template:
    metadata:
      annotations: { kubectl.kubernetes.io/default-container: redis }
    spec:
      containers:
        - name: redis
          env: [{ name: ANNOUNCE, value: hostnames }, { name: SWITCHMASTER_HOSTS_FILE, value: /etc/hosts }]
          volumeMounts: [{ name: switchmaster-hosts, mountPath: /etc/hosts, subPath: hosts }]
