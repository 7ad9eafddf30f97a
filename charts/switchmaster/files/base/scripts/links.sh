# shellcheck shell=sh
# Cures the sentinels of a busy loop. While a Service has no pod, its address answers with an ICMP error; the kernel keeps
# that with the sentinels' socket even when the connection succeeds after all, and from then on their event loop spins.
# Once this pod can be reached under its own address, and some seconds later, all connections that sentinels have to it
# are closed once; they open clean ones at once.

# sentinel_links: reads CLIENT LIST, prints the ids of the sentinels' connections.
sentinel_links() {
  awk '/ name=sentinel-[0-9a-f]+-(cmd|pubsub) / { sub(/^id=/, "", $1); print $1 }'
}

# own_run_id ASK...: the run id of the server that answers to the command.
own_run_id() { "$@" INFO server | awk -F: '/^run_id:/ { sub(/\r$/, ""); print $2 }'; }

# reaches_itself KIND: is the server behind the announced address the one in this pod?
reaches_itself() {
  case $1 in redis) own_key=password ;; *) own_key=sentinel-password ;; esac
  near=$(own_run_id "near_$1")
  [ -n "$near" ] && [ "$near" = "$(own_run_id by_service "$own_key" "$SELF")" ]
}

# cut_links KIND
cut_links() {
  ids=$("near_$1" CLIENT LIST | sentinel_links)
  [ -n "$ids" ] || return 0
  for id in $ids; do echo "CLIENT KILL ID $id"; done | "near_$1" >/dev/null
  log "closed $(echo "$ids" | wc -l) sentinel connections once after startup, to prevent a busy loop in Sentinel"
}

# await_own_second: the beginning of it. A sentinel passes over a replica that it has no connection to, for the tenth of a second that a
# new one takes. Replicas that have started together would be passed over together, and the failover given up.
await_own_second() {
  while is_own_second; do sleep 0.2; done
  until is_own_second; do sleep 0.2; done
}

is_own_second() { [ $(($(date +%s) % 3)) -eq $((${SELF##*-} % 3)) ]; }

# is_chosen KIND: for a switchover that is under way (promote.sh).
is_chosen() { [ "$1" = redis ] && [ "$(near_redis CONFIG GET replica-priority | tail -n 1)" = 1 ]; }

# cure KIND: to be run beside the rest, for there are networks in which no pod reaches itself by its Service.
cure() {
  until reaches_itself "$1"; do
    lives || return 0
    sleep 1
  done
  sleep "$(setting cure-after-seconds 10)"
  await_own_second
  while is_chosen "$1"; do await_own_second; done
  ! lives || cut_links "$1"
}
