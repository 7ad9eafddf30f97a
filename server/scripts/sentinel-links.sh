# shellcheck shell=sh
# Prevents a busy loop in the sentinels. While a Service has no pod, its address replies with an ICMP error. The kernel keeps that error
# on a sentinel's socket even if the connection then succeeds, and the sentinel's event loop spins. So every pod closes the sentinels'
# connections once, some seconds after it becomes reachable. They reconnect at once. Needs core-discovery.sh.

# server_is_running: SERVER_PID is set by the monitor scripts.
server_is_running() { kill -0 "$SERVER_PID" 2>/dev/null; }

# refresh_sentinel_links: must run in the background, because in some networks a pod never reaches itself through its Service.
refresh_sentinel_links() {
  until service_reaches_self; do
    server_is_running || return 0
    sleep 1
  done
  sleep "$(setting cure-after-seconds 10)"
  while await_own_second && server_is_running; do
    if ! is_switchover_target && ! has_child && close_sentinel_links; then return; fi
  done
}

# service_reaches_self: succeeds if the server behind this pod's Service is the one in this pod.
service_reaches_self() {
  local run_id
  run_id=$(run_id_from ask_self)
  [ -n "$run_id" ] && [ "$run_id" = "$(run_id_from ask_service "$SELF")" ]
}

# await_own_second: waits for the start of this pod's second. A sentinel does not promote a replica during the 0.1 s that it takes to
# reconnect. If replicas that started together were disconnected together, it would abort a failover.
await_own_second() {
  while is_own_second; do sleep 0.2; done
  until is_own_second; do sleep 0.2; done
}

is_own_second() { [ $(($(date +%s) % 3)) -eq $((${SELF##*-} % 3)) ]; }

# is_switchover_target: succeeds while switchmaster.sh switches over to this pod.
is_switchover_target() { [ "$SELF_KIND" = redis ] && [ "$(ask_self CONFIG GET replica-priority | tail -n 1)" = 1 ]; }

# has_child: up to Redis 7.0, a fork keeps closed connections open. The sentinels would get no reply on them, and fail over.
has_child() { ask_self INFO persistence | grep -qE '^(rdb_bgsave|aof_rewrite)_in_progress:1'; }

close_sentinel_links() {
  local ids id
  ids=$(ask_self CLIENT LIST) || return
  ids=$(printf '%s\n' "$ids" | sentinel_links)
  [ -n "$ids" ] || return 0
  for id in $ids; do echo "CLIENT KILL ID $id"; done | expect_ok "close the sentinels' connections" ask_self || return
  log "closed $(echo "$ids" | wc -l) sentinel connections once after startup, to prevent a busy loop in Sentinel"
}

# sentinel_links: reads CLIENT LIST, prints the ids of the sentinels' connections.
sentinel_links() {
  awk '/ name=sentinel-[0-9a-f]+-(cmd|pubsub) / { sub(/^id=/, "", $1); print $1 }'
}
