# shellcheck shell=sh
# What both Jobs have in common. The backups on the volume are redis-TIME_JOB.rdb, and beside each stands its checksum, without
# which it does not count.

BACKUP_DIR=${BACKUP_DIR:-/backup}
# answers_plainly: some server does without TLS. It is shown no password.
answers_plainly() {
  for name in $(redis_names); do
    case $(ask_as '' '' "$(host_of "$name"):$(port_of "$name")" PING) in *PONG* | *NOAUTH*) return 0 ;; esac
  done
  return 1
}

# There may be certificates beside a cluster that does not use them.
if [ -z "${TLS+set}" ] && [ -f "$TLS_DIR/ca.crt" ] && ! answers_plainly; then TLS=required; fi

# backups: the names of all that count, the oldest first.
backups() {
  for sum in "$BACKUP_DIR"/*.rdb.sha256; do
    [ ! -f "$sum" ] || basename "$sum" .sha256
  done
}

fail() {
  log "ERROR: $*"
  exit 1
}

# keys: how many a server has in all its databases, from its INFO.
keys() { awk -F '[=,]' '/^db[0-9]+:keys=/ { keys += $2 } END { print keys + 0 }'; }
