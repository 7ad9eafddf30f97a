# shellcheck shell=sh
# The base of every server script: the log, the server's programs, and one request to a server.
#
# The files named core*.sh do not need Kubernetes. They reach the servers through functions that a platform defines: lib.sh in a
# pod, and host.sh on any other machine.

log() { printf '%s\n' "$(date -u +%H:%M:%S) switchmaster ${LOG_NAME:-}: $*"; }

last_logged=''

# log_once TEXT: skips a repetition of the previous call, so that a loop logs only changes.
log_once() {
  [ "$1" != "$last_logged" ] || return 0
  last_logged=$1
  log "$1"
}

# read_line FILE: sets REPLY to the first line, or to nothing. A command substitution would cost a process.
read_line() {
  REPLY=''
  [ ! -f "$1" ] || IFS= read -r REPLY <"$1" || :
}

# find_program NAME...: sets REPLY to the first that exists, or to nothing.
find_program() {
  for REPLY; do ! command -v "$REPLY" >/dev/null || return 0; done
  REPLY=''
}

find_program valkey-server redis-server && SERVER=${SWITCHMASTER_SERVER:-$REPLY}
find_program valkey-cli redis-cli && CLI=${SWITCHMASTER_CLI:-$REPLY}
# The entry point of an official image loads the modules that the image includes.
# shellcheck disable=SC2034
find_program docker-entrypoint.sh && ENTRYPOINT=$REPLY

# is_redis_6: succeeds if the server lacks the settings and commands that came with Redis 7.0.
is_redis_6() { case $("$SERVER" --version 2>/dev/null) in *' v=6.'*) ;; *) return 1 ;; esac; }

# quoted TEXT: prints it as one argument of a configuration line or of a command.
quoted() { printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"; }

# run_cli PASSWORD HOST PORT [OPTION...] [COMMAND...]: prints the reply, or nothing after ASK_TIMEOUT seconds (default 1). Without a
# command, it reads one from each line of its input. If ASK_ERRORS is set, it also prints why a connection failed.
run_cli() (
  # Other users could read a password among the arguments, and an empty variable would be sent as an empty password.
  unset REDISCLI_AUTH VALKEYCLI_AUTH
  [ -z "$1" ] || export REDISCLI_AUTH="$1"
  local host="$2" port="$3"
  shift 3
  if [ -n "${ASK_ERRORS:-}" ]; then exec 2>&1; else exec 2>/dev/null; fi
  exec timeout "${ASK_TIMEOUT:-1}" "$CLI" -h "$host" -p "$port" "$@"
)

# majority: prints the size of a majority of the sentinels. It is a function, so that SENTINELS can be validated first.
majority() { echo $((SENTINELS / 2 + 1)); }

# name_of ADDRESS: prints the name of the node that announces this address, if any.
name_of() {
  local name
  for name in $(redis_names); do
    [ "$(address_of "$name")" != "$1" ] || echo "$name"
  done
}

# is_spare NAME: succeeds if redis_names lists this node beyond the REPLICAS that are configured. A platform may redefine it.
is_spare() { false; }
