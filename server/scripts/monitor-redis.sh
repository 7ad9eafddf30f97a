#!/bin/sh
# Runs beside a Redis server, and keeps its readiness, priority, role and credentials correct. The steps are in redis-state.sh.
# Usage: monitor-redis.sh SERVER-PID REDIS-PODS, the number of pods for which the server was configured.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/core-data.sh"
. "$SCRIPTS/core-switchover.sh"
. "$SCRIPTS/credentials.sh"
. "$SCRIPTS/pod-users.sh"
. "$SCRIPTS/own-settings.sh"
. "$SCRIPTS/sentinel-links.sh"
. "$SCRIPTS/redis-state.sh"

SERVER_PID=$1
monitor_pod_count=${2:-$REPLICAS}
settings_recorded=''

# The liveness probe reads this.
echo "$SERVER_PID" >"$RUN_DIR/server-pid"
refresh_sentinel_links &
while server_is_running; do
  await_next_poll
  monitor_polls=$((monitor_polls + 1))
  monitor_now=$(date +%s)
  rotate_passwords
  renew_certificate
  poll_server
  track_resync
  track_replica_loss
  [ "$node_role" != slave ] || finish_demotion
  write_readiness
  if [ -z "$node_role" ] || [ "$node_loading" != 0 ]; then continue; fi
  [ ! -f "$STATE_DIR/loading" ] || rm -f "$STATE_DIR/loading"
  [ -n "$settings_recorded" ] || { remember_settings; settings_recorded=yes; }
  apply_scale
  forbid_promotion_if_stale
  [ -n "$monitor_eligible" ] || allow_promotion_if_synced
  record_synced
  is_starting || repair_role
done
