apiVersion: v1
kind: Service
metadata:
  name: redis-rw
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis }
spec:
  # A master with incomplete files or the previous redis.conf is unready, and must still get the writes.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, switchmaster.dev/role: master }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: Service
metadata:
  name: redis-ro
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis }
spec:
  selector: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, switchmaster.dev/role: replica }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-role-labels
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: redis-role-labels
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
rules:
  # Permissions cannot be given by label. Of a pod that runs the API lets one change its labels, and its images, too, unless
  # only-labels.yaml is applied.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: redis-role-labels
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: redis-role-labels }
subjects: [{ kind: ServiceAccount, name: redis-role-labels }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-role-labels
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
spec:
  # One: two would do no harm, and no good, since each look sets what has to be there.
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
  template:
    metadata:
      labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
    spec:
      serviceAccountName: redis-role-labels
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: role-labels
          image: node:26-slim
          imagePullPolicy: IfNotPresent
          command: [node, /scripts/role-labels.mjs]
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
            - { name: NODE_EXTRA_CA_CERTS, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt }
          ports: [{ name: health, containerPort: 8080 }]
          livenessProbe:
            httpGet: { path: /alive, port: health }
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 20m, memory: 64Mi }
            limits: { memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
      volumes:
        - { name: scripts, configMap: { name: redis-role-labels } }
        - { name: config, configMap: { name: redis-config } }
        - { name: auth, secret: { secretName: redis-auth, defaultMode: 0440 } }
---
# It asks, and nobody has to ask it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis-role-labels
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: role-labels }
  policyTypes: [Ingress]
