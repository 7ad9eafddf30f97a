apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Whoever reaches the pods gets in: for a laptop, or where NetworkPolicies are enforced and enough.
resources: [secret.yaml]
configMapGenerator:
  - { name: redis-config, behavior: merge, literals: [auth=none] }
