# shellcheck shell=sh disable=SC2034,SC2154
# How to ask a server something, with the right password and a limit of a second.

# load_secret KEY: sets secret to what the server of this pod has started with (surroundings.sh): what is mounted may have changed since.
load_secret() { read_line "${SECRETS_FROM:-$RUN_DIR/auth}/$1" && secret=$line; }

read_secret() { load_secret "$1" && printf %s "$secret"; }

tls() { [ "${TLS:-}" = required ]; }

# ask HOST PORT COMMAND...: one answer within a second, or nothing. Silence is an answer that has to be expected:
# while a pod is replaced its address may swallow every packet. With ASK_ERRORS=told it prints what kept the command line
# from asking as well, and with ASK_ERRORS=checked it also tells a proxy's hang-up from a server's (explain_hang_up).
ask() {
  ask_host=$1 ask_port=$2
  shift 2
  if tls && [ -n "${ASK_HERE:-}" ] && [ -z "${TLS_FROM:-}" ]; then
    set -- --tls --insecure "$@"
  elif tls; then
    shown=${TLS_FROM:-$RUN_DIR/tls}
    set -- --tls --cacert "$shown/ca.crt" --cert "$shown/tls.crt" --key "$shown/tls.key" "$@"
  fi
  set -- timeout "${ASK_TIMEOUT:-1}" "$CLI" -h "$ask_host" -p "$ask_port" "$@"
  case ${ASK_ERRORS:-} in
    told) "$@" 2>&1 ;;
    checked)
      answer=$("$@" 2>&1)
      case $answer in *'Error: '*) tls || explain_hang_up ;; esac
      printf '%s\n' "$answer"
      ;;
    *) "$@" 2>/dev/null ;;
  esac
}

# explain_hang_up: the peer closed a plain connection. Leaves answer as it is if the peer is a server that requires TLS. Sets it to
# "Closed by a proxy" if the peer hangs up on TLS too, as the sidecar of a service mesh does when no server listens behind it, and
# to nothing if the peer is slow or has too many clients.
explain_hang_up() {
  tls_reply=$(timeout 1 "$CLI" -h "$ask_host" -p "$ask_port" --tls --insecure PING 2>/dev/null)
  case $?/$tls_reply/$answer in
    1//*'max number of clients'*) answer='' ;;
    1//*) answer='Closed by a proxy' ;;
    *) [ -n "$tls_reply" ] || answer='' ;;
  esac
}

# ask_redis redis-0 COMMAND... and ask_sentinel sentinel-0 COMMAND...: with the password of the one or the other. The server in this
# pod not by its Service: there are networks in which no pod reaches itself by that, and it leads nowhere once the pod is to end.
ask_redis() {
  if [ "$1" != "$SELF" ]; then by_service password "$@"; else shift && near_redis "$@"; fi
}

ask_sentinel() {
  if [ "$1" != "$SELF" ]; then by_service sentinel-password "$@"; else shift && near_sentinel "$@"; fi
}

# by_service SECRET-KEY redis-0 COMMAND...
by_service() {
  secret_key=$1
  locate "$2"
  shift 2
  with_password "$secret_key" "$pod_host" "$pod_port" "$@"
}

# near_redis COMMAND... and near_sentinel COMMAND...: the server in this pod. Nobody else can answer there, so that it may show a
# certificate that has expired.
near_redis() { locate "$SELF" && ASK_HERE=yes with_password password 127.0.0.1 "$pod_port" "$@"; }
near_sentinel() { locate "$SELF" && ASK_HERE=yes with_password sentinel-password 127.0.0.1 "$pod_port" "$@"; }

# answers HOST PORT: a redis server lives there, whatever it says: LOADING, or MISCONF where its disk is full.
answers() { [ -n "$(with_password password "$1" "$2" PING)" ]; }

with_password() (
  load_secret "$1"
  shift
  # An empty variable would be sent as an empty password.
  if [ -n "$secret" ]; then
    REDISCLI_AUTH=$secret
    export REDISCLI_AUTH
  else
    unset REDISCLI_AUTH
  fi
  ask "$@"
)
