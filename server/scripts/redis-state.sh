# shellcheck shell=sh
# The steps of monitor-redis.sh. Each compares the running server with the state that it should have, so no event can be missed.
# Needs core-discovery.sh, core-data.sh, core-switchover.sh, credentials.sh and own-settings.sh.

. "$SCRIPTS/progress.sh"

# What poll_server last read from the server:
node_role=''            # master, slave, or nothing without a reply.
node_loading=0          # 1 while it loads its data.
node_syncing=''         # 1 while it receives a snapshot.
node_progress=''        # How far a load, a transfer or a child has come.
node_has_keys=''        # Set unless it is empty.
node_persisted=''       # Set unless an AOF rewrite is pending or has failed.
node_rewrite_failed=''  # Set if the last rewrite has failed: to "scheduled" if another one is, and otherwise to "yes".
node_aof_enabled=''     # 1 if appendonly is on, and 0 if it is off.
node_replid=''          # Its replication id.
node_master=''          # A replica's master, as an address.
node_link=''            # A replica's link: up or down.
node_down_for=-1        # The seconds since that link broke, or -1 if it never existed.
node_offset=0           # A replica's offset.
node_priority=''        # A replica's priority.
node_replica_count=0    # How many replicas are online.
node_replicas=''        # Their addresses, between spaces.
node_replica_offsets='' # ADDRESS=OFFSET for each replica: the master's own offset when it last saw that replica online.

# What the steps remember between polls. Times are Unix times.
monitor_polls=0             # The number of polls.
monitor_now=0               # The time of the latest poll.
monitor_readiness=''        # The text for the readiness probe.
monitor_discovered=''       # Set once a majority of the sentinels has connected.
monitor_eligible=''         # Set while this pod may be promoted.
monitor_sync_goal=''        # The master's offset that this replica must reach for that, and 0 once it has.
monitor_sync_replid=''      # The replication id to which that offset belongs.
monitor_incomplete=''       # Set until the AOF of a full resync is written.
monitor_disk_fault=''       # What check_disk has found wrong with the AOF.
monitor_named_epoch=''      # The epoch at which the sentinels reported this pod as master.
monitor_replica_count=0     # node_replica_count at the previous poll.
monitor_replica_left_at=0   # When that number last fell.
monitor_stepped_down=''     # Set between step_down and finish_demotion.
monitor_fault=''            # The wrong state that the server is in.
monitor_fault_since=0       # When it began.
monitor_fault_seconds=0     # How long it has lasted.
monitor_pod_count=$REPLICAS # The number of pods for which the server is configured.

# This is Sentinel's limit for promoting a replica, plus time for TILT mode or a second vote.
MAX_LINK_DOWN_SECONDS=$((DOWN_AFTER_MS * 10 / 1000 + 15))
# The sentinels have found a master down by then, so its silence is more than a fork.
MAX_SILENCE_SECONDS=$((DOWN_AFTER_MS / 1000 + 5))
CR=$(printf '\r')

# --- Reading the server ---

# poll_server: sets the node_ variables.
poll_server() {
  local fields
  fields=$(ask_self INFO | summarize_info "$node_replica_offsets")
  # Without any output, as when the pod is out of memory, the server counts as silent.
  IFS='|' read -r node_role node_loading node_has_keys node_persisted node_replid node_master node_link node_down_for node_offset \
    node_priority node_replica_count node_replicas node_replica_offsets node_aof_enabled node_syncing node_rewrite_failed node_progress <<END
${fields:-|0||||||-1|0||0||$node_replica_offsets}
END
}

# summarize_info REPLICA-OFFSETS: reads INFO, and prints the values of the node_ variables in their order, separated by "|".
summarize_info() {
  awk -F: -v OFS='|' -v earlier="$1" "$PROGRESS"'
    BEGIN {
      for (n = split(earlier, pair, " "); n; n--) { split(pair[n], part, "="); seen_at[part[1]] = part[2] }
      info["loading"] = info["slave_repl_offset"] = 0
      info["master_link_down_since_seconds"] = -1
    }
    # REPLICAOF accepts any text as a host name, so separators and wildcards are removed.
    { gsub(/[^0-9A-Za-z_.:,=-]/, ""); field = $1; value = substr($0, length(field) + 2); info[field] = value }
    field ~ /^slave[0-9]+$/ && /,state=online/ && !/,port=0,/ { split(value, part, /[=,]/); online[part[2] ":" part[4]] }
    field == "role" && value != "master" { split("", seen_at) }
    field == "master_repl_offset" { for (replica in online) { seen_at[replica] = value; replicas = replicas " " replica; count++ } }
    field == "master_port" { master = info["master_host"] ":" value }
    /^db[0-9]+:keys/ { has_keys = "yes" }
    /^aof_rewrite_(in_progress|scheduled):1/ || (field == "aof_last_bgrewrite_status" && value != "ok") { rewriting = 1 }
    END {
      if (NR && !(info["aof_enabled"] == 1 && rewriting)) persisted = "yes"
      if (info["aof_last_bgrewrite_status"] == "err") failed = info["aof_rewrite_scheduled"] == 1 ? "scheduled" : "yes"
      for (replica in seen_at) offsets = offsets replica "=" seen_at[replica] " "
      print info["role"], info["loading"], has_keys, persisted, info["master_replid"], master, info["master_link_status"],
        info["master_link_down_since_seconds"], info["slave_repl_offset"], info["slave_priority"], count + 0, replicas " ", offsets,
        info["aof_enabled"], info["master_sync_in_progress"], failed, progress()
    }'
}

# has_current_data: succeeds for a master, and for a replica that is connected to its master.
has_current_data() { [ "$node_role" = master ] || [ "$node_link" = up ]; }

# has_caught_up: succeeds for a master, and for a replica that has reached its master's offset since it connected. The link is reported
# as up before the writes that followed the snapshot have arrived.
has_caught_up() {
  has_current_data || return 1
  if [ "$node_role" != master ] && [ "$monitor_sync_goal" != 0 ]; then
    if [ -z "$monitor_sync_goal" ] || [ "$monitor_sync_replid" != "$node_replid" ]; then
      monitor_sync_goal=$(replication_of "$node_master" | replication_position)
      monitor_sync_goal=${monitor_sync_goal#* } monitor_sync_replid=$node_replid
    fi
    [ -n "$monitor_sync_goal" ] && [ "$node_offset" -ge "$monitor_sync_goal" ] || return 1
  fi
  monitor_sync_goal=0
}

# track_resync: INFO does not tell the rewrite after a full resync from a routine one, but the files do. Between two attempts there is
# no such file, but only that rewrite is scheduled again when it fails.
track_resync() {
  [ "$node_link" != down ] || monitor_sync_goal=''
  # No fault is observed during a load, so that time must not count towards one.
  [ "$node_loading" = 0 ] || monitor_fault=''
  [ -n "$node_role" ] || return 0
  if [ -n "$node_persisted" ]; then
    monitor_incomplete=''
  elif [ -z "$monitor_incomplete" ] && { [ "$node_rewrite_failed" = scheduled ] || aof_is_incomplete; }; then
    monitor_incomplete=yes
  fi
}

# --- Readiness and state files ---

# write_readiness: writes the file that the readiness probe reads. A master with incomplete files holds up a rollout too. Its clients
# still reach it, because its Services publish unready addresses.
write_readiness() {
  read_line "$RUN_DIR/disk-fault" && monitor_disk_fault=$REPLY
  if [ "$node_loading" != 0 ] || [ "$node_syncing" = 1 ]; then
    monitor_readiness="not ready: $node_progress"
  elif ! has_current_data; then
    monitor_readiness="not ready: ${node_role:-no reply} ${node_link:+with replication link $node_link}"
  elif [ -n "$monitor_disk_fault" ]; then
    monitor_readiness="not ready: $monitor_disk_fault"
  elif [ -n "$monitor_incomplete" ]; then
    monitor_readiness="$INCOMPLETE_FILES${node_rewrite_failed:+, and the last AOF rewrite failed}${node_progress:+: $node_progress}"
  elif ! has_caught_up; then
    monitor_readiness="not ready: catching up with its master, at offset $node_offset of ${monitor_sync_goal:-an unknown one}"
  elif ! sentinels_have_connected; then
    monitor_readiness='not ready: no majority of the sentinels has connected yet'
  else
    monitor_readiness="ready $node_role"
  fi
  if [ -f "$FALLBACK_CONF" ] && has_current_data; then
    monitor_readiness='not ready: redis.conf is unusable, and the server runs with the previous one. The log has the reason'
  fi
  echo "$monitor_readiness" >"$RUN_DIR/state"
}

# sentinels_have_connected: until a majority has connected once, they cannot promote this pod, and a rolling restart must not go on.
sentinels_have_connected() {
  [ -z "$monitor_discovered" ] || return 0
  [ "$(ask_self CLIENT LIST | grep -c ' name=sentinel-[0-9a-f]*-cmd ')" -ge "$(majority)" ] && monitor_discovered=yes
}

# record_synced: records that the dataset is on disk too, and where. Redis writes its AOF only after it has loaded a full resync, and would
# restart empty if it died before that.
record_synced() {
  track_source "$node_aof_enabled"
  ! has_current_data || [ ! -f "$STATE_DIR/outlived" ] || rm -f "$STATE_DIR/outlived"
  [ -n "$monitor_eligible" ] && [ -n "$node_persisted" ] && [ ! -f "$STATE_DIR/synced" ] || return 0
  write_state synced "from ${node_master:-itself}"
}

# --- Eligibility for promotion ---

allow_promotion_if_synced() {
  has_caught_up || return 0
  monitor_eligible=yes
  rm -f "$STATE_DIR/removed"
  if [ "$node_priority" != 100 ]; then
    # The next poll tries again.
    set_priority "$SELF" 100 || { monitor_eligible='' && return; }
    log "in sync: this pod is eligible for promotion"
  fi
}

# forbid_promotion_if_stale: sentinels skip a replica whose link has been down for long. They cannot see that in one that has not
# replicated since it started or was demoted, however old its data is. And a replica that cannot read the snapshot of a newer master
# has already discarded its own data.
forbid_promotion_if_stale() {
  [ "$node_role" = slave ] && [ "$node_link" != up ] || return 0
  if [ -n "$node_has_keys" ]; then
    [ "$node_down_for" -lt 0 ] && [ "$node_priority" != 0 ] || return 0
  else
    [ -f "$STATE_DIR/synced" ] || return 0
  fi
  redis_fact "$(name_of "$node_master")" | grep -q ' serves master [1-9]' || return 0
  # A request without a reply may still have run, so the priority must be raised after the sync in either case.
  monitor_eligible='' monitor_sync_goal=''
  set_priority "$SELF" 0 || return 0
  if [ -n "$node_has_keys" ]; then
    log "not yet replicating from $node_master: this pod is not eligible for promotion until it does"
  else
    rm -f "$STATE_DIR/synced"
    log "this pod is empty and cannot sync from $node_master, so it is not eligible for promotion. Check whether the master runs a newer version"
  fi
}

# --- A master that has been replaced ---
# Sentinel tells the old master last, about ten seconds after a failover. Until then it accepts writes that are lost, and a second
# failover could promote it and discard the new master's writes. These steps demote it within a second.

# track_replica_loss: a promoted replica disconnects from its master, so the monitor then asks the sentinels more often for a while.
track_replica_loss() {
  [ "$node_replica_count" -ge "$monitor_replica_count" ] || monitor_replica_left_at=$monitor_now
  monitor_replica_count=$node_replica_count
}

lost_replica_recently() { [ $((monitor_now - monitor_replica_left_at)) -lt 15 ]; }

# is_undisputed_master: succeeds if the sentinels have reported this master and all its replicas are online. Any failover takes a
# replica away first, so it is then enough to ask the sentinels occasionally.
is_undisputed_master() {
  [ -n "$monitor_named_epoch" ] && [ "$node_replica_count" -ge $((REPLICAS - 1)) ]
}

# check_replaced ADDRESS EPOCH: takes what a majority of the sentinels reports. Succeeds if that is another master, at a newer epoch
# than the one at which they reported this pod. A pod that was just promoted has no such epoch yet.
check_replaced() {
  if [ "$1" = "$(address_of "$SELF")" ]; then
    monitor_named_epoch=$2
    accept_writes
  fi
  [ -n "$monitor_named_epoch" ] && [ "$2" -gt "$monitor_named_epoch" ]
}

# step_down ADDRESS: becomes a replica of the new master, if that has everything that this pod had when it last saw it as a replica.
# Later writes should not have been accepted. If the new master lacks more, this pod keeps its data and refuses writes.
step_down() {
  local replica
  # A switchover may have demoted the server meanwhile.
  [ "$(ask_self ROLE | head -n 1)" = master ] || return 0
  for replica in $node_replica_offsets; do
    [ "${replica%=*}" = "$1" ] || continue
    if replication_of "$1" | continues_history "$node_replid" "${replica#*=}"; then
      log "the sentinels promoted $1: becoming its replica"
      replicate_from "$1"
      monitor_stepped_down=yes
      return
    fi
  done
  log_once "the sentinels promoted $1, which may lack writes that this pod has: rejecting further writes"
  refuse_writes
}

# replicate_from ADDRESS: if this fails, the next poll finds the same state and tries again.
replicate_from() { expect_ok "become a replica of $1" ask_self REPLICAOF "${1%:*}" "${1##*:}"; }

# finish_demotion: closes the clients' connections, as the sentinels would, so that they look up the master again. This comes one poll
# after step_down, so that a waiting write first gets a definite reply.
finish_demotion() {
  monitor_named_epoch=''
  accept_writes
  [ -n "$monitor_stepped_down" ] || return 0
  monitor_stepped_down=''
  # The monitor must not wait for slow subscribers.
  switch_old=$SELF drain_clients &
}

# --- Repairs ---

# repair_role: applies a fence, and ends the states that the sentinels do not resolve by themselves.
repair_role() {
  local refusal named_at named here
  if is_fenced; then
    [ "$node_role" != master ] || retire_master
    restart_server 'the pod is fenced' || return 0
    # Redis refuses to exit while it cannot save, which is just when an operator wants to inspect the volume.
    if is_redis_6; then ask_self SHUTDOWN NOSAVE; else ask_self SHUTDOWN FORCE; fi
    return
  fi
  if [ "$node_role" = slave ] && [ "$node_link" = up ]; then
    monitor_fault=''
    return
  fi
  refusal=$(refusal_by_master)
  if [ -n "$refusal" ]; then
    # While it runs it could be promoted, although it lacks its master's recent writes.
    track_fault refused
    [ "$monitor_fault_seconds" -lt 5 ] || restart_server "refused by its master ($refusal)"
    return
  fi
  named_at=$(named_master_and_epoch)
  named=${named_at% *}
  here=$(address_of "$SELF")
  if [ "$node_role" = master ] && [ -n "$named" ] && check_replaced "$named" "${named_at#* }"; then
    monitor_fault=''
    step_down "$named"
  elif [ "$node_role" = master ] && [ -n "$named" ] && [ "$named" != "$here" ]; then
    # A sentinel does this itself within ten seconds, if the reported master looks healthy to it.
    track_fault superseded
    [ "$monitor_fault_seconds" -lt 15 ] || {
      log "a majority of the sentinels reports $named as master: becoming its replica"
      replicate_from "$named"
    }
  elif [ "$node_role" = slave ] && [ "$named" = "$here" ]; then
    # The server replies, so no failover begins, but it is a replica, so no client can write.
    track_fault 'named master'
    [ "$monitor_fault_seconds" -lt $((DOWN_AFTER_MS / 1000 + 10)) ] || restart_server 'a majority of the sentinels reports this replica as master'
  elif [ "$node_role" = slave ] && [ -n "$named" ] && [ "$node_master" != "$named" ]; then
    # A sentinel does this itself by the end of the failover timeout, unless it has forgotten this pod (SENTINEL RESET).
    track_fault astray
    [ "$monitor_fault_seconds" -lt $((FAILOVER_TIMEOUT_MS / 1000 + 5)) ] || {
      log "replicating from $node_master, but a majority of the sentinels reports $named as master: switching to it"
      replicate_from "$named"
    }
  elif [ "$node_role" != slave ] || [ -z "$named" ] || [ "$node_syncing" = 1 ]; then
    # The server itself ends a transfer that stalls, after repl-timeout.
    monitor_fault=''
  elif [ "$node_down_for" -gt $((MAX_LINK_DOWN_SECONDS - MAX_SILENCE_SECONDS)) ] && ! node_replies "$named"; then
    # Sentinels promote no replica whose link has been down for longer than ten times down-after and the master's
    # downtime together. Both grow at the same rate, so a replica that is too old stays too old. A restart resets
    # the link's downtime.
    track_fault 'too old'
    [ "$monitor_fault_seconds" -ge "$MAX_SILENCE_SECONDS" ] || return 0
    write_state outlived "$named"
    restart_server "the replication link has been down for $node_down_for s, and the master does not reply"
  elif [ "$node_down_for" -lt 0 ] && ! node_replies "$named"; then
    # This pod is not eligible for promotion, and the others can compare its copy only on its board. It waits for its master here,
    # and the state file keeps it from waiting again after the restart.
    track_fault orphaned
    [ "$monitor_fault_seconds" -lt "$(setting await-seconds 60)" ] || {
      write_state outlived "$named"
      # Its keys are from its files, even if the pod died before it could record their first sync.
      [ -z "$node_has_keys" ] || [ -f "$STATE_DIR/synced" ] || write_state synced 'from its files'
      restart_server "the master has not replied for $monitor_fault_seconds s, and this replica has never synced with it"
    }
  else
    monitor_fault=''
  fi
}

# track_fault NAME: sets monitor_fault_seconds to how long this fault has lasted.
track_fault() {
  if [ "$monitor_fault" != "$1" ]; then
    monitor_fault=$1
    monitor_fault_since=$(date +%s)
  fi
  monitor_fault_seconds=$(($(date +%s) - monitor_fault_since))
}

# restart_server REASON: shuts the server down. The container then restarts, and redis-start.sh decides its role again.
# Fails while the server writes the AOF of a full resync, without which it would return with older data. The next poll tries again.
restart_server() {
  if [ -n "$monitor_incomplete" ] && [ -z "$node_rewrite_failed" ]; then
    log_once 'WAITING: the server restarts once its AOF is complete'
    return 1
  fi
  log "restarting the server: $*"
  track_source_before_stop
  # With SIGTERM, a failed shutdown would go unnoticed.
  ASK_TIMEOUT=15 ask_self SHUTDOWN
  sleep 1
}

# refusal_by_master: prints the error, if this replica's master is running and rejects it. One that sends a snapshot has accepted it.
refusal_by_master() {
  local source
  [ "$node_role" = slave ] && [ "$node_syncing" != 1 ] || return 0
  source=$(name_of "$node_master")
  [ -z "$source" ] || redis_fact "$source" | sed -n 's/^redis [^ ]* [^ ]* refuses //p'
}

# --- Scaling without a restart ---

# is_rescaled: reads the switch redis-pods again, and succeeds if the server is configured for another number.
is_rescaled() { count_pods && [ "$REPLICAS" != "$monitor_pod_count" ]; }

configured_min_replicas() {
  settings | awk 'tolower($1) ~ /^min-(replicas|slaves)-to-write$/ { gsub(/[^0-9]/, "", $2); value = $2 } END { print value + 0 }'
}

# apply_scale: sets min-replicas-to-write as redis-conf.sh would, once the number has crossed three. Does nothing while that would
# stop the writes, or would undo refuse_writes; the next call tries again.
apply_scale() {
  local wanted
  # The chart's scale-to-one.sh, or an operator, may have let a lone master write. Unless the switch follows, a replica ends that.
  if [ "$node_role $node_replica_count" = 'master 0' ] && [ "$monitor_pod_count" -ge 3 ] &&
    [ "$(ask_self CONFIG GET min-replicas-to-write | tail -n 1)" = 0 ] && [ "$(configured_min_replicas)" != 0 ]; then
    log 'min-replicas-to-write was set to 0, so this master accepts writes without a replica'
    monitor_pod_count=1
  fi
  is_rescaled || return 0
  if [ $((REPLICAS < 3)) -ne $((monitor_pod_count < 3)) ]; then
    wanted=0
    [ "$REPLICAS" -lt 3 ] || wanted=$(configured_min_replicas)
    [ "$node_role" != master ] || [ "$node_replica_count" -ge "$wanted" ] || return 0
    case $(ask_self CONFIG GET min-replicas-to-write | tail -n 1) in '' | 1000) return 0 ;; esac
    [ "$(ask_self CONFIG SET min-replicas-to-write "$wanted")" = OK ] || return 0
    log "the cluster now has $REPLICAS redis pods: min-replicas-to-write is $wanted"
  fi
  monitor_pod_count=$REPLICAS
}

# --- Between polls ---

await_next_poll() {
  if is_starting || awaits_replicas; then
    sleep 0.3
  elif [ "$node_role" = master ] && lost_replica_recently; then
    sleep 0.5
  else
    sleep 1
    [ -n "$monitor_eligible" ] && [ -n "$node_role" ] || return 0
    # A rollout waits for the end of these states, which await_change does not see.
    [ -z "$monitor_incomplete" ] && { [ "$node_link" != up ] || [ "$monitor_sync_goal" = 0 ]; } || return 0
    if is_steady; then await_change 30; else await_change 2; fi
  fi
}

# is_starting: succeeds if the server has just started, and the cluster waits for it.
is_starting() { [ -z "$monitor_eligible" ] && [ "$monitor_polls" -lt 20 ]; }

# awaits_replicas: succeeds for a new master whose replicas are about to connect. step_down trusts only a replica that a poll has seen,
# and one second between polls is enough to connect and be promoted.
awaits_replicas() { [ "$node_role" = master ] && [ "$monitor_polls" -lt 20 ] && [ "$node_replica_count" -lt $((REPLICAS - 1)) ]; }

# is_steady: succeeds if nothing is in progress or awaited.
is_steady() {
  [ -n "$monitor_discovered" ] && [ -f "$STATE_DIR/synced" ] && [ -z "$monitor_fault" ] && { [ "$node_link" = up ] || is_undisputed_master; }
}

# await_change SECONDS: returns early if something differs from the last poll. A poll takes a dozen processes, which cost more than an
# idle server. Here, one process asks every second, and the shell itself reads the replies.
await_change() {
  local steady_at earlier replica
  # Nothing waits for the background process, which exits when it prints its next reply.
  steady_at=$({ ASK_TIMEOUT=$(($1 + 2)) ask_self -r $(($1 + 1)) -i 1 INFO replication & } | read_while_unchanged "$1")
  [ -n "$steady_at" ] || return 0
  # The replicas of the last poll were still online at that offset, which step_down needs to know.
  earlier=$node_replica_offsets node_replica_offsets=''
  for replica in $earlier; do
    case $node_replicas in *" ${replica%=*} "*) replica=${replica%=*}=$steady_at ;; esac
    node_replica_offsets="$node_replica_offsets$replica "
  done
}

# read_while_unchanged SECONDS: reads a series of INFO replication, and prints the offset of the last one that showed no change.
read_while_unchanged() {
  local seconds=0 steady_at=''
  while read_replication && [ "${REPLY% *}" = "$node_role $node_link $node_replica_count $node_replid" ]; do
    steady_at=${REPLY##* }
    read_line "$RUN_DIR/disk-fault"
    [ "$REPLY" = "$monitor_disk_fault" ] || break
    # The file is overwritten in place, so that the probe never finds it empty.
    echo "$monitor_readiness" 1<>"$RUN_DIR/state"
    seconds=$((seconds + 1))
    if [ "$seconds" -gt "$1" ] || { [ $((seconds % 3)) -eq 0 ] && operator_changed_something; }; then break; fi
  done
  echo "$steady_at"
}

# read_replication: reads one reply, and sets REPLY to ROLE LINK REPLICAS-ONLINE REPLICATION-ID OFFSET.
read_replication() {
  local seen_role='' seen_link='' seen_online=0 seen_replid='' field value
  while IFS=: read -r field value; do
    value=${value%"$CR"}
    case $field:$value in
      role:*) seen_role=$value ;;
      master_link_status:*) seen_link=$value ;;
      slave*,port=0,*) ;;
      slave*,state=online,*) seen_online=$((seen_online + 1)) ;;
      master_replid:*) seen_replid=$value ;;
      master_repl_offset:*)
        REPLY="$seen_role $seen_link $seen_online $seen_replid $value"
        return 0
        ;;
    esac
  done
  return 1
}

operator_changed_something() { is_fenced || ! passwords_are_current || ! for_each_user is_allowed || certificate_changed || is_rescaled; }
