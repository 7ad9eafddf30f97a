# shellcheck shell=sh
# A sentinel keeps a replica in its list for ever, so it is reset once a pod has been removed by scaling down. It then knows neither
# replicas nor peers for about two seconds. So the sentinels take turns, and each waits for a cluster that is healthy without it.

forget_turn=''

# forget_removed: looks once in each of this sentinel's turns, which last ten seconds.
forget_removed() {
  turn=$(($(date +%s) / 10))
  [ $((turn % SENTINELS)) -eq "${SELF##*-}" ] && [ "$turn" != "$forget_turn" ] || return 0
  forget_turn=$turn
  removed=$(removed_pods)
  [ -n "$removed" ] && may_reset || return 0
  log "forgetting the removed pods:$removed"
  near_sentinel SENTINEL RESET "$MASTER_NAME" >/dev/null
}

# removed_pods: prints the replicas beyond the configured number that have been down for longer than a failover may take.
removed_pods() {
  for address in $(near_sentinel SENTINEL REPLICAS "$MASTER_NAME" | awk -v least="$FAILOVER_TIMEOUT_MS" '
    before == "s-down-time" && $0 + 0 > least + 0 { print value["name"] }
    { value[before] = $0; before = $0 }'); do
    pod=$(name_of "$address")
    ! is_spare "$pod" || printf ' %s' "$PREFIX$pod"
  done
}

# may_reset: a sentinel learns of replicas from the master alone, so all of them have to be connected. Otherwise it could neither
# promote nor reconfigure those that it has forgotten.
may_reset() {
  for name in $(sentinel_names); do
    printf '%s\n' "SENTINEL CKQUORUM $MASTER_NAME" "SENTINEL MASTER $MASTER_NAME" "SENTINEL REPLICAS $MASTER_NAME" |
      ask_sentinel "$name" | awk -v sentinels="$SENTINELS" -v replicas="$((REPLICAS - 1))" '
        $1 == "OK" { usable = $2 }
        before == "flags" && $0 == "master" { calm = 1 }
        before == "flags" { reached = $0 == "slave" }
        before == "master-link-status" && reached && $0 == "ok" { linked++ }
        { before = $0 }
        END { exit !(usable >= sentinels && calm && linked >= replicas) }' || return 1
  done
}
