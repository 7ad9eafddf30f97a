# shellcheck shell=sh
# Disconnects the clients of a replaced master, and ends its pause. core-failover.sh loads this file.
# The client's switchover/disconnect.ts explains the kinds of connection and the time limits. Only it prolongs the pause for slow clients.

# disconnect_clients: makes the clients of a replaced master look for the new one. Sentinel does this only for a server that
# it demotes itself, and a client that treats READONLY like any other error would stay for ever.
disconnect_clients() { kill_clients TYPE normal && kill_clients TYPE pubsub; }

# drain_clients: does the same for the former clients of a demoted master, and ends its pause. Fails unless it is a replica.
drain_clients() {
  local began clients cutoff='' handovers=0 due='idle|paused' channel=__switchmaster__:handover
  # Another failover may promote the node at any time.
  { sleep 0.07 && is_demoted; } || return 1
  case $REPLY in *_read_only:0*) due="$due|own" ;; esac
  # The node does not replicate while it is paused, so one request ends the grace period. The second unpause reports a refusal.
  {
    list_clients || { log 'closing all client connections, because they cannot be listed' >&2; printf 'CLIENT KILL TYPE %s\n' normal pubsub; }
    kill_commands "$due"
    echo 'CLIENT UNPAUSE'
  } | pipe_to_old_master
  unpause
  read_clock && began=$REPLY
  while [ "$due" != '[a-z]' ]; do
    handovers=$(ask_twice ask_old_master PUBSUB NUMSUB "$channel" | grep . | tail -n 1)
    [ -z "$handovers" ] || expect_ok 'count the subscribers in a handover' echo "$handovers" || handovers=''
    is_before $((began + 300)) || due='idle|paused|subscriber'
    is_before $((began + 5000)) || due="$due|own"
    is_before $((began + 15000)) || due='[a-z]'
    { list_clients && [ "$clients${handovers:-0}" != 0 ] && is_demoted && kill_kinds "$due"; } || return 0
    [ "$handovers" = 0 ] || [ "$clients" != "${clients#*own}" ] ||
      expect_ok 'tell the subscribers that the publishers are gone' ask_twice ask_old_master PUBLISH "$channel" ''
    sleep 0.1
  done
}

# list_clients: sets clients to a line of "KIND ID" for each connection up to the ID in cutoff, which it sets too.
list_clients() {
  clients=''
  REPLY=$(ASK_TIMEOUT=5 ask_twice ask_old_master CLIENT LIST | awk -v cutoff="${cutoff:-}" -v handovers="${handovers-0}" '
    !/^id=/ { error = error $0; next }
    { id = substr($1, 4); own = / name=switchmaster-client | lib-name=[^ ]*[(;]switchmaster\)/; if (id + 0 > last + 0) last = id }
    / flags=[a-zA-Z]*M/ && (cutoff == "" || id + 0 < cutoff + 0) { cutoff = id }
    / flags=[a-zA-Z]*[MS]| name=sentinel-[^ -]+-(cmd|pubsub) | argv-mem=10 .* cmd=client/ { next }
    / flags=[a-zA-Z]*P.* cmd=([ps]?(un)?subscribe|ping) / {
      kinds[id] = own || !/ omem=0 / || (handovers != "0" && !/ sub=0 | sub=1 psub=0 (ssub=0 )?multi=/) ? "reading" : "subscriber"
      next
    }
    { is_paused = / flags=[a-zA-Z]*b| idle=[01] .* cmd=(NULL|auth|info|role) / && !/ cmd=(b[lrz]|xread|wait)/ }
    { kinds[id] = own ? "own" : is_paused ? "paused" : "idle" }
    END {
      if (!last) { print error; exit 1 }
      printf "%s:", (cutoff = cutoff == "" ? last : cutoff)
      for (id in kinds) if (id + 0 <= cutoff + 0) print kinds[id], id
    }') || { [ -z "$REPLY" ] || log_once "WARNING: could not list the old master's clients: $REPLY" >&2; return 1; }
  cutoff=${REPLY%%:*} clients=${REPLY#*:}
}

# kill_commands PATTERN: prints the commands that close the connections of these kinds.
kill_commands() {
  echo "$clients" | awk "/$1/"' { ids[++n] = $2; if (/idle|paused/) writers++ }
    END { if (writers > 2000) print "CLIENT KILL TYPE normal"; while (n) print "CLIENT KILL ID", ids[n--] }'
}

# pipe_to_old_master: only --pipe sends many commands in one round trip. QUIT ends it before its ECHO, which would need a permission.
pipe_to_old_master() { printf '%s\n' "$(cat)" QUIT 2>/dev/null | ASK_TIMEOUT=5 ask_old_master --pipe >/dev/null; }

# kill_kinds PATTERN: a pipe prints no replies, so one command is repeated to see whether it is allowed.
kill_kinds() {
  local commands
  commands=$(kill_commands "$1")
  [ -n "$commands" ] || return 0
  echo "$commands" | pipe_to_old_master
  kill_clients ID "${commands##* }"
}

kill_clients() { expect_ok "disconnect the old master's clients" ask_twice ask_old_master CLIENT KILL "$@"; }

unpause() { expect_ok "end the old master's pause" ask_twice ask_old_master CLIENT UNPAUSE; }

# ask_twice COMMAND...: a hook and a switchover drain the same node, and one can close the connection of the other.
ask_twice() { "$@" || "$@"; }

# is_demoted: sets REPLY to the old master's INFO replication.
is_demoted() {
  REPLY=$(ask_twice ask_old_master INFO replication)
  case $REPLY in *role:slave*) return 0 ;; *role:* | '') ;; *) log_once "WARNING: could not read a node's role: $REPLY" ;; esac
  return 1
}
