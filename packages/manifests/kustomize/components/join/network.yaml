# The pods of the other cluster have labels of their own, and may be in another namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis-join
  labels: { app.kubernetes.io/name: switchmaster }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: switchmaster }
    matchExpressions: [{ key: app.kubernetes.io/component, operator: In, values: [redis, sentinel] }]
  policyTypes: [Ingress, Egress]
  ingress:
    # Kubernetes refuses this placeholder. So no port opens, and a running cluster keeps its policy, until a patch names the sources.
    - from: [{ ipBlock: { cidr: "patch in the allowed sources, see docs/existing-cluster.md#move-to-the-chart" } }]
      ports: [{ port: 6379, protocol: TCP }, { port: 26379, protocol: TCP }]
  egress: [{ ports: [{ port: 6379, protocol: TCP }, { port: 26379, protocol: TCP }] }]
