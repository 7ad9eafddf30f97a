// The directives of Redis 6.2 to 8.8 and Valkey 8 to 9.1, including aliases and hidden ones, by the form of their value. Where versions
// differ, a directive has the most permissive form.

/** The directives that take `yes` or `no`. */
export const BOOLEANS: string = `
  activedefrag activerehashing always-show-logo aof-disable-auto-gc aof-load-truncated aof-rewrite-incremental-fsync
  aof-timestamp-enabled aof-use-rdb-preamble appendonly cluster-allow-pubsubshard-when-down
  cluster-allow-reads-when-down cluster-allow-replica-migration cluster-enabled cluster-replica-no-failover
  cluster-require-full-coverage cluster-slave-no-failover crash-log-enabled crash-memcheck-enabled daemonize
  disable-thp dual-channel-replication-enabled enable-debug-assert extended-redis-compatibility gopher-enabled
  hide-user-data-from-log import-mode io-threads-always-active jemalloc-bg-thread key-memory-histograms
  latency-tracking lazyexpire-nested-arbitrary-keys lazyfree-lazy-eviction lazyfree-lazy-expire
  lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush lua-enable-deprecated-api
  lua-enable-insecure-api mptcp no-appendfsync-on-rewrite protected-mode rdb-del-sync-files rdb-save-incremental-fsync
  rdbchecksum rdbcompression repl-disable-tcp-nodelay repl-diskless-sync repl-mptcp repl-rdb-channel replica-announced
  replica-ignore-disk-write-errors replica-ignore-maxmemory replica-lazy-flush replica-read-only
  replica-serve-stale-data set-proc-title slave-ignore-maxmemory slave-lazy-flush slave-read-only
  slave-serve-stale-data stop-writes-on-bgsave-error syslog-enabled tls-cluster tls-prefer-server-ciphers
  tls-replication tls-session-caching use-exit-on-panic`

/** The directives that take a whole number. */
export const INTEGERS: string = `
  acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us active-defrag-max-scan-fields
  active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort aof-load-corrupt-tail-max-size
  array-slice-size array-sparse-kmax array-sparse-kmin auto-aof-rewrite-percentage busy-reply-threshold
  cluster-announce-bus-port cluster-announce-client-port cluster-announce-client-tls-port cluster-announce-port
  cluster-announce-tls-port cluster-blacklist-ttl cluster-compatibility-sample-ratio cluster-databases
  cluster-manual-failover-timeout cluster-message-gossip-perc cluster-migration-barrier cluster-node-timeout
  cluster-ping-interval cluster-port cluster-replica-validity-factor cluster-slave-validity-factor
  cluster-slot-migration-log-max-len cluster-slot-migration-max-archived-tasks
  cluster-slot-migration-sync-buffer-drain-timeout cluster-slot-migration-write-pause-timeout
  commandlog-execution-slower-than commandlog-large-reply-max-len commandlog-large-request-max-len
  commandlog-reply-larger-than commandlog-request-larger-than commandlog-slow-execution-max-len databases
  hash-max-listpack-entries hash-max-ziplist-entries hz io-threads key-load-delay latency-monitor-threshold
  lfu-decay-time lfu-log-factor list-compress-depth list-max-listpack-size list-max-ziplist-size
  loading-process-events-interval-bytes lookahead lua-time-limit max-new-connections-per-cycle
  max-new-tls-connections-per-cycle maxclients maxmemory-eviction-tenacity maxmemory-samples
  min-io-threads-avoid-copy-reply min-replicas-max-lag min-replicas-to-write min-slaves-max-lag min-slaves-to-write
  min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded port prefetch-batch-max-size
  rdb-key-save-delay rdma-completion-vector rdma-port rdma-rx-size repl-backlog-ttl repl-diskless-sync-delay
  repl-diskless-sync-max-replicas repl-ping-replica-period repl-ping-slave-period repl-timeout replica-announce-port
  replica-priority set-max-intset-entries set-max-listpack-entries set-max-listpack-value shutdown-timeout
  slave-announce-port slave-priority slowlog-entry-max-argc slowlog-entry-max-string-len slowlog-log-slower-than
  slowlog-max-len socket-mark-id stream-idmp-duration stream-idmp-maxsize stream-node-max-entries tcp-backlog
  tcp-keepalive timeout tls-auto-reload-interval tls-port tls-session-cache-size tls-session-cache-timeout
  tracking-table-max-keys watchdog-period zset-max-listpack-entries zset-max-ziplist-entries`

/** The directives that take a number of bytes, with an optional unit. */
export const SIZES: string = `
  active-defrag-ignore-bytes auto-aof-rewrite-min-size client-query-buffer-limit cluster-link-sendbuf-limit
  cluster-slot-migration-handoff-max-lag-bytes hash-max-listpack-value hash-max-ziplist-value hll-sparse-max-bytes
  maxmemory proto-max-bulk-len repl-backlog-size replica-full-sync-buffer-limit
  stream-node-max-bytes zset-max-listpack-value zset-max-ziplist-value`

/** The directives that take any one argument. */
export const TEXTS: string = `
  aclfile aof-rewrite-cpulist aof_rewrite_cpulist appenddirname appendfilename availability-zone bgsave-cpulist
  bgsave_cpulist bind-source-addr bio-cpulist bio_cpulist cluster-announce-client-ipv4 cluster-announce-client-ipv6
  cluster-announce-hostname cluster-announce-human-nodename cluster-announce-ip cluster-config-file dbfilename
  debug-context dir dynamic-hz events-per-io-thread hash-seed ignore-warnings io-threads-do-reads
  list-max-ziplist-entries list-max-ziplist-value locale-collate logfile lua-replicate-commands masterauth masteruser
  pidfile primaryauth primaryuser proc-title-template replica-announce-ip requirepass server-cpulist
  server_cpulist slave-announce-ip syslog-ident tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers
  tls-ciphersuites tls-client-cert-file tls-client-key-file tls-client-key-file-pass tls-dh-params-file tls-key-file
  tls-key-file-pass tls-protocols unixsocket unixsocketgroup unixsocketperm`

/** The directives that take one of a few words, and those words. */
export const CHOICES: Readonly<Record<string, string>> = {
  'acl-pubsub-default': 'allchannels resetchannels',
  appendfsync: 'everysec always no',
  'cluster-config-save-behavior': 'sync best-effort',
  'cluster-preferred-endpoint-type': 'ip hostname unknown-endpoint',
  'enable-debug-command enable-module-command enable-protected-configs': 'no yes local',
  'log-format': 'legacy logfmt json',
  'log-timestamp-format': 'legacy iso8601 milliseconds',
  loglevel: 'debug verbose notice warning nothing',
  'maxmemory-policy':
    'volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction volatile-lrm allkeys-lrm',
  'oom-score-adj': 'no yes relative absolute',
  'propagation-error-behavior': 'ignore panic panic-on-replicas',
  'rdb-version-check': 'strict relaxed',
  'repl-diskless-load': 'disabled on-empty-db swapdb flushdb flush-before-load',
  'sanitize-dump-payload': 'no yes clients',
  supervised: 'upstart systemd auto no',
  'syslog-facility': 'user local0 local1 local2 local3 local4 local5 local6 local7',
  'tls-auth-clients': 'no yes optional',
  'tls-auth-clients-user': 'cn off uri',
}
