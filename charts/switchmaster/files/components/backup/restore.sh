#!/bin/sh
# Restores a backup: a server that nobody can reach loads it, and hands its keys to the master, which gives them to the replicas.
# So it does not matter which version or how many pods the cluster has, and nothing restarts.
set -u
SCRIPTS=${SCRIPTS:-/scripts}
for part in "$SCRIPTS/lib.sh" "$SCRIPTS/surroundings.sh" "$SCRIPTS/gather.sh" "$SCRIPTS/own-settings.sh" "$SCRIPTS/alone.sh" "$(dirname "$0")/backups.sh"; do
  # shellcheck source=/dev/null
  . "$part"
done
# shellcheck disable=SC2034 # for alone.sh
DATA_DIR=$RUN_DIR/restore
mkdir -p "$DATA_DIR"
take_secrets

file=${BACKUP:-$(backups | tail -n 1)}
[ -n "$file" ] || fail "nothing restored: there is no backup in $BACKUP_DIR"
[ -f "$BACKUP_DIR/$file.sha256" ] || fail "nothing restored: there is no backup $file. Available backups: $(backups | tr '\n' ' ')"
(cd "$BACKUP_DIR" && sha256sum -c "$file.sha256" >/dev/null 2>&1) ||
  fail "nothing restored: $file does not match its checksum. Choose another backup: $(backups | tr '\n' ' ')"

master=$(gather peers | awk '$4 == "serves" && $5 == "master" { print $2 }')
case $master in
  redis-?) ;;
  *) fail "nothing restored: expected exactly one master, found '$master'" ;;
esac
keyspace=$(ask_redis "$master" INFO keyspace)
case $keyspace in
  *'# Keyspace'*) there=$(echo "$keyspace" | keys) ;;
  *) fail "nothing restored: $master did not reply to INFO keyspace" ;;
esac
[ "$there" = 0 ] || [ "${REPLACE:-}" = yes ] ||
  fail "nothing restored: the cluster has $there keys. To back them up and replace them with $file, run 'kubectl switchmaster replace', or run the Job with REPLACE=yes"

ln -sf "$BACKUP_DIR/$file" "$DATA_DIR/dump.rdb"
trap stop_alone EXIT
set -- 'appendonly no' 'min-replicas-to-write 0'
! tls || set -- "$@" 'tls-cluster yes' "tls-ca-cert-file $RUN_DIR/tls/ca.crt" "tls-cert-file $RUN_DIR/tls/tls.crt" "tls-key-file $RUN_DIR/tls/tls.key"
start_alone "$@"
loads_alone || fail "nothing restored: $file cannot be loaded: $(last_words_alone)"

if [ "$there" != 0 ]; then
  # And none before it goes for that, least of all the one that is being restored.
  KEEP=9999 sh "$(dirname "$0")/backup.sh" || fail 'nothing restored: the current data could not be backed up'
  # Not at once: a master that is busy with it for longer than down-after is replaced by one that still has the old data.
  [ "$(ASK_TIMEOUT=600 ask_redis "$master" FLUSHALL ASYNC)" = OK ] ||
    fail "nothing restored: $master did not confirm FLUSHALL. Check whether it still has its data, which was backed up first"
fi

# hand_over DATABASE CURSOR: some of its keys; prints the next cursor, or what went wrong. The password comes by the standard input.
hand_over() {
  read_secret password | ALONE_TIMEOUT=300 alone -n "$1" -x EVAL '
    local found = redis.call("SCAN", ARGV[1], "COUNT", 500)
    local command = { "MIGRATE", ARGV[2], ARGV[3], "", ARGV[4], 60000, "COPY", "REPLACE" }
    if ARGV[5] ~= "" then command[#command + 1] = "AUTH"; command[#command + 1] = ARGV[5] end
    command[#command + 1] = "KEYS"
    for _, key in ipairs(found[2]) do command[#command + 1] = key end
    if #found[2] > 0 then redis.call(unpack(command)) end
    return found[1]' 0 "$2" "$(host_of "$master")" "$(port_of "$master")" "$1"
}

for database in $(alone INFO keyspace | sed -n 's/^db\([0-9]*\):.*/\1/p'); do
  cursor=0
  while :; do
    cursor=$(hand_over "$database" "$cursor")
    case $cursor in
      0) break ;;
      '' | *[!0-9]*) fail "restore incomplete: $master did not accept all keys: ${cursor:-no reply}" ;;
    esac
  done
done
log "restored $file: $(alone INFO keyspace | keys) keys, on $master"
