apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# For programs that know nothing of Sentinel: the Service redis-haproxy is always the master. A redis pod is the master
# when it says so itself and a majority of the sentinels says so too.
resources: [haproxy.yaml]
configMapGenerator:
  - name: redis-haproxy
    files: [haproxy.sh, passwords.lua]
