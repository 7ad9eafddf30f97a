# shellcheck shell=sh
# A switchover that loses nothing: no write is accepted from the moment on at which the replicas have all of them. A plain
# SENTINEL FAILOVER tells the old master last, and what it accepts until then is lost.

# By when a switchover has to be over, in seconds since 1970: where the pod ends anyway. Its steps share that time then.
over_by=''

# Set if the master shuts down afterwards (retire.sh).
# shellcheck disable=SC2034 # for preflight.sh
retiring=''
# When the current pause was requested, and whether the master was unpaused at any time since the first request.
paused_at='' pause_lapsed=''

# The replicas that the master still lists, although they do not reply and cannot be promoted (replaceable).
absent=''

# in_time [SECONDS]: succeeds if more than that is left.
in_time() { [ -z "$over_by" ] || [ $(($(date +%s) + ${1:-0})) -lt "$over_by" ]; }

# switch_over redis-0 [ADDRESS]: of the master in that pod. ADDRESS is the replica that the sentinels are going to choose,
# where that is known. Succeeds if another one is master afterwards and has every acknowledged write.
switch_over() {
  old_name=$1 chosen_address=${2:-} paused_at='' pause_lapsed=''
  switch_began=$(date +%s)
  if ! repeat 150 15 settled; then
    log "no switchover: the previous failover has not finished:$others still has the master role"
    return 1
  fi
  switch_began=$(date +%s)
  if ! repeat 5 3 master_is_reported; then
    log "no switchover: no majority of the sentinels reports a master"
    return 1
  fi
  if [ "$named" != "$(address_of "$old_name")" ]; then
    log "no switchover: a majority of the sentinels reports $named as master, not $old_name"
    return 1
  fi
  switch_began=$(date +%s)
  picked=$(pick_sentinel)
  if [ -z "$picked" ]; then
    log "no switchover: no sentinel can run a failover (no quorum, or TILT mode)"
    return 1
  fi
  if ! repeat 50 5 replaceable; then
    if [ -z "$standing" ]; then
      log "no switchover: $old_name does not reply"
    else
      log "no switchover: $picked knows no replica that is eligible for promotion, or prefers one that is not connected to $old_name"
    fi
    return 1
  fi
  switch_began=$(date +%s)
  if ! repeat 2 5 preflight; then
    # shellcheck disable=SC2154 # set in preflight.sh
    log "no switchover: $obstacle"
    return 1
  fi
  # A request to a sentinel cannot be withdrawn, so there must be time to see it through.
  if ! in_time 5; then
    log "no switchover: too little of the termination grace period is left"
    return 1
  fi
  switch_began=$(date +%s)
  if ! repeat 30 3 paused; then
    log "no switchover: $old_name did not accept CLIENT PAUSE: ${pause_reply:-no reply}"
    return 1
  fi
  hand_over
  handed=$?
  # Clients whose writes are held get a definite answer, READONLY from what is a replica by now.
  [ "$handed" = 2 ] || old CLIENT UNPAUSE >/dev/null
  [ "$handed" = 0 ] || return 1
  # Whoever asks the sentinels is told of the new master before this one goes.
  repeat 70 9 announced || log "the sentinels have not announced $new yet"
  if [ -n "$pause_lapsed" ]; then
    log "WARNING: $new is master, but the write pause on $old_name may have expired before its demotion: writes accepted in between are lost"
    return 1
  fi
  log "switched over to $new, through $picked"
}

# hand_over: 0 when it is done, 1 when the old master still is the only one, 2 when it is not and must accept nothing more.
hand_over() {
  if ! repeat 30 5 caught_up; then
    log "no switchover: no replica has caught up with the paused master"
    return 1
  fi
  followers=$(followers)
  if [ -z "$followers" ]; then
    log "no switchover: the master reports no connected replica"
    return 1
  fi
  past=$(printf '%s\n' "$standing" | history)
  if ! pause_lasts 3; then
    log "no switchover: too little of the write pause is left. Retry when the pods are less busy"
    return 1
  fi
  repeat 20 6 heeded
  case $answer in
    # Silence is no refusal: a sentinel that hangs does what it was told as soon as it goes on.
    '' | OK | *INPROG*) ;;
    *)
      log "no switchover: $picked replied $answer"
      return 1
      ;;
  esac
  # What has begun is waited for under a pause of its own: what the master accepted after the first one would be lost.
  paused
  switch_began=$(date +%s)
  repeat 70 5 promoted || outlast || return
  if ! printf '%s\n' "$became" | continues "${past% *}" "${past#* }"; then
    log "no switchover: the sentinels promoted $new, which lacks some writes. $old_name is left paused for the sentinels to demote"
    return 2
  fi
  # At once, and not when the sentinels have told everybody: clients have waited long enough for an answer.
  switch_began=$(date +%s)
  if ! repeat 30 5 demoted; then
    log "$new is master, but $old_name did not confirm its demotion. It is left paused for the sentinels to demote"
    return 2
  fi
}

# paused: starts or extends the write pause of ten seconds. Succeeds if the master confirms it, and sets pause_reply.
paused() {
  requested_at=$(date +%s)
  pause_reply=$(old CLIENT PAUSE 10000 WRITE)
  [ "$pause_reply" = OK ] || return 1
  pause_lasts 0 || pause_lapsed=yes
  paused_at=$requested_at
}

# pause_lasts SECONDS: succeeds if the pause certainly holds for that much longer, or has not begun.
pause_lasts() { [ -z "$paused_at" ] || [ $(($(date +%s) + $1 - paused_at)) -lt 10 ]; }

# demoted: makes the old master a replica of new. Succeeds if it confirms that, and otherwise extends the pause.
demoted() {
  case $(old REPLICAOF "${new%:*}" "${new##*:}") in
    OK*) pause_lasts 0 || pause_lapsed=yes ;;
    *) paused && false ;;
  esac
}

# master_is_reported: sets named to the master that a majority of the sentinels reports, unless it is known. Fails without one.
master_is_reported() { [ -n "$named" ] || { named=$(named_master) && [ -n "$named" ]; }; }

# outlast: a failover that takes long is waited for under one pause after the other, until a replica is promoted or the sentinel has
# given up. 1 when it has, 2 when nobody knows.
outlast() {
  # A sentinel gives up after its failover-timeout.
  patience=$((${FAILOVER_TIMEOUT_MS:-10000} / 1000 + 15))
  while [ $(($(date +%s) - switch_began)) -lt "$patience" ] && in_time; do
    paused
    if promoted; then return; fi
    if abandoned && ! promoted; then
      log "no switchover: $picked ended the failover without a promotion (its reply: ${answer:-none})"
      return 1
    fi
    sleep 0.5
  done
  log "no switchover: $picked may still promote a replica (its reply: ${answer:-none}). If it does, writes accepted after the pause expires can be lost"
  return 2
}

# abandoned: the sentinel answers, no failover is on, and it names no new master.
abandoned() {
  ask_sentinel "$picked" SENTINEL MASTER "$MASTER_NAME" | awk -v old="$(address_of "$old_name")" '
    { value[before] = $0; before = $0 }
    END { exit !(value["flags"] != "" && value["flags"] !~ /failover_in_progress/ && value["ip"] ":" value["port"] == old) }'
}

# replaceable: the sentinel knows a replica that may be promoted, and follows. One that has started a moment ago may not (settle.sh),
# and nobody has to wait for it under a pause. Sentinel promotes one that does not follow, too, by a priority and an offset that may be
# from before its start: such a straggler is waited for until those are new, and must not be preferred then. Sentinel's order is the
# lower priority, then the higher offset, of whatever history (compareSlavesForPromotion in sentinel.c). A follower whose pod is
# terminating has priority 0 (retire.sh), and is a straggler until the sentinel has seen that. A silent one is waited for as well.
replaceable() {
  standing=$(old INFO replication) absent=''
  priorities=$(own_priorities)
  absent=$(ask_sentinel "$picked" SENTINEL REPLICAS "$MASTER_NAME" |
    PRIORITIES=$priorities awk -v patient="$(($(date +%s) - switch_began < 3))" '
      BEGIN { for (n = split(ENVIRON["PRIORITIES"], word); n > 0; n -= 2) own[word[n - 1]] = word[n] }
      function beats(a, b) { return !priority[b] || priority[a] < priority[b] || (priority[a] == priority[b] && offset[a] > offset[b]) }
      before == "slave-repl-offset" && value["flags"] == "slave" && value["slave-priority"] > 0 {
        priority["this"] = value["slave-priority"] + 0; offset["this"] = $0 + 0
        address = value["ip"] ":" value["port"]
        eligible[address]
        kind = (address in own) && (own[address] == "silent" ? !patient : own[address] > 0) ? "follower" : "straggler"
        if (beats("this", kind)) { priority[kind] = priority["this"]; offset[kind] = offset["this"] }
      }
      { value[before] = $0; before = $0 }
      END {
        for (address in own) if (own[address] == "silent" && !(address in eligible)) printf "%s ", address
        exit !(priority["follower"] && beats("follower", "straggler") && !(patient && priority["straggler"]))
      }')
}

# own_priorities: asks all followers at once, and prints ADDRESS PRIORITY of each, or ADDRESS silent.
own_priorities() {
  for follower in $(followers); do
    replication_of "$follower" | awk -F: -v address="$follower" '
      $1 == "slave_priority" { priority = $2 + 0 }
      END { print address, (priority == "" ? "silent" : priority) }' &
  done
}

# heeded: the sentinel has an answer for good. One whose last look found a replica without its link, as in the wake of a
# failover, calls none of them good until its next look, a second later.
heeded() {
  answer=$(ask_sentinel "$picked" SENTINEL FAILOVER "$MASTER_NAME")
  case $answer in *NOGOODSLAVE*) return 1 ;; esac
}

# old COMMAND...: to the old master.
old() { ask_redis "$old_name" "$@"; }

# settled: no other pod says that it is master, and no sentinel thinks so. For some seconds after a failover the one before
# does, and the sentinels, which have it among the replicas by then, might promote it; and one that has not seen it demoted
# would demote it again once it is promoted. Nothing is to be waited for where the old master is that one.
settled() {
  others=''
  named=$(named_master)
  [ -z "$named" ] || [ "$named" = "$(address_of "$old_name")" ] || return 0
  others=$({
    gather peers
    [ "${SELF#redis-}" = "$SELF" ] || redis_fact "$SELF"
  } | awk -v old="$old_name" '$4 == "serves" && $5 == "master" && $2 != old { printf " %s", $2 }')
  [ -z "$others" ] || return 1
  for name in $(sentinel_names); do
    others=$(ask_sentinel "$name" SENTINEL REPLICAS "$MASTER_NAME" | awk -v name="$name" '
      before == "flags" { reached = $0 == "slave" }
      before == "role-reported" && reached && $0 == "master" { found = 1 }
      { before = $0 }
      END { if (found) print " a replica that " name " monitors" }')
    [ -z "$others" ] || return 1
  done
}

# repeat TIMES SECONDS CONDITION: a tenth of a second apart, and not beyond so many seconds of the pause, which is ten long.
repeat() {
  tries=$1
  while ! "$3"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] && [ $(($(date +%s) - switch_began)) -lt "$2" ] && in_time || return 1
    sleep 0.1
  done
}

# online_replicas: reads INFO replication, prints ADDRESS OFFSET of each replica that is online, and "goal OFFSET" of the master.
online_replicas() {
  awk '
    function value(name) {
      if (!match($0, "[:,]" name "=[^,\r]*")) return ""
      return substr($0, RSTART + length(name) + 2, RLENGTH - length(name) - 2)
    }
    /^master_repl_offset:/ { sub(/\r$/, ""); print "goal", substr($0, 20) }
    /^slave[0-9]+:/ && /state=online/ { print value("ip") ":" value("port"), value("offset") }'
}

# present_replicas: the same for standing, without the replicas that are absent.
present_replicas() { printf '%s\n' "$standing" | online_replicas | awk -v absent=" $absent" '!index(absent, " " $1 " ")'; }

# caught_up: every replica that is online has all of it; after a second one of them is enough, the one that is chosen.
caught_up() {
  standing=$(old INFO replication)
  {
    present_replicas
    # Only at the first try: one that hangs would use up the time of the others.
    [ "$tries" -lt 30 ] || level_replicas
  } | awk -v patient="$((tries > 20))" -v chosen="$chosen_address" '
    $1 == "goal" { goal = $2; next }
    { offset[$1] = $2 }
    END {
      for (address in offset) { n++; if (offset[address] == goal) equal++ }
      enough = chosen == "" ? equal > 0 : (chosen in offset) && offset[chosen] == goal
      exit !(enough && (equal == n || !patient))
    }'
}

# level_replicas: prints ADDRESS OFFSET of each follower that says itself that it has all of it, before it has told its master. That it
# does only once a second, in which clients would wait.
level_replicas() {
  all=$(printf '%s\n' "$standing" | history)
  for follower in $(followers "${all#* }"); do
    [ "$(ASK_TIMEOUT=0.3 replication_of "$follower" | history)" != "$all" ] || echo "$follower ${all#* }"
  done
}

# followers [OFFSET]: the replicas that are online, but for those that have acknowledged that offset. Only they can be promoted, and each
# of them answers: the Service of a pod that is not there may be silent for a second, in which clients wait.
followers() {
  present_replicas | awk -v level="${1:-}" '$1 != "goal" && $2 != level { print $1 }'
}

# promoted: one of them says that it is master, and its history is the old one's up to then.
promoted() {
  for new in $followers; do
    became=$(replication_of "$new")
    ! printf '%s\n' "$became" | continues "${past% *}" 0 || return 0
  done
  return 1
}

replication_of() { with_password password "${1%:*}" "${1##*:}" INFO replication; }

# history: reads INFO replication, prints ID OFFSET.
history() { awk -F: '{ sub(/\r$/, "") } $1 == "master_replid" { id = $2 } $1 == "master_repl_offset" { print id, $2 }'; }

# continues ID OFFSET: reads INFO replication of another server: it is master, was a replica in that history before, and has
# all of it up to the offset.
continues() {
  awk -F: -v id="$1" -v offset="$2" '
    { sub(/\r$/, ""); value[$1] = $2 }
    END { exit !(value["role"] == "master" && value["master_replid2"] == id && value["second_repl_offset"] + 0 > offset + 0) }'
}

# announced: a majority of the sentinels names it. The one that leads the failover is the last to do so.
announced() { [ "$(named_master)" = "$new" ]; }
