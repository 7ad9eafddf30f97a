# shellcheck shell=sh
# Prints the configuration that a redis pod starts with: the common settings (own-settings.sh), then those that depend on the pod.

. "$SCRIPTS/core-memory.sh"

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
  user_settings
  settings | memory_settings
  # With fewer than three pods the loss of one would stop the writes.
  [ "$REPLICAS" -ge 3 ] || echo "min-replicas-to-write 0"
  [ -z "$1" ] || echo "replicaof ${1%:*} ${1##*:}"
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
