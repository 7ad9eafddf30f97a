# shellcheck shell=sh
# The base of every server script: the log, the server's programs, and one request to a server.
#
# The files named core*.sh do not need Kubernetes. They reach the servers through functions that a platform defines: lib.sh in a
# pod, and host.sh on any other machine.

log() { printf '%s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ) switchmaster ${LOG_NAME:-}: $*"; }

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

# read_clock: sets REPLY to a time in milliseconds. Linux has one that needs no process and is finer than a second.
read_clock() {
  read_line /proc/uptime
  REPLY=${REPLY%% *}
  # The leading 1 keeps the hundredths from being read as octal, and only shifts the clock.
  if [ -n "$REPLY" ]; then REPLY=$((${REPLY%.*} * 1000 + 1${REPLY#*.} * 10)); else REPLY=$(date +%s)000; fi
}

is_before() { read_clock && [ "$REPLY" -lt "$1" ]; }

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

# run_cli PASSWORD HOST PORT [OPTION...] [COMMAND...]: prints the reply, or nothing after ASK_TIMEOUT seconds (default 1, or "none").
# Without a command, it reads one from each line of its input. If ASK_ERRORS is set, it also prints why a connection failed.
run_cli() (
  # Other users could read a password among the arguments, and an empty variable would be sent as an empty password.
  unset REDISCLI_AUTH VALKEYCLI_AUTH
  [ -z "$1" ] || export REDISCLI_AUTH="$1"
  local host="$2" port="$3"
  shift 3
  if [ -n "${ASK_ERRORS:-}" ]; then exec 2>&1; else exec 2>/dev/null; fi
  [ "${ASK_TIMEOUT:-}" != none ] || exec "$CLI" -h "$host" -p "$port" "$@"
  exec timeout "${ASK_TIMEOUT:-1}" "$CLI" -h "$host" -p "$port" "$@"
)

# run_cli_checked PASSWORD HOST PORT [--tls] ARGUMENT...: the same. With ASK_ERRORS=checked, it tells a proxy's hang-up from a server's.
run_cli_checked() {
  local reply
  [ "${ASK_ERRORS:-}" = checked ] || { run_cli "$@"; return; }
  reply=$(run_cli "$@")
  case $reply in *'Error: '*) [ "${4:-}" = --tls ] || reply=$(explain_hang_up "$1" "$2" "$3" "$reply") ;; esac
  printf '%s\n' "$reply"
}

# explain_hang_up PASSWORD HOST PORT ERROR: the peer closed a plain connection. Prints the error if the peer is a server that requires
# TLS. Prints "Closed by a proxy" if the peer hangs up on TLS too, as the sidecar of a service mesh does when no server listens behind
# it. Prints nothing if the peer is slow or has too many clients.
explain_hang_up() {
  local tls_reply
  tls_reply=$(ASK_TIMEOUT=1 ASK_ERRORS='' run_cli "$1" "$2" "$3" --tls --insecure PING)
  case $?/$tls_reply/$4 in
    1//*'max number of clients'*) ;;
    1//*) echo 'Closed by a proxy' ;;
    *) [ -z "$tls_reply" ] || printf '%s\n' "$4" ;;
  esac
}

# expect_ok ACTION ASK... COMMAND...: succeeds if the reply is OK or a number, and otherwise logs it.
expect_ok() {
  local action="$1" reply
  shift
  reply=$("$@")
  case $reply in OK* | [0-9]*) return 0 ;; esac
  log_once "WARNING: could not $action: ${reply:-no reply}"
  return 1
}

# This awk prelude reads the fields of INFO into the array `info`.
# shellcheck disable=SC2016,SC2034 # awk's variables, for the other scripts
READ_INFO='{ sub(/\r$/, ""); colon = index($0, ":"); info[substr($0, 1, colon - 1)] = substr($0, colon + 1) }'

# This is the snapshot rule of defaults.conf, which is only meant for backups beside an AOF.
# shellcheck disable=SC2034 # for the other scripts
SHIPPED_SAVE='3600 1'

# The awk function parse(LINE) sets `setting` and `first`, its first argument, ignoring case, quotes and white space as the server does.
# shellcheck disable=SC2034 # for the other scripts
PARSE_SETTING='
  function parse(line, word) {
    gsub(/["\047]/, "", line)
    gsub(/[\r\v\f]/, " ", line)
    split(tolower(line), word, " ")
    setting = word[1]
    first = (word[2] == "") ? "\"\"" : word[2]
  }'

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

# reload_credentials: takes a password that has changed while the server runs. A platform redefines it if its requests do not.
reload_credentials() { :; }

# hook_is_only_script: succeeds if the platform knows that the sentinels have no notification script of the user's.
hook_is_only_script() { false; }

NEWLINE='
'
conf_lines=''

# load_conf FILE: reads a server's configuration for conf_value. Of a sentinel's masters, only MASTER_NAME is kept. As in the
# server, a relative path starts at the latest dir. An include that cannot be read becomes the directive "unreadable".
load_conf() {
  conf_lines=$NEWLINE$(CONF_FILE=$1 CONF_FOLDER=$PWD MASTER_NAME=${MASTER_NAME:-} LC_ALL=C awk '
    function hex(digit) { return index("0123456789abcdef", tolower(digit)) - 1 }
    function unquote(text, result, escape) {
      if (text ~ /^\047.*\047$/) { text = substr(text, 2, length(text) - 2); gsub(/\\\047/, "\047", text); return text }
      # Some versions of Sentinel save a password without quotes, whatever it contains.
      if (text !~ /^"([^"\\]|\\.)*"$/) return text
      text = substr(text, 2, length(text) - 2)
      while (match(text, /\\(x[0-9a-fA-F][0-9a-fA-F]|.)/)) {
        escape = substr(text, RSTART + 1, RLENGTH - 1)
        if (RLENGTH == 4) escape = sprintf("%c", 16 * hex(substr(escape, 2, 1)) + hex(substr(escape, 3, 1)))
        else if (index("abtr", escape)) escape = substr("\a\b\t\r", index("abtr", escape), 1)
        result = result substr(text, 1, RSTART - 1) escape
        text = substr(text, RSTART + RLENGTH)
      }
      return result text
    }
    function take_word(word) { word = unquote($1); sub(/^[ \t]*[^ \t]+[ \t]*/, ""); return word }
    function absolute(path) { return path ~ /^\// ? path : folder "/" path }
    function include(pattern, command, file, files, count, i) {
      if (pattern !~ /[*?[]/) return load(absolute(pattern))
      pattern = absolute(pattern)
      gsub(/\047/, "\047\"\047\"\047", pattern)
      command = "IFS=; pattern=\047" pattern "\047; for file in $pattern; do [ ! -f \"$file\" ] || printf \"%s\\n\" \"$file\"; done"
      while ((command | getline file) > 0) files[++count] = file
      close(command)
      for (i = 1; i <= count; i++) load(files[i])
    }
    function load(file, name, status) {
      if (file in is_open) { print "unreadable", file; return }
      is_open[file]
      while ((status = getline <file) > 0) {
        sub(/[ \t\r]+$/, "")
        if (!NF || $1 ~ /^#/) continue
        name = tolower(take_word())
        if (name == "sentinel") {
          name = tolower(take_word())
          if (name !~ /^(sentinel-|current-epoch)/ && take_word() != ENVIRON["MASTER_NAME"]) continue
        }
        sub(/^slave/, "replica", name)
        sub(/^primary/, "master", name)
        if (name == "include") include(unquote($0))
        else if (name == "dir") print name, (folder = absolute(unquote($0)))
        else print name, unquote($0)
      }
      if (status < 0) print "unreadable", file
      close(file)
      delete is_open[file]
    }
    BEGIN { folder = ENVIRON["CONF_FOLDER"]; load(ENVIRON["CONF_FILE"]) }')
}

# conf_value NAME [DEFAULT]: sets REPLY to the last value of a directive. Fails if the result is empty.
conf_value() {
  local rest="$conf_lines"
  REPLY=${2:-}
  while case $rest in *"$NEWLINE$1 "*) ;; *) false ;; esac do
    rest=${rest#*"$NEWLINE$1 "}
    REPLY=${rest%%"$NEWLINE"*}
  done
  [ -n "$REPLY" ]
}
