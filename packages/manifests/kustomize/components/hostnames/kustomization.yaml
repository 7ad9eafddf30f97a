apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Pods announce the names of their Services instead of the addresses: what the certificates of TLS can hold. They resolve
# them from /etc/hosts, because a sentinel stalls while DNS does not answer; see docs/helm-values.md#host-names.
patches:
  - target: { kind: StatefulSet, name: redis|sentinel }
    path: hosts-file.yaml
  - target: { kind: StatefulSet, name: redis }
    path: redis.yaml
  - target: { kind: StatefulSet, name: sentinel }
    path: sentinel.yaml
