#!/bin/sh
# Before a redis pod ends: a replica makes sure that it is not promoted, and a master hands over. Never fails, because the pod ends anyway.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib gather links pick-sentinel named-master switchover preflight writes retire; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done
# Into the container's log, where somebody will look for it.
output=${PRESTOP_OUTPUT:-/proc/1/fd/1}
if [ "$output" != - ] && (: >>"$output") 2>/dev/null; then exec >>"$output" 2>&1; fi

# Of the minute that the pod has (terminationGracePeriodSeconds), what comes after a switchover that fails takes up to 20 seconds:
# the last writes (retire.sh), and Redis' own end (shutdown-timeout).
# shellcheck disable=SC2034 # for switchover.sh
over_by=$(($(date +%s) + 35))
# A master that is busy for a moment must not be taken for a replica. A pod without a server refuses the connection at once.
role=''
for _ in 1 2 3; do
  [ -n "$role" ] || role=$(ASK_TIMEOUT=4 near_redis ROLE | head -n 1)
  case $role in BUSY*) role='' && sleep 2 ;; esac
done
[ -n "$role" ] || log "no switchover: the local server did not reply to ROLE"
# A cluster that hibernates wakes with the same master, so none of its pods may wait for another.
if [ "$(setting hibernate false)" != true ]; then
  # For a master, this applies once it is a replica of its successor.
  [ -z "$role" ] || near_redis CONFIG SET replica-priority 0 >/dev/null
  if [ "$role" = slave ]; then
    step_aside
    # A failover may have chosen it before.
    role=$(near_redis ROLE | head -n 1)
  fi
fi
[ "$role" != master ] || retire
exit 0
