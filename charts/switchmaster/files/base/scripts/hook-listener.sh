#!/bin/sh
# Starts a sentinel, and beside it a listener that runs the failover hook for the events of all its masters:
#
#   sh hook-listener.sh redis-server /path/to/sentinel.conf --sentinel
#
# Sentinel forks for a notification-script after it has voted for itself, and before it asks for the other votes. That delay causes ties,
# which a subscriber does not. The sentinel replaces this shell, so it gets the signals and its exit code is the service's.
set -u
SCRIPTS=$(CDPATH='' cd "$(dirname "$0")" && pwd)
LOG_NAME='hook listener'
. "$SCRIPTS/core.sh"
. "$SCRIPTS/host.sh"

# A sentinel can begin no other failover until its election has timed out, by default after 10 s. The hook then repeats the election.
# With several masters, a successful one can take Sentinel two rounds of questions, a second apart.
ELECTION_TIMEOUT_MS=2000

refuse() { log "ERROR: $1" >&2 && exit 2; }

# run_hook EVENT TEXT: as Sentinel does, it repeats a run that a signal has ended.
run_hook() {
  for _ in 1 2; do
    SWITCHMASTER_SENTINEL_CONF=$CONF HOOK_CALLER=listener HOOK_BACKLOG=${backlog:-0} sh "$SCRIPTS/failover-hook.sh" "$@"
    [ $? -gt 128 ] && sleep 30 || return
  done
}

# count_backlog EVENT TEXT: sets backlog to the number of other masters that have had this event since the last two quiet seconds.
count_backlog() {
  local name rest
  name=${2#* @ } && name=${name%% *}
  is_before "$recent_until" || recent=''
  recent_until=$((REPLY + 2000))
  case $recent in *"$1 $name$NEWLINE"*) ;; *) recent="$recent$1 $name$NEWLINE" ;; esac
  rest=${recent%%"$1 $name$NEWLINE"*} backlog=0
  while [ "$rest" != "${rest#*"$1 "}" ]; do rest=${rest#*"$1 "} backlog=$((backlog + 1)); done
}

subscribe() {
  ASK_TIMEOUT=none ASK_ERRORS=yes ask_sentinel "$host_address" \
    SUBSCRIBE +elected-leader +selected-slave +switch-master -failover-abort-not-elected +monitor
}

# on_subscribed: the masters in the file had their +monitor event before any subscription.
on_subscribed() {
  local master reply
  reply=$(ASK_TIMEOUT=10 ask_sentinel "$host_address" SENTINEL DEBUG ELECTION-TIMEOUT "$ELECTION_TIMEOUT_MS")
  # Redis 6.2 has no SENTINEL DEBUG.
  case $reply in OK | *nknown*subcommand*) ;; *) log "WARNING: a tied election will cost 10 s, because SENTINEL DEBUG failed: ${reply:-no reply}" ;; esac
  log 'listening'
  awk 'tolower($1 " " $2) == "sentinel monitor" { gsub(/["\r]/, ""); print $3, $4, $5 }' "$CONF" |
    while read -r master; do run_hook +monitor "master $master" </dev/null; done
}

# dispatch: reads the subscription, and logs to descriptor 4. Once subscribed, it prints the command for a second connection, whose name
# tells `doctor` that the listener runs. redis-cli cannot name a connection that subscribes.
dispatch() {
  local line event text is_subscribed='' reason='' recent='' recent_until=0 backlog
  while read -r line; do
    case $line/$is_subscribed in
      message/*) read -r event && read -r text && count_backlog "$event" "$text" && { (exec >&4 && run_hook "$event" "$text") & } ;;
      subscribe/)
        is_subscribed=yes
        echo 'CLIENT SETNAME switchmaster-hook'
        (exec >&4 && on_subscribed) &
        ;;
      *) reason=${line:-$reason} ;;
    esac
  done
  # The first attempts fail while the sentinel starts.
  [ -n "$is_subscribed" ] || [ $((failures % 300)) != 11 ] ||
    log "ERROR: the failover hook does not run, because the subscription at $host_address fails: $reason" >&4
}

# listen_once: fails if there was no subscription. It reads the file anew, because a password may have changed.
listen_once() (
  load_conf "$CONF"
  # Relative paths in the file start there.
  ! conf_value dir || cd "$REPLY" || exit
  use_sentinel_conf
  exec 4>&1
  subscribe | dispatch | ASK_TIMEOUT=none ask_sentinel "$host_address" | grep -q .
)

listen_until_exit() {
  local failures=0
  while if [ "$failures" -lt 10 ]; then sleep 0.1; else sleep 2; fi && kill -0 $$ 2>/dev/null; do
    if listen_once; then failures=0; else failures=$((failures + 1)); fi
  done
}

{ [ -f "${2:-}" ] && [ -r "$2" ]; } || refuse 'expected the command that starts a sentinel, with a readable file: hook-listener.sh redis-server FILE --sentinel'
case $2 in /*) CONF=$2 ;; *) CONF=$PWD/$2 ;; esac
case ${FAILOVER_HOOK:-true} in
  true) ;;
  false) exec "$@" ;;
  *) refuse "FAILOVER_HOOK is '$FAILOVER_HOOK'. Set it to true or false." ;;
esac
load_conf "$CONF"
conf_value daemonize
case $REPLY/$* in
  *'--daemonize no'*) ;;
  [Yy][Ee][Ss]/* | *'--daemonize yes'*) refuse 'the listener cannot follow a sentinel that runs as a daemon. Set daemonize no.' ;;
esac
if [ -n "$CLI" ]; then listen_until_exit & else log "ERROR: $NO_CLI"; fi
exec "$@"
