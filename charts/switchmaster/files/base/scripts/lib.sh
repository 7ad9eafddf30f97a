# shellcheck shell=sh disable=SC2034
# What every script needs: its log, its settings, the addresses of all pods, and (ask.sh) how to ask a server something. Read with
# hardly a process, because the probes read it every few seconds.
# Everything comes from the environment and from mounted files, so that the same scripts run plain processes in tests.

SCRIPTS=${SCRIPTS:-/scripts}
CONFIG_DIR=${CONFIG_DIR:-/config}
AUTH_DIR=${AUTH_DIR:-/auth}
TLS_DIR=${TLS_DIR:-/tls}
DATA_DIR=${DATA_DIR:-/data}
RUN_DIR=${RUN_DIR:-/run/switchmaster}
# What this pod knows about its own data. Beside the data, because it has to be lost together with it.
STATE_DIR=$DATA_DIR/.switchmaster
POD_NAME=${POD_NAME:-redis-0}
POD_NAMESPACE=${POD_NAMESPACE:-default}
ANNOUNCE=${ANNOUNCE:-clusterip}

log() { echo "$(date -u +%H:%M:%S) switchmaster $POD_NAME: $*"; }

# say TEXT: logs it unless it is what was said last, so that a loop tells its story in few lines.
said=''
say() {
  [ "$1" = "$said" ] && return
  said=$1
  log "$1"
}

# read_line FILE: sets line to what is in a mounted key.
read_line() {
  line=''
  [ ! -f "$1" ] || IFS= read -r line <"$1" || :
}

# setting NAME DEFAULT
setting() {
  read_line "$CONFIG_DIR/$1"
  echo "${line:-$2}"
}

read_line "$CONFIG_DIR/master-name" && MASTER_NAME=${line:-mymaster}
read_line "$CONFIG_DIR/replicas" && REPLICAS=${line:-3}
read_line "$CONFIG_DIR/sentinels" && SENTINELS=${line:-3}
read_line "$CONFIG_DIR/down-after-ms" && DOWN_AFTER_MS=${line:-2500}
read_line "$CONFIG_DIR/failover-timeout-ms" && FAILOVER_TIMEOUT_MS=${line:-10000}
# How much longer than down-after a sentinel waits for a master that it has not heard yet: pods that start together are that far apart.
PATIENCE_SECONDS=12

# first_of COMMAND...: sets found to the first that there is, or to nothing.
first_of() {
  for found; do ! command -v "$found" >/dev/null || return 0; done
  found=''
}

first_of valkey-server redis-server && SERVER=$found
# Loads the modules that an image brings, where it has one.
first_of docker-entrypoint.sh && ENTRYPOINT=$found
first_of valkey-cli redis-cli && CLI=$found

# is_redis_6: the server of this image lacks the settings and commands that came with Redis 7.0.
is_redis_6() { case $("$SERVER" --version 2>/dev/null) in *' v=6.'*) ;; *) return 1 ;; esac; }

# A kustomize namePrefix is in front of the pods' names and of the Services' alike.
case ${POD_NAME%-*} in
  *sentinel) PREFIX=${POD_NAME%sentinel-*} ;;
  *) PREFIX=${POD_NAME%redis-*} ;;
esac
# A Job that somebody has named for himself tells no prefix.
[ "$PREFIX" != "$POD_NAME" ] || PREFIX=''

VARIABLES=$PREFIX
[ -z "$PREFIX" ] || VARIABLES=$(echo "$PREFIX" | tr 'a-z-' 'A-Z_')

# service_variable redis-0 HOST: sets value to what the Service's variable says, or to nothing.
service_variable() {
  case $1 in
    redis-*) variable=${VARIABLES}REDIS_${1##*-}_SERVICE_$2 ;;
    *) variable=${VARIABLES}SENTINEL_${1##*-}_SERVICE_$2 ;;
  esac
  value=''
  eval "value=\${$variable:-}"
}

# count_pods: sets REPLICAS to the switch redis-pods, which may change while the pod runs. The setting replicas applies if the switch
# is empty or invalid, or if it counts a pod whose Service was created after this container.
REPLICAS_SETTING=$REPLICAS
count_pods() {
  REPLICAS=$REPLICAS_SETTING
  read_line "$CONFIG_DIR/redis-pods"
  case $line in [1-9] | 10) ;; *) return 0 ;; esac
  service_variable "redis-$((line - 1))" HOST
  [ -z "$value" ] || REPLICAS=$line
}
count_pods

# cluster_domain: the end of all names in this Kubernetes, as the kubelet has written it: search shop.svc.cluster.local svc.cluster.local
cluster_domain() {
  domain=cluster.local
  while read -r word names; do
    [ "$word" = search ] || continue
    for name in $names; do case $name in svc.*) domain=${name#svc.} ;; esac; done
  done <"${RESOLV_CONF:-/etc/resolv.conf}"
  echo "$domain"
}
[ "$ANNOUNCE" != hostnames ] || CLUSTER_DOMAIN=${CLUSTER_DOMAIN:-$(cluster_domain)}

# locate redis-0: sets pod_host and pod_port to where the other pods reach it, the same for its whole life and the next one's.
# Set and not printed, because each $(...) is a process.
locate() {
  service_variable "$1" HOST
  pod_host=$value
  # The Service's name and not the pod's: its answer never changes, so that it may be cached for as long as one likes.
  [ "$ANNOUNCE" != hostnames ] || pod_host=${PREFIX}$1.$POD_NAMESPACE.svc.$CLUSTER_DOMAIN
  service_variable "$1" PORT
  case $1 in
    redis-*) pod_port=${value:-6379} ;;
    *) pod_port=${value:-26379} ;;
  esac
}

host_of() { locate "$1" && echo "$pod_host"; }
port_of() { locate "$1" && echo "$pod_port"; }

# address_of redis-0: what this pod announces, to servers and clients alike: where the others reach it, or, where the cluster is used
# from outside, an address that leads there from everywhere.
address_of() { locate "$1" && setting "$1-external" "$pod_host:$pod_port"; }

# host_and_port ADDRESS: as two words.
host_and_port() { echo "${1%:*} ${1##*:}"; }

# The names of the redis pods there may be: those that are configured, and those beyond that have a Service already,
# because a StatefulSet can be scaled without a change here.
redis_names() {
  i=0
  while [ "$i" -lt 10 ]; do
    service_variable "redis-$i" HOST
    if [ "$i" -lt "$REPLICAS" ] || [ "$SELF" = "redis-$i" ] || [ -n "$value" ]; then echo "redis-$i"; fi
    i=$((i + 1))
  done
}

# is_spare redis-3: beyond those that are configured.
is_spare() {
  case $1 in
    redis-*) [ "${1#redis-}" -ge "$REPLICAS" ] ;;
    *) return 1 ;;
  esac
}

# name_of ADDRESS: the redis pod that announces it.
name_of() {
  for name in $(redis_names); do
    [ "$(address_of "$name")" != "$1" ] || echo "$name"
  done
}

sentinel_names() {
  i=0
  while [ "$i" -lt "$SENTINELS" ]; do
    echo "sentinel-$i"
    i=$((i + 1))
  done
}

# addresses: NAME HOST PORT of every pod, as it is announced now, and the port that its server listens on.
addresses() {
  for name in $(redis_names) $(sentinel_names); do
    echo "$name $(host_and_port "$(address_of "$name")") $(port_of "$name")"
  done
}

SELF=${POD_NAME#"$PREFIX"}

# myid sentinel-0: the id of a sentinel follows from its name, so a new volume does not make a new sentinel.
myid() { printf %s "$POD_NAMESPACE/${PREFIX}$1" | sha1sum | cut -c1-40; }

# fenced: by hand in this pod, or by the switch, which is a list like "redis-0, redis-1".
fenced() {
  read_line "$CONFIG_DIR/fenced"
  case ",$line," in
    *[,\ ]"$POD_NAME"[,\ ]*) ;;
    *) [ -f "$STATE_DIR/fenced" ] ;;
  esac
}

# Computed when it is needed: by then the numbers have been checked.
majority() { echo $((SENTINELS / 2 + 1)); }

# shellcheck source=/dev/null
. "$SCRIPTS/ask.sh"
