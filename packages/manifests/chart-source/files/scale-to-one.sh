# shellcheck shell=sh
# Lets redis-0 accept writes without a replica. It would find that out from the switch redis-pods only when the kubelet refreshes its
# ConfigMap, up to 90 seconds after the other pods have left. It does so in any case, so this script never fails.
cli=$(command -v valkey-cli || command -v redis-cli)
tls=${TLS_DIR:-/tls}
REDISCLI_AUTH=$(head -n 1 "${AUTH_DIR:-/auth}/password")
export REDISCLI_AUTH
[ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH

ask() {
  [ ! -f "$tls/ca.crt" ] || set -- --tls --cacert "$tls/ca.crt" "$@"
  timeout 5 "$cli" -h "$HOST" -p "${PORT:-6379}" "$@"
}

# The cluster may have been scaled up again before this pod started.
[ "$REDIS_PODS" = 1 ] || exit 0
deadline=$(($(date +%s) + 90))
replicas='[01]'
while [ "$(date +%s)" -lt "$deadline" ]; do
  case $replicas/$(ask CONFIG GET min-replicas-to-write | tail -n 1) in
    # The pod restores the setting if a leaving master connects as its replica, so this keeps watching after a change.
    0/0) sleep 0.3 ;;
    # A master that is stopping or has been replaced refuses writes with 1000.
    */0 | */1000) break ;;
    # A pod must have left, because the upgrade may have failed before it reached the StatefulSet.
    *) ask INFO replication | tr -d '\r\n' | grep -q "role:master.*connected_slaves:${replicas}[^0-9]" &&
      ask CONFIG SET min-replicas-to-write 0 && replicas=0 deadline=$(($(date +%s) + 30)) ;;
  esac
  sleep 0.2
done
exit 0
