# shellcheck shell=sh
# A node's data on disk: what the scripts record about it, and what they do with it while no server runs.
#
# The state files are in STATE_DIR:
#   synced    The node has held a complete dataset, as a master or after a finished sync.
#   alive     The position of the data (core-position.sh), written every second while the server is a master or replicates.
#   outlived  MASTER-ADDRESS: the node has seen this master fail, and has not replicated since.
#   removed   The pod was stopped by scaling down, and has not synced since. A master can accept writes without it meanwhile.
#   loading   A server was started and has not finished loading the data.
#   fenced    An operator has taken the node out of service.
#   source    The file in which the server last kept its data (core-persistence.sh).

. "$SCRIPTS/core-persistence.sh"
. "$SCRIPTS/core-position.sh"
. "$SCRIPTS/core-disk.sh"

# The process of the offline server.
offline_pid=''
# The server's error, if the data files cannot be loaded or converted.
data_damage=''

# write_state FILE TEXT: replaces a state file atomically.
write_state() {
  echo "$2" >"$STATE_DIR/$1.new" && mv "$STATE_DIR/$1.new" "$STATE_DIR/$1"
}

has_data() { { [ -f "$STATE_DIR/synced" ] && has_data_files; } || has_confirmed_writes; }

has_data_files() {
  local file
  for file in "$DATA_DIR"/appendonlydir "$DATA_DIR"/*.rdb "$DATA_DIR"/*.aof; do
    [ ! -e "$file" ] || return 0
  done
  return 1
}

# data_state: prints what a server would find in the files: blank, damaged, incomplete or data.
data_state() {
  if ! has_data; then
    echo blank
  elif is_damaged; then
    echo damaged
  elif [ -n "$data_incomplete" ]; then
    echo incomplete
  else
    echo data
  fi
}

last_alive() {
  if [ -f "$STATE_DIR/alive" ]; then date -r "$STATE_DIR/alive" +%s; else echo 0; fi
}

# seconds_away: prints how long the data has been without a master. That is 10 without a record, and 0 if the record is in the future,
# because the clock was set back or the volume has moved to another machine.
seconds_away() {
  local seconds=10
  [ ! -f "$STATE_DIR/alive" ] || seconds=$(($(date +%s) - $(last_alive)))
  [ "$seconds" -ge 0 ] || seconds=0
  echo "$seconds"
}

# has_room_for_copy FOLDER
has_room_for_copy() { [ "$(df -Pk "$1" | awk 'END { print $4 }')" -ge "$(du -sk "$1" | cut -f 1)" ]; }

# --- The offline server ---
# It listens only on a Unix socket, so no peer can take it for the master.

# start_offline_server SETTINGS-TEXT LINE...: the lines override the settings.
start_offline_server() {
  local settings="$1"
  shift
  true >"$RUN_DIR/offline.log"
  printf '%s\n' "$settings" 'port 0' "unixsocket $RUN_DIR/offline.sock" 'requirepass ""' 'daemonize no' 'save ""' 'maxmemory 0' \
    'loglevel notice' "logfile $RUN_DIR/offline.log" "$@" >"$RUN_DIR/offline.conf"
  # shellcheck disable=SC2086 # one word or none
  $ENTRYPOINT "$SERVER" "$RUN_DIR/offline.conf" &
  offline_pid=$!
}

ask_offline() { timeout "${OFFLINE_TIMEOUT:-5}" "$CLI" -s "$RUN_DIR/offline.sock" "$@" 2>/dev/null; }

# await_offline_load: waits without a limit until the data is loaded. Fails if the server exits instead.
await_offline_load() {
  while kill -0 "$offline_pid" 2>/dev/null; do
    [ "$(ask_offline PING)" != PONG ] || return 0
    true >"$RUN_DIR/waiting"
    sleep 0.2
  done
  return 1
}

# offline_error: prints the last informative warning in the server's log.
offline_error() { sed -n '/Fatal error loading the DB/d; /# Background .* error$/d; s/^[^#]* # //p' "$RUN_DIR/offline.log" | tail -n 1; }

# await_offline_write: waits for a snapshot or an AOF rewrite, and fails if that does.
await_offline_write() {
  while kill -0 "$offline_pid" 2>/dev/null; do
    case $(ask_offline INFO persistence) in
      *_status:err*) return 1 ;;
      *rdb_bgsave_in_progress:0*aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*) return 0 ;;
    esac
    true >"$RUN_DIR/waiting"
    sleep 0.2
  done
  return 1
}

write_offline_aof() { [ "$(ask_offline CONFIG SET appendonly yes)" = OK ] && await_offline_write; }

write_offline_rdb() { [ "$(ask_offline BGSAVE)" = 'Background saving started' ] && await_offline_write; }

stop_offline_server() {
  [ -n "$offline_pid" ] || return 0
  # A server ignores SIGTERM until it has written its first AOF, which never happens on a full disk.
  ask_offline CONFIG SET appendonly no >/dev/null
  kill "$offline_pid" 2>/dev/null
  wait "$offline_pid" 2>/dev/null
  offline_pid=''
}

# --- Damaged files ---
# A server that cannot load its data would be restarted for ever, although other nodes have a copy.

is_damaged() { [ -n "$data_damage" ]; }

# check_for_damage PRINT-SETTINGS...: if the previous server exited while loading, loads the data offline and sets data_damage.
check_for_damage() {
  [ -z "$data_damage" ] && [ -f "$STATE_DIR/loading" ] || return 0
  log 'the previous server exited before it had loaded its data: checking its configuration and its data files'
  try_loading "$("$@")"
  if [ -n "$data_damage" ]; then
    log "DAMAGED: the data files of this pod cannot be loaded: $data_damage"
  else
    rm -f "$STATE_DIR/loading"
  fi
}

# try_loading SETTINGS-TEXT LINE...: sets data_damage if a server accepts these settings, and cannot load the files.
try_loading() {
  start_offline_server "$@"
  if ! await_offline_load; then
    wait "$offline_pid"
    case $? in
      # The server was killed, for example for its memory, which says nothing about the data.
      137 | 143) ;;
      *) ! offline_load_failed || data_damage=$(offline_error) ;;
    esac
  fi
  stop_offline_server
}

# offline_load_failed: succeeds if the server accepted its configuration, and then did not finish loading.
offline_load_failed() {
  grep -q 'Server initialized' "$RUN_DIR/offline.log" && ! grep -qE 'DB loaded from (disk|append only file)' "$RUN_DIR/offline.log"
}

# set_damaged_files_aside: keeps them for an operator, if that leaves room for a full resync.
set_damaged_files_aside() {
  local aside="$DATA_DIR/damaged" file kept
  rm -rf "$aside"
  mkdir "$aside"
  for file in "$DATA_DIR"/appendonlydir "$DATA_DIR"/*.rdb "$DATA_DIR"/*.aof; do
    [ ! -e "$file" ] || mv "$file" "$aside/"
  done
  rm -f "$STATE_DIR/synced" "$STATE_DIR/loading"
  kept="moved to $aside. Delete them when you no longer need them"
  if ! has_room_for_copy "$aside"; then
    rm -rf "$aside"
    kept='deleted to make room for a full resync'
  fi
  log "the damaged files were $kept"
  data_damage=''
}

# --- Restoring a snapshot ---

# adopt_dump PRINT-SETTINGS...: makes a dump.rdb that an operator has copied to a fenced node its data. A server with an AOF ignores
# that file, so this writes an AOF from it.
adopt_dump() {
  local aof keys written=0
  [ -f "$STATE_DIR/fenced" ] || { log 'not adopted: this pod is not fenced. Fence it first, so that no server uses its volume'; return 1; }
  # Only a refused connection proves that no server uses the volume; a busy one is silent.
  ASK_ERRORS=told ask_redis "$SELF" PING | grep -q 'Connection refused' || { log 'not adopted: Redis is still running. Retry when the log shows FENCED'; return 1; }
  [ -f "$DATA_DIR/dump.rdb" ] || { log "not adopted: there is no $DATA_DIR/dump.rdb"; return 1; }
  for aof in appendonlydir appendonly.aof; do
    [ ! -e "$DATA_DIR/$aof" ] || { log "not adopted: remove $DATA_DIR/$aof first, because Redis would load it instead of dump.rdb"; return 1; }
  done
  start_offline_server "$("$@")" 'appendonly no'
  await_offline_load || { log "not adopted: $(offline_error)"; return 1; }
  keys=$(ask_offline DBSIZE)
  write_offline_aof && written=1
  stop_offline_server
  [ "$written" = 1 ] || { log "not adopted: $(offline_error)"; return 1; }
  write_state synced 'from a dump'
  log "adopted dump.rdb with $keys keys"
}
