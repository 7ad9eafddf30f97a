apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
spec:
  template:
    metadata:
      annotations: { kubectl.kubernetes.io/default-container: sentinel }
    spec:
      containers:
        - name: sentinel
          env: [{ name: ANNOUNCE, value: hostnames }, { name: SWITCHMASTER_HOSTS_FILE, value: /etc/hosts }]
          volumeMounts: [{ name: switchmaster-hosts, mountPath: /etc/hosts, subPath: hosts }]
