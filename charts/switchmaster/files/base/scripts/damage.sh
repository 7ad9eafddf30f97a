# shellcheck shell=sh disable=SC2154
# Data that no server can load. The server ends, its container is started again, and so on for ever, though the other pods hold
# everything. So a file stands beside the data from the start of a server until it has loaded (tend-redis.sh). Who finds that
# file has a server try again where nobody can reach it, and hears what it says.

damage=''

# look_for_damage: sets damage to what the server says of data that it cannot load.
look_for_damage() {
  [ -z "$damage" ] && [ -f "$STATE_DIR/loading" ] || return 0
  log 'the previous server exited before it had loaded its data: checking its configuration and its data files'
  start_alone
  if ! loads_alone; then
    wait "$alone_pid"
    case $? in
      # Killed, for its memory for instance: that says nothing about the data.
      137 | 143) ;;
      *) ! failed_to_load || damage=$(last_words_alone) ;;
    esac
  fi
  stop_alone
  if [ -n "$damage" ]; then
    log "DAMAGED: the data files of this pod cannot be loaded: $damage"
  else
    rm -f "$STATE_DIR/loading"
  fi
}

# failed_to_load: it had begun, so that its configuration is good, and has not got to the end.
failed_to_load() {
  grep -q 'Server initialized' "$alone_log" && ! grep -qE 'DB loaded from (disk|append only file)' "$alone_log"
}

# set_aside: for a person to look at, where a copy from the master has room beside it.
set_aside() {
  aside=$DATA_DIR/damaged
  rm -rf "$aside"
  mkdir "$aside"
  for file in "$DATA_DIR"/appendonlydir "$DATA_DIR"/*.rdb "$DATA_DIR"/*.aof; do
    [ ! -e "$file" ] || mv "$file" "$aside/"
  done
  rm -f "$STATE_DIR/synced" "$STATE_DIR/loading"
  kept="moved to $aside. Delete them when you no longer need them"
  if [ "$(df -Pk "$DATA_DIR" | awk 'END { print $4 }')" -lt "$(du -sk "$aside" | cut -f 1)" ]; then
    rm -rf "$aside"
    kept='deleted to make room for a full resync'
  fi
  log "the damaged files were $kept"
  damage=''
}
