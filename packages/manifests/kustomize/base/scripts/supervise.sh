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

# The service manager allows a minute, and after a failed switchover the server needs up to 20 s to stop.
SWITCHOVER_SECONDS=35

CONF=${1:-}
SELF=${SWITCHMASTER_ADDRESS:-}
MASTER_NAME=${REDIS_SENTINEL_MASTER_NAME:-mymaster}
# The scripts derive their own waits from these two. They request failovers, so they do not depend on the sentinels' values.
DOWN_AFTER_MS=2500 FAILOVER_TIMEOUT_MS=10000

# The addresses of the sentinels and of the data nodes, whether a sentinel lists this node, and the sentinels' latest facts.
cluster_sentinels='' cluster_nodes='' cluster_lists_self='' cluster_facts=''

# --- The rest of the platform ---

# shellcheck disable=SC2317 # the libraries call it
sentinel_names() { echo "$cluster_sentinels"; }
redis_names() { echo "$cluster_nodes"; }
address_of() { echo "$1"; }
setting() { echo "$2"; }

# The announced address may not lead back to this machine.
ask_redis() { if [ "$1" != "$SELF" ]; then ask_node "$@"; else shift && ask_node "$host_address" "$@"; fi; }

# The files can have any name here.
has_data() {
  local file
  for file in 'dbfilename dump.rdb' 'appendfilename appendonly.aof' 'appenddirname appendonlydir'; do
    conf_value "${file% *}" "${file#* }"
    [ ! -e "$DATA_DIR/$REPLY" ] || return 0
  done
  return 1
}

# No monitor records when the server was last alive. So every replica that was connected and has not restarted counts as newer,
# unless record_saved_time shows otherwise.
seconds_away() { echo -3; }

# record_saved_time: after the server's exit, records until when its files certainly have every write. An AOF lags by up to 2 s.
record_saved_time() {
  local aof rdb
  aof=$(aof_time) rdb=$(rdb_time)
  gather_stale_before=$(((aof > rdb ? aof : rdb) - 3))
  echo "$gather_stale_before" >"$STATE_DIR/saved-until"
}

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

read_settings() {
  local entry
  { [ -f "$CONF" ] && [ -r "$CONF" ] && [ -w "$CONF" ]; } || fail "$CONF must be a readable and writable file, because it stores the node's role."
  command -v "$SERVER" >/dev/null || fail 'found no redis-server or valkey-server. Put it on the PATH, or set SWITCHMASTER_SERVER.'
  command -v "$CLI" >/dev/null || fail 'found no redis-cli or valkey-cli. Put it on the PATH, or set SWITCHMASTER_CLI.'
  load_conf "$CONF"
  use_conf 6379
  conf_value dir .
  DATA_DIR=$REPLY STATE_DIR=$REPLY/.switchmaster
  [ -d "$DATA_DIR" ] || fail "the data folder $DATA_DIR does not exist."
  conf_value requirepass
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

# set_directive NAME [VALUE]: replaces or removes its lines. Appending would not do: after "replicaof HOST PORT", the line
# "replicaof no one" makes a server replicate from itself.
set_directive() {
  local file
  file=$(readlink -f "$CONF")
  {
    cp -p "$file" "$file.new" && awk -v name="$1" -v value="${2:-}" '
      { directive = tolower($1); sub(/slave/, "replica", directive) }
      directive != name
      END { if (value != "") print name, value }' "$file" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"
  } || fail "cannot replace $file. Its folder must be writable."
  load_conf "$CONF"
  conf_value "$1"
  [ "$REPLY" = "${2:-}" ] || fail "remove $1 from the files that $CONF includes."
}

# --- Starting ---

# discover_nodes: asks the sentinels, and sets the cluster_ variables.
discover_nodes() {
  cluster_facts=$(gather sentinels)
  cluster_nodes=$(echo "$cluster_facts" | awk '
    { address = $1 == "replica" ? $2 : $3 == "names" ? $4 : "" }
    address != "" && !seen[address]++ { printf " %s", address }')
  case "$cluster_nodes " in *" $SELF "*) cluster_lists_self=yes ;; *) cluster_lists_self='' cluster_nodes="$cluster_nodes $SELF" ;; esac
  # shellcheck disable=SC2086 # a list of addresses
  set -- $cluster_nodes
  REPLICAS=$#
}

# current_verdict CONFIGURED-MASTER: prints that of decide, or "configured REASON" if the file's role applies.
current_verdict() {
  local verdict
  discover_nodes
  verdict=$(verdict_of "$cluster_facts$NEWLINE$(echo 'asked peers' && gather peers)" | sed 's/ pod\(s\{0,1\}[ ,:]\)/ node\1/g; s/ pod$/ node/')
  case $verdict in
    board\ *)
      if [ ! -f "$STATE_DIR/started" ] && ! has_data; then
        verdict='configured this is the first start'
      elif [ -n "$1" ] && node_replies "$1"; then
        verdict="configured its master replies, although ${verdict#board }"
      fi
      ;;
    follow\ * | inherit\ *)
      # With a mistake in its own address, a master would become a replica of itself.
      [ -n "$cluster_lists_self" ] || [ "${verdict#* }" = "$1" ] || node_replies "${verdict#* }" ||
        verdict="wait the master ${verdict#* } is down, and no sentinel lists $SELF: check SWITCHMASTER_ADDRESS"
      ;;
    serve\ *) may_request_failover || verdict='wait the failover that this node requested has not finished' ;;
  esac
  echo "$verdict"
}

# choose_role: waits until the server may listen, and saves its role in the configuration file.
choose_role() {
  local configured='' verdict master deadline
  conf_value replicaof 'no one'
  case $REPLY in [Nn][Oo]\ [Oo][Nn][Ee]) ;; *) configured=${REPLY%% *}:${REPLY##* } ;; esac
  reset_startup_timers
  read_line "$STATE_DIR/saved-until"
  gather_stale_before=$REPLY
  deadline=$((startup_named_since + startup_await_seconds + 3))
  while :; do
    verdict=$(current_verdict "$configured")
    # A failover may have begun between the replies.
    case $verdict in serve\ *) verdict=$(current_verdict "$configured") ;; esac
    case $verdict in
      serve\ *) master='' && log "starting as master: ${verdict#* }" && break ;;
      follow\ * | inherit\ *) master=${verdict#* } && log "starting as a replica of $master" && break ;;
      configured\ *) log "starting as configured: ${verdict#* }" && return ;;
      yield\ *) request_failover "${verdict#* }" ;;
      *)
        # A former master waits without a limit if it would contradict the sentinels, or empty the replicas.
        if [ "$(date +%s)" -ge "$deadline" ] && { [ -n "$configured" ] || { [ "${verdict%% *}" = board ] && has_data; }; }; then
          log "WARNING: starting as configured after $startup_await_seconds s, although ${verdict#* }"
          return
        fi
        log_once "WAITING: ${verdict#* }"
        case $verdict in board\ *) startup_named_since=$(date +%s) ;; esac
        ;;
    esac
    sleep 0.3
  done
  [ "$master" != "$configured" ] || return 0
  if [ -n "$master" ]; then set_directive replicaof "${master%:*} ${master##*:}"; else set_directive replicaof; fi
}

# check_membership: a first start does not wait for the sentinels, so a mistake in the settings would show only after a crash.
check_membership() {
  local seconds=0
  while [ "$((seconds += 1))" -le 30 ]; do
    sleep 1
    kill -0 "$server_pid" 2>/dev/null || return 0
  done
  discover_nodes
  if [ -z "$(named_master)" ]; then
    log "WARNING: no majority of the sentinels reports $MASTER_NAME. Check REDIS_SENTINELS and REDIS_SENTINEL_*:$NEWLINE$cluster_facts"
  elif [ -z "$cluster_lists_self" ]; then
    log "WARNING: no sentinel lists $SELF. Check SWITCHMASTER_ADDRESS:$NEWLINE$cluster_facts"
  fi
  case $(redis_fact "$SELF") in *' refuses '*) log 'WARNING: the server refuses the supervisor. Check REDIS_USERNAME and REDIS_PASSWORD' ;; esac
}

# --- Stopping ---
# A stopping node withdraws from promotion and may refuse writes. A failover can save those settings in the configuration file.

# remember_settings: records "NAME VALUE-WHILE-STOPPING VALUE-BEFORE" for each.
remember_settings() {
  local priority lag
  load_conf "$CONF"
  conf_value replica-priority 100
  priority=$REPLY
  conf_value min-replicas-max-lag || conf_value min-slaves-max-lag 10
  lag=$REPLY
  conf_value min-replicas-to-write || conf_value min-slaves-to-write 0
  write_state stopping "replica-priority 0 $priority${NEWLINE}min-replicas-max-lag 3 $lag${NEWLINE}min-replicas-to-write 1000 $REPLY"
}

restore_settings() {
  local name temporary original
  [ -f "$STATE_DIR/stopping" ] || return 0
  load_conf "$CONF"
  while read -r name temporary original; do
    conf_value "$name"
    [ "$REPLY" != "$temporary" ] || [ "$original" = "$temporary" ] || set_directive "$name" "$original"
  done <"$STATE_DIR/stopping"
  rm -f "$STATE_DIR/stopping"
}

stop_server() {
  # A second signal stops the server without waiting for the switchover.
  trap 'kill $server_pid 2>/dev/null' TERM INT
  if remember_settings; then
    discover_nodes
    prepare_shutdown "$SWITCHOVER_SECONDS"
  else
    log "no switchover: cannot write to $STATE_DIR"
  fi
  record_aof_before_stop
  kill "$server_pid" 2>/dev/null
}

[ $# = 1 ] || fail 'usage: supervise.sh /path/to/redis.conf'
read_settings
! node_replies "$host_address" || fail "a server is already running at $host_address. Stop it first."
RUN_DIR=$(mktemp -d) || fail 'cannot create a temporary folder. Set TMPDIR.'
trap 'rm -rf "$RUN_DIR"' EXIT
trap 'stop_offline_server; log "terminated before the server started"; exit 0' TERM INT
mkdir -p "$STATE_DIR" || fail "cannot write to $DATA_DIR."
restore_settings
# This can take long, and the role must be decided just before the server listens.
convert_persistence "$CONF" || exit 1
choose_role
touch "$STATE_DIR/started"
rm -f "$STATE_DIR/saved-until"

start_server "$CONF" --daemonize no
trap 'server_stopping=yes' TERM INT
check_membership &
[ -n "$server_stopping" ] || wait "$server_pid"
server_exit_code=$?
if [ -n "$server_stopping" ]; then
  stop_server
  await_server_exit
  record_saved_time
  restore_settings
else
  record_saved_time
  report_crash
fi
exit "$server_exit_code"
