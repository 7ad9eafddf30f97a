#!/bin/sh
# Usage: configure.sh redis|sentinel FILE
#
# Writes the file that a server starts with, from redis.conf or sentinel.conf beside this script and the passwords.
# Servers store their state in that file. The state is kept and all else is replaced, so a restart applies changed settings.
# MASTER ("IP PORT") matters only at the first start, and is unset for the first master.
set -eu
kind=$1 file=$2

quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"; }

state() {
  if [ -s "$file" ]; then
    sed -En '/^(replicaof|sentinel (monitor|myid|(current|config|leader)-epoch|known-(replica|sentinel))) /p' "$file"
  elif [ "$kind" = sentinel ]; then
    echo "sentinel monitor mymaster $MASTER 2"
  elif [ -n "${MASTER:-}" ]; then
    echo "replicaof $MASTER"
  fi
}

password=$(quoted "$REDIS_PASSWORD")
sentinel_password=$(quoted "$REDIS_SENTINEL_PASSWORD")
umask 077
{
  cat "$(dirname "$0")/$kind.conf"
  echo
  state
  if [ "$kind" = sentinel ]; then
    printf 'sentinel auth-pass mymaster %s\nrequirepass %s\n' "$password" "$sentinel_password"
  else
    printf 'requirepass %s\nmasterauth %s\n' "$password" "$password"
  fi
} >"$file.new"
mv "$file.new" "$file"
