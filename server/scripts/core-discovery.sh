# shellcheck shell=sh
# Asks the sentinels and the Redis nodes what they know. Nothing in this file changes a server.
#
# The replies are printed as facts, one per line, from which the other scripts decide:
#   sentinel NAME silent | absent | unknowing | refuses TEXT | names ADDRESS CONFIG-EPOCH [new]
#   replica ADDRESS up|down [excluded]  for each replica that this sentinel knows: whether it reaches the replica, and whether the
#                               replica's link has been down for too long to promote it
#   redis NAME ADDRESS silent [proxy] | absent | refuses TEXT | serves master|slave KEYS UPTIME up|down|stale|never|- MASTER-ADDRESS|- [fallback]
#   rank NAME PRIORITY OFFSET   for each replica that replies
# A new sentinel knows no replica. An absent server certainly does not listen. A silent one may be alive. One that refuses is alive and
# rejects our credentials.

# stale_after: prints for how many seconds a stale replica has received nothing, or nothing if that is unknown. The margin covers the
# rounding of both times, and a slow reply.
stale_after() { [ -z "${data_saved_until:-}" ] || echo $(($(date +%s) - data_saved_until + 2)); }

# This awk function tells the state of a replica's link from its INFO, and from stale_after. A stale replica has nothing that this
# node's files lack: it was cut off before they were last written, or a failed resync has reset its offset to 1.
LINK_STATE='
  function link_state(status, idle) {
    status = info["master_link_status"]
    idle = info[status == "down" ? "master_link_down_since_seconds" : "master_last_io_seconds_ago"] + 0
    if (status == "down" && idle == -1) return "never"
    return stale_after != "" && (idle > stale_after + 0 || (status == "down" && info["slave_repl_offset"] == 1)) ? "stale" : status
  }'

# This awk prelude sets `refusal` to the error of a running server that rejects us: the password or the CA differs, or only one side
# uses TLS. "AUTH failed" also precedes a normal reply if only the server has no password. That counts, because the server would
# reject a replica that sends one. A server with too many clients hangs up too, which does not count.
# shellcheck disable=SC2016 # awk's variables
REFUSAL='
  /max number of clients/ { full = 1 }
  /^AUTH failed|^(NOAUTH|NOPERM|WRONGPASS|DENIED) |SSL_connect failed|^Error: / { if (refusal == "") refusal = $0; next }
  END { if (full) refusal = "" }'

# gather "GROUP...": prints the facts of these groups, each of which is a function gather_GROUP. The requests run in parallel,
# because every server that is being replaced may use up the whole timeout. They need no file, since the disk may be full.
gather() {
  local group
  for group in $1; do "gather_$group"; done | LC_ALL=C sort
}

# start_request FUNCTION NAME: runs the function in the background. Each prints a few lines at once, so they do not mix in the pipe.
start_request() { "$1" "$2" & }

# The groups "sentinels" and "peers" leave out SELF. With WITHOUT_SPARES=yes, "peers" also leaves out the spare nodes.
gather_sentinels() {
  local name
  for name in $(sentinel_names); do [ "$name" = "$SELF" ] || start_request sentinel_fact "$name"; done
}

gather_peers() {
  local name
  for name in $(redis_names); do
    if [ -n "${WITHOUT_SPARES:-}" ] && is_spare "$name"; then continue; fi
    [ "$name" = "$SELF" ] || start_request redis_fact "$name"
  done
}

gather_all_sentinels() {
  local name
  for name in $(sentinel_names); do start_request sentinel_fact "$name"; done
}

gather_all_nodes() {
  local name
  for name in $(redis_names); do start_request redis_fact "$name"; done
}

gather_standings() {
  local name
  for name in $(sentinel_names); do start_request sentinel_standing "$name"; done
}

# sentinel_fact NAME: prints the facts of that sentinel.
sentinel_fact() { sentinel_fact_from "$1" ask_sentinel "$1"; }

# sentinel_fact_from NAME ASK...: prints the facts of the sentinel that this command asks. It asks for the master twice: while a
# sentinel leads a failover, SENTINEL MASTER shows the new epoch with the old address, and only GET-MASTER-ADDR-BY-NAME shows the new
# address. A server that adopted the wrong pair would never be corrected.
sentinel_fact_from() {
  local name="$1"
  shift
  printf 'SENTINEL %s %s\n' GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" |
    ASK_ERRORS=checked "$@" | awk -v name="$name" "$REFUSAL"'
    /No such master/ { unknowing = 1 }
    /Connection refused|^Closed by a proxy/ { absent = 1 }
    { line++ }
    line == 1 { ip = $0 }
    line == 2 { port = $0 }
    # The answer to the second question begins here, unless the first one was lost while the server started.
    line == 3 { whole = port ~ /^[0-9]+$/ && $0 == "name" }
    line > 2 && line % 2 { key = $0 }
    line > 2 && !(line % 2) {
      value[key] = $0
      if (key == "port") address[++servers] = value["ip"] ":" $0
      if (key == "flags") flags[servers] = $0
      if (servers == 1) max_link_down = value["s-down-time"] + 10 * value["down-after-milliseconds"]
      if (key == "master-link-down-time" && $0 + 0 > max_link_down) excluded[servers] = " excluded"
    }
    END {
      if (unknowing) fact = "unknowing"
      else if (whole) fact = "names " ip ":" port " " sprintf("%.0f", value["config-epoch"]) (value["num-slaves"] == "0" ? " new" : "")
      else fact = refusal != "" ? "refuses " refusal : absent ? "absent" : "silent"
      print "sentinel", name, fact
      # The first server is the master. Port 0 stands for a tool such as redis-cli --rdb, which is never counted as a replica.
      if (whole) for (n = 2; n <= servers; n++) if (address[n] !~ /:0$/) print "replica", address[n], (flags[n] == "slave" ? "up" : "down") excluded[n]
    }'
}

# redis_fact NAME: prints the fact of that node, from its INFO.
redis_fact() {
  node_info "$1" | awk -v name="$1" -v address="$(address_of "$1")" -v stale_after="$(stale_after)" "$READ_INFO$REFUSAL$LINK_STATE"'
    /Connection refused/ { absent = 1 }
    /^Closed by a proxy/ { proxy = " proxy" }
    /^db[0-9]+:keys=/ { split($0, part, /[=,]/); keys += part[2] }
    END {
      if (refusal != "") { print "redis", name, address, "refuses", refusal; exit }
      if (info["role"] == "") { print "redis", name, address, absent ? "absent" : "silent" proxy; exit }
      # A server that is loading has data.
      if (info["loading"] == 1 && !keys) keys = 1
      if (info["only_leftovers"]) keys = 0
      master = info["role"] == "slave" ? info["master_host"] ":" info["master_port"] : "-"
      link = info["role"] == "slave" ? link_state() : "-"
      fallback = info["config_file"] ~ /redis-fallback\.conf$/ ? " fallback" : ""
      print "redis", name, address, "serves", info["role"], keys + 0, info["uptime_in_seconds"] + 0, link, master fallback
      if (info["slave_priority"] != "") print "rank", name, info["slave_priority"], info["slave_repl_offset"]
    }'
}

# node_info NAME: prints its INFO. It adds only_leftovers for a replica that has no persistence and has not replicated since its start:
# the keys of such a node are from the file of an earlier full resync. Unlike a demoted master, it has no unsaved changes.
node_info() {
  local info
  info=$(ASK_ERRORS=checked ask_redis "$1" INFO)
  printf '%s\n' "$info"
  case $info in
    *rdb_changes_since_last_save:0*aof_enabled:0*master_link_down_since_seconds:-1*)
      [ "$(ask_redis "$1" CONFIG GET save)" != save ] || echo only_leftovers:1
      ;;
  esac
}

# named_master: prints the address that a majority of the sentinels reports as master, or nothing.
named_master() { named_master_and_epoch | cut -d ' ' -f 1; }

# named_master_and_epoch: prints ADDRESS EPOCH, with the lowest epoch at which a sentinel of that majority reports it.
named_master_and_epoch() {
  gather all_sentinels | awk -v majority="$(majority)" '
    { state = $3; address = $4; epoch = $5 + 0 }
    state == "names" {
      if (!votes[address]++ || epoch < lowest[address]) lowest[address] = epoch
      if (votes[address] >= majority) named = address
    }
    END { if (named != "") print named, lowest[named] }'
}

# sentinel_standing NAME: prints NAME fit|unfit leads|idle LINKED REPLICA... A fit sentinel sees a quorum and is not in TILT mode. In
# TILT mode, it would accept a failover and run it half a minute later, when all preparations have expired. The rest is from its last
# poll: LINKED replicas were connected to their master, and each one that is not down is ADDRESS,PRIORITY,OFFSET,AGE-OF-POLL-MS.
# The priority is 0 if this sentinel would not promote it.
sentinel_standing() {
  printf '%s\n' "SENTINEL CKQUORUM $MASTER_NAME" "SENTINEL MASTER $MASTER_NAME" "SENTINEL REPLICAS $MASTER_NAME" 'INFO sentinel' |
    ask_sentinel "$1" | awk -v name="$1" '
      /^OK / { quorum = 1 }
      /^sentinel_tilt:0/ { calm = 1 }
      before == "flags" { reached = $0 == "slave"; if (/failover_in_progress/) leads = 1 }
      before == "master-link-status" && reached && $0 == "ok" { linked++ }
      before == "slave-repl-offset" && value["flags"] !~ /s_down/ && value["port"] != 0 {
        replicas = replicas " " value["ip"] ":" value["port"] "," (reached ? value["slave-priority"] : 0) "," $0 "," value["info-refresh"]
      }
      { value[before] = $0; before = $0 }
      END { print name, (quorum && calm ? "fit" : "unfit"), (leads ? "leads" : "idle"), (linked + 0) replicas }'
}

# pick_sentinel: prints the name of the first sentinel that can run a failover.
pick_sentinel() { gather standings | awk '$2 == "fit" { print $1; exit }'; }

# node_replies ADDRESS: succeeds on any reply, including LOADING, and MISCONF from a server with a full disk.
node_replies() { [ -n "$(ask_node "$1" PING)" ]; }

# run_id_from ASK...: prints the run id of the server that this command asks.
run_id_from() { "$@" INFO server | awk -F: '/^run_id:/ { sub(/\r$/, ""); print $2 }'; }

# replication_of ADDRESS: prints INFO replication, which the functions below read.
replication_of() { ask_node "$1" INFO replication; }

# online_replicas: prints ADDRESS OFFSET for each replica that is online, and "goal OFFSET" for the master.
online_replicas() {
  awk '
    function value(name) {
      if (!match($0, "[:,]" name "=[^,\r]*")) return ""
      return substr($0, RSTART + length(name) + 2, RLENGTH - length(name) - 2)
    }
    /^master_repl_offset:/ { sub(/\r$/, ""); print "goal", substr($0, 20) }
    /^slave[0-9]+:/ && /state=online/ && !/,port=0,/ { print value("ip") ":" value("port"), value("offset") }'
}

# replication_position: prints REPLICATION-ID OFFSET.
replication_position() { awk -F: '{ sub(/\r$/, "") } $1 == "master_replid" { id = $2 } $1 == "master_repl_offset" { print id, $2 }'; }

# continues_history REPLICATION-ID OFFSET: succeeds if the server is a master that was promoted from that history, and has all of it
# up to the offset.
continues_history() {
  awk -v id="$1" -v offset="$2" "$READ_INFO"'
    END { exit !(info["role"] == "master" && info["master_replid2"] == id && info["second_repl_offset"] + 0 > offset + 0) }'
}
