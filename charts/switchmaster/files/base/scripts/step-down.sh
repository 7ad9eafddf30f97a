# shellcheck shell=sh disable=SC2154
# The wake of a failover. Sentinel tells the old master last, some ten seconds after everybody else: until then it accepts
# writes that are lost, and a second failover may promote it and throw away what the new master has got since. The script
# beside the old master sees to it within a second.

reign=''
deserted_at=0
stepped_down=''

# notice_desertion: a replica that is promoted leaves its master. The sentinels are asked often for a while then.
notice_desertion() {
  [ "$online" -ge "${online_before:-0}" ] || deserted_at=$now
  online_before=$online
  [ "$role" != slave ] || leave_mastership
}

# leave_mastership: what is left to do once it is a replica. Whoever is still connected has to look for the master again, which
# is why the sentinels close all connections. Not at once: a write that waits there gets a definite answer first.
leave_mastership() {
  reign=''
  accept_writes
  [ -n "$stepped_down" ] || return 0
  stepped_down=''
  printf '%s\n' 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub' | near >/dev/null
}

may_be_replaced() { [ $((now - deserted_at)) -lt 15 ]; }

# unquestioned: the sentinels have named this master, and all its replicas are there. Whoever makes another one master takes a replica
# away first, so that it is enough to ask them now and then.
unquestioned() {
  [ -n "$reign" ] && [ "$online" -ge $((REPLICAS - 1)) ]
}

# replaced ADDRESS EPOCH: what a majority of the sentinels names. Is it another master, at a newer epoch than the one at
# which they named this pod? A pod that was just promoted is not named yet, and has no such epoch.
replaced() {
  if [ "$1" = "$(address_of "$SELF")" ]; then
    reign=$2
    accept_writes
  fi
  [ -n "$reign" ] && [ "$2" -gt "$reign" ]
}

# step_down ADDRESS: follows the new master if that was a replica of this one and has all that was here when it was last seen
# as one. What came after is not this pod's to accept. To a master that lacks something it never gives in.
step_down() {
  # Whoever switches over on purpose has told it meanwhile.
  [ "$(near ROLE | head -n 1)" = master ] || return 0
  for follower in $followed; do
    [ "${follower%=*}" = "$1" ] || continue
    if replication_of "$1" | continues "$replid" "${follower#*=}"; then
      log "the sentinels promoted $1: becoming its replica"
      near REPLICAOF "${1%:*}" "${1##*:}" >/dev/null
      stepped_down=yes
      return
    fi
  done
  say "the sentinels promoted $1, which may lack writes that this pod has: rejecting further writes"
  refuse_writes
}
