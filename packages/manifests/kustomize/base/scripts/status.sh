# shellcheck shell=sh
# Decides whether the cluster is healthy. The kubectl plugin runs this in every pod and reports the lines that start with PROBLEM.

# status: prints what every pod says, the master, and every problem. Fails if there is a problem.
status() {
  # The plugin passes the number that the API server has, because a pod sees a changed switch up to a minute later.
  expected_pods=${EXPECTED_REDIS_PODS:-$REPLICAS}
  reports=$(pod_reports)
  # A busy node can need more than a second, above all for a TLS handshake.
  case $reports in *' silent'*) reports=$(ASK_TIMEOUT=3 pod_reports) ;; esac
  echo "$reports"
  named=$(named_master)
  master=$(name_of "$named")
  [ -z "$named" ] || echo "master: $master $named"
  problems=$(
    service_problems "$reports"
    master_problems
    echo "$reports" | pod_problems
    [ -n "$(pick_sentinel)" ] || echo 'no sentinel can run a failover (no quorum, or TILT mode)'
  )
  [ -n "$problems" ] || return 0
  printf '%s\n' "$problems" | sed 's/^/PROBLEM: /'
  return 1
}

# pod_reports: prints the fact (gather.sh) of every pod. Services that have no pod yet are there to be scaled up to, and are left out.
pod_reports() {
  {
    gather 'sentinels peers'
    case $SELF in redis-*) redis_fact "$SELF" ;; *) sentinel_fact "$SELF" ;; esac
  } | sort | awk -v pods="$expected_pods" '
    $1 != "replica" && !($1 == "redis" && ($4 == "silent" || $4 == "absent") && substr($2, 7) + 0 >= pods)'
}

# master_problems: asks the master that the sentinels report. In a joined cluster it may be none of these pods.
master_problems() {
  if [ -z "$named" ]; then
    echo 'no majority of the sentinels reports a master'
    return
  fi
  refusal=$(why_no_writes ask_master)
  [ -z "$refusal" ] || printf '%s\n' "the master ${master:-$named} does not accept writes: $refusal"
}

ask_master() (
  # shellcheck disable=SC2034 # for ask.sh
  ASK_TIMEOUT=2 ASK_ERRORS=told
  if [ -n "$master" ]; then ask_redis "$master" "$@"; else with_password password "${named%:*}" "${named##*:}" "$@"; fi
)

# pod_problems: reads the facts, and prints what is wrong with each pod.
pod_problems() {
  awk -v self="$SELF" -v named="$named" '
    function is_ip(address) { return address ~ /^[0-9.]+:|:.*:/ }
    # A joined cluster may know the master by its IP address where this one knows its name, and those cannot be compared.
    function is_other(address) { return named != "" && address != named && is_ip(address) == is_ip(named) }
    { state = $1 == "sentinel" ? $3 : $4 }
    state == "refuses" { strangers = strangers " " $2 }
    state == "silent" { print $2, "does not reply" }
    state == "absent" { print $2, "runs no server: it is stopped, starting" ($1 == "redis" ? " or fenced" : " or waiting") }
    state == "unknowing" { print $2, "does not know the master name" }
    state == "names" && is_other($4) { print $2, "reports another master,", $4 }
    state == "serves" && $5 == "master" && is_other($3) { print $2, "acts as a master, but the sentinels report", named }
    state == "serves" && $10 == "fallback" {
      print $2, "runs with the previous redis.conf, because the new one is unusable: read the ERROR in its log, and correct or revert the change"
    }
    state == "serves" && $5 == "slave" {
      if ($8 != "up") print $2, "does not replicate: its link to", $9, "is down"
      else if ($3 != named && is_other($9)) print $2, "replicates from", $9, "instead of the master"
    }
    END { if (strangers != "") print self, "is refused by" strangers ": the pods use different passwords or certificates" }'
}
