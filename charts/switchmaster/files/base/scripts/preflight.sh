# shellcheck shell=sh disable=SC2154
# What a switchover (switchover.sh) checks before it pauses the master. The manifests refuse these settings in redis.conf, but
# CONFIG SET, ACL SETUSER and the servers of a joined cluster can still bring them in.
# All functions use old_name (the master's pod), picked (the sentinel to ask) and standing (the master's INFO replication).

# preflight: succeeds if a switchover can be lossless. Otherwise sets obstacle to the reason and the remedy.
preflight() {
  # No client waits yet, so a busy server gets more time than usual.
  obstacle=$(ASK_TIMEOUT=3 master_obstacle)
  [ -n "$obstacle" ] || obstacle=$(ASK_TIMEOUT=3 hidden_replica_obstacle)
  [ -z "$obstacle" ]
}

# master_obstacle: prints why the master could not become a replica, if there is a reason.
master_obstacle() {
  # A port that is not a number makes the command fail, but only after the server has looked it up and checked the ACL.
  reply=$(old REPLICAOF localhost no-port)
  case $reply in
    '') echo "$old_name does not reply" && return ;;
    *'unknown command'* | *NOPERM*) echo "REPLICAOF is renamed or forbidden on $old_name: allow it for the default user" && return ;;
  esac
  case $(old_setting replica-read-only) in
    yes) ;;
    no) echo "$old_name would acknowledge the paused writes as a replica, and lose them: set replica-read-only yes on it" && return ;;
    *) echo "$old_name does not reply to CONFIG GET: allow that command for the default user" && return ;;
  esac
  # A master that is shutting down never replicates, and its next start writes masterauth again.
  [ -n "$retiring" ] || login_obstacle
}

# old_setting NAME: prints the value of a setting of the master.
old_setting() { old CONFIG GET "$1" | sed -n 2p; }

# login_obstacle: prints a reason if a replica rejects the credentials with which the master would replicate from it.
login_obstacle() (
  user=$(old_setting masteruser)
  REDISCLI_AUTH=$(old_setting masterauth)
  export REDISCLI_AUTH
  [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
  for follower in $(followers); do
    case $(ASK_ERRORS=told ask "${follower%:*}" "${follower##*:}" ${user:+--user "$user"} PING) in
      *NOAUTH* | *WRONGPASS* | *'AUTH failed'*)
        echo "$old_name could not replicate from $follower, which rejects its masterauth: set masterauth on $old_name"
        return
        ;;
    esac
  done
)

# hidden_replica_obstacle: prints a reason if the sentinel could promote a replica that it does not list (replica-announced no).
# Such a replica is harmless only if it is connected to the master and reports priority 0.
hidden_replica_obstacle() {
  view=$(printf 'SENTINEL %s %s\n' MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" | ask_sentinel "$picked")
  hidden=$(printf '%s\n' "$view" | awk '
    field == "num-slaves" { known = $0 }
    field == "slave-priority" { listed++ }
    { field = $0 }
    END { if (known != "") print known - listed }')
  [ -n "$hidden" ] || { echo "$picked does not reply" && return; }
  for follower in $(followers); do
    [ "$hidden" -gt 0 ] || return 0
    if printf '%s\n' "$view" | grep -qxF "$follower"; then continue; fi
    case $(replication_of "$follower") in *slave_priority:0*replica_announced:0*) hidden=$((hidden - 1)) ;; esac
  done
  [ "$hidden" -le 0 ] ||
    echo "$picked may promote a replica that has replica-announced no: set replica-priority 0 on it, or run SENTINEL RESET if it is gone"
}
