#!/bin/sh
# probe.sh alive|ready: is the process well, and may others rely on it? Whether a process is alive never depends on
# another pod; a container that waits with reason before it starts a server is alive.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
RUN_DIR=${RUN_DIR:-/run/switchmaster}

# fresh FILE: touched within the last fifteen seconds.
fresh() { [ -f "$1" ] && [ $(($(date +%s) - $(date -r "$1" +%s))) -le 15 ]; }

near() { "near_${SELF%-*}" "$@"; }

alive() {
  fresh "$RUN_DIR/waiting" && exit 0
  answer=$(ASK_TIMEOUT=10 ASK_ERRORS=told near PING)
  # Whatever a server answers, it lives, and to restart it would help nobody: a full disk (MISCONF), another password, no room
  # for one more client, a certificate that it dislikes. With a password or TLS it may close the connection without a word.
  case $answer in
    *SSL_connect*) exit 0 ;;
    '' | *'Could not connect'*) ;;
    *) exit 0 ;;
  esac
  echo "PING: ${answer:-no reply}"
  exit 1
}

ready() {
  case $SELF in
    sentinel-*) [ "$(near PING)" != PONG ] || exit 0 ;;
  esac
  cat "$RUN_DIR/state" 2>/dev/null || cat "$RUN_DIR/waiting" 2>/dev/null || echo 'not started'
  exit 1
}

# What a redis pod has said of itself a moment ago is the usual answer, and needs no more.
if [ "${1:-}" = ready ] && [ -f "$RUN_DIR/state" ]; then
  read -r state <"$RUN_DIR/state"
  case $state in
    ready*)
      ! fresh "$RUN_DIR/state" || exit 0
      echo 'not ready: no reply'
      exit 1
      ;;
  esac
fi
# shellcheck source=/dev/null
. "$SCRIPTS/lib.sh"
case ${1:-} in
  alive) alive ;;
  ready) ready ;;
  *)
    echo 'usage: probe.sh alive|ready'
    exit 2
    ;;
esac
