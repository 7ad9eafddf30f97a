# A way to each pod from outside. Its address outlives the pod, as that of the Service inside does.
# Kubernetes refuses the placeholder in loadBalancerSourceRanges, whereas an empty list would admit everybody.
apiVersion: v1
kind: Service
metadata:
  name: redis-0-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, apps.kubernetes.io/pod-index: "0" }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: Service
metadata:
  name: redis-1-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, apps.kubernetes.io/pod-index: "1" }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: Service
metadata:
  name: redis-2-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: redis, apps.kubernetes.io/pod-index: "2" }
  ports: [{ name: redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: Service
metadata:
  name: sentinel-0-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, apps.kubernetes.io/pod-index: "0" }
  ports: [{ name: sentinel, port: 26379, targetPort: sentinel }]
---
apiVersion: v1
kind: Service
metadata:
  name: sentinel-1-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, apps.kubernetes.io/pod-index: "1" }
  ports: [{ name: sentinel, port: 26379, targetPort: sentinel }]
---
apiVersion: v1
kind: Service
metadata:
  name: sentinel-2-external
  labels:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, switchmaster.dev/external: "true" }
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: ["patch in the allowed sources, see docs/kubernetes.md#external-access"]
  publishNotReadyAddresses: true
  selector:
    { app.kubernetes.io/name: switchmaster, app.kubernetes.io/component: sentinel, apps.kubernetes.io/pod-index: "2" }
  ports: [{ name: sentinel, port: 26379, targetPort: sentinel }]
