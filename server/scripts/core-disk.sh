# shellcheck shell=sh disable=SC2034,SC2154 # it shares variables with core.sh and core-persistence.sh
# A full disk under a server with an AOF. This is a part of core-data.sh.
#
# With appendfsync always, the server exits at the write that fails. Its files are intact, and the start script waits for room.
# With any other value, the server keeps running, and its AOF may need a repair afterwards.
#
# check_disk keeps two files in RUN_DIR:
#   memory-kib  The memory in use, once the server has loaded its data.
#   disk-fault  What is wrong with the AOF, while something is.

# This leaves room for the state files, the configuration and the AOF's manifest.
MIN_FREE_KIB=256

# --- Room ---

# read_free_space: sets REPLY to the free KiB and the total KiB. Fails on a file system that reports no size.
read_free_space() {
  # shellcheck disable=SC2046 # five numbers
  set -- $(stat -f -c '%S %a %b %d %c' "$data_folder" 2>/dev/null)
  [ "${3:-0}" != 0 ] || return 1
  # Without inodes, the free blocks are of no use.
  if [ "$5" -gt 0 ] && [ "$4" -lt 16 ]; then REPLY=0; else REPLY=$(($1 * $2 / 1024)); fi
  REPLY="$REPLY $(($1 * $3 / 1024))"
}

# has_free_space KIB
has_free_space() { ! read_free_space || [ "${REPLY% *}" -ge "$1" ]; }

# room_for_copy: prints the KiB that a snapshot, a resync or a rewrite needs. The AOF and the memory are each at least about that large.
room_for_copy() {
  read_line "$RUN_DIR/memory-kib"
  stat_files %s aof | awk -v memory="$REPLY" -v spare="$MIN_FREE_KIB" '
    { kib += $1 / 1024 }
    END { printf "%.0f\n", (memory + 0 > 0 && memory + 0 < kib ? memory : kib) + spare }'
}

# --- Before and after the server runs ---

# lacks_room CONF-FILE: succeeds, and sets REPLY to the reason, if the server must not start yet. It would exit at its first write, and
# the state files would not show what it had done until then.
lacks_room() {
  local conf_lines needed="${ROOM_NEEDED_KIB:-$MIN_FREE_KIB}"
  load_conf "$1"
  use_data_settings
  if [ "$data_persistence" != aof ] || has_free_space "$needed"; then return 1; fi
  remove_temporary_files
  ! has_free_space "$needed" || return 1
  REPLY="the disk is full. Redis starts by itself once $data_folder has $(((needed + 1023) / 1024)) MiB free. Expand the disk or delete other files"
}

# disk_ended_server EXIT-CODE: succeeds if the start script should begin again, and exports the room that it then waits for. An exit
# would add the kubelet's back-off to the outage. With less room than for a copy, the resync or rewrite would fill the disk again.
disk_ended_server() {
  [ "$1/$data_persistence" = 1/aof ] || return 1
  # A server that has not loaded its data may have a wrong setting or damaged files, which waiting would not repair.
  if [ -f "$RUN_DIR/memory-kib" ]; then ROOM_NEEDED_KIB=$(room_for_copy); else ROOM_NEEDED_KIB=$MIN_FREE_KIB; fi
  ! has_free_space "$ROOM_NEEDED_KIB" && export ROOM_NEEDED_KIB
}

# --- While the server runs ---

# watch_disk: runs until the server exits.
watch_disk() {
  local seconds=1
  rm -f "$RUN_DIR/memory-kib" "$RUN_DIR/disk-fault"
  [ "$data_persistence" = aof ] || return 0
  while sleep_while_running "$seconds"; do
    reload_credentials
    check_disk
    [ ! -f "$RUN_DIR/memory-kib" ] || seconds=5
  done
}

# check_disk: logs what is wrong, and repairs the AOF. Succeeds if it is worth waiting for that repair.
check_disk() {
  local is_enabled write rewrite size base memory link
  read -r is_enabled write rewrite size base memory link <<END
$(ask_redis "$SELF" INFO | summarize_aof)
END
  [ -n "$is_enabled" ] || return 1
  # Overwriting in place needs no room.
  { printf '%20s\n' $((memory / 1024)) 1<>"$RUN_DIR/memory-kib"; } 2>/dev/null
  if [ "$is_enabled/$write" = 1/err ]; then
    # A master, which has no link, refuses further writes.
    [ -z "$link" ] || true 2>/dev/null >"$data_folder/$data_aof_folder/behind"
    report_disk_fault "the disk is full or failing, so Redis cannot write its AOF. Make room in $data_folder"
    # The server tries again within a second, which may leave a gap.
    has_free_space "$MIN_FREE_KIB"
    return
  fi
  if aof_is_behind && [ "$link" != down ]; then rm -f "$data_folder/$data_aof_folder/behind"; fi
  if [ "$is_enabled" = 1 ] && [ "$rewrite" != scheduled ] && survives_write_errors && aof_has_gap "$size" "$base" && ! aof_is_incomplete; then
    repair_aof "$rewrite"
    return
  fi
  [ ! -f "$RUN_DIR/disk-fault" ] || { rm -f "$RUN_DIR/disk-fault" && log_once 'the AOF is intact again'; }
  warn_if_nearly_full
  return 1
}

# summarize_aof: reads INFO, and prints the values for check_disk if the server has loaded its data.
summarize_aof() {
  awk "$READ_INFO"'
    END {
      rewrite = info["aof_rewrite_scheduled"] == 1 ? "scheduled" : info["aof_rewrite_in_progress"] == 1 ? "running" : info["aof_last_bgrewrite_status"]
      sizes = info["aof_enabled"] == 1 ? info["aof_current_size"] " " info["aof_base_size"] : "0 0"
      if (info["loading"] == "0") print info["aof_enabled"], info["aof_last_write_status"], rewrite, sizes, info["used_memory"], info["master_link_status"]
    }'
}

# aof_is_behind: succeeds if a replica has applied writes that it could not append. The mark is in the AOF's folder, so that it leaves
# with those files, and it is empty, so that it needs no room.
aof_is_behind() { [ -f "$data_folder/$data_aof_folder/behind" ]; }

report_disk_fault() {
  log_once "WARNING: $1"
  { echo "$1" >"$RUN_DIR/disk-fault"; } 2>/dev/null
}

# warn_if_nearly_full: allows a tenth of the disk, or at most 256 MiB, for the time that an operator needs.
warn_if_nearly_full() {
  local free margin
  read_free_space || return 0
  free=${REPLY% *} margin=$((${REPLY#* } / 10))
  if [ "$free" -lt $(($(room_for_copy) + (margin < 262144 ? margin : 262144))) ]; then
    log_once "WARNING: the disk is nearly full. $data_folder needs room for another copy of the data. Expand the disk or delete other files"
  else
    case $last_logged in *'nearly full'*) log_once 'the disk has enough room again' ;; esac
  fi
}

# --- A gap in the AOF ---
# Since Redis 7.0, a rewrite opens the next file without O_APPEND. After a short write, the server truncates the file but keeps its
# position, so the next write leaves a run of zeros at which every load fails. The error may have lasted too briefly to be seen in INFO.

# survives_write_errors: a reported fault shows it too, because CONFIG SET can change appendfsync.
survives_write_errors() { [ -z "$data_is_synchronous" ] || [ -f "$RUN_DIR/disk-fault" ]; }

# aof_has_gap CURRENT-SIZE BASE-SIZE: takes these fields of INFO, which do not count the zeros. In an intact AOF, the first is the offset
# of the end or of a command. A new server does not count the base file that it has created either.
aof_has_gap() (
  local bytes
  cd "$data_folder/$data_aof_folder" 2>/dev/null && [ -f "$data_aof.manifest" ] || return 1
  # shellcheck disable=SC2046 # a list of file names
  bytes=$(od -An -tx1 -j "$1" -N 2 $(awk -v base="$2" '($6 == "b" && base > 0) || $6 == "i" { print $2 }' "$data_aof.manifest") 2>/dev/null) || return 1
  # These are "*" and a digit, or the "#T" of a timestamp.
  case $bytes in '' | ' 2a' | ' 2a 3'[1-9] | ' 23 54') return 1 ;; esac
)

# repair_aof running|ok|err: takes the state of the rewrite, which replaces the files with the data in memory. Succeeds while one runs.
repair_aof() {
  report_disk_fault "the AOF looks damaged, as after a full disk. Do not restart Redis until it has rewritten that file, which needs room in $data_folder"
  [ "$1" != running ] || return 0
  # Each failed attempt fills the disk again.
  [ "$1" = ok ] || has_free_space "$(room_for_copy)" || return 1
  case $(ask_redis "$SELF" BGREWRITEAOF) in Background*) ;; *) return 1 ;; esac
}

# finish_aof_repair: waits up to 30 s before a stop, which would cancel the rewrite.
finish_aof_repair() {
  local ticks=0
  while [ "$data_persistence" = aof ] && [ "$((ticks += 1))" -le 60 ] && check_disk; do sleep 0.5; done
}
