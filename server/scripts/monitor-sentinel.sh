#!/bin/sh
# Runs beside a sentinel. It tunes the sentinel's timing once, and then applies changed credentials, forgets removed pods, and restarts
# a sentinel that reports the wrong master.
# Usage: monitor-sentinel.sh SERVER-PID
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/credentials.sh"
. "$SCRIPTS/pod-users.sh"
. "$SCRIPTS/sentinel-links.sh"
. "$SCRIPTS/sentinel-state.sh"

SERVER_PID=$1

# shorten_periods: sets two periods that a configuration file cannot hold. hook-listener.sh shortens that of INFO.
# - down-after counts from the first unanswered PING. Two per second instead of one detect a failure a quarter of a second sooner.
# - A connection that is opened while a pod is replaced may never complete, and is retried only after 15 seconds. Until then, the
#   sentinel could neither promote nor reconfigure that pod.
shorten_periods() {
  until [ "$(ask_self SENTINEL DEBUG PING-PERIOD 500 MIN-LINK-RECONNECT-PERIOD 2000)" = OK ]; do
    server_is_running || exit 0
    sleep 0.2
  done
}

# has_heard_master: succeeds once the master has replied to INFO. Until then, info-refresh is 0.
has_heard_master() {
  ask_self SENTINEL MASTER "$MASTER_NAME" | awk 'found { exit !($1 > 0) } $0 == "info-refresh" { found = 1 } END { if (!found) exit 1 }'
}

# apply_down_after: replaces the longer down-after that the sentinel starts with. After a full outage, the master starts only when a
# majority of the sentinels reports it. A sentinel that started sooner would otherwise begin a failover just as the master returns.
apply_down_after() {
  local began
  began=$(date +%s)
  until has_heard_master || [ $(($(date +%s) - began)) -ge "$PATIENCE_SECONDS" ]; do
    server_is_running || exit 0
    sleep 0.5
  done
  until [ "$(ask_self SENTINEL SET "$MASTER_NAME" down-after-milliseconds "$DOWN_AFTER_MS")" = OK ]; do
    server_is_running || exit 0
    sleep 0.2
  done
}

# Redis 6.2 has no SENTINEL DEBUG, so its sentinels keep their default periods.
is_redis_6 || shorten_periods
apply_down_after
refresh_sentinel_links &
rounds_until_check=10
while server_is_running; do
  count_pods
  rotate_passwords
  renew_certificate
  if is_locked_out; then
    log 'restarting: the redis pods refuse the credentials that this sentinel started with, and accept those in the Secrets'
    ask_self SHUTDOWN
  fi
  forget_removed_pods
  rounds_until_check=$((rounds_until_check - 1))
  if [ "$rounds_until_check" -eq 0 ]; then
    restart_if_outvoted
    # The check runs once a minute, and sooner if a finding needs confirmation.
    if [ -z "$sentinel_outvoted_by" ]; then rounds_until_check=20; else rounds_until_check=5; fi
  fi
  sleep 3
done
