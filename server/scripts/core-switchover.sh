# shellcheck shell=sh
# A switchover that loses no write, and the clean stop of a node. Needs core-discovery.sh.
#
# Unlike the hook, a switchover requests the failover itself, and only once the replicas have every write of the paused master.

. "$SCRIPTS/core-failover.sh"

switch_old=''           # The name of the old master.
switch_old_info=''      # Its latest INFO replication.
switch_position=''      # Its REPLICATION-ID OFFSET under the pause.
switch_retiring=''      # Set if it shuts down afterwards.
switch_named=''         # The address that the sentinels report as master.
switch_sentinel=''      # The name of the sentinel that runs the failover.
switch_reply=''         # Its reply to SENTINEL FAILOVER.
switch_target=''        # The address of the replica that it will choose, if that is known.
switch_candidates=''    # The addresses of the replicas that it may choose.
switch_absent=''        # Replicas that the master still lists, although they are silent and cannot be promoted.
switch_aliases=''       # ADDRESS SENTINEL'S-ADDRESS for each replica that the master lists under another address than the sentinel.
switch_new=''           # The address of the new master.
switch_new_info=''      # Its INFO replication after the promotion.
switch_other_masters='' # Other nodes that still have the master role.
switch_obstacle=''      # Why the preflight checks failed.
switch_pause_reply=''   # The reply to CLIENT PAUSE.
switch_paused_at=''     # When the current pause was requested. All times are Unix times.
switch_pause_lapsed=''  # Set if the master may have been unpaused since the first request.
switch_deadline=''      # When all steps must be over, if the node is going to be killed.
switch_step_began=0     # When the current step began.
switch_tries_left=0     # How many attempts retry_step has left.
writes_min_replicas=''  # The value of min-replicas-to-write before refuse_writes.

# switch_over NAME [ADDRESS]: replaces this master. ADDRESS is the replica that the sentinels will choose, if that is known. Succeeds
# if another node is master afterwards and has every acknowledged write.
switch_over() {
  switch_old=$1 switch_target=${2:-} switch_paused_at='' switch_pause_lapsed=''
  run_step 150 15 previous_failover_is_over ||
    decline "the previous failover has not finished:$switch_other_masters still has the master role" || return
  run_step 5 3 master_is_reported || decline "no majority of the sentinels reports a master" || return
  [ "$switch_named" = "$(address_of "$switch_old")" ] ||
    decline "a majority of the sentinels reports $switch_named as master, not $switch_old" || return
  begin_step
  switch_sentinel=$(pick_sentinel)
  [ -n "$switch_sentinel" ] || decline "no sentinel can run a failover (no quorum, or TILT mode)" || return
  # A replica that has just restarted keeps the priority 0 of its stop until the sentinel's next poll, up to ten seconds later.
  if ! retry_step 50 5 has_eligible_replica && ! { replica_priorities | grep -q ' [1-9]' && retry_step 90 13 has_eligible_replica; }; then
    [ -n "$switch_old_info" ] || decline "$switch_old does not reply" || return
    decline "$switch_sentinel knows no replica that is eligible for promotion, or prefers one that is not connected to $switch_old" || return
  fi
  run_step 2 5 preflight || decline "$switch_obstacle" || return
  # A request to a sentinel cannot be withdrawn, so there must be time to see it through.
  has_time_left 5 || decline "too little of the termination grace period is left" || return
  run_step 30 3 extend_pause || decline "$switch_old did not accept CLIENT PAUSE: ${switch_pause_reply:-no reply}" || return
  hand_over
  case $? in 1) unpause; return 1 ;; 2) return 1 ;; esac
  if [ -n "$switch_pause_lapsed" ]; then
    log "WARNING: $switch_new is master, but the write pause on $switch_old may have expired before its demotion: writes accepted in between are lost"
    return 1
  fi
  log "switched over to $switch_new, through $switch_sentinel"
}

# hand_over: runs the steps under the pause. Returns 0 on success, 1 if the old master is still the only one, and 2 if there may be
# another, so that it must stay paused.
hand_over() {
  retry_step 30 5 replicas_caught_up || decline "no replica has caught up with the paused master" || return
  switch_candidates=$(connected_replicas)
  [ -n "$switch_candidates" ] || decline "the master reports no connected replica" || return
  switch_position=$(printf '%s\n' "$switch_old_info" | replication_position)
  pause_lasts 3 || decline "too little of the write pause is left. Retry when the pods are less busy" || return
  retry_step 20 6 start_failover
  case $switch_reply in
    # Silence is not a refusal: a stalled sentinel runs the command as soon as it resumes.
    '' | OK | *INPROG*) ;;
    *) decline "$switch_sentinel replied $switch_reply" || return ;;
  esac
  # The failover gets a fresh pause, because writes accepted after the first one expired would be lost.
  extend_pause
  run_step 70 5 find_promoted_replica || await_slow_failover || return
  if ! printf '%s\n' "$switch_new_info" | continues_history "${switch_position% *}" "${switch_position#* }"; then
    log "no switchover: the sentinels promoted $switch_new, which lacks some writes. $switch_old is left paused for the sentinels to demote"
    return 2
  fi
  if ! run_step 90 9 complete_switchover; then
    log "$switch_new was promoted, but was not announced, or $switch_old did not confirm its demotion. It is left paused for the sentinels to demote"
    return 2
  fi
}

decline() { log "no switchover: $1"; return 1; }

ask_old_master() { ask_redis "$switch_old" "$@"; }

# --- Time limits ---

begin_step() { switch_step_began=$(date +%s); }

run_step() { begin_step && retry_step "$@"; }

# retry_step TIMES SECONDS COMMAND...: tries every 0.1 s until the command succeeds, at most until SECONDS after begin_step. That limit
# keeps the steps within the pause of ten seconds.
retry_step() {
  local step_seconds="$2"
  switch_tries_left=$1
  shift 2
  while ! "$@"; do
    switch_tries_left=$((switch_tries_left - 1))
    [ "$switch_tries_left" -gt 0 ] && [ $(($(date +%s) - switch_step_began)) -lt "$step_seconds" ] && has_time_left || return 1
    sleep 0.1
  done
}

# has_time_left [SECONDS]: succeeds if the deadline is further away than that.
has_time_left() { [ -z "$switch_deadline" ] || [ $(($(date +%s) + ${1:-0})) -lt "$switch_deadline" ]; }

# --- Before the pause ---

# previous_failover_is_over: succeeds if no other node has the master role, and no sentinel thinks so. A replaced master keeps the role
# for some seconds. The sentinels list it as a replica and might promote it, and one that has not seen its demotion would then demote
# it again. If the sentinels report another master than ours, there is nothing to wait for.
previous_failover_is_over() {
  local name
  switch_other_masters=''
  switch_named=$(named_master)
  [ -z "$switch_named" ] || [ "$switch_named" = "$(address_of "$switch_old")" ] || return 0
  switch_other_masters=$(gather all_nodes |
    awk -v old="$switch_old" '$4 == "serves" && $5 == "master" && $2 != old { printf " %s", $2 }')
  [ -z "$switch_other_masters" ] || return 1
  for name in $(sentinel_names); do
    switch_other_masters=$(ask_sentinel "$name" SENTINEL REPLICAS "$MASTER_NAME" | awk -v name="$name" '
      before == "flags" { reached = $0 == "slave" }
      before == "role-reported" && reached && $0 == "master" { found = 1 }
      { before = $0 }
      END { if (found) print " a replica that " name " monitors" }')
    [ -z "$switch_other_masters" ] || return 1
  done
}

# master_is_reported: sets switch_named, unless it is known. Fails if no majority of the sentinels reports a master.
master_is_reported() { [ -n "$switch_named" ] || { switch_named=$(named_master) && [ -n "$switch_named" ]; }; }

# has_eligible_replica: succeeds if the sentinel would promote a connected replica, a "follower". A replica that has just started is
# not eligible, and clients should not wait for it under a pause. Sentinel also promotes a disconnected replica, a "straggler", by a
# priority and an offset that may predate its restart. So this waits until those are fresh, and the straggler must not win then.
# Sentinel prefers the lower priority, then the higher offset of any history (compareSlavesForPromotion in sentinel.c). A follower
# that is stopping has priority 0, and is a straggler until the sentinel has seen that. A silent follower is awaited too.
has_eligible_replica() {
  local listed priorities
  switch_old_info=$(ask_old_master INFO replication) switch_absent='' switch_aliases=''
  listed=$(ask_sentinel "$switch_sentinel" SENTINEL REPLICAS "$MASTER_NAME")
  switch_aliases=$(replica_aliases "$listed")
  priorities=$(replica_priorities)
  switch_absent=$(printf '%s\n' "$listed" |
    PRIORITIES=$priorities awk -v patient="$(($(date +%s) - switch_step_began < 3))" '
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

# replica_aliases SENTINEL-REPLICAS-REPLY: prints switch_aliases, by run ID. A sentinel may report the address of a replica that announces
# a host name, or the reverse.
replica_aliases() {
  local replica
  for replica in $(connected_replicas); do
    case $1 in *"${NEWLINE}ip$NEWLINE${replica%:*}${NEWLINE}port$NEWLINE${replica##*:}$NEWLINE"*) continue ;; esac
    printf '%s\n' "$1" | awk -v replica="$replica" -v id="$(run_id_from ask_node "$replica")" "$READ_SENTINEL"'
      field == "flags" && !/s_down/ && id != "" && value["runid"] == id "" { print replica, value["ip"] ":" value["port"] }' &
  done
}

# replica_priorities: asks all connected replicas in parallel, and prints ADDRESS PRIORITY or ADDRESS silent for each.
replica_priorities() {
  local replica
  for replica in $(connected_replicas); do
    replication_of "$replica" | awk -F: -v address="$replica" '
      $1 == "slave_priority" { priority = $2 + 0 }
      END { print address, (priority == "" ? "silent" : priority) }' &
  done
}

# present_replicas: prints online_replicas of the old master under the sentinel's addresses, without the absent ones.
present_replicas() {
  printf '%s\n' "$switch_old_info" | online_replicas | ALIASES=$switch_aliases awk -v absent=" $switch_absent" '
    BEGIN { for (n = split(ENVIRON["ALIASES"], word); n > 0; n -= 2) alias[word[n - 1]] = word[n] }
    $1 in alias { $1 = alias[$1] }
    !index(absent, " " $1 " ")'
}

# connected_replicas [OFFSET]: prints their addresses, except for those that have acknowledged this offset. Only connected replicas
# are asked under the pause, because a node that is gone may be silent for a second, while clients wait.
connected_replicas() {
  present_replicas | awk -v level="${1:-}" '$1 != "goal" && $2 != level { print $1 }'
}

# preflight: succeeds if a switchover can be lossless, and otherwise sets switch_obstacle to the reason and the remedy. Checking
# redis.conf is not enough, because CONFIG SET, ACL SETUSER and the servers of a joined cluster can bring in these settings.
preflight() {
  # No client waits yet, so a busy server gets more time than usual.
  switch_obstacle=$(ASK_TIMEOUT=3 master_obstacle)
  [ -n "$switch_obstacle" ] || switch_obstacle=$(ASK_TIMEOUT=3 hidden_replica_obstacle)
  [ -z "$switch_obstacle" ]
}

# master_obstacle: prints why the master could not become a replica, if there is a reason.
master_obstacle() {
  local reply
  # A port that is not a number makes the command fail, but only after the server has looked it up and checked the ACL.
  reply=$(ask_old_master REPLICAOF localhost no-port)
  case $reply in
    '') echo "$switch_old does not reply" && return ;;
    *'unknown command'* | *NOPERM*) echo "REPLICAOF is renamed or forbidden on $switch_old: allow it for the default user" && return ;;
  esac
  case $(old_master_setting replica-read-only) in
    yes) ;;
    no) echo "$switch_old would acknowledge the paused writes as a replica, and lose them: set replica-read-only yes on it" && return ;;
    *) echo "$switch_old does not reply to CONFIG GET: allow that command for the default user" && return ;;
  esac
  # A master that is shutting down never replicates, and its next start writes masterauth again.
  [ -n "$switch_retiring" ] || login_obstacle
}

# old_master_setting NAME: prints the value of a setting of the master.
old_master_setting() { ask_old_master CONFIG GET "$1" | sed -n 2p; }

# login_obstacle: prints a reason if a replica rejects the credentials with which the master would replicate from it.
login_obstacle() {
  local user password replica
  user=$(old_master_setting masteruser)
  password=$(old_master_setting masterauth)
  for replica in $(connected_replicas); do
    case $(ASK_ERRORS=told ask_as "$user" "$password" "$replica" PING) in
      *NOAUTH* | *WRONGPASS* | *'AUTH failed'*)
        echo "$switch_old could not replicate from $replica, which rejects its masterauth: set masterauth on $switch_old"
        return
        ;;
    esac
  done
}

# hidden_replica_obstacle: prints a reason if the sentinel could promote a replica that it does not list (replica-announced no).
# Such a replica is harmless only if it is connected to the master and reports priority 0.
hidden_replica_obstacle() {
  local hidden replica old_master="$switch_named"
  read_view "$switch_sentinel" || { echo "$switch_sentinel does not reply" && return; }
  hidden=$view_hidden
  for replica in $(connected_replicas); do
    [ "$hidden" -gt 0 ] || return 0
    case "$view_nodes " in *" $replica "*) continue ;; esac
    case $(replication_of "$replica") in *slave_priority:0*replica_announced:0*) hidden=$((hidden - 1)) ;; esac
  done
  [ "$hidden" -le 0 ] ||
    echo "$switch_sentinel may promote a replica that has replica-announced no: set replica-priority 0 on it, or run SENTINEL RESET if it is gone"
}

# --- Under the pause ---

# extend_pause: starts or extends the write pause of ten seconds. Succeeds if the master confirms it.
extend_pause() {
  local requested_at
  requested_at=$(date +%s)
  switch_pause_reply=$(ask_old_master CLIENT PAUSE 10000 WRITE)
  [ "$switch_pause_reply" = OK ] || return 1
  pause_lasts 0 || switch_pause_lapsed=yes
  switch_paused_at=$requested_at
}

# pause_lasts SECONDS: succeeds if the pause certainly holds for that much longer, or has not begun.
pause_lasts() { [ -z "$switch_paused_at" ] || [ $(($(date +%s) + $1 - switch_paused_at)) -lt 10 ]; }

# replicas_caught_up: succeeds if every connected replica has all writes. After a second, one is enough: the target, if there is one.
replicas_caught_up() {
  switch_old_info=$(ask_old_master INFO replication)
  {
    present_replicas
    # Only the first attempt asks the replicas, because a stalled one would use up the time of the others.
    [ "$switch_tries_left" -lt 30 ] || replicas_at_master_offset
  } | awk -v patient="$((switch_tries_left > 20))" -v chosen="$switch_target" '
    $1 == "goal" { goal = $2; next }
    { offset[$1] = $2 }
    END {
      for (address in offset) { n++; if (offset[address] == goal) equal++ }
      enough = chosen == "" ? equal > 0 : (chosen in offset) && offset[chosen] == goal
      exit !(enough && (equal == n || !patient))
    }'
}

# replicas_at_master_offset: prints ADDRESS OFFSET for each replica that has all writes but has not acknowledged them. A replica
# acknowledges only once a second, and clients would wait for that.
replicas_at_master_offset() {
  local position replica
  position=$(printf '%s\n' "$switch_old_info" | replication_position)
  for replica in $(connected_replicas "${position#* }"); do
    [ "$(ASK_TIMEOUT=0.3 replication_of "$replica" | replication_position)" != "$position" ] || echo "$replica ${position#* }"
  done
}

# start_failover: fails if the request is worth repeating. A sentinel whose last poll found the replicas disconnected, as after a
# failover, accepts none of them until its next poll, a second later.
start_failover() {
  switch_reply=$(ask_sentinel "$switch_sentinel" SENTINEL FAILOVER "$MASTER_NAME")
  case $switch_reply in *NOGOODSLAVE*) return 1 ;; esac
}

# find_promoted_replica: succeeds, and sets switch_new, if a candidate has become a master that continues the old master's history.
find_promoted_replica() {
  for switch_new in $switch_candidates; do
    switch_new_info=$(replication_of "$switch_new")
    ! printf '%s\n' "$switch_new_info" | continues_history "${switch_position% *}" 0 || return 0
  done
  return 1
}

# await_slow_failover: extends the pause until a replica is promoted. Returns 1 if the sentinel gave up, and 2 if the result is unknown.
await_slow_failover() {
  local patience
  # A sentinel gives up after its failover-timeout.
  patience=$((${FAILOVER_TIMEOUT_MS:-10000} / 1000 + 15))
  while [ $(($(date +%s) - switch_step_began)) -lt "$patience" ] && has_time_left; do
    extend_pause
    if find_promoted_replica; then return; fi
    if failover_is_abandoned && ! find_promoted_replica; then
      decline "$switch_sentinel ended the failover without a promotion (its reply: ${switch_reply:-none})" || return
    fi
    sleep 0.5
  done
  log "no switchover: $switch_sentinel may still promote a replica (its reply: ${switch_reply:-none}). If it does, writes accepted after the pause expires can be lost"
  return 2
}

# failover_is_abandoned: succeeds if the sentinel replies, runs no failover, and still reports the old master.
failover_is_abandoned() {
  local old_master="$switch_named"
  read_view "$switch_sentinel" && [ "$view_master" = "$old_master" ] && [ "$view_flags" = "${view_flags#*failover_in_progress}" ]
}

# complete_switchover: succeeds once the old master is a replica, and its clients are released.
complete_switchover() {
  # The promoted node has every write, so only a replication ping can have put the old master ahead.
  local name ALSO_REPOINT=diverged ALSO_SAVE=follows old_master="$switch_named" new_master="$switch_new"
  pause_lasts 4 || extend_pause
  pause_lasts 0 || switch_pause_lapsed=yes
  for name in "$switch_sentinel" $(sentinel_names); do ! read_view "$name" || break; done
  # The hook may not reach a terminating pod, so a pod does not wait for it unless the user has a script too.
  if [ "$view_script" = notification-script ] && hook_is_only_script; then view_script=''; fi
  case $view_master/$(($(date +%s) - switch_step_began > 3)) in
    # The leader has failed. Any later failover has at least this epoch.
    "$old_master/1") view_script='' view_own_epoch=$((view_own_epoch > view_epoch ? view_own_epoch : view_epoch + 1)) ;;
    # A user's script needs the leader's own announcement, and the hook knows whether there is one.
    "$old_master/0") [ -z "$view_script" ] || return 1 ;;
  esac
  complete_move && return
  # The hook may have demoted it before the next failover began.
  [ "$view_master" != "$old_master" ] && drain_clients
}

# --- Refusing writes ---
# A master that must accept no more writes is made to require more replicas than it has. A pause would also block the sentinels, which
# publish to every server.

# refuse_writes: succeeds once this node's server refuses writes.
refuse_writes() {
  local before
  # Redis ignores min-replicas-to-write while min-replicas-max-lag is 0.
  if [ "$(ask_redis "$SELF" CONFIG GET min-replicas-max-lag | tail -n 1)" = 0 ]; then
    [ "$(ask_redis "$SELF" CONFIG SET min-replicas-max-lag 3)" = OK ] || return 1
  fi
  before=$(ask_redis "$SELF" CONFIG GET min-replicas-to-write | tail -n 1)
  case $before in
    '') return 1 ;;
    1000) return 0 ;;
  esac
  writes_min_replicas=$before
  [ "$(ask_redis "$SELF" CONFIG SET min-replicas-to-write 1000)" = OK ]
}

# accept_writes: undoes refuse_writes.
accept_writes() {
  [ -n "$writes_min_replicas" ] || return 0
  [ "$(ask_redis "$SELF" CONFIG SET min-replicas-to-write "$writes_min_replicas")" != OK ] || writes_min_replicas=''
}

# --- Stopping a node ---

# set_priority NAME PRIORITY
set_priority() { expect_ok "set replica-priority $2 on $1" ask_redis "$1" CONFIG SET replica-priority "$2"; }

# prepare_shutdown SECONDS: a replica makes sure that it is not promoted, and a master switches over within that time. After a failed
# switchover, the master takes up to ten more seconds to hand its last writes to the replicas.
prepare_shutdown() {
  local role='' _
  switch_deadline=$(($(date +%s) + $1))
  # A master that is busy for a moment must not be taken for a replica. Without a server, the connection is refused at once.
  for _ in 1 2 3; do
    [ -n "$role" ] || role=$(ASK_TIMEOUT=4 ask_redis "$SELF" ROLE | head -n 1)
    case $role in BUSY*) role='' && sleep 2 ;; esac
  done
  case $role in
    master | slave) ;;
    *) log "no switchover: the local server did not report its role: ${role:-no reply}" && return ;;
  esac
  # A cluster that hibernates wakes with the same master, so none of its nodes may wait for another.
  if [ "$(setting hibernate false)" != true ]; then
    # For a master, this applies once it is a replica of its successor.
    run_step 3 3 set_priority "$SELF" 0
    if [ "$role" = slave ]; then
      retire_replica
      # A failover may have chosen it before.
      role=$(ask_redis "$SELF" ROLE | head -n 1)
    fi
  fi
  [ "$role" != master ] || retire_master
}

# retire_master: switches over. If no replica can take over, the master refuses writes and waits for its replicas. It then has the
# newest data, and is master again when all nodes return.
retire_master() {
  switch_old=$SELF switch_retiring=yes
  if [ "$(setting hibernate false)" = true ]; then
    log "hibernating: this pod remains the master"
  elif switch_over "$SELF"; then
    return
  fi
  switch_deadline=''
  run_step 30 3 refuse_writes || log 'WARNING: the server did not reply, so it may accept writes until it shuts down'
  retry_step 50 5 no_replica_is_behind || log "WARNING: shutting down although a replica has not received all writes"
}

# no_replica_is_behind: succeeds if every connected replica has all writes. Fails if the master does not reply.
no_replica_is_behind() {
  ask_old_master INFO replication | online_replicas | awk '$1 == "goal" { goal = $2; next } { offset[$1] = $2 }
    END { if (goal == "") exit 1; for (address in offset) if (offset[address] != goal) exit 1 }'
}

# retire_replica: waits until no sentinel would promote this node and no failover counts on it. A sentinel considers a stopped node
# available until down-after has passed, and would wait for its promotion until the failover times out.
retire_replica() {
  # The sentinels of Redis 6.2 ask a replica only every ten seconds.
  run_step 120 12 withdraw_from_promotion || log 'WARNING: shutting down although a sentinel may still promote this replica'
}

withdraw_from_promotion() {
  local name reply
  # A server that is gone or refuses the command cannot withdraw, but a slow one is asked again.
  reply=$(ASK_ERRORS=told ask_redis "$SELF" CONFIG SET replica-priority 0)
  case $reply in *OK) ;; '') return 1 ;; *) log "WARNING: a sentinel may still promote this replica: $reply" && return ;; esac
  for name in $(sentinel_names); do
    printf 'SENTINEL %s %s\n' MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" | ask_sentinel "$name" | awk -v own="$(address_of "$SELF")" '
      before == "flags" && /failover_in_progress/ { needed = 1 }
      before == "slave-priority" && value["ip"] ":" value["port"] == own && value["flags"] !~ /s_down/ && $0 > 0 { needed = 1 }
      { value[before] = $0; before = $0 }
      END { exit needed }' || return 1
  done
}
