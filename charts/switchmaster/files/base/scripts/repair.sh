# shellcheck shell=sh disable=SC2154
# States that the sentinels do not get a redis pod out of by themselves, and one that a person asks for. role, link and
# down_for are what tend-redis.sh has seen. A server that has to go is shut down: its pod then starts again and decides anew
# who is master (redis-start.sh).

# With time to spare for sentinels that are in TILT, or vote a second time.
too_old=$((DOWN_AFTER_MS * 10 / 1000 + 15))
wrong_since=''
wrong_state=''

# wrong_for STATE: for how many seconds it has been so.
wrong_for() {
  if [ "$wrong_state" != "$1" ]; then
    wrong_state=$1
    wrong_since=$(date +%s)
  fi
  lasted=$(($(date +%s) - wrong_since))
}

leave() {
  log "restarting the server: $*"
  # Not with SIGTERM: a shutdown that fails would go unseen.
  ASK_TIMEOUT=15 near SHUTDOWN
  sleep 1
}

repair() {
  if fenced; then
    [ "$role" != master ] || retire
    leave 'the pod is fenced'
    # Still here: Redis does not end while it cannot save, which is just when somebody wants to look at the volume.
    if is_redis_6; then near SHUTDOWN NOSAVE; else near SHUTDOWN FORCE; fi
    return
  fi
  if [ "$role" = slave ] && [ "$link" = up ]; then
    wrong_state=''
    return
  fi
  refusal=$(refusal_by_master)
  if [ -n "$refusal" ]; then
    # It may be promoted as long as it serves, and has nothing of what its master has accepted since.
    wrong_for refused
    [ "$lasted" -lt 5 ] || leave "refused by its master ($refusal)"
    return
  fi
  named_at=$(named_at_epoch)
  named=${named_at% *}
  here=$(address_of "$SELF")
  if [ "$role" = master ] && [ -n "$named" ] && replaced "$named" "${named_at#* }"; then
    wrong_state=''
    step_down "$named"
  elif [ "$role" = master ] && [ -n "$named" ] && [ "$named" != "$here" ]; then
    # A sentinel does this itself within ten seconds, where the named master looks sane to it.
    wrong_for superseded
    [ "$lasted" -lt 15 ] || { log "a majority of the sentinels reports $named as master: becoming its replica"; near REPLICAOF "${named%:*}" "${named##*:}" >/dev/null; }
  elif [ "$role" = slave ] && [ "$named" = "$here" ]; then
    # It answers, so it is not taken for dead; it is a replica, so nobody can write.
    wrong_for 'named master'
    [ "$lasted" -lt $((DOWN_AFTER_MS / 1000 + 10)) ] || leave 'a majority of the sentinels reports this replica as master'
  elif [ "$role" = slave ] && [ -n "$named" ] && [ "$master" != "$named" ]; then
    # So does a sentinel, at the latest when the failover's time is up, unless it has forgotten this pod (SENTINEL RESET).
    wrong_for astray
    [ "$lasted" -lt $((FAILOVER_TIMEOUT_MS / 1000 + 5)) ] || { log "replicating from $master, but a majority of the sentinels reports $named as master: switching to it"; near REPLICAOF "${named%:*}" "${named##*:}" >/dev/null; }
  elif [ "$role" = slave ] && [ -n "$named" ] && [ "$down_for" -gt "$too_old" ] && ! answers "${named%:*}" "${named##*:}"; then
    # Sentinels promote no replica whose link has been down for longer than ten times down-after and the master's
    # absence together. Both grow at the same pace, so that a replica which is too old once stays so; a new process has
    # no such past.
    keep outlived "$named"
    leave "the replication link has been down for $down_for s, and the master does not reply"
  elif [ "$role" = slave ] && [ -n "$named" ] && [ "$down_for" -lt 0 ] && [ -n "$keys" ] && ! answers "${named%:*}" "${named##*:}"; then
    # It may not be promoted (settle.sh), and is perhaps the last one that has anything. Its master is awaited here, and not once more
    # when it has started again.
    wrong_for orphaned
    [ "$lasted" -lt "$(setting await-seconds 60)" ] || { keep outlived "$named"; leave "the master has not replied for $lasted s, and this replica has never synced with it"; }
  else
    wrong_state=''
  fi
}

# refusal_by_master: what the master of a replica says that lives and does not let it in.
refusal_by_master() {
  [ "$role" = slave ] || return 0
  source=$(name_of "$master")
  [ -z "$source" ] || redis_fact "$source" | sed -n 's/^redis [^ ]* [^ ]* refuses //p'
}
