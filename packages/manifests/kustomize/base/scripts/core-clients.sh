# shellcheck shell=sh
# Disconnects the clients of a replaced master, and ends its pause. core-failover.sh loads this file, and explains ASK...
# The client's switchover/disconnect.ts has the same logic, and explains the kinds of connection and the time limits.

# disconnect_clients ASK...: makes the clients of a replaced master look for the new one. Sentinel does this only for a server that
# it demotes itself, and a client that treats READONLY like any other error would stay for ever.
disconnect_clients() { kill_clients TYPE normal "$@" && kill_clients TYPE pubsub "$@"; }

# drain_clients ASK...: does the same for the former clients of a demoted master, and ends its pause.
drain_clients() {
  local began clients cutoff='' handovers=0 writable='' due='' channel=__switchmaster__:handover
  read_clock && began=$REPLY
  is_replica "$@" || { log 'not releasing the clients: the old master does not reply as a replica' && return; }
  case $REPLY in *_read_only:0*) writable=yes ;; esac
  release_writers "$@" || { is_replica "$@" && disconnect_clients "$@"; }
  # Another failover may promote the node at any time.
  is_replica "$@" && unpause "$@"
  read_clock && began=$REPLY
  while [ "$due" != '[a-z]' ]; do
    handovers=$(ask_twice "$@" PUBSUB NUMSUB "$channel" | grep . | tail -n 1)
    expect_ok 'count the subscribers in a handover' echo "$handovers" || handovers=''
    [ -n "$clients" ] || [ "${handovers:-0}" != 0 ] || break
    due=writer
    is_before $((began + 300)) || due="$due|subscriber"
    is_before $((began + 5000)) || due="$due|own"
    is_before $((began + 15000)) || due='[a-z]'
    list_clients "$@" || return 1
    is_replica "$@" || break
    kill_kinds "$due" "$@" || return 1
    [ "$handovers" = 0 ] || has_clients own ||
      expect_ok 'tell the subscribers that the publishers are gone' ask_twice "$@" PUBLISH "$channel" ''
    sleep 0.1
  done
  [ -z "$due" ] || log 'released the clients of the old master'
}

# release_writers ASK...: afterwards, the end of the pause fails no write.
release_writers() {
  list_clients "$@" || return 1
  if has_clients writer; then
    # A replica executes PUBLISH, and a publisher that lost the reply would send its message again.
    expect_ok "pause the old master's publishers" pause_writes 1000 ask_twice "$@"
    while is_before $((began + 100)); do sleep 0.01; done
    list_clients "$@" || return 1
    has_clients own || [ "$(echo "$clients" | grep -c writer)" -le 500 ] || kill_clients TYPE normal "$@"
    kill_kinds writer "$@" || return 1
  fi
  while has_clients own && is_before $((began + 1000)); do sleep 0.02 && list_clients "$@"; done
}

# list_clients ASK...: sets clients to a line of "KIND ID" for each connection up to the ID in cutoff, which it sets too.
list_clients() {
  REPLY=$(ASK_TIMEOUT=5 ask_twice "$@" CLIENT LIST | awk -v cutoff="$cutoff" -v handovers="$handovers" -v writable="$writable" '
    !/^id=/ { error = error $0; next }
    { id = substr($1, 4); own = / name=switchmaster-client | lib-name=[^ ]*[(;]switchmaster\)/; if (id + 0 > last + 0) last = id }
    / flags=[a-zA-Z]*M/ && (cutoff == "" || id + 0 < cutoff + 0) { cutoff = id }
    / flags=[a-zA-Z]*[MS]| name=sentinel-[^ -]+-(cmd|pubsub) | argv-mem=10 .* cmd=client/ { next }
    / flags=[a-zA-Z]*P.* cmd=([ps]?(un)?subscribe|ping) / {
      kinds[id] = own || !/ omem=0 / || (handovers != "0" && !/ sub=0 | sub=1 psub=0 (ssub=0 )?multi=/) ? "reading" : "subscriber"
      next
    }
    { kinds[id] = own && !writable ? "own" : "writer" }
    END {
      if (!last) { print error; exit 1 }
      printf "%s:", (cutoff = cutoff == "" ? last : cutoff)
      for (id in kinds) if (id + 0 <= cutoff + 0) print kinds[id], id
    }') || { clients='' && log_once "WARNING: could not list the old master's clients: ${REPLY:-no reply}" && return 1; }
  cutoff=${REPLY%%:*} clients=${REPLY#*:}
}

has_clients() { case $clients in *"$1"*) ;; *) return 1 ;; esac; }

# kill_kinds PATTERN ASK...: only --pipe sends many commands in one round trip. QUIT ends it before its ECHO, which would need a
# permission. It prints no replies, so one command is repeated to see whether it is allowed.
kill_kinds() {
  local ids
  ids=$(echo "$clients" | awk "/$1/"' { print $2 }') && shift
  [ -n "$ids" ] || return 0
  # shellcheck disable=SC2086 # one word for each
  { printf 'CLIENT KILL ID %s\n' $ids && echo QUIT; } 2>/dev/null | ASK_TIMEOUT=5 "$@" --pipe >/dev/null
  kill_clients ID "${ids%%"$NEWLINE"*}" "$@"
}

# kill_clients FILTER VALUE ASK...
kill_clients() {
  local filter="$1" value="$2"
  shift 2
  expect_ok "disconnect the old master's clients" ask_twice "$@" CLIENT KILL "$filter" "$value"
}

# unpause ASK...
unpause() { expect_ok "end the old master's pause" ask_twice "$@" CLIENT UNPAUSE; }

# ask_twice ASK... COMMAND...: a hook and a switchover drain the same node, and one can close the connection of the other.
ask_twice() { "$@" || "$@"; }

# is_replica ASK...: sets REPLY to the server's INFO replication.
is_replica() {
  REPLY=$(ask_twice "$@" INFO replication)
  case $REPLY in *role:slave*) return 0 ;; *role:* | '') ;; *) log_once "WARNING: could not read a node's role: $REPLY" ;; esac
  return 1
}
