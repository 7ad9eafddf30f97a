#!/bin/sh
# Starts a redis pod: asks who is master, decides (core-startup.sh), and runs the server. Until then nothing listens on the pod's
# port, because any server at a master's address is taken for the master.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/core-data.sh"
. "$SCRIPTS/own-settings.sh"
. "$SCRIPTS/redis-conf.sh"
. "$SCRIPTS/bootstrap.sh"

# This is cleared while the pod is fenced, because an operator may then replace the data files.
start_data_prepared=''

# prepare_data: files that cannot be converted count as damaged, so the pod resyncs if another one serves the data, and otherwise waits.
# The conversion comes first, because the server of check_for_damage would create an empty AOF. Fails while the disk is full.
prepare_data() {
  (umask 077 && settings >"$RUN_DIR/settings.conf") || exit_with_error "cannot write to $RUN_DIR."
  if lacks_room "$RUN_DIR/settings.conf"; then report_waiting "$REPLY" && return 1; fi
  convert_persistence "$RUN_DIR/settings.conf" || is_damaged || exit_with_error 'the server would start without its newest data.'
  check_for_damage settings
  update_board
  start_data_prepared=yes
}

# report_waiting REASON: tells the log and the readiness probe.
report_waiting() {
  log_once "WAITING: $1"
  echo "waiting: $1" >"$RUN_DIR/state"
}

# run_as MASTER-ADDRESS: runs the server as a replica of that address, or as master if it is empty. Does not return.
run_as() {
  local priority server_conf
  ! is_damaged || set_damaged_files_aside
  if [ -z "$1" ]; then
    # A master's dataset is complete by definition, so the pod may be master again.
    write_state synced "as master"
    priority=100
  elif [ "${bootstrap_verdict%% *}" = inherit ]; then
    prepare_to_inherit
    # It ranks behind replicas that are in sync.
    priority=101
  else
    priority=0
    # Its master is back, so the record of a failed master no longer applies.
    rm -f "$STATE_DIR/outlived"
  fi
  [ -z "$1" ] || has_data || rm -f "$STATE_DIR/synced"
  umask 077
  remember_credentials
  server_conf=$RUN_DIR/redis.conf
  # INFO shows this name, which tells the other pods of the fallback (redis_fact).
  [ ! -f "$FALLBACK_CONF" ] || server_conf=$RUN_DIR/redis-fallback.conf
  redis_conf "$1" "$priority" >"$server_conf"
  rm -f "$RUN_DIR/waiting"
  ! has_data_files || : >"$STATE_DIR/loading"
  run_server "$(placed_path "$server_conf")"
}

# run_server CONF-FILE: runs the server and its monitor, requests a failover if a master crashes, and exits with the server's code.
run_server() {
  start_server "$1"
  case $bootstrap_verdict in inherit\ *) replace_absent_master "${bootstrap_verdict#* }" & ;; esac
  # The monitor is restarted if it dies before the server.
  while kill -0 "$server_pid" 2>/dev/null; do
    sh "$SCRIPTS/monitor-redis.sh" "$server_pid" "$REPLICAS"
    sleep 1
  done &
  watch_disk &
  await_exit_or_signal
  if [ -n "$server_stopping" ]; then shut_down_server; elif [ "$server_exit_code" != 0 ]; then report_crash; fi
  # A clean stop during the load is no sign of damage, and checking the files would load them twice.
  [ "$server_exit_code" != 0 ] || rm -f "$STATE_DIR/loading"
  if [ -z "$server_stopping" ] && disk_ended_server "$server_exit_code"; then exec sh "$0"; fi
  exit "$server_exit_code"
}

trap 'stop_board; stop_offline_server; log "terminated before the server started"; exit 0' TERM INT
check_environment
# After a full disk, the loop that follows DNS is still running.
[ -n "${ROOM_NEEDED_KIB:-}" ] || start_hosts_file
rm -f "$RUN_DIR/state" "$USERS"
choose_settings
check_own_settings
list_users <"$(own_conf)"
reset_startup_timers

# shellcheck disable=SC2154 # core-startup.sh declares sentinel_facts
while :; do
  mark_waiting
  count_pods
  if secrets_changed; then
    stop_board
    copy_secrets
  fi
  if is_fenced; then
    stop_board
    data_damage='' start_data_prepared=''
    log_once "FENCED: the pod is running without Redis. To start Redis, unfence $POD_NAME or remove it from the 'fenced' list."
    sleep 1
    continue
  fi
  if [ -z "$start_data_prepared" ] && ! prepare_data; then
    sleep 1
    reset_startup_timers
    continue
  fi
  update_verdict
  case $bootstrap_verdict in serve\ *) confirm_verdict ;; esac
  case $bootstrap_verdict in
    board\ *)
      startup_named_since=$(date +%s)
      report_waiting "${bootstrap_verdict#board }"
      show_board
      ;;
    follow\ * | inherit\ *)
      stop_board
      if reason=$(why_address_is_outdated "${bootstrap_verdict#* }"); then
        report_waiting "$reason"
      elif [ "${bootstrap_verdict%% *}" = inherit ] || prepare_resync "${bootstrap_verdict#* }" "$sentinel_facts"; then
        log "starting as a replica of ${bootstrap_verdict#* }"
        run_as "${bootstrap_verdict#* }"
      fi
      ;;
    serve\ *)
      stop_board
      log "starting as master: ${bootstrap_verdict#serve }"
      run_as ''
      ;;
    yield\ *)
      request_failover "${bootstrap_verdict#yield }"
      show_board
      ;;
    *)
      report_waiting "${bootstrap_verdict#* }"
      show_board
      ;;
  esac
  await_next_verdict
done
