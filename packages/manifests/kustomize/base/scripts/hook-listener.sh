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
. "$SCRIPTS/core-election.sh"
. "$SCRIPTS/host.sh"

refuse() { log "ERROR: $1" >&2 && exit 2; }

# run_hook EVENT TEXT: as Sentinel does, it repeats a run that a signal has ended.
run_hook() {
  [ "$delay" = 0 ] || sleep "$delay"
  [ "$1" != +monitor ] || shorten_elections
  for _ in 1 2; do
    SWITCHMASTER_SENTINEL_CONF=$CONF HOOK_CALLER=listener sh "$SCRIPTS/failover-hook.sh" "$@"
    [ $? -gt 128 ] && sleep 30 || return
  done
}

# schedule EVENT TEXT: sets delay to the seconds before the hook may run, or fails if it is not to run. The hooks of many failed masters
# would starve the sentinel. Sentinel alone takes only a second longer, and the hooks then check its results in turn.
schedule() {
  local name="${2#* @ }"
  [ "$1" = +switch-master ] || [ "$name" != "$2" ] || name=${2#master }
  name=${name%% *} delay=0
  is_before "$quiet_at" || failed=' ' failed_count=0 turn=1
  quiet_at=$((REPLY + 5000))
  case $1/$failed in
    *" $name "*) ;;
    +odown/*) failed="$failed$name " failed_count=$((failed_count + 1)) ;;
    *) return 0 ;;
  esac
  case $1/$((failed_count > 2)) in
    +odown/* | +elected-leader/1 | +selected-slave/1) return 1 ;;
    +switch-master/1) delay=$((turn += 1)) ;;
  esac
}

subscribe() {
  ASK_TIMEOUT=none ASK_ERRORS=yes ask_sentinel "$host_address" \
    SUBSCRIBE +elected-leader +selected-slave +switch-master -failover-abort-not-elected +monitor +odown
}

list_masters() { awk 'tolower($1 " " $2) == "sentinel monitor" { gsub(/["\r]/, ""); print "master", $3, $4, $5 }' "$CONF"; }

# shorten_elections: the hook can repeat an election only once it has timed out, by default after 10 s. Masters share their epochs, so
# each new election makes those of the other masters ask again a second later.
shorten_elections() {
  local reply timeout_ms=2000
  may_fail_over "$host_address" || return
  case $(list_masters) in *"$NEWLINE"*) timeout_ms=4000 ;; esac
  reply=$(ASK_TIMEOUT=10 ask_sentinel "$host_address" SENTINEL DEBUG ELECTION-TIMEOUT "$timeout_ms")
  # Redis 6.2 has no SENTINEL DEBUG.
  case $reply in OK | *nknown*subcommand*) ;; *) log_once "WARNING: a tied election will cost 11 s, because SENTINEL DEBUG failed: ${reply:-no reply}" ;; esac
}

# on_subscribed: the masters in the file had their +monitor event before any subscription.
on_subscribed() {
  local master
  log 'listening'
  list_masters | while read -r master; do run_hook +monitor "$master" </dev/null; done
}

# dispatch: reads the subscription, and logs to descriptor 4. Once subscribed, it prints the command for a second connection, whose name
# tells `doctor` that the listener runs. redis-cli cannot name a connection that subscribes.
dispatch() {
  local line event text is_subscribed='' reason='' quiet_at=0 delay=0 failed failed_count turn
  while read -r line; do
    case $line/$is_subscribed in
      message/*) read -r event && read -r text && schedule "$event" "$text" && { (exec >&4 && run_hook "$event" "$text") & } ;;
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

# listen_once: fails if there was no subscription. It rereads the file, because a password may have changed.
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
