#!/bin/sh
# alive.sh PORT: the process answers, whatever it says. Never asks whether others live: killing this one cures no other.
set -u
# shellcheck source=common.sh
. "${SCRIPTS:-/scripts}/common.sh"

# On a node that is short of CPU a reply takes seconds, and a restart would add to the load.
[ -n "$(ASK_TIMEOUT=10 asks "$POD_IP" "$1" PING)" ]
