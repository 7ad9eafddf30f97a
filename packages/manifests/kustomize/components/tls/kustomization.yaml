apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# TLS everywhere, with the certificate of the Secret redis-tls (ca.crt, tls.crt, tls.key, the shape that cert-manager
# writes). Certificates hold names, so the pods announce names; which ones it has to hold stands in docs/security.md.
components: [../hostnames]
patches:
  - target: { kind: StatefulSet, name: redis }
    path: redis.yaml
  - target: { kind: StatefulSet, name: sentinel }
    path: sentinel.yaml
