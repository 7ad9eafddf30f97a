#!/bin/sh
# Usage: configure.sh redis|sentinel FILE
#
# Writes the file that a server starts with, from redis.conf or sentinel.conf beside this script and the passwords.
# Servers store their state in that file. The state is kept and all else is replaced, so a restart applies changed settings.
# MASTER ("IP PORT") matters only at the first start. On the first master, it is unset or equals SWITCHMASTER_ADDRESS.
# FAILOVER_HOOK=false leaves out the failover hook.
set -eu
kind=$1 file=$2
folder=$(cd "$(dirname "$0")" && pwd)

quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"; }

is_first_master() { case ${SWITCHMASTER_ADDRESS:-} in "${MASTER% *}" | "${MASTER% *}:${MASTER#* }") ;; *) return 1 ;; esac; }

state() {
  if [ -s "$file" ]; then
    sed -En '/^(replicaof|sentinel (monitor|myid|(current|config|leader)-epoch|known-(replica|sentinel))) /p' "$file"
  elif [ "$kind" = sentinel ]; then
    echo "sentinel monitor mymaster $MASTER 2"
  elif [ -n "${MASTER:-}" ] && ! is_first_master; then
    echo "replicaof $MASTER"
  fi
}

hook() {
  case ${FAILOVER_HOOK:-true} in
    true) ;;
    false) return ;;
    *) echo "FAILOVER_HOOK is '$FAILOVER_HOOK'. Set it to true or false." >&2 && exit 2 ;;
  esac
  if grep -qiE '^ *sentinel +notification-script' "$folder/sentinel.conf"; then
    echo 'WARNING: no failover hook, because sentinel.conf names a script. Move that to SWITCHMASTER_NOTIFICATION_SCRIPT.' >&2
  elif [ -x "$folder/scripts/failover-hook.sh" ]; then
    printf 'sentinel notification-script mymaster %s\n' "$(quoted "$folder/scripts/failover-hook.sh")"
  else
    echo "WARNING: no failover hook, because $folder/scripts/failover-hook.sh is missing or not executable." >&2
  fi
}

# Redis 6.2 lacks this setting.
reboot_period() {
  case $("${SWITCHMASTER_SERVER:-redis-server}" --version 2>/dev/null) in *' v=6.'*) return ;; esac
  echo 'sentinel master-reboot-down-after-period mymaster 10000'
}

password=$(quoted "$REDIS_PASSWORD")
sentinel_password=$(quoted "$REDIS_SENTINEL_PASSWORD")
umask 077
{
  [ "$kind" != sentinel ] || { reboot_period; hook; }
  cat "$folder/$kind.conf"
  echo
  state
  if [ "$kind" = sentinel ]; then
    printf 'sentinel auth-pass mymaster %s\nrequirepass %s\n' "$password" "$sentinel_password"
  else
    printf 'requirepass %s\nmasterauth %s\n' "$password" "$password"
  fi
} >"$file.new"
mv "$file.new" "$file"
