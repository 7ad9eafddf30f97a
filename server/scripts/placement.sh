# shellcheck shell=sh
# Where the pods run, and with how much CPU. Kubernetes tells each pod only about itself, and a sentinel can store no text for
# others to read. But INFO shows the path of every server's configuration file, so that path carries both values.

# Below this limit, the scripts can use up a period's quota in a failover, which stalls the server too. Without a limit, Kubernetes
# passes the node's capacity.
MIN_MILLICORES=500

# placed_path FILE: prints a path to the same file that names this pod's node and CPU limit.
placed_path() {
  local folder="$RUN_DIR/node/${SWITCHMASTER_NODE_NAME:-}/millicores" limit="${SWITCHMASTER_CPU_MILLICORES:-0}"
  if [ -n "${SWITCHMASTER_NODE_NAME:-}" ] && mkdir -p "$folder" && ln -sfn "${1%/*}" "$folder/$limit"; then
    echo "$folder/$limit/${1##*/}"
  else
    echo "$1"
  fi
}

# This awk function returns "NODE MILLICORES" from INFO, or nothing for a pod of an earlier release.
# shellcheck disable=SC2034 # for status.sh
PLACEMENT='
  function placement(part, n) {
    n = split(info["config_file"], part, "/")
    return part[n - 2] == "millicores" ? part[n - 3] " " part[n - 1] : ""
  }'

# cpu_warnings: reads lines of "placed NAME NODE MILLICORES".
cpu_warnings() {
  awk -v least="$MIN_MILLICORES" '
    $1 == "placed" && $4 > 0 && $4 < least + 0 { pods[$4] = pods[$4] " " $2 }
    END {
      for (limit in pods) print "WARNING: the CPU limit of" pods[limit], "is", limit "m, which can delay a failover and lose writes:",
        "remove it, or raise it to", least "m or more. A LimitRange may have set it"
    }'
}

check_cpu_limit() {
  local warning
  warning=$(echo "placed $POD_NAME - ${SWITCHMASTER_CPU_MILLICORES:-0}" | cpu_warnings)
  [ -z "$warning" ] || log "$warning"
}

# stacked_pods REDIS-PODS: reads the same lines, and reports each node that the cluster cannot do without. A cluster on a single
# node is usually meant to be there, so it gets only a warning.
stacked_pods() {
  awk -v redis_pods="$1" -v sentinels="$SENTINELS" -v majority="$(majority)" '
    function check(node, kind, spare, needed) {
      if (count[node, kind] > 1 && count[node, kind] > spare)
        print (nodes > 1 ? "PROBLEM:" : "WARNING:") pods[node, kind], "share the node", node ": its loss would leave no", needed
    }
    $1 == "placed" {
      kind = $2; sub(/-.*/, "", kind)
      if (!seen[$3]++) nodes++
      count[$3, kind]++; total[kind]++; pods[$3, kind] = pods[$3, kind] " " $2
    }
    END {
      if (total["redis"] > redis_pods + 0) redis_pods = total["redis"]
      for (node in seen) {
        check(node, "redis", redis_pods - 2, "master with a replica")
        check(node, "sentinel", sentinels - majority, "majority of the sentinels")
      }
    }'
}
