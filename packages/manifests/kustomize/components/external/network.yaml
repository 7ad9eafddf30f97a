# Whoever comes from outside has the address of a node or of a load balancer, and so have the cluster's own pods on that way.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis-external
  labels: { app.kubernetes.io/name: switchmaster }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: switchmaster }
    matchExpressions: [{ key: app.kubernetes.io/component, operator: In, values: [redis, sentinel] }]
  policyTypes: [Ingress]
  ingress:
    # Kubernetes refuses this placeholder. So no port opens, and a running cluster keeps its policy, until a patch names the sources.
    - from: [{ ipBlock: { cidr: "patch in the allowed sources, see docs/kubernetes.md#external-access" } }]
      ports: [{ port: 6379, protocol: TCP }, { port: 26379, protocol: TCP }]
