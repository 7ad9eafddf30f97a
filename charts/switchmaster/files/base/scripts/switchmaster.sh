#!/bin/sh
# What a person or a script asks the cluster to do, from any of its pods:
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh status
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh switchover [redis-0]
#   kubectl exec sentinel-0 -- sh /scripts/switchmaster.sh addresses           (that clients are told)
#   kubectl exec redis-1 -- sh /scripts/switchmaster.sh fence | unfence        (that pod itself)
#   kubectl exec redis-1 -- sh /scripts/switchmaster.sh adopt                  (the dump.rdb in its volume, while fenced)
set -u
SCRIPTS=${SCRIPTS:-$(dirname "$0")}
for part in lib gather pick-sentinel switchover preflight named-master promote memory own-settings alone adopt write-probe moved-services status; do
  # shellcheck source=/dev/null
  . "$SCRIPTS/$part.sh"
done

usage() {
  sed -n 's/^#   //p' "$0"
  exit 2
}

switchover() {
  if [ $# -gt 0 ]; then
    switch_over_to "${1#"$PREFIX"}"
    return
  fi
  old=$(name_of "$(named_master)")
  [ -n "$old" ] || { log 'no switchover: no majority of the sentinels reports one of these pods as master'; return 1; }
  switch_over "$old"
}

case ${1:-} in
  status) status ;;
  switchover)
    shift
    switchover "$@"
    ;;
  fence)
    : >"$STATE_DIR/fenced"
    log 'fenced: Redis stops in this pod within seconds. A master first switches over to a replica, if one is available'
    ;;
  adopt) adopt ;;
  addresses) addresses ;;
  unfence) rm -f "$STATE_DIR/fenced" ;;
  *) usage ;;
esac
