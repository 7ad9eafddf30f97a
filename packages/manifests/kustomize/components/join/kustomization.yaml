apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Lets the servers of another cluster in, and ours out to them. Which cluster that is says the setting join: see docs/existing-cluster.md.
resources: [network.yaml]
