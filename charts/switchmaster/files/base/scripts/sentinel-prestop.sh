#!/bin/sh
# Before a sentinel ends: a failover that it leads comes to its end. A planned one would stand still without it, with its master paused
# and nobody promoted. Never fails, because the pod ends anyway.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
# shellcheck source=/dev/null
. "$SCRIPTS/lib.sh"

# may_lead: succeeds if this sentinel leads a failover, or is too slow to say that it does not.
may_lead() {
  case $(ASK_ERRORS=told near_sentinel SENTINEL MASTER "$MASTER_NAME") in '' | *failover_in_progress*) ;; *) return 1 ;; esac
}

# Whoever looks for a sentinel to ask takes one that sees a quorum (pick-sentinel.sh). It starts with the right number again.
near_sentinel SENTINEL SET "$MASTER_NAME" quorum 99 >/dev/null
# For who has picked it a moment ago, and is about to ask.
sleep 3
over_by=$(($(date +%s) + 30))
while may_lead && [ "$(date +%s)" -lt "$over_by" ]; do sleep 0.2; done
exit 0
