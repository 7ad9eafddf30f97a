# shellcheck shell=sh disable=SC2034 # the other scripts use the data_ variables
# The snapshot and the AOF: which of them a server loads, how current that is, and the conversion after a change of appendonly.
# This is a part of core-data.sh. Nothing in it overwrites or deletes a file that a server could load.

# The settings dir, dbfilename, appendfilename and appenddirname.
data_folder=${DATA_DIR:-} data_rdb=dump.rdb data_aof=appendonly.aof data_aof_folder=appendonlydir
# The temporary file or folder of a conversion. Nodes that share a data folder have different ones.
data_conversion=.converting
# How the server keeps its data: aof, rdb or none. Without persistence, it still loads a snapshot that it finds.
data_persistence=''
# Set if the AOF has every acknowledged write, which needs appendfsync always.
data_is_synchronous=''
# The files have every write from before this Unix time, if it is known.
data_saved_until=''
# Set if the server ended before it had written the AOF of a full resync.
data_incomplete=''

# --- Reading the files ---

# use_data_settings: takes the names of the files and the persistence from the loaded configuration.
use_data_settings() {
  conf_value dir "$PWD" && data_folder=$REPLY
  conf_value dbfilename dump.rdb && data_rdb=$REPLY
  conf_value appendfilename appendonly.aof && data_aof=$REPLY
  conf_value appenddirname appendonlydir && data_aof_folder=$REPLY
  if conf_value save default; then data_persistence=rdb; else data_persistence=none; fi
  conf_value appendonly no
  case $REPLY in [Yy]*) data_persistence=aof ;; esac
  conf_value appendfsync everysec
  case $data_persistence/$REPLY in aof/[Aa]*) data_is_synchronous=yes ;; *) data_is_synchronous='' ;; esac
}

# stat_files FORMAT aof|rdb|rewrite|pending|appended: prints a line for each file of that kind. The times of %y and %z sort as text.
stat_files() {
  local format="$1" parts="$data_folder/$data_aof_folder/$data_aof"
  case $2 in
    aof)
      set -- "$data_folder/$data_aof"
      # A server that dies during its first rewrite leaves a folder without a manifest.
      [ ! -f "$parts.manifest" ] || set -- "$parts" "$parts".*.base.* "$parts".*.incr.aof
      ;;
    rewrite) set -- "$data_folder"/temp-rewriteaof-*.aof ;;
    pending) set -- "$data_folder/$data_aof_folder/temp-$data_aof.incr" ;;
    appended) set -- "$parts".*.incr.aof "$data_folder/$data_aof_folder/temp-$data_aof.incr" ;;
    *) set -- "$data_folder/$data_rdb" ;;
  esac
  TZ=UTC0 stat -L -c "$format" "$@" 2>/dev/null
}

has_files() { [ -n "$(stat_files %s "$1")" ]; }

has_content() { stat_files %s "$1" | grep -qvx 0; }

# last_write KIND: prints a Unix time, or nothing without such files.
last_write() { stat_files %Y "$1" | sort -n | tail -n 1; }

# written_after KIND OTHER-KIND: succeeds if a file of the first kind was written after all of the other kind were last touched. For
# those it takes the time of the status change, which is new for a file that an operator has put in place, even with cp -p, mv or tar.
written_after() { [ "$({ stat_files '%y 2' "$1"; stat_files '%z 1' "$2"; } | LC_ALL=C sort | awk '{ last = $NF } END { print last }')" = 2 ]; }

# aof_is_incomplete: after a full resync, the AOF keeps the data from before until its rewrite has ended. Meanwhile, the writes go to a
# pending file that no start reads. Redis 6.2 has them in memory, so there only the order of the resync and the rewrite shows it.
aof_is_incomplete() {
  if is_redis_6; then written_after rdb aof && written_after rewrite rdb; else written_after pending aof; fi
}

# read_saved_time KIND: sets data_saved_until. A time in the future says nothing, because the clock has been set back since.
read_saved_time() {
  local alive
  if [ "$1" = aof ]; then data_saved_until=$(last_write aof); else data_saved_until=$(rdb_time); fi
  # An AOF stays current while its server runs, even without writes.
  if [ "$1" = aof ] && [ -n "$data_saved_until" ] && [ -z "$data_incomplete" ]; then
    alive=$(($(last_alive) - 1))
    [ "$alive" -le "$data_saved_until" ] || data_saved_until=$alive
  fi
  [ "${data_saved_until:-0}" -le "$(date +%s)" ] || data_saved_until=''
}

# rdb_time: prints when the snapshot began, 0 if there is none, or 1 if its header is unreadable. The file's own time is that of the
# snapshot's end, and writes in between are only in the AOF. It is just an upper limit, for a snapshot from a master with another clock.
rdb_time() {
  [ -s "$data_folder/$data_rdb" ] || { echo 0; return; }
  od -An -v -tu1 -N 256 "$data_folder/$data_rdb" | awk -v limit="$(last_write rdb)" '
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

# remove_temporary_files: a process that is killed during a snapshot, a resync or a rewrite leaves a file as large as the data.
remove_temporary_files() {
  local file name pid is_evidence=''
  # On Redis 6.2, the next start also needs the rewrite's file to see that the AOF is incomplete.
  if [ "$data_persistence" = aof ] && is_redis_6 && aof_is_incomplete; then is_evidence=yes; fi
  for file in "$data_folder"/temp-*; do
    name=${file##*/} && pid=${name%.*} && pid=${pid##*[-.]}
    case $name in "$data_rdb" | "$data_aof") continue ;; esac
    printf '%s\n' "$name" | grep -qxE 'temp-([0-9]+\.)?[1-9][0-9]{0,6}\.rdb|temp-rewriteaof-(bg-)?[0-9]+\.aof' || continue
    # Another server may share the folder.
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    [ ! "/proc/$pid/cwd" -ef "$data_folder" ] || continue
    [ ! -s "$file" ] || log "discarding $name, which an earlier server did not finish"
    case $is_evidence/$name in yes/*.aof) true >"$file" && continue ;; esac
    rm -f "$file"
  done
}

# --- Changes of appendonly ---
# Redis loads only the AOF if appendonly is on, and only the snapshot if it is off, even if that file is missing or outdated. The state
# file "source" shows such a change. It names the file in which the server kept its data, and then identifies the unused one.

# recorded_kind: sets REPLY to aof, rdb, renamed if the configuration no longer names the recorded file, or unknown.
recorded_kind() {
  read_line "$STATE_DIR/source"
  case $REPLY in
    '') REPLY=unknown ;;
    "$data_rdb") REPLY=rdb ;;
    "$data_aof" | "$data_aof_folder/$data_aof.manifest") REPLY=aof ;;
    *) REPLY=renamed ;;
  esac
}

# file_of aof|rdb: prints the name of the file that the server opens first.
file_of() {
  if [ "$1" = rdb ]; then REPLY=$data_rdb; elif is_redis_6; then REPLY=$data_aof; else REPLY=$data_aof_folder/$data_aof.manifest; fi
  printf '%s\n' "$REPLY"
}

# identify_unused USED-KIND: prints what stays the same about the other kind of file. A server with an AOF still writes snapshots.
identify_unused() { if [ "$1" = aof ]; then printf '%s\n' "$data_rdb"; else stat_files '%s %Y' aof; fi; }

# record_source aof|rdb
record_source() {
  write_state source "$(file_of "$1")$NEWLINE$(identify_unused "$1")" 2>/dev/null ||
    log_once "WARNING: cannot write to $STATE_DIR, so a change of appendonly may go unnoticed"
}

# track_source AOF-ENABLED: takes that field of INFO, because CONFIG SET can change appendonly too.
track_source() {
  recorded_kind
  case $REPLY/$1 in aof/0) record_source rdb ;; rdb/1) record_source aof ;; esac
}

# track_source_before_stop: a server reports its AOF as off while it loads it.
track_source_before_stop() {
  track_source "$(ask_redis "$SELF" INFO persistence | awk "$READ_INFO"'END { if (info["loading"] == 0) print info["aof_enabled"] }')"
}

# convert_persistence CONF-FILE: sets the data_ variables, and converts the data if appendonly has changed. If it fails, it logs why, and
# the server would start without its data. The source stays in place, so a conversion can be interrupted at any time.
convert_persistence() {
  local conf_lines loaded=rdb other=aof recorded
  load_conf "$1"
  use_data_settings
  # A conversion that was killed leaves this behind, and appendonly may have been changed back since.
  rm -rf "$data_folder/${data_conversion:?}"
  [ "$data_persistence" != aof ] || loaded=aof other=rdb
  recorded_kind && recorded=$REPLY
  check_data_is_visible "$loaded" "$recorded" || return 1
  data_incomplete=''
  if [ "$loaded" = aof ] && { aof_is_incomplete || aof_is_behind; }; then
    data_incomplete=yes
    log 'the previous server ended before its AOF was complete, so the files lack its last writes'
  fi
  remove_temporary_files
  if needs_conversion "$loaded" "$other" "$recorded"; then
    read_saved_time "$other"
    run_conversion "$other" "$loaded" || return 1
  else
    read_saved_time "$loaded"
    [ "$recorded" != "$other" ] || ! has_content "$other" ||
      log "appendonly has changed. Loading $(file_of "$loaded") as it is, because it may be current or a backup. $(file_of "$other") is kept"
  fi
  record_source "$loaded"
}

# needs_conversion KIND-TO-LOAD OTHER-KIND RECORDED-KIND
needs_conversion() {
  local unused
  has_content "$2" || return 1
  # A snapshot without any AOF comes from appendonly no, or is a backup. The server would start empty, and later overwrite it.
  if [ "$1" = aof ] && ! has_files aof; then return 0; fi
  [ "$3" = "$2" ] || return 1
  has_content "$1" || return 0
  # Both exist, so the one to load must be what the server left unused, and outdated. Version 0.3.0 did not identify it.
  unused=$(sed 1d "$STATE_DIR/source")
  [ "${unused:-$data_rdb}" = "$(identify_unused "$2")" ] || return 1
  if [ "$1" = rdb ]; then written_after aof rdb; else [ "$(last_write rdb)" -ge "$(last_write aof)" ]; fi
}

# check_data_is_visible KIND-TO-LOAD RECORDED-KIND: fails if the server would start empty because it does not look for the data's file.
check_data_is_visible() {
  read_line "$STATE_DIR/source"
  if [ "$1" = aof ] && [ -f "$data_folder/$data_aof_folder/$data_aof.manifest" ] && [ ! -s "$data_folder/$data_aof" ] && is_redis_6; then
    data_damage="Redis 6.2 cannot read $data_folder/$data_aof_folder. Use Redis 7.0 or later"
  elif [ "$2" = renamed ] && [ -s "$data_folder/$REPLY" ] && [ "$data_persistence" != none ] && ! has_content "$1"; then
    data_damage="the data is in $data_folder/$REPLY, but the server would load $(file_of "$1"). Restore the previous setting, or rename the file"
  else
    return 0
  fi
  log "ERROR: $data_damage"
  return 1
}

# run_conversion FROM-KIND TO-KIND: sets data_damage if the server started and then failed.
run_conversion() {
  local error='' from to
  from=$(file_of "$1") to=$(file_of "$2")
  log "converting $from to $to, which the server loads with this setting of appendonly"
  true >"$RUN_DIR/offline.log"
  if ! "$1_to_$2"; then
    error=$(offline_error)
    error=${error:-see the output above}
    ! grep -q 'Server initialized' "$RUN_DIR/offline.log" || data_damage=$error
    log "ERROR: cannot convert $from to $to: $error. The data is still in $from. Check the free space in $data_folder and restart," \
      'or change appendonly'
  fi
  stop_offline_server
  rm -rf "$data_folder/${data_conversion:?}"
  [ -z "$error" ]
}

rdb_to_aof() {
  local work="$data_folder/$data_conversion" result="$data_aof_folder"
  mkdir "$work" && ln -s "../$data_rdb" "$work/$data_rdb" || return 1
  start_offline_server "$(conversion_settings "$work")" 'appendonly no'
  await_offline_load && write_offline_aof || return 1
  stop_offline_server
  [ -d "$work/$result" ] || result=$data_aof
  set_aside "$data_aof" "$data_aof_folder" && mv "$work/$result" "$data_folder/" && sync "$data_folder"
}

aof_to_rdb() {
  start_offline_server "$(conversion_settings "$data_folder")" 'appendonly yes' 'auto-aof-rewrite-percentage 0' "dbfilename $data_conversion"
  await_offline_load && write_offline_rdb || return 1
  set_aside "$data_rdb" && mv "$data_folder/$data_conversion" "$data_folder/$data_rdb" && sync "$data_folder"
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

# set_aside NAME...: keeps data files that the server must not load or overwrite, each time in a new folder.
set_aside() {
  local aside='' name
  for name; do
    [ -e "$data_folder/$name" ] || continue
    [ -n "$aside" ] || aside=$(mkdir -p "$data_folder/superseded" && mktemp -d "$data_folder/superseded/$(date -u +%Y-%m-%d).XXXXXX") || return 1
    mv "$data_folder/$name" "$aside/" || return 1
    log "the previous $name is kept in $aside"
  done
}
