#!/bin/sh
# Starts a redis pod: asks who is master, decides (decide.sh), and runs the server. Until then nothing listens on the
# pod's port: whoever answers under a master's address is taken for the master.
# shellcheck disable=SC2154,SC2034 # verdict and times are those of look.sh
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib surroundings links gather consent decide memory look own-settings redis-conf board pick-sentinel yield alone damage fallback; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done

trap 'stop_board; stop_alone; log "terminated before the server started"; exit 0' TERM INT
check_surroundings
rm -f "$RUN_DIR/state"
choose_settings
check_own_settings
count_from_now

# waits_for REASON: in the log, and in what the readiness probe says.
waits_for() {
  say "WAITING: $1"
  echo "waiting: $1" >"$RUN_DIR/state"
}

# become MASTER-ADDRESS: a replica of it, or with an empty address the master.
become() {
  [ -z "$damage" ] || set_aside
  priority=0
  if [ -z "$1" ]; then
    # A master is a source whatever it holds, and may be one again.
    keep synced "as master"
    priority=100
  elif ! has_data; then
    rm -f "$STATE_DIR/synced"
  elif [ "${verdict%% *}" = inherit ]; then
    # Behind those who follow (settle.sh), and of several the one comes last that has been without a master for longest.
    priority=$((101 + $(date +%s) - away_since))
  else
    # Its master is back, or another one is to come: it has not seen the end of that.
    rm -f "$STATE_DIR/outlived"
  fi
  umask 077
  remember_credentials
  server_conf=$RUN_DIR/redis.conf
  # INFO shows this name, which tells the other pods of the fallback (gather.sh).
  [ ! -f "$FALLBACK_CONF" ] || server_conf=$RUN_DIR/redis-fallback.conf
  redis_conf "$1" "$priority" >"$server_conf"
  rm -f "$RUN_DIR/waiting"
  ! has_files || : >"$STATE_DIR/loading"
  run_server
}

# run_server: and ends as it does. This shell stays, because it is the first to know of a crash: the kubelet takes a second or two to
# start the next container, and up to five minutes where it was not the first crash.
run_server() {
  server_pid='' ending=''
  trap 'ending=yes; kill $server_pid 2>/dev/null' TERM INT
  # shellcheck disable=SC2086 # one word or none
  $ENTRYPOINT "$SERVER" "$server_conf" &
  server_pid=$!
  [ -z "$ending" ] || kill "$server_pid"
  # Again, should it ever die before the server does.
  while kill -0 "$server_pid" 2>/dev/null; do
    sh "$SCRIPTS/tend-redis.sh" "$server_pid" "$REPLICAS"
    sleep 1
  done &
  # A signal ends the wait, and the server takes its time.
  while :; do
    wait "$server_pid"
    code=$?
    kill -0 "$server_pid" 2>/dev/null || break
  done
  if [ "$code" != 0 ] && [ -z "$ending" ]; then
    log "the server exited with code $code"
    count_from_now
    look
    case $verdict in yield\ *) yield "${verdict#yield }" ;; esac
  fi
  exit "$code"
}

while :; do
  waiting
  count_pods
  if secrets_changed; then
    stop_board
    take_secrets
  fi
  if fenced; then
    stop_board
    damage=''
    say "FENCED: the pod is running without Redis. To start Redis, unfence $POD_NAME or remove it from the 'fenced' list."
    sleep 1
    continue
  fi
  look_for_damage
  look
  case $verdict in serve\ *) look_again ;; esac
  case $verdict in
    board\ *)
      named_since=$(date +%s)
      waits_for "${verdict#board }"
      start_board
      write_board
      ;;
    follow\ * | inherit\ *)
      stop_board
      if reason=$(known_otherwise "${verdict#* }"); then
        waits_for "$reason"
      else
        log "starting as a replica of ${verdict#* }"
        become "${verdict#* }"
      fi
      ;;
    serve\ *)
      stop_board
      log "starting as master: ${verdict#serve }"
      become ''
      ;;
    yield\ *)
      stop_board
      yield "${verdict#yield }"
      ;;
    *)
      stop_board
      waits_for "${verdict#wait }"
      ;;
  esac
  sleep 0.3
done
