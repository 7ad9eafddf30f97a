#!/bin/sh
# Runs before a redis pod stops: a replica makes sure that it is not promoted, and a master switches over. It never fails, because the
# pod stops anyway.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/core-discovery.sh"
. "$SCRIPTS/core-data.sh"
. "$SCRIPTS/core-switchover.sh"

# Kubernetes discards a hook's output, so it goes to the container's log.
output=${PRESTOP_OUTPUT:-/proc/1/fd/1}
if [ "$output" != - ] && (: >>"$output") 2>/dev/null; then exec >>"$output" 2>&1; fi

# The pod has a minute (terminationGracePeriodSeconds). After a failed switchover, it needs up to 20 seconds to hand over the last
# writes and to shut Redis down (shutdown-timeout).
prepare_shutdown 35
! is_spare "$SELF" || : >"$STATE_DIR/removed"
track_source_before_stop
exit 0
