# shellcheck shell=sh
# Starts a Redis node safely: decides its role, and requests a failover if it must not return as master.
# Needs core-discovery.sh and core-data.sh.

. "$SCRIPTS/core-process.sh"

# How long a named master gives the sentinels to promote a peer that kept running.
startup_yield_seconds=0
# How long silent nodes are awaited before the replies of the others are enough.
startup_await_seconds=0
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
#   persistence aof|rdb|none [synchronous]
#   outlived ADDRESS    the master that this node has seen fail, if any
#   limits SENTINELS NODES SECONDS-TO-YIELD SECONDS-TO-AWAIT-ABSENT-NODES
#   spare NAME          for each node beyond the configured number
self_facts() {
  local now name
  now=$(date +%s)
  echo "self $SELF $(address_of "$SELF") $(data_state) $((now - startup_away_since)) $((now - startup_named_since))"
  echo "persistence ${data_persistence:-} ${data_is_synchronous:+synchronous}"
  [ ! -f "$STATE_DIR/outlived" ] || echo "outlived $(cat "$STATE_DIR/outlived")"
  echo "limits $SENTINELS $REPLICAS $startup_yield_seconds $startup_await_seconds"
  for name in $(redis_names); do ! is_spare "$name" || echo "spare $name"; done
}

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
# the other nodes were asked, the line "asked peers" and their facts. A node that waits may be listed as
# "board NAME ADDRESS STATE". The line "promotable" says that Sentinel could promote this node even if it is empty.
#   board REASON     No majority of the sentinels reports a master. Do not listen, and show them what this node has.
#   peers REASON     Ask the other nodes first.
#   follow ADDRESS   Start as its replica, which is eligible for promotion once it is in sync.
#   inherit ADDRESS  Start as the replica of a master that is gone, eligible at once, because no reachable node has more data.
#   serve REASON     Start as master.
#   yield REASON     This node is named as master and must not be it. Do not listen, and request a failover.
#   wait REASON      Do not listen, and ask again.
#   defer REASON     The same, in favour of a node that may have newer data. The caller must not put a time limit on it.
# A majority of the sentinels decides. A node never appoints itself, and silence never counts as a reply. A node that a running peer
# refuses must wait: no peer could replicate what it accepted as master, and it could not replicate either.
decide() {
  awk "$SENTINEL_CHOICE"'
    # The configured number may lag behind a scaling. A spare node can prove that there is data, but not that there is none.
    function counts(name) { return !(name in spare) }
    function reason() { sub(/^.* refuses /, ""); return " (" $0 ")" }
    function host(address) { sub(/:[0-9]+$/, "", address); return address }
    function heard(name) { if (counts(name) && !(name in answered)) { answered[name] = 1; seen++ } }
    { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4 }
    kind == "self" {
      me = name; address = $3; away = $5; waited = $6
      known[address]; hosts[host(address)]
      damaged = state == "damaged"; blank = damaged || state == "blank"; incomplete = state == "incomplete"
    }
    kind == "persistence" { has_all_writes = $3 == "synchronous"; is_cache = $2 == "none" }
    kind == "promotable" { promotable = 1 }
    kind == "rank" { priority_of[name] = $3 + 0; offset_of[name] = $4 + 0 }
    kind == "spare" { spare[name] }
    kind == "asked" { asked = 1 }
    kind == "outlived" { gone = $2 }
    kind == "limits" { sentinels = $2; pods = $3; yield_for = $4; await_for = $5 }
    kind == "sentinel" && state == "names" {
      reported = $4; epoch = $5 + 0
      answers++
      if (answers == 1 || epoch > newest) { newest = epoch; split("", votes) }
      if (epoch == newest) votes[reported]++
    }
    kind == "replica" { peer = $2; link = $3; if (link == "up") reached[peer]; if ($4 == "excluded") excluded[peer] }
    kind == "redis" { peer = $3; known[peer]; hosts[host(peer)] }
    kind == "redis" && state == "serves" {
      role = $5; keys = $6; uptime = $7; link = $8; its_master = $9
      served[peer]
      if (link != "never") { witness = name; if (keys > 0) richer = name }
      heard(name)
      if (keys > 0) rich = rich " " name
      # The sentinels promote an empty replica like any other. A pod without data does not know how long it was away.
      kept_running = link == "down" && (blank || uptime > away + 1)
      # Incomplete files are older than those of a replica that has restarted too.
      is_newer = kept_running || (incomplete && link != "stale" && keys > 0)
      if (is_newer) outlived = outlived " " name
      if (role == "slave" && !(peer in excluded)) { current[name] = is_newer || link == "up"; if (keys > 0) has_keys[name] }
      if (role == "master") promoted = promoted " " name
      if (its_master == address) follows_me[peer]
      if (link == "up" && its_master == address) linked = linked " " name
    }
    # The facts of the sentinels come first, so it is known here whether one of them reaches the peer.
    kind == "redis" && state == "silent" { silent = silent " " name; if (peer in reached && $NF != "proxy") slow = 1 }
    kind == "sentinel" && state == "refuses" { closed = closed " " name; why = reason() }
    kind == "redis" && state == "refuses" { strangers = strangers " " name; why = reason() }
    # A peer that does not listen yet shows on its board what it has.
    kind == "board" && name != me && state != "silent" {
      heard(name)
      board[$3] = state
      if (state != "blank" && !(damaged && state == "damaged")) rich = rich " " name
      if (state == "data") complete = complete " " name
    }
    END {
      if (answers < int(sentinels / 2) + 1) {
        print "board only", answers + 0, "of", sentinels, "sentinels report a master" (closed == "" ? "" : "; refused by" closed why)
        exit
      }
      for (candidate in votes) { candidates++; if (votes[candidate] > most) { most = votes[candidate]; named = candidate } }
      # The sentinels must agree within an epoch. Only a failover, which raises the epoch, resolves a disagreement.
      if (candidates > 1 && most < int(sentinels / 2) + 1) {
        print "wait the sentinels report different masters at epoch", newest
        exit
      }
      if (!asked) { print "peers", named, "named at epoch", newest; exit }
      for (name in current) consider(name, name in priority_of ? priority_of[name] : 100, offset_of[name] + 0, current[name])
      # The ports have changed since the sentinels started, so the master looks dead to them.
      if (!(named in known) && host(named) in hosts) {
        print "wait the sentinels report", named, "as master, but its Service now has a different port: restart the sentinels"
        exit
      }
      # This node was promoted just before it stopped. The two would replicate from each other.
      if (named in follows_me && waited < yield_for) { print "wait the sentinels still report", named, "as master, which replicates from this pod"; exit }
      # If the master is gone, a node that its peers refuse must not be available for promotion.
      if (named != address && strangers != "" && !(named in served)) { print "wait refused by" strangers why; exit }
      # All nodes have stopped, and the master stopped last. A node that listens before the master is back could be promoted.
      # One that starts during a promotion would miss it, and follow the dead master until failover-timeout.
      if (named != address && (!blank || promotable) && !(named in served) && (witness == "" || promoted != "") && gone != named) {
        if (!blank && !incomplete && !is_cache) limit = board[named] == "" || board[named] == "data" ? await_for : 0
        # A node without complete data leaves the promotion to one that has it, however late that one has started.
        else if (complete != "" || choice in has_keys || (promoted != "" && !is_cache)) limit = waited + 1
        else if (rich != "") limit = await_for + yield_for
        else limit = is_cache && board[named] == "" ? 3 : await_for
        if (waited < limit) { print "defer the master", named, "is unreachable and may have the newest data"; exit }
      }
      # A resync replaces damaged files. Without a master they may be the only copy, so an operator has to look at them.
      if (named != address && damaged && !(named in served)) {
        print "wait the data files of this pod cannot be loaded, and the master", named, "is unreachable for a full resync"
        exit
      }
      # The data of a starting node is as old as its last stop, and the sentinels cannot see that.
      if (named != address) {
        surpassed = (named in served) || (richer != "" && gone != named)
        print (blank || surpassed ? "follow" : "inherit"), named
        exit
      }
      if (strangers != "") { print "wait this pod is the elected master, but is refused by" strangers why; exit }
      # A replica is master a second before the sentinels say so.
      if (promoted != "" && waited < yield_for) { print "wait the sentinels still report this pod as master, but" promoted " has already been promoted"; exit }

      present = seen + counts(me)
      majority = int(pods / 2) + 1
      lack = damaged ? "the data files of this pod cannot be loaded" : "this pod is empty"
      if (blank && rich != "") { print "yield", lack ", and there is data in" rich; exit }
      if (damaged) { print "wait", lack ", and no reachable pod has data"; exit }
      if (incomplete && complete != "" && waited < await_for) { print "wait the files of this pod are incomplete, and there is data in" complete; exit }
      # Any delay would let the sentinels promote that replica.
      if (!blank && !slow && choice_is_worse(has_all_writes && !incomplete)) {
        print "serve elected by the sentinels, and", (outlived == "" ? "no reachable pod has newer data" : "they would promote " choice ", which has less data")
        exit
      }
      # The previous process at this address has not ended yet.
      if (linked != "" && waited < yield_for) { print "wait replicas are still connected to the previous process of this pod:" linked; exit }
      # Replicas that kept running may have a newer history than this disk, so one of them should be promoted.
      can_yield = outlived != "" && choice != "" && !choice_is_worse(has_all_writes && !blank && !incomplete)
      if (can_yield && waited < yield_for + (incomplete ? await_for : 0)) { print "yield newer data may exist on" outlived; exit }
      if (incomplete && present < pods && waited < await_for + 3) {
        print "wait the files of this pod are incomplete, and only", present, "of", pods, "pods have reported their state"
        exit
      }
      if (blank) {
        # In a cache, a node that has stopped has no data to wait for.
        has_waited = (present >= majority && waited >= await_for) || (is_cache && waited >= 3 && !slow && (present >= majority || silent == ""))
        if (present >= pods) print "serve elected by the sentinels, and all", pods, "pods are empty"
        else if (has_waited) print "serve elected by the sentinels, and all", present, "reachable pods are empty"
        else print "wait this pod is empty, and only", present, "of", pods, "pods have reported their state"
        exit
      }
      # Silence may be a dead connection or an overloaded machine, so ask three times over new connections. A peer that a
      # sentinel still reaches is slow and not gone, and gets as long as one that is known to have newer data.
      if (silent != "" && waited < (slow ? yield_for : 3)) { print "wait no reply yet from" silent ", which may have newer data"; exit }
      print "serve elected by the sentinels, and " (outlived == "" ? "no reachable pod has newer data" : can_yield ? "no replica was promoted within " waited " s" : "no current replica can be promoted")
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
    fitness == "fit" { fit = 1; if (name == "" && is_sure()) name = sentinel }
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
