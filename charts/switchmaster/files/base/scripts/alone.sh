# shellcheck shell=sh
# A server that nobody can reach, on the data of this pod while that is out of service. None of its peers takes it for the master.

alone_pid=''

# start_alone LINE...: with the settings of all servers, and lines that win over them.
start_alone() {
  alone_log=$RUN_DIR/alone.log
  : >"$alone_log"
  {
    settings
    printf '%s\n' 'port 0' "unixsocket $RUN_DIR/alone.sock" 'requirepass ""' 'daemonize no' 'save ""' 'maxmemory 0' 'loglevel notice' "logfile $alone_log" "$@"
  } >"$RUN_DIR/alone.conf"
  # shellcheck disable=SC2086 # one word or none
  $ENTRYPOINT "$SERVER" "$RUN_DIR/alone.conf" &
  alone_pid=$!
}

alone() { timeout "${ALONE_TIMEOUT:-5}" "$CLI" -s "$RUN_DIR/alone.sock" "$@" 2>/dev/null; }

# loads_alone: waits for as long as that takes. Fails where it ends instead.
loads_alone() {
  while kill -0 "$alone_pid" 2>/dev/null; do
    [ "$(alone PING)" != PONG ] || return 0
    : >"$RUN_DIR/waiting"
    sleep 0.2
  done
  return 1
}

# last_words_alone: the last warning that says something.
last_words_alone() { sed -n '/Fatal error loading the DB/d; s/^[^#]* # //p' "$alone_log" | tail -n 1; }

stop_alone() {
  [ -n "$alone_pid" ] || return 0
  kill "$alone_pid" 2>/dev/null
  wait "$alone_pid" 2>/dev/null
  alone_pid=''
}
