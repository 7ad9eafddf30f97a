# shellcheck shell=sh
# How a server ends, in its own pod.

# retire: another one becomes master first. Where nobody is there to take over, it accepts no more writes and waits for those
# that still follow: whoever ends last knows most, and leads again when all come back (decide.sh).
retire() {
  # shellcheck disable=SC2034 # for switchover.sh and preflight.sh
  old_name=$SELF retiring=yes
  if [ "$(setting hibernate false)" = true ]; then
    log "hibernating: this pod remains the master"
  elif switch_over "$SELF"; then
    return
  fi
  # shellcheck disable=SC2034 # for repeat, in switchover.sh
  switch_began=$(date +%s) over_by=''
  repeat 30 3 refuse_writes || log 'WARNING: the server did not reply, so it may accept writes until it shuts down'
  repeat 50 5 nobody_behind || log "WARNING: shutting down although a replica has not received all writes"
}

# nobody_behind: whoever still follows has all of it. No answer is not that.
nobody_behind() {
  old INFO replication | online_replicas | awk '$1 == "goal" { goal = $2; next } { offset[$1] = $2 }
    END { if (goal == "") exit 1; for (address in offset) if (offset[address] != goal) exit 1 }'
}

# step_aside: a replica stays until no sentinel would promote it and no failover counts on it. A sentinel takes a pod that has gone for
# available until down-after has passed, and would wait for its promotion until the failover's timeout.
step_aside() {
  # shellcheck disable=SC2034 # for repeat, in switchover.sh
  switch_began=$(date +%s)
  # The sentinels of Redis 6.2 ask a replica only every ten seconds.
  repeat 120 12 is_passed_over || log 'WARNING: shutting down although a sentinel may still promote this replica'
}

is_passed_over() {
  [ "$(near_redis CONFIG SET replica-priority 0)" = OK ] || return 0
  for name in $(sentinel_names); do
    printf 'SENTINEL %s %s\n' MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" | ask_sentinel "$name" | awk -v own="$(address_of "$SELF")" '
      before == "flags" && /failover_in_progress/ { needed = 1 }
      before == "slave-priority" && value["name"] == own && value["flags"] !~ /s_down/ && $0 > 0 { needed = 1 }
      { value[before] = $0; before = $0 }
      END { exit needed }' || return 1
  done
}
