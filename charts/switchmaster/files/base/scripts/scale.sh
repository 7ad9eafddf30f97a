# shellcheck shell=sh disable=SC2154
# Applies a changed number of redis pods (the switch redis-pods) to a running server, so that scaling needs no restart.
# Uses role and online from tend-redis.sh, and pods_applied: the number for which the server is configured.

# is_rescaled: reads the switch again, and succeeds if the server is configured for another number.
is_rescaled() { count_pods && [ "$REPLICAS" != "$pods_applied" ]; }

# apply_scale: sets min-replicas-to-write as redis-conf.sh would, once the number has crossed three. Does nothing while that would
# stop the writes, or would lift a write fence (writes.sh); the next call tries again.
apply_scale() {
  is_rescaled || return 0
  if [ $((REPLICAS < 3)) -ne $((pods_applied < 3)) ]; then
    wanted=0
    [ "$REPLICAS" -lt 3 ] ||
      wanted=$(settings | awk 'tolower($1) ~ /^min-(replicas|slaves)-to-write$/ { gsub(/[^0-9]/, "", $2); value = $2 } END { print value + 0 }')
    [ "$role" != master ] || [ "$online" -ge "$wanted" ] || return 0
    case $(near CONFIG GET min-replicas-to-write | tail -n 1) in '' | 1000) return 0 ;; esac
    [ "$(near CONFIG SET min-replicas-to-write "$wanted")" = OK ] || return 0
    log "the cluster now has $REPLICAS redis pods: min-replicas-to-write is $wanted"
  fi
  pods_applied=$REPLICAS
}
