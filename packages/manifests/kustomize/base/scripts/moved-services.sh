# shellcheck shell=sh disable=SC2154
# Finds Services that were deleted and created again. A container knows only the ClusterIPs that they had when it started.

# service_problems FACTS: prints the cause and the cure if this pod uses an outdated address for one of the pods in the facts.
service_problems() {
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
  locate "$2"
  if [ -n "${SERVICE_ADDRESSES:-}" ]; then
    case " $SERVICE_ADDRESSES " in
      *" $2=$pod_host "*) ;;
      *" $2="*) echo "moved $2" ;;
      *) echo "missing $2" ;;
    esac
  elif [ -n "${KUBERNETES_SERVICE_HOST:-}" ]; then
    case $3 in *silent | *absent | *'silent proxy') ;; *) return 0 ;; esac
    case $1 in redis) key=password ;; *) key=sentinel-password ;; esac
    # shellcheck disable=SC2034 # for ask.sh
    ASK_TIMEOUT=3
    [ -n "$(with_password "$key" "$PREFIX$2.$POD_NAMESPACE.svc.$(cluster_domain)" "$pod_port" PING)" ] || return 0
    [ -n "$(by_service "$key" "$2" PING)" ] || echo "moved $2"
  fi
}
