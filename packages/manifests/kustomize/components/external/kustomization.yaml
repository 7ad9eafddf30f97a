apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# A way to each pod from outside of Kubernetes. Which addresses the pods then announce is said in redis-config, once the Services have
# them: see docs/kubernetes.md#external-access.
resources: [services.yaml, network.yaml]
