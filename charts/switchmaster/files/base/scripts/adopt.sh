# shellcheck shell=sh
# Makes what a fenced pod starts with out of a dump.rdb that was put into its volume: a server that keeps an AOF loads
# that and not the file.

adopt() {
  [ -f "$STATE_DIR/fenced" ] || { log 'not adopted: this pod is not fenced. Fence it first, so that no server uses its volume'; return 1; }
  # Only a refused connection proves that no server uses the volume; a busy one is silent.
  ASK_ERRORS=told near_redis PING | grep -q 'Connection refused' || { log 'not adopted: Redis is still running. Retry when the log shows FENCED'; return 1; }
  [ -f "$DATA_DIR/dump.rdb" ] || { log "not adopted: there is no $DATA_DIR/dump.rdb"; return 1; }
  for aof in appendonlydir appendonly.aof; do
    [ ! -e "$DATA_DIR/$aof" ] || { log "not adopted: remove $DATA_DIR/$aof first, because Redis would load it instead of dump.rdb"; return 1; }
  done
  start_alone 'appendonly no'
  loads_alone || { log "not adopted: $(last_words_alone)"; return 1; }
  keys=$(alone DBSIZE)
  alone CONFIG SET appendonly yes >/dev/null
  until [ "$(alone INFO persistence | grep -cE '^aof_rewrite_(in_progress|scheduled):0')" = 2 ]; do
    # shellcheck disable=SC2154 # set in alone.sh
    kill -0 "$alone_pid" 2>/dev/null || break
    sleep 0.2
  done
  written=$(alone INFO persistence | grep -c aof_last_bgrewrite_status:ok)
  stop_alone
  [ "$written" = 1 ] || { log "not adopted: $(last_words_alone)"; return 1; }
  keep synced 'from a dump'
  log "adopted dump.rdb with $keys keys"
}
