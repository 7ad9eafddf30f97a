#!/bin/sh
# The commands for operators, which work in any pod of the cluster:
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh status
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh switchover [redis-0]
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh addresses           (that clients are told)
#   kubectl exec redis-1 -- sh /scripts/switchmaster.sh fence | unfence        (that pod itself)
#   kubectl exec redis-1 -- sh /scripts/switchmaster.sh adopt                  (the dump.rdb in its volume, while fenced)
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/core-data.sh"
. "$SCRIPTS/core-switchover.sh"
. "$SCRIPTS/own-settings.sh"
. "$SCRIPTS/write-probe.sh"
. "$SCRIPTS/status.sh"

# The pod that switch_over_to promotes.
target_pod=''

usage() {
  sed -n 's/^#   //p' "$0"
  exit 2
}

# no_promotion_is_pending: fails if a node other than the reported master has the master role.
no_promotion_is_pending() {
  gather all_nodes | awk -v named="$(named_master)" '
    { address = $3; state = $4; role = $5 }
    state == "serves" && role == "master" && address != named { pending = 1 }
    END { exit pending }'
}

switchover() {
  local old
  # A promoted node is master up to a second before the sentinels report it.
  run_step 50 5 no_promotion_is_pending
  if [ $# -gt 0 ]; then
    switch_over_to "${1#"$PREFIX"}"
    return
  fi
  old=$(name_of "$(named_master)")
  [ -n "$old" ] || { log 'no switchover: no majority of the sentinels reports one of these pods as master'; return 1; }
  switch_over "$old"
}

# switch_over_to NAME: sentinels promote the replica with the lowest priority, so this pod gets priority 1 until it is master. The
# priority is restored whatever happens.
switch_over_to() {
  local old_name result
  target_pod=$1
  old_name=$(name_of "$(named_master)")
  if [ -z "$old_name" ]; then
    log "no switchover: no majority of the sentinels reports one of these pods as master"
    return 1
  fi
  [ "$old_name" != "$target_pod" ] || { log "$target_pod is already the master"; return 0; }
  case $(ask_redis "$target_pod" INFO replication) in
    *master_link_status:up*) ;;
    *) log "no switchover: $target_pod is not connected to the master"; return 1 ;;
  esac
  # Until the pod is eligible, monitor-redis.sh would overwrite its priority.
  if ! run_step 90 9 target_is_eligible; then
    log "no switchover: $target_pod has not finished its initial sync"
    return 1
  fi
  trap 'restore_priority; exit 130' HUP INT TERM
  result=1
  if ! set_target_priority 1; then
    log "no switchover: $target_pod did not accept its new priority"
  elif ! await_priority_seen "$target_pod"; then
    log "no switchover: not every sentinel reaches $target_pod and has seen its new priority"
  elif switch_over "$old_name" "$(address_of "$target_pod")"; then
    # A sentinel passes over a replica whose connection it has lost at that moment.
    if [ "$switch_new" = "$(address_of "$target_pod")" ]; then
      result=0
    else
      log "the sentinels promoted $switch_new instead of $target_pod: retry the switchover"
    fi
  fi
  restore_priority || result=1
  trap - HUP INT TERM
  return $result
}

target_is_eligible() { [ "$(ask_redis "$target_pod" CONFIG GET replica-priority | tail -n 1)" = 100 ]; }

set_target_priority() { run_step 30 10 set_priority "$target_pod" "$1"; }

restore_priority() {
  set_target_priority 100 && return
  log "ERROR: $target_pod may still be preferred for promotion. Run CONFIG SET replica-priority 100 on it, or restart it"
  return 1
}

# await_priority_seen NAME: waits until every sentinel is connected to the pod and has seen its priority, because any of them may run
# the failover. They poll a replica once a second (monitor-sentinel.sh).
await_priority_seen() {
  local rounds=30 blind name
  while [ "$rounds" -gt 0 ]; do
    blind=''
    for name in $(sentinel_names); do
      ask_sentinel "$name" SENTINEL REPLICAS "$MASTER_NAME" | awk -v wanted="$(address_of "$1")" '
        $0 == "ip" || $0 == "port" || $0 == "flags" || $0 == "slave-priority" { key = $0; if ((getline line) > 0) value[key] = line }
        key == "slave-priority" { if (value["ip"] ":" value["port"] == wanted && value["flags"] == "slave" && value[key] == 1) seen = 1; key = "" }
        END { exit !seen }' || blind="$blind $name"
    done
    [ "$(echo "$blind" | wc -w)" -gt 0 ] || return 0
    rounds=$((rounds - 1))
    sleep 0.5
  done
  return 1
}

case ${1:-} in
  status) print_status ;;
  switchover)
    shift
    switchover "$@"
    ;;
  fence)
    : >"$STATE_DIR/fenced"
    log 'fenced: Redis stops in this pod within seconds. A master first switches over to a replica, if one is available'
    ;;
  adopt) adopt_dump settings ;;
  addresses) pod_addresses ;;
  unfence) rm -f "$STATE_DIR/fenced" ;;
  *) usage ;;
esac
