# shellcheck shell=sh disable=SC2034,SC2154 # it shares variables with core-startup.sh
# How the supervisor finds the role of a starting node. It applies decide (core-startup.sh) only to a cluster that it can read and that
# the node belongs to. Any other node starts as its file says, as it would without the supervisor.

# The addresses of the data nodes, and whether a sentinel lists this node.
cluster_nodes='' cluster_lists_self=''
# The master in the configuration file, and the one that the server starts with. Each is empty for a master.
role_configured='' role_master=''
# The latest verdict of decide, or "configured REASON" if the file's role applies.
role_verdict=''

# discover_nodes: asks the sentinels, and sets sentinel_facts and the cluster_ variables.
discover_nodes() {
  sentinel_facts=$(gather sentinels)
  cluster_nodes=$(echo "$sentinel_facts" | awk '
    { address = $1 == "replica" ? $2 : $3 == "names" ? $4 : "" }
    address != "" && !seen[address]++ { printf " %s", address }')
  case "$cluster_nodes " in *" $SELF "*) cluster_lists_self=yes ;; *) cluster_lists_self='' cluster_nodes="$cluster_nodes $SELF" ;; esac
  # shellcheck disable=SC2086 # a list of addresses
  set -- $cluster_nodes
  REPLICAS=$#
}

# --- The verdict ---

is_new_node() { [ ! -f "$STATE_DIR/started" ] && ! has_data; }

# sentinel_refusal: succeeds, and prints a reply, if so many sentinels reject the credentials or the name that no majority is left.
sentinel_refusal() {
  echo "$sentinel_facts" | awk -v spare="$((SENTINELS - $(majority)))" -v name="$MASTER_NAME" '
    / unknowing$| refuses .*(AUTH|NOPERM|WRONGPASS|DENIED)/ { sub(/unknowing$/, "does not know " name); reply = $0; count++ }
    END { print reply; exit count <= spare + 0 }'
}

# may_join MASTER-ADDRESS: succeeds if a node that no sentinel lists belongs to that master's cluster.
may_join() {
  [ "$role_configured" != "$1" ] || return 0
  is_new_node || return 1
  # The shipped services name the first master in MASTER, which may be a replica by now. Any other source is the operator's choice.
  [ -z "$role_configured" ] || [ -n "${MASTER:-}" ] || ! node_replies "$role_configured" || return 1
  [ -n "${REDIS_SENTINEL_MASTER_NAME:-}" ] || ! ask_sentinel "$(echo "$sentinel_facts" | awk '$3 == "names" { print $2; exit }')" INFO sentinel | grep -q '^master1:'
}

# update_verdict: sets role_verdict.
update_verdict() {
  local named refusal
  discover_nodes
  role_verdict=$(verdict_of "$sentinel_facts")
  named=${role_verdict#* } && named=${named%% *}
  case $role_verdict in
    board\ *)
      # A master that has lost its files would empty its replicas.
      if refusal=$(sentinel_refusal) && { [ -n "$role_configured" ] || [ "$data_persistence" = none ] || has_data || is_new_node; }; then
        log "WARNING: $refusal. Check REDIS_SENTINEL_MASTER_NAME, REDIS_SENTINEL_USERNAME and REDIS_SENTINEL_PASSWORD"
        role_verdict='configured the sentinels cannot be asked'
      elif is_new_node && { [ "${SWITCHMASTER_NEW_CLUSTER:-}" = true ] || [ "$data_persistence" = none ]; }; then
        role_verdict='configured this is the first start'
      elif [ -n "$role_configured" ] && node_replies "$role_configured"; then
        log_once "following the configured master, which replies, although ${role_verdict#board }"
        role_verdict="follow $role_configured"
      fi
      ;;
    peers\ *)
      # With a mistake in its own address, this node may be that master, and would empty its replicas.
      if [ -z "$cluster_lists_self$role_configured" ] && ! has_data && ! node_replies "$named"; then
        role_verdict="wait the master $named is down, and no sentinel lists $SELF: check SWITCHMASTER_ADDRESS"
      elif [ -n "$cluster_lists_self" ] || may_join "$named"; then
        ask_peers "$named"
      else
        log "WARNING: no sentinel lists $SELF under $MASTER_NAME. Check REDIS_SENTINEL_MASTER_NAME and SWITCHMASTER_ADDRESS." \
          "To replace this node's data with that of $MASTER_NAME, put 'replicaof ${named%:*} ${named##*:}' into $CONF"
        role_verdict="configured it is not known to belong to $MASTER_NAME"
      fi
      ;;
  esac
}

# ask_peers MASTER-ADDRESS: sets role_verdict for a node of that master's cluster. A peer that refuses the supervisor may well accept
# the server, which has its own credentials, so only an empty master waits for it.
ask_peers() {
  local facts refusal
  refresh_password peers
  facts=$(gather 'peers named_connections' | uniq)
  if refusal=$(echo "$facts" | grep -m 1 ' refuses ') && { [ "$1" != "$SELF" ] || has_data; }; then
    log_once "WARNING: cannot compare this node's data, because ${refusal#redis * }. Check REDIS_USERNAME and REDIS_PASSWORD"
    [ "$1" = "$SELF" ] || { role_verdict="follow $1" && return; }
    facts=$(echo "$facts" | sed 's/ refuses .*/ absent/')
  fi
  role_verdict=$(verdict_of "$(printf '%s\n' discovered "$sentinel_facts" 'asked peers' "$facts")" |
    sed 's/ pod\(s\{0,1\}[ ,:]\)/ node\1/g; s/ pod$/ node/')
  case $role_verdict in serve\ *) may_request_failover || role_verdict='wait the failover that this node requested has not finished' ;; esac
}

# check_resync_is_possible: a server that does not find its data starts empty, and overwrites the files. It may only follow a live master.
check_resync_is_possible() {
  case $role_verdict in
    yield\ *) return 0 ;;
    follow\ *) ! node_replies "${role_verdict#* }" || return 0 ;;
  esac
  fail "not started, because the server would be empty, and no master is there for a resync: $data_damage"
}

# choose_role: waits until the server may listen, and sets role_master.
choose_role() {
  configured_master
  role_configured=$REPLY role_master=$REPLY
  reset_startup_timers
  update_board
  while :; do
    update_verdict
    # A failover may have begun between the replies.
    case $role_verdict in serve\ *) update_verdict ;; esac
    ! is_damaged || check_resync_is_possible
    case $role_verdict in
      serve\ *) role_master='' && log "starting as master: ${role_verdict#* }" && return ;;
      follow\ * | inherit\ *) role_master=${role_verdict#* } && log "starting as a replica of $role_master" && return ;;
      configured\ *) log "starting as configured: ${role_verdict#* }" && return ;;
      yield\ *) request_failover "${role_verdict#* }" ;;
      *)
        log_once "WAITING: ${role_verdict#* }"
        case $role_verdict in board\ *) startup_named_since=$(date +%s) ;; esac
        ;;
    esac
    show_board_to_sentinels
    await_next_verdict
  done
}
