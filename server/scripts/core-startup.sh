# shellcheck shell=sh
# Starts a Redis node safely: decides its role, and requests a failover if it must not return as master.
# Needs core-discovery.sh and core-data.sh.

. "$SCRIPTS/core-copies.sh"
. "$SCRIPTS/core-process.sh"

# How long a named master gives the sentinels to promote a peer that kept running.
startup_yield_seconds=0
# How long the replicas wait for their master even if they have all its durable writes, because it may have other writes too.
startup_await_seconds=0
# The latest facts of the sentinels.
# shellcheck disable=SC2034 # the platforms set it, and core-copies.sh reads it
sentinel_facts=''
# Since when the sentinels have reported a master, and since when the data has been without one, as Unix times.
startup_named_since=0 startup_away_since=0
# When this node may request another failover.
startup_ask_again_at=''

# --- The decision ---

# reset_startup_timers: records that no server runs from now on.
reset_startup_timers() {
  startup_yield_seconds=$(setting yield-seconds $((DOWN_AFTER_MS / 1000 + 10)))
  startup_await_seconds=$(setting await-seconds 60)
  startup_named_since=$(date +%s)
  startup_away_since=$((startup_named_since - $(seconds_away)))
}

# await_next_verdict: each verdict takes dozens of processes, so a long wait asks less often.
await_next_verdict() { if [ "$(date +%s)" -lt $((startup_named_since + startup_yield_seconds)) ]; then sleep 0.3; else sleep 1; fi; }

# self_facts: prints what this node knows without asking:
#   self NAME ADDRESS data|incomplete|damaged|blank SECONDS-SINCE-IT-WAS-LAST-ALIVE SECONDS-SINCE-A-MASTER-IS-NAMED
#   board NAME ADDRESS ...   its own (core-copies.sh)
#   persistence aof|rdb|none [synchronous]
#   outlived ADDRESS    the master that this node has seen fail, if any
#   recover ADDRESS     the master that an operator has chosen, if any
#   limits SENTINELS SECONDS-TO-YIELD SECONDS-TO-AWAIT [final]   With "final", the user has set await-seconds, and accepts a loss after it.
#   spare NAME          for each node beyond the configured number
self_facts() {
  local now name address
  now=$(date +%s) address=$(address_of "$SELF")
  echo "self $SELF $address $(data_state) $((now - startup_away_since)) $((now - startup_named_since))"
  echo "board $SELF $address $board_text"
  echo "persistence ${data_persistence:-} ${data_is_synchronous:+synchronous}"
  [ ! -f "$STATE_DIR/outlived" ] || echo "outlived $(cat "$STATE_DIR/outlived")"
  [ -z "$recovered_master" ] || echo "recover $recovered_master"
  echo "limits $SENTINELS $startup_yield_seconds $startup_await_seconds $(wait_is_final)"
  for name in $(redis_names); do ! is_spare "$name" || echo "spare $name"; done
}

wait_is_final() { [ -z "$(setting await-seconds '')" ] || echo final; }

# verdict_of FACTS: prints the verdict for the facts of the other servers.
verdict_of() { { self_facts; echo "$1"; } | decide; }

# These awk functions predict which replica Sentinel would promote: the lowest priority above 0, and then the highest offset. The choice
# is worse than this node if it is not current, or lags behind another candidate while this node has every write on disk.
SENTINEL_CHOICE='
  function consider(name, priority, offset, is_current) {
    if (!priority) return
    if (offset > highest_offset) highest_offset = offset
    if (choice != "" && (priority != choice_priority ? priority > choice_priority : offset != choice_offset ? offset < choice_offset : !is_current)) return
    choice = name; choice_priority = priority; choice_offset = offset; choice_is_current = is_current
  }
  function choice_is_worse(has_all_writes) { return choice != "" && (!choice_is_current || (has_all_writes && choice_offset < highest_offset)) }'

# decide: reads facts and prints one verdict, without side effects. It expects self_facts, then the sentinels' facts, and then, once
# the other nodes were asked, the line "asked peers", their facts and their boards. "replies ADDRESS" is a running master that is none
# of the nodes. "discovered" says that only the sentinels know which nodes there are.
#   board REASON     No majority of the sentinels reports a master. Do not listen, and show them what this node has.
#   peers REASON     Ask the other nodes first.
#   follow ADDRESS   Start as the replica of this running master, and become eligible for promotion once in sync.
#   inherit ADDRESS  Start as the replica of a master that is gone, eligible at once. Only the node with the best copy gets this.
#   serve REASON     Start as master.
#   yield REASON     This node is named as master and must not be it. Do not listen, and request a failover.
#   wait REASON      Do not listen, and ask again.
# A majority of the sentinels decides. A node never appoints itself, and silence never counts as a reply. A node that a running peer
# refuses must wait: no peer could replicate what it accepted as master, and it could not replicate either.
decide() {
  awk "$SENTINEL_CHOICE$COPIES"'
    function reason() { sub(/^.* refuses /, ""); return " (" $0 ")" }
    function host(address) { sub(/:[0-9]+$/, "", address); return address }
    function verdict(text) { print text; exit }
    function miss(name) { missing++; absentees = absentees " " name }
    { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4 }
    kind == "self" {
      me = name; address = $3; away = $5; waited = $6
      name_at[address] = me; hosts[host(address)]
      damaged = state == "damaged"; blank = damaged || state == "blank"; incomplete = state == "incomplete"
    }
    kind == "persistence" { has_all_writes = $3 == "synchronous"; is_cache = $2 == "none" }
    kind == "rank" { priority_of[name] = $3 + 0; offset_of[name] = $4 + 0 }
    kind == "spare" { spare[name] }
    kind == "asked" { asked = 1 }
    kind == "discovered" { discovered = 1 }
    kind == "outlived" { gone = $2 }
    kind == "recover" { recovered = $2 }
    kind == "replies" { served[$2] }
    kind == "limits" { sentinels = $2; yield_for = $3; await_for = $4; wait_is_final = $5 == "final" }
    kind == "sentinel" && state == "names" { reports[name] = $4; epoch_of[name] = $5 + 0; if ($6 == "new") is_new[name]; else has_old = 1 }
    kind == "sentinel" && state != "names" { mute = mute " " name }
    kind == "replica" { peer = $2; link = $3; addresses[++count] = peer; listed[peer]; if (link == "up") reached[peer]; if ($4 == "excluded") excluded[peer] }
    kind == "redis" { peer = $3; name_at[peer] = name; hosts[host(peer)]; if (!(name in spare)) addresses[++count] = peer }
    kind == "redis" && state == "serves" {
      role = $5; keys = $6; uptime = $7; link = $8; its_master = $9
      served[peer]
      running[name] = !keys ? "blank" : link == "stale" && !blank ? "stale" : "running"
      if (link == "down") has_replicated[name]
      # The sentinels promote an empty replica like any other. A pod without data does not know how long it was away.
      kept_running = link == "down" && (blank || uptime > away + 1)
      # Incomplete files are older than those of a replica that has restarted too.
      is_newer = kept_running || (incomplete && link != "stale" && keys > 0)
      if (is_newer) outlived = outlived " " name
      if (role == "slave" && !(peer in excluded)) current[name] = is_newer || link == "up"
      if (role == "master") promoted = promoted " " name
      if (its_master == address) follows_me[peer]
      if (link == "up" && its_master == address) linked = linked " " name
    }
    # The facts of the sentinels come first, so it is known here whether one of them reaches the peer.
    kind == "redis" && state == "silent" { silent = silent " " name; if (peer in reached && $NF != "proxy") slow = 1 }
    kind == "sentinel" && state == "refuses" { closed = closed " " name; why = reason() }
    kind == "redis" && state == "refuses" { strangers = strangers " " name; why = reason() }
    kind == "board" && state != "silent" { add_board(); name_at[$3] = name }
    END {
      for (name in reports) {
        # A rebuilt sentinel only repeats what it was told, and the missing one may know better.
        if (has_old && mute != "" && name in is_new && reports[name] != recovered) { rebuilt++; continue }
        if (!answers++ || epoch_of[name] > newest) { newest = epoch_of[name]; split("", votes) }
        if (epoch_of[name] == newest) votes[reports[name]]++
      }
      for (candidate in votes) { candidates++; if (votes[candidate] > most) { most = votes[candidate]; named = candidate } }
      if (recovered in votes) named = recovered
      else if (answers <= sentinels / 2)
        verdict("board only " (answers + 0) " of " sentinels " sentinels report a master" (closed != "" ? "; refused by" closed why : \
          rebuilt ? ", apart from rebuilt ones. Start what is missing, or run recover" : mute != "" ? "; missing:" mute : ""))
      # The sentinels must agree within an epoch. Only a failover, which raises the epoch, resolves a disagreement.
      else if (candidates > 1 && most <= sentinels / 2) verdict(sprintf("wait the sentinels report different masters at epoch %.0f", newest))
      if (!asked) verdict(sprintf("peers %s named at epoch %.0f", named, newest))
      if (recovered == address && named == address && !damaged) verdict("serve an operator has chosen this pod with recover")

      for (name in current) consider(name, name in priority_of ? priority_of[name] : 100, offset_of[name] + 0, current[name])
      # The ports have changed since the sentinels started, so the master looks dead to them.
      if (!(named in name_at) && !(named in served) && host(named) in hosts)
        verdict("wait the sentinels report " named " as master, but its Service now has a different port: restart the sentinels")
      # This node was promoted just before it stopped. The two would replicate from each other.
      if (named in follows_me && waited < yield_for) verdict("wait the sentinels still report " named " as master, which replicates from this pod")
      if (named != address && named in served) verdict("follow " named)

      # The master may have accepted writes alone since the sentinels have forgotten a node.
      for (peer in name_at) if (peer != named && !(peer in listed) && name_at[peer] in copy) sub(/^data$/, "incomplete", copy[name_at[peer]])
      for (name in running) add_copy(name, running[name] == "running" && name in has_replicated && name in priority_of && !priority_of[name] ? "standby" : running[name])
      addresses[0] = named
      for (i = 0; i <= count; i++) {
        name = addresses[i] in name_at ? name_at[addresses[i]] : addresses[i]
        if (!(name in member)) { member[name]; if (name in copy) present++; else miss(name) }
      }
      if (!(me in member) && !(me in spare)) present++
      master = named in name_at ? name_at[named] : named
      # The sentinels that saw a failover may have been lost with their machines.
      if (master in copy && copy[master] == "data" && is_replaced(master)) { copy[master] = "incomplete"; replaced = master == me }
      best = best_copy(master)
      has_waited = waited >= await_for || gone == named
      # In a cache, a node that has stopped has no data to wait for.
      if (is_cache) may_start = !missing || (waited >= 3 && !slow && (present >= missing || silent == ""))
      else may_start = has_durable_writes(best, missing) || (wait_is_final && has_waited && (grade(best) || present > missing))

      if (named != address) {
        # A node that its peers refuse must not be available for promotion.
        if (strangers != "") verdict("wait refused by" strangers why)
        # A resync replaces damaged files. Without a master they may be the only copy, so an operator has to look at them.
        if (damaged) verdict("wait the data files of this pod cannot be loaded, and the master " named " is unreachable for a full resync")
        if (promoted != "" || copy[best] == "running") verdict("wait the master " named " is down, and the sentinels have yet to promote" (promoted != "" ? promoted : " " best))
        if (!may_start) verdict("wait " awaiting(absentees))
        if (master in copy ? copy[master] == "data" : !is_cache && !has_waited) verdict("wait the master " named " is unreachable and may have the newest data")
        if (best == master) verdict("wait the master " named " has not started yet: read its log if this lasts")
        verdict(best == me ? "inherit " named : "wait " best " has the best copy of the data, and starts first")
      }
      if (strangers != "") verdict("wait this pod is the elected master, but is refused by" strangers why)
      # A replica is master a second before the sentinels say so.
      if (promoted != "" && waited < yield_for) verdict("wait the sentinels still report this pod as master, but" promoted " has already been promoted")

      lack = damaged ? "the data files of this pod cannot be loaded" : blank ? "this pod is empty" : replaced ? "this pod was replaced as master" : "the files of this pod are incomplete"
      if (blank && copy[best] == "running") verdict("yield " lack ", and there is data in " best)
      # Any delay would let the sentinels promote that replica.
      if (!blank && !replaced && !slow && choice_is_worse(has_all_writes && !incomplete))
        verdict("serve elected by the sentinels, and " (outlived == "" ? "no reachable pod has newer data" : "they would promote " choice ", which has less data"))
      # The previous process at this address has not ended yet.
      if (linked != "" && waited < yield_for) verdict("wait replicas are still connected to the previous process of this pod:" linked)
      # Replicas that kept running may have a newer history than this disk, so one of them should be promoted.
      can_yield = outlived != "" && choice != "" && !choice_is_worse(has_all_writes && !blank && !incomplete)
      if (can_yield && (incomplete || waited < yield_for)) verdict("yield newer data may exist on" outlived)
      # A machine that has lost its disk has lost what its sentinel knew: the other nodes, and any failover.
      for (name in copy) if (copy[name] == "blank" && !(name in history) && (name == me || missing)) has_new_disk = 1
      if (discovered && has_new_disk && mute != "" && !is_cache)
        verdict("wait a node is empty, and the cluster may not be new: no reply from the sentinels" mute)
      if (blank || incomplete || replaced) {
        if (!may_start) verdict("wait " lack ", and " awaiting(absentees))
        if (best != me) verdict("yield " lack ", and there is data in " best)
        if (damaged) verdict("wait " lack ", and no reachable pod has data")
        if (blank) verdict("serve elected by the sentinels, and all " (present + 0) (missing ? " reachable" : "") " pods are empty")
      }
      # Silence may be a dead connection or an overloaded machine, so ask three times over new connections. A peer that a
      # sentinel still reaches is slow and not gone, and gets as long as one that is known to have newer data.
      if (silent != "" && waited < (slow ? yield_for : 3)) verdict("wait no reply yet from" silent ", which may have newer data")
      verdict("serve elected by the sentinels, and " (outlived == "" ? "no reachable pod has newer data" : can_yield ? "no replica was promoted within " waited " s" : "no current replica can be promoted"))
    }'
}

# --- Requesting a failover ---
# A named master that must not return asks for the failover that the sentinels would begin only after down-after.

# request_failover REASON: sends one request. Further calls do nothing until that request has had its time.
request_failover() {
  log_once "REQUESTING FAILOVER: $1"
  request_when_safe 0
}

# report_crash: requests a failover if the server that has just exited was the master of a running replica. Clients are waiting, so
# this skips the survey that a start needs.
report_crash() {
  kill_server_children
  log "the server exited with code $server_exit_code"
  read_saved_time "${data_persistence:-}"
  request_when_safe 1
}

# request_when_safe ONLY-WITH-REPLICAS
request_when_safe() {
  local deadline choice
  may_request_failover || return 0
  # After this time, the sentinels are about to hold their own election.
  deadline=$(($(date +%s) + 2))
  while choice=$(failover_facts | choose_failover_sentinel "$1") && [ "$choice" = too-early ] && [ "$(date +%s)" -le "$deadline" ]; do sleep 0.05; done
  case $choice in
    no-sentinel) log_once 'WAITING: no sentinel can run a failover (no quorum, or TILT mode)' ;;
    no-replicas) log 'no failover requested: the sentinels list no running replica of this node that replies and can be promoted' ;;
    worse\ *) log "no failover requested: the sentinels would promote ${choice#* }, which has less data than this node" ;;
    too-early) log 'no failover requested: no sentinel is sure to choose the replica with the most data' ;;
    under-way)
      log 'no failover requested: a sentinel already runs one'
      delay_next_request 2
      extend_yield
      ;;
    ask\ *) send_failover_request "${choice#ask }" "$(address_of "$SELF")" ;;
  esac
}

# replace_absent_master ADDRESS: runs beside a replica that has waited for this master. An election in that time found no replica, and
# the sentinels would hold the next one only after twice failover-timeout. This acts only while a quorum of them finds the master down.
replace_absent_master() {
  local requests=0 sentinel
  # The first delay lets the other replicas start too.
  while [ "$requests" -lt 15 ] && sleep_while_running 2; do
    case $(named_master) in "$1") ;; '') continue ;; *) return 0 ;; esac
    [ "$(ask_node "$1" PING)" != PONG ] || return 0
    case $(ask_redis "$SELF" PING) in LOADING*) continue ;; esac
    requests=$((requests + 1))
    sentinel=$(gather standings | choose_failover_sentinel)
    case $sentinel in ask\ *) sentinel=${sentinel#ask } ;; *) continue ;; esac
    ! ask_sentinel "$sentinel" SENTINEL MASTER "$MASTER_NAME" | grep -q ',o_down,' || send_failover_request "$sentinel" "$1"
  done
  log "leaving the replacement of $1 to the sentinels: the server has stopped, or no failover was possible in $requests attempts"
}

# extend_yield: a split vote takes ten seconds, after which there must still be time for a request.
extend_yield() {
  local wanted
  wanted=$(($(date +%s) - startup_named_since + 8))
  [ "$wanted" -le "$startup_yield_seconds" ] || [ "$wanted" -gt "$startup_await_seconds" ] || startup_yield_seconds=$wanted
}

# failover_facts: prints "offset ADDRESS up|down|stale|never OFFSET PRIORITY" for each replica of this node that replies, and then the
# sentinels' standings.
failover_facts() (
  local standings own word address asked=''
  own=$(address_of "$SELF")
  standings=$(gather standings)
  for word in $standings; do
    address=${word%%,*}
    case " $word $own $asked " in *" $address "*) continue ;; esac
    asked="$asked $address"
    replication_of "$address" | awk -v address="$address" -v self="$own" -v stale_after="$(stale_after)" "$READ_INFO$LINK_STATE"'
      END {
        link = link_state()
        if (info["master_host"] ":" info["master_port"] == self) print "offset", address, link, info["slave_repl_offset"], info["slave_priority"]
      }' &
  done
  wait
  echo "$standings"
)

# choose_failover_sentinel [ONLY-WITH-REPLICAS]: reads failover_facts and prints one of:
#   ask NAME
#   under-way    A sentinel leads a failover, and a request to another one would begin a second.
#   too-early    No sentinel is sure to choose the replica with the most data. It chooses by the offsets that it saw last.
#   no-replicas  Only with the argument 1: no running replica that can be promoted has replicated from this node lately.
#   worse ADDRESS  Only with the argument 1: the sentinels would promote this replica, which has less data than this node.
#   no-sentinel  No sentinel can run a failover.
choose_failover_sentinel() {
  awk -v only_with_replicas="${1:-0}" -v has_all_writes="${data_is_synchronous:-}" "$SENTINEL_CHOICE"'
    function is_sure(i, field, address, has_best, sees_best, has_other, misleads, best_seen, has_unsynced, unsynced_seen) {
      for (i = 5; i <= NF; i++) {
        split($i, field, ","); address = field[1]; priority = field[2] + 0; seen = field[3] + 0; age = field[4] + 0
        if (!priority) continue
        if (address in offset && offset[address] == most) {
          has_best = 1
          if (seen > best_seen) best_seen = seen
          # A failover begins by repeating every poll that is older than a second.
          if (seen == most || age > 1000) sees_best = 1
        } else if (address in unsynced && unsynced[address] < most) {
          has_unsynced = 1
          if (seen > unsynced_seen) unsynced_seen = seen
        } else {
          has_other = 1
          if (!(address in offset) || seen >= most) misleads = 1
        }
      }
      if (most && !has_best) return 0
      # A replica that still loads or resyncs lacks too much to rely on a repeated poll.
      if (linked && has_unsynced && unsynced_seen >= best_seen) return 0
      # Without a linked replica, all polls are from after the end of the master, and waiting would change nothing.
      return linked == 0 || (has_best && (!has_other || (sees_best && !misleads)))
    }
    $1 == "offset" {
      link = $3; eligible = $5 > 0
      is_current = link == "up" || link == "down"
      if (is_current) has_replicas = 1
      if (link == "never") unsynced[$2] = $4 + 0
      consider($2, $5 + 0, $4 + 0, is_current)
      if ((link == "down" || link == "stale") && eligible) { offset[$2] = $4 + 0; if ($4 + 0 > most) most = $4 + 0 }
      next
    }
    { sentinel = $1; fitness = $2; activity = $3; linked = $4 }
    activity == "leads" { led = 1 }
    # A rebuilt sentinel knows no replica that it could promote.
    fitness == "fit" { fit = 1; if ((name == "" || (!knows_replica && NF > 4)) && is_sure()) { name = sentinel; knows_replica = NF > 4 } }
    END {
      if (only_with_replicas && (!has_replicas || choice == "")) print "no-replicas"
      # The offset of a replica that is still connected is not final.
      else if (only_with_replicas && choice_is_worse(has_all_writes != "" && choice in offset)) print "worse", choice
      else print (led ? "under-way" : name != "" ? "ask " name : fit ? "too-early" : "no-sentinel")
    }'
}

# send_failover_request SENTINEL-NAME MASTER-ADDRESS
send_failover_request() {
  local answer objector
  # If a server was silent, the replies of the others are seconds old by now.
  objector=$(find_objectors "$1" "$2")
  if [ -n "$objector" ]; then
    log "no failover requested: ${objector%%"$NEWLINE"*} no longer reports $2 as master, or the sentinels are about to hold their own election"
    return 0
  fi
  answer=$(ask_sentinel "$1" SENTINEL FAILOVER "$MASTER_NAME")
  log "asked $1 for a failover: ${answer:-no reply}"
  case $answer in
    OK | *INPROG*) delay_next_request 5 ;;
    *) delay_next_request 1 ;;
  esac
}

# find_objectors SENTINEL-NAME MASTER-ADDRESS: prints the sentinels that speak against a request to this one. Any of them can begin an
# election, and a second leader would promote a second replica. A silent one must not delay the request for long.
find_objectors() {
  local name field
  for name in $(sentinel_names); do
    [ "$name" != "$1" ] || continue
    ASK_TIMEOUT=0.3 ask_sentinel "$name" SENTINEL MASTER "$MASTER_NAME" |
      { read -r field && [ "$field" = name ] && ! no_election_is_near "$2" && echo "$name"; } &
  done
  ask_sentinel "$1" SENTINEL MASTER "$MASTER_NAME" | no_election_is_near "$2" || echo "$1"
}

# no_election_is_near ADDRESS: reads SENTINEL MASTER. Succeeds if it still names this address, and the sentinels are neither about to
# hold an election nor holding one. They hear of a requested failover only after its promotion, a second later.
no_election_is_near() {
  awk -v address="$1" '
    { value[before] = $0; before = $0 }
    END {
      down_for = value["last-ping-sent"] - value["down-after-milliseconds"]
      exit !(value["ip"] ":" value["port"] == address && (down_for < -1000 || down_for > 3000))
    }'
}

# The time of the next request is also in a file, so that it survives a restart of this script unless the disk is full.
may_request_failover() { read_line "$RUN_DIR/ask-again-at" && [ "$(date +%s)" -ge "${startup_ask_again_at:-${REPLY:-0}}" ]; }

delay_next_request() {
  startup_ask_again_at=$(($(date +%s) + $1))
  { echo "$startup_ask_again_at" >"$RUN_DIR/ask-again-at"; } 2>/dev/null || :
}
