#!/bin/sh
# Copies the data of a replica, as one that follows it would, and keeps the copy once it has been read from end to end.
set -u
SCRIPTS=${SCRIPTS:-/scripts}
for part in "$SCRIPTS/lib.sh" "$SCRIPTS/credentials.sh" "$SCRIPTS/core-discovery.sh" "$(dirname "$0")/backups.sh"; do
  # shellcheck source=/dev/null
  . "$part"
done
mkdir -p "$RUN_DIR"
copy_secrets

# Never the master: a copy costs it memory and time. The one that has been up for longest.
source=$(gather peers | awk '$4 == "serves" && $5 == "slave" && $8 == "up" && $7 >= up { up = $7; name = $2 } END { print name }')
[ -n "$source" ] || fail 'no backup: no replica is connected to its master'

# With the end of the pod's name, which no other has: several clusters may save into one bucket, all on the same second.
file=redis-$(date -u +%Y%m%dT%H%M%SZ)_${POD_NAME##*-}.rdb
# Of this Job alone: another one may be at work. What one left that was killed goes.
part=$BACKUP_DIR/unfinished-$POD_NAME
find "$BACKUP_DIR" -name 'unfinished*' -mmin +720 -exec rm -f {} +
trap 'rm -f "$part"' EXIT
ASK_TIMEOUT=21600 ASK_ERRORS=told ask_redis "$source" --rdb "$part" >"$RUN_DIR/copy.log" ||
  fail "no backup: the transfer from $source was interrupted: $(tail -n 1 "$RUN_DIR/copy.log")"
check=$(command -v valkey-check-rdb || command -v redis-check-rdb) || fail 'no backup: this image has no redis-check-rdb'
"$check" "$part" >"$RUN_DIR/check.log" || fail "no backup: the RDB file from $source failed verification: $(tail -n 1 "$RUN_DIR/check.log")"

# After a loss of the data, an empty copy would be the one that a restore takes, and would displace the others.
key_count=$(sed -n 's/^\[info\] \([0-9]*\) keys read/\1/p' "$RUN_DIR/check.log")
if [ "$key_count" = 0 ] && ! ask_redis "$source" INFO memory | grep -q '^number_of_libraries:[1-9]'; then
  [ -z "$(backups)" ] || fail "no backup: $source is empty. The earlier backups are kept"
  log "nothing to back up yet: $source is empty"
  exit 0
fi

mv "$part" "$BACKUP_DIR/$file"
(cd "$BACKUP_DIR" && sha256sum "$file" >"$file.new" && sync && mv "$file.new" "$file.sha256") || {
  rm -f "$BACKUP_DIR/$file" "$BACKUP_DIR/$file.new"
  fail "no backup: the checksum of $file cannot be written. Is the volume full?"
}
log "backed up $source: $file, $key_count keys"

backups | head -n "-${KEEP:-14}" | while read -r old; do
  rm -f "$BACKUP_DIR/$old.sha256" "$BACKUP_DIR/$old"
done
