# shellcheck shell=sh disable=SC2154 # the other libraries declare the variables
# The checks that run beside a started server, and report settings with which the supervisor cannot work.

# access_problem: prints why the supervisor could not prepare this server's stop, if there is a reason.
access_problem() {
  local reply
  reply=$(ASK_TIMEOUT=5 ASK_ERRORS=told ask_redis "$SELF" CONFIG GET replica-priority | head -n 1)
  case $reply in
    replica-priority | LOADING*) ;;
    *) echo "the server refuses the supervisor (${reply:-no reply}). Check REDIS_USERNAME and REDIS_PASSWORD, and allow CONFIG" ;;
  esac
}

membership_problem() {
  discover_nodes
  if [ -z "$(named_master)" ]; then
    echo "no majority of the sentinels reports $MASTER_NAME. Check REDIS_SENTINELS and REDIS_SENTINEL_*:$NEWLINE$sentinel_facts"
  elif [ -z "$cluster_lists_self" ]; then
    echo "no sentinel lists $SELF under $MASTER_NAME. Check SWITCHMASTER_ADDRESS and REDIS_SENTINEL_MASTER_NAME:$NEWLINE$sentinel_facts"
  fi
}

# check_until_ok SECONDS SUBJECT: runs SUBJECT_problem after that time, and again until it prints nothing. A mistake in the settings
# would otherwise show only at the next stop or crash.
check_until_ok() {
  local seconds="$1" problem has_warned=''
  while sleep_while_running "$seconds"; do
    reload_credentials
    problem=$("$2_problem")
    [ -n "$problem" ] || { [ -z "$has_warned" ] || log "the $2 check now passes"; return; }
    kill -0 "$server_pid" 2>/dev/null || return 0
    log_once "WARNING: $problem"
    seconds=30 has_warned=yes
  done
}
