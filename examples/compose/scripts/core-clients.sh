# shellcheck shell=sh
# Disconnects the clients of a replaced master, and ends its pause. core-failover.sh loads this file, and explains ASK...
# The client's switchover/disconnect.ts has the same logic, and explains the kinds of connection and the time limits.

HANDOVER_CHANNEL=__switchmaster__:handover
MOST_KILLS=500

# disconnect_clients ASK...: makes the clients of a replaced master look for the new one. Sentinel does this only for a server that
# it demotes itself, and a client that treats READONLY like any other error would stay for ever.
disconnect_clients() { kill_clients TYPE normal "$@" && kill_clients TYPE pubsub "$@"; }

# drain_clients ASK...: does the same for the former clients of a demoted master, and ends its pause.
drain_clients() {
  local info clients cutoff='' handovers=0 failed=''
  is_replica "$@" || { log 'not releasing the clients: the old master does not reply as a replica' && return; }
  info=$REPLY
  release_publishers "$@" || failed=yes
  # Another failover may have promoted the node meanwhile.
  is_replica "$@" || return 1
  [ -z "$failed" ] || disconnect_clients "$@"
  unpause "$@"
  [ -z "$failed" ] && release_subscribers "$@"
}

# release_publishers ASK...: afterwards, the end of the pause fails no write.
release_publishers() {
  local began spares=yes
  read_clock && began=$REPLY
  list_clients "$@" || { sleep 0.1 && return 1; }
  case $info in *_read_only:0*) spares='' ;; *) [ "$(echo "$clients" | grep -cE '^(idle|busy)')" -le "$MOST_KILLS" ] || spares='' ;; esac
  # A replica executes PUBLISH, and a publisher that lost the reply would send its message again.
  ! has_clients idle busy || expect_ok "pause the old master's publishers" pause_writes 1500 ask_twice "$@"
  if has_clients busy; then
    [ -z "$spares" ] || kill_kinds idle "$@" || return 1
    while is_before $((began + 100)); do sleep 0.01; done
    list_clients "$@" || return 1
  fi
  while :; do
    [ -z "$spares" ] || kill_kinds 'idle|busy' "$@" || return 1
    has_clients own-script || { [ -z "$spares" ] && has_clients own-write; } || break
    is_before $((began + 1000)) || break
    sleep 0.05
    list_clients "$@" || return 1
  done
  [ -z "$spares" ] && has_clients idle busy own-script own-write own-idle || return 0
  kill_clients TYPE normal "$@" && list_clients "$@" && kill_kinds 'idle|busy|own-(script|write|idle)' "$@"
}

# release_subscribers ASK...: they get their messages through replication while they stay.
release_subscribers() {
  local began due=''
  read_clock && began=$REPLY
  while [ "$due" != '.*' ]; do
    handovers=$(ask_twice "$@" PUBSUB NUMSUB "$HANDOVER_CHANNEL")
    handovers=${handovers##*"$NEWLINE"}
    expect_ok 'count the subscribers in a handover' echo "$handovers" || handovers=''
    [ -n "$clients" ] || [ "${handovers:-0}" != 0 ] || break
    list_clients "$@" || return 1
    # A node that is master again has new publishers, and its next handover must not be told that they are gone.
    is_replica "$@" || break
    due='idle|busy'
    is_before $((began + 300)) || due="$due|subscriber"
    is_before $((began + 5000)) || due="$due|own-.*"
    is_before $((began + 15000)) || due='.*'
    kill_kinds "$due" "$@" || return 1
    [ "$handovers" = 0 ] || has_clients own-script own-write own-idle ||
      expect_ok 'tell the subscribers that the publishers are gone' ask_twice "$@" PUBLISH "$HANDOVER_CHANNEL" ''
    if is_before $((began + 1000)); then sleep 0.05; else sleep 0.25; fi
  done
}

# list_clients ASK...: sets clients to a line of "KIND ID" for each former client. Connections from the ID in cutoff on are newer.
list_clients() {
  clients=$(ask_twice "$@" CLIENT LIST | awk -v cutoff="$cutoff" -v handovers="$handovers" '
    function count(name) { return match($0, " " name "=[0-9]+") ? substr($0, RSTART + length(name) + 2, RLENGTH - length(name) - 2) : 0 }
    function kind(own, blocked) {
      own = / name=switchmaster-client | lib-name=[^ ]*[(;]switchmaster\)/; blocked = / flags=[a-zA-Z]*b/
      if (!/ flags=[a-zA-Z]*P/ || !/ cmd=([ps]?(un)?subscribe|ping) /) {
        if (own) return !blocked ? "own-idle" : / cmd=(eval|evalsha|fcall|exec|s?publish) / ? "own-script" : "own-write"
        return / flags=[a-zA-Z]*[bP]| cmd=(NULL|auth|hello|info|role) / ? "busy" : "idle"
      }
      if (handovers != "0" && / cmd=subscribe / && count("sub") + count("psub") + count("ssub") > 1) {
        if (own && !/ ssub=0 /) known++
        return own || !/ omem=0 / ? "reading" : "unknown"
      }
      return !/ omem=0 / ? "reading" : own ? "own-subscriber" : "subscriber"
    }
    !/^id=/ { error = error $0; next }
    { id = substr($1, 4); if (id + 0 > last) last = id + 0 }
    / flags=[a-zA-Z]*M/ && (cutoff == "" || id + 0 < cutoff + 0) { cutoff = id }
    !/ flags=[a-zA-Z]*[MS]| name=sentinel-[^ -]+-(cmd|pubsub) | argv-mem=10 .* cmd=client/ { kinds[id] = kind() }
    END {
      if (!last) { print error; exit 1 }
      if (cutoff == "") cutoff = sprintf("%.0f", last + 1)
      unknown = handovers == "" || handovers + 0 > known ? "reading" : "subscriber"
      printf "%s:", cutoff
      for (id in kinds) if (id + 0 < cutoff + 0) printf "\n%s %s", (kinds[id] == "unknown" ? unknown : kinds[id]), id
    }') || { log_once "WARNING: could not list the old master's clients: ${clients:-no reply}" && return 1; }
  cutoff=${clients%%:*} clients=${clients#*:}
}

# has_clients KIND...
has_clients() {
  for REPLY; do case $clients in *"$NEWLINE$REPLY "*) return 0 ;; esac; done
  return 1
}

# kill_kinds PATTERN ASK...: disconnects the listed clients whose kind matches.
kill_kinds() {
  local ids first
  ids=$(echo "$clients" | awk -v kinds="^($1)\$" 'NF && $1 ~ kinds { print $2 }')
  first=${ids%%"$NEWLINE"*}
  shift
  [ -n "$ids" ] || return 0
  # Only --pipe sends many commands in one round trip. QUIT ends it before its ECHO, which would need a permission.
  # shellcheck disable=SC2086 # one word for each
  [ "$ids" = "$first" ] || { printf 'CLIENT KILL ID %s\n' $ids && echo QUIT; } | ASK_TIMEOUT=5 "$@" --pipe >/dev/null
  # That prints no replies, so this shows whether the command is allowed.
  kill_clients ID "$first" "$@"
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
