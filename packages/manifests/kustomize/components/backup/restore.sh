#!/bin/sh
# Restores a backup: a server that nobody can reach loads it, and hands its functions and keys to the master, which gives them to
# the replicas. So it does not matter which version or how many pods the cluster has, and nothing restarts.
set -u
SCRIPTS=${SCRIPTS:-/scripts}
for part in "$SCRIPTS/lib.sh" "$SCRIPTS/credentials.sh" "$SCRIPTS/core-discovery.sh" "$SCRIPTS/own-settings.sh" "$SCRIPTS/core-data.sh" "$(dirname "$0")/backups.sh"; do
  # shellcheck source=/dev/null
  . "$part"
done
# shellcheck disable=SC2034 # for core-data.sh
DATA_DIR=$RUN_DIR/restore
mkdir -p "$DATA_DIR"
copy_secrets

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
on_master() { ASK_TIMEOUT=600 ask_redis "$master" "$@"; }

# library_count: how many function libraries a server has, from its INFO. Redis 6.2 has no such line.
library_count() { awk -F : '$1 == "number_of_libraries" { count = $2 } END { print count + 0 }'; }

info=$(ask_redis "$master" INFO)
case $info in
  *'# Keyspace'*) there=$(echo "$info" | keys) libraries_there=$(echo "$info" | library_count) ;;
  *) fail "nothing restored: $master did not reply to INFO" ;;
esac
[ "$there" = 0 ] || [ "${REPLACE:-}" = yes ] ||
  fail "nothing restored: the cluster has $there keys. To back them up and replace them with $file, run 'kubectl switchmaster replace $file', or run the Job with REPLACE=yes"

ln -sf "$BACKUP_DIR/$file" "$DATA_DIR/dump.rdb"
trap stop_offline_server EXIT
set -- 'appendonly no' 'min-replicas-to-write 0'
! uses_tls || set -- "$@" 'tls-cluster yes' "tls-ca-cert-file $RUN_DIR/tls/ca.crt" "tls-cert-file $RUN_DIR/tls/tls.crt" "tls-key-file $RUN_DIR/tls/tls.key"
start_offline_server "$(settings)" "$@"
await_offline_load || fail "nothing restored: $file cannot be loaded: $(offline_error)"

if [ "${REPLACE:-}" = yes ] && [ $((there + libraries_there)) != 0 ]; then
  # And none before it goes for that, least of all the one that is being restored.
  KEEP=9999 sh "$(dirname "$0")/backup.sh" || fail 'nothing restored: the current data could not be backed up'
  # Not at once: a master that is busy with it for longer than down-after is replaced by one that still has the old data.
  [ "$(on_master FLUSHALL ASYNC)" = OK ] ||
    fail "nothing restored: $master did not confirm FLUSHALL. Check whether it still has its data, which was backed up first"
  # FLUSHALL keeps functions. If this fails, restore_functions reports the libraries that are in the way.
  [ "$libraries_there" = 0 ] || on_master FUNCTION FLUSH ASYNC >/dev/null
fi

complete=yes
not_restored() {
  log "NOT RESTORED: $*"
  complete=''
}

# libraries ASK: the names of the function libraries of the server that this command asks.
libraries() { "$1" FUNCTION LIST | awk 'before == "library_name" { print } { before = $0 }'; }

# code_of ASK LIBRARY
code_of() { "$1" FUNCTION LIST LIBRARYNAME "$2" WITHCODE | sed '1,/^library_code$/d'; }

# restore_functions: adds the libraries that the master lacks. One that it has stays, because an application may have loaded a newer
# version, of which there is no backup.
restore_functions() {
  for library in $(libraries on_master); do
    code=$(code_of ask_offline "$library")
    [ -n "$code" ] || continue
    if [ "$code" != "$(code_of on_master "$library")" ]; then
      not_restored "the function library $library: the cluster keeps its own, different library of that name"
      restored_libraries=$((restored_libraries - 1))
    fi
    ask_offline FUNCTION DELETE "$library" >/dev/null
  done
  missing=$(ask_offline INFO memory | library_count)
  [ "$missing" != 0 ] || return 0
  # The command line appends a newline to the binary payload.
  reply=$(ask_offline FUNCTION DUMP | head -c -1 | on_master -x FUNCTION RESTORE | head -n 1)
  [ "$reply" != OK ] || return 0
  not_restored "the function libraries $(libraries ask_offline | sort | paste -s -d ' ' -): ${reply:-no reply from $master}"
  restored_libraries=$((restored_libraries - missing))
}

# indexes ASK: the names of the search indexes of a server, or nothing if it lacks the search module.
indexes() { "$1" FT._LIST | sed '/^ERR /d; /^$/d'; }

# Before the keys, because a master that they fill up refuses functions.
restored_libraries=$(ask_offline INFO memory | library_count)
[ "$restored_libraries" = 0 ] || restore_functions

# An index is no key, and no command copies its definition.
indexes on_master >"$RUN_DIR/indexes"
lacking=$(indexes ask_offline | awk 'FILENAME == ARGV[1] { there[$0]; next } !($0 in there)' "$RUN_DIR/indexes" - | paste -s -d ' ' -)
[ -z "$lacking" ] || not_restored "the search indexes $lacking: create them again with FT.CREATE"

# hand_over DATABASE CURSOR: some of its keys; prints the next cursor, or what went wrong. The password comes by the standard input.
hand_over() {
  read_secret password | OFFLINE_TIMEOUT=300 ask_offline -n "$1" -x EVAL '
    local found = redis.call("SCAN", ARGV[1], "COUNT", 500)
    local command = { "MIGRATE", ARGV[2], ARGV[3], "", ARGV[4], 60000, "COPY", "REPLACE" }
    if ARGV[5] ~= "" then command[#command + 1] = "AUTH"; command[#command + 1] = ARGV[5] end
    command[#command + 1] = "KEYS"
    for _, key in ipairs(found[2]) do command[#command + 1] = key end
    if #found[2] > 0 then redis.call(unpack(command)) end
    return found[1]' 0 "$2" "$(host_of "$master")" "$(port_of "$master")" "$1"
}

# A master that evicts accepts every key, so only this counter shows that the backup did not fit.
evictions() { on_master INFO stats | awk -F : '$1 == "evicted_keys" { print $2 + 0 }'; }

evicted_before=$(evictions)
for database in $(ask_offline INFO keyspace | sed -n 's/^db\([0-9]*\):.*/\1/p'); do
  cursor=0
  while :; do
    cursor=$(hand_over "$database" "$cursor")
    case $cursor in
      0) break ;;
      '' | *[!0-9]*) fail "restore incomplete: $master did not accept all keys: ${cursor:-no reply}" ;;
    esac
  done
done
evicted_after=$(evictions)
if [ -z "$evicted_before" ] || [ -z "$evicted_after" ]; then
  fail "restore not verified: $master did not reply to INFO, so it may have evicted keys of $file"
fi
evicted=$((evicted_after - evicted_before))
[ "$evicted" -le 0 ] || not_restored "$evicted keys, which $master evicted at maxmemory: raise its memory limit"
restored="$(ask_offline INFO keyspace | keys) keys"
[ "$restored_libraries" = 0 ] || restored="$restored, function libraries: $restored_libraries"
[ -n "$complete" ] || fail "restore incomplete: $master has $file ($restored), except for what is listed as NOT RESTORED"
log "restored $file: $restored, on $master"
