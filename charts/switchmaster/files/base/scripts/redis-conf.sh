# shellcheck shell=sh
# Prints the configuration that a redis pod starts with: what holds for all (own-settings.sh), then what depends on the pod.

# quoted TEXT: as a value in a configuration file.
quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"; }

# redis_conf MASTER-ADDRESS PRIORITY: without an address it is the master.
redis_conf() {
  settings
  echo "daemonize no"
  listening "$(port_of "$SELF")"
  announced=$(address_of "$SELF")
  printf 'replica-announce-ip %s\nreplica-announce-port %s\n' "${announced%:*}" "${announced##*:}"
  echo "replica-priority $2"
  secret=$(read_secret password)
  [ -z "$secret" ] || printf 'requirepass %s\nmasterauth %s\n' "$(quoted "$secret")" "$(quoted "$secret")"
  # Two thirds of what the container may use: the rest is for buffers, and for what a save copies.
  if [ -n "${MEMORY_LIMIT_BYTES:-}" ] && ! settings | grep -qi '^ *maxmemory '; then
    echo "maxmemory $((MEMORY_LIMIT_BYTES * 65 / 100))"
  fi
  # With fewer than three pods the loss of one would stop the writes.
  [ "$REPLICAS" -ge 3 ] || echo "min-replicas-to-write 0"
  [ -z "$1" ] || echo "replicaof ${1%:*} ${1##*:}"
}

# listening PORT: the lines that say where, for a server and for a sentinel.
listening() {
  # Passwords and NetworkPolicies guard the port; the mode would shut out everybody where there is no password.
  echo "protected-mode no"
  if tls; then
    # Clients show a password and no certificate of their own.
    printf 'port 0\ntls-port %s\ntls-replication yes\ntls-auth-clients optional\n' "$1"
    printf 'tls-ca-cert-file %s\ntls-cert-file %s\ntls-key-file %s\n' "$RUN_DIR/tls/ca.crt" "$RUN_DIR/tls/tls.crt" "$RUN_DIR/tls/tls.key"
  else
    echo "port $1"
  fi
}
