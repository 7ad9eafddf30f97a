#!/bin/sh
# Makes failovers fast and lossless. On every sentinel, hook-listener.sh runs it for each event, or else this line does:
#
#   sentinel notification-script mymaster /path/to/failover-hook.sh
#
# Sentinel chooses and promotes the new master, and the leader's hook takes the other steps (core-failover.sh). Every sentinel's hook
# checks afterwards that none is left. The hook never unpauses a master: its own pause expires, and a longer one is a switchover's.
set -u
[ $# = 2 ] || { echo 'usage: failover-hook.sh EVENT TEXT. hook-listener.sh or Sentinel runs it.' >&2; exit 2; }
# Four other events come with +elected-leader, and must not take CPU time from its pause.
case $1 in
  +elected-leader | +selected-slave | +switch-master | -failover-abort-not-elected | +monitor) ;;
  *) [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ] || exit 0 ;;
esac
SCRIPTS=${0%/*}
[ "$SCRIPTS" != "$0" ] || SCRIPTS=.

# By this time after the announcement, the leader's hook has normally released the clients, and its pause has not expired.
FOLLOW_UP_SECONDS=0.7

# The failover that this run is about.
MASTER_NAME='' old_master='' new_master=''

ask_old_master() { ask_node "$old_master" "$@"; }

is_from_listener() { [ "${HOOK_CALLER:-}" = listener ]; }

# current_epoch: no command shows it, and the failovers of other masters raise it too.
current_epoch() { find_conf && conf_value current-epoch 0 && echo "$REPLY"; }

# set_up: loads the libraries and the sentinel's configuration. Sentinel logs exit code 2 and does not retry.
set_up() {
  LOG_NAME="hook for $MASTER_NAME"
  . "$SCRIPTS/core.sh"
  . "$SCRIPTS/host.sh"
  . "$SCRIPTS/core-failover.sh"
  # The ACL that Redis documents for Sentinel's user grants the command by this name only.
  REPLICAOF_COMMAND=SLAVEOF
  find_conf || { report_missing_conf; exit 2; }
  use_sentinel_conf
  [ -n "$CLI" ] || { log "ERROR: $NO_CLI"; exit 2; }
  # Sentinel itself runs the hook for this master.
  if is_from_listener && conf_value notification-script && [ "${REPLY##*/}" = failover-hook.sh ]; then exit 0; fi
  # A pause also blocks the sentinels' connections, so one as long as down-after would start another failover.
  conf_value down-after-milliseconds 30000
  pause_ms=$((REPLY * 9 / 10 < pause_ms ? REPLY * 9 / 10 : pause_ms))
  # Several TLS handshakes at once can take longer than this on a busy machine.
  [ -n "$host_tls" ] || survey_seconds=0.5
}

# find_conf: loads the file of the sentinel that runs this script. Its process title has replaced that path, but shows its port.
find_conf() {
  local title address
  if [ -n "${SWITCHMASTER_SENTINEL_CONF:-}" ]; then
    load_sentinel_conf "$SWITCHMASTER_SENTINEL_CONF"
    return
  fi
  read_line "/proc/$PPID/cmdline"
  title=$REPLY
  load_matching "$title" ./*.conf "$SCRIPTS"/*.conf /etc/redis/*sentinel*.conf /etc/valkey/*sentinel*.conf /etc/*sentinel*.conf && return
  case $title in
    *' [sentinel]'*)
      address=${title%' [sentinel]'*} && address=${address##* }
      case ${address%:*} in '*' | 0.0.0.0) address=127.0.0.1:${address##*:} ;; '::*' | ::) address=::1:${address##*:} ;; esac
      REPLY=$(ask_as "${REDIS_SENTINEL_USERNAME:-}" "${REDIS_SENTINEL_PASSWORD:-}" "$address" INFO server |
        awk "$READ_INFO"' END { print info["config_file"] }')
      ;;
    # With set-proc-title no, the path is still the first argument.
    *) REPLY=$(tr '\0' '\n' 2>/dev/null <"/proc/$PPID/cmdline" | sed -n 2p) ;;
  esac
  load_matching "$title" "$REPLY" /etc/redis*/*.conf /etc/valkey*/*.conf /usr/local/etc/*.conf /usr/local/etc/*/*.conf
}

# load_matching PROCESS-TITLE FILE...: loads the first file that can be that sentinel's.
load_matching() {
  local file title="$1"
  shift
  for file; do
    # Sentinel often works in /tmp, where another user could plant a file. A sentinel owns the file that it has saved.
    # shellcheck disable=SC3067 # dash and BusyBox have -O
    if [ ! -O "$file" ] || ! load_sentinel_conf "$file"; then continue; fi
    conf_value port 26379
    case $title in *":$REPLY "* | *":${host_address##*:} "*) return 0 ;; *'[sentinel]'*) ;; *) return 0 ;; esac
  done
  return 1
}

load_sentinel_conf() { [ -r "$1" ] && load_conf "$1" && conf_value monitor && { is_from_listener || conf_value notification-script; } && use_conf 26379; }

# report_missing_conf: only that file names the sentinel's log, and a daemon has no output. So this also writes to the system log,
# and to a log in a usual place whose last lines have the sentinel's process ID.
report_missing_conf() {
  local file text="ERROR: cannot find this sentinel's configuration file, so the hook does nothing. Set SWITCHMASTER_SENTINEL_CONF to its path"
  log "$text"
  logger -p daemon.err -t switchmaster "$LOG_NAME: $text" 2>/dev/null
  for file in ./*.log /var/log/redis*/*.log /var/log/valkey*/*.log /var/log/*sentinel*.log; do
    # shellcheck disable=SC3067 # dash and BusyBox have -O
    if [ -f "$file" ] && [ -O "$file" ] && tail "$file" | grep -q "^$PPID:X "; then log "$text" >>"$file"; fi
  done
}

# has_open_vote: succeeds if the sentinel's file shows a vote that has led to no new master yet. A requested failover runs without a
# vote if that of another master raises the epoch at the same moment.
has_open_vote() {
  local voted_at
  conf_value leader-epoch 0 && voted_at=$REPLY
  conf_value config-epoch 0
  [ "$voted_at" -gt "$REPLY" ]
}

# pause_early: runs on the leader 100 to 200 ms before the promotion, so it asks the sentinel only if the file shows no election.
pause_early() {
  local reply
  conf_value monitor
  [ "${REPLY% *}" = "${old_master%:*} ${old_master##*:}" ] || { log "no early pause: $old_master is no longer the master"; return; }
  has_open_vote || ask_sentinel "$host_address" SENTINEL MASTER "$MASTER_NAME" | grep -q failover_in_progress ||
    { log 'no early pause: the sentinel runs no failover'; return; }
  reply=$(ask_old_master CLIENT PAUSE "$pause_ms" WRITE)
  case $reply in
    OK) ;;
    '') log "no early pause: $old_master does not reply" ;;
    *) log "WARNING: $old_master refused CLIENT PAUSE, so it may lose writes: $reply" ;;
  esac
}

# keep_pause_ready: runs for as long as the sentinel monitors the master. Starting redis-cli with TLS can take longer than Sentinel takes
# to promote, so this keeps one connected to the current master. If it fails, pause_early still runs.
keep_pause_ready() (
  set -- +elected-leader +switch-master
  # A forbidden channel would fail the whole subscription. A sentinel publishes only hellos, so this just tests the permission.
  case $(ask_sentinel "$host_address" PUBLISH -monitor '') in NOPERM*) ;; *) set -- "$@" -monitor ;; esac
  ASK_TIMEOUT=none
  { ask_sentinel "$host_address" SUBSCRIBE "$@" & } | while read -r text; do
    # Of the events that end pause_commands, only -monitor has such a text.
    case $text in "master $MASTER_NAME "*) break ;; esac
    # The master and its password may have changed.
    set_up
    conf_value monitor
    master=${REPLY% *}
    # A lost machine never replies, and the next master must not wait for that.
    pause_commands "$master" | { send_pauses "$master" <&3 & } 3<&0
  done
)

# send_pauses "HOST PORT": reads pause_commands.
send_pauses() {
  ask_node "${1% *}:${1#* }" | while read -r reply; do
    case $reply in OK | '') ;; *) log "WARNING: $1 refused a command on the connection for the pause: $reply" ;; esac
  done
}

# pause_commands "HOST PORT": reads Sentinel's events up to the next +switch-master or -monitor, and prints the commands for that master.
pause_commands() {
  local line previous=''
  # Whatever waits for a master's clients to leave knows a sentinel's connections by their names.
  echo 'CLIENT SETNAME sentinel-hook-cmd'
  while read -r line; do
    case "$previous $line" in 'message +switch-master' | 'message -monitor') return ;; esac
    # If the connection was closed, the first command fails and the second reconnects.
    [ "$line" != "master $MASTER_NAME $1" ] || { echo "CLIENT PAUSE $pause_ms WRITE" && echo "CLIENT PAUSE $pause_ms WRITE"; }
    previous=$line
  done
}

# lead: runs on the leader, which promotes the chosen replica 50 to 100 ms after it has started this script.
lead() {
  local deadline ALSO_SAVE=follows
  read_view "$host_address" || { log "WARNING: the sentinel at $host_address does not reply to the hook"; return; }
  case $view_master/$view_flags in
    */*coordinated*) log 'not repointing: in a coordinated failover, the servers do that themselves'; return ;;
    "$new_master"/* | "$old_master"/*failover_in_progress*) ;;
    *) log "not repointing: the failover to $new_master is no longer in progress"; return ;;
  esac
  # No command shows the epoch of a failover without a vote. The current one is at least as new.
  if [ "$view_master" = "$old_master" ] && [ "$view_own_epoch" -le "$view_epoch" ] && ! has_open_vote; then view_own_epoch=$(current_epoch); fi
  # Only a user's script needs the leader's own events, and only the leader knows the renamed commands.
  is_from_listener || [ "$view_script${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" != notification-script ] || view_script=''
  ! conf_value rename-command || view_script=rename-command
  complete_move
  [ $? = 1 ] || return
  deadline=$((view_read_at + 12000))
  while sleep 0.1 && read_view "$host_address" && [ "$view_master" = "$old_master" ]; do
    is_before "$deadline" || { log "not repointing: the sentinel has not announced $new_master"; return; }
  done
  # A leader that got the hello has dropped its failover, and would repoint the replicas only after failover-timeout.
  until follow_up || ! is_before "$deadline"; do sleep 0.3; done
}

# follow_up: takes the steps that are left after the announcement. Fails if another try could take more of them.
follow_up() {
  local result=1
  if ! read_view "$host_address"; then
    log 'not repointing: the sentinel does not reply'
  elif [ "$view_master" = "$new_master" ]; then
    complete_move
    [ $? = 1 ] || return 0
  else
    log "not repointing: the sentinel does not report $new_master" && result=0
  fi
  # The next failover may have begun, which releases only the clients of its own old master.
  drain_clients || return "$result"
}

# check_installation: reports at the sentinel's start what would otherwise show only in a failover.
check_installation() {
  if is_from_listener && [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ] && ! conf_value notification-script; then
    log "WARNING: the listener does not run SWITCHMASTER_NOTIFICATION_SCRIPT. Make that script this master's notification-script"
  fi
  ASK_TIMEOUT=10 read_view "$host_address" || { log "ERROR: cannot query the sentinel at $host_address with the credentials in its configuration file"; exit 2; }
}

# handle EVENT WORD...: the words are those of the event's text.
handle() {
  set +f
  case $1/$# in
    +elected-leader/5)
      MASTER_NAME=$3 old_master=$4:$5
      set_up
      pause_early
      ;;
    +selected-slave/9)
      MASTER_NAME=$7 old_master=$8:$9 new_master=$4:$5
      set_up
      lead
      ;;
    +switch-master/6)
      MASTER_NAME=$2 old_master=$3:$4 new_master=$5:$6
      sleep "$FOLLOW_UP_SECONDS"
      set_up
      follow_up
      ;;
    -failover-abort-not-elected/5)
      MASTER_NAME=$3 old_master=$4:$5
      set_up
      . "$SCRIPTS/core-election.sh"
      retry_election "$host_address"
      ;;
    +monitor/*)
      MASTER_NAME=$3 old_master=${4:-}:${5:-}
      set_up
      check_installation
      is_from_listener || { . "$SCRIPTS/core-election.sh" && shorten_polls "$host_address"; }
      if [ -n "$host_tls" ]; then keep_pause_ready & fi
      ;;
  esac
}

user_script_pid=''
if [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ] && ! is_from_listener; then "$SWITCHMASTER_NOTIFICATION_SCRIPT" "$@" & user_script_pid=$!; fi
set -f
# shellcheck disable=SC2086 # the text is split into its words
handle "$1" $2
# Exit code 1 makes Sentinel run the script again, which only the user's script may ask for.
[ -n "$user_script_pid" ] || exit 0
wait "$user_script_pid"
