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

DEFAULT_ELECTION_TIMEOUT_MS=10000
SENTINEL_PID=${WATCHED_SENTINEL_PID:-$$}

refuse() { log "ERROR: $1" >&2 && exit 2; }

# run_hook EVENT TEXT: as Sentinel does, it repeats a run that a signal has ended.
run_hook() {
  [ "$delay" = 0 ] || sleep "$delay"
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

has_failed_master() { list_masters | awk '{ print "SENTINEL MASTER", $2 }' | ASK_TIMEOUT=3 ask_sentinel "$host_address" | grep -q ,o_down; }

set_election_timeout() { [ "$(ASK_TIMEOUT=3 ask_sentinel "$host_address" SENTINEL DEBUG ELECTION-TIMEOUT "$1")" = OK ]; }

# shorten_elections: the hook can repeat an election only once it has timed out. Without a listener, a short timeout would only discard
# late votes, so it applies just while a master is down, for at most a minute. Masters share their epochs, so each new election makes
# those of the other masters ask again a second later.
shorten_elections() {
  local rounds=0 timeout_ms=2000
  # Most elections are over by then, and need the CPU.
  sleep 1
  has_failed_master && may_fail_over "$host_address" || return
  case $(list_masters) in *"$NEWLINE"*) timeout_ms=4000 ;; esac
  while set_election_timeout "$timeout_ms" && sleep 2 && [ $((rounds += 1)) -lt 30 ] && has_failed_master; do :; done
  set_election_timeout "$DEFAULT_ELECTION_TIMEOUT_MS"
}

# on_subscribed: the masters in the file had their +monitor event before any subscription.
on_subscribed() {
  local master
  log 'listening'
  # The previous listener may have been killed during an election.
  ! may_fail_over "$host_address" || set_election_timeout "$DEFAULT_ELECTION_TIMEOUT_MS"
  list_masters | while read -r master; do run_hook +monitor "$master" </dev/null; done
}

# dispatch: reads the subscription, and logs to descriptor 4. Once subscribed, it prints the command for a second connection, whose name
# tells `doctor` that the listener runs. redis-cli cannot name a connection that subscribes.
dispatch() {
  local line event text is_subscribed='' reason='' quiet_at=0 delay=0 failed failed_count turn shortened_until=0
  while read -r line; do
    case $line/$is_subscribed in
      message/*)
        { read -r event && read -r text; } || break
        if schedule "$event" "$text"; then
          (exec >&4 3>&- && run_hook "$event" "$text") &
        elif [ "$event" = +odown ] && ! is_before "$shortened_until"; then
          shortened_until=$((REPLY + 900))
          (exec >&4 3>&- && shorten_elections) &
        fi
        ;;
      subscribe/)
        is_subscribed=yes
        shorten_polls "$host_address" >&4 </dev/null
        echo 'CLIENT SETNAME switchmaster-hook'
        (exec >&4 3>&- && on_subscribed) &
        ;;
      *) reason=${line:-$reason} ;;
    esac
  done
  # The first attempts fail while the sentinel starts.
  [ -n "$is_subscribed" ] || [ $((failures % 300)) != 11 ] ||
    log "ERROR: the failover hook does not run, because the subscription at $host_address fails: $reason" >&4
}

# use_saved_conf: rereads the file, because a password may have changed.
use_saved_conf() {
  load_conf "$CONF"
  # Relative paths in the file start there.
  ! conf_value dir || cd "$REPLY" || exit
  use_sentinel_conf
}

# listen_once: fails if there was no subscription. It does not wait for the subscriber, which notices the death of dispatch only at the
# next event.
listen_once() (
  use_saved_conf
  exec 4>&1
  { (exec 3>&- && subscribe) & } | dispatch | ASK_TIMEOUT=none ask_sentinel "$host_address" | grep -q .
)

listen_until_exit() {
  local failures=0
  while if [ "$failures" -lt 10 ]; then sleep 0.1; else sleep 2; fi && kill -0 "$SENTINEL_PID" 2>/dev/null; do
    if listen_once; then failures=0; else failures=$((failures + 1)); fi
  done
}

# watch_listener: waits until the listener's end of their pipe, descriptor 3, is closed, and then runs this script with a command that
# starts no sentinel. The hook's runs close that descriptor, because they can outlive the listener. The watchdog is a shell of its own,
# so that it survives a kill by this script's name.
watch_listener() {
  export WATCHED_SENTINEL_PID="$SENTINEL_PID" LISTENER="$SCRIPTS/hook-listener.sh" CONF
  # shellcheck disable=SC2016 # the new shell expands them
  exec sh -c 'read -r _; sleep 1; kill -0 "$WATCHED_SENTINEL_PID" 2>/dev/null && exec sh "$LISTENER" true "$CONF" --daemonize no'
}

# shorten_polls_at_start: the choice of the replica depends on this, with or without the hook.
shorten_polls_at_start() {
  use_saved_conf
  while sleep 0.5 && kill -0 $$ 2>/dev/null && ! shorten_polls "$host_address"; do :; done
}

{ [ -f "${2:-}" ] && [ -r "$2" ]; } || refuse 'expected the command that starts a sentinel, with a readable file: hook-listener.sh redis-server FILE --sentinel'
case $2 in /*) CONF=$2 ;; *) CONF=$PWD/$2 ;; esac
case ${FAILOVER_HOOK:-true} in
  true) ;;
  false)
    [ -z "$CLI" ] || shorten_polls_at_start &
    exec "$@"
    ;;
  *) refuse "FAILOVER_HOOK is '$FAILOVER_HOOK'. Set it to true or false." ;;
esac
load_conf "$CONF"
conf_value daemonize
case $REPLY/$* in
  *'--daemonize no'*) ;;
  [Yy][Ee][Ss]/* | *'--daemonize yes'*) refuse 'the listener cannot follow a sentinel that runs as a daemon. Set daemonize no.' ;;
esac
[ "$SENTINEL_PID" = $$ ] || (use_saved_conf && log 'WARNING: the listener has died, and is started again')
if [ -n "$CLI" ]; then { (exec 3>&1 >&5 && listen_until_exit) | watch_listener & } 5>&1; else log "ERROR: $NO_CLI"; fi
exec "$@"
