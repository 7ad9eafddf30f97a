#!/bin/sh
# Starts a sentinel: with what it left behind, or, where that is lost or there was none, with the master that the others
# agree on (seed.sh).
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib surroundings links gather consent join seed redis-conf sentinel-conf outvoted; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done

trap 'log "terminated before the server started"; exit 0' TERM INT
check_surroundings
check_join
conf=$DATA_DIR/sentinel.conf
begun=$(date +%s)
await_seconds=$(setting await-seconds 60)

# become MASTER-ADDRESS STATE-FILE: writes the configuration and replaces this shell with the sentinel.
become() {
  umask 077
  remember_credentials
  if ! replace "$conf" "$(sentinel_conf "$1" "$2")"; then
    [ -f "$conf" ] || refuse "cannot write $conf. Is the volume full?"
    log "WARNING: cannot write $conf, starting with the previous version. Is the volume full?"
  fi
  addresses >"$STATE_DIR/addresses"
  rm -f "$RUN_DIR/waiting" "$RUN_DIR/past.conf"
  sh "$SCRIPTS/tend-sentinel.sh" $$ &
  exec "$SERVER" "$conf" --sentinel
}

# survey: asks all other pods, and sets answers to their facts (gather.sh), with earlier refusals carried over.
survey() {
  count_pods
  weigh "$(gather 'sentinels peers boards'; [ -n "$master" ] || joined_fact)"
  # shellcheck disable=SC2154 # set in consent.sh
  answers=$weighed
}

# arrived FACTS: where the Services have changed, the master is at its address of today, or gone. A sentinel that looks for it where
# it does not listen yet would call it down.
arrived() {
  case $1 in *" $master serves "*) return 0 ;; esac
  [ "$former" != "$master" ] && answers "${former%:*}" "${former##*:}" || return 0
  say "WAITING: the master still listens at $former instead of $master. Check whether the Service ports have changed"
  return 1
}

# agreed FACTS: the other sentinels know the pods by the addresses that they have here.
agreed() {
  for named in $(echo "$1" | awk '$1 == "sentinel" && $3 == "names" && !seen[$4]++ { print $4 }'); do
    if reason=$(known_otherwise "$named"); then
      say "WAITING: $reason"
      return 1
    fi
  done
}

# heeds FACTS: what the others have agreed on since this one ended, or while it was mistaken.
heeds() {
  named=$(outvoted "$master" "$(remembered_epoch "$RUN_DIR/past.conf")" "$1")
  [ -n "$named" ] || return 0
  log "the saved master is $master, but the other sentinels report $named"
  master=$named former=$named
}

translated "$conf" "$STATE_DIR/addresses" >"$RUN_DIR/past.conf"
former=$(remembered_master "$conf")
master=$(remembered_master "$RUN_DIR/past.conf")
if [ -n "$master" ]; then
  until survey && heeds "$answers" && admitted "$master" && agreed "$answers" && arrived "$answers"; do
    waiting
    sleep 1
    take_secrets
  done
  log "starting from saved state: the master is $master"
  become "$master" "$RUN_DIR/past.conf"
fi

before=''
while :; do
  waiting
  take_secrets
  waited=$(($(date +%s) - begun))
  survey
  verdict=$({
    echo "limits $SENTINELS $REPLICAS $waited $await_seconds $((2 * await_seconds))"
    echo "$answers"
  } | seed)
  action=${verdict%% *}
  rest=${verdict#* }
  case $action in
    watch) chosen=${rest%% *} ;;
    choose)
      chosen=''
      [ "$before" != "$verdict" ] || chosen=${rest%% *}
      ;;
    *)
      chosen=''
      say "WAITING: $rest"
      ;;
  esac
  before=$verdict
  if [ -n "$chosen" ] && admitted "$chosen" && agreed "$answers"; then
    log "starting without saved state: the master is $rest"
    become "$chosen" /nonexistent
  fi
  sleep 0.5
done
