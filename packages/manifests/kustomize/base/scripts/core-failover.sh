# shellcheck shell=sh
# The steps that move writes from one master to the next. The failover hook and the switchover share them.
# ASK... is a command that sends its arguments to one server, such as `ask_node 10.0.0.1:6379`. The steps avoid piping commands into
# it, because redis-cli 7.0 would first download the documentation of every command.

. "$SCRIPTS/core-clients.sh"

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
