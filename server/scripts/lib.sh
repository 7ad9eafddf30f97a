# shellcheck shell=sh disable=SC2034 # the other scripts use the constants
# The platform of a pod: its settings, the addresses of all pods, and requests to their servers.
# The probes load this file every few seconds, so loading it starts almost no process. Everything comes from the environment and from
# mounted files, so that tests can run the same scripts as plain processes.
# The kubectl plugin of every release runs: . /scripts/lib.sh && ask_sentinel "$SELF" ... "$MASTER_NAME"

SCRIPTS=${SCRIPTS:-/scripts}
CONFIG_DIR=${CONFIG_DIR:-/config}
AUTH_DIR=${AUTH_DIR:-/auth}
TLS_DIR=${TLS_DIR:-/tls}
DATA_DIR=${DATA_DIR:-/data}
RUN_DIR=${RUN_DIR:-/run/switchmaster}
# The state is on the data's volume, because it must be lost together with the data.
STATE_DIR=$DATA_DIR/.switchmaster
POD_NAME=${POD_NAME:-redis-0}
POD_NAMESPACE=${POD_NAMESPACE:-default}
ANNOUNCE=${ANNOUNCE:-clusterip}
LOG_NAME=$POD_NAME

. "$SCRIPTS/core.sh"

# The result of locate_pod.
pod_host='' pod_port=''

# A kustomize namePrefix precedes the names of both the pods and the Services.
case ${POD_NAME%-*} in
  *sentinel) PREFIX=${POD_NAME%sentinel-*} ;;
  *) PREFIX=${POD_NAME%redis-*} ;;
esac
# A Job with a name of the user's choice has no prefix.
[ "$PREFIX" != "$POD_NAME" ] || PREFIX=''
SELF=${POD_NAME#"$PREFIX"}
# This is "redis" or "sentinel".
SELF_KIND=${SELF%-*}

VARIABLE_PREFIX=$PREFIX
[ -z "$PREFIX" ] || VARIABLE_PREFIX=$(echo "$PREFIX" | tr 'a-z-' 'A-Z_')

# --- Settings ---

# setting NAME DEFAULT
setting() {
  read_line "$CONFIG_DIR/$1"
  echo "${REPLY:-$2}"
}

read_line "$CONFIG_DIR/master-name" && MASTER_NAME=${REPLY:-mymaster}
read_line "$CONFIG_DIR/replicas" && REPLICAS=${REPLY:-3}
read_line "$CONFIG_DIR/sentinels" && SENTINELS=${REPLY:-3}
read_line "$CONFIG_DIR/down-after-ms" && DOWN_AFTER_MS=${REPLY:-2500}
read_line "$CONFIG_DIR/failover-timeout-ms" && FAILOVER_TIMEOUT_MS=${REPLY:-10000}
read_line "$CONFIG_DIR/failover-hook" && FAILOVER_HOOK=${REPLY:-true}
# A sentinel waits this much longer than down-after for a master that it has not heard yet. Pods that start together can be that far apart.
PATIENCE_SECONDS=12

# service_variable NAME HOST|PORT|PORT_BOARD: sets REPLY to that environment variable of the pod's Service, or to nothing.
service_variable() {
  local variable
  case $1 in
    redis-*) variable=${VARIABLE_PREFIX}REDIS_${1##*-}_SERVICE_$2 ;;
    *) variable=${VARIABLE_PREFIX}SENTINEL_${1##*-}_SERVICE_$2 ;;
  esac
  eval "REPLY=\${$variable:-}"
}

# count_pods: sets REPLICAS to the switch redis-pods, which may change while the pod runs. The setting replicas applies if the switch
# is empty or invalid, or if it counts a pod whose Service was created after this container.
REPLICAS_SETTING=$REPLICAS
count_pods() {
  local pods
  REPLICAS=$REPLICAS_SETTING
  read_line "$CONFIG_DIR/redis-pods"
  case $REPLY in [1-9] | 10) pods=$REPLY ;; *) return 0 ;; esac
  service_variable "redis-$((pods - 1))" HOST
  [ -z "$REPLY" ] || REPLICAS=$pods
}
count_pods

# is_fenced: succeeds if this pod was fenced by command, or by the switch, which is a list such as "redis-0, redis-1".
is_fenced() {
  read_line "$CONFIG_DIR/fenced"
  case ",$REPLY," in
    *[,\ ]"$POD_NAME"[,\ ]*) ;;
    *) [ -f "$STATE_DIR/fenced" ] ;;
  esac
}

uses_tls() { [ "${TLS:-}" = required ]; }

is_whole_number() {
  case $1 in
    '' | *[!0-9]*) return 1 ;;
  esac
}

# --- Names and addresses ---

# cluster_domain: prints the cluster's DNS suffix, from the kubelet's line "search shop.svc.cluster.local svc.cluster.local".
cluster_domain() {
  local domain=cluster.local word names name
  while read -r word names; do
    [ "$word" = search ] || continue
    for name in $names; do case $name in svc.*) domain=${name#svc.} ;; esac; done
  done <"${RESOLV_CONF:-/etc/resolv.conf}"
  echo "$domain"
}
[ "$ANNOUNCE" != hostnames ] || CLUSTER_DOMAIN=${CLUSTER_DOMAIN:-$(cluster_domain)}

# locate_pod NAME: sets pod_host and pod_port to the pod's Service, which outlives the pod. Printing them would cost a process.
locate_pod() {
  service_variable "$1" HOST
  pod_host=$REPLY
  # Unlike the pod's name, the Service's name always resolves to the same address, so DNS caches do no harm.
  [ "$ANNOUNCE" != hostnames ] || pod_host=${PREFIX}$1.$POD_NAMESPACE.svc.$CLUSTER_DOMAIN
  service_variable "$1" PORT
  case $1 in
    redis-*) pod_port=${REPLY:-6379} ;;
    *) pod_port=${REPLY:-26379} ;;
  esac
}

host_of() { locate_pod "$1" && echo "$pod_host"; }
port_of() { locate_pod "$1" && echo "$pod_port"; }

board_port_of() {
  service_variable "$1" PORT_BOARD
  echo "${REPLY:-6380}"
}

# address_of NAME: prints the address that the pod announces to servers and clients: its external address, or else its Service.
address_of() { locate_pod "$1" && setting "$1-external" "$pod_host:$pod_port"; }

# host_and_port ADDRESS: prints it as two words.
host_and_port() { echo "${1%:*} ${1##*:}"; }

# redis_names: prints the configured redis pods, and further ones that have a Service, because a StatefulSet can be scaled without a
# change of the settings.
redis_names() {
  local i=0
  while [ "$i" -lt 10 ]; do
    service_variable "redis-$i" HOST
    if [ "$i" -lt "$REPLICAS" ] || [ "$SELF" = "redis-$i" ] || [ -n "$REPLY" ]; then echo "redis-$i"; fi
    i=$((i + 1))
  done
}

hook_is_only_script() { ! grep -qsi '^[^#]*notification-script' "$CONFIG_DIR/sentinel.conf"; }

# is_spare NAME: succeeds for a redis pod beyond the configured number.
is_spare() {
  case $1 in
    redis-*) [ "${1#redis-}" -ge "$REPLICAS" ] ;;
    *) return 1 ;;
  esac
}

sentinel_names() {
  local i=0
  while [ "$i" -lt "$SENTINELS" ]; do
    echo "sentinel-$i"
    i=$((i + 1))
  done
}

# pod_addresses: prints NAME ANNOUNCED-HOST ANNOUNCED-PORT LISTENING-PORT for every pod.
pod_addresses() {
  local name
  for name in $(redis_names) $(sentinel_names); do
    echo "$name $(host_and_port "$(address_of "$name")") $(port_of "$name")"
  done
}

# sentinel_id NAME: derives the id from the name, so that a new volume does not make a new sentinel.
sentinel_id() { printf %s "$POD_NAMESPACE/${PREFIX}$1" | sha1sum | cut -c1-40; }

# --- Requests ---

# load_secret KEY: sets REPLY to the password that this pod uses (credentials.sh). The mounted Secret may have changed since.
load_secret() { read_line "${SECRETS_FROM:-$RUN_DIR/auth}/$1"; }

read_secret() { load_secret "$1" && printf %s "$REPLY"; }

# ask_as USER PASSWORD ADDRESS COMMAND...: prints the reply, or nothing after the timeout (run_cli). Callers must expect silence,
# because the address of a pod that is being replaced may drop every packet. ASK_ERRORS=told also prints connection errors.
ask_as() {
  local user="$1" password="$2" host="${3%:*}" port="${3##*:}" folder="${TLS_FROM:-$RUN_DIR/tls}"
  shift 3
  [ -z "$user" ] || set -- --user "$user" "$@"
  if uses_tls && [ -n "${ASK_HERE:-}" ] && [ -z "${TLS_FROM:-}" ]; then
    set -- --tls --insecure "$@"
  elif uses_tls; then
    set -- --tls --cacert "$folder/ca.crt" --cert "$folder/tls.crt" --key "$folder/tls.key" "$@"
  fi
  run_cli_checked "$password" "$host" "$port" "$@"
}

# ask_address redis|sentinel ADDRESS COMMAND...: uses the password for that kind of server.
ask_address() {
  case $1 in redis) load_secret password ;; *) load_secret sentinel-password ;; esac
  shift
  ask_as '' "$REPLY" "$@"
}

# ask_node ADDRESS COMMAND...
ask_node() { ask_address redis "$@"; }

# ask_service NAME COMMAND...: asks a pod through its Service.
ask_service() {
  local kind="${1%-*}"
  locate_pod "$1"
  shift
  ask_address "$kind" "$pod_host:$pod_port" "$@"
}

# ask_self COMMAND...: asks the server in this pod. No other server can reply on loopback, so an expired certificate is accepted.
ask_self() { locate_pod "$SELF" && ASK_HERE=yes ask_address "$SELF_KIND" "127.0.0.1:$pod_port" "$@"; }

# ask_pod NAME COMMAND...: a pod does not ask itself through its Service. Some networks do not allow that, and the Service leads
# nowhere once the pod is terminating.
ask_pod() {
  if [ "$1" != "$SELF" ]; then ask_service "$@"; else shift && ask_self "$@"; fi
}

ask_redis() { ask_pod "$@"; }
ask_sentinel() { case $1 in *:*) ask_address sentinel "$@" ;; *) ask_pod "$@" ;; esac; }

# --- Before a server runs ---

exit_with_error() {
  log "ERROR: $*"
  # The delay lets an operator see the pod and its log before the kubelet's back-off grows.
  sleep "${REFUSAL_SECONDS:-3}"
  exit 1
}

# mark_waiting: tells the probes that this container is alive although no server listens, with the last logged reason.
mark_waiting() {
  echo "${last_logged:-starting}" >"$RUN_DIR/waiting"
}

# await_file FILE REASON: a mounted file appears some time after its Secret is created.
await_file() {
  until [ -f "$1" ]; do
    log_once "WAITING: $2"
    mark_waiting
    sleep 1
  done
}
