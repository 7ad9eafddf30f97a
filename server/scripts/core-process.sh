# shellcheck shell=sh disable=SC2034 # the entry points use server_exit_code
# Starts and stops the server's process, and ends its children where they would hold up a failover.
#
# The server is a child of this shell, which is therefore the first to know of a crash. A restart from outside takes a second or two,
# and up to five minutes after repeated crashes.

# The server's process, its exit code, and whether a signal has asked it to stop.
server_pid='' server_exit_code=0 server_stopping=''

# start_server CONF-FILE [OPTION...]: sets server_pid. From then on, SIGTERM and SIGINT set server_stopping.
start_server() {
  local conf="$1"
  shift
  # INFO shows the path as it is spelled here, and doctor recognizes a supervised server by the prefix.
  case $conf in /*) conf=/./.$conf ;; *) conf=/./.$PWD/$conf ;; esac
  trap 'server_stopping=yes' TERM INT
  # A descriptor still identifies the folder after a cleaner of temporary files has deleted it.
  exec 8<"$RUN_DIR"
  # shellcheck disable=SC2086 # one word or none
  $ENTRYPOINT "$SERVER" "$conf" "$@" 9<&8 8<&- &
  server_pid=$!
  cancel_children_after_failovers "$conf" &
  track_position &
}

# await_exit_or_signal: sets server_exit_code, unless server_stopping is set.
await_exit_or_signal() {
  [ -n "$server_stopping" ] || wait "$server_pid"
  server_exit_code=$?
}

# sleep_while_running SECONDS: fails once the server has exited.
sleep_while_running() {
  local seconds=0
  while [ "$((seconds += 1))" -le "$1" ]; do sleep 1 && kill -0 "$server_pid" 2>/dev/null || return 1; done
}

# --- Stopping ---

# shut_down_server: sets server_exit_code. A server refuses to exit while it writes the AOF of a full resync, or cannot save, and then
# forgets the request. Each attempt to save blocks it, so that is repeated only every 30 s.
shut_down_server() {
  local info ticks=0 due=0
  finish_aof_repair
  while kill -0 "$server_pid" 2>/dev/null; do
    if [ "$ticks" = "$due" ]; then
      info=$(ask_redis "$SELF" INFO)
      printf '%s\n' "$info" | record_position
      request_shutdown "$info"
      case $info in *aof_rewrite_in_progress:0*) due=$((due + 300)) ;; *) due=$((due + 10)) ;; esac
    fi
    ticks=$((ticks + 1))
    sleep 0.1
  done
  wait "$server_pid"
  server_exit_code=$?
  kill_server_children
}

# request_shutdown INFO
request_shutdown() {
  local reply
  if final_snapshot_is_useless "$1"; then
    reply=$(ask_redis "$SELF" SHUTDOWN NOSAVE)
    case $reply in *NOPERM* | *'unknown command'*) log_once "the stop includes a final snapshot, because SHUTDOWN was refused: $reply" ;; esac
  fi
  kill "$server_pid" 2>/dev/null
}

# final_snapshot_is_useless INFO: a replica with a working AOF never loads that file, and the resync after its start replaces it. A user
# who has chosen when to save may rely on it, though. Without room for the file, any server would refuse to exit until it is killed.
final_snapshot_is_useless() {
  case $1 in *aof_enabled:1*) has_free_space "$(room_for_copy)" || return 0 ;; esac
  case $1 in *aof_enabled:1*aof_rewrite_scheduled:0*aof_last_bgrewrite_status:ok*aof_last_write_status:ok*role:slave*) ;; *) return 1 ;; esac
  [ "$(ask_redis "$SELF" CONFIG GET save | sed 1d)" = "$SHIPPED_SAVE" ] || return 1
  case $(ask_redis "$SELF" CONFIG GET shutdown-on-sigterm | sed 1d) in '' | default) ;; *) return 1 ;; esac
}

# --- The server's children ---
# A child writes a snapshot or rewrites the AOF. It inherits all connections, and keeps them open for as long as it runs.

# find_server_children: sets REPLY to their process IDs, or fails. An orphan has another parent, but still has the descriptor that
# start_server has passed to the server.
find_server_children() {
  local descriptor pid
  REPLY=''
  for descriptor in /proc/[0-9]*/fd/9; do
    pid=${descriptor#/proc/} && pid=${pid%%/*}
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    if [ "$pid" != "$server_pid" ] && [ "$descriptor" -ef /proc/self/fd/8 ]; then REPLY="$REPLY $pid"; fi
  done
  [ -n "$REPLY" ]
}

# kill_server_children: lets clients, replicas and sentinels see that the server has exited.
# shellcheck disable=SC2086 # a list of process IDs
kill_server_children() { ! find_server_children || kill -9 $REPLY 2>/dev/null; }

# cancel_children_after_failovers CONF-FILE: runs until the server exits. Before Redis 7.2, a child also holds open the connections that
# the server closes. A change of role closes them all, and the clients and sentinels would wait for replies until the child has finished.
cancel_children_after_failovers() {
  local children='' role previous=''
  case $("$SERVER" --version 2>/dev/null) in *' v=6.'* | *' v=7.0.'*) ;; *) return 0 ;; esac
  while kill -0 "$server_pid" 2>/dev/null; do
    if [ -n "$children" ]; then sleep 0.3; else sleep 1; fi
    find_server_children
    children=$REPLY
    # A failover rewrites the file, so an idle server need not be asked.
    # shellcheck disable=SC3013 # dash and BusyBox have -nt
    if [ -z "$children" ] && [ "$RUN_DIR/role-read" -nt "$1" ]; then continue; fi
    role=$(ask_redis "$SELF" ROLE | head -n 1)
    case $role in master | slave) true 2>/dev/null >"$RUN_DIR/role-read" ;; *) continue ;; esac
    # The next child starts at once, so the connections must be closed by then.
    if [ "$role" != "${previous:-$role}" ]; then sleep 0.5 && cancel_children "$children" "$role"; fi
    previous=$role
  done
}

# cancel_children PROCESS-IDS ROLE: the server does not count SIGUSR1 as a failure, and repeats a rewrite that is due.
cancel_children() {
  local pid title _
  for pid in $1; do
    read_line "/proc/$pid/cmdline"
    title=${REPLY%% *}
    case $title/$2 in
      redis-rdb-bgsave/* | redis-aof-rewrite/slave) ;;
      # A master's writes are in no usable file until the rewrite after its resync has ended.
      redis-aof-rewrite/master) ! aof_is_incomplete || continue ;;
      *) continue ;;
    esac
    kill -USR1 "$pid" && log "cancelled $title, which held connections open after the failover"
    [ "$title" = redis-rdb-bgsave ] || continue
    # A backup may be waiting for this snapshot. The server takes a moment to notice its end.
    for _ in 1 2 3 4 5; do
      sleep 0.2
      REPLY=$(ask_redis "$SELF" BGSAVE SCHEDULE)
      case $REPLY in Background*) break ;; esac
    done
    case $REPLY in *Background*) ;; *) log "WARNING: could not repeat the snapshot: ${REPLY:-no reply}" ;; esac
  done 2>/dev/null
}
