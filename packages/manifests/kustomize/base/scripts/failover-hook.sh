#!/bin/sh
# Sentinel's notification script for fast and lossless failovers. Install it on every sentinel:
#
#   sentinel notification-script mymaster /path/to/failover-hook.sh
#
# Sentinel chooses and promotes the new master, but notices the promotion only up to a second later. In between:
#   - The leader's hook pauses the old master, repoints the other nodes, and then releases the old master's clients.
#   - The other sentinels' hooks stand by, and complete the failover if the leader or its hook dies.
# Any run may be late, repeated or killed. So it acts on what the servers report, never promotes a node, never repoints one that
# would lose data, and never unpauses a master: its own pause expires, and a longer one belongs to a switchover.
set -u
[ $# = 2 ] || { echo 'usage: failover-hook.sh EVENT TEXT. Sentinel runs it as its notification-script.' >&2; exit 2; }
# Four other events come with +elected-leader, and must not take CPU time from its pause.
case $1 in +elected-leader | +selected-slave | +set | +monitor) ;; *) [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ] || exit 0 ;; esac
SCRIPTS=${0%/*}
[ "$SCRIPTS" != "$0" ] || SCRIPTS=.

STANDBY_TAG=switchmaster-failover
# A healthy leader has announced the promotion and released the clients by this time.
STANDBY_DELAY_SECONDS=1.6
# The leader repoints early only at the beginning of the time for which the others stand by.
EARLY_MS=4000
STANDBY_MS=12000
MAX_PAUSE_MS=2500
# Earlier releases of the client take 0.5 s to leave a paused master. This adds to await_departures.
CLIENT_GRACE_SECONDS=0.3
# The ACL that Redis documents for Sentinel's user grants the command by this name only.
REPLICAOF_COMMAND=SLAVEOF

# The failover that this run is about.
MASTER_NAME='' old_master='' new_master='' failover_epoch='' pause_ms=$MAX_PAUSE_MS

# The local sentinel's view (read_view). The lists leave out the servers that it has marked down.
view_master='' view_epoch=0 view_flags='' view_others=0 view_replicas='' view_sentinels='' view_sender=''
# The epoch in which it has voted for itself as leader, if that is its latest vote, and its ID.
view_own_epoch=0 view_id=''

# set_up: loads the libraries and the sentinel's configuration. Sentinel logs exit code 2 and does not retry.
set_up() {
  LOG_NAME="hook for $MASTER_NAME"
  . "$SCRIPTS/core.sh"
  . "$SCRIPTS/host.sh"
  . "$SCRIPTS/core-failover.sh"
  find_conf || { report_missing_conf; exit 2; }
  if conf_value logfile && [ -w "$REPLY" ]; then exec >>"$REPLY" 2>&1; fi
  [ -n "$CLI" ] || { log 'ERROR: neither redis-cli nor valkey-cli is on the PATH. Set SWITCHMASTER_CLI'; exit 2; }
  conf_value auth-user && host_node_user=$REPLY
  conf_value auth-pass && host_node_password=$REPLY
  conf_value sentinel-user && host_sentinel_user=$REPLY
  conf_value sentinel-pass || conf_value requirepass
  host_sentinel_password=$REPLY
  # A pause also blocks the sentinels' connections, so one as long as down-after would start another failover.
  conf_value down-after-milliseconds 30000
  pause_ms=$((REPLY * 9 / 10 < MAX_PAUSE_MS ? REPLY * 9 / 10 : MAX_PAUSE_MS))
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

load_sentinel_conf() { [ -r "$1" ] && load_conf "$1" && conf_value monitor && conf_value notification-script && use_conf 26379; }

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

# read_view [with-vote]: sets the view_ variables. Fails if the local sentinel does not reply.
read_view() {
  IFS='|' read -r view_master view_epoch view_flags view_others view_replicas view_sentinels view_sender view_own_epoch view_id <<EOF
$({ printf 'SENTINEL %s %s\n' GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" SENTINELS "$MASTER_NAME"
  [ -z "${1:-}" ] || { echo 'SENTINEL MYID' && vote_query && echo "$REPLY"; }; } | ask_sentinel "$host_address" | awk '
      NR == 2 { master = field ":" $0 }
      field == "flags" {
        address = value["ip"] ":" value["port"]
        if (flags == "") flags = $0
        else if (/sentinel/) { sender = value["ip"] "," value["port"] "," value["runid"]; if (!/s_down/) sentinels = sentinels " " address }
        else if (!/s_down/) replicas = replicas " " address
      }
      { value[field] = line[NR] = $0; field = $0 }
      END {
        id = line[NR - 3]; own_epoch = id == line[NR - 1] ? line[NR] + 0 : 0; OFS = "|"
        print master, value["config-epoch"], flags, value["num-other-sentinels"], replicas, sentinels, sender, own_epoch, id
      }')
EOF
  [ -n "$view_epoch" ]
}

# vote_query: sets REPLY to the command that returns a sentinel's latest vote as DOWN, LEADER and EPOCH. Epoch 0 casts no new vote.
vote_query() { REPLY="SENTINEL IS-MASTER-DOWN-BY-ADDR ${old_master%:*} ${old_master##*:} 0 none"; }

# enlist_standbys: succeeds if, together with this one, a majority of the sentinels stands by for this failover.
enlist_standbys() {
  local needed sentinel
  [ "$view_own_epoch" -gt "$view_epoch" ] || { log 'enlisting no standbys: this sentinel is no longer the leader' >&2; return 1; }
  needed=$(((view_others + 1) / 2))
  # Nothing waits for a silent sentinel once enough others have replied.
  # shellcheck disable=SC2046 # one word for each
  set -- $(for sentinel in $view_sentinels; do enlist "$sentinel" & done | head -n "$needed")
  [ $# -gt 0 ] && [ $# -ge "$needed" ]
}

# enlist SENTINEL: starts that sentinel's hook, and prints "yes" if it has the hook and knows of no rival failover.
# Renaming a command to itself changes nothing, but Sentinel passes the text to its script as a +set event.
enlist() {
  local reason note="$STANDBY_TAG,$view_own_epoch,$old_master,$new_master"
  vote_query
  reason=$({ ask_sentinel "$1" | awk -v leader="$view_id" -v epoch="$view_own_epoch" '
      NR == 2 { voted_for = $0 }
      NR == 3 { unopposed = $0 + 0 < epoch + 0 || ($0 + 0 == epoch + 0 && voted_for == leader) }
      { value[field] = $0; field = $0; if (NF) reply = $0 }
      END {
        if (field != "OK") print (NR ? reply : "no reply")
        else if (value["notification-script"] !~ /failover-hook\.sh$/) print "it lacks the hook"
        else print (unopposed && value["config-epoch"] + 0 < epoch + 0 ? "none" : "it knows of another leader or a newer master")
      }'; } <<EOF
$REPLY
SENTINEL MASTER $MASTER_NAME
SENTINEL SET $MASTER_NAME rename-command $note $note
EOF
  )
  if [ "$reason" = none ]; then echo yes 2>/dev/null; else log "$1 does not stand by: $reason" >&2; fi
}

# promotion_point: prints "HISTORY-ID END-OFFSET" if the chosen node is master, "replica" if it is not, or nothing.
promotion_point() {
  ask_node "$new_master" INFO replication | awk "$READ_INFO"'
    END { if (info["role"] != "") print (info["role"] == "master" ? info["master_replid2"] " " info["second_repl_offset"] : "replica") }'
}

# await_promotion DEADLINE: prints the promotion point in angle brackets, or nothing at the deadline.
await_promotion() {
  local point
  while is_before "$1"; do
    # The promotion ends this poll, because it either shows in a reply or closes the connection.
    { ask_node "$new_master" -r 50 -i 0.005 ROLE & } | grep -qx master
    point=$(promotion_point)
    case $point in *' '*) echo "<$point>" && return ;; '') sleep 0.05 ;; esac
  done
}

# survey NODE-TO-PAUSE "ADDRESS...": asks all but the chosen node at once, and prints describe_node of each.
survey() (
  local address ASK_TIMEOUT=0.5
  # Several TLS handshakes at once can take that long on a busy machine, and a pause that is not renewed expires.
  [ -z "$host_tls" ] || ASK_TIMEOUT=1
  for address in $2; do
    [ "$address" != "$new_master" ] || continue
    # The address of a crashed master may drop packets, and clients would wait for the timeout.
    case $address/$view_flags in "$view_master"/*disconnected*) describe_node "$address" </dev/null && continue ;; esac
    { { [ "$address" != "$1" ] || pause_writes "$pause_ms" ask_node "$address"; } && ask_node "$address" INFO replication; } |
      describe_node "$address" &
  done
  wait
)

# is_at_rest SURVEY: succeeds if no node can get further, because the old master is paused or has no connected replica.
is_at_rest() { case $1 in *' paused master '*) ;; *' up' | *" up$NEWLINE"*) return 1 ;; esac; }

# pause_early: runs on the leader 100 to 200 ms before the promotion, which leaves no time to ask the sentinel. Its configuration
# file shows a vote that has led to no new master yet.
pause_early() {
  local voted_at reply
  conf_value monitor
  [ "${REPLY% *}" = "${old_master%:*} ${old_master##*:}" ] || { log "no early pause: $old_master is no longer the master"; return; }
  conf_value leader-epoch 0 && voted_at=$REPLY
  conf_value config-epoch 0
  [ "$voted_at" -gt "$REPLY" ] || { log "no early pause: the sentinel's file shows no open election"; return; }
  reply=$(pause_writes "$pause_ms" ask_node "$old_master")
  case $reply in
    OK) ;;
    '') log "no early pause: $old_master does not reply" ;;
    *) log "WARNING: $old_master refused CLIENT PAUSE, so it may lose writes: $reply" ;;
  esac
}

# keep_pause_ready: runs until the sentinel exits. Starting redis-cli with TLS can take longer than Sentinel takes to promote, so this
# keeps one connected to the current master. If it fails, pause_early still runs.
keep_pause_ready() (
  ASK_TIMEOUT=none
  ask_sentinel "$host_address" SUBSCRIBE +elected-leader +switch-master | while read -r _; do
    # The master and its password may have changed.
    set_up
    conf_value monitor
    master=${REPLY% *}
    pause_commands "$master" | ask_node "${master% *}:${master#* }" | while read -r reply; do
      case $reply in OK | '') ;; *) log "WARNING: $master refused a command on the connection for the pause: $reply" ;; esac
    done
  done
)

# pause_commands "HOST PORT": reads Sentinel's events up to the next +switch-master, and prints the commands for that master.
pause_commands() {
  local line previous=''
  # Whatever waits for a master's clients to leave knows a sentinel's connections by their names.
  echo 'CLIENT SETNAME sentinel-hook-cmd'
  while read -r line && [ "$previous $line" != 'message +switch-master' ]; do
    # If the connection was closed, the first command fails and the second reconnects.
    [ "$line" != "master $MASTER_NAME $1" ] || { pause_writes "$pause_ms" echo && pause_writes "$pause_ms" echo; }
    previous=$line
  done
}

# lead: runs on the leader, which promotes the chosen replica 50 to 100 ms after it has started this script.
lead() {
  local began addresses facts nodes='' point obstacle=''
  read_clock && began=$REPLY
  read_view with-vote || { log "WARNING: the sentinel at $host_address does not reply to the hook"; return; }
  case $view_flags in
    *coordinated*) log 'not repointing: in a coordinated failover, the servers do that themselves'; return ;;
    *failover_in_progress*) ;;
    *) log "not repointing: the failover to $new_master is no longer in progress"; return ;;
  esac
  [ "$view_master" != "$new_master" ] || { finish 0; return; }
  [ "$view_master" = "$old_master" ] || { log "not repointing: the master is now $view_master"; return; }
  case $view_flags in *s_down*) addresses=$view_replicas ;; *) addresses="$old_master $view_replicas" ;; esac

  # Clients wait for whatever follows the promotion, so the survey runs beside it, and is repeated only if it may be outdated.
  facts=$(survey "$old_master" "$addresses" & await_promotion $((began + EARLY_MS)) & enlist_standbys && echo '(enlisted)'; wait)
  case $facts in *'(enlisted)'*) ;; *) obstacle='no majority of the sentinels stands by with this hook' ;; esac
  case $facts in *'<'*) point=${facts#*<} && point=${point%%>*} ;; *) obstacle="$new_master has not been promoted yet" ;; esac
  if [ -z "$obstacle" ]; then
    is_at_rest "$facts" && is_before $((began + pause_ms / 4)) || facts=$(survey "$old_master" "$addresses")
    nodes=$(echo "$facts" | compare_with_promoted "$new_master" "$point")
    obstacle=$(echo "$nodes" | early_obstacle "$old_master")
    is_before $((began + EARLY_MS)) || obstacle='the hook is running late'
  fi
  if [ -z "$obstacle" ]; then echo "$nodes" | repoint_all "$new_master"; else log "waiting for Sentinel: $obstacle"; fi
  [ -z "$nodes" ] || echo "$nodes" | may_stay_paused || unpause_if_demoted

  sleep "$CLIENT_GRACE_SECONDS"
  while read_view && [ "$view_master" = "$old_master" ] && is_before $((began + STANDBY_MS)); do sleep 0.1; done
  [ "$view_master" = "$new_master" ] || { log "not finishing: the sentinel has not announced $new_master"; return; }
  finish 0
}

# may_stay_paused: reads the survey. The pause spares the old master's clients READONLY errors, but also stops its replication. So it
# must end if the new master has no other replica, or if a switchover has demoted the old master and may have unpaused it already.
may_stay_paused() {
  awk -v old="$old_master" '
    $1 == old { demoted = $2 == "follows" }
    $1 != old && $2 ~ /^(linked|unlinked|follows)$/ { other_replica = 1 }
    END { exit demoted || !other_replica }'
}

# stand_by: runs on the other sentinels. Once a node replicates from the promoted one, that one acknowledges writes, so the
# failover must not be reversed any more.
stand_by() {
  local deadline obstacle
  read_clock && deadline=$((REPLY + STANDBY_MS))
  while :; do
    obstacle='the sentinel does not reply'
    if read_view; then
      [ "$view_epoch" -lt "$failover_epoch" ] || break
      obstacle='it is not a master with replicas'
      if has_followers; then
        announce_promotion && break
        obstacle='the sentinel has not accepted the announcement'
      fi
    fi
    is_before "$deadline" || { log "not completing the failover to $new_master: $obstacle"; return; }
    sleep 0.5
  done
  [ "$view_master $view_epoch" = "$new_master $failover_epoch" ] || { log "not finishing: another failover has chosen $view_master"; return; }
  finish 2
}

# has_followers: also succeeds if the promoted node has died since, because Sentinel replaces only a master that it knows.
has_followers() {
  case $(survey '' "$old_master $view_replicas") in *" $new_master "*) [ "$(promotion_point)" != replica ] ;; *) return 1 ;; esac
}

# announce_promotion: gives the local sentinel the hello message that the leader would have sent. It has the leader's epoch, so
# any later failover overrides it. The sender must be a known peer, or Sentinel would count one more.
announce_promotion() {
  [ -n "$view_sender" ] || { log_once "cannot announce $new_master: the sentinel knows no other sentinel"; return 1; }
  log "the leader has not announced $new_master: completing its failover at epoch $failover_epoch"
  expect_ok "announce $new_master" ask_sentinel "$host_address" PUBLISH __sentinel__:hello \
    "$view_sender,$failover_epoch,$MASTER_NAME,${new_master%:*},${new_master##*:},$failover_epoch"
  read_view && [ "$view_epoch" -ge "$failover_epoch" ]
}

# finish CLIENT-AGE-SECONDS: does what is left once the local sentinel reports the new master.
finish() {
  local deadline point role to_pause='' nodes
  read_clock && deadline=$((REPLY + EARLY_MS))
  point=$(promotion_point)
  [ "$point" != replica ] || { log "not finishing: $new_master is a replica again"; return; }
  role=$(ask_node "$old_master" ROLE | head -n 1)
  if [ -n "$point" ]; then
    [ "$role" != master ] || to_pause=$old_master
    case "$view_replicas " in *" $old_master "*) nodes=$view_replicas ;; *) nodes="$to_pause $view_replicas" ;; esac
    nodes=$(survey "$to_pause" "$nodes" | compare_with_promoted "$new_master" "$point")
    if is_before "$deadline"; then echo "$nodes" | repoint_all "$new_master"; else log 'not repointing: the hook is running late'; fi
  else
    log "not repointing: $new_master does not reply"
  fi
  await_departures
  if ! has_clients_older_than "$1"; then
    drain_subscribers ask_node "$old_master"
  elif is_replica ask_node "$old_master"; then
    drain_clients ask_node "$old_master" && log "disconnected the clients of $old_master"
  elif [ -z "$role" ]; then
    log "not disconnecting the clients of $old_master: it does not reply"
  # A late run must not disconnect the clients of a node that has become the master again.
  elif is_before "$deadline"; then
    disconnect_clients ask_node "$old_master" && log "disconnected the clients of $old_master, which Sentinel will demote"
  else
    log "not disconnecting the clients of $old_master: the hook is running late"
  fi
}

unpause_if_demoted() {
  is_replica ask_node "$old_master" || { log "not unpausing $old_master: it does not reply as a replica"; return; }
  unpause ask_node "$old_master"
}

# has_clients_older_than SECONDS: tells a standby whether the leader has disconnected them, apart from those that only listen. It
# assumes not if it cannot find out.
has_clients_older_than() {
  [ "$1" = 0 ] || ask_node "$old_master" CLIENT LIST | awk -v seconds="$1" '
    /^id=/ { listed = 1 }
    / name=sentinel-| flags=[a-zA-Z]*[MS]/ || '"$ONLY_LISTENS"' { next }
    match($0, / age=[0-9]+/) && substr($0, RSTART + 5, RLENGTH - 5) + 0 >= seconds + 0 { found = 1 }
    END { exit listed && !found }'
}

# check_installation: reports at the sentinel's start what would otherwise show only in a failover.
check_installation() {
  ASK_TIMEOUT=10 read_view || { log "ERROR: cannot query the sentinel at $host_address with the credentials in its configuration file"; exit 2; }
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
    +set/8)
      case $7 in "$STANDBY_TAG",*) ;; *) return ;; esac
      MASTER_NAME=$3
      IFS=, read -r _ failover_epoch old_master new_master <<EOF
$7
EOF
      sleep "$STANDBY_DELAY_SECONDS"
      set_up
      stand_by
      ;;
    +monitor/*)
      MASTER_NAME=$3
      set_up
      check_installation
      if [ -n "$host_tls" ]; then keep_pause_ready & fi
      ;;
  esac
}

user_script_pid=''
case $2 in
  *" $STANDBY_TAG,"*) ;;
  *) if [ -n "${SWITCHMASTER_NOTIFICATION_SCRIPT:-}" ]; then "$SWITCHMASTER_NOTIFICATION_SCRIPT" "$@" & user_script_pid=$!; fi ;;
esac
set -f
# shellcheck disable=SC2086 # the text is split into its words
handle "$1" $2
# Exit code 1 makes Sentinel run the script again, which only the user's script may ask for.
[ -n "$user_script_pid" ] || exit 0
wait "$user_script_pid"
