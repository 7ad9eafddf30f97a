# shellcheck shell=sh
# Decides whether the cluster is healthy. The kubectl plugin runs this in every pod and reports the lines that start with PROBLEM.
# Needs core-discovery.sh and write-probe.sh.

. "$SCRIPTS/placement.sh"
. "$SCRIPTS/progress.sh"

# The plugin passes the number that the API server has, because a pod sees a changed switch up to a minute later.
EXPECTED_REDIS_PODS=${EXPECTED_REDIS_PODS:-$REPLICAS}

# The address that the sentinels report as master, and the name of its pod.
status_address='' status_master=''

# print_status: prints what every pod says, the master, and every warning and problem. Fails if there is a problem.
print_status() {
  local reports details progress problems findings
  reports=$(pod_reports)
  # A busy node can need more than a second, above all for a TLS handshake.
  case $reports in *' silent'*) reports=$(ASK_TIMEOUT=3 pod_reports) ;; esac
  echo "$reports"
  details=$(echo "$reports" | ASK_TIMEOUT=3 pod_details | sort)
  progress=$(echo "$details" | grep '^progress: ')
  [ -z "$progress" ] || echo "$progress"
  status_address=$(named_master)
  status_master=$(name_of "$status_address")
  [ -z "$status_address" ] || echo "master: $status_master $status_address"
  problems=$(
    service_problems "$reports"
    master_problems
    echo "$reports" | pod_problems
    echo "$reports" | waiting_pods
    printf '%s\n' "$reports" "$details" | failover_problems
    file_problems "$progress"
    [ -n "$(pick_sentinel)" ] || echo 'no sentinel can run a failover (no quorum, or TILT mode)'
  )
  findings=$(
    [ "$EXPECTED_REDIS_PODS" != 1 ] || echo 'WARNING: the cluster is configured without a replica, so it cannot fail over'
    echo "$details" | grep '^WARNING: '
    echo "$details" | cpu_warnings
    echo "$details" | stacked_pods "$EXPECTED_REDIS_PODS"
    [ -z "$problems" ] || printf '%s\n' "$problems" | sed 's/^/PROBLEM: /'
  )
  [ -z "$findings" ] || printf '%s\n' "$findings"
  case $findings in *'PROBLEM: '*) return 1 ;; esac
}

# pod_reports: prints the fact of every pod. Services that have no pod yet are there to be scaled up to, and are left out.
pod_reports() {
  gather 'all_sentinels all_nodes' | awk -v pods="$EXPECTED_REDIS_PODS" '
    $1 != "replica" && $1 != "rank" && !($1 == "redis" && ($4 == "silent" || $4 == "absent") && substr($2, 7) + 0 >= pods)'
}

# pod_details: reads the facts, and prints these lines about the servers that reply:
#   progress: NAME is TEXT        It is working on its data.
#   placed NAME NODE MILLICORES
#   priority NAME PRIORITY        It is a replica.
#   voters NAME COUNT             This sentinel reaches so many sentinels, including itself.
#   watches NAME ADDRESS          This sentinel knows that replica, and does not consider it down.
#   WARNING: TEXT
pod_details() {
  local name fact _
  while read -r _ name fact; do
    case $fact in
      *' serves '*) ask_redis "$name" INFO </dev/null | details_of "$name" & ;;
      'names '*)
        printf '%s\n' 'INFO server' "SENTINEL REPLICAS $MASTER_NAME" "SENTINEL CKQUORUM $MASTER_NAME" |
          ask_sentinel "$name" | details_of "$name" &
        ;;
    esac
  done
}

details_of() {
  awk -v name="$1" "$READ_INFO$PROGRESS$PLACEMENT"'
    $3 == "usable" { print "voters", name, $2 }
    before == "flags" && !/s_down/ { print "watches", name, value["ip"] ":" value["port"] }
    { value[before] = $0; before = $0 }
    END {
      if (progress() != "") print "progress:", name, "is", progress()
      else if (info["aof_rewrite_scheduled"] == 1) print "progress:", name, "is waiting to rewrite its AOF"
      if (info["run_id"] == "") print "WARNING:", name, "replied too slowly for all checks: run status again"
      if (placement() != "") print "placed", name, placement()
      if (info["slave_priority"] != "") print "priority", name, info["slave_priority"]
    }'
}

# failover_problems: reads the facts and the details, and prints which pods look healthy but would be of no use in a failover.
failover_problems() {
  awk -v named="$status_address" '
    $1 == "redis" && $4 == "serves" && $8 == "up" && $9 == named { replicas[$2] = $3 }
    $1 == "sentinel" && $3 == "names" && $4 == named { sentinels[$2]; running++ }
    $1 == "priority" && $3 == 0 && ($2 in replicas) { print $2, "cannot be promoted: its replica-priority is 0" }
    $1 == "voters" && ($2 in sentinels) { voters[$2] = $3 + 0 }
    $1 == "watches" { watches[$2, $3] }
    END {
      for (name in voters) {
        if (voters[name] < running) print name, "reaches only", voters[name], "of the", running, "running sentinels"
        for (replica in replicas)
          if (!((name, replicas[replica]) in watches)) print replica, "cannot be promoted by", name ", which does not know or reach it"
      }
    }' | sort
}

# file_problems PROGRESS: only a pod itself can tell the rewrite after a resync from a routine one. Its readiness may be a second old.
file_problems() {
  read_line "$RUN_DIR/state"
  case $REPLY/$1 in "$INCOMPLETE_FILES"*"progress: $SELF is "*) echo "$SELF has not yet written the AOF of its last resync" ;; esac
}

# master_problems: asks the master that the sentinels report. In a joined cluster it may be none of these pods.
master_problems() {
  local refusal
  if [ -z "$status_address" ]; then
    echo 'no majority of the sentinels reports a master'
    return
  fi
  refusal=$(why_no_writes ask_master)
  [ -z "$refusal" ] || printf '%s\n' "the master ${status_master:-$status_address} does not accept writes: $refusal"
}

ask_master() (
  export ASK_TIMEOUT=2 ASK_ERRORS=told
  if [ -n "$status_master" ]; then ask_redis "$status_master" "$@"; else ask_node "$status_address" "$@"; fi
)

# pod_problems: reads the facts, and prints what is wrong with each pod.
pod_problems() {
  awk -v self="$SELF" -v named="$status_address" '
    function is_ip(address) { return address ~ /^[0-9.]+:|:.*:/ }
    # A joined cluster may know the master by its IP address where this one knows its name, and those cannot be compared.
    function is_other(address) { return named != "" && address != named && is_ip(address) == is_ip(named) }
    { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4; address = kind == "sentinel" ? $4 : $3 }
    state == "serves" { role = $5; link = $8; its_master = $9; conf = $10 }
    state == "refuses" { strangers = strangers " " name }
    state == "silent" { print name, "does not reply" }
    state == "absent" { print name, "runs no server: it is stopped, starting" (kind == "redis" ? " or fenced" : " or waiting") }
    state == "unknowing" { print name, "does not know the master name" }
    state == "names" && is_other(address) { print name, "reports another master,", address }
    state == "serves" && role == "master" && is_other(address) { print name, "acts as a master, but the sentinels report", named }
    state == "serves" && conf == "fallback" {
      print name, "runs with the previous redis.conf, because the new one is unusable: read the ERROR in its log, and correct or revert the change"
    }
    state == "serves" && role == "slave" {
      if (link != "up") print name, "does not replicate: its link to", its_master, "is down"
      else if (address != named && is_other(its_master)) print name, "replicates from", its_master, "instead of the master"
    }
    END { if (strangers != "") print self, "is refused by" strangers ": the pods use different passwords or certificates" }'
}

# waiting_pods: reads the facts, and prints why each redis pod without a server has not started one. Its board tells (bootstrap.sh).
waiting_pods() {
  local kind name state _
  while read -r kind name _ state _; do
    case $kind/$state in redis/absent | redis/silent) ;; *) continue ;; esac
    ask_node "$(host_of "$name"):$(board_port_of "$name")" GET reason </dev/null | sed -n "s/^WAITING: /$name is waiting: /p" &
  done | sort
}

# --- Recreated Services ---
# A container knows only the ClusterIPs that the Services had when it started, unless it uses names and can follow DNS (etc-hosts.sh).

# service_problems FACTS: prints the cause and the cure if this pod uses an outdated address for one of the pods in the facts.
service_problems() {
  local moved kind name fact
  [ "$ANNOUNCE" = clusterip ] || return 0
  moved=$(printf '%s\n' "$1" | {
    while read -r kind name fact; do service_change "$kind" "$name" "$fact" & done
    wait
  } | sort)
  printf '%s\n' "$moved" | sed -n 's/^missing \(.*\)/the Service \1 does not exist: apply the manifests or upgrade the release again/p'
  moved=$(printf '%s\n' "$moved" | sed -n 's/^moved //p' | paste -s -d ' ' -)
  [ -z "$moved" ] || echo "the Service of $moved was recreated with a new address, and pods still use the old one:" \
    "restart both StatefulSets together (rollout restart statefulset ${PREFIX}sentinel ${PREFIX}redis)"
}

# service_change KIND NAME FACT: prints "moved NAME", "missing NAME" or nothing. The kubectl plugin passes the live addresses in
# SERVICE_ADDRESSES. Without them, a Service has moved if its DNS name leads to a server and its old address does not.
service_change() {
  if [ -n "${SERVICE_ADDRESSES:-}" ]; then
    case " $SERVICE_ADDRESSES " in
      *" $2=$(host_of "$2") "*) ;;
      *" $2="*) echo "moved $2" ;;
      *) echo "missing $2" ;;
    esac
  elif [ -n "${KUBERNETES_SERVICE_HOST:-}" ]; then
    case $3 in *silent | *absent | *'silent proxy') ;; *) return 0 ;; esac
    [ -n "$(ASK_TIMEOUT=3 ask_address "$1" "$PREFIX$2.$POD_NAMESPACE.svc.$(cluster_domain):$(port_of "$2")" PING)" ] || return 0
    [ -n "$(ASK_TIMEOUT=3 ask_service "$2" PING)" ] || echo "moved $2"
  fi
}
