apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The order in which things are created is kustomize's own: Services before StatefulSets, so that every container has
# the Services' variables. The Secret redis-auth is yours (docs/security.md#passwords), and the pods wait for it.
resources:
  - switches.yaml
  - services.yaml
  - pod-services.yaml
  - redis.yaml
  - sentinel.yaml
  - disruption.yaml
  - network.yaml
  - ../../../../server/scripts
configMapGenerator:
  - name: redis-config
    # The numbers of the cluster, each explained in docs/helm-values.md#cluster-settings.
    literals:
      - master-name=mymaster
      - replicas=3
      - sentinels=3
      - down-after-ms=2500
      # A vote that was split is taken again after twice this time.
      - failover-timeout-ms=10000
      - failover-hook=true
      - auth=all
    files:
      - defaults.conf
      - sentinel.conf
