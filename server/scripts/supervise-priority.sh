# shellcheck shell=sh disable=SC2034,SC2154 # it shares variables with the other libraries
# Keeps a starting replica from being promoted until it has synced. Sentinel cannot see that its data is outdated or missing, and would
# take it as the last candidate. CONFIG REWRITE may save the temporary priority 0, so the state file "unsynced" holds the operator's.

# The operator's priority while the server has the temporary one.
priority_original=''

# repair_saved_priority: changes only that line, because the operator may have edited others. Version 0.4.0 added to the priority instead.
repair_saved_priority() {
  local saved
  conf_value replica-priority 100
  saved=$REPLY
  read_line "$STATE_DIR/unsynced"
  case $saved/$REPLY in
    0/?*) set_directive replica-priority "$REPLY" || return ;;
    1900[0-9][0-9][0-9][0-9][0-9][0-9]/*) set_directive replica-priority $((saved - 1900000000)) ;;
  esac
  rm -f "$STATE_DIR/unsynced"
}

role_of_complete_copy() { if conf_value replica-priority && [ "$REPLY" = 0 ]; then echo standby; else echo data; fi; }

# withhold_priority: sets priority_original if the server has to start with priority 0.
withhold_priority() {
  [ "$role_verdict" = "follow $role_master" ] || return 0
  # Without CONFIG, the change could not be undone. Only the master can show yet whether the supervisor's user has that command.
  ! printf '%s\n' "$conf_lines" | grep -qiE '^rename-command .?config' || return 0
  case $(ASK_TIMEOUT=0.5 ask_node "$role_master" CONFIG GET replica-priority) in replica-priority* | '') ;; *) return 0 ;; esac
  conf_value replica-priority 100
  case $REPLY in 0* | *[!0-9]*) return 0 ;; esac
  priority_original=$REPLY
  { write_state unsynced "$priority_original" && sync "$STATE_DIR/unsynced"; } 2>/dev/null
}

# has_synced: watches the server for two seconds. Succeeds as soon as it has replicated since its start, or has been promoted.
has_synced() {
  { ASK_TIMEOUT=4 ask_redis "$SELF" -r 40 -i 0.05 INFO replication & } |
    grep -qE '^(role:master|master_link_status:up|master_link_down_since_seconds:[0-9])'
}

# may_inherit: without a master, the node takes part in the comparison of the copies like one that has not started yet.
may_inherit() {
  node_replies "$role_master" || update_verdict
  case $role_verdict in
    inherit\ *) role_master=${role_verdict#* } && log 'this node has the best copy of the data, and may be promoted' && return ;;
    follow\ *) role_master=${role_verdict#* } startup_named_since=$(date +%s) ;;
    *) log_once "WAITING: ${role_verdict#* }" && show_board_to_sentinels && role_verdict="follow $role_master" ;;
  esac
  false
}

# restore_priority: keeps a priority that a stop or an operator has set since the start.
restore_priority() {
  [ ! -f "$STATE_DIR/stopping" ] || return 0
  case $(ask_redis "$SELF" CONFIG GET replica-priority | sed 1d) in
    0) set_priority "$SELF" "$priority_original" ;;
    [0-9]*) ;;
    *) log_once "WARNING: cannot read replica-priority, which has to be set back to $priority_original" && false ;;
  esac
}

# restore_priority_after_sync: runs beside the server. If that exits first, the next start repairs the file.
restore_priority_after_sync() {
  until has_synced; do
    sleep 0.1
    kill -0 "$server_pid" 2>/dev/null || return 0
    # The password may change during a long resync.
    reload_credentials
    ! may_inherit || break
  done
  # A node that can confirm writes must no longer be recorded as empty.
  ask_redis "$SELF" INFO | record_position
  until restore_priority; do
    sleep_while_running 2 || return 0
    reload_credentials
  done
  # A stop edits the file too.
  [ -f "$STATE_DIR/stopping" ] || { load_conf "$CONF" && repair_saved_priority; }
  case $role_verdict in inherit\ *) replace_absent_master "$role_master" ;; esac
}
