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
  # The scripts take two ConfigMaps, because `kubectl apply` copies each object into an annotation of at most 256 KiB. Pods mount
  # both in one folder. redis-scripts comes last there, so a file that you merge into it replaces a core script of the same name.
  # No pod runs supervise*.sh.
  - name: redis-core-scripts
    files:
      - scripts/core-copies.sh
      - scripts/core-data.sh
      - scripts/core-discovery.sh
      - scripts/core-disk.sh
      - scripts/core-clients.sh
      - scripts/core-election.sh
      - scripts/core-failover.sh
      - scripts/core-memory.sh
      - scripts/core-persistence.sh
      - scripts/core-position.sh
      - scripts/core-process.sh
      - scripts/core-startup.sh
      - scripts/core-switchover.sh
      - scripts/core.sh
  - name: redis-scripts
    files:
      - scripts/bootstrap.sh
      - scripts/credentials.sh
      - scripts/etc-hosts.sh
      - scripts/exporter-password.sh
      - scripts/failover-hook.sh
      - scripts/hook-listener.sh
      - scripts/host.sh
      - scripts/lib.sh
      - scripts/monitor-redis.sh
      - scripts/monitor-sentinel.sh
      - scripts/own-settings.sh
      - scripts/own-settings.txt
      - scripts/placement.sh
      - scripts/pod-users.sh
      - scripts/prestop.sh
      - scripts/probe.sh
      - scripts/progress.sh
      - scripts/redis-conf.sh
      - scripts/redis-start.sh
      - scripts/redis-state.sh
      - scripts/sentinel-links.sh
      - scripts/sentinel-prestop.sh
      - scripts/sentinel-start.sh
      - scripts/sentinel-state.sh
      - scripts/status.sh
      - scripts/switchmaster.sh
      - scripts/users.sh
      - scripts/users.txt
      - scripts/write-probe.sh
