# shellcheck shell=sh
# A node's data on disk: what the scripts record about it, and what they do with it while no server runs.
#
# The state files are in STATE_DIR:
#   synced    The node has held a complete dataset, as a master or after a finished sync.
#   alive     This file is touched every second while the server is a master or replicates, so it shows the age of the data.
#   outlived  MASTER-ADDRESS: the node has seen this master fail, and has not replicated since.
#   last      EPOCH ROLE MASTER-ADDRESS, written when one of them changes.
#   loading   A server was started and has not finished loading the data.
#   fenced    An operator has taken the node out of service.
#   aof-time  A Unix time. The AOF holds everything that a snapshot begun up to then holds.
#   source    The file that the server was last configured to load, relative to its directory.

# The process of the offline server.
offline_pid=''
# The server's error, if the data files cannot be loaded or converted.
data_damage=''
# The settings dir, dbfilename, appendfilename and appenddirname of the file that convert_persistence was given.
data_folder='' data_rdb='' data_aof='' data_aof_folder=''

# write_state FILE TEXT: replaces a state file atomically.
write_state() {
  echo "$2" >"$STATE_DIR/$1.new" && mv "$STATE_DIR/$1.new" "$STATE_DIR/$1"
}

has_data() { [ -f "$STATE_DIR/synced" ] && has_data_files; }

has_data_files() {
  local file
  for file in "$DATA_DIR"/appendonlydir "$DATA_DIR"/*.rdb "$DATA_DIR"/*.aof; do
    [ ! -e "$file" ] || return 0
  done
  return 1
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

# has_room_for COUNT FOLDER: succeeds if its disk could hold that many more copies of it.
has_room_for() { [ "$(df -Pk "$2" | awk 'END { print $4 }')" -ge $(($1 * $(du -sk "$2" | cut -f 1))) ]; }

# --- The offline server ---
# It listens only on a Unix socket, so no peer can take it for the master.

# start_offline_server SETTINGS-TEXT LINE...: the lines override the settings.
start_offline_server() {
  local settings="$1"
  shift
  : >"$RUN_DIR/offline.log"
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
    : >"$RUN_DIR/waiting"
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
    : >"$RUN_DIR/waiting"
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
  start_offline_server "$("$@")"
  if ! await_offline_load; then
    wait "$offline_pid"
    case $? in
      # The server was killed, for example for its memory, which says nothing about the data.
      137 | 143) ;;
      *) ! offline_load_failed || data_damage=$(offline_error) ;;
    esac
  fi
  stop_offline_server
  if [ -n "$data_damage" ]; then
    log "DAMAGED: the data files of this pod cannot be loaded: $data_damage"
  else
    rm -f "$STATE_DIR/loading"
  fi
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
  if ! has_room_for 1 "$aside"; then
    rm -rf "$aside"
    kept='deleted to make room for a full resync'
  fi
  log "the damaged files were $kept"
  data_damage=''
}

# --- Changes of the persistence settings ---
# Redis loads only the AOF if appendonly is on, and only the RDB file if it is off, even if that file is missing or outdated. The files
# themselves show which is newer, so this also works after CONFIG SET and on a volume without state files.

# convert_persistence CONF-FILE: makes sure that a server with this configuration loads the newest data in its directory. If it fails,
# it logs why, and no server may start. The source stays in place until its copy is complete, so it can be interrupted at any time.
convert_persistence() {
  local conf_lines source rdb_time aof_time
  load_conf "$1"
  conf_value dir . && data_folder=$REPLY
  case $data_folder in /*) ;; *) data_folder=$PWD/$data_folder ;; esac
  conf_value dbfilename dump.rdb && data_rdb=$REPLY
  conf_value appendfilename appendonly.aof && data_aof=$REPLY
  conf_value appenddirname appendonlydir && data_aof_folder=$REPLY
  source=$data_aof_folder/$data_aof.manifest
  if is_redis_6; then
    if [ -f "$data_folder/$source" ]; then
      data_damage="Redis 6.2 cannot read $data_folder/$data_aof_folder"
      log "ERROR: $data_damage. Use Redis 7.0 or later"
      return 1
    fi
    source=$data_aof
  fi
  conf_value appendonly no
  case $REPLY in [Yy]*) ;; *) source=$data_rdb ;; esac
  check_file_names "$source" || return 1

  [ ! -e "$data_folder/.converting" ] || rm -rf "$data_folder/.converting"
  rdb_time=$(rdb_time) aof_time=$(aof_time)
  if [ "$source" != "$data_rdb" ]; then
    [ "$aof_time" -ge "$rdb_time" ] || run_conversion rdb_to_aof "$data_rdb" 'the AOF' || return 1
    # This snapshot must not win later, even if the clock is behind the one that dated it.
    { echo "$rdb_time" >"$STATE_DIR/aof-time"; } 2>/dev/null
  elif [ "$aof_time" -gt 0 ]; then
    [ "$rdb_time" -gt "$aof_time" ] || run_conversion aof_to_rdb 'the AOF' "$data_rdb" || return 1
    set_aof_aside || { log "ERROR: cannot move the outdated AOF to $data_folder/superseded"; return 1; }
  fi
  { printf '%s\n' "$source" >"$STATE_DIR/source"; } 2>/dev/null || :
}

# check_file_names SOURCE: fails if the data is in a file that the configuration no longer names.
check_file_names() {
  read_line "$STATE_DIR/source"
  case $REPLY in '' | "$data_rdb" | "$data_aof" | "$data_aof_folder/$data_aof.manifest") return 0 ;; esac
  [ "$(modified_at "$data_folder/$REPLY")" -gt "$(modified_at "$data_folder/$1")" ] || return 0
  log "ERROR: the data is in $data_folder/$REPLY, but the server would load $1. Restore the previous setting, or rename the file"
  return 1
}

# modified_at FILE: prints a Unix time, or 0 if the file is missing or empty.
modified_at() { if [ -s "$1" ]; then date -r "$1" +%s; else echo 0; fi; }

# rdb_time: prints when the snapshot began, 0 if there is none, or 1 if its header is unreadable. The file's own time is that of the
# snapshot's end, and writes in between are only in the AOF. It is just an upper limit, for a snapshot from a master with another clock.
rdb_time() {
  [ -s "$data_folder/$data_rdb" ] || { echo 0; return; }
  od -An -v -tu1 -N 256 "$data_folder/$data_rdb" | awk -v limit="$(modified_at "$data_folder/$data_rdb")" '
    { for (i = 1; i <= NF; i++) header = header " " $i }
    END {
      # The field "ctime" holds a little-endian integer after the byte 194, or ten digits from the year 2038 on.
      if (match(header, / 250 5 99 116 105 109 101 /)) split(substr(header, RSTART + RLENGTH), byte, " ")
      if (byte[1] == 194) for (i = 5; i > 1; i--) began = began * 256 + byte[i]
      else if (byte[1] == 10) for (i = 2; i <= 11; i++) began = began * 10 + byte[i] - 48
      else began = 1
      printf "%.0f\n", (began < limit + 0 ? began : limit)
    }'
}

# aof_time: prints until when the AOF is known to be complete, or 0 if there is none. A server that dies during its first rewrite leaves
# an empty file or a folder without a manifest, and those do not count.
aof_time() {
  local parts="$data_folder/$data_aof_folder/$data_aof" newest=0 file modified
  set -- "$data_folder/$data_aof"
  [ ! -f "$parts.manifest" ] || set -- "$@" "$parts" "$parts".*.base.* "$parts".*.incr.aof
  for file; do
    modified=$(modified_at "$file")
    [ "$modified" -le "$newest" ] || newest=$modified
  done
  read_line "$STATE_DIR/aof-time"
  if [ "$newest" -gt 0 ] && [ "$REPLY" -gt "$newest" ] 2>/dev/null; then echo "$REPLY"; else echo "$newest"; fi
}

# record_aof_time UNIX-TIME: the caller has seen that the AOF is in use. Without this record, the snapshot of an idle server would look
# newer than its AOF, and the next start would convert it needlessly.
record_aof_time() {
  read_line "$STATE_DIR/aof-time"
  { [ "$REPLY" -ge "$1" ] || echo "$1" >"$STATE_DIR/aof-time"; } 2>/dev/null || :
}

# record_aof_before_stop: also covers the snapshot that the server is about to write at its shutdown.
record_aof_before_stop() {
  case $(ask_redis "$SELF" INFO persistence) in
    *aof_enabled:1*aof_rewrite_in_progress:0*aof_rewrite_scheduled:0*aof_last_bgrewrite_status:ok*aof_last_write_status:ok*)
      record_aof_time $(($(date +%s) + 3))
      ;;
  esac
}

# run_conversion FUNCTION FROM TO: sets data_damage if the server started and then failed.
run_conversion() {
  local error=''
  log "converting $2 to $3, which the server loads and which is missing or may be older"
  : >"$RUN_DIR/offline.log"
  if ! "$1"; then
    error=$(offline_error)
    error=${error:-see the output above}
    ! grep -q 'Server initialized' "$RUN_DIR/offline.log" || data_damage=$error
    log "ERROR: cannot convert $2 to $3: $error. The data is still in $2. Check the free space in $data_folder and restart," \
      'or change appendonly'
  fi
  stop_offline_server
  rm -rf "$data_folder/.converting"
  [ -z "$error" ]
}

rdb_to_aof() {
  local work="$data_folder/.converting" result="$data_aof_folder"
  mkdir "$work" && ln -s "../$data_rdb" "$work/$data_rdb" || return 1
  start_offline_server "$(conversion_settings "$work")" 'appendonly no'
  await_offline_load && write_offline_aof || return 1
  stop_offline_server
  [ -d "$work/$result" ] || result=$data_aof
  set_aof_aside && mv "$work/$result" "$data_folder/" && sync "$data_folder"
}

# aof_to_rdb: needs no work folder, because the server replaces the RDB file atomically.
aof_to_rdb() {
  start_offline_server "$(conversion_settings "$data_folder")" 'appendonly yes' 'auto-aof-rewrite-percentage 0'
  await_offline_load && write_offline_rdb
}

# conversion_settings FOLDER: prints only those of the loaded settings that affect reading and writing the data. The others could make
# the offline server listen, replicate or require a password. An AOF holds renamed commands by their new names.
conversion_settings() {
  printf '%s\n' "$conf_lines" | FOLDER=$data_folder awk '
    { name = $1 }
    name == "loadmodule" && $2 !~ /^["\047]?\// { $2 = ENVIRON["FOLDER"] "/" $2 }
    name == "rename-command" && tolower($2) !~ /^["\047]?(bgsave|config|info|ping)["\047]?$/ { print }
    name ~ /^(loadmodule|databases|proto-max-bulk-len|ignore-warnings)$|^(aof-|rdb|hash-max|list-|z?set-max|stream-|search-)|\./ && NF > 1'
  printf '%s %s\n' dir "$(quoted "$1")" dbfilename "$(quoted "$data_rdb")" appendfilename "$(quoted "$data_aof")"
  is_redis_6 || printf 'appenddirname %s\n' "$(quoted "$data_aof_folder")"
}

# set_aof_aside: keeps a superseded AOF for an operator, unless the server may need the room for a snapshot and a rewrite.
set_aof_aside() {
  local aside="$data_folder/superseded" file
  rm -f "$STATE_DIR/aof-time"
  [ -e "$data_folder/$data_aof" ] || [ -e "$data_folder/$data_aof_folder" ] || return 0
  rm -rf "$aside" && mkdir "$aside" || return 1
  for file in "$data_folder/$data_aof" "$data_folder/$data_aof_folder"; do
    [ ! -e "$file" ] || mv "$file" "$aside/" || return 1
  done
  if has_room_for 4 "$aside"; then
    log "the previous AOF was moved to $aside. Delete it when you no longer need it"
  else
    rm -rf "$aside"
    log 'the previous AOF was deleted to make room'
  fi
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
