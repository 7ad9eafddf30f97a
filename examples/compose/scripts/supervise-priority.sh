# shellcheck shell=sh disable=SC2154 # the other libraries declare the variables
# Makes a starting replica Sentinel's last choice until it has synced. Its low offset does not ensure that: a better priority counts
# first, and a restarted sentinel knows no offset of a replica that an interrupted failover has promoted. With priority 0, the replica
# could not take over even as the last copy.

# The temporary priority is the operator's plus this. CONFIG REWRITE may save it, so it has to contain the original.
UNSYNCED_BASE=1900000000

# read_priority: sets REPLY to the operator's priority, and fails if the loaded configuration has the temporary one.
read_priority() {
  conf_value replica-priority 100
  case $REPLY in 1900[0-9][0-9][0-9][0-9][0-9][0-9]) REPLY=$((REPLY - UNSYNCED_BASE)) && return 1 ;; esac
}

# repair_saved_priority: changes only that line, because the operator may have edited others.
repair_saved_priority() { read_priority || set_directive replica-priority "$REPLY"; }

# unsynced_priority: prints the priority with which the server starts, or nothing to keep the operator's.
unsynced_priority() {
  [ "$role_verdict" = "follow $role_master" ] || return 0
  # A snapshot has a true offset, which may be the highest.
  if [ "$data_persistence" = rdb ] && has_data; then return 0; fi
  # Without CONFIG, the change could not be undone. Only the master can show yet whether the supervisor's user has that command.
  ! printf '%s\n' "$conf_lines" | grep -qiE '^rename-command .?config' || return 0
  case $(ASK_TIMEOUT=0.5 ask_node "$role_master" CONFIG GET replica-priority) in replica-priority* | '') ;; *) return 0 ;; esac
  read_priority
  case $REPLY in 0* | *[!0-9]* | ???????*) ;; *) echo $((UNSYNCED_BASE + REPLY)) ;; esac
}

# has_synced: watches the server for two seconds. Succeeds as soon as it has replicated since its start, or has been promoted.
has_synced() {
  { ASK_TIMEOUT=4 ask_redis "$SELF" -r 40 -i 0.05 INFO replication & } |
    grep -qE '^(role:master|master_link_status:up|master_link_down_since_seconds:[0-9])'
}

# restore_priority TEMPORARY-PRIORITY: keeps a priority that a stop or an operator has set since the start.
restore_priority() {
  local current original="$(($1 - UNSYNCED_BASE))"
  current=$(ask_redis "$SELF" CONFIG GET replica-priority | sed 1d)
  case $current in
    "$1") set_priority "$SELF" "$original" ;;
    [0-9]*) ;;
    *) log_once "WARNING: cannot read replica-priority, which has to be set back to $original" && false ;;
  esac
}

# restore_priority_after_sync TEMPORARY-PRIORITY: runs beside the server. If that exits first, the next start repairs the file.
restore_priority_after_sync() {
  until has_synced; do
    sleep 0.1
    kill -0 "$server_pid" 2>/dev/null || return 0
    # The password may change during a long resync.
    load_conf "$CONF" && refresh_password self
  done
  until restore_priority "$1"; do
    sleep_while_running 2 || return 0
    load_conf "$CONF" && refresh_password self
  done
  # A stop edits the file too.
  [ -f "$STATE_DIR/stopping" ] || { load_conf "$CONF" && repair_saved_priority; }
}
