# shellcheck shell=sh
# Disconnects the clients of a replaced master, and ends its pause. core-failover.sh loads this file, and explains ASK...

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
