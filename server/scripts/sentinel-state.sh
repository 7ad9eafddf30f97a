# shellcheck shell=sh
# What a sentinel knows: its first master, its configuration, and the repair of what it has got wrong.
# Needs core-discovery.sh, which describes the facts, core-copies.sh and redis-conf.sh.

# The other master that the sentinels reported at the last restart_if_outvoted, or "unknown" if this sentinel had none.
sentinel_outvoted_by=''
# The last turn in which forget_removed_pods ran.
sentinel_forget_turn=''

# --- The first master ---

# choose_first_master: decides which master a sentinel without state monitors, in a new cluster or after all state was lost. It reads
#   limits SENTINELS REDIS-PODS SECONDS-WAITED SECONDS-TO-AWAIT [final]   as in self_facts (core-startup.sh)
# and then the facts, and prints one verdict:
#   watch ADDRESS REASON    Everybody agrees on this master, or a majority of the redis pods does.
#   choose ADDRESS REASON   This is the best candidate. The caller acts on it when it comes twice in a row.
#   wait REASON
# The same facts must give every sentinel the same verdict: two that start with different masters at epoch 0 would never agree.
choose_first_master() {
  awk "$COPIES"'
    function verdict(text) { print text; exit }
    { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4; address = kind == "sentinel" ? $4 : $3 }
    kind == "limits" { sentinels = $2; pods = $3; waited = $4; await_for = $5; wait_is_final = $6 == "final" }
    kind == "sentinel" && name == "joined" && state != "names" { sub(/^sentinel joined /, ""); join_failure = $0 }
    kind == "sentinel" && state == "names" {
      answers += name == "joined" ? sentinels : 1
      if (known == "" || $5 + 0 > epoch) { known = address; epoch = $5 + 0 }
    }
    kind == "redis" || kind == "board" { address_of[name] = address }
    kind == "redis" && state == "serves" {
      role = $5; keys = $6; its_master = $9
      add_copy(name, keys > 0 ? "running" : "blank")
      claim = role == "master" ? address : its_master
      votes[claim]++
      if (role == "master" && running == "") running = address
      if (keys > 0) claims[claim]++
    }
    kind == "board" { add_board() }
    END {
      # The setting may lag behind the StatefulSet. A spare pod can prove that there is data, but not that there is none.
      for (i = 0; i < pods; i++) if (("redis-" i) in copy) seen++; else { missing++; absentees = absentees " redis-" i }
      best = best_copy()
      # An empty master decides for itself whom it waits for, and a running pod has already decided.
      is_safe = grade(best) ? copy[best] == "running" || has_durable_writes(best, missing) : missing <= 1
      if (known != "") {
        # A single sentinel may have missed a failover, which its master can notice only if the other copies are there.
        if (answers > sentinels / 2 || known in votes || is_safe || (wait_is_final && waited >= await_for))
          verdict(sprintf("watch %s reported by another sentinel at epoch %.0f", known, epoch))
        verdict("wait only a minority of the sentinels reports " known " as master, and " awaiting(absentees))
      }
      if (join_failure != "") verdict("wait the cluster to join has not reported a master (" join_failure "): check the setting join")
      for (claim in votes) if (votes[claim] > pods / 2) verdict("watch " claim " reported by " votes[claim] " of " pods " redis pods")
      if (missing && !(seen > pods / 2 && waited >= (grade(best) ? 2 : 1) * await_for && (is_safe || wait_is_final)))
        verdict("wait no sentinel knows the master, and these pods have not reported their state:" absentees)
      # The first pod would be a second master beside one that runs.
      if (!grade(best) && running != "") verdict("choose " running " which runs as master; all pods that replied are empty")
      if (!grade(best)) verdict("watch " address_of["redis-0"] " the first" (missing ? "; " seen " of " pods " pods replied, all empty" : " of " pods " empty pods"))
      for (claim in claims) if (claims[claim] > most || (claims[claim] == most && claim < claimed)) { most = claims[claim]; claimed = claim }
      verdict("choose " (claimed != "" ? claimed " which the running pods use as master" : address_of[best] " (" best "), which has the newest data"))
    }'
}

# --- Joining another cluster ---
# During a migration, a sentinel without state starts with the master of the cluster in the setting join. From then on, the servers and
# the sentinels of both form one cluster.

check_join() {
  local joined
  joined=$(setting join '')
  { [ -z "$joined" ] || { [ "${joined%:*}" != "$joined" ] && is_whole_number "${joined##*:}"; }; } ||
    exit_with_error "the setting join is '$joined'. Set it to the host and port of a sentinel of the cluster to join, or of its master if it has no Sentinel, such as redis.old:26379."
}

# joined_fact: prints the fact of the sentinel at the address in the setting join. If a master without Sentinel is there,
# it prints that master as if a sentinel had reported it at epoch 0, so that any failover of this cluster takes precedence.
joined_fact() {
  local joined fact
  joined=$(setting join '')
  [ -n "$joined" ] || return 0
  fact=$(sentinel_fact_from joined ask_address sentinel "$joined")
  case $fact in
    'sentinel joined names '*) ;;
    *) [ "$(ask_node "$joined" ROLE | head -n 1)" != master ] || fact=$(standalone_fact "$joined") ;;
  esac
  echo "$fact"
}

# standalone_fact ADDRESS: prints the fact for a master without Sentinel, under the address that it will announce as a replica. Sentinels
# that knew it under two addresses could make it a replica of itself.
standalone_fact() {
  ask_node "$1" CONFIG GET 'replica-announce-*' | awk -v host="${1%:*}" -v port="${1##*:}" '
    field == "replica-announce-ip" && $0 != "" { host = $0 }
    field == "replica-announce-port" && $0 > 0 { port = $0 }
    { field = $0 }
    END { print "sentinel joined", (NR ? "names " host ":" port " 0" : "silent") }'
}

# --- The configuration ---

# sentinel_conf MASTER-ADDRESS STATE-FILE: prints the configuration. The epochs, votes and replicas come from the sentinel's previous
# file, if there is one. Everything else is written anew, so that changed settings and passwords apply.
sentinel_conf() {
  local sentinel_secret announced secret peer
  # A TLS connection takes 50 KB. It is better to refuse some than to run out of memory and lose all of them.
  ! uses_tls || [ -z "${MEMORY_LIMIT_BYTES:-}" ] || echo "maxclients $((MEMORY_LIMIT_BYTES / 80000))"
  # The listener gets too few of the events for the script in this variable, so Sentinel runs the hook, which calls it.
  if [ "$FAILOVER_HOOK" = true ] && [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ]; then
    printf 'sentinel notification-script %s %s\n' "$MASTER_NAME" "$(quoted "$SCRIPTS/failover-hook.sh")"
  fi
  own_sentinel_settings
  echo "dir $DATA_DIR"
  echo "daemonize no"
  listen_settings "$(port_of "$SELF")"
  sentinel_secret=$(read_secret sentinel-password)
  if [ -n "$sentinel_secret" ]; then
    printf 'requirepass %s\nsentinel sentinel-pass %s\n' "$(quoted "$sentinel_secret")" "$(quoted "$sentinel_secret")"
  fi
  user_settings
  ! uses_hostnames "$1" || printf 'sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\n'
  announced=$(address_of "$SELF")
  printf 'sentinel announce-ip %s\nsentinel announce-port %s\n' "${announced%:*}" "${announced##*:}"
  echo "sentinel myid $(sentinel_id "$SELF")"
  echo "sentinel deny-scripts-reconfig yes"
  echo "sentinel monitor $MASTER_NAME ${1%:*} ${1##*:} $(majority)"
  # monitor-sentinel.sh lowers this once the sentinel has heard the master.
  echo "sentinel down-after-milliseconds $MASTER_NAME $((DOWN_AFTER_MS + 1000 * PATIENCE_SECONDS))"
  echo "sentinel failover-timeout $MASTER_NAME $FAILOVER_TIMEOUT_MS"
  secret=$(read_secret password)
  [ -z "$secret" ] || printf 'sentinel auth-pass %s %s\n' "$MASTER_NAME" "$(quoted "$secret")"
  [ ! -f "$2" ] || grep -E "^sentinel (current-epoch|(config|leader)-epoch $MASTER_NAME) " "$2"
  known_replicas "$1" "$2"
  for peer in $(sentinel_names); do
    [ "$peer" = "$SELF" ] || echo "sentinel known-sentinel $MASTER_NAME $(host_and_port "$(address_of "$peer")") $(sentinel_id "$peer")"
  done
}

own_sentinel_settings() {
  [ ! -f "$CONFIG_DIR/sentinel.conf" ] || { sed "s/%MASTER%/$MASTER_NAME/g" "$CONFIG_DIR/sentinel.conf"; echo; }
}

check_failover_hook() {
  case $FAILOVER_HOOK in
    true | false) ;;
    *) exit_with_error "the setting failover-hook is '$FAILOVER_HOOK'. Set it to true or false." ;;
  esac
}

# uses_hostnames MASTER-ADDRESS: the pods of a joined cluster may be known by name, and one of them may still be the master after the
# setting join is removed.
uses_hostnames() { [ "$ANNOUNCE" = hostnames ] || [ -n "$(setting join '')" ] || is_hostname "${1%:*}"; }

is_hostname() { case $1 in *:*) false ;; *[!0-9.]*) ;; *) false ;; esac; }

# known_replicas MASTER-ADDRESS STATE-FILE: a sentinel learns of replicas only from the master. If the master dies before it replies,
# these lines are the only candidates for promotion. A pod that the sentinel has forgotten stays forgotten, because its volume is outdated.
known_replicas() {
  local name
  if [ -n "$(saved_master "$2")" ]; then
    awk -v name="$MASTER_NAME" '$1 == "sentinel" && $2 ~ /^(monitor|known-replica)$/ && $3 == name { print $1, "known-replica", $3, $4, $5 }' "$2" |
      drop_unreachable_names "$1"
  else
    for name in $(redis_names); do
      is_spare "$name" || echo "sentinel known-replica $MASTER_NAME $(host_and_port "$(address_of "$name")")"
    done
  fi | awk -v master="$1" '$4 ":" $5 != master && !seen[$4 ":" $5]++'
}

# drop_unreachable_names MASTER-ADDRESS: filters known-replica lines. A sentinel exits at a name that does not resolve, such as that of
# a joined cluster's deleted pod, so a replica that is known by name has to reply.
drop_unreachable_names() {
  local sentinel known_replica group host port
  while read -r sentinel known_replica group host port; do
    ! is_hostname "$host" || [ -n "$(name_of "$host:$port")" ] || { uses_hostnames "$1" && node_replies "$host:$port"; } || continue
    echo "$sentinel $known_replica $group $host $port"
  done
}

# replace_file FILE TEXT: is atomic, so that a full disk cannot truncate the sentinel's state.
replace_file() { { printf '%s\n' "$2" >"$1.new"; } 2>/dev/null && mv "$1.new" "$1"; }

# saved_epoch STATE-FILE: prints the config epoch of the master.
saved_epoch() { awk -v name="$MASTER_NAME" '$1 == "sentinel" && $2 == "config-epoch" && $3 == name { print $4 }' "$1"; }

# saved_master STATE-FILE: prints the address of the master, or nothing.
saved_master() {
  [ ! -f "$1" ] || awk -v name="$MASTER_NAME" '$1 == "sentinel" && $2 == "monitor" && $3 == name { print $4 ":" $5 }' "$1"
}

# with_current_addresses STATE-FILE OLD-ADDRESSES: prints the state with today's addresses. Recreated Services have new ones, and the
# sentinel would wait for the old ones for ever. A replica whose Service is gone is left out.
with_current_addresses() {
  [ -f "$1" ] || return 0
  if [ ! -f "$2" ]; then
    cat "$1"
    return
  fi
  pod_addresses | awk '
    FILENAME == "-" { now[$1] = $2 " " $3; next }
    FILENAME == ARGV[2] { name[$2 " " $3] = $1; next }
    $1 == "sentinel" && ($2 == "monitor" || $2 == "known-replica") {
      pod = name[$4 " " $5]
      if (pod in now) { split(now[pod], part, " "); $4 = part[1]; $5 = part[2] }
      else if (pod != "" && $2 == "known-replica") next
    }
    { print }' - "$2" "$1"
}

# --- A sentinel that reports the wrong master ---
# After SENTINEL RESET during a failover that it leads, a sentinel returns to the old master with the new epoch. Within one epoch, each
# sentinel keeps its own master, and it hears no news through a dead one. It would report that master for ever and miss every vote.

# outvoting_master ADDRESS EPOCH FACTS: prints another master that a majority of the sentinels reports at this epoch or a newer one.
# It must be the current address of a pod, because the other sentinels may still use addresses that have changed since.
outvoting_master() {
  local other
  other=$(echo "$3" | awk -v own="$1" -v epoch="$2" -v majority="$(majority)" '
    $1 == "sentinel" && $3 == "names" && $4 != own && $5 + 0 >= epoch + 0 && ++votes[$4] == majority { print $4 }')
  [ -z "$(name_of "$other")" ] || echo "$other"
}

# restart_if_outvoted: also restarts a sentinel that knows no master, as after SENTINEL REMOVE. It acts at the second call in a row,
# because a sentinel may just be the last to hear of a failover, and SENTINEL MONITOR may follow.
restart_if_outvoted() {
  local named reason
  # shellcheck disable=SC2046 # sentinel NAME names ADDRESS EPOCH
  set -- $(sentinel_fact "$SELF")
  # The fact is empty if the pod had no memory left for the request.
  case ${3:-} in
    names) named=$(outvoting_master "$4" "$5" "$(gather sentinels)") reason="the other sentinels report $named as master, not $4" ;;
    unknowing) named=unknown reason="this sentinel no longer monitors $MASTER_NAME" ;;
    *) return 0 ;;
  esac
  if [ -n "$named" ] && [ "$named" = "$sentinel_outvoted_by" ]; then
    log "restarting: $reason"
    ask_self SHUTDOWN
  fi
  sentinel_outvoted_by=$named
}

# epochs_after_removal MASTER-ADDRESS STATE-FILE FACTS: prints the state that is left after SENTINEL REMOVE. Pods and clients compare
# epochs, so those must not start at 0 again. If no sentinel can tell the master's epoch, the current one takes its place. That
# overrules any absent sentinel, so a majority of the pods must use this master.
epochs_after_removal() {
  echo "$3" | awk -v master="$1" -v name="$MASTER_NAME" -v pods="$REPLICAS" '
    $1 == "sentinel" && $2 == "current-epoch" { epoch = $3; print }
    $1 == "sentinel" && $3 == "names" { known = 1 }
    $1 == "redis" && $4 == "serves" && ($5 == "master" ? $3 : $9) == master { votes++ }
    END { if (epoch != "" && !known && 2 * votes > pods + 0) print "sentinel config-epoch", name, epoch }' "$2" -
}

# --- Removed pods ---
# A sentinel keeps a replica in its list for ever, so it is reset once a pod has been removed by scaling down. It then knows neither
# replicas nor peers for about two seconds. So the sentinels take turns, and each waits for a cluster that is healthy without it.

# forget_removed_pods: looks once in each of this sentinel's turns, which last ten seconds.
forget_removed_pods() {
  local turn removed
  turn=$(($(date +%s) / 10))
  [ $((turn % SENTINELS)) -eq "${SELF##*-}" ] && [ "$turn" != "$sentinel_forget_turn" ] || return 0
  sentinel_forget_turn=$turn
  removed=$(removed_pods)
  [ -n "$removed" ] && may_reset || return 0
  log "forgetting the removed pods:$removed"
  expect_ok 'reset the sentinel' ask_self SENTINEL RESET "$MASTER_NAME"
}

# removed_pods: prints the replicas beyond the configured number that have been down for longer than a failover may take.
removed_pods() {
  local address pod
  for address in $(ask_self SENTINEL REPLICAS "$MASTER_NAME" | awk -v least="$FAILOVER_TIMEOUT_MS" '
    before == "s-down-time" && $0 + 0 > least + 0 { print value["name"] }
    { value[before] = $0; before = $0 }'); do
    pod=$(name_of "$address")
    ! is_spare "$pod" || printf ' %s' "$PREFIX$pod"
  done
}

# may_reset: a sentinel learns of replicas from the master alone, so all of them have to be connected. Otherwise it could neither
# promote nor reconfigure those that it has forgotten.
may_reset() {
  local name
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
