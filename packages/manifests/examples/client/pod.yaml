apiVersion: v1
kind: Pod
metadata:
  name: client
  # What the cluster's NetworkPolicies let in.
  labels: { redis-client: "true" }
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: client
      image: switchmaster-example:1
      imagePullPolicy: IfNotPresent
      env:
        # The keys are optional, because the Secret of a cluster without authentication lacks them.
        - name: REDIS_PASSWORD
          valueFrom: { secretKeyRef: { name: redis-auth, key: program-password, optional: true } }
        - name: REDIS_SENTINEL_PASSWORD
          valueFrom: { secretKeyRef: { name: redis-auth, key: listener-password, optional: true } }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
