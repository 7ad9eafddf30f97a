#!/bin/sh
# Usage: backup.sh FOLDER
#
# Copies the data of a replica that is in sync into FOLDER, as redis-TIME.rdb, and keeps the last KEEP backups (default 14).
# It reads the same variables as the supervisor, and the TLS settings from redis.conf beside this script.
# shellcheck source-path=SCRIPTDIR disable=SC2034,SC3043 # the libraries use the variables, and local too
set -u
umask 077
HERE=$(dirname "$0")
LOG_NAME=backup
. "$HERE/scripts/core.sh"
. "$HERE/scripts/host.sh"
. "$HERE/scripts/core-discovery.sh"

FOLDER=${1:-}
KEEP=${KEEP:-14}
MASTER_NAME=${REDIS_SENTINEL_MASTER_NAME:-mymaster}
# This job is not urgent, so a busy server gets time to reply.
ASK_TIMEOUT=5

fail() {
  log "ERROR: no backup: $*"
  exit 1
}

sentinel_names() {
  printf '%s\n' "${REDIS_SENTINELS:-}" | tr ', ' '\n' | sed -E '/^$/d; /:[0-9]+$/!s/$/:26379/' | tr -d '[]'
}

# backups: prints their paths, the newest first.
backups() { find "$FOLDER/" -maxdepth 1 -name 'redis-*.rdb' | LC_ALL=C sort -r; }

# replica_in_sync MASTER: prints a replica that has everything that the master has now. A copy from the master would cost it memory
# and time, and the sentinels would remember this job as a replica.
replica_in_sync() {
  local info position replica
  info=$(replication_of "$1")
  case $info in *role:master*) ;; *) return 1 ;; esac
  position=$(echo "$info" | replication_position)
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    for replica in $(echo "$info" | online_replicas | awk '$1 != "goal" { print $1 }'); do
      replication_of "$replica" | awk -v id="${position% *}" -v offset="${position#* }" "$READ_INFO"'
        END { exit !(info["master_link_status"] == "up" && info["master_replid"] == id && info["slave_repl_offset"] + 0 >= offset + 0) }' &&
        echo "$replica" && return
    done
    sleep 0.5
  done
  return 1
}

[ -n "$FOLDER" ] || fail 'name the folder, as in backup.sh /var/backups/switchmaster.'
case $KEEP in 0* | *[!0-9]*) fail "KEEP is '$KEEP'. Set it to the number of backups to keep, at least 1." ;; esac
SENTINELS=$(sentinel_names | wc -l)
[ "$SENTINELS" -gt 0 ] || fail 'set REDIS_SENTINELS to all sentinels.'
find_program valkey-check-rdb redis-check-rdb && check=$REPLY
[ -n "$check" ] || fail 'found no redis-check-rdb or valkey-check-rdb on the PATH.'
mkdir -p "$FOLDER" || fail "cannot create $FOLDER."

load_conf "$HERE/redis.conf"
use_conf 6379
conf_value requirepass
host_node_user=${REDIS_USERNAME:-} host_node_password=${REDIS_PASSWORD:-$REPLY}
host_sentinel_user=${REDIS_SENTINEL_USERNAME:-} host_sentinel_password=${REDIS_SENTINEL_PASSWORD:-}

master=$(named_master)
[ -n "$master" ] || fail 'no majority of the sentinels reports a master. Run switchmaster doctor.'
source=$(replica_in_sync "$master") || fail "no replica is in sync with the master $master. Run switchmaster doctor."

# A job that was killed has left its file.
find "$FOLDER/" -maxdepth 1 -name 'unfinished-*' -mmin +720 -exec rm -f {} +
part=$(mktemp "$FOLDER/unfinished-XXXXXX") || fail "cannot write to $FOLDER."
trap 'rm -f "$part"' EXIT
trap 'exit 1' INT TERM
report=$(ASK_TIMEOUT=21600 ASK_ERRORS=told ask_node "$source" --rdb "$part") ||
  fail "the transfer from $source failed: ${report##*"$NEWLINE"}"
report=$("$check" "$part" 2>&1) || fail "the copy from $source failed verification: $report"

# After a loss of the data, empty copies would displace the backups that are needed.
keys=$(echo "$report" | sed -n 's/^\[info\] \([0-9]*\) keys read/\1/p')
if [ "$keys" = 0 ]; then
  [ -z "$(backups)" ] || fail "$source is empty. The earlier backups are kept."
  log "nothing to back up yet: $source is empty"
  exit 0
fi

file=$FOLDER/redis-$(date -u +%Y%m%dT%H%M%SZ).rdb
# redis-cli has synced the contents. The new name must be on the disk too before an old backup goes.
{ mv "$part" "$file" && sync "$FOLDER"; } || fail "cannot write $file."
log "backed up $source: $file, $keys keys"
backups | sed "1,${KEEP}d" | while IFS= read -r old; do rm -f "$old"; done
