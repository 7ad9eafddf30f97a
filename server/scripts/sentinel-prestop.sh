#!/bin/sh
# Runs before a sentinel stops, and lets it finish a failover that it leads. A switchover would otherwise stall with the master paused
# and no replica promoted. It never fails, because the pod stops anyway.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
. "$SCRIPTS/lib.sh"

# may_lead: succeeds if this sentinel leads a failover, or is too slow to say that it does not.
may_lead() {
  case $(ASK_ERRORS=told ask_self SENTINEL MASTER "$MASTER_NAME") in '' | *failover_in_progress*) ;; *) return 1 ;; esac
}

# pick_sentinel skips a sentinel that sees no quorum. The next start restores the number.
for _ in 1 2 3; do ! expect_ok 'withdraw from failovers' ask_self SENTINEL SET "$MASTER_NAME" quorum 99 || break; done
# A script may have picked this sentinel a moment ago, and be about to send its request.
sleep 3
deadline=$(($(date +%s) + 30))
while may_lead && [ "$(date +%s)" -lt "$deadline" ]; do sleep 0.2; done
exit 0
