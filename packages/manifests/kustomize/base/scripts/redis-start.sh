#!/bin/sh
# Starts a redis pod: asks who is master, decides (decide.sh), and becomes the server. Until then nothing listens on the
# pod's port: whoever answers under a master's address is taken for the master.
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib surroundings links gather decide memory own-settings redis-conf board pick-sentinel alone damage; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done

trap 'stop_board; stop_alone; log "ended before it started"; exit 0' TERM INT
check_surroundings
check_own_settings
rm -f "$RUN_DIR/state"

# How long a named master whose peers outlived it leaves them the time to promote one of them.
yield_seconds=$(setting yield-seconds $((DOWN_AFTER_MS / 1000 + 10)))
# How long pods that do not answer are awaited before the answers of the others are enough.
await_seconds=$(setting await-seconds 60)
begun=$(date +%s)
away_since=$((begun - $(seconds_away)))
named_since=$begun

self_facts() {
  if ! has_data; then
    data=blank
  elif [ -n "$damage" ]; then
    data=damaged
  else
    data=data
  fi
  now=$(date +%s)
  echo "self $SELF $(address_of "$SELF") $data $((now - away_since)) $((now - named_since))"
  [ ! -f "$STATE_DIR/outlived" ] || echo "outlived $(cat "$STATE_DIR/outlived")"
  echo "limits $SENTINELS $REPLICAS $yield_seconds $await_seconds"
}

# look: asks the sentinels, and the other redis pods before anything is started; sets verdict. Those last, because a replica
# is master a second before the sentinels say so.
look() {
  sentinels_say=$(gather sentinels)
  verdict=$(verdict_of "$sentinels_say")
  case $verdict in
    peers\ *) verdict=$(verdict_of "$sentinels_say
$(peers)") ;;
  esac
}

# look_again: before a pod starts as master. A failover may have happened between the answers, or be on at this pod's own
# request.
look_again() {
  if may_ask_again; then look; else verdict='wait for the failover that it has asked for'; fi
}

verdict_of() { { self_facts; echo "$1"; } | decide; }

# The boards of others count where this pod is empty: at a cold start all of them wait, and say so.
peers() {
  echo 'asked peers'
  if has_data; then gather peers; else gather 'peers boards'; fi
}

# waits_for REASON: in the log, and in what the readiness probe says.
waits_for() {
  say "WAITING: $1"
  echo "waits: $1" >"$RUN_DIR/state"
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
  redis_conf "$1" "$priority" >"$RUN_DIR/redis.conf"
  rm -f "$RUN_DIR/waiting"
  ! has_files || : >"$STATE_DIR/loading"
  # Again, should it ever die before the server does.
  while kill -0 $$ 2>/dev/null; do
    sh "$SCRIPTS/tend-redis.sh" $$
    sleep 1
  done &
  # shellcheck disable=SC2086 # one word or none
  exec $ENTRYPOINT "$SERVER" "$RUN_DIR/redis.conf"
}

while :; do
  waiting
  if secrets_changed; then
    stop_board
    take_secrets
  fi
  if fenced; then
    stop_board
    damage=''
    say "FENCED: the pod stays, Redis is not started. Take $POD_NAME off the list 'fenced' to start it."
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
        log "starts as a replica of ${verdict#* }"
        become "${verdict#* }"
      fi
      ;;
    serve\ *)
      stop_board
      log "starts as master: ${verdict#serve }"
      become ''
      ;;
    yield\ *)
      stop_board
      say "YIELDS: ${verdict#yield }"
      ask_for_failover
      ;;
    *)
      stop_board
      waits_for "${verdict#wait }"
      ;;
  esac
  sleep 0.3
done
