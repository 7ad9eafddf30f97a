#!/bin/sh
# probe.sh alive|ready: the liveness and readiness probes. Liveness never depends on another pod, and a container that has a reason to
# wait before it starts its server is alive. So is a server that is too busy with its files to reply.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
RUN_DIR=${RUN_DIR:-/run/switchmaster}

# is_fresh FILE: succeeds if it was modified within the last fifteen seconds.
is_fresh() { [ -f "$1" ] && [ $(($(date +%s) - $(date -r "$1" +%s))) -le 15 ]; }

# server_io: prints how much the main thread of a Redis server has read and written, which grows during a load or a final snapshot.
server_io() { read_line "$RUN_DIR/server-pid" && cat "/proc/$REPLY/task/$REPLY/io" 2>/dev/null; }

probe_liveness() {
  local answer io
  is_fresh "$RUN_DIR/waiting" && exit 0
  io=$(server_io)
  answer=$(ASK_TIMEOUT=10 ASK_ERRORS=told ask_self PING)
  # Any reply proves that the server is alive. A restart would not fix a full disk (MISCONF), another password, too many clients
  # or a rejected certificate. With a password or TLS, the server may also close the connection without a reply.
  case $answer in
    *SSL_connect*) exit 0 ;;
    '') [ "$(server_io)" = "$io" ] || exit 0 ;;
    *'Could not connect'*) ;;
    *) exit 0 ;;
  esac
  echo "PING: ${answer:-no reply}"
  exit 1
}

probe_readiness() {
  case $SELF in
    sentinel-*) [ "$(ask_self PING)" != PONG ] || exit 0 ;;
  esac
  cat "$RUN_DIR/state" 2>/dev/null || cat "$RUN_DIR/waiting" 2>/dev/null || echo 'not started'
  exit 1
}

# Usually monitor-redis.sh has just written the answer, and no library needs to be loaded.
if [ "${1:-}" = ready ] && [ -f "$RUN_DIR/state" ]; then
  read -r state <"$RUN_DIR/state"
  case $state in
    ready*)
      ! is_fresh "$RUN_DIR/state" || exit 0
      echo 'not ready: no reply'
      exit 1
      ;;
  esac
fi
. "$SCRIPTS/lib.sh"
case ${1:-} in
  alive) probe_liveness ;;
  ready) probe_readiness ;;
  *)
    echo 'usage: probe.sh alive|ready'
    exit 2
    ;;
esac
