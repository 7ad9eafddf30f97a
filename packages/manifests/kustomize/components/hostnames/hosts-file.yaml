# Only root can write the kubelet's /etc/hosts, so the server's container gets a copy, which includes any hostAliases.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: any
spec:
  template:
    spec:
      initContainers:
        - name: switchmaster-hosts
          image: redis:8.0
          imagePullPolicy: IfNotPresent
          # The group may write too, in case a patch runs the server as another user.
          command: [sh, -c, "umask 002 && cat /etc/hosts >/copy/hosts"]
          # Equal limits satisfy a ResourceQuota, and keep a pod in the class Guaranteed.
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { cpu: 50m, memory: 64Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: switchmaster-hosts, mountPath: /copy }]
      volumes:
        # The Cluster Autoscaler does not remove a node whose pods have a volume on its disk.
        - { name: switchmaster-hosts, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
