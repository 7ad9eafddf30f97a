apiVersion: v1
kind: Service
metadata:
  name: redis-haproxy
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
spec:
  selector: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-haproxy
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
  template:
    metadata:
      labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        runAsGroup: 99
        fsGroup: 99
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
      containers:
        - name: haproxy
          image: haproxy:3.0
          imagePullPolicy: IfNotPresent
          command: [sh, /scripts/haproxy.sh]
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
          ports: [{ name: redis, containerPort: 6379 }, { name: health, containerPort: 8080 }]
          # HAProxy is ready where there is a master: without one it closes every connection.
          # It takes every server for good until it has asked twice, so nobody is let in before that.
          readinessProbe:
            httpGet: { path: /master, port: health }
            initialDelaySeconds: 5
            periodSeconds: 5
          livenessProbe:
            httpGet: { path: /alive, port: health }
            periodSeconds: 10
            failureThreshold: 6
          resources:
            requests: { cpu: 20m, memory: 64Mi }
            limits: { memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: run, mountPath: /run/haproxy }
            - { name: scripts, mountPath: /scripts, readOnly: true }
            - { name: config, mountPath: /config, readOnly: true }
            - { name: auth, mountPath: /auth, readOnly: true }
      volumes:
        - { name: run, emptyDir: { medium: Memory, sizeLimit: 16Mi } }
        - { name: scripts, configMap: { name: redis-haproxy } }
        - { name: config, configMap: { name: redis-config } }
        - { name: auth, secret: { secretName: redis-auth, defaultMode: 0440 } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-haproxy
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
---
# Whoever may talk to the cluster may do so through HAProxy, and nobody else.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis-haproxy
  labels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: haproxy }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: switchmaster } }
        - podSelector: { matchLabels: { redis-client: "true" } }
      ports: [{ port: 6379, protocol: TCP }]
  egress:
    - to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: switchmaster } } }]
      ports: [{ port: 6379, protocol: TCP }, { port: 26379, protocol: TCP }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
