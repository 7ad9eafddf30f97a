#!/bin/sh
# Runs one data node of a Sentinel cluster outside Kubernetes, and exits with it:
#
#   REDIS_SENTINELS=HOST:PORT,... SWITCHMASTER_ADDRESS=HOST:PORT supervise.sh /path/to/redis.conf
#
# - At the start, it takes the node's role from the sentinels. A former master does not listen while a replica may have newer data.
# - If a master's process dies, it requests the failover, which the sentinels would begin only after down-after.
# - On SIGTERM, a master switches over before it stops.
set -u
SCRIPTS=$(dirname "$0")
LOG_NAME=supervisor
. "$SCRIPTS/core.sh"
. "$SCRIPTS/host.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/core-data.sh"
. "$SCRIPTS/core-startup.sh"
. "$SCRIPTS/core-switchover.sh"
. "$SCRIPTS/supervise-conf.sh"
. "$SCRIPTS/supervise-memory.sh"
. "$SCRIPTS/supervise-priority.sh"
. "$SCRIPTS/supervise-role.sh"
. "$SCRIPTS/supervise-checks.sh"

# The service manager allows a minute, and after a failed switchover the server needs up to 20 s to stop.
SWITCHOVER_SECONDS=35

CONF=${1:-}
SELF=${SWITCHMASTER_ADDRESS:-}
MASTER_NAME=${REDIS_SENTINEL_MASTER_NAME:-mymaster}
# The scripts derive their own waits from these two. They request failovers, so they do not depend on the sentinels' values.
DOWN_AFTER_MS=2500 FAILOVER_TIMEOUT_MS=10000

cluster_sentinels=''

# --- The rest of the platform ---

# shellcheck disable=SC2317 # the libraries call it
sentinel_names() { echo "$cluster_sentinels"; }
redis_names() { echo "$cluster_nodes"; }
address_of() { echo "$1"; }
setting() { echo "$2"; }

# The announced address may not lead back to this machine.
ask_redis() { if [ "$1" != "$SELF" ]; then ask_node "$@"; else shift && ask_node "$host_address" "$@"; fi; }

# A snapshot or an AOF that the server would not load is no data. Nor is the empty AOF of a replica that has never synced.
has_data() { is_damaged || { has_files "$data_persistence" && read_position && [ "$position_role" != empty ]; } || has_confirmed_writes; }

reload_credentials() { load_conf "$CONF" && refresh_password self; }

# Every replica that has replicated since its own start counts as newer, unless it is stale.
seconds_away() { echo -3; }

# --- Settings ---

fail() {
  log "ERROR: $*"
  exit 2
}

# parse_address TEXT DEFAULT-PORT: sets REPLY to HOST:PORT, without the brackets of an IPv6 address.
parse_address() {
  case $1 in *\] | '') REPLY=$1:$2 ;; *:*) REPLY=$1 ;; *) REPLY=$1:$2 ;; esac
  REPLY=$(printf %s "$REPLY" | tr -d '[]')
  case ${REPLY##*:} in '' | *[!0-9]*) return 1 ;; esac
  case ${REPLY%:*} in '' | *[!0-9A-Za-z._:-]*) return 1 ;; esac
}

# conf_password: sets REPLY to the default user's password. With an aclfile, only masterauth shows it.
conf_password() { conf_value requirepass || { conf_value aclfile && ! conf_value masteruser && conf_value masterauth; } || { REPLY='' && false; }; }

# refresh_password self|peers: adopts the password of the loaded configuration if it has changed and such a node accepts it. An
# edit of the file applies only to the next server, but CONFIG SET and CONFIG REWRITE apply to the running ones.
refresh_password() {
  local previous="$host_node_password"
  conf_password || [ -z "${REDIS_PASSWORD:-}" ] || return 0
  [ -z "$host_node_user" ] && [ "$REPLY" != "$previous" ] || return 0
  host_node_password=$REPLY
  if [ "$1" = self ]; then redis_fact "$SELF"; else discover_nodes && gather peers; fi | grep -q ' serves ' ||
    { host_node_password=$previous && return; }
  log "using the changed password from $CONF"
}

read_settings() {
  local entry
  { [ -f "$CONF" ] && [ -r "$CONF" ]; } || fail "$CONF is not a readable file."
  command -v "$SERVER" >/dev/null || fail 'found no redis-server or valkey-server. Put it on the PATH, or set SWITCHMASTER_SERVER.'
  command -v "$CLI" >/dev/null || fail 'found no redis-cli or valkey-cli. Put it on the PATH, or set SWITCHMASTER_CLI.'
  load_conf "$CONF"
  use_conf 6379
  # The server would not start either.
  ! conf_value unreadable || fail "cannot read $REPLY, which $CONF includes."
  use_data_settings
  DATA_DIR=$data_folder
  [ -d "$DATA_DIR" ] || fail "the data folder $DATA_DIR does not exist."
  conf_password
  host_node_user=${REDIS_USERNAME:-} host_node_password=${REDIS_PASSWORD:-$REPLY}
  host_sentinel_user=${REDIS_SENTINEL_USERNAME:-} host_sentinel_password=${REDIS_SENTINEL_PASSWORD:-}

  SENTINELS=0
  set -f
  for entry in $(printf %s "${REDIS_SENTINELS:-}" | tr , ' '); do
    parse_address "$entry" 26379 || fail "REDIS_SENTINELS contains '$entry'. Expected HOST:PORT."
    case "$cluster_sentinels " in *" $REPLY "*) fail "REDIS_SENTINELS lists $entry twice." ;; esac
    cluster_sentinels="$cluster_sentinels $REPLY" SENTINELS=$((SENTINELS + 1))
  done
  set +f
  [ "$SENTINELS" -gt 0 ] || fail 'set REDIS_SENTINELS to all sentinels, such as 10.0.0.1:26379,10.0.0.2:26379,10.0.0.3:26379.'
  parse_address "$SELF" "${host_address##*:}" ||
    fail "SWITCHMASTER_ADDRESS is '$SELF'. Set it to this node's address as the sentinels report it, such as 10.0.0.1:6379."
  SELF=$REPLY
}

# --- Folders ---

# choose_state_folder: sets STATE_DIR. Several nodes may share a data folder, so the file "owner" describes the node that uses each state
# folder. The operator may change any part of that description, so one that still matches is enough.
choose_state_folder() {
  local address files conf number=1 own_files="$data_rdb $data_aof_folder/$data_aof" own_conf owner
  own_conf=$(readlink -f "$CONF")
  owner=$SELF$NEWLINE$own_files$NEWLINE$own_conf
  for STATE_DIR in "$DATA_DIR"/.switchmaster*; do
    { read -r address && read -r files && read -r conf; } 2>/dev/null <"$STATE_DIR/owner" || continue
    if [ "$conf" = "$own_conf" ] || [ "$address" = "$SELF" ] || { [ "$files" = "$own_files" ] && [ ! -e "$conf" ]; }; then
      [ "$address$NEWLINE$files$NEWLINE$conf" = "$owner" ] || write_state owner "$owner"
      return
    fi
  done
  STATE_DIR=$DATA_DIR/.switchmaster
  until claim_state_folder "$owner"; do STATE_DIR=$DATA_DIR/.switchmaster-$((number += 1)); done
}

# claim_state_folder OWNER: fails if another node uses STATE_DIR. Of two that start together, only one can create the file.
claim_state_folder() {
  mkdir -p "$STATE_DIR" || { log "WARNING: cannot write to $DATA_DIR" && return; }
  # State without an owner is another node's if it records a file that exists beside this node's own.
  recorded_kind
  if [ "$REPLY" = renamed ] && { has_content aof || has_content rdb; }; then
    read_line "$STATE_DIR/source"
    [ ! -e "$DATA_DIR/$REPLY" ] || return 1
  fi
  (set -C && printf '%s\n' "$1" >"$STATE_DIR/owner") 2>/dev/null && return
  [ ! -s "$STATE_DIR/owner" ] && { rm -f "$STATE_DIR/owner" || :; }
}

# ensure_run_folder: a cleaner of temporary files may delete the folder after some days, and another user could then take its name.
ensure_run_folder() {
  # shellcheck disable=SC3067 # dash and BusyBox have -O
  [ -O "$RUN_DIR" ] || RUN_DIR=$(mktemp -d || mktemp -d -p /dev/shm) || fail 'cannot create a temporary folder. Set TMPDIR.'
}

# --- A backup on a former master ---
# A master that stops hands its role over. A backup that an operator then puts in its place would be overwritten by the resync.

# list_data_files: the first line tells this folder from a copy of it, in which all files may have new times.
list_data_files() { stat -c %i "$STATE_DIR" && { stat_files '%s %Y' aof; stat_files '%s %Y' rdb; }; }

# files_were_replaced: succeeds if the node last stopped cleanly as master, and has a data file that it did not leave.
files_were_replaced() {
  read_line "$STATE_DIR/master-files"
  [ "$REPLY" = "$(stat -c %i "$STATE_DIR" 2>&1)" ] && list_data_files | grep -qvxFf "$STATE_DIR/master-files"
}

# --- Starting ---

# prepare_start: returns when the server may listen in the role of role_master.
prepare_start() {
  local is_restore=''
  while lacks_room "$CONF"; do log_once "WAITING: $REPLY" && sleep 1; done
  undo_temporary_settings
  repair_saved_priority
  [ -w "$CONF" ] || log "WARNING: $CONF is not writable, so this node cannot restart as master after its promotion"
  ! includes_role || log "WARNING: an included file has replicaof, so this node cannot restart as master after its promotion. Move the line to $CONF"
  if files_were_replaced; then is_restore=yes; else rm -f "$STATE_DIR/master-files"; fi
  # This can take long, and the role must be decided just before the server listens.
  convert_persistence "$CONF" || data_damage=${data_damage:-the conversion failed}
  # The operator prefers these files to whatever a replica has, so all replicas count as stale.
  [ -z "$is_restore" ] || data_saved_until=$(($(date +%s) + 3))
  while :; do
    choose_role
    [ -z "$role_master" ] || [ -z "$is_restore" ] ||
      fail "not started, because the data files were replaced after this node stopped as master, and a resync from $role_master would" \
        'overwrite them. To restore a backup, stop the replicas and then the master, and put it on the master.' \
        "With or without that restore, delete $STATE_DIR/master-files to start this node as a replica."
    if [ "$role_verdict" != "follow $role_master" ] || prepare_resync "$role_master" "$sentinel_facts"; then break; fi
    sleep 1
  done
  case $role_verdict in inherit\ *) prepare_to_inherit ;; esac
  # The node may have to show its board while it resyncs.
  update_board
  [ "$role_master" = "$role_configured" ] || set_directive replicaof "${role_master:+${role_master%:*} ${role_master##*:}}"
  touch "$STATE_DIR/started"
  rm -f "$STATE_DIR/master-files" "$STATE_DIR/saved-until"
}

# --- Stopping ---

stop_server() {
  # A second signal stops the server without waiting for the switchover.
  trap 'kill $server_pid 2>/dev/null' TERM INT
  remember_conf
  discover_nodes
  if [ -n "$cluster_lists_self" ] || [ -z "$(named_master)" ]; then
    prepare_shutdown "$SWITCHOVER_SECONDS"
  else
    log "no switchover: no sentinel lists $SELF under $MASTER_NAME"
  fi
  track_source_before_stop
  # The final snapshot can outlast the service manager's patience.
  restore_conf
  shut_down_server
  ! restore_conf || rm -f "$STATE_DIR/stopping"
}

# report_unloadable_files: the others would wait in vain for such a master or best copy. A mistake in the configuration ends the server
# with the same code, but then the wait protects its data.
report_unloadable_files() {
  local appendonly=no
  may_request_failover && has_data || return 0
  [ "$data_persistence" != aof ] || appendonly=yes
  ensure_run_folder
  trap 'stop_offline_server; exit 1' TERM INT
  try_loading "$(conversion_settings "$data_folder")" "appendonly $appendonly" 'auto-aof-rewrite-percentage 0'
  is_damaged || return 0
  log "ERROR: the data files cannot be loaded, so the others need not wait for this node: $data_damage"
  board_shown_at=0
  update_board
  show_board_to_sentinels
  sleep 3
}

[ $# = 1 ] || fail 'usage: supervise.sh /path/to/redis.conf'
read_settings
! node_replies "$host_address" || fail "a server is already running at $host_address. Stop it first."
choose_state_folder
data_conversion=.converting${STATE_DIR##*/.switchmaster}
# A new node would mistake that server's role for its own. A restart skips this query, which can take a second behind NAT.
[ -e "$STATE_DIR/started" ] || [ -z "$(run_id_from ask_node "$SELF")" ] ||
  fail "another server is running at $SELF. Set SWITCHMASTER_ADDRESS to this node's own address."
RUN_DIR=''
ensure_run_folder
trap 'rm -rf "$RUN_DIR"' EXIT
trap 'stop_offline_server; log "terminated before the server started"; exit 0' TERM INT
prepare_start
ensure_run_folder

# The file may not have taken the role, as on a full disk.
configured_master
# shellcheck disable=SC2046 # a directive with several arguments
set -- --daemonize no --$(replica_buffer_limit)
if [ "$REPLY" != "$role_master" ] && [ -n "$role_master" ]; then
  set -- "$@" --replicaof "${role_master%:*}" "${role_master##*:}"
elif [ "$REPLY" != "$role_master" ]; then
  log "WARNING: starting as a replica of $REPLY instead, because that replicaof line cannot be removed"
fi
withhold_priority
start_server "$CONF" "$@" ${priority_original:+--replica-priority 0}
[ -z "$priority_original" ] || restore_priority_after_sync &
watch_disk &
check_until_ok 3 access &
check_until_ok 30 membership &
case $role_verdict in inherit\ *) replace_absent_master "$role_master" & ;; esac
await_exit_or_signal

load_conf "$CONF"
configured_master
role_master=$REPLY
if [ -n "$server_stopping" ]; then
  refresh_password self
  stop_server
else
  refresh_password peers
  report_crash
  if [ -z "$server_stopping" ] && disk_ended_server "$server_exit_code"; then rm -rf "$RUN_DIR" && exec sh "$0" "$CONF"; fi
fi
case $role_master/$server_exit_code/$role_verdict in
  /0/*) write_state master-files "$(list_data_files)" ;;
  /1/* | */1/inherit\ *) report_unloadable_files ;;
esac
exit "$server_exit_code"
