# shellcheck shell=sh
# What a pod does before its server starts: it checks its environment, shows its state on a board, and asks the other pods.
# Needs core-discovery.sh and redis-conf.sh. A redis pod also needs core-data.sh and own-settings.sh.

. "$SCRIPTS/core-startup.sh"
. "$SCRIPTS/credentials.sh"
. "$SCRIPTS/pod-users.sh"
. "$SCRIPTS/etc-hosts.sh"
. "$SCRIPTS/placement.sh"

# The process of the board, and the logged reason that it holds.
board_pid='' board_written=''
# The latest verdict of decide (core-startup.sh).
bootstrap_verdict=''

# --- The environment ---

# check_environment: exits with an error if something that a server needs is missing or invalid. It waits for missing Secrets.
check_environment() {
  local time
  mkdir -p "$RUN_DIR" "$STATE_DIR" || exit_with_error "cannot write to $DATA_DIR or $RUN_DIR. Check that the volume is mounted and writable for user $(id -u)."
  [ -n "$SERVER" ] || exit_with_error "this image has neither redis-server nor valkey-server on its PATH. Use redis:7.0 or later, or valkey/valkey:8."
  [ -n "$CLI" ] || exit_with_error "this image has neither redis-cli nor valkey-cli on its PATH. Use redis:7.0 or later, or valkey/valkey:8."
  case $("$SERVER" --version 2>/dev/null) in
    *' v='[1-5].* | *' v=6.0.'*) exit_with_error "the server of this image is older than Redis 6.2. Use redis:7.0 or later, or valkey/valkey:8." ;;
  esac
  { is_whole_number "$REPLICAS" && [ "$REPLICAS" -ge 1 ]; } ||
    exit_with_error "the setting replicas is '$REPLICAS'. Set it to the number of redis pods, at least 1."
  count_pods
  read_line "$CONFIG_DIR/redis-pods"
  [ "${REPLY:-$REPLICAS}" = "$REPLICAS" ] ||
    exit_with_error "redis-pods in the ConfigMap redis-switches is '$REPLY'. Set it to the number of redis pods, 1 to 10, and create a Service for each."
  { is_whole_number "$SENTINELS" && [ "$SENTINELS" -ge 3 ] && [ $((SENTINELS % 2)) -eq 1 ]; } ||
    exit_with_error "the setting sentinels is '$SENTINELS'. It must be odd and at least 3, so that a majority remains when one sentinel is down."
  for time in down-after-ms failover-timeout-ms; do
    is_whole_number "$(setting $time 1000)" || exit_with_error "the setting $time is '$(setting $time '')'. Set it to a number of milliseconds."
  done
  case $ANNOUNCE in
    clusterip | hostnames) ;;
    *) exit_with_error "ANNOUNCE is '$ANNOUNCE'. Set it to clusterip or hostnames." ;;
  esac
  check_cpu_limit
  check_addresses
  copy_secrets
  check_external
}

check_addresses() {
  local missing='' name
  for name in $(redis_names) $(sentinel_names); do
    [ -n "$(host_of "$name")" ] || missing="$missing ${PREFIX}$name"
  done
  # A container gets the variables of the Services that exist when it is created, so the next one will have them.
  [ -z "$missing" ] || exit_with_error "the environment has no variables for the Services$missing. Create the Services; the container sees them after its next restart."
}

# check_external: the settings redis-0-external and so on replace the Services' addresses, which clients outside Kubernetes cannot
# reach. They must be set for all pods or for none, and require passwords, because nothing else guards the data then.
check_external() {
  local name external host key
  [ -n "$(cat "$CONFIG_DIR"/*-external 2>/dev/null)" ] || return 0
  for name in $(redis_names) $(sentinel_names); do
    external=$(setting "$name-external" '')
    host=${external%:*}
    # Services that have no pod yet are there to be scaled up to.
    if [ -z "$external" ] && [ "$name" != "$SELF" ] && is_spare "$name"; then continue; fi
    if [ -z "$host" ] || [ "$host" = "$external" ] || ! is_whole_number "${external##*:}"; then
      exit_with_error "the setting $name-external is '$external'. Set it for all pods or for none, as an address and a port such as 203.0.113.10:6379."
    fi
    case $host in
      *:*) ;;
      *[!0-9.]*) [ "$ANNOUNCE" = hostnames ] || exit_with_error "the setting $name-external is '$external'. A host name requires the hostnames component." ;;
    esac
  done
  for key in password sentinel-password; do
    [ -n "$(read_secret "$key")" ] || exit_with_error "the *-external settings expose the cluster, but the Secret redis-auth has an empty $key. Set a password."
  done
}

# why_address_is_outdated ADDRESS: succeeds, and prints why, if the address leads to a pod that now announces another one, because the
# settings have changed since the other pods started. Sentinels that knew a server by two addresses would make it a replica of itself.
why_address_is_outdated() {
  local run_id name
  [ -z "$(name_of "$1")" ] || return 1
  run_id=$(run_id_from ask_node "$1")
  for name in $(redis_names); do
    if [ "$1" = "$(host_of "$name"):$(port_of "$name")" ] || { [ -n "$run_id" ] && [ "$run_id" = "$(run_id_from ask_redis "$name")" ]; }; then
      echo "the running pods know $name as $1, but its address is now $(address_of "$name"): hibernate the cluster, then wake it"
      return 0
    fi
  done
  return 1
}

# --- The board ---
# The board is a second, empty Redis server, on which a pod that must not listen yet shows what data it has. Sentinels without state
# read the boards to choose a master. It has its own port, because any server on the real port would be taken for the master, and an
# empty master wipes its replicas. core-copies.sh describes its fact.

start_board() {
  local folder secret
  [ -z "$board_pid" ] || return 0
  folder=$RUN_DIR/board
  mkdir -p "$folder"
  # The file holds the password.
  (umask 077 && : >"$folder/board.conf")
  {
    echo "dir $folder"
    listen_settings "$(board_port_of "$SELF")"
    printf 'save ""\nappendonly no\nmaxclients 64\nlogfile %s/log\n' "$folder"
    settings | grep -i '^ *bind '
    secret=$(read_secret password)
    [ -z "$secret" ] || printf 'requirepass %s\n' "$(quoted "$secret")"
  } >"$folder/board.conf"
  "$SERVER" "$folder/board.conf" >/dev/null 2>&1 &
  board_pid=$!
}

# show_board: also shows why the pod waits, for status.sh.
# shellcheck disable=SC2154 # core.sh declares last_logged
show_board() {
  start_board
  wait_is_brief || show_board_to_sentinels
  [ "$board_written" != "$last_logged" ] || return 0
  [ "$(ask_node "127.0.0.1:$(board_port_of "$SELF")" MSET board "$board_text" reason "$last_logged")" != OK ] || board_written=$last_logged
}

role_of_complete_copy() { if [ -f "$STATE_DIR/removed" ]; then echo incomplete; else echo data; fi; }

stop_board() {
  [ -n "$board_pid" ] || return 0
  kill "$board_pid" 2>/dev/null
  wait "$board_pid" 2>/dev/null
  board_pid=''
  board_written=''
}

# gather_boards: is the group "boards" of gather.
gather_boards() {
  local name
  for name in $(redis_names); do { [ -n "${WITHOUT_SPARES:-}" ] && is_spare "$name"; } || start_request board_fact "$name"; done
}

board_fact() {
  local seen
  seen=$(ask_node "$(host_of "$1"):$(board_port_of "$1")" GET board)
  case $seen in
    data\ * | incomplete\ * | damaged\ * | blank\ *) echo "board $1 $(address_of "$1") $seen" ;;
    *) echo "board $1 $(address_of "$1") silent" ;;
  esac
}

# --- The role of a redis pod ---

# update_verdict [everywhere]: asks the sentinels, then the other redis pods, and sets bootstrap_verdict. The redis pods come last,
# because a replica is master a second before the sentinels report it. A pod with data starts only with proven credentials. An empty
# one cannot be promoted, and becomes master only on the replies of its peers.
update_verdict() {
  local reason named
  sentinel_facts=$(gather sentinels)
  bootstrap_verdict=$(verdict_of "$sentinel_facts")
  case $bootstrap_verdict in peers\ *) ;; *) return 0 ;; esac
  named=${bootstrap_verdict#* } && named=${named%% *}
  update_trial "$(peer_facts "$sentinel_facts" "${1:-}"; [ -n "$(name_of "$named")" ] || ! node_replies "$named" || echo "replies $named")"
  bootstrap_verdict=$(verdict_of "$sentinel_facts
$trial_facts")
  case $bootstrap_verdict in
    follow\ * | inherit\ * | serve\ *) if has_data && reason=$(why_unproven "$startup_await_seconds"); then bootstrap_verdict="wait $reason"; fi ;;
  esac
}

# confirm_verdict: asks again before a pod starts as master. A failover may have happened between the replies, or may be running at
# this pod's own request. An empty pod asks everywhere, because it would wipe even replicas that no sentinel knows.
confirm_verdict() {
  if ! may_request_failover; then
    bootstrap_verdict='wait the failover that this pod requested has not finished'
  elif has_data; then
    update_verdict
  else
    update_verdict everywhere
  fi
}

# peer_facts SENTINEL-FACTS [everywhere]: skips the spare pods unless a sentinel knows one. A Service without a pod is silent for the
# whole timeout, and a pod that no sentinel knows can be neither master nor promoted. It also reads the boards, because all pods wait
# at a cold start.
peer_facts() (
  echo 'asked peers'
  [ -n "$2" ] || echo "$1" | sentinels_know_other_nodes || export WITHOUT_SPARES=yes
  gather 'peers boards'
)

# sentinels_know_other_nodes: reads their facts, and succeeds if one of them knows a server that is not a configured pod.
sentinels_know_other_nodes() {
  local name
  CONFIGURED=$(for name in $(redis_names); do is_spare "$name" || address_of "$name"; done) awk '
    BEGIN { for (n = split(ENVIRON["CONFIGURED"], address); n; n--) configured[address[n]] }
    { server = $1 == "replica" ? $2 : $3 == "names" ? $4 : "" }
    server != "" && !(server in configured) { other = 1 }
    END { exit !other }'
}
