# Rules for Prometheus, to be taken into its rule files or into a PrometheusRule. What each alert means and what to do
# about it stands in docs/runbook.md, under its name. `cluster` tells several clusters in one namespace apart: Prometheus
# has to set it, from the label app.kubernetes.io/instance of the pods; with one cluster in a namespace it may be absent.
groups:
  - name: switchmaster
    rules:
      - alert: RedisNoMaster
        expr: |
          (count by (namespace, cluster) (redis_up) unless count by (namespace, cluster) (redis_instance_info{role="master"}))
          or absent(redis_up)
        for: 30s
        labels: { severity: critical }
        annotations: { summary: No redis pod is the master. }
      # A lost machine takes its exporter with it, so only earlier samples can name it. The exporter of a node that waits is still
      # there. A pod is known by its name, because it gets a new address when it is recreated.
      - alert: RedisWaitingForNode
        expr: |
          count by (namespace, cluster, server) (
            label_replace(
              label_replace(max_over_time(redis_connected_slaves[1d]), "server", "$1", "instance", "(.+)"), "server", "$1", "pod", "(.+)"
            )
          )
          unless count by (namespace, cluster, server) (
            label_replace(label_replace(redis_up, "server", "$1", "instance", "(.+)"), "server", "$1", "pod", "(.+)")
          )
          and on (namespace, cluster) redis_up
          unless on (namespace, cluster) redis_instance_info{role="master"}
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The cluster has no master, and waits for {{ $labels.server }}. Start it, or run recover if it is lost.
      - alert: RedisTwoMasters
        expr: count by (namespace, cluster) (redis_instance_info{role="master"}) > 1
        for: 30s
        labels: { severity: critical }
        annotations: { summary: More than one redis pod has the master role. }
      - alert: RedisSentinelsDisagree
        expr: |
          count by (namespace, cluster, master_name) (
            count by (namespace, cluster, master_name, master_address) (redis_sentinel_master_status)
          ) > 1
        for: 1m
        labels: { severity: critical }
        annotations: { summary: The sentinels report different masters. }
      - alert: RedisNoQuorum
        expr: redis_sentinel_master_ckquorum_status == 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: A sentinel cannot reach the quorum that a failover requires. }
      - alert: RedisSentinelInTilt
        expr: redis_sentinel_tilt == 1
        for: 1m
        labels: { severity: warning }
        annotations: { summary: A sentinel is in TILT mode and does not take part in failovers. }
      # The link is also down while a replica loads, receives a snapshot or waits for one. A resync that stalls or fails starts over.
      # Only the master knows that a replica waits, under an address that no label of the replica has. So a wait excuses a link
      # only if the master lists every replica, apart from those that load their own files.
      - alert: RedisReplicaWithoutMaster
        expr: |
          (
            redis_master_link_up == 0
            unless on (instance) (redis_loading_dump_file == 1 or redis_master_sync_in_progress == 1)
            unless on (namespace, cluster) (
              count by (namespace, cluster) (redis_connected_slave_offset_bytes{slave_port!="0"})
              >= count by (namespace, cluster) (
                redis_master_link_up
                unless on (instance) (redis_loading_dump_file == 1 unless on (instance) redis_master_sync_in_progress == 1)
              )
              and on (namespace, cluster) redis_connected_slave_offset_bytes{slave_state="wait_bgsave", slave_port!="0"}
            )
          )
          or (redis_master_link_up == 0 and on (namespace, cluster) increase(redis_replica_resyncs_full[1h]) > 5)
        for: 1m
        labels: { severity: warning }
        annotations: { summary: A replica is disconnected from its master. }
      - alert: RedisReplicaNotPromotable
        expr: redis_slave_priority == 0 unless on (instance) redis_master_link_up == 0
        for: 10m
        labels: { severity: warning }
        annotations: { summary: A connected replica has priority 0 and cannot be promoted. }
      # A dead machine takes its exporters with it, so these two ask the remaining sentinels. After a scale-down, the sentinels
      # take up to three minutes to forget a pod.
      - alert: RedisReplicaMissing
        expr: |
          max by (namespace, cluster, master_name) (redis_sentinel_master_slaves)
          - max by (namespace, cluster, master_name) (redis_sentinel_master_ok_slaves) > 0
        for: 5m
        labels: { severity: warning }
        annotations: { summary: The sentinels cannot reach a replica or a former master. }
      - alert: RedisSentinelMissing
        expr: |
          max by (namespace, cluster, master_name) (redis_sentinel_master_sentinels)
          - max by (namespace, cluster, master_name) (redis_sentinel_master_ok_sentinels) > 0
          or (
            max by (namespace, cluster, master_name) (max_over_time(redis_sentinel_master_sentinels[1d]))
            and on (namespace, cluster) redis_up
            unless on (namespace, cluster) redis_sentinel_master_sentinels
          )
        for: 2m
        labels: { severity: warning }
        annotations: { summary: A sentinel is down or unreachable. }
      # The loss of the node would leave no master with a replica, or no majority of the sentinels. Prometheus has to set `node`.
      # A release that runs on a single node is taken to be meant that way.
      - alert: RedisPodsShareNode
        expr: |
          (
            (count by (namespace, cluster, node) (redis_connected_slaves{node!=""}) > 1)
            >= on (namespace, cluster) group_left () (count by (namespace, cluster) (redis_connected_slaves) - 1)
            or (count by (namespace, cluster, node) (redis_sentinel_tilt{node!=""}) > 1)
            >= on (namespace, cluster) group_left () (count by (namespace, cluster) (redis_sentinel_tilt) / 2)
          )
          and on (namespace, cluster) count by (namespace, cluster) (
            count by (namespace, cluster, node) (redis_connected_slaves or redis_sentinel_tilt)
          ) > 1
        for: 10m
        labels: { severity: warning }
        annotations: { summary: One node runs so many of the pods that the cluster would not survive its loss. }
      - alert: RedisPodWithoutServer
        expr: redis_up == 0
        for: 2m
        labels: { severity: warning }
        annotations: { summary: The server in a pod does not reply. Check the pod log for the reason. }
      # A backup tool is listed as a replica on port 0.
      - alert: RedisWritesRefused
        expr: |
          (
            redis_connected_slaves < 1
            or redis_connected_slaves <= on (namespace, cluster, instance) group_left ()
              count by (namespace, cluster, instance) (redis_connected_slave_offset_bytes{slave_port="0"})
          )
          and on (instance) redis_instance_info{role="master"}
        for: 30s
        labels: { severity: critical }
        annotations: { summary: The master has no replica and rejects writes. }
      - alert: RedisMemoryNearlyFull
        expr: redis_memory_used_bytes / redis_memory_max_bytes > 0.9 and redis_memory_max_bytes > 0
        for: 5m
        labels: { severity: warning }
        annotations: { summary: Memory usage is above 90% of maxmemory. }
      # A snapshot, a rewrite or a resync needs room for a copy of the data, which is at most about as large as the memory in use.
      # The kubelet reports on the volumes, and on other machines the node exporter does.
      - alert: RedisDiskNearlyFull
        expr: |
          min by (namespace, persistentvolumeclaim) (
            kubelet_volume_stats_available_bytes{persistentvolumeclaim=~"data-(.+-)?redis-[0-9]+"}
          )
          < max by (namespace, persistentvolumeclaim) (
            kubelet_volume_stats_capacity_bytes / 5
            or label_replace(redis_memory_used_bytes, "persistentvolumeclaim", "data-$1", "pod", "(.+)")
          )
          or (
            label_replace(
              node_filesystem_avail_bytes{mountpoint=~"/|/var|/var/lib|/var/lib/(docker|redis|switchmaster-redis)"},
              "host", "$1", "instance", "(.+):[0-9]+"
            )
            < on (host) group_left ()
            max by (host) (label_replace(redis_memory_used_bytes, "host", "$1", "instance", "(.+):[0-9]+")) + 1e9
          )
        for: 1m
        labels: { severity: warning }
        annotations: { summary: A data node is running out of disk space. Redis stops when its disk is full. }
      # The applications export these metrics, with recordMetrics() of the client. The reason can change during an outage, and
      # as a label it would restart the 30 s.
      - alert: RedisWritesBlocked
        expr: sum without (switchmaster_reason) (switchmaster_writes_blocked) > 0
        for: 30s
        labels: { severity: critical }
        annotations: { summary: An application cannot write. Its log and the dashboard give the reason. }
      # The lower bound does not count scripts.
      - alert: RedisWritesLost
        expr: |
          sum by (namespace, switchmaster_master_name) (
            increase(switchmaster_writes_lost_total{switchmaster_bound="at_least"}[10m]) > 0
            or increase(switchmaster_writes_unreplicated_total[10m]) > 0
          )
        labels: { severity: critical }
        annotations: { summary: A new master lacks writes that were acknowledged to an application. }
      - alert: RedisWritesPossiblyLost
        expr: |
          sum by (namespace, switchmaster_master_name) (
            increase(switchmaster_loss_reports_total{switchmaster_reason="unknown-history"}[10m]) > 0
          )
        labels: { severity: critical }
        annotations: { summary: A new master has an unknown history and may lack many acknowledged writes. }
      - alert: RedisWritesPossiblyLost
        expr: |
          sum by (namespace, switchmaster_master_name) (
            increase(switchmaster_writes_lost_total{switchmaster_bound="at_most"}[10m]) > 0
          )
          unless on (namespace, switchmaster_master_name) (
            increase(switchmaster_writes_lost_total{switchmaster_bound="at_least"}[10m]) > 0
            or increase(switchmaster_writes_unreplicated_total[10m]) > 0
            or increase(switchmaster_loss_reports_total{switchmaster_reason="unknown-history"}[10m]) > 0
          )
        labels: { severity: warning }
        annotations: { summary: A new master may lack the last writes that were acknowledged to an application. }
      # A restart of the only replica is over within this time.
      - alert: RedisWriteProtectionReduced
        expr: sum by (namespace, switchmaster_master_name) (switchmaster_protection_reduced) > 0
        for: 5m
        labels: { severity: warning }
        annotations: { summary: An application writes without a replica or its marker. Its log gives the reason. }
      - alert: RedisWriteLeaseWaived
        expr: |
          sum by (namespace, switchmaster_master_name) (switchmaster_lease_state{switchmaster_state="waived"}) > 0
        labels: { severity: warning }
        annotations: { summary: An application writes without a lease. A failover can lose these writes. }
      # By the figures of kube-state-metrics, where that is; without the overlay backup there is no such CronJob.
      # One that has never succeeded has no time of its last success: its own age counts then.
      - alert: RedisBackupTooOld
        expr: |
          time() - (
            kube_cronjob_status_last_successful_time{cronjob=~".*redis-backup"}
            or kube_cronjob_created{cronjob=~".*redis-backup"}
          ) > 26 * 3600
        for: 5m
        labels: { severity: warning }
        annotations: { summary: No backup has succeeded for more than a day. }
