# shellcheck shell=sh
# The steps that move writes from one master to the next. The failover hook and the switchover share them.
# ASK... is a command that sends its arguments to one server, such as `ask_node 10.0.0.1:6379`. The steps avoid piping commands into
# it, because redis-cli 7.0 would first download the documentation of every command.

# pause_writes MILLISECONDS ASK...: prints the reply. A pause expires by itself, and never shortens an earlier one.
pause_writes() {
  local milliseconds="$1"
  shift
  "$@" CLIENT PAUSE "$milliseconds" WRITE
}

# repoint MASTER-ADDRESS ASK...: makes the server a replica, also after its next restart. Succeeds if it confirms that.
repoint() {
  local master="$1"
  shift
  expect_ok "make a node a replica of $master" "$@" "${REPLICAOF_COMMAND:-REPLICAOF}" "${master%:*}" "${master##*:}" || return 1
  expect_ok "save that a node is a replica of $master" ask_twice "$@" CONFIG REWRITE || :
}

# await_departures: gives the announcement of a new master the time to reach every sentinel, and the clients that follow them the
# time to leave. A client that is disconnected with a write in flight cannot tell whether it was executed.
await_departures() { sleep 0.3; }

# disconnect_clients ASK...: makes the clients of a replaced master look for the new one. Sentinel does this only for a server that
# it demotes itself, and a client that treats READONLY like any other error would stay for ever.
disconnect_clients() { kill_clients normal "$@" && kill_clients pubsub "$@"; }

# kill_clients TYPE ASK...
kill_clients() {
  local type="$1"
  shift
  expect_ok "disconnect the old master's $type clients" ask_twice "$@" CLIENT KILL TYPE "$type"
}

# unpause ASK...
unpause() { expect_ok "end the old master's pause" ask_twice "$@" CLIENT UNPAUSE; }

# This awk condition matches the CLIENT LIST line of a subscriber whose last command belongs to its subscriptions.
ONLY_LISTENS='(/ flags=[a-zA-Z]*P/ && / cmd=([a-z]*subscribe|ping) /)'

# drain_clients ASK...: does the same for a demoted master, ends its pause, and loses no message. The publishers go first. The
# subscribers get their messages through replication, and stay while they move.
drain_clients() {
  local writers result=0
  # A replica executes PUBLISH, and a publisher that lost the reply would send its message again.
  expect_ok "pause the old master's publishers" pause_writes 1000 ask_twice "$@"
  # A RESP3 subscriber can send other commands too, and then needs the new master at once.
  writers=$(list_subscribers "$@" | awk '/^id=/ && !'"$ONLY_LISTENS"' { print "CLIENT KILL ID", substr($1, 4) }')
  [ -z "$writers" ] || echo "$writers" | expect_ok 'disconnect the subscribers that also write' "$@"
  kill_clients normal "$@" || result=1
  drain_subscribers "$@" && return "$result"
}

# drain_subscribers ASK...: the steps after the publishers have been disconnected.
drain_subscribers() {
  is_replica "$@" || { log 'not releasing the subscribers: the old master does not reply as a replica' && return; }
  unpause "$@"
  await_subscribers "$@"
  # Another failover may have promoted the node meanwhile.
  ! is_replica "$@" || kill_clients pubsub "$@"
}

# ask_twice ASK... COMMAND...: a hook and a switchover drain the same node, and one can close the connection of the other.
ask_twice() { "$@" || "$@"; }

is_replica() { case $(ask_twice "$@" ROLE) in slave*) ;; *) return 1 ;; esac; }

list_subscribers() { ask_twice "$@" CLIENT LIST TYPE pubsub | grep -v ' name=sentinel-'; }

# await_subscribers ASK...: gives them 5 s to begin a handover, and 15 s to finish it or to read their backlog. A Switchmaster client
# joins a channel for its handover, and waits there for a message that the publishers are gone.
await_subscribers() {
  local began subscribers channel=__switchmaster__:handover
  read_clock && began=$REPLY
  while subscribers=$(list_subscribers "$@") && [ -n "$subscribers" ] && is_before $((began + 15000)); do
    # A node that is master again has new publishers, and its next handover must not be told that they are gone.
    is_replica "$@" || break
    # Without the permission to count them, any subscriber may be in a handover.
    if [ "$("$@" PUBSUB NUMSUB "$channel" | tail -n 1)" != 0 ]; then
      expect_ok 'tell the subscribers that the publishers are gone' "$@" PUBLISH "$channel" ''
      sleep 0.2
    else
      case $subscribers in *' omem='[1-9]*) ;; *) is_before $((began + 5000)) || break ;; esac
      sleep 1
    fi
  done
}

# describe_node ADDRESS: reads its INFO replication, behind the reply to a pause if there was one. Prints
# "node ADDRESS paused|unpaused ROLE HISTORY-ID OFFSET MASTER-ADDRESS LINK", which ends early if the node did not reply.
describe_node() {
  awk -v address="$1" "$READ_INFO"'
    NR == 1 { paused = $0 == "OK" }
    END {
      master = info["role"] == "slave" ? info["master_host"] ":" info["master_port"] " " info["master_link_status"] : ""
      print "node", address, (paused ? "paused" : "unpaused"), info["role"], info["master_replid"], info["master_repl_offset"], master
    }'
}

# compare_with_promoted NEW-ADDRESS "HISTORY-ID END-OFFSET": reads such lines. The promoted node has the old master's history below
# END-OFFSET. Prints each address with one of these states:
#   follows    it already replicates from the promoted node
#   parked     the client's switchover has pointed it at port 0, and will repoint it
#   paused     it is the old master, accepts no writes, and has nothing that the promoted node lacks
#   linked     it is a replica that has nothing more either, and is still connected to the old master
#   unlinked   the same, without a connection
#   ahead      it has data that the promoted node lacks
#   master     it is a master that may be accepting writes
#   unrelated  it is a replica with another history, or none
#   silent
compare_with_promoted() {
  awk -v new="$1" -v history="${2% *}" -v end="${2#* }" '
    $1 == "node" {
      address = $2; paused = $3 == "paused"; role = $4; related = $5 == history ""; offset = $6 + 0; master = $7; link = $8
      if (role == "") state = "silent"
      else if (master == new) state = "follows"
      else if (master ~ /:0$/) state = "parked"
      else if (related && offset >= end + 0) state = "ahead"
      else if (role == "master") state = related && paused ? "paused" : "master"
      else if (!related) state = "unrelated"
      else state = link == "up" ? "linked" : "unlinked"
      print address, state
    }'
}

# early_obstacle OLD-ADDRESS: reads "ADDRESS STATE" lines (compare_with_promoted), without the nodes that Sentinel has marked down.
# Prints why no node may be repointed before Sentinel has announced the promotion, if there is a reason. Until then a failover can
# still be reversed, which would save whatever the promoted node lacks.
early_obstacle() {
  awk -v old="$1" '
    { address = $1; state = $2 }
    state == "ahead" { obstacle = address " has writes that the promoted node lacks" }
    state == "master" { obstacle = address " may be accepting writes" }
    state == "linked" { linked = 1 }
    address == old { old_state = state }
    END {
      if (old_state == "silent" && linked) obstacle = old " does not reply, but still has replicas"
      if (old_state == "unrelated") obstacle = old " replicates from another master"
      if (obstacle != "") print obstacle
    }'
}

# repoint_all NEW-ADDRESS: reads the same lines, and repoints the nodes that lose no data by it. The others are left to Sentinel.
repoint_all() (
  while read -r address state; do
    [ "$state" != ahead ] || log "WARNING: $address has data that $1 lacks, which Sentinel will discard"
    case $state in paused | linked | unlinked) ;; *) continue ;; esac
    if repoint "$1" ask_node "$address"; then log "repointed $address to $1"; else log "WARNING: could not repoint $address"; fi &
  done
  wait
)
