# shellcheck shell=sh
# Does what a client does first: asks a sentinel for the master, then checks that this server is a master and accepts writes.
# It retries, because a new cluster needs some time to elect a master.
# The pod puts write-probe.sh and certificate-names.sh in front of this file.
cli=$(command -v valkey-cli || command -v redis-cli)
sentinel_port=${PORT_OF_SENTINELS:-26379}
tls=${TLS_DIR:-/tls}

# ask PASSWORD-KEY HOST PORT COMMAND...: prints the reply or the error.
ask() {
  REDISCLI_AUTH=$(head -n 1 "${AUTH_DIR:-/auth}/$1")
  export REDISCLI_AUTH
  [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
  host=$2 port=$3
  shift 3
  [ ! -f "$tls/ca.crt" ] || set -- --tls --cacert "$tls/ca.crt" "$@"
  timeout 5 "$cli" -h "$host" -p "$port" "$@" 2>&1
}

# check: sets quorum, address, role and writes, and succeeds if the cluster is usable.
check() {
  address=unknown role=unknown writes=unknown
  quorum=$(ask sentinel-password "$SENTINEL_HOST" "$sentinel_port" SENTINEL CKQUORUM "$MASTER_NAME")
  case $quorum in OK*) ;; *) return 1 ;; esac
  address=$(ask sentinel-password "$SENTINEL_HOST" "$sentinel_port" SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" | paste -s -d ' ' -)
  role=$(ask password "${address% *}" "${address##* }" ROLE | head -n 1)
  writes=$(why_no_writes ask password "${address% *}" "${address##* }")
  [ "$role" = master ] && [ -z "$writes" ]
}

status=0
deadline=$(($(date +%s) + WAIT_SECONDS))
until check; do
  if [ "$(date +%s)" -ge "$deadline" ]; then
    echo "The cluster was not usable within $WAIT_SECONDS seconds. Check the logs of its pods."
    status=1
    break
  fi
  sleep 2
done
printf '%s\n' "quorum: ${quorum:-no reply}" "master: $address" "role: ${role:-no reply}" "writes: ${writes:-accepted}"
if [ -n "${TLS_HOSTS:-}" ]; then
  # The chart assumes cluster.local, and the kubelet knows the real domain.
  domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^svc\./, "", $i)) { print $i; exit } }' "${RESOLV_CONF:-/etc/resolv.conf}")
  # shellcheck disable=SC2046 # a list of hosts
  missing=$(uncovered "$tls/tls.crt" $(echo "$TLS_HOSTS" | sed "s/\.svc\.cluster\.local/.svc.${domain:-cluster.local}/g"))
  if [ -n "$missing" ]; then
    echo "certificate: clients reject it, because it is not valid for $missing. Issue it for the names in the release's notes."
    status=1
  else
    echo 'certificate: valid for the sentinel Service and every pod'
  fi
fi
exit "$status"
