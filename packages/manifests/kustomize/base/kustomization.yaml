apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The order in which things are created is kustomize's own: Services before StatefulSets, so that every container has
# the Services' variables. The Secret redis-auth is yours (docs/configuration.md#passwords), and the pods wait for it.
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
    # The numbers of the cluster, each explained in docs/configuration.md.
    literals:
      - master-name=mymaster
      - replicas=3
      - sentinels=3
      - down-after-ms=2500
      # A vote that was split is taken again after twice this time.
      - failover-timeout-ms=10000
    files:
      - defaults.conf
      - sentinel.conf
  - name: redis-scripts
    files:
      - scripts/adopt.sh
      - scripts/alone.sh
      - scripts/ask.sh
      - scripts/board.sh
      - scripts/certificates.sh
      - scripts/consent.sh
      - scripts/core-failover.sh
      - scripts/core.sh
      - scripts/failover-hook.sh
      - scripts/host.sh
      - scripts/damage.sh
      - scripts/decide.sh
      - scripts/doze.sh
      - scripts/exporter-password.sh
      - scripts/external.sh
      - scripts/fallback.sh
      - scripts/forget.sh
      - scripts/gather.sh
      - scripts/join.sh
      - scripts/lib.sh
      - scripts/links.sh
      - scripts/look.sh
      - scripts/memory.sh
      - scripts/moved-services.sh
      - scripts/named-master.sh
      - scripts/outvoted.sh
      - scripts/own-settings.sh
      - scripts/own-settings.txt
      - scripts/pick-sentinel.sh
      - scripts/preflight.sh
      - scripts/prestop.sh
      - scripts/probe.sh
      - scripts/promote.sh
      - scripts/redis-conf.sh
      - scripts/redis-start.sh
      - scripts/repair.sh
      - scripts/retire.sh
      - scripts/rotate.sh
      - scripts/scale.sh
      - scripts/seed.sh
      - scripts/sentinel-conf.sh
      - scripts/sentinel-prestop.sh
      - scripts/sentinel-start.sh
      - scripts/settle.sh
      - scripts/status.sh
      - scripts/step-down.sh
      - scripts/surroundings.sh
      - scripts/switchmaster.sh
      - scripts/switchover.sh
      - scripts/tend-redis.sh
      - scripts/tend-sentinel.sh
      - scripts/write-probe.sh
      - scripts/writes.sh
      - scripts/yield.sh
