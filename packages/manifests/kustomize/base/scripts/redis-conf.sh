# shellcheck shell=sh
# Prints the configuration that a redis pod starts with: the common settings (own-settings.sh), then those that depend on the pod.

# redis_conf MASTER-ADDRESS PRIORITY: an empty address configures a master.
redis_conf() {
  local announced secret
  settings
  echo "daemonize no"
  listen_settings "$(port_of "$SELF")"
  announced=$(address_of "$SELF")
  printf 'replica-announce-ip %s\nreplica-announce-port %s\n' "${announced%:*}" "${announced##*:}"
  echo "replica-priority $2"
  secret=$(read_secret password)
  [ -z "$secret" ] || printf 'requirepass %s\nmasterauth %s\n' "$(quoted "$secret")" "$(quoted "$secret")"
  settings | memory_settings
  # With fewer than three pods the loss of one would stop the writes.
  [ "$REPLICAS" -ge 3 ] || echo "min-replicas-to-write 0"
  [ -z "$1" ] || echo "replicaof ${1%:*} ${1##*:}"
}

# memory_settings: reads the other settings, and prints those that follow from the container's memory limit and are not among them.
# - maxmemory leaves a third for what a save copies and for the replicas' buffers, and at least 32 MiB for the processes themselves.
# - The backlog counts towards maxmemory.
# - A replica's buffer includes the backlog, and may take a quarter of what maxmemory leaves. Redis 6.2 has one for each replica.
#   It copies the backlog there in a partial resync, and would retry that for ever if the copy did not fit.
memory_settings() {
  local copies=1
  ! is_redis_6 || [ "$REPLICAS" -le 2 ] || copies=$((REPLICAS - 1))
  awk -v limit="${MEMORY_LIMIT_BYTES:-0}" -v copies="$copies" "$PARSE_SETTING"'
    function min(a, b) { return a < b ? a : b }
    function max(a, b) { return a > b ? a : b }
    function bytes(text, base) {
      base = text ~ /[kmg]b$/ ? 1024 : 1000
      return text * (text ~ /k/ ? base : text ~ /m/ ? base * base : text ~ /g/ ? base * base * base : 1)
    }
    function derive(name, value) {
      if (name in own) return bytes(own[name])
      printf "%s %.0f\n", name, value
      return value
    }
    function limit_buffer(class, value) { if (!(class in limited)) printf "client-output-buffer-limit %s %.0f 0 0\n", class, value }
    { parse($0); own[setting] = first }
    setting == "client-output-buffer-limit" && tolower($0) ~ /replica|slave/ { limited["replica"] }
    setting == "client-output-buffer-limit" && tolower($0) ~ /pubsub/ { limited["pubsub"] }
    END {
      MIB = 1024 * 1024
      if (!limit) { derive("repl-backlog-size", 64 * MIB); exit }
      memory = derive("maxmemory", max(min(limit * 0.65, (limit - 32 * MIB) * 0.8), limit / 4))
      if (!memory || memory > limit) memory = limit * 0.65
      backlog = derive("repl-backlog-size", min(64 * MIB, memory / 5) / copies)
      limit_buffer("replica", backlog + (limit - memory) / 4 / copies)
      if (memory / 10 < 32 * MIB) limit_buffer("pubsub", memory / 10)
    }'
}

# listen_settings PORT: prints the port and TLS settings of a Redis server or a sentinel.
listen_settings() {
  # Passwords and NetworkPolicies guard the port. Protected mode would reject all clients of a cluster without a password.
  echo "protected-mode no"
  if uses_tls; then
    # Clients authenticate with a password and need no certificate.
    printf 'port 0\ntls-port %s\ntls-replication yes\ntls-auth-clients optional\n' "$1"
    printf 'tls-ca-cert-file %s\ntls-cert-file %s\ntls-key-file %s\n' "$RUN_DIR/tls/ca.crt" "$RUN_DIR/tls/tls.crt" "$RUN_DIR/tls/tls.key"
  else
    echo "port $1"
  fi
}
