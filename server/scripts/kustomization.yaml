apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Only Kubernetes uses this file: the base of the manifests includes it.
configMapGenerator:
  # The scripts take two ConfigMaps, because `kubectl apply` copies each object into an annotation of at most 256 KiB. Pods mount
  # both in one folder. redis-scripts comes last there, so a file that you merge into it replaces a core script of the same name.
  # No pod runs supervise*.sh.
  - name: redis-core-scripts
    files:
      - core-copies.sh
      - core-data.sh
      - core-discovery.sh
      - core-disk.sh
      - core-clients.sh
      - core-election.sh
      - core-failover.sh
      - core-memory.sh
      - core-persistence.sh
      - core-position.sh
      - core-process.sh
      - core-startup.sh
      - core-switchover.sh
      - core.sh
  - name: redis-scripts
    files:
      - bootstrap.sh
      - credentials.sh
      - etc-hosts.sh
      - exporter-password.sh
      - failover-hook.sh
      - hook-listener.sh
      - host.sh
      - lib.sh
      - monitor-redis.sh
      - monitor-sentinel.sh
      - own-settings.sh
      - own-settings.txt
      - placement.sh
      - pod-users.sh
      - prestop.sh
      - probe.sh
      - progress.sh
      - redis-conf.sh
      - redis-start.sh
      - redis-state.sh
      - sentinel-links.sh
      - sentinel-prestop.sh
      - sentinel-start.sh
      - sentinel-state.sh
      - status.sh
      - switchmaster.sh
      - users.sh
      - users.txt
      - write-probe.sh
