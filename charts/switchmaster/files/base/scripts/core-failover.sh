# shellcheck shell=sh
# The steps that move a master, for the failover hook and the switchover. packages/manifests/SCRIPTS.md gives their order
# and its reasons. Any run may be late, repeated or killed, so each step acts on what the servers report.
#
# The caller sets old_master and new_master to addresses, and defines ask_old_master. The steps avoid piping commands to a data node,
# because redis-cli 7.0 would first download their documentation.
# shellcheck disable=SC2034,SC2154 # the caller's variables

. "$SCRIPTS/core-clients.sh"

# The hook changes these. A pause expires by itself, and never shortens an earlier one.
pause_ms=2500 survey_seconds=1 REPLICAOF_COMMAND=REPLICAOF

# ask_member ADDRESS COMMAND...: a node that is stopping reaches its own server by another address.
ask_member() { if [ "$1" = "$old_master" ]; then shift && ask_old_master "$@"; else ask_node "$@"; fi; }

# complete_move: takes the steps from "verify" on, after read_view. Returns 1 if it may not repoint yet, and 2 if the old master is not
# demoted. Starting redis-cli takes longer than any step, so each step connects at once, and waits for a permit from the previous one.
# shellcheck disable=SC2086 # one permit for each word
complete_move() {
  if [ "$view_master" = "$new_master" ]; then
    verify_promotion && announce_promotion | finish_move 3<&0
  else
    # Before the announcement, the verification passes only if all nodes can be repointed.
    move_nodes=$(for node in $view_nodes; do [ "$node" = "$new_master" ] || printf '%s,linked ' "$node"; done)
    { verify_promotion && permit self $view_peers; } | announce_promotion 3<&0 | finish_move 3<&0
  fi
}

# permit WORD...: a permit is one byte, so that several readers can share a pipe.
permit() { for _; do echo; done; }

# finish_move: reads the permits and the sentinels' agreement. ALSO_REPOINT and ALSO_SAVE name further states.
finish_move() {
  local agreement result=0 states="paused linked unlinked ${ALSO_REPOINT:-}"
  for_nodes "$states" repoint
  while read -r agreement && [ -z "$agreement" ]; do :; done
  # shellcheck disable=SC2086 # one permit for each word
  case $agreement in
    # A leader that is still at work limits the number of simultaneous full resyncs.
    agreed,leads) ;;
    agreed) permit $move_nodes 2>/dev/null | for_nodes ahead repoint 3<&0 && states="$states ahead" ;;
    *) log "not repointing: the sentinels have not agreed on $new_master yet" && return 1 ;;
  esac
  # Saving blocks a replica, and clients are waiting for its resync.
  release_old_master || { result=2 && sleep 0.3; }
  for_nodes "$states ${ALSO_SAVE:-}" save_role
  return "$result"
}

# release_old_master: fails if it is not demoted. Its clients must leave all the same, unless it has been promoted again.
release_old_master() {
  case " $move_nodes" in *" $old_master,master"* | *" $old_master,silent"*) return 1 ;; *" $old_master,"*) ;; *) return 1 ;; esac
  # The delay gives the clients that follow the sentinels the time to leave, and a switchover the time to demote it.
  if drain_clients || { sleep 0.2 && drain_clients; }; then
    case " $move_nodes" in *" $old_master,follows"*) ;; *) log "repointed $old_master to $new_master, and released its clients" ;; esac
    return
  fi
  # Another run had already demoted it, so it has been promoted since.
  case " $move_nodes" in *" $old_master,follows"*) return 1 ;; esac
  REPLY=$(ask_old_master "$REPLICAOF_COMMAND" no-host no-port)
  case $REPLY in
    '') return 1 ;;
    *NOPERM* | *'unknown command'*) log "WARNING: could not repoint $old_master: $REPLY" ;;
    *) log "WARNING: $old_master may have data that $new_master lacks, which Sentinel will discard" ;;
  esac
  disconnect_clients && log "disconnected the clients of $old_master"
  return 1
}

# for_nodes "STATE..." FUNCTION: calls it in parallel with the address of each node in one of these states.
for_nodes() (
  for node in $move_nodes; do case " $1 " in *" ${node#*,} "*) "$2" "${node%,*}" & ;; esac; done
  wait
)

# repoint ADDRESS: without a permit on descriptor 3, the command has no port and fails. That reply is not awaited, because a frozen node
# would delay the next try until the pause has expired.
repoint() {
  local reply
  [ "$1" != "$old_master" ] || { demotion_commands | pipe_to_old_master; return; }
  reply=$({
    if read -r _ <&3; then printf %s "${new_master##*:}"; else echo 'no permit' >&4; fi |
      ASK_TIMEOUT=2 ask_node "$1" -x "$REPLICAOF_COMMAND" "${new_master%:*}" &
  } 4>&1 | { read -r reply && echo "$reply"; })
  case $reply in
    OK*) log "repointed $1 to $new_master" ;;
    'no permit') ;;
    *) log "WARNING: could not repoint $1: ${reply:-no reply}" ;;
  esac
}

# demotion_commands: as in Sentinel's own demotion, the same request closes the connections that would get an error from a replica.
demotion_commands() {
  list_clients
  kills=$(kill_commands idle)
  ! read -r _ <&3 || echo "$kills$NEWLINE$REPLICAOF_COMMAND ${new_master%:*} ${new_master##*:}"
}

save_role() { ASK_TIMEOUT=5 expect_ok "save the role of $1" ask_twice ask_member "$1" CONFIG REWRITE; }

# --- The sentinels ---

# This awk prelude reads a sentinel's replies into `line` and `value`, and an error into `refusal`.
# shellcheck disable=SC2016 # awk's variables
READ_SENTINEL='/^(ERR|NOPERM|NOAUTH) / { refusal = $0 } { field = line[NR - 1]; value[field] = line[NR] = $0 }'

# vote_query [EPOCH CANDIDATE]: prints the command that returns a sentinel's latest vote as DOWN, LEADER and EPOCH. Epoch 0 casts no vote.
# shellcheck disable=SC2120 # core-election.sh passes the arguments
vote_query() { echo "SENTINEL IS-MASTER-DOWN-BY-ADDR ${old_master%:*} ${old_master##*:} ${1:-0} ${2:-none}"; }

# read_view SENTINEL: fails if it does not reply, and otherwise sets:
#   view_master, view_epoch, view_flags   Its master. The epoch is read first, so that it is never too new for the address.
#   view_id, view_own_epoch               Its ID, and the epoch of the failover that it leads, or 0.
#   view_nodes                            The data nodes that are worth asking. The address of a crashed master may drop packets.
#   view_hidden                           The number of replicas that it does not list.
#   view_peers, view_majority             The other sentinels that are up, each as HOST,PORT,ID, and the size of a majority.
#   view_script                           The setting by which it runs a script, if any. A client-reconfig-script comes first.
read_view() {
  local refusal
  read_clock && view_read_at=$REPLY view_sentinel=$1
  IFS='|' read -r view_master view_epoch view_flags view_id view_own_epoch view_nodes view_hidden view_peers view_majority view_script refusal <<EOF
$({ printf 'SENTINEL %s %s\n' MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" SENTINELS "$MASTER_NAME" MYID ''
  vote_query && echo "SENTINEL GET-MASTER-ADDR-BY-NAME $MASTER_NAME"; } | ask_sentinel "$1" | awk "$READ_SENTINEL"'
    field ~ /^(notification|client-reconfig)-script$/ { script = field }
    field == "flags" {
      address = " " value["ip"] ":" value["port"]
      if (/slave/) { listed++; if (!/s_down/ && value["port"] != 0) nodes = nodes address }
      else if (flags == "") { flags = $0; if (!/s_down|disconnected/) nodes = address }
      else if (!/s_down|disconnected/) peers = peers " " value["ip"] "," value["port"] "," value["runid"]
    }
    END {
      id = line[NR - 5]; leads = flags ~ /failover_in_progress/ && id == line[NR - 3]; OFS = "|"
      print line[NR - 1] ":" line[NR], value["config-epoch"], flags, id, (leads ? line[NR - 2] : 0), nodes, value["num-slaves"] - listed, peers,
        int((value["num-other-sentinels"] + 1) / 2) + 1, script, refusal
    }')
EOF
  [ -z "$refusal" ] || log_once "WARNING: $1 refused a command: $refusal" >&2
  case $view_epoch/${view_master##*:} in /* | */ | *[!0-9/]*) return 1 ;; esac
}

# announce_promotion: gives every sentinel the leader's hello message. Permits the repointing once a majority has stored it and
# knows of no rival. For a master that is announced already, most of those that reply are enough, as Sentinel itself needs no more.
announce_promotion() {
  local peer agreement epoch="$view_epoch" needed=''
  [ "$view_master" = "$new_master" ] || epoch=$view_own_epoch needed=$view_majority
  read_clock
  agreement=$({
    send_hello "$view_sentinel" "$epoch" &
    for peer in $view_peers; do peer=${peer%,*} && { send_hello "${peer%,*}:${peer#*,}" "$epoch" & }; done
  } | count_agreement $((REPLY + 1500)) "$needed") || return
  # shellcheck disable=SC2086 # one permit for each word
  permit $view_nodes && echo "$agreement"
}

# count_agreement DEADLINE [NEEDED]: reads the lines of send_hello, and prints "agreed" or "agreed,leads", or fails. With NEEDED, it does
# not wait for the remaining sentinels.
count_agreement() {
  local standing refusal agreed=0 opposed=0 leads=''
  while [ "$agreed" != "$2" ] && read -r standing refusal; do
    [ -z "$refusal" ] || log "WARNING: a sentinel refused a command: $refusal" >&2
    case $standing in agrees | leads) agreed=$((agreed + 1)) ;; replaces) return 1 ;; *) opposed=$((opposed + 1)) ;; esac
    [ "$standing" != leads ] || leads=,leads
  done
  [ "$agreed" -ge "${2:-$((opposed + 1))}" ] && is_before "$1" && echo "agreed$leads"
}

# send_hello SENTINEL EPOCH: prints whether it then agrees, still leads this failover, already replaces the new master, or differs.
send_hello() {
  {
    [ "$view_master" = "$new_master" ] || read -r _ <&3 || exit
    vote_query
    if find_sender "$1" || { read_view "$1" && find_sender "$1"; }; then
      echo "PUBLISH __sentinel__:hello $REPLY,$2,$MASTER_NAME,${new_master%:*},${new_master##*:},$2"
    fi
    printf 'SENTINEL %s %s\n' MASTER "$MASTER_NAME" GET-MASTER-ADDR-BY-NAME "$MASTER_NAME"
  } | { ask_sentinel "$1" || echo timeout; } | awk -v new="$new_master" -v epoch="$2" -v leader="$view_id" "$READ_SENTINEL"'
    END {
      if (value["failover-state"] == "reconf_slaves" && value["ip"] ":" value["port"] == new && value["config-epoch"] == epoch) exit 3
      voted = line[3] + 0
      if (line[NR - 1] ":" line[NR] != new) standing = "differs"
      else if (value["flags"] ~ /failover_in_progress/) standing = value["ip"] ":" value["port"] == new ? "replaces" : "leads"
      else standing = voted > epoch + 0 || (voted == epoch + 0 && line[2] != leader) ? "differs" : "agrees"
      if (NR && line[NR] != "timeout") print standing, refusal
    }' 2>/dev/null
  [ $? != 3 ] || { (exec >&2 && reset_outdated_leader "$1") & echo differs 2>/dev/null; }
}

# reset_outdated_leader SENTINEL: it leads a failover away from the new master. If that is the earlier failover, the hello has changed
# only its epoch. It would end up with a replica as its master, and no hello of that epoch could correct it.
reset_outdated_leader() {
  # After a reset, it can learn of the replicas only from a running master.
  ask_node "$new_master" INFO replication | grep -q ^role:master || return
  # Only its own epochs tell which failover is earlier, because the hook of the outdated leader calls this too.
  old_master=$new_master read_view "$1" && [ "$view_own_epoch" -gt 0 ] && [ "$view_own_epoch" -lt "$view_epoch" ] &&
    expect_ok "end the outdated failover of $1" ask_sentinel "$1" SENTINEL RESET "$MASTER_NAME" &&
    log "reset the sentinel at $1, which still led an earlier failover away from $new_master"
}

# find_sender RECEIVER: sets REPLY to another sentinel, as that one announces itself. Any other sender would change the receiver's list.
find_sender() {
  for REPLY in $view_peers; do [ "${REPLY%,*}" = "${1%:*},${1##*:}" ] || return 0; done
  return 1
}

# --- The data nodes ---

# verify_promotion: sets move_nodes to the line of compare_with_promoted, or logs why the promotion may not be announced and fails.
verify_promotion() {
  local facts obstacle=''
  case $view_master in "$old_master" | "$new_master") ;; *) log "not repointing: the master is now $view_master" >&2 && return 1 ;; esac
  # Clients wait for whatever follows the promotion, so the survey runs beside it, and is repeated only if a node can get further.
  # After the announcement, the old master is paused only once its history shows that no later failover has promoted it.
  facts=$(survey "$view_master" & await_promotion && wait)
  move_nodes=$(echo "$facts" | compare_with_promoted "$new_master")
  case "$view_master/ $move_nodes" in
    *,paused*) ;;
    "$old_master"/*,linked* | *" $old_master,unpaused"*)
      move_nodes=$({ echo "$facts" && survey "$old_master"; } | compare_with_promoted "$new_master")
      ;;
  esac
  if [ "$view_master" = "$old_master" ]; then
    obstacle=$(echo "$move_nodes" | early_obstacle)
    # By then Sentinel announces the promotion itself, or has given it up.
    is_before $((view_read_at + (pause_ms < 1000 ? pause_ms : 1000))) || obstacle='the steps are running late'
  fi
  # An announced master that has died is replaced like any other, and the old one's clients must still leave.
  case $view_master/$facts in *'chosen master'*) ;; *'chosen slave'* | "$old_master"/*) obstacle="$new_master has not been promoted" ;; esac
  [ -z "$obstacle" ] || { log "waiting for Sentinel: $obstacle" >&2 && return 1; }
}

# await_promotion: prints "chosen ROLE HISTORY-ID FORMER-HISTORY-ID END-OFFSET" for the chosen node, if it replies.
await_promotion() {
  # The promotion ends this poll, because it either shows in a reply or closes the connection.
  [ "$view_master" = "$new_master" ] || { ask_node "$new_master" -r 200 -i 0.005 INFO replication & } | grep -q ^role:master
  ask_twice ask_node "$new_master" INFO replication | awk "$READ_INFO"'
    END { print "chosen", info["role"], info["master_replid"], info["master_replid2"], info["second_repl_offset"] }'
}

# survey NODE-TO-PAUSE: asks the other nodes at once, and prints describe_node of each. The offset of a master is final only under a pause.
survey() (
  ASK_TIMEOUT=$survey_seconds
  for address in $view_nodes; do
    [ "$address" != "$new_master" ] || continue
    { { [ "$address" != "$1" ] || ask_old_master CLIENT PAUSE "$pause_ms" WRITE; } && ask_member "$address" INFO replication; } |
      describe_node "$address" &
  done
  wait
)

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

# compare_with_promoted NEW-ADDRESS: reads the lines of survey and await_promotion. The promoted node has the former history below
# END-OFFSET. Prints ADDRESS,STATE for each node, with one of these states:
#   follows    it already replicates from the promoted node
#   paused     it is the old master, accepts no writes, and has nothing that the promoted node lacks
#   linked     it is a replica that has nothing more either, and is still connected to the old master
#   unlinked   the same, without a connection
#   ahead      it is a replica with data that the promoted node lacks
#   diverged   it is the old master, accepts no writes, and has such data
#   unpaused   it is the old master, and may accept writes
#   master     it is any other master
#   unrelated  it is a replica with another history, or none
#   silent
compare_with_promoted() {
  awk -v new="$1" '
    $1 == "chosen" { current = $3 ""; former = $4 ""; end = $5 + 0 }
    $1 == "node" { latest[$2] = $0 }
    END {
      for (address in latest) {
        $0 = latest[address]; paused = $3 == "paused"; role = $4; history = $5; ahead = history == former && $6 >= end
        if (role == "") state = "silent"
        else if ($7 == new) state = "follows"
        else if (role == "master") state = history != former ? "master" : !paused ? "unpaused" : ahead ? "diverged" : "paused"
        else if (history != former && history != current) state = "unrelated"
        else state = ahead ? "ahead" : $8 == "up" ? "linked" : "unlinked"
        printf "%s,%s ", address, state
      }
    }'
}

# early_obstacle: reads those states, and prints why the announcement has to be left to the leader, if there is a reason. A leader
# that gets the hello drops its failover, so nothing may remain that only the leader would do.
early_obstacle() {
  awk -F, -v RS=' ' -v old="$old_master" -v hidden="$view_hidden" -v flags="$view_flags" -v script="$view_script" \
    -v peers="$view_peers" -v majority="$view_majority" -v leads="$((view_own_epoch > view_epoch))" '
    $2 == "ahead" || $2 == "diverged" { obstacle = $1 " has writes that the promoted node lacks" }
    $2 == "master" || $2 == "unpaused" { obstacle = $1 " may be accepting writes" }
    $2 == "unrelated" { obstacle = $1 " needs a full resync" }
    $2 == "linked" { linked = 1 }
    $2 == "silent" && $1 != old { obstacle = $1 " does not reply" }
    $2 != "silent" && $1 == old { replied = 1 }
    END {
      if (hidden > 0) obstacle = "a replica is hidden"
      if (!replied && linked && flags !~ /s_down/) obstacle = old " does not reply, but still has replicas"
      if (peers == "" || split(peers, node, " ") + 1 < majority + 0) obstacle = "too few other sentinels are up"
      if (!leads) obstacle = "the sentinel does not lead the failover"
      print (script == "" ? obstacle : "the sentinel has a " script)
    }'
}
