#!/bin/sh
# Starts a sentinel from its saved state, or, if it has none, with the master that the other pods agree on (sentinel-state.sh).
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/redis-conf.sh"
. "$SCRIPTS/bootstrap.sh"
. "$SCRIPTS/sentinel-state.sh"

CONF=$DATA_DIR/sentinel.conf
# The saved master's current address, and the address that was saved. They differ if its Service has changed.
start_master='' start_saved_address=''

# run_sentinel MASTER-ADDRESS STATE-FILE: writes the configuration and replaces this shell with the sentinel.
run_sentinel() {
  umask 077
  remember_credentials
  if replace_file "$CONF" "$(sentinel_conf "$1" "$2")"; then
    replace_file "$STATE_DIR/addresses" "$(pod_addresses)"
  else
    [ -f "$CONF" ] || exit_with_error "cannot write $CONF. Is the volume full?"
    log "WARNING: cannot write $CONF, starting with the previous version. Is the volume full?"
  fi
  rm -f "$RUN_DIR/waiting" "$RUN_DIR/past.conf"
  sh "$SCRIPTS/monitor-sentinel.sh" $$ &
  export FAILOVER_HOOK SWITCHMASTER_SENTINEL_CONF="$CONF"
  exec sh "$SCRIPTS/hook-listener.sh" "$SERVER" "$(placed_path "$CONF")" --sentinel
}

# survey_pods: asks all other pods, and sets trial_facts (credentials.sh).
survey_pods() {
  count_pods
  update_trial "$(gather 'sentinels peers boards'; [ -n "$start_master" ] || joined_fact)"
}

# master_left_old_address FACTS: succeeds if the master is at its current address, or gone. A sentinel that looked for it where it does
# not listen yet would mark it down.
master_left_old_address() {
  case $1 in *" $start_master serves "*) return 0 ;; esac
  [ "$start_saved_address" != "$start_master" ] && node_replies "$start_saved_address" || return 0
  log_once "WAITING: the master still listens at $start_saved_address instead of $start_master. Check whether the Service ports have changed"
  return 1
}

# addresses_agree FACTS: succeeds if the other sentinels know the master by the address that it has here.
addresses_agree() {
  local named reason
  for named in $(echo "$1" | awk '$1 == "sentinel" && $3 == "names" && !seen[$4]++ { print $4 }'); do
    if reason=$(why_address_is_outdated "$named"); then
      log_once "WAITING: $reason"
      return 1
    fi
  done
}

# adopt_majority_master FACTS: takes over the master that the others agreed on while this sentinel was down or mistaken.
adopt_majority_master() {
  local named
  named=$(outvoting_master "$start_master" "$(saved_epoch "$RUN_DIR/past.conf")" "$1")
  [ -n "$named" ] || return 0
  log "the saved master is $start_master, but the other sentinels report $named"
  start_master=$named start_saved_address=$named
}

trap 'log "terminated before the server started"; exit 0' TERM INT
check_environment
start_hosts_file
check_join
check_failover_hook
own_sentinel_settings >"$RUN_DIR/own.conf"
list_users <"$RUN_DIR/own.conf"
begun=$(date +%s)
await_seconds=$(setting await-seconds 60)

with_current_addresses "$CONF" "$STATE_DIR/addresses" >"$RUN_DIR/past.conf"
start_saved_address=$(saved_master "$CONF")
start_master=$(saved_master "$RUN_DIR/past.conf")
if [ -n "$start_master" ]; then
  until survey_pods && adopt_majority_master "$trial_facts" && sentinel_is_admitted "$start_master" &&
    addresses_agree "$trial_facts" && master_left_old_address "$trial_facts"; do
    mark_waiting
    sleep 1
    copy_secrets
  done
  log "starting from saved state: the master is $start_master"
  run_sentinel "$start_master" "$RUN_DIR/past.conf"
fi

before=''
while :; do
  mark_waiting
  copy_secrets
  waited=$(($(date +%s) - begun))
  survey_pods
  verdict=$({
    echo "limits $SENTINELS $REPLICAS $waited $await_seconds $(wait_is_final)"
    echo "$trial_facts"
  } | choose_first_master)
  action=${verdict%% *}
  rest=${verdict#* }
  case $action in
    watch) chosen=${rest%% *} ;;
    choose)
      chosen=''
      [ "$before" != "$verdict" ] || chosen=${rest%% *}
      ;;
    *)
      chosen=''
      log_once "WAITING: $rest"
      ;;
  esac
  before=$verdict
  if [ -n "$chosen" ] && sentinel_is_admitted "$chosen" && addresses_agree "$trial_facts"; then
    log "starting without saved state: the master is $rest"
    epochs_after_removal "$chosen" "$RUN_DIR/past.conf" "$trial_facts" >"$RUN_DIR/epochs.conf"
    run_sentinel "$chosen" "$RUN_DIR/epochs.conf"
  fi
  sleep 0.5
done
