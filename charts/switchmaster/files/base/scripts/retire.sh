# shellcheck shell=sh
# How a master ends, in its own pod.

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
